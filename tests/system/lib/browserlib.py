# SPDX-License-Identifier: MIT
"""Headless Chromium, driven through the DevTools protocol on a pipe.

Run it only in a network namespace: it looks up its maker's hosts at each start.
"""

import base64
import fcntl
import json
import os
import select
import shutil
import signal
import subprocess
import sys
import time
from typing import Any, Dict, List, Optional, Tuple

PHONE = (390, 844)
DESKTOP = (1280, 800)
PATIENCE = 120  # seconds
Json = Dict[str, Any]


def find() -> Optional[str]:
    return shutil.which("chromium") or shutil.which("chromium-browser")


class Browser:
    """One tab. `events` has all that the browser has reported."""

    def __init__(self, directory: str) -> None:
        self.downloads = os.path.join(directory, "downloads")
        os.makedirs(self.downloads)
        self.events: List[Json] = []
        self._unread = b""
        self._serial = 0
        self._session = ""
        self._start(directory)
        self._skip_unless_started(directory)
        target = self.call("Target.createTarget", url="about:blank")
        self.call("Browser.setDownloadBehavior", behavior="allow",
                  downloadPath=self.downloads, eventsEnabled=True)
        self._session = self.call("Target.attachToTarget", flatten=True,
                                  **target)["sessionId"]
        for domain in "Page", "Network", "Log":
            self.call(domain + ".enable")
        self.call("Page.setLifecycleEventsEnabled", enabled=True)

    def _start(self, directory: str) -> None:
        commands, self._to = os.pipe()
        self._from, answers = os.pipe()
        ends = [fcntl.fcntl(fd, fcntl.F_DUPFD, 10) for fd in (commands, answers)]
        flags = ["--headless", "--disable-gpu", "--disable-quic",
                 "--no-first-run", "--disable-background-networking",
                 "--disable-component-update", "--disable-sync",
                 "--disable-dev-shm-usage", "--no-proxy-server",
                 "--hide-scrollbars", "--remote-debugging-pipe",
                 "--user-data-dir=" + os.path.join(directory, "profile")]
        if os.geteuid() == 0:
            flags.append("--no-sandbox")
        with open(os.path.join(directory, "chromium.log"), "wb") as log:
            self._process = subprocess.Popen(
                ["bash", "-c", 'exec "$@" 3<&%d 4>&%d' % tuple(ends), "-",
                 find() or "chromium"] + flags,
                pass_fds=ends, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env=dict(os.environ, HOME=directory, LC_ALL="C.UTF-8"),
                start_new_session=True)
        for fd in ends + [commands, answers]:
            os.close(fd)

    def _skip_unless_started(self, directory: str) -> None:
        """One that does not start, such as the stub of a snap, counts as absent."""
        try:
            self.call("Browser.getVersion")
        except (AssertionError, BrokenPipeError):
            self.__exit__()
            with open(os.path.join(directory, "chromium.log"), errors="replace") as log:
                print("chromium does not start:\n" + log.read()[-2000:])
            sys.exit(77)

    def __enter__(self) -> "Browser":
        return self

    def __exit__(self, *_: object) -> None:
        os.close(self._to)  # at which it ends
        try:
            self._process.wait(PATIENCE)
        except subprocess.TimeoutExpired:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()
        os.close(self._from)

    def _receive(self, deadline: float, what: str) -> Json:
        while b"\0" not in self._unread:
            left = max(0, deadline - time.monotonic())
            assert select.select([self._from], [], [], left)[0], "no " + what
            more = os.read(self._from, 1 << 20)
            assert more, "Chromium has ended; see chromium.log"
            self._unread += more
        text, self._unread = self._unread.split(b"\0", 1)
        message: Json = json.loads(text)
        if "method" in message:
            self.events.append(message)
        return message

    def call(self, method: str, **params: Any) -> Json:
        self._serial += 1
        message = {"id": self._serial, "method": method, "params": params}
        if self._session:
            message["sessionId"] = self._session
        os.write(self._to, json.dumps(message).encode() + b"\0")
        deadline = time.monotonic() + PATIENCE
        while True:
            answer = self._receive(deadline, "answer to " + method)
            if answer.get("id") == self._serial:
                assert "error" not in answer, (method, answer)
                return answer["result"]

    def seen(self, method: str, since: int = 0) -> List[Json]:
        return [e["params"] for e in self.events[since:]
                if e["method"] == method]

    def wait(self, method: str, since: int, **fields: Any) -> Json:
        """The first such event from events[since] on."""
        deadline = time.monotonic() + PATIENCE
        while True:
            for params in self.seen(method, since):
                if fields.items() <= params.items():
                    return params
            self._receive(deadline, method)

    def become(self, size: Tuple[int, int], scheme: str, language: str) -> None:
        self.call("Emulation.setDeviceMetricsOverride", width=size[0],
                  height=size[1], deviceScaleFactor=1, mobile=size[0] < 600)
        self.call("Emulation.setEmulatedMedia", features=[
            {"name": "prefers-color-scheme", "value": scheme}])
        self.call("Emulation.setUserAgentOverride", userAgent="Mozilla/5.0",
                  acceptLanguage=language)

    def value(self, expression: str) -> Any:
        """DevTools can evaluate this also where the page may run no script."""
        answer = self.call("Runtime.evaluate", expression=expression,
                           returnByValue=True, userGesture=True)
        assert "exceptionDetails" not in answer, (expression, answer)
        return answer["result"].get("value")

    def open(self, url: str) -> None:
        """Waits for this very load: that of the first, empty page may come late."""
        since = len(self.events)
        loader = self.call("Page.navigate", url=url)["loaderId"]
        self.wait("Page.lifecycleEvent", since, name="load", loaderId=loader)

    def _tap(self, selector: str, text: str) -> int:
        """In one step, because a photo that arrives moves what is below it."""
        since = len(self.events)
        assert self.value(
            "(a => { a.scrollIntoView({block: 'center'});"
            " const r = a.getBoundingClientRect();"
            " const hit = document.elementFromPoint(r.x + r.width / 2, r.y + r.height / 2);"
            " return a.contains(hit) && !a.click() })"
            "([...document.querySelectorAll(%s)].find(a =>"
            " (a.ariaLabel || a.textContent).includes(%s)))"
            % (json.dumps(selector), json.dumps(text))), selector + " is hidden"
        return since

    def follow(self, selector: str, text: str = "") -> None:
        """Click the first such element with this text; a page must load."""
        self.wait("Page.loadEventFired", self._tap(selector, text))

    def download(self, selector: str, text: str = "") -> str:
        """The same for a download. Returns the path of the new file."""
        before = set(os.listdir(self.downloads))
        self.wait("Browser.downloadProgress", self._tap(selector, text),
                  state="completed")
        name, = set(os.listdir(self.downloads)) - before
        return os.path.join(self.downloads, name)

    def choose_files(self, selector: str, files: List[str]) -> None:
        """Click the element, and answer the file chooser that it opens."""
        since = len(self.events)
        self.call("Page.setInterceptFileChooserDialog", enabled=True)
        self.value("document.querySelector(%s).click()" % json.dumps(selector))
        self.call("DOM.setFileInputFiles", files=files, backendNodeId=self.wait(
            "Page.fileChooserOpened", since)["backendNodeId"])

    def look(self, name: str, width: int) -> None:
        """The page must fit `width`. P2P_TEST_PICTURES names a directory for its screenshot."""
        assert self.value("document.documentElement.scrollWidth") <= width, name + " is too wide"
        if "P2P_TEST_PICTURES" in os.environ:
            self.screenshot("%s/%d-%s.png" % (os.environ["P2P_TEST_PICTURES"], width, name))

    def screenshot(self, path: str) -> None:
        data = self.call("Page.captureScreenshot")["data"]
        with open(path, "wb") as out:
            out.write(base64.b64decode(data))
