/* links: wf_staff wf_health wf_base */
/* services/staff/ops/ops_alerts.def: which conditions operations hears of without asking. */
#include "check_main.h"
#include "ops/ops_alerts.h"

static struct ops_alerts alerts;
static struct wf_health health;

static bool is_notified(enum wf_condition condition, bool holds, wf_time minute)
{
    health.now = WF_DAY + minute * WF_MINUTE;
    health.findings[condition].applies = holds;
    ops_alerts_note(&alerts, &health);
    return ops_alerts_has(&alerts, &health, condition);
}

START_TEST(each_kind_waits_its_time)
{
    static const struct {
        enum wf_condition condition;
        bool at_once, later;
    } rows[] = {
        {WF_CONDITION_BACKUP_FAILED, true, true},      {WF_CONDITION_FILES_DAMAGED, true, true},
        {WF_CONDITION_PUBLIC_URL_MISSING, true, true}, {WF_CONDITION_DISK_SHORT, false, true},
        {WF_CONDITION_AUDIT_DAMAGED, false, true},     {WF_CONDITION_MAIL_REFUSED, false, false},
        {WF_CONDITION_PAPER_COMMITTEE, false, false}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        ck_assert(!is_notified(rows[i].condition, false, 0));
        ck_assert_msg(is_notified(rows[i].condition, true, 0) == rows[i].at_once, "row %zu", i);
        ck_assert_msg(is_notified(rows[i].condition, true, 15) == rows[i].later, "row %zu", i);
    }
}
END_TEST

START_TEST(two_restarts_are_no_lasting_trouble)
{
    ck_assert(!is_notified(WF_CONDITION_PROGRAM_SILENT, true, 0));
    ck_assert(!is_notified(WF_CONDITION_PROGRAM_SILENT, false, 1));
    ck_assert(!is_notified(WF_CONDITION_PROGRAM_SILENT, true, 6));
    ck_assert(!is_notified(WF_CONDITION_PROGRAM_SILENT, true, 20));
    ck_assert(is_notified(WF_CONDITION_PROGRAM_SILENT, true, 21));
}
END_TEST

START_TEST(a_pause_counts_from_its_own_start)
{
    health.findings[WF_CONDITION_PAUSED].since = WF_MINUTE;
    ck_assert(!is_notified(WF_CONDITION_PAUSED, true, 0));
    ck_assert(is_notified(WF_CONDITION_PAUSED, true, 1));
}
END_TEST

START_TEST(a_sandbox_may_have_local_links)
{
    health.is_sandbox = true;
    ck_assert(!is_notified(WF_CONDITION_PUBLIC_URL_MISSING, true, 0));
    health.is_sandbox = false;
}
END_TEST

START_TEST(each_condition_has_its_own_number)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        for (unsigned k = 0; k < i; k++)
            ck_assert_uint_ne(wf_condition_line(i), wf_condition_line(k));
    }
}
END_TEST

TEST_MAIN("alerts");
