/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/terminal/theme.h"

#include <stdlib.h>
#include <string.h>

enum theme_palette {
    MONO,
    FEW, /* without blue and yellow, which are hard to read on dark */
    FEW_LIGHT,
    EITHER, /* for a terminal that does not tell its background */
    DARK,
    LIGHT,
    CONTRAST,
    PALETTES
};

/* An entry is a colour, or the terminal's own, with attributes above it. */
enum {
    OWN = 256,
    SHIFT = 9,
    B = THEME_BOLD << SHIFT,
    D = THEME_DIM << SHIFT,
    R = THEME_REVERSE << SHIFT,
};

/* test_theme.c computes their contrasts, and how far they are from each other
 * for eyes that do not tell red from green. */
/* clang-format off */
static const unsigned short entries[ROLE_COUNT][PALETTES] = {
    [ROLE_TEXT] =         {OWN,   OWN,   0,     OWN,   252,   235,   231},
    [ROLE_FRAME] =        {OWN|D, OWN|D, 0,     243,   245,   242,   252},
    [ROLE_TITLE] =        {OWN|B, OWN|B, 0|B,   OWN|B, 252|B, 235|B, 231|B},
    [ROLE_HAVE] =         {OWN,   6,     4,     32,    74,    26,    51},
    [ROLE_ACCENT] =       {OWN|B, 6,     4,     32,    74,    26,    51|B},
    [ROLE_OUT] =          {OWN,   5,     5,     166,   208,   130,   214},
    [ROLE_WARNING] =      {OWN|B, OWN|B, 0|B,   OWN|B, 228|B, 90|B,  226|B},
    [ROLE_ERROR] =        {OWN|R, 1|B,   1|B,   161|B, 203|B, 88|B,  217|R},
    [ROLE_KEY] =          {OWN|B, OWN|B, 0|B,   OWN|B, 252|B, 235|B, 231|B},
    [ROLE_BUSY] =         {OWN|B, 1|B,   1|B,   166|B, 214|B, 160|B, 214|B},
    [ROLE_RULE] =         {OWN|D, OWN|D, 0|D,   241,   239,   250,   246},
    [ROLE_EMPTY] =        {OWN|D, OWN|D, 0|D,   240|D, 236,   254,   238},
    [ROLE_FLASH] =        {OWN|R, OWN|B, 0|B,   OWN,   231,   220,   231},
    [ROLE_ROW] =          {OWN,   4,     6,     OWN,   237,   253,   237},
    [ROLE_ROW_IDLE] =     {OWN,   OWN,   OWN,   OWN,   235,   255,   234},
    [ROLE_TAB] =          {OWN,   OWN,   OWN,   OWN,   24,    153,   19},
    [ROLE_CODE] =         {OWN|R, 0,     0,     16,    16,    16,    16},
};

/* The palette has no dark shades of most hues, so on a dark background the
 * faint tone is the half one, dimmed. Of eight colours, two repeat in bold. */
static const struct hue {
    unsigned short few, few_light;
    unsigned char either[2], dark[2]; /* half and full */
    unsigned char light[TONES];
} hues[THEME_HUES] = {
    {6,   4,   { 25,  32}, { 67,  74}, {153, 111,  32}}, /* blue */
    {1,   1,   {137, 173}, {137, 173}, {181, 138,  52}}, /* copper */
    {4,   6,   {132, 125}, {132, 168}, {225, 175,  89}}, /* rose */
    {2,   2,   { 36,  37}, { 72, 122}, {158, 115,  36}}, /* mint */
    {3,   3,   { 64, 106}, {107, 149}, {187, 143, 100}}, /* lime */
    {5,   5,   { 97,  99}, { 97, 141}, {189, 141,  56}}, /* violet */
    {6|B, 4|B, {133, 170}, {175, 218}, {219, 213, 164}}, /* pink */
    {1|B, 1|B, { 28,  34}, { 65,  71}, {157,  77,  28}}, /* green */
    {4,   6,   {136, 178}, {144, 223}, {223, 215, 166}}, /* sand */
    {2,   2,   { 60, 103}, {103, 189}, {146, 103,  18}}, /* lavender */
    {3,   3,   { 66,  73}, { 30,  37}, {152,  66,  23}}, /* teal */
    {5,   5,   { 91, 129}, {133, 170}, {224, 217, 168}}, /* magenta */
    {6,   4,   { 25,  32}, { 31,  38}, {153, 110,  31}}, /* in */
    {5,   5,   {130, 166}, {172, 208}, {223, 215, 172}}, /* out */
    {OWN, 0,   {243, 246}, {242, 246}, {251, 249, 245}}, /* grey */
};
/* clang-format on */

static const short backgrounds[PALETTES] = {-1, 0, 7, -1, 233, 231, 16};
static const short vivid_green[PALETTES] = {-1, 2, 2, 28, 113, 22, 120};

static enum theme_palette palette_of(const struct theme_style *style)
{
    static const enum theme_palette many[THEME_NAMES] = {EITHER, DARK, LIGHT,
                                                         CONTRAST};

    if (style->colors == THEME_256) {
        return many[style->name == THEME_TERMINAL ? style->found : style->name];
    }
    if (style->colors == THEME_MONO) {
        return MONO;
    }
    return style->name == THEME_LIGHT ? FEW_LIGHT : FEW;
}

static unsigned entry_of(enum theme_role role, enum theme_palette palette)
{
    const struct hue *hue;
    unsigned tone;

    if (role < ROLE_TONE || role >= ROLE_ROW) {
        return entries[role][palette];
    }
    hue = &hues[(role - ROLE_TONE) / TONES];
    tone = (role - ROLE_TONE) % TONES;
    if (palette == MONO) {
        return OWN;
    }
    if (palette == FEW) { /* only bold blue is readable on dark */
        return hue->few == 4 ? hue->few | B
                             : hue->few | (tone == TONE_FAINT ? D : 0U);
    }
    if (palette == FEW_LIGHT) {
        return hue->few_light;
    }
    if (palette == LIGHT) {
        return hue->light[tone];
    }
    return (palette == EITHER ? hue->either : hue->dark)[tone == TONE_FULL] |
           (tone == TONE_FAINT ? D : 0U);
}

static short color_of(enum theme_role role, enum theme_palette palette)
{
    const unsigned entry = entry_of(role, palette);

    return (entry & OWN) != 0 ? -1 : (short)(entry % OWN);
}

static void put_on(struct theme_look *look, enum theme_palette palette,
                   enum theme_role role, enum theme_role ground)
{
    if (color_of(ground, palette) < 0) {
        if (ground == ROLE_ROW) {
            look->attributes = (look->attributes & ~THEME_DIM) ^ THEME_REVERSE;
        } else if (role == ROLE_TITLE && ground == ROLE_TAB) {
            look->attributes |= THEME_REVERSE;
        }
        return;
    }
    look->back = color_of(ground, palette);
    if (palette == FEW || palette == FEW_LIGHT) {
        /* Each terminal has its own eight: only black and white are safe. */
        look->color = palette == FEW ? 7 : 0;
        look->attributes &= THEME_BOLD;
    } else if (ground == ROLE_ROW && role == ROLE_FRAME) {
        look->color = palette == LIGHT ? 238 : 250;
    } else if (ground == ROLE_ROW && role == ROLE_RULE) {
        look->color = 244;
    } else if (role == ROLE_EMPTY) {
        look->color = palette == LIGHT ? 250 : 240;
    }
}

struct theme_look theme_look(const struct theme_style *style,
                             enum theme_role role, enum theme_role ground)
{
    /* On an unknown background the bar brings its own, and all its colours. */
    const bool is_dark_bar = palette_of(style) == EITHER && ground == ROLE_ROW;
    enum theme_palette palette = is_dark_bar ? DARK : palette_of(style);
    struct theme_look look = {color_of(role, palette), backgrounds[palette],
                              entry_of(role, palette) >> SHIFT};

    if (role == ROLE_CODE && palette != MONO) {
        look.back = backgrounds[style->colors == THEME_256 ? LIGHT : FEW_LIGHT];
        return look;
    }
    if (style->name == THEME_TERMINAL && !is_dark_bar) {
        look.back = -1;
        look.color =
            look.color == color_of(ROLE_TEXT, palette) ? -1 : look.color;
    } else if (palette == FEW) {
        look.color = look.color < 0 ? 7 : look.color;
        look.attributes =
            style->name == THEME_CONTRAST ? THEME_BOLD : look.attributes;
    }
    if (style->vivid &&
        (role == ROLE_HAVE || role == theme_tone(THEME_HUE_IN, TONE_FULL))) {
        look.color = vivid_green[palette];
    }
    if (ground != ROLE_TEXT) {
        put_on(&look, palette, role, ground);
    }
    return look;
}

enum theme_role theme_tone(int hue, enum tone tone)
{
    return (enum theme_role)(ROLE_TONE + hue * TONES + (int)tone);
}

enum theme_name theme_of_answer(const char *answer)
{
    static const double weights[] = {0.3, 0.59, 0.11};
    double light = 0;

    if (strncmp(answer, "11;rgb:", 7) != 0) {
        return THEME_TERMINAL;
    }
    answer += 7;
    for (int i = 0; i < 3; i++) {
        size_t digits = strspn(answer, "0123456789abcdefABCDEF");

        if (digits < 1 || digits > 4 ||
            answer[digits] != (i < 2 ? '/' : '\0')) {
            return THEME_TERMINAL;
        }
        light +=
            weights[i] * (double)strtol(answer, NULL, 16) / (1 << 4 * digits);
        answer += digits + 1;
    }
    return light < 0.5 ? THEME_DARK : THEME_LIGHT;
}

enum theme_colors theme_colors_for(const char *setting, const char *no_color,
                                   int available)
{
    bool automatic = setting == NULL || strcmp(setting, "auto") == 0;

    if (!automatic && strcmp(setting, "never") == 0) {
        return THEME_MONO;
    }
    if (available < 8 ||
        (automatic && no_color != NULL && no_color[0] != '\0')) {
        return THEME_MONO;
    }
    if (available < 256 || (!automatic && (strcmp(setting, "8") == 0 ||
                                           strcmp(setting, "16") == 0))) {
        return THEME_8;
    }
    return THEME_256;
}
