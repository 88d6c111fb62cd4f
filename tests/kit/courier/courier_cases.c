#include "courier_cases.h"

#include <check.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>

static gboolean begins_with(const char *column, const char *name)
{
    g_autofree char *word = g_strdelimit(g_ascii_strdown(name, -1), "_", '-');
    return strlen(word) == strcspn(column, " ") && g_str_has_prefix(column, word);
}

unsigned courier_case_word(const char *column, const char *const *names, unsigned count)
{
    unsigned i = 0;
    while (i < count && !begins_with(column, names[i]))
        i++;
    ck_assert_msg(i < count, "unknown word: %s", column);
    return i;
}

uint32_t courier_case_number(const char *column, const char *name, uint32_t otherwise)
{
    const char *at = strstr(column, name);
    return at ? (uint32_t)strtoul(at + strlen(name), NULL, 10) : otherwise;
}

void courier_cases_cover(const struct case_table *table, const char *const *states,
                         unsigned state_count, const char *const *events, unsigned event_count)
{
    for (unsigned cell = 0; cell < state_count * event_count; cell++) {
        const char *state = states[cell / event_count], *event = events[cell % event_count];
        gboolean found = FALSE;
        for (int i = 0; i < table->count && !found; i++)
            found = begins_with(table->rows[i].column[0], state) &&
                    begins_with(table->rows[i].column[1], event);
        ck_assert_msg(found, "no case for %s in %s", event, state);
    }
}
