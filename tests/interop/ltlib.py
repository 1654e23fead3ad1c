# SPDX-License-Identifier: MIT
"""libtorrent as a member of a group. Importing this skips a test without python3-libtorrent."""
import os
import sys
import time

from clientlib import wait_for

try:
    import libtorrent as lt
except ImportError:
    print('python3-libtorrent is not installed')
    sys.exit(77)

LIMIT = 120


class Libtorrent:
    """One libtorrent session of a member."""

    def __init__(self, folder):
        self.folder = folder
        self.session = lt.session({
            'listen_interfaces': '127.0.0.1:0s',
            'enable_dht': False, 'enable_lsd': False, 'enable_upnp': False,
            'enable_natpmp': False, 'allow_multiple_connections_per_ip': True,
            # A call may come before the item does; the default pause is a minute.
            'min_reconnect_time': 1, 'max_failcount': 31,
            'enable_outgoing_utp': False, 'enable_incoming_utp': False,
            'alert_mask': lt.alert.category_t.all_categories,
        })
        self.handles = []
        wait_for(self.listens, 'libtorrent to listen', LIMIT)

    def listens(self):
        self.session.wait_for_alert(50)
        return any(isinstance(a, lt.listen_succeeded_alert)
                   for a in self.session.pop_alerts())

    def add(self, torrent, save):
        p = lt.add_torrent_params()
        p.ti = lt.torrent_info(torrent)
        p.save_path = save
        p.flags &= ~(lt.torrent_flags.auto_managed | lt.torrent_flags.paused)
        h = self.session.add_torrent(p)
        h.set_ssl_certificate(os.path.join(self.folder, 'cert.pem'),
                              os.path.join(self.folder, 'key.pem'), '', '')
        self.handles.append(h)
        return h

    def until(self, handle, port, condition, what):
        """Call the member at `port` now and then until the condition holds."""
        called = [0.0]

        def look():
            if time.monotonic() - called[0] > 1:
                called[0] = time.monotonic()
                handle.connect_peer(('127.0.0.1', port))
            self.session.wait_for_alert(20)
            for alert in self.session.pop_alerts():
                if os.environ.get('VERBOSE'):
                    print('   lt:', type(alert).__name__, alert.message())
            return condition()
        return wait_for(look, what, LIMIT)
