# SPDX-License-Identifier: MIT
"""Patches of manifests as p2p-protocol(7) describes them, made with libzstd itself."""
import ctypes

ZSTD = ctypes.CDLL('libzstd.so.1')
ZSTD.ZSTD_createCCtx.restype = ctypes.c_void_p
ZSTD.ZSTD_compress2.restype = ctypes.c_ssize_t
WINDOW_LOG, LONG_MATCHES, CHECKSUM = 101, 160, 201  # ZSTD_cParameter


def make_patch(base: bytes, result: bytes) -> bytes:
    context = ctypes.c_void_p(ZSTD.ZSTD_createCCtx())
    for parameter, value in (WINDOW_LOG, 27), (LONG_MATCHES, 1), (CHECKSUM, 1):
        ZSTD.ZSTD_CCtx_setParameter(context, parameter, value)
    ZSTD.ZSTD_CCtx_refPrefix(context, base, ctypes.c_size_t(len(base)))
    out = ctypes.create_string_buffer(len(result) + 1024)
    size = ZSTD.ZSTD_compress2(context, out, ctypes.c_size_t(len(out)), result,
                               ctypes.c_size_t(len(result)))
    ZSTD.ZSTD_freeCCtx(context)
    assert size > 0
    return out.raw[:size]
