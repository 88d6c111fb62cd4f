/* Rewords the arguments of a letter that a release with data format 1 requested, so that the current templates can
 * print them.  Codes become words, dates and amounts are formatted, and one-line lists get one item on each line.
 * Each argument is built in `older->text`, and put_text then stores it. */
#include "courier_format1.h"

#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_locale.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <string.h>

#include "mail_format1_texts.def"

struct older {
    struct effect_mail *mail;
    const struct wf_edition *edition;
    const char *locale;
    struct wf_buffer text; /* the next value */
};

/* ---- arguments ---- */

static const char *value_of(const struct older *older, const char *name)
{
    const char *value = effect_value(older->mail, name);
    return value ? value : "";
}

/* Moves the text into an argument, unless it is empty or would be cut. */
static void put_text(struct older *older, const char *name)
{
    if (older->text.length && older->text.length <= EFFECT_VALUE_MAX)
        effect_set_value(older->mail, name, wf_buffer_string(&older->text));
    wf_buffer_clear(&older->text);
}

/* ---- words ---- */

static const char *words_for(const char *stored)
{
    static const struct wf_value words[] = {
        {"the code of ethics, signed again", TEXT_ETHICS},
        {"the word that no sanction is in force", TEXT_NO_SANCTION},
        {"the audit, satisfied", TEXT_AUDIT},
        {"an entry that names who gives the reflective supervision", TEXT_PROVIDER},
        {"...", TEXT_MORE},
        {"training-short", TEXT_TRAINING},
        {"rsc-short", TEXT_RSC},
        {"work-short", TEXT_WORK},
        {"education-missing", TEXT_EDUCATION},
        {"transcript-missing", TEXT_TRANSCRIPT},
        {"reference-rating", TEXT_RATINGS},
        {"more-information", TEXT_MORE_INFORMATION},
        {"emerging", TEXT_EMERGING},
        {"exam-eligible", TEXT_EXAM_ELIGIBLE}};
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(words[i].name, stored) == 0)
            return words[i].value;
    }
    return stored;
}

/* "2026-12-31", "USD 40.00", "15.00 h", or "2.50". */
static const char figure_pattern[] =
    "\\d{4}-\\d\\d-\\d\\d|(?:([A-Z]{3}) )?(\\d{1,12})\\.(\\d\\d)( h\\b)?";

/* Formats one match of figure_pattern.  parts[1] is the currency, [2] and [3] are the digits around the point, and
 * [4] is " h".  GLib leaves out unmatched groups at the end, so a date has only parts[0].  FALSE means to go on. */
static gboolean format_figure(const GMatchInfo *match, GString *out, gpointer context)
{
    const struct older *older = context;
    g_auto(GStrv) parts = g_match_info_fetch_all(match);
    wf_date date;
    if (!parts[1]) {
        g_string_append(out,
                        wf_date_parse(parts[0], &date) ? wf_day(older->locale, date) : parts[0]);
        return FALSE;
    }
    int64_t hundredths =
        100 * g_ascii_strtoll(parts[2], NULL, 10) + g_ascii_strtoll(parts[3], NULL, 10);
    if (parts[1][0])
        g_string_append(out, wf_money(older->locale, parts[1], hundredths));
    else if (parts[4])
        g_string_append(out, wf_hundredths(hundredths, "hour", "hours"));
    else
        g_string_append(out, wf_hundredths(hundredths, "", ""));
    return FALSE;
}

/* Appends a stored phrase in the current words, with its figures formatted.  In a bare code, hyphens become spaces. */
static void format_phrase(struct older *older, const char *stored)
{
    g_autoptr(GRegex) figures = g_regex_new(figure_pattern, G_REGEX_RAW, 0, NULL);
    g_autofree char *words =
        g_regex_replace_eval(figures, words_for(stored), -1, 0, 0, format_figure, older, NULL);
    bool is_code = !strchr(words, ' ');
    wf_buffer_text(&older->text, is_code ? g_strdelimit(words, "-", ' ') : words);
}

/* Splits `stored` at the regular expression `separator`, and appends each item as a line that begins with "- ". */
static void format_items(struct older *older, const char *separator, const char *stored)
{
    g_auto(GStrv) items = g_regex_split_simple(separator, stored, G_REGEX_RAW, 0);
    for (char **item = items; stored[0] && *item; item++) {
        wf_buffer_text(&older->text, item == items ? "- " : "\n- ");
        format_phrase(older, *item);
    }
}

/* ---- categories ---- */

static const ProtobufCEnumValue *category_named(const char *code)
{
    return protobuf_c_enum_descriptor_get_value_by_name(&endorse__v1__category__descriptor, code);
}

static int age_line_of(const char *words)
{
    return words[0] == 'E' ? ENDORSE__V1__AGE_LINE__ECMH : ENDORSE__V1__AGE_LINE__IMH;
}

/* The network's label ("Family Specialist") gets its age line; an association's own stays. */
static void format_label(const char *label, int age_line, struct wf_buffer *out)
{
    g_autoptr(GString) spelled = g_string_new(label);
    (void)g_string_replace(spelled, " - ", ", ", 0);
    for (int category = 1; category < WF_CATEGORIES; category++) {
        const char *name = wf_category_name(category, age_line);
        if (g_str_has_suffix(name, spelled->str) ||
            strcmp(label, wf_category_code(category)) == 0) {
            wf_format_text(out, TEXT_CATEGORY, {"name", name},
                           {"abbreviation", wf_category_short(category, age_line)});
            return;
        }
    }
    wf_buffer_text(out, label);
}

/* The pattern's groups are a label and its age line.  False: the argument does not have that form. */
static bool reword_labels(struct older *older, const char *name, const char *pattern)
{
    g_autoptr(GRegex) regex = g_regex_new(pattern, G_REGEX_RAW, 0, NULL);
    g_autoptr(GPtrArray) titles = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GMatchInfo) match = NULL;
    for (bool found = g_regex_match(regex, value_of(older, name), 0, &match); found;
         found = g_match_info_next(match, NULL)) {
        g_auto(GStrv) parts = g_match_info_fetch_all(match);
        format_label(parts[1], age_line_of(parts[2]), &older->text);
        g_ptr_array_add(titles, g_strdup(wf_buffer_string(&older->text)));
        wf_buffer_clear(&older->text);
    }
    wf_format_list(&older->text, (const char *const *)titles->pdata, titles->len);
    put_text(older, name);
    return titles->len > 0;
}

/* ---- each asker's letters are recognized by how they name the category ---- */

static void reword_application(struct older *older)
{
    const ProtobufCEnumValue *category = category_named(value_of(older, "category"));
    int age_line = age_line_of(value_of(older, "age-line"));
    struct wf_buffer title = {0};
    if (!category || !value_of(older, "age-line")[0])
        return;
    format_label(wf_category_title(older->edition, category->value, age_line), age_line, &title);
    const char *words = wf_buffer_string(&title);
    wf_format_text(&older->text, strchr("AEIOU", words[0]) ? TEXT_WITH_AN : TEXT_WITH_A,
                   {"category", words});
    wf_buffer_fini(&title);
    put_text(older, "category");
    format_items(older, ", ", value_of(older, "reasons"));
    put_text(older, "reasons");
    format_items(older, "; ", value_of(older, "criteria"));
    put_text(older, "criteria");
    format_phrase(older, value_of(older, "state"));
    put_text(older, "state");
    format_phrase(older, value_of(older, "next"));
    put_text(older, "next");
}

static void reword_rating(struct older *older)
{
    if (!reword_labels(older, "category", "^(.+), (Infant|Early Childhood) Mental Health$") ||
        value_of(older, "privacy")[0] || !value_of(older, "waiver")[0])
        return;
    wf_format_text(&older->text, TEXT_WAIVER, {"waiver", value_of(older, "waiver")});
    put_text(older, "privacy");
}

static void reword_standing(struct older *older)
{
    if (!reword_labels(older, "categories", "(?:^|, )(.+?) \\((IMH|ECMH)-E\\)") ||
        value_of(older, "missing-items")[0] || strcmp(value_of(older, "needs"), "nothing") == 0)
        return;
    format_items(older, ", (?!signed again|satisfied)", value_of(older, "needs"));
    put_text(older, "missing-items");
}

bool mail_is_format1(const struct effect_mail *mail)
{
    const char *one = effect_value(mail, "category"), *several = effect_value(mail, "categories");
    if (several && strstr(several, "MH-E)"))
        return true;
    return one && (g_str_has_suffix(one, " Mental Health") || category_named(one));
}

void mail_format1_reword(struct effect_mail *mail, const struct wf_edition *edition,
                         const char *locale)
{
    struct older older = {.mail = mail, .edition = edition, .locale = locale};
    reword_application(&older);
    reword_rating(&older);
    reword_standing(&older);
    wf_buffer_fini(&older.text);
}
