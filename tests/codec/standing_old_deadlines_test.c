/* links: standing_kit wf_renewal wf_policy wf_wire wf_base */
/* Deadlines that were stored before they became a list keep their dates, and their Undo does what it did. */
#include "check_main.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "standing_service.h"

#include <glib.h>
#include <string.h>

enum { TODAY, UNDO, DATES, DATES_AFTER_UNDO, FIELDS, COLUMNS };

static void has_dates(char **row, int column)
{
    struct standing_work view = standing_view(&policy, &state, day(row[TODAY]));
    wf_date due = day("2026-12-31");
    g_autofree char *dates = g_strjoin(" ", DATE_TEXT(standing_in_time_until(&view, due)),
                                       DATE_TEXT(standing_listed_until(&view, due)),
                                       DATE_TEXT(standing_last_day(&view, due)), NULL);
    ck_assert_msg(strcmp(dates, row[column]) == 0, "%s, %s: %s, not %s", row[TODAY], row[UNDO],
                  dates, row[column]);
}

static void read_state(struct wf_fields *fields)
{
    struct wf_error error = {0};
    memset(&state, 0, sizeof state);
    ck_assert_int_eq(standing_read(fields, &state, &error), 0);
    wf_fields_fini(fields);
}

/* The state is converted, stored anew, and read again. */
static void load(const char *text)
{
    struct wf_fields old = {0}, new = {0};
    g_auto(GStrv) words = g_strsplit(text, " ", 0);
    for (char **word = words; *word != NULL; word++) {
        gsize length = 0;
        const char *value = strchr(*word, '=');
        g_autofree guchar *bytes = g_base64_decode(value + 1, &length);
        wf_fields_add(&old, (struct wf_bytes){(const uint8_t *)*word, (size_t)(value - *word)},
                      (struct wf_bytes){bytes, length});
    }
    wf_fields_sort(&old);
    read_state(&old);
    standing_write(&state, &new);
    read_state(&new);
}

START_TEST(stored_deadlines_keep_their_dates_and_their_undo)
{
    g_autofree char *text = NULL;
    int count = 0;
    ck_assert(g_file_get_contents(WF_SOURCE_DIR "/tests/codec/standing_old_deadlines.txt", &text,
                                  NULL, NULL));
    g_auto(GStrv) lines = g_strsplit(g_strchomp(text), "\n", 0);
    for (char **line = lines; *line != NULL; line++) {
        if (**line == '#')
            continue;
        char told[600];
        g_auto(GStrv) row = g_strsplit(*line, " | ", COLUMNS);
        load(row[FIELDS]);
        has_dates(row, DATES);
        script_act(row[UNDO], row[TODAY]);
        script_tell(told, sizeof told);
        if (strcmp(row[DATES_AFTER_UNDO], "refused") == 0)
            ck_assert_str_eq(told, "refused extension-unknown");
        else
            has_dates(row, DATES_AFTER_UNDO);
        count++;
    }
    ck_assert_int_gt(count, 50);
}
END_TEST

TEST_MAIN("old deadlines", .shared_fixture = add_tests_of_standing, .is_unforked = true);
