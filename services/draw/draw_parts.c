/* The parts that certificates and badges share: texts, colors, the QR code, the logo, and the warning band. Their
 * content comes from the order, the JSON object that draw.h describes. A text shrinks until it fits its box. A logo
 * comes as PNG or JPEG in base64, and is scaled and laid on white. */
#include "draw.h"

#include <gdk-pixbuf/gdk-pixbuf.h>
#include <qrencode.h>

enum { LOGO_WIDTH = 720, LOGO_HEIGHT = 200, LOGO_PIXELS_MAX = 25 * 1000 * 1000 };

const char *draw_member(const struct drawing *drawing, const char *member)
{
    const char *text = json_string_value(json_object_get(drawing->order, member));
    return text ? text : "";
}

void draw_use_color(struct drawing *drawing, const char *color)
{
    PangoColor parsed = {0};
    (void)pango_color_parse(&parsed, color);
    cairo_set_source_rgb(drawing->cairo, parsed.red / 65535.0, parsed.green / 65535.0,
                         parsed.blue / 65535.0);
}

void draw_use_accent(struct drawing *drawing)
{
    const char *color = draw_member(drawing, "color");
    draw_use_color(drawing, *color ? color : "#17605a");
}

/* Returns the height of the text. */
static int shrink_to_fit(PangoLayout *layout, const char *font, double room)
{
    int height = 0;
    PangoFontDescription *description = pango_font_description_from_string(font);
    for (int size = pango_font_description_get_size(description); size > PANGO_SCALE;
         size -= size / 16) {
        pango_font_description_set_absolute_size(description, size);
        pango_layout_set_font_description(layout, description);
        pango_layout_get_pixel_size(layout, NULL, &height);
        if (height <= room)
            break;
    }
    pango_font_description_free(description);
    return height;
}

void draw_text(struct drawing *drawing, const char *member, const char *font, struct box box)
{
    PangoLayout *layout = pango_cairo_create_layout(drawing->cairo);
    PangoContext *context = pango_layout_get_context(layout);
    pango_context_set_round_glyph_positions(context, FALSE);
    pango_context_set_language(context, pango_language_from_string(draw_member(drawing, "locale")));
    pango_layout_set_text(layout, draw_member(drawing, member), -1);
    pango_layout_set_width(layout, pango_units_from_double(box.width));
    pango_layout_set_wrap(layout, PANGO_WRAP_WORD_CHAR);
    pango_layout_set_alignment(layout, PANGO_ALIGN_CENTER);
    int height = shrink_to_fit(layout, font, box.height);
    drawing->lacks_letters |= pango_layout_get_unknown_glyphs_count(layout) > 0;
    cairo_move_to(drawing->cairo, box.x, box.y + (box.height - height) / 2);
    pango_cairo_show_layout(drawing->cairo, layout);
    cairo_new_path(drawing->cairo);
    g_object_unref(layout);
}

void draw_code(struct drawing *drawing, struct box box)
{
    QRcode *code = QRcode_encodeString8bit(draw_member(drawing, "url"), 0, QR_ECLEVEL_M);
    if (!code)
        return;
    double side = box.width / code->width;
    for (int y = 0; y < code->width; y++) {
        for (int x = 0; x < code->width; x++) {
            if (code->data[y * code->width + x] & 1)
                cairo_rectangle(drawing->cairo, box.x + x * side, box.y + y * side, side, side);
        }
    }
    draw_use_color(drawing, "#000000");
    cairo_fill(drawing->cairo);
    QRcode_free(code);
}

/* A small file can hold a huge picture.  A size of 0 makes the loader stop. */
static void choose_size(GdkPixbufLoader *loader, int width, int height, void *unused)
{
    double scale = MIN((double)LOGO_WIDTH / width, (double)LOGO_HEIGHT / height);
    (void)unused;
    if ((double)width * height > LOGO_PIXELS_MAX)
        gdk_pixbuf_loader_set_size(loader, 0, 0);
    else
        gdk_pixbuf_loader_set_size(loader, MAX(1, (int)(width * scale)),
                                   MAX(1, (int)(height * scale)));
}

static cairo_surface_t *on_white(const GdkPixbuf *picture)
{
    int width = gdk_pixbuf_get_width(picture), height = gdk_pixbuf_get_height(picture);
    g_autoptr(GdkPixbuf) flat = gdk_pixbuf_composite_color_simple(
        picture, width, height, GDK_INTERP_NEAREST, 255, 8, 0xffffff, 0xffffff);
    cairo_surface_t *surface = cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height);
    for (ptrdiff_t y = 0; y < height; y++) {
        const guint8 *from = gdk_pixbuf_read_pixels(flat) + y * gdk_pixbuf_get_rowstride(flat);
        guint32 *to = (void *)(cairo_image_surface_get_data(surface) +
                               y * cairo_image_surface_get_stride(surface));
        for (int x = 0; x < width; x++, from += gdk_pixbuf_get_n_channels(flat))
            to[x] = (guint32)(from[0] << 16 | from[1] << 8 | from[2]);
    }
    cairo_surface_mark_dirty(surface);
    return surface;
}

static cairo_surface_t *read_logo(const char *base64)
{
    gsize length = 0;
    g_autofree guchar *file = g_base64_decode(base64, &length);
    g_autoptr(GdkPixbufLoader) loader =
        length ? gdk_pixbuf_loader_new_with_type(file[0] == 0xff ? "jpeg" : "png", NULL) : NULL;
    if (!loader)
        return NULL;
    (void)g_signal_connect(loader, "size-prepared", G_CALLBACK(choose_size), NULL);
    bool is_read = gdk_pixbuf_loader_write(loader, file, length, NULL) &&
                   gdk_pixbuf_loader_close(loader, NULL);
    const GdkPixbuf *picture = is_read ? gdk_pixbuf_loader_get_pixbuf(loader) : NULL;
    return picture ? on_white(picture) : NULL;
}

bool draw_logo(struct drawing *drawing, struct box box)
{
    cairo_surface_t *logo = read_logo(draw_member(drawing, "logo"));
    if (!logo)
        return false;
    double width = cairo_image_surface_get_width(logo),
           height = cairo_image_surface_get_height(logo);
    double scale = MIN(box.width / width, box.height / height);
    cairo_save(drawing->cairo);
    cairo_translate(drawing->cairo, box.x + box.width / 2, box.y + box.height / 2);
    cairo_scale(drawing->cairo, scale, scale);
    cairo_set_source_surface(drawing->cairo, logo, -width / 2, -height / 2);
    cairo_paint(drawing->cairo);
    cairo_restore(drawing->cairo);
    cairo_surface_destroy(logo);
    return true;
}

cairo_status_t draw_append(void *file, const unsigned char *data, unsigned length)
{
    (void)g_byte_array_append(file, data, length);
    return CAIRO_STATUS_SUCCESS;
}

void draw_warning(struct drawing *drawing, const char *font, struct box box)
{
    if (!*draw_member(drawing, "warning"))
        return;
    draw_use_color(drawing, "#a4262c");
    cairo_new_path(drawing->cairo);
    cairo_rectangle(drawing->cairo, box.x, box.y, box.width, box.height);
    cairo_fill(drawing->cairo);
    draw_use_color(drawing, "#ffffff");
    draw_text(drawing, "warning", font, box);
}
