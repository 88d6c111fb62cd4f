/* draw.h - certificates and badge pictures.
 *
 * An order is a JSON object of finished texts: name, association, label, short, line, title, certifies,
 * endorsed_as, dates, number, numbered, check, fine_print, warning, and url.  It also has kind ("certificate" or "badge"),
 * paper ("letter" or "a4"), locale, color ("#17605a"), and logo (PNG or JPEG in base64).  Any may be missing. */
#ifndef DRAW_H
#define DRAW_H

#include <jansson.h>
#include <pango/pangocairo.h>

struct drawing {
    const json_t *order;
    cairo_t *cairo;
    bool lacks_letters; /* no font has one of the characters */
};
struct box {
    double x, y, width, height;
};

/* Each appends a whole file, and returns false if cairo failed. */
bool draw_certificate(struct drawing *drawing, GByteArray *file);
bool draw_badge(struct drawing *drawing, GByteArray *file);

/* ---- draw_parts.c ---- */
const char *draw_member(const struct drawing *drawing, const char *member);
void draw_use_color(struct drawing *drawing, const char *color);
void draw_use_accent(struct drawing *drawing);
/* Centers a member of the order in the box, in the font ("Noto Serif Bold 30px") or as much smaller as it takes. */
void draw_text(struct drawing *drawing, const char *member, const char *font, struct box box);
/* A red band with the order's warning, if it has one. */
void draw_warning(struct drawing *drawing, const char *font, struct box box);
void draw_code(struct drawing *drawing, struct box box);
/* False: there is none, or it cannot be read. */
bool draw_logo(struct drawing *drawing, struct box box);
/* A cairo_write_func_t for a GByteArray. */
cairo_status_t draw_append(void *file, const unsigned char *data, unsigned length);

#endif
