/* Makes an association's color readable as text on light and dark pages.  The color is mixed with more and more black
 * or white until its contrast with the background, by WCAG's formula, reaches 4.5 to 1. */
#include "wf_color.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* A little grayer than any background of the style sheets. */
enum { LIGHT_PAGE = 0xeaeaea, DARK_PAGE = 0x383838 };
enum { BLACK = 0, WHITE = 255 };
static const double ENOUGH = 4.5;

bool wf_color_is_valid(const char *color)
{
    return color[0] == '#' && strspn(color + 1, "0123456789abcdefABCDEF") == 6 && !color[7];
}

static double linear(unsigned channel)
{
    double share = (channel & 255) / 255.0;
    return share <= 0.04045 ? share / 12.92 : pow((share + 0.055) / 1.055, 2.4);
}

static double luminance(unsigned rgb)
{
    return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
}

static double contrast(unsigned one, unsigned other)
{
    double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
    return ratio < 1 ? 1 / ratio : ratio;
}

static unsigned mixed(unsigned rgb, unsigned gray, unsigned percent)
{
    unsigned mix = 0;
    for (unsigned shift = 0; shift <= 16; shift += 8)
        mix |= ((rgb >> shift & 255) * (100 - percent) + gray * percent) / 100 << shift;
    return mix;
}

static void make_readable(const char *color, unsigned page, unsigned toward,
                          char readable[static WF_COLOR])
{
    if (!wf_color_is_valid(color)) {
        readable[0] = '\0';
        return;
    }
    unsigned rgb = (unsigned)strtoul(color + 1, NULL, 16), percent = 0;
    while (contrast(mixed(rgb, toward, percent), page) < ENOUGH)
        percent++;
    (void)snprintf(readable, WF_COLOR, "#%06x", mixed(rgb, toward, percent) & 0xffffff);
}

void wf_color_on_light(const char *color, char readable[static WF_COLOR])
{
    make_readable(color, LIGHT_PAGE, BLACK, readable);
}

void wf_color_on_dark(const char *color, char readable[static WF_COLOR])
{
    make_readable(color, DARK_PAGE, WHITE, readable);
}
