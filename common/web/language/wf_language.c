/* Chooses between English and Spanish for a page or a letter, and translates texts.  The English text is itself the
 * key: wf_in looks it up in a gettext catalog that is built into the program, and returns it unchanged if there is no
 * translation.  In a template, the texts to translate stand between [[ and ]]. */
#include "wf_language.h"

#include "language_assets.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

static const char *const tags[] = {"en", "es"};

const char *wf_language_known(const char *tag)
{
    for (size_t i = 0; tag && i < G_N_ELEMENTS(tags); i++) {
        if (g_ascii_strncasecmp(tag, tags[i], 2) == 0 && !g_ascii_isalnum(tag[2]))
            return tags[i];
    }
    return NULL;
}

static bool is_spanish(const char *tag)
{
    return g_strcmp0(wf_language_known(tag), "es") == 0;
}

/* gettext() takes its language from the process and needs installed locales, while ours changes with each
 * request.  So the catalog is read here: two tables of (length, offset), sorted by the English text. */
enum { MO_COUNT = 8, MO_ENGLISH = 12, MO_TRANSLATED = 16, MO_ROW = 8 };

static size_t number_at(const uint8_t *catalog, size_t offset)
{
    uint32_t number;
    memcpy(&number, catalog + offset, sizeof number);
    return GUINT32_FROM_LE(number);
}

static const char *text_at(const uint8_t *catalog, size_t table, size_t row)
{
    size_t index = number_at(catalog, table) + row * MO_ROW + sizeof(uint32_t);
    return (const char *)catalog + number_at(catalog, index);
}

const char *wf_in(const char *locale, const char *english)
{
    if (!english || !*english || !is_spanish(locale))
        return english;
    const uint8_t *catalog = wf_asset_bytes(language_assets, "es.mo").data;
    for (size_t low = 0, high = number_at(catalog, MO_COUNT); low < high;) {
        size_t middle = low + (high - low) / 2;
        int order = strcmp(english, text_at(catalog, MO_ENGLISH, middle));
        if (order == 0)
            return text_at(catalog, MO_TRANSLATED, middle);
        if (order < 0)
            high = middle;
        else
            low = middle + 1;
    }
    return english;
}

void wf_format_list_in(const char *locale, struct wf_buffer *out, const char *const *parts,
                       size_t count)
{
    if (!is_spanish(locale)) {
        wf_format_list(out, parts, count);
        return;
    }
    for (size_t i = 0, begin = out->length; i < count; i++) {
        const char *and = g_ascii_tolower(parts[i][0]) == 'i' ? " e " : " y ";
        if (out->length > begin && parts[i][0])
            wf_buffer_text(out, i + 1 < count ? ", " : and);
        wf_buffer_text(out, parts[i]);
    }
}

void wf_language_template(const char *locale, struct wf_bytes text, struct wf_buffer *out)
{
    const char *at = (const char *)text.data, *end = at + text.length;
    for (;;) {
        const char *open = memmem(at, (size_t)(end - at), "[[", 2);
        const char *close = open ? memmem(open, (size_t)(end - open), "]]", 2) : NULL;
        if (!close)
            break;
        char *english = g_strndup(open + 2, (size_t)(close - open - 2));
        wf_buffer_append(out, at, (size_t)(open - at));
        wf_buffer_text(out, wf_in(locale, english));
        g_free(english);
        at = close + 2;
    }
    wf_buffer_append(out, at, (size_t)(end - at));
}

const char *wf_language_accepted(const char *header)
{
    const char *best = NULL;
    double best_weight = 0;
    char **ranges = g_strsplit(header ? header : "", ",", -1);
    for (char **range = ranges; *range; range++) {
        const char *language = wf_language_known(g_strchug(*range));
        const char *quality = strstr(*range, "q=");
        double weight = quality ? g_ascii_strtod(quality + 2, NULL) : 1;
        if (language && weight > best_weight) {
            best = language;
            best_weight = weight;
        }
    }
    g_strfreev(ranges);
    return best;
}
