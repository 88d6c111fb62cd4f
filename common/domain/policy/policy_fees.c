/* Reads the changes of fees that an association made in the workspace, from the lines of WF_FEES_INDEX.  A line is
 * "NUMBER FROM SET_ON WITHDRAWN_ON CURRENCY", followed by "KIND/CATEGORY=AMOUNT" for each changed fee and perhaps by
 * WF_FEES_SEASON.  wf_fees_take() keeps the changes sorted by their first day, and then by their number. */
#include "wf_fees.h"

#include <glib.h>
#include <string.h>

enum { NUMBER, FROM, SET_ON, WITHDRAWN_ON, CURRENCY, AMOUNTS };

static bool read_number(const char *text, int32_t max, int32_t *number)
{
    gint64 value = 0;
    bool is_read = g_ascii_string_to_signed(text, 10, 0, max, &value, NULL);
    *number = (int32_t)value;
    return is_read;
}

static bool read_amount(const char *word, struct wf_fee_change *change)
{
    g_auto(GStrv) parts = g_strsplit_set(word, "/=", 0);
    int32_t kind = 0, category = 0;
    return g_strv_length(parts) == 3 && read_number(parts[0], WF_FEE_KINDS - 1, &kind) &&
           read_number(parts[1], WF_CATEGORIES - 1, &category) &&
           read_number(parts[2], INT32_MAX, &change->minor[kind][category]);
}

static bool read_change(const char *line, struct wf_fee_change *change)
{
    g_auto(GStrv) words = g_strsplit(line, " ", 0);
    for (int kind = 0; kind < WF_FEE_KINDS; kind++) {
        for (int category = 0; category < WF_CATEGORIES; category++)
            change->minor[kind][category] = WF_FEE_KEPT;
    }
    bool is_read = g_strv_length(words) > AMOUNTS &&
                   read_number(words[NUMBER], INT32_MAX, &change->number) &&
                   read_number(words[FROM], INT32_MAX, &change->from) &&
                   read_number(words[SET_ON], INT32_MAX, &change->set_on) &&
                   read_number(words[WITHDRAWN_ON], INT32_MAX, &change->withdrawn_on) &&
                   g_strlcpy(change->currency, words[CURRENCY], sizeof change->currency) <
                       sizeof change->currency;
    for (size_t i = AMOUNTS; is_read && words[i]; i++) {
        change->covers_season = strcmp(words[i], WF_FEES_SEASON) == 0;
        is_read = change->covers_season || read_amount(words[i], change);
    }
    return is_read;
}

bool wf_fees_take(struct wf_fees *fees, const char *line)
{
    struct wf_fee_change change = {0};
    int32_t index = 0;
    if (!read_change(line, &change))
        return false;
    for (int32_t i = 0; i < fees->count; i++) {
        const struct wf_fee_change *known = &fees->changes[i];
        if (known->number == change.number)
            return true;
        index += known->from < change.from ||
                 (known->from == change.from && known->number < change.number);
    }
    if (fees->count == WF_FEE_CHANGES_MAX)
        return false;
    memmove(&fees->changes[index + 1], &fees->changes[index],
            (size_t)(fees->count++ - index) * sizeof change);
    fees->changes[index] = change;
    return true;
}
