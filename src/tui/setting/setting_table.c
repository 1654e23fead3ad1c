/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/setting.h"

#include "util/intl.h"

#define END        \
    {              \
        NULL, NULL \
    }

static const struct setting_choice themes[] = {
    {"terminal", N_("terminal colours")},
    {"dark", N_("light on dark")},
    {"light", N_("dark on light")},
    {"contrast", N_("high contrast")},
    END,
};
static const struct setting_choice characters[] = {
    {"auto", N_("automatic")},
    {"full", N_("full")},
    {"basic", N_("basic")},
    {"ascii", N_("ascii")},
    END,
};
static const struct setting_choice colors[] = {
    {"auto", N_("automatic")},
    {"always", N_("always")},
    {"never", N_("never")},
    {"8", "8"},
    {"16", "16"},
    {"256", "256"},
    END,
};
static const struct setting_choice palettes[] = {
    {"safe", N_("colour-blind safe")},
    {"vivid", N_("red and green")},
    END,
};
static const struct setting_choice keybars[] = {
    {"letters", N_("letters")},
    {"fkeys", N_("F-keys")},
    {"off", N_("off")},
    END,
};
static const struct setting_choice grids[] = {
    {"state", N_("state")},
    {"copies", N_("copies")},
    {"sources", N_("sources")},
    {"percent", N_("percent")},
    END,
};
static const struct setting_choice units[] = {
    {"binary", N_("MiB, GiB")},
    {"decimal", N_("MB, GB")},
    END,
};
static const struct setting_choice clocks[] = {
    {"24", N_("24 hours")},
    {"12", N_("12 hours")},
    END,
};
/* Languages are named in themselves; po/LINGUAS lists those that exist. */
static const struct setting_choice languages[] = {
    {"auto", N_("automatic")},
    {"en", "English"},
    {"de", "Deutsch"},
    {"es", "Español"},
    {"sr", "Српски"},
    {"zh_CN", "简体中文"},
    END,
};
static const struct setting_choice notice_times[] = {
    {"never", N_("never")},
    {"unfocused", N_("when not in focus")},
    {"always", N_("always")},
    END,
};
static const struct setting_choice notice_ways[] = {
    {"bell", N_("bell")}, {"osc9", "OSC 9"},          {"osc777", "OSC 777"},
    {"osc99", "OSC 99"},  {"command", N_("command")}, END,
};
static const struct setting_choice titles[] = {
    {"auto", N_("automatic")},
    {"on", N_("on")},
    {"off", N_("off")},
    END,
};
static const struct setting_choice logs[] = {
    {"usual", N_("normal")},
    {"more", N_("more")},
    END,
};

/* clang-format off */
static const struct setting table[SETTING_COUNT] = {
    /* ---- Look ---- */
    [SETTING_THEME] = {
        "look.theme", NULL, "terminal", N_("Theme"), "",
        N_("The colours of text and background. \"terminal colours\" leaves both as your terminal has them."),
        themes, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_CHARS] = {
        "look.chars", "chars", "auto", N_("Characters"), "",
        N_("For frames, bars and pieces. \"basic\" is for the Linux console, \"ascii\" for fonts that lack the others."),
        characters, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_COLOR] = {
        "look.color", "color", "auto", N_("Colours"), "",
        N_("How many colours are used. \"automatic\" asks the terminal, and uses none when NO_COLOR is set."),
        colors, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_PALETTE] = {
        "look.palette", NULL, "safe", N_("Palette"), "",
        N_("\"colour-blind safe\" never sets red against green. Every state has a sign or word too."),
        palettes, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_KEYBAR] = {
        "look.keys", NULL, "letters", N_("Bottom line"), "",
        N_("Which keys the bottom line names: letters, function keys where there is one, or none at all."),
        keybars, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_GRID] = {
        "look.grid", NULL, "state", N_("Piece grid shows"), "",
        N_("What the piece grid shows at first; the key o switches to the next."),
        grids, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_BORDERS] = {
        "look.borders", NULL, "on", N_("Borders"), "",
        N_("Lines around and between the panes. Without them the same places stay blank."),
        NULL, SECTION_LOOK, SETTING_BOOL, 0, 0, true},
    [SETTING_UNITS] = {
        "look.units", NULL, "binary", N_("Sizes in"), "",
        N_("1 MiB is 1,048,576 bytes, 1 MB is 1,000,000 bytes. Sizes that you type always count in 1024."),
        units, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_CLOCK] = {
        "look.clock", NULL, "24", N_("Times"), "",
        N_("14:05 or 2:05 pm."),
        clocks, SECTION_LOOK, SETTING_CHOICE, 0, 0, true},
    [SETTING_REFRESH] = {
        "look.refresh", NULL, "4", N_("Refresh"), N_("a second"),
        N_("How often transfers are redrawn, 1 to 10 times a second. Keys are always answered at once."),
        NULL, SECTION_LOOK, SETTING_NUMBER, 1, 10, true},
    [SETTING_PLAIN] = {
        "look.plain", NULL, "off", N_("Screen reader mode"), N_("no frames, one list at a time"),
        N_("Shows one pane at a time as a list without frames, which a screen reader can follow. Tab goes to the next."),
        NULL, SECTION_LOOK, SETTING_BOOL, 0, 0, true},
    [SETTING_LANGUAGE] = {
        "look.language", NULL, "auto", N_("Language"), "",
        N_("\"automatic\" uses the language of your system (LANGUAGE, LC_ALL, LANG)."),
        languages, SECTION_LOOK, SETTING_CHOICE, 0, 0, false},

    /* ---- Keys and mouse ---- */
    [SETTING_MOUSE] = {
        "keys.mouse", NULL, "on", N_("Mouse"), N_("click, wheel"),
        N_("Off leaves the mouse to the terminal, to select text. The key M does the same for a while."),
        NULL, SECTION_KEYS, SETTING_BOOL, 0, 0, true},
    [SETTING_HISTORY] = {
        "keys.history", NULL, "on", N_("Keep typed lines"), N_("never passwords"),
        N_("Lines typed after : come back with the Up key, at the next start too."),
        NULL, SECTION_KEYS, SETTING_BOOL, 0, 0, true},
    [SETTING_COPY_TMUX] = {
        "keys.copy-tmux", NULL, "off", N_("Copy through tmux"), "",
        N_("Wraps what y copies for tmux, which passes it on when its allow-passthrough is on."),
        NULL, SECTION_KEYS, SETTING_BOOL, 0, 0, true},
    [SETTING_ASK_QUIT] = {
        "keys.ask-quit", NULL, "on", N_("Ask before quitting"), N_("while transfers run"),
        N_("Asks before quit ends running transfers. They continue at the next start in any case."),
        NULL, SECTION_KEYS, SETTING_BOOL, 0, 0, true},

    /* ---- Downloads ---- */
    [SETTING_DOWNLOAD_DIR] = {
        "download.dir", "download-dir", "", N_("Directory"), "",
        N_("The default folder for downloads. Empty is ~/Downloads, or the directory where a command is typed."),
        NULL, SECTION_DOWNLOADS, SETTING_PATH, 0, 0, true},
    [SETTING_RESERVE] = {
        "download.reserve", NULL, "256", N_("Leave free"), N_("MiB of the disk"),
        N_("Downloads leave this much free, and pause otherwise. On a small disk: a twentieth of it."),
        NULL, SECTION_DOWNLOADS, SETTING_NUMBER, 0, 1048576, false},
    [SETTING_CHECK_DAYS] = {
        "download.check-days", NULL, "30", N_("Check for bit rot"), N_("days between checks"),
        N_("Files are read again, and damaged downloads are restored. 0 is never."),
        NULL, SECTION_DOWNLOADS, SETTING_NUMBER, 0, 3650, false},
    [SETTING_ASK_REMOVE] = {
        "download.ask-remove", NULL, "on", N_("Ask before removing"), "",
        N_("Asks before a file is deleted from this computer."),
        NULL, SECTION_DOWNLOADS, SETTING_BOOL, 0, 0, true},
    [SETTING_TRASH_DAYS] = {
        "download.trash-days", NULL, "30", N_("Keep the trash"), N_("days"),
        N_("What an update replaces or removes stays in the trash this long."),
        NULL, SECTION_DOWNLOADS, SETTING_NUMBER, 0, 3650, true},
    [SETTING_TRASH_YIELDS] = {
        "download.trash-yields", NULL, "off", N_("Trash makes room"), "",
        N_("Deletes the oldest trash when a download needs the room. Otherwise the download pauses."),
        NULL, SECTION_DOWNLOADS, SETTING_BOOL, 0, 0, true},
    [SETTING_DOWNLOAD_COMMAND] = {
        "download.command", NULL, "", N_("Run afterwards"), N_("gets $P2P_PATH"),
        N_("A program that is started when a download or an update is complete."),
        NULL, SECTION_DOWNLOADS, SETTING_TEXT, 0, 0, true},

    /* ---- Speed limits ---- */
    [SETTING_LIMIT_DOWN] = {
        "limit.down", NULL, "none", N_("Download"), N_("a second"),
        N_("For all transfers together: 500K, 2M or none. With hours, as in 2M 8-18, only then."),
        NULL, SECTION_LIMITS, SETTING_TEXT, 0, 0, true},
    [SETTING_LIMIT_UP] = {
        "limit.up", NULL, "none", N_("Upload"), N_("a second"),
        N_("For all transfers together: 500K, 2M or none. With hours, as in 2M 8-18, only then."),
        NULL, SECTION_LIMITS, SETTING_TEXT, 0, 0, true},
    [SETTING_LIMIT_LAN] = {
        "limit.lan", NULL, "on", N_("Limits in the LAN too"), "",
        N_("Off: limits do not apply to members in your own network or on this computer."),
        NULL, SECTION_LIMITS, SETTING_BOOL, 0, 0, true},
    [SETTING_YIELD] = {
        "net.yield", NULL, "on", N_("Throttle uploads"), "",
        N_("Slows uploads when they add latency, so that video calls stay smooth."),
        NULL, SECTION_LIMITS, SETTING_BOOL, 0, 0, true},
    [SETTING_AT_ONCE] = {
        "limit.downloads", NULL, "4", N_("Downloads at once"), "",
        N_("Others wait, unless small or streamed. Until you set it, each idle seeder adds one. 0: no limit."),
        NULL, SECTION_LIMITS, SETTING_NUMBER, 0, 1000, true},
    [SETTING_DSCP] = {
        "limit.dscp", NULL, "0", N_("Mark of packets (DSCP)"), "",
        N_("1 or 8 asks routers to let all other traffic go first. 0: no mark."),
        NULL, SECTION_LIMITS, SETTING_NUMBER, 0, 63, false},

    /* ---- Network ---- */
    [SETTING_LISTEN] = {
        "net.listen", "listen", "", N_("Listen on"), N_("[address:]port"),
        N_("The port that other members connect to. Empty is any free port, which suits no firewall rule."),
        NULL, SECTION_NETWORK, SETTING_TEXT, 0, 0, false},
    [SETTING_ROUTER] = {
        "net.router", NULL, "on", N_("Ask the router"), N_("to let friends in"),
        N_("Asks your router to open that port, and that of a tracker on this computer."),
        NULL, SECTION_NETWORK, SETTING_BOOL, 0, 0, false},
    [SETTING_RELAY] = {
        "net.relay", NULL, "0", N_("Relay for others"), N_("KiB/s; 0 is off"),
        N_("Relays data between members whose routers prevent a connection. You cannot read it."),
        NULL, SECTION_NETWORK, SETTING_NUMBER, 0, 10485760, true},
    [SETTING_LAN] = {
        "lan.discovery", NULL, "on", N_("LAN discovery"), N_("without a tracker"),
        N_("While a tracker is down, members in your network still see and download your files."),
        NULL, SECTION_NETWORK, SETTING_BOOL, 0, 0, false},
    [SETTING_DHT] = {
        "net.dht", NULL, "", N_("Use the DHT"), N_("on/off/always"),
        N_("Finds peers behind NAT via BitTorrent's public DHT. Empty: if the group uses it."),
        NULL, SECTION_NETWORK, SETTING_TEXT, 0, 0, false},
    [SETTING_LINK_LISTEN] = {
        "link.listen", NULL, "", N_("Links listen on"), N_("[address:]port"),
        N_("The port that browsers connect to. Empty is a port that is chosen once, and kept."),
        NULL, SECTION_NETWORK, SETTING_TEXT, 0, 0, true},
    [SETTING_LINK_ADDRESS] = {
        "link.address", NULL, "", N_("Address in links"), N_("host[:port]"),
        N_("The public name of this computer. Empty is the address that the router has now."),
        NULL, SECTION_NETWORK, SETTING_TEXT, 0, 0, true},
    [SETTING_LINK_CERTIFICATE] = {
        "link.certificate", NULL, "", N_("Certificate for links"), "",
        N_("A PEM file with the chain for that name. Without one, browsers warn once."),
        NULL, SECTION_NETWORK, SETTING_PATH, 0, 0, true},
    [SETTING_LINK_KEY] = {
        "link.key", NULL, "", N_("Its private key"), "",
        N_("A PEM file. Empty means that the key is in the file of the certificate."),
        NULL, SECTION_NETWORK, SETTING_PATH, 0, 0, true},
    [SETTING_LINK_URL] = {
        "link.url", NULL, "", N_("URL of a proxy"), "",
        N_("The https:// address of your reverse proxy, to which links then speak plain HTTP."),
        NULL, SECTION_NETWORK, SETTING_TEXT, 0, 0, true},

    /* ---- Trackers ---- */
    [SETTING_TRACKER] = {
        "tracker", "tracker", "", N_("Trackers"), "",
        N_("host:port[,sha256:pin], separated by spaces. Empty means those used last time."),
        NULL, SECTION_TRACKERS, SETTING_LIST, 0, 0, false},
    [SETTING_TRACKERS] = {
        "trackers", "trackers", "", N_("File of trackers"), "",
        N_("A file with a tracker on each line, besides those above."),
        NULL, SECTION_TRACKERS, SETTING_PATH, 0, 0, false},

    /* ---- Sharing ---- */
    [SETTING_RUN_ON] = {
        "share.run-on", NULL, "on", N_("Keep running after q"), "",
        N_("Downloads and sharing continue when the TUI is closed, until the command quit."),
        NULL, SECTION_SHARING, SETTING_BOOL, 0, 0, false},
    [SETTING_ASK_STOP] = {
        "share.ask-stop", NULL, "on", N_("Ask before stopping"), "",
        N_("Asks before you stop sharing a file."),
        NULL, SECTION_SHARING, SETTING_BOOL, 0, 0, true},
    [SETTING_ASK_UNPUBLISH] = {
        "share.ask-unpublish", NULL, "on", N_("Ask before unpublishing"), "",
        N_("Asks before a file is taken off the group's list."),
        NULL, SECTION_SHARING, SETTING_BOOL, 0, 0, true},
    [SETTING_NESTED_IGNORE] = {
        "share.nested-ignore", NULL, "on", N_("Nested .p2pignore"), "",
        N_("A .p2pignore in a subfolder keeps files below it private. If this is off, only the one at the top counts."),
        NULL, SECTION_SHARING, SETTING_BOOL, 0, 0, true},

    /* ---- Notices ---- */
    [SETTING_NOTICE_WHEN] = {
        "notice.when", NULL, "unfocused", N_("Notify me"), "",
        N_("When the terminal notifies you: somebody asks to join, a download is done, or something failed."),
        notice_times, SECTION_NOTICES, SETTING_CHOICE, 0, 0, true},
    [SETTING_NOTICE_HOW] = {
        "notice.how", NULL, "bell", NC_("means", "By"), "",
        N_("OSC 9, 777 and 99 are desktop notifications; which one works depends on the terminal."),
        notice_ways, SECTION_NOTICES, SETTING_CHOICE, 0, 0, true},
    [SETTING_NOTICE_COMMAND] = {
        "notice.command", NULL, "", N_("Command"), N_("gets the text as $1"),
        N_("A program that is started for each notice when \"By\" is \"command\"; for example notify-send."),
        NULL, SECTION_NOTICES, SETTING_TEXT, 0, 0, true},
    [SETTING_NOTICE_STAY] = {
        "notice.stay", NULL, "6", N_("Notices stay"), N_("seconds"),
        N_("How long notices stay above the bottom line, 2 to 60 seconds. Warnings stay longer, errors until a key."),
        NULL, SECTION_NOTICES, SETTING_NUMBER, 2, 60, true},
    [SETTING_STATUS_COMMAND] = {
        "status.command", NULL, "", N_("Alert program"), N_("gets the text as $1"),
        N_("A program that is started when a problem comes or goes, also while the TUI is closed."),
        NULL, SECTION_NOTICES, SETTING_TEXT, 0, 0, true},
    [SETTING_TITLE] = {
        "notice.title", NULL, "auto", N_("Window title"), "",
        N_("Shows the progress of downloads in the title of the terminal's window."),
        titles, SECTION_NOTICES, SETTING_CHOICE, 0, 0, true},

    /* ---- Account ---- */
    [SETTING_PASSWORD_FILE] = {
        "account.password-file", "password-file", "", N_("Password file"), "",
        N_("Its first line is the password. Only you may be able to read it (chmod 600)."),
        NULL, SECTION_ACCOUNT, SETTING_PATH, 0, 0, false},
    [SETTING_ASK_LEAVE] = {
        "account.ask-leave", NULL, "on", N_("Ask before leaving"), N_("a group"),
        N_("Asks before you leave a group. Deleting a group always asks."),
        NULL, SECTION_ACCOUNT, SETTING_BOOL, 0, 0, true},
    [SETTING_ASK_MEMBER] = {
        "account.ask-member", NULL, "on", N_("Ask before removing"), N_("a member"),
        N_("Asks before a member is removed from a group."),
        NULL, SECTION_ACCOUNT, SETTING_BOOL, 0, 0, true},
    [SETTING_ASK_LOGOUT] = {
        "account.ask-logout", NULL, "on", N_("Ask before log out"), N_("while transfers run"),
        N_("Asks before logging out ends running transfers."),
        NULL, SECTION_ACCOUNT, SETTING_BOOL, 0, 0, true},
    [SETTING_COMPUTER_NAME] = {
        "computer.name", NULL, "", N_("Computer's name"), "",
        N_("Your trackers and the members of your groups see it. Empty is the host name."),
        NULL, SECTION_ACCOUNT, SETTING_TEXT, 0, 0, true},

    /* ---- Advanced ---- */
    [SETTING_LOG] = {
        "log.level", NULL, "usual", N_("Log"), "",
        N_("How much is written to the log: warnings and errors, or also normal events."),
        logs, SECTION_ADVANCED, SETTING_CHOICE, 0, 0, true},
    [SETTING_DISK_THREADS] = {
        "disk.threads", NULL, "0", N_("Disk threads"), "",
        N_("How many read, hash and write at once. 0: one for each processor, 2 to 16."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 0, 64, false},
    [SETTING_DISK_MEMORY] = {
        "disk.memory", NULL, "64", N_("Disk memory"), "MiB",
        N_("How much received data may wait for a slow disk before requests pause."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 1, 65536, false},
    [SETTING_TIMEOUT_CONNECT] = {
        "timeout.connect", NULL, "10", N_("Connect timeout"), N_("seconds"),
        N_("How long each step of making a connection may take."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 1, 300, false},
    [SETTING_TIMEOUT_REQUEST] = {
        "timeout.request", NULL, "20", N_("Data timeout"), N_("seconds"),
        N_("How long a member may leave requests unanswered before the connection is dropped."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 2, 600, false},
    [SETTING_TIMEOUT_IDLE] = {
        "timeout.idle", NULL, "120", N_("Idle timeout"), N_("seconds"),
        N_("How long a silent connection to a member is kept."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 90, 3600, false},
    [SETTING_TIMEOUT_TRACKER] = {
        "timeout.tracker", NULL, "30", N_("Tracker timeout"), N_("seconds"),
        N_("How long a tracker may take to answer."),
        NULL, SECTION_ADVANCED, SETTING_NUMBER, 20, 600, false},
};
/* clang-format on */

const struct setting *setting_at(enum setting_id id)
{
    return &table[id];
}

const char *setting_section_name(enum setting_section section)
{
    static const char *const names[SECTION_COUNT] = {
        [SECTION_LOOK] = N_("Display"),
        [SECTION_KEYS] = N_("Keys and mouse"),
        [SECTION_DOWNLOADS] = N_("Downloads"),
        [SECTION_LIMITS] = N_("Speed limits"),
        [SECTION_NETWORK] = N_("Network"),
        [SECTION_TRACKERS] = N_("Trackers"),
        [SECTION_SHARING] = N_("Sharing"),
        [SECTION_NOTICES] = N_("Notices"),
        [SECTION_ACCOUNT] = N_("Account"),
        [SECTION_ADVANCED] = N_("Advanced"),
    };

    return _(names[section]);
}

const char *setting_origin_name(enum setting_origin origin)
{
    static const char *const names[ORIGIN_COUNT] = {
        [ORIGIN_BUILT_IN] = N_("built in"),
        [ORIGIN_SYSTEM] = N_("system file"),
        [ORIGIN_FILE] = N_("your file"),
        [ORIGIN_ENVIRONMENT] = N_("environment"),
        [ORIGIN_LINE] = N_("command line"),
        [ORIGIN_SESSION] = N_("changed now"),
    };

    return _(names[origin]);
}
