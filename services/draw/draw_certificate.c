/* Draws the certificate of an endorsement as a PDF of one landscape page: a border, the statement, and a QR code by
 * which it can be checked. Each text is a member of the order, the JSON object that draw.h describes. Measures are
 * points. */
#include "draw.h"

#include <cairo-pdf.h>
#include <string.h>

static void draw_border(struct drawing *drawing, struct box page, double margin, double thickness)
{
    cairo_set_line_width(drawing->cairo, thickness);
    cairo_rectangle(drawing->cairo, margin, margin, page.width - 2 * margin,
                    page.height - 2 * margin);
    cairo_stroke(drawing->cairo);
}

static struct box row(struct box page, double y, double height)
{
    return (struct box){70, y, page.width - 140, height};
}

static void draw_statement(struct drawing *drawing, struct box page)
{
    double top = draw_logo(drawing, row(page, 52, 50)) ? 106 : 84;
    draw_use_color(drawing, "#22302f");
    draw_text(drawing, "association", "Noto Serif 17px", row(page, top, 30));
    draw_use_accent(drawing);
    draw_text(drawing, "title", "Noto Serif Bold 32px", row(page, top + 34, 48));
    draw_use_color(drawing, "#22302f");
    draw_text(drawing, "certifies", "Noto Serif Italic 14px", row(page, top + 96, 22));
    draw_text(drawing, "name", "Noto Serif 40px", row(page, top + 118, 70));
    draw_text(drawing, "endorsed_as", "Noto Serif Italic 14px", row(page, top + 190, 22));
    draw_use_accent(drawing);
    draw_text(drawing, "label", "Noto Serif Bold 23px", row(page, top + 216, 36));
    draw_use_color(drawing, "#22302f");
    draw_text(drawing, "line", "Noto Serif 14px", row(page, top + 252, 22));
    draw_text(drawing, "dates", "Noto Sans 11px", row(page, top + 282, 20));
}

static void draw_proof(struct drawing *drawing, struct box page)
{
    double middle = page.width / 2, top = page.height - 170;
    draw_code(drawing, (struct box){middle - 38, top, 76, 76});
    draw_use_color(drawing, "#22302f");
    draw_text(drawing, "numbered", "Noto Sans 10px", (struct box){middle - 300, top, 240, 76});
    draw_text(drawing, "check", "Noto Sans 10px", (struct box){middle + 60, top, 240, 76});
    draw_use_color(drawing, "#55625f");
    draw_text(drawing, "fine_print", "Noto Sans 8px", row(page, top + 88, 40));
}

bool draw_certificate(struct drawing *drawing, GByteArray *file)
{
    bool is_a4 = strcmp(draw_member(drawing, "paper"), "a4") == 0;
    struct box page = {0, 0, is_a4 ? 842 : 792, is_a4 ? 595 : 612};
    cairo_surface_t *surface =
        cairo_pdf_surface_create_for_stream(draw_append, file, page.width, page.height);
    /* Later PDF versions may compress the metadata, but the URL in it must stay plain text. */
    cairo_pdf_surface_restrict_to_version(surface, CAIRO_PDF_VERSION_1_4);
    cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_TITLE,
                                   draw_member(drawing, "title"));
    cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_SUBJECT,
                                   draw_member(drawing, "url"));
    drawing->cairo = cairo_create(surface);
    draw_use_accent(drawing);
    draw_border(drawing, page, 26, 4);
    draw_border(drawing, page, 33, 0.75);
    draw_statement(drawing, page);
    draw_proof(drawing, page);
    draw_warning(drawing, "Noto Sans Bold 18px", row(page, 17, 30));
    bool is_drawn = cairo_status(drawing->cairo) == CAIRO_STATUS_SUCCESS;
    cairo_destroy(drawing->cairo);
    cairo_surface_finish(surface);
    is_drawn &= cairo_surface_status(surface) == CAIRO_STATUS_SUCCESS;
    cairo_surface_destroy(surface);
    return is_drawn;
}
