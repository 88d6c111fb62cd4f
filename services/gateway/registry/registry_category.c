/* A category in plain words, with the figures of the policy. */

#include "registry_model.h"
#include "wf_category_names.h"
#include "wf_format_text.h"
#include "wf_language.h"

#include <glib.h>

#include "category_texts.def"

struct needs {
    json_t *rows;
    const char *locale;
    struct wf_buffer words; /* of the row that is being written */
};

/* A row without words is left out. */
static void end_row(struct needs *needs, const char *what)
{
    if (!needs->words.length)
        return;
    needs->words.data[0] = (uint8_t)g_ascii_toupper((char)needs->words.data[0]);
    (void)json_array_append_new(needs->rows,
                                json_pack("{s:s s:s}", "what", wf_in(needs->locale, what), "words",
                                          wf_buffer_string(&needs->words)));
    wf_buffer_clear(&needs->words);
}

/* Appends the sentence `text` with its amount, whose unit is `one` or `many`.  An amount of 0 appends nothing. */
static void format_amount(struct needs *needs, const char *text, int64_t hundredths,
                          const char *one, const char *many)
{
    const char *locale = needs->locale;
    if (!hundredths)
        return;
    wf_buffer_text(&needs->words, needs->words.length ? " " : "");
    wf_format_text(&needs->words, wf_in(locale, text),
                   {"amount", wf_hundredths(hundredths, wf_in(locale, one), wf_in(locale, many))});
}

static void format_hours(struct needs *needs, const char *text, int32_t hundredths)
{
    format_amount(needs, text, hundredths, TEXT_HOUR, TEXT_HOURS);
}

static void format_months(struct needs *needs, const char *text, int64_t months)
{
    if (months % 12)
        format_amount(needs, text, 100 * months, TEXT_MONTH, TEXT_MONTHS);
    else
        format_amount(needs, text, 100 * months / 12, TEXT_YEAR, TEXT_YEARS);
}

/* "A, b, or c." of the names whose bits are set. */
static void format_alternatives(struct needs *needs, unsigned bits, const char *const *names)
{
    for (int i = 0, written = 0; bits >> i; i++) {
        if (!(bits >> i & 1))
            continue;
        bool is_last = bits >> i == 1;
        if (written && is_last)
            wf_buffer_format(&needs->words, "%s %s ",
                             written > 1 && !g_str_has_prefix(needs->locale, "es") ? "," : "",
                             wf_in(needs->locale, TEXT_OR));
        else if (written)
            wf_buffer_text(&needs->words, ", ");
        wf_buffer_format(&needs->words, "%s%s", wf_in(needs->locale, names[i]), is_last ? "." : "");
        written++;
    }
}

static void add_background(struct needs *needs, const struct wf_category_policy *rules)
{
    static const char *const degrees[] = {
        "", TEXT_CDA, TEXT_ASSOCIATE, TEXT_BACHELOR, TEXT_MASTER, TEXT_DOCTORATE, TEXT_LICENSE};
    bool is_either = rules->education_or_work && rules->education_levels;
    format_alternatives(needs, rules->education_levels, degrees);
    format_months(needs, TEXT_WORK_INSTEAD, is_either ? rules->work_months : 0);
    end_row(needs, is_either ? TEXT_EDUCATION_OR_WORK : TEXT_EDUCATION);
    format_months(needs, TEXT_WORK, is_either ? 0 : rules->work_months);
    format_amount(needs, TEXT_SERVED, 100 * (int64_t)rules->families, TEXT_FAMILY, TEXT_FAMILIES);
    format_months(needs, TEXT_SUPERVISING, rules->rsc_given_months);
    format_months(needs, TEXT_LEADING, rules->leadership_months);
    end_row(needs, TEXT_EXPERIENCE);
}

json_t *registry_category_model(const struct wf_edition *edition, int category, int line,
                                const char *locale)
{
    static const char *const meanings[WF_CATEGORIES] = {"",
                                                        TEXT_MEANS_FA,
                                                        TEXT_MEANS_FS,
                                                        TEXT_MEANS_FRS,
                                                        TEXT_MEANS_ERS,
                                                        TEXT_MEANS_MHS,
                                                        TEXT_MEANS_MHM_C,
                                                        TEXT_MEANS_MHM_P,
                                                        TEXT_MEANS_MHM_RF};
    const struct wf_category_policy *rules = &edition->categories[category];
    struct needs needs = {.rows = json_array(), .locale = locale};
    const char *titles[WF_CATEGORIES];
    for (int i = 0; i < WF_CATEGORIES; i++)
        titles[i] = wf_category_title(edition, i, line);
    format_alternatives(&needs, rules->holds_one_of, titles);
    end_row(&needs, TEXT_ALREADY_ENDORSED);
    add_background(&needs, rules);
    format_hours(&needs, TEXT_TRAINED, rules->training_hundredths);
    end_row(&needs, TEXT_TRAINING);
    format_hours(&needs, TEXT_SUPERVISED, rules->rsc_hundredths);
    end_row(&needs, TEXT_SUPERVISION);
    format_amount(&needs, TEXT_RATED, 100 * (int64_t)rules->ratings, TEXT_PERSON, TEXT_PEOPLE);
    end_row(&needs, TEXT_REFERENCES);
    wf_buffer_text(&needs.words, rules->exam ? wf_in(locale, TEXT_EXAMINED) : "");
    end_row(&needs, TEXT_EXAM);
    wf_buffer_fini(&needs.words);
    return json_pack("{s:s s:o s:b}", "meaning", wf_in(locale, meanings[category]), "needs",
                     needs.rows, "may_emerge", rules->emerging);
}
