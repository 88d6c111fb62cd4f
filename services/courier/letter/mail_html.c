#include "mail_html.h"

#include "courier_assets.h"
#include "wf_member.h"
#include "wf_template.h"

#include <glib.h>
#include <string.h>

enum { INDENT_PIXELS = 10, INDENT_MAX = 12, UNDERLINE_MIN = 3 };

static bool is_trusted(const struct mail_html *letter, const char *address)
{
    size_t length = strlen(address);
    if (!g_str_has_prefix(address, "https://") && !g_str_has_prefix(address, "http://"))
        return false;
    for (const char *at = letter->trusted; (at = strstr(at, address)) != NULL; at++) {
        char next = at[length + strspn(at + length, ".,;:)")];
        if (!next || g_ascii_isspace(next))
            return true;
    }
    return false;
}

/* Splits a line into pieces that alternate between text and URLs. */
static json_t *line_model(const struct mail_html *letter, const char *line)
{
    size_t indent = strspn(line, " ");
    char *whole[] = {(char *)line, NULL};
    g_auto(GStrv) split =
        strstr(line, "://") ? g_regex_split_simple("(https?://\\S*[^\\s.,;:)])", line, 0, 0) : NULL;
    json_t *model = json_object(), *parts = json_array();
    for (char **part = split ? split : whole; *part; part++)
        wf_append(parts, json_pack("{ss sb}", "text", *part, "is_link", is_trusted(letter, *part)));
    wf_put(model, "parts", parts);
    wf_put_flag(model, "is_button", line[0] && strcmp(line, letter->link) == 0);
    wf_put_flag(model, "is_gap", !line[0]);
    wf_put_flag(model, "is_item", g_str_has_prefix(line + indent, "- "));
    if (indent > 0)
        wf_put_number(model, "indent", (int64_t)MIN(indent, INDENT_MAX) * INDENT_PIXELS);
    return model;
}

static bool is_underline(const char *line)
{
    return line && strlen(line) >= UNDERLINE_MIN && !line[strspn(line, "=")];
}

void mail_html_write(const struct mail_html *letter, struct wf_buffer *html)
{
    g_auto(GStrv) texts = g_strsplit(letter->body, "\n", -1);
    json_t *model = json_object(), *lines = json_array();
    struct wf_error error = {0};
    for (char **text = texts; *text; text++) {
        json_t *line = line_model(letter, *text);
        if (**text && is_underline(text[1])) {
            wf_put_flag(line, "is_heading", true);
            text++;
        }
        wf_append(lines, line);
    }
    wf_put(model, "lines", lines);
    wf_put_text(model, "locale", letter->locale);
    wf_put_text(model, "sender", letter->sender);
    wf_put_text(model, "color", letter->color);
    wf_put_text(model, "subject", letter->subject);
    wf_put_text(model, "link", letter->link);
    wf_put_text(model, "button", letter->button);
    if (wf_template_render(wf_asset_bytes(courier_assets, "letter.html"), model, html, &error))
        wf_buffer_clear(html); /* the plain text goes alone */
    json_decref(model);
}
