/* The fields in which an exam reader's terms are set: their languages, their capacity, and the "spans" of days on which
 * they are away.  wf_reader_form_draw() fills a page's model from the stored terms, or from what was posted.
 * wf_reader_form_read() reads the post, and notes each problem at its field. */
#include "wf_reader_form.h"
#include "wf_json_array.h"

#include "page_site.h"

#include "reader_form_texts.def"

enum { LANGUAGES_MAX = 8, SPANS_MAX = 16, SPANS_BLANK = 2 };

const char *wf_reader_language(struct page *page, const char *tag)
{
    bool is_english = g_ascii_strncasecmp(tag, "en", 2) == 0;
    if (strcspn(tag, "-_") != 2 || (!is_english && g_ascii_strncasecmp(tag, "es", 2) != 0))
        return tag;
    const char *name = is_english ? TEXT_ENGLISH : TEXT_SPANISH;
    return tag[2] ? page_format(page, "%s (%s)", name, tag) : name;
}

static void add_once(json_t *texts, const char *text)
{
    if (text[0] && !wf_array_has(texts, text))
        wf_append(texts, json_string(text));
}

static const char *trimmed(struct page *page, const char *field)
{
    return page_own(page, g_strstrip(g_strdup(page_field(page, field))));
}

/* ---- drawing ---- */

/* The reader's own languages come first, so that saving the form unchanged keeps their order. */
static json_t *language_rows(struct page *page, json_t *stored)
{
    json_t *tags = page_keep(page, json_copy(stored)), *rows = json_array();
    const json_t *chosen = page_base(page)->is_post ? page_fields(page, "language") : stored;
    add_once(tags, "en");
    add_once(tags, "es");
    for (size_t i = 0; i < json_array_size(tags); i++) {
        const char *tag = json_string_value(json_array_get(tags, i));
        wf_append(rows,
                  json_pack("{s:s s:s s:b}", "tag", tag, "label", wf_reader_language(page, tag),
                            "is_chosen", wf_array_has(chosen, tag)));
    }
    return rows;
}

static json_t *day_input(struct page *page, const char *prefix, size_t index, const char *stored)
{
    const char *field = page_format(page, "%s%zu", prefix, index + 1);
    return json_pack("{s:s s:s s:s s:s}", "field", field, "value",
                     page_base(page)->is_post ? page_field(page, field) : stored, "error",
                     page_error_of(page, field), "invalid", page_invalid_of(page, field));
}

void wf_reader_form_draw(struct page *page, json_t *model)
{
    const json_t *away = json_object_get(model, "unavailable");
    json_t *spans = json_array();
    for (size_t i = 0; i < json_array_size(away) + SPANS_BLANK && i < SPANS_MAX; i++) {
        const json_t *span = json_array_get(away, i);
        wf_append(spans, json_pack("{s:i s:o s:o}", "number", (int)i + 1, "first",
                                   day_input(page, "from", i, wf_text_in(span, "fromOn")), "last",
                                   day_input(page, "until", i, wf_text_in(span, "untilOn"))));
    }
    wf_put(model, "spans", spans);
    wf_put(model, "languages", language_rows(page, json_object_get(model, "readsLanguages")));
    wf_put_text(model, "typed_capacity", wf_number(wf_number_in(model, "capacity")));
    wf_put_text(model, "typed_window", wf_number(wf_number_in(model, "windowDays")));
}

/* ---- reading ---- */

static json_t *read_number(struct page *page, const char *field, int min, int max)
{
    gint64 number = min;
    if (!g_ascii_string_to_signed(trimmed(page, field), 10, min, max, &number, NULL))
        page_problem(page, field,
                     page_format_text(page, TEXT_BAD_NUMBER, {"least", wf_number(min)},
                                      {"most", wf_number(max)}));
    return json_integer(number);
}

static json_t *read_languages(struct page *page)
{
    json_t *tags = json_array();
    const char *other = trimmed(page, "other");
    (void)json_array_extend(tags, page_fields(page, "language"));
    if (g_regex_match_simple("^([A-Za-z]{2,3}(-[A-Za-z0-9]{2,8}){0,3})?$", other, 0, 0))
        add_once(tags, other);
    else
        page_problem(page, "other", TEXT_BAD_LANGUAGE);
    if (json_array_size(tags) > LANGUAGES_MAX)
        page_problem(page, "other", TEXT_MANY_LANGUAGES);
    return tags;
}

static void read_span(struct page *page, int number, json_t *spans)
{
    const char *first = page_format(page, "from%d", number),
               *last = page_format(page, "until%d", number);
    if (!page_field(page, first)[0] && !page_field(page, last)[0])
        return;
    wf_date from = page_date_field(page, first, page_days(page, WF_COMING)),
            until = page_date_field(page, last, page_days(page, WF_COMING));
    if (from == WF_NO_DATE || until == WF_NO_DATE)
        return;
    if (until < from)
        page_problem(page, last, TEXT_BAD_SPAN);
    else
        wf_append(spans,
                  json_pack("{s:o s:o}", "fromOn", json_date(from), "untilOn", json_date(until)));
}

json_t *wf_reader_form_read(struct page *page)
{
    json_t *terms = json_object(), *spans = json_array();
    wf_put(terms, "languages", read_languages(page));
    wf_put(terms, "capacity", read_number(page, "capacity", 0, 1000));
    wf_put(terms, "windowDays", read_number(page, "window", 1, 366));
    for (int number = 1; number <= SPANS_MAX; number++)
        read_span(page, number, spans);
    wf_put(terms, "unavailable", spans);
    return terms;
}

json_int_t wf_reader_form_revision(struct page *page)
{
    return (uint32_t)g_ascii_strtoull(page_field(page, "revision"), NULL, 10);
}
