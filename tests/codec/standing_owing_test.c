/* links: case_table_kit standing_kit wf_renewal wf_policy wf_wire wf_base */
/* What is missing, how much, and what is next, as each audience is shown it. */
#include "case_table.h"
#include "check_main.h"
#include "standing_script.h"
#include "standing_summary.h"

#include <glib.h>

static struct case_table cases;

static struct standing_case play(const struct case_row *row)
{
    script_play(row->column[1]);
    ticks_until(row->column[2]);
    return standing_case_at(&policy, &state, noon(row->column[2]));
}

static void tell_day(struct wf_buffer *told, const char *words, int64_t date)
{
    if (date != 0)
        wf_buffer_format(told, ", %s %s", words, DATE_TEXT((wf_date)date));
}

static void tell_text(struct wf_buffer *told, const char *words, const char *text)
{
    if (text[0])
        wf_buffer_format(told, "; %s %s", words, text);
}

START_LOOP_TEST(the_answer_is_right, 0, cases.count)
{
    const struct case_row *row = &cases.rows[_i];
    struct standing_case at = play(row);
    json_auto_t *page = standing_shown(&at, TO_RENEWING, noon(row->column[2]));
    json_auto_t *list = standing_shown(&at, TO_COORDINATOR_LIST, noon(row->column[2]));
    struct standing_summary summary = standing_summarize(&at);
    struct wf_buffer told = {0};
    wf_buffer_format(&told, "%s%s%s%s: next %s, $%d", wf_text_in(list, "stage"),
                     summary.has_lapsed ? ", on lapsed" : "",
                     summary.is_to_confirm ? ", on to-confirm" : "",
                     wf_flag_in(page, "isWaiting") ? ", waits" : "", wf_text_in(page, "next"),
                     (int)wf_number_in(page, "toPayMinor") / 100);
    tell_day(&told, "by", wf_number_in(page, "finishBy"));
    tell_day(&told, "check of", wf_number_in(json_object_get(page, "returnedCheck"), "on"));
    tell_text(&told, "missing", wf_text_in(list, "missing"));
    tell_text(&told, "awaited", wf_text_in(list, "awaited"));
    ck_assert_msg(strcmp(wf_buffer_string(&told), row->column[3]) == 0,
                  "standing_owing.cases:%d: got %s", row->line, wf_buffer_string(&told));
    wf_buffer_fini(&told);
}
END_TEST

/* The check before a bulk act leaves out the words of what a renewal lacks, which take longest. */
START_LOOP_TEST(a_bulk_check_gets_the_facts_of_a_list_and_no_more, 0, cases.count)
{
    static const char *const facts[] = {"stage",   "due",       "lastDay",       "missedUntil",
                                        "feeOwed", "bouncedAt", "whyNoReminder", "isUrgent"};
    static const char *const own_facts[] = {"isOverdue", "isPastRenewing", "leaveEndsOn"};
    const struct case_row *row = &cases.rows[_i];
    struct standing_case at = play(row);
    json_auto_t *list = standing_shown(&at, TO_COORDINATOR_LIST, noon(row->column[2]));
    json_auto_t *bulk = standing_shown(&at, TO_BULK_CHECK, noon(row->column[2]));
    json_auto_t *expected = json_pack("{s:[]}", "endorsements");
    for (size_t i = 0; i < G_N_ELEMENTS(facts); i++)
        wf_put(expected, facts[i], json_incref(json_object_get(list, facts[i])));
    if (!json_object_get(list, "due"))
        wf_put(expected, "missing", json_incref(json_object_get(list, "missing")));
    FOR_EACH_IN (one, json_object_get(list, "endorsements")) {
        json_t *part = json_object();
        for (size_t i = 0; i < G_N_ELEMENTS(own_facts); i++)
            wf_put(part, own_facts[i], json_incref(json_object_get(one, own_facts[i])));
        wf_append(json_object_get(expected, "endorsements"), part);
    }
    ck_assert_msg(json_equal(bulk, expected), "standing_owing.cases:%d: got %s", row->line,
                  json_dumps(bulk, 0));
}
END_TEST

START_LOOP_TEST(the_copy_and_the_story_agree_with_the_pages, 0, cases.count)
{
    const struct case_row *row = &cases.rows[_i];
    struct standing_case at = play(row);
    json_auto_t *copy = standing_shown(&at, TO_APPLICANT, noon(row->column[2]));
    json_auto_t *page = standing_shown(&at, TO_RENEWING, noon(row->column[2]));
    json_auto_t *staff = standing_shown(&at, TO_COORDINATOR, noon(row->column[2]));
    ck_assert_str_eq(wf_text_in(copy, "missing"), wf_text_in(staff, "missing"));
    ck_assert_str_eq(wf_text_in(copy, "awaited"), wf_text_in(staff, "awaited"));
    ck_assert_int_eq(wf_number_in(copy, "toPayMinor"), wf_number_in(page, "toPayMinor"));
    ck_assert_str_eq(wf_text_in(copy, "finishByOn"),
                     DATE_TEXT((wf_date)wf_number_in(page, "finishBy")));
    ck_assert(strstr(wf_text_in(copy, "standing"), wf_text_in(staff, "awaited")));
    if (!wf_flag_in(page, "isWaiting") || !wf_flag_in(page, "hasLapsed"))
        return;
    /* Whoever waits off the registry is not said to stay on it, or to run out of time. */
    struct standing_summary summary = standing_summarize(&at);
    ck_assert(!g_regex_match_simple("does not lapse|last day", wf_text_in(staff, "waiting"), 0, 0));
    ck_assert(!summary.ends[STANDING_DEADLINE_LATE] && !summary.ended[STANDING_DEADLINE_LATE]);
    ck_assert(!json_object_get(page, "missedUntil") && !json_object_get(staff, "lateUntil"));
}
END_TEST

static void load(void)
{
    case_table_read(&cases, WF_SOURCE_DIR "/tests/table/standing_owing.cases");
}

static void unload(void)
{
    case_table_free(&cases);
}

TEST_MAIN("owing", .load = load, .unload = unload, .shared_fixture = add_tests_of_standing);
