# SPDX-License-Identifier: MIT
"""Photos as cameras make them, and as they do not."""
import functools
import io
import random
import struct
import sys
from typing import Any

try:
    from PIL import Image, ImageChops, ImageDraw, ImageOps, ImageStat
except ImportError:
    print('python3-pil is not installed')
    sys.exit(77)

CAMERA = (4032, 3024)
PLACE = b'Where we live'


def exif(orientation: int, order: str = '<') -> bytes:
    """Taken on 14 July 2019, with PLACE among the position data."""
    def directory(*entries: bytes) -> bytes:
        return struct.pack(order + 'H', len(entries)) + b''.join(entries) + bytes(4)
    entry = struct.Struct(order + 'HHII').pack
    return (b'Exif\0\0' + (b'II' if order == '<' else b'MM') + struct.pack(order + 'HI', 42, 8)
            + directory(struct.pack(order + 'HHIH2x', 0x112, 3, 1, orientation),
                        entry(0x8769, 4, 1, 50), entry(0x8825, 4, 1, 68))
            + directory(entry(0x9003, 2, 20, 86)) + directory(entry(0x1c, 7, len(PLACE), 106))
            + b'2019:07:14 23:59:00\0' + PLACE)


def landscape(size: tuple[int, int], seed: int = 0) -> Image.Image:
    dice = random.Random(seed)
    sky = ImageOps.colorize(Image.linear_gradient('L').resize((800, 600)),
                            (dice.randrange(120), dice.randrange(80, 160), 210),
                            (255, dice.randrange(130, 250), dice.randrange(60, 230)))
    pen = ImageDraw.Draw(sky)
    x = dice.randrange(110, 220)
    pen.ellipse((x, 60, x + 170, 230), '#fff4c0')
    for hill in range(3):
        ridge = [(x, 260 + 100 * hill + dice.randrange(90)) for x in range(0, 801, 80)]
        pen.polygon(ridge + [(800, 600), (0, 600)], (dice.randrange(90), 130 - 30 * hill, 70))
    return sky.resize(size, Image.BILINEAR)


def encode(picture: Image.Image, kind: str = 'JPEG', **options: Any) -> bytes:
    out = io.BytesIO()
    picture.save(out, kind, **options)
    return out.getvalue()


def decode(data: bytes) -> Image.Image:
    return Image.open(io.BytesIO(data))


@functools.cache
def grain() -> Image.Image:
    return Image.effect_noise(CAMERA, 50).convert('RGB')


@functools.cache
def camera_photo(seed: int) -> bytes:
    """12 megapixels in about 4 MB."""
    return encode(Image.blend(landscape(CAMERA, seed), grain(), 0.14), quality=90, exif=exif(1))


def claiming(jpeg: bytes, width: int, height: int) -> bytes:
    at = max(jpeg.find(b'\xff\xc0\0\x11'), jpeg.find(b'\xff\xc2\0\x11')) + 5
    return jpeg[:at] + struct.pack('>HH', height, width) + jpeg[at + 4:]


def resembles(scaled: bytes, original: bytes) -> bool:
    """Is it what Pillow makes of the original, upright and cropped to that shape?"""
    got = decode(scaled)
    wanted = ImageOps.fit(ImageOps.exif_transpose(decode(original)).convert('RGB'), got.size,
                          Image.BOX)
    return bool(max(ImageStat.Stat(ImageChops.difference(got, wanted)).mean) < 3)
