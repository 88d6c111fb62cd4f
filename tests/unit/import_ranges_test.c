/* links: wf_bare wf_import */
/* A range of days is a date: in a cell, and in a list of hours. */
#include "check_main.h"
#include "import_person_and_events.h"
#include "wf_bare.h"

enum { TODAY = 20805 }; /* 2026-12-18 */
enum { OPEN = WF_ORDER_UNKNOWN, MONTH = WF_MONTH_FIRST, DAY = WF_DAY_FIRST };

#define MARCH "2021-03-08 2021-03-11"

static const struct cell {
    const char *text;
    int dates;
    const char *days;
} cells[] = {
    {"3/8-3/11/2021", MONTH, MARCH},
    {"3/8-3/11/2021", DAY, "2021-08-03 2021-11-03"},
    {"3/8-3/11/2021", OPEN, "either"},
    {"3/8 - 3/11/21", MONTH, MARCH},
    {"3/8/21–3/11/21", MONTH, MARCH},
    {"3/8/2021 to 3/11/2021", MONTH, MARCH},
    {"3-8-2021 - 3-11-2021", MONTH, MARCH},
    {"3/8-11/2021", OPEN, MARCH},
    {"8-11/3/2021", OPEN, MARCH},
    {"8.-11.3.2021", OPEN, MARCH},
    {"2021-03-08 - 2021-03-11", OPEN, MARCH},
    {"March 8-11, 2021", OPEN, MARCH},
    {"Mar. 8th — 11th 2021", OPEN, MARCH},
    {"8-11 March 2021", OPEN, MARCH},
    {"del 8 al 11 de marzo de 2021", OPEN, MARCH},
    {"March 30 through April 2, 2021", OPEN, "2021-03-30 2021-04-02"},
    {"12/30-1/2/2022", OPEN, "2021-12-30 2022-01-02"},
    {"Dec 30 - Jan 2, 2022", OPEN, "2021-12-30 2022-01-02"},
    {"3-8-2021", MONTH, "2021-03-08 2021-03-08"},
    {"8-Mar-11", OPEN, "2011-03-08 2011-03-08"},
    {"3/11-3/8/2021", MONTH, "wrong"},
    {"March 11-8, 2021", OPEN, "wrong"},
    {"2/27-2/30/2021", OPEN, "wrong"},
    {"3/8-3/11", OPEN, "wrong"},
    {"3/8-11", OPEN, "wrong"},
    {"March 8-11", OPEN, "wrong"},
    {"8-11 March", OPEN, "wrong"},
    {"March-April 2021", OPEN, "wrong"},
    {"3/2021-4/2021", OPEN, "wrong"},
    {"2020-2021", OPEN, "wrong"},
    {"3/8-3/11/2021 (canceled)", MONTH, "wrong"},
};

static void has_days(const char *text, wf_date first, wf_date last, const char *expected)
{
    char from[WF_DATE_TEXT], until[WF_DATE_TEXT];
    wf_date_format(first, from);
    wf_date_format(last, until);
    g_autofree char *said = g_strconcat(from, " ", until, NULL);
    ck_assert_msg(strcmp(said, expected) == 0, "%s: %s", text, said);
}

START_LOOP_TEST(a_cell_has_a_first_and_a_last_day, 0, G_N_ELEMENTS(cells))
{
    const struct cell *cell = &cells[_i];
    struct wf_range days, other;
    enum bare_day_result read = bare_range(cell->text, cell->dates, &days, &other);
    if (read == BARE_DAY_GOOD)
        has_days(cell->text, days.first, days.last, cell->days);
    else
        ck_assert_msg(strcmp(read == BARE_DAY_EITHER ? "either" : "wrong", cell->days) == 0,
                      "%s: %d", cell->text, read);
}
END_TEST

START_TEST(a_range_in_a_list_of_hours_settles_the_order_of_the_others)
{
    const struct import_answers answers = {.kind = IMPORT_HOURS, .today = TODAY};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    ck_assert(!wf_table_read(wf_bytes_of("Name,Kind,Date,Hours\nAda Mock,Training,3/8-3/11/2021,2\n"
                                         "Bo Mock,Training,12/30-1/2/2022,3\n"
                                         "Cy Mock,Training,12/17-12/19/2026,4\n"),
                             NULL, &table, &error));
    ck_assert(!import_list_read(table, &answers, &list, &error));
    const struct import_row *first = import_row_at(&list, 0), *second = import_row_at(&list, 1);
    has_days("row 2", first->on, first->until, MARCH);
    has_days("row 3", second->on, second->until, "2021-12-30 2022-01-02");
    ck_assert(!first->questions && !second->questions && import_row_at(&list, 2)->questions);
    import_list_free(&list);
    wf_table_free(&table);
}
END_TEST

TEST_MAIN("all");
