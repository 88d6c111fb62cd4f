/* Puts a person's copy, the JSON of what an association holds about them, into sections of labeled lines for people to
 * read.  own_data_labels.def has the labels.  A member's name says how its value is written: one that ends in "On" is a
 * date, "Hundredths" are hours, and "Minor" is money. own_data_kinds.def has the sections. */
#include "wf_own_data.h"

#include "own_data_kinds.h"
#include "wf_fields.h"
#include "wf_format_text.h"
#include "wf_labels.h"
#include "wf_locale.h"
#include "wf_member.h"

#include <glib.h>

#include "own_data_texts.def"

static const struct label {
    const char *member, *words, *group;
} labels[] = {
#define HELD_LABEL(member, words) {member, words, NULL},
#define HELD_CODE(member, words, group) {member, words, group},
#include "own_data_labels.def"
#undef HELD_LABEL
#undef HELD_CODE
};

/* A member without a label is still shown. */
static struct label label_of(const char *member)
{
    for (size_t i = 0; i < G_N_ELEMENTS(labels); i++) {
        if (strcmp(labels[i].member, member) == 0)
            return labels[i];
    }
    return (struct label){member, member, NULL};
}

static void format_value(const json_t *data, const char *member, const json_t *value, GString *out);

/* Appends the object's "text" if it has one, and otherwise each member with its label. */
static void format_object(const json_t *data, const json_t *object, GString *out)
{
    const char *member = NULL, *between = "";
    const json_t *value = NULL;
    if (json_object_get(object, "text")) {
        g_string_append(out, wf_text_in(object, "text"));
        return;
    }
    json_object_foreach((json_t *)object, member, value)
    {
        const char *words = label_of(member).words;
        g_string_append_printf(out, "%s%s%s", between, words, words[0] ? ": " : "");
        format_value(data, member, value, out);
        between = "; ";
    }
}

static void format_string(const json_t *data, const char *member, const char *text, GString *out)
{
    wf_date date = WF_NO_DATE;
    size_t from = out->len;
    const char *group = label_of(member).group, *words = group ? wf_label(group, text, NULL) : NULL;
    bool is_day = g_str_has_suffix(member, "On") && wf_date_parse(text, &date);
    /* A reader's qualification must have a last day, so one without an end has the last that we can store. */
    if (is_day && date == wf_time_to_utc_date(WF_LAST_MS))
        g_string_append(out, TEXT_NO_END);
    else if (is_day)
        g_string_append(out, wf_day(wf_text_in(data, "locale"), date));
    else if (strcmp(member, "region") == 0 && strchr(text, '-'))
        g_string_append(out, strchr(text, '-') + 1); /* The country has a line of its own. */
    else if (words) /* The label of a letter begins with whom it is to. */
        g_string_append(out, strstr(words, ": ") ? strstr(words, ": ") + 2 : words);
    else
        g_string_append(out, text);
    if (group && !words)
        (void)g_strdelimit(out->str + from, "-", ' ');
}

static void format_value(const json_t *data, const char *member, const json_t *value, GString *out)
{
    json_int_t number = json_integer_value(value);
    if (json_is_object(value))
        format_object(data, value, out);
    else if (json_is_string(value))
        format_string(data, member, json_string_value(value), out);
    else if (json_is_boolean(value))
        g_string_append(out, json_is_true(value) ? TEXT_YES : TEXT_NO);
    else if (g_str_has_suffix(member, "Hundredths"))
        g_string_append(out, wf_hundredths(number, TEXT_HOUR, TEXT_HOURS));
    else if (g_str_has_suffix(member, "Minor"))
        g_string_append(out,
                        wf_money(wf_text_in(data, "locale"), wf_text_in(data, "currency"), number));
    else
        g_string_append_printf(out, "%g", json_number_value(value));
}

static void add_row(const json_t *data, const char *member, const json_t *value, json_t *rows)
{
    json_auto_t *lines = json_array();
    for (size_t i = 0; i < (json_is_array(value) ? json_array_size(value) : 1); i++) {
        g_autoptr(GString) line = g_string_new(NULL);
        format_value(data, member, json_is_array(value) ? json_array_get(value, i) : value, line);
        wf_append(lines, json_string(line->str));
    }
    if (json_array_size(lines) > 0)
        wf_append(rows, json_pack("{s:s s:O}", "label", label_of(member).words, "lines", lines));
}

static void add_section(const json_t *data, const char *title, const json_t *part, json_t *sections)
{
    json_auto_t *rows = json_array();
    const char *member = NULL;
    const json_t *value = NULL;
    json_object_foreach((json_t *)part, member, value)
    {
        add_row(data, member, value, rows);
    }
    if (json_array_size(rows) > 0)
        wf_append(sections, json_pack("{s:s s:O}", "title", title, "rows", rows));
}

static void add_kind(const json_t *data, const struct held_kind *kind, json_t *sections)
{
    json_t *part = json_object_get(data, kind->member);
    json_auto_t *row = json_pack("{s:O*}", kind->member, part);
    if (kind->is_one_row || json_is_object(part)) {
        add_section(data, kind->section, kind->is_one_row ? row : part, sections);
        return;
    }
    FOR_EACH_IN (item, part)
        add_section(data, kind->section, item, sections);
}

static json_t *kinds_section(const json_t *data)
{
    json_t *rows = json_array();
    FOR_EACH_IN (kind, json_object_get(data, "kinds"))
        wf_append(rows, json_pack("{s:s s:[s++ s++]}", "label", wf_text_in(kind, "kind"), "lines",
                                  TEXT_SEEN_BY, ": ", wf_text_in(kind, "seenBy"), TEXT_ERASED_BY,
                                  ": ", wf_text_in(kind, "erasedBy")));
    return json_pack("{s:s s:o}", "title", TEXT_KINDS, "rows", rows);
}

json_t *wf_own_data_sections(const json_t *data)
{
    json_t *sections = json_array();
    json_auto_t *about = json_pack(
        "{s:O s:O s:O}", "associationName", json_object_get(data, "associationName"), "madeOn",
        json_object_get(data, "madeOn"), "leftOut", json_object_get(data, "leftOut"));
    for (const struct held_kind *kind = held_kinds; kind->name; kind++) {
        if (kind->member)
            add_kind(data, kind, sections);
    }
    add_section(data, TEXT_ABOUT, about, sections);
    wf_append(sections, kinds_section(data));
    return sections;
}
