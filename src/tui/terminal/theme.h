/* SPDX-License-Identifier: MIT */
/* theme: what a cell means, and how each kind of terminal shows it.
 *
 * Colour never carries a meaning alone: a sign, a word or a place says the
 * same. Unless a theme is chosen, text keeps the terminal's own foreground and
 * background.
 */
#ifndef P2P_TUI_THEME_H
#define P2P_TUI_THEME_H

#include <stdbool.h>

enum {
    THEME_MAIN_HUES = 6,    /* for people; colour-blind eyes tell them apart */
    THEME_PERSON_HUES = 12, /* with those for larger transfers */
    THEME_HUE_GREEN = 7,    /* one of the latter */
    THEME_HUE_IN = THEME_PERSON_HUES,
    THEME_HUE_OUT,
    THEME_HUE_GREY,
    THEME_HUES
};

/* How far a hue stands out from the background. */
enum tone { TONE_FAINT, TONE_HALF, TONE_FULL, TONES };

enum theme_role {
    ROLE_TEXT,
    ROLE_FRAME, /* secondary text */
    ROLE_TITLE,
    ROLE_HAVE,    /* is here, comes in, is online */
    ROLE_ACCENT,  /* in use */
    ROLE_OUT,     /* goes out to others */
    ROLE_WARNING, /* wants you: new, marked, asks */
    ROLE_ERROR,   /* failed, bad, held by nobody */
    ROLE_KEY,     /* a key in the line of keys */
    ROLE_BUSY,    /* a load at which requests must wait */
    /* Not for words: */
    ROLE_RULE,  /* lines, and what is not there */
    ROLE_EMPTY, /* a square or a bar without content */
    ROLE_FLASH, /* a piece that has just arrived */
    ROLE_TONE,  /* the first of theme_tone() */
    /* Grounds: */
    ROLE_ROW = ROLE_TONE + THEME_HUES * TONES, /* the row in use */
    ROLE_ROW_IDLE,                             /* of a pane without the focus */
    ROLE_TAB,
    ROLE_CODE, /* for cameras: black on white in every theme */
    ROLE_COUNT
};

enum theme_colors { THEME_MONO, THEME_8, THEME_256, THEME_COLORS };

enum theme_attribute {
    THEME_BOLD = 1,
    THEME_DIM = 2,
    THEME_REVERSE = 4,
};

enum theme_name {
    THEME_TERMINAL, /* text and background as the terminal has them */
    THEME_DARK,
    THEME_LIGHT,
    THEME_CONTRAST,
    THEME_NAMES
};

/* Everything that decides how a role looks. */
struct theme_style {
    enum theme_name name;
    enum theme_colors colors;
    bool vivid;     /* red against green, which not all eyes can tell apart */
    bool is_direct; /* pictures are sent as RGB values */
    enum theme_name found; /* dark or light, if the terminal has told */
};

struct theme_look {
    short color, back; /* -1 is the terminal's own */
    unsigned attributes;
};

/* `ground` is ROLE_TEXT where there is none. Without colours ROLE_ROW is
 * reversed; where ROLE_TAB has no colour, its title is. */
struct theme_look theme_look(const struct theme_style *style,
                             enum theme_role role, enum theme_role ground);

enum theme_role theme_tone(int hue, enum tone tone);

/* Dark or light, by a terminal's answer "11;rgb:1c1c/1c1c/1c1c"; of any other
 * text THEME_TERMINAL. */
enum theme_name theme_of_answer(const char *answer);

/* What a terminal of `available` colours should use, given the word of the
 * colour setting (NULL or "auto": decide; "always", "never", "8", "16",
 * "256") and the value of NO_COLOR. */
enum theme_colors theme_colors_for(const char *setting, const char *no_color,
                                   int available);

#endif /* P2P_TUI_THEME_H */
