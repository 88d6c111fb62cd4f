/* Draws the badge of an endorsement as a PNG: a round seal on a clear background, with the order's texts and logo. The
 * order is the JSON object that draw.h describes. Measures are pixels. */
#include "draw.h"

#include <gdk-pixbuf/gdk-pixbuf.h>
#include <math.h>

enum { SIDE = 600, MIDDLE = SIDE / 2, SCALLOPS = 36, STEPS = 20 * SCALLOPS };

static void draw_seal(struct drawing *drawing)
{
    cairo_t *cairo = drawing->cairo;
    draw_use_accent(drawing);
    for (int step = 0; step < STEPS; step++) {
        double angle = 2 * G_PI * step / STEPS, radius = 290 + 5 * cos(SCALLOPS * angle);
        cairo_line_to(cairo, MIDDLE + radius * cos(angle), MIDDLE + radius * sin(angle));
    }
    cairo_fill(cairo);
    draw_use_color(drawing, "#ffffff");
    cairo_arc(cairo, MIDDLE, MIDDLE, 262, 0, 2 * G_PI);
    cairo_fill(cairo);
    draw_use_accent(drawing);
    cairo_rectangle(cairo, 30, 235, 540, 130);
    cairo_fill(cairo);
}

static struct box row(double y, double width, double height)
{
    return (struct box){MIDDLE - width / 2, y, width, height};
}

static void draw_words(struct drawing *drawing)
{
    if (!draw_logo(drawing, row(76, 220, 72)))
        draw_text(drawing, "short", "Noto Serif Bold 52px", row(76, 250, 72));
    draw_use_color(drawing, "#ffffff");
    draw_text(drawing, "label", "Noto Serif Bold 42px", row(243, 490, 114));
    draw_use_color(drawing, "#22302f");
    draw_text(drawing, "association", "Noto Sans 22px", row(154, 400, 68));
    draw_text(drawing, "name", "Noto Serif Bold 34px", row(374, 420, 60));
    draw_text(drawing, "line", "Noto Sans 19px", row(436, 320, 56));
    draw_use_color(drawing, "#55625f");
    draw_text(drawing, "number", "Noto Sans 18px", row(500, 220, 28));
}

/* Adds the URL to the PNG's metadata.  Cairo cannot write that, so the picture is saved again. */
static bool add_address(const GByteArray *picture, const char *url, GByteArray *file)
{
    g_autoptr(GdkPixbufLoader) loader = gdk_pixbuf_loader_new_with_type("png", NULL);
    g_autofree char *saved = NULL;
    gsize length = 0;
    if (!loader || !gdk_pixbuf_loader_write(loader, picture->data, picture->len, NULL) ||
        !gdk_pixbuf_loader_close(loader, NULL) ||
        !gdk_pixbuf_save_to_buffer(gdk_pixbuf_loader_get_pixbuf(loader), &saved, &length, "png",
                                   NULL, "tEXt::Source", url, NULL))
        return false;
    (void)g_byte_array_append(file, (const guint8 *)saved, (guint)length);
    return true;
}

bool draw_badge(struct drawing *drawing, GByteArray *file)
{
    g_autoptr(GByteArray) picture = g_byte_array_new();
    cairo_surface_t *surface = cairo_image_surface_create(CAIRO_FORMAT_ARGB32, SIDE, SIDE);
    drawing->cairo = cairo_create(surface);
    draw_seal(drawing);
    draw_words(drawing);
    draw_warning(drawing, "Noto Sans Bold 30px", row(20, 540, 52));
    bool is_drawn =
        cairo_status(drawing->cairo) == CAIRO_STATUS_SUCCESS &&
        cairo_surface_write_to_png_stream(surface, draw_append, picture) == CAIRO_STATUS_SUCCESS;
    cairo_destroy(drawing->cairo);
    cairo_surface_destroy(surface);
    return is_drawn && add_address(picture, draw_member(drawing, "url"), file);
}
