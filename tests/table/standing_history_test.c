/* links: standing_kit wf_kit wf_renewal standing_core wf_policy wf_base */
/* What Today says of a life, and where the board's figures count it. */
#include "check_main.h"
#include "mem_store.h"
#include "standing_history.h"
#include "standing_payable.h"
#include "standing_roster.h"
#include "standing_rules.h"
#include "standing_script.h"
#include "standing_service.h"
#include "standing_summary.h"

#include "wf_member.h"

#include <glib.h>

#define OLD "2026-03-01 grant FA endorsed 2022-06-01"
#define RENEWS                                                                                     \
    "; 2026-11-01 member 2030-06-30; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; " \
    "2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 fee renewal 25; 2026-11-01 submit FA"
#define IN_VIRGINIA "at VAIMH; " OLD

enum { POINTS = 32 };

static struct standing before;
static struct standing_point history[POINTS];
static size_t count;
static wf_date renewal_kept;

static void keep(const struct standing_event *event, wf_time now)
{
    struct standing_point passed[2];
    size_t found =
        standing_points_passed(event, &before, &state, 0, (wf_date)(now / WF_DAY), passed);
    for (size_t i = 0; i < found; i++)
        count = standing_history_add(history, count, passed[i]);
    if (standing_renewal_passed(&before, &state, 0) != 0)
        renewal_kept = standing_renewal_passed(&before, &state, 0);
    before = state;
}

static void live(const char *life, const char *until)
{
    before = (struct standing){0};
    count = 0;
    renewal_kept = 0;
    on_step = keep;
    script_play(life);
    ticks_until(until);
    on_step = NULL;
}

static void say_figure(void *text, enum standing_figure figure, const struct standing_point *point)
{
    static const char *const names[] = {
#define STANDING_X(symbol, name) name,
        STANDING_FIGURES(STANDING_X)
#undef STANDING_X
    };
    (void)point;
    g_string_append_printf(text, " %s", names[figure]);
}

#define SHORT_LEAVE                                                                                \
    "; 2026-12-20 leave 2027-01-15; 2027-01-08 member 2030-12-31; 2027-01-08 ethics; 2027-01-08 "  \
    "return"

#define MOVED_IN_DECEMBER                                                                          \
    "2027-01-15 grant FA endorsed 2022-06-01 transferred out-of VAIMH moved 2026-12-15"

static const struct {
    const char *life, *until, *figures;
} lives[] = {
    {"2026-03-01 grant FA", "2026-04-01", "2026: endorsed end 2027: start end"},
    {"2026-03-01 grant FA back asked", "2026-04-01", "2026: reinstated end 2027: start end"},
    /* Its first due date asks for no form. */
    {"at VAIMH; 2026-12-18 grant FA; 2026-12-18 member 2027-06-30", "2027-03-01",
     "2026: endorsed end 2027: start end"},
    {OLD RENEWS, "2027-03-01", "2026: start end renewed 2027: start end"},
    {OLD RENEWS "; 2026-11-02 no-form FA", "2026-11-03", "2026: start end 2027: start end"},
    {OLD RENEWS "; 2026-12-01 transfer VAIMH", "2027-03-01", "2026: start left renewed 2027:"},
    {OLD RENEWS "; 2027-02-01 erase", "2027-03-01", "2026: start end renewed 2027: start left"},
    {OLD, "2027-03-01", "2026: start lapsed 2027:"},
    {OLD "; 2027-02-10 extend 2027-04-01", "2027-03-01", "2026: start end 2027: start end"},
    {OLD "; 2027-03-01 grant FA app again back asked", "2027-03-02",
     "2026: start lapsed 2027: reinstated end"},
    {OLD "; 2027-03-01 grant FA app again back asked; 2027-03-02 no-grant FA on 2027-03-01",
     "2027-03-03", "2026: start lapsed 2027:"},
    {OLD "; 2026-05-01 no-grant FA on 2022-06-01", "2026-06-01", "2026: 2027:"},
    {OLD "; 2027-06-01 archive FA by-application", "2027-07-01", "2026: start lapsed 2027:"},
    {OLD "; 2026-12-01 end resignation; 2027-01-10 archive FA by-application; 2027-01-11 no-end "
         "resignation",
     "2027-02-01", "2026: start end 2027: start left"},
    {OLD "; 2026-05-01 sanction", "2027-03-01", "2026: start left 2027:"},
    {OLD "; 2026-05-01 sanction; 2026-06-01 no-change sanction", "2026-07-01",
     "2026: start end 2027: start end"},
    {OLD "; 2026-05-01 archive FA; 2026-06-01 unarchive FA", "2026-07-01",
     "2026: start left reinstated end 2027: start end"},
    {IN_VIRGINIA "; 2026-05-01 leave 2027-02-01", "2027-03-01", "2026: start left 2027:"},
    {IN_VIRGINIA SHORT_LEAVE, "2027-01-09", "2026: start left 2027: reinstated end"},
    {IN_VIRGINIA SHORT_LEAVE, "2027-03-01", "2026: start lapsed 2027:"},
    {IN_VIRGINIA SHORT_LEAVE "; 2027-03-01 extend 2027-04-01", "2027-03-02",
     "2026: start left 2027: reinstated end"},
    {IN_VIRGINIA "; 2026-05-01 leave 2026-12-15", "2027-03-01", "2026: start lapsed 2027:"},
    {IN_VIRGINIA "; 2026-05-01 leave 2026-12-31", "2027-03-01", "2026: start lapsed 2027:"},
    {IN_VIRGINIA "; 2026-05-01 leave 2026-08-31; 2026-09-10 grant FA app again back asked",
     "2026-09-11", "2026: start lapsed reinstated end 2027: start end"},
    {IN_VIRGINIA "; 2026-05-01 leave 2026-08-31; 2026-09-10 no-change leave", "2026-09-11",
     "2026: start end 2027: start end"},
    {IN_VIRGINIA "; 2026-12-01 leave 2027-06-01; 2027-01-10 sanction; 2027-01-11 no-change leave",
     "2027-01-12", "2026: start end 2027: start left"},
    {"at CT-AIMH; " OLD "; 2026-12-01 retire; 2027-01-10 sanction; 2027-01-11 no-change retirement",
     "2027-01-12", "2026: start end 2027: start left"},
    {"at CT-AIMH; " OLD "; 2026-12-01 leave 2027-06-01; 2027-01-05 retire; 2027-01-10 sanction; "
     "2027-01-11 no-change retirement",
     "2027-01-12", "2026: start left 2027:"},
    {OLD "; 2026-05-01 end death on 2026-04-01", "2027-03-01", "2026: start left 2027:"},
    {OLD "; 2027-03-01 end death on 2026-04-01; 2027-03-02 no-end death", "2027-03-03",
     "2026: start lapsed 2027:"},
    {IN_VIRGINIA "; 2027-01-15 sanction on 2026-11-15", "2027-02-01", "2026: start left 2027:"},
    {IN_VIRGINIA "; 2027-01-15 sanction on 2025-11-15; 2027-01-16 no-change sanction", "2027-02-01",
     "2026: start lapsed 2027:"},
    {IN_VIRGINIA
     "; 2026-12-10 leave 2027-06-30; 2027-01-15 member 2030-12-31; 2027-01-15 return on "
     "2026-12-20; 2027-01-15 ethics on 2026-12-20",
     "2027-01-16", "2026: start left reinstated end 2027: start end"},
    {MOVED_IN_DECEMBER "; 2027-01-16 correct FA 2021-06-01", "2027-02-01",
     "2026: moved-in end 2027: start end"},
    {MOVED_IN_DECEMBER, "2027-02-01", "2026: moved-in end 2027: start end"},
    {MOVED_IN_DECEMBER "; 2027-02-10 transfer VAIMH", "2027-03-01", "2026: 2027:"},
    {OLD "; 2026-05-01 grant FA endorsed 2019-05-20 app far transferred out-of VAIMH; 2026-05-02 "
         "transfer VAIMH undone",
     "2026-06-01", "2026: start end 2027: start end"},
    {"2025-03-01 grant FA endorsed 2022-06-01; 2026-05-01 grant FA endorsed 2019-05-20 app far "
     "transferred out-of VAIMH; 2026-05-02 transfer VAIMH undone",
     "2026-06-01", "2026: 2027:"},
    {"2026-03-01 grant FA app near asked; 2026-05-01 grant FA endorsed 2026-03-10 app far "
     "transferred out-of VAIMH; 2026-05-02 no-grant FA on 2026-03-01; 2026-05-03 transfer VAIMH "
     "undone",
     "2026-06-01", "2026: 2027:"},
    {OLD " transferred out-of VAIMH", "2026-04-01", "2026: moved-in end 2027: start end"},
    {OLD "; 2026-05-01 transfer VAIMH; 2026-05-02 grant FA endorsed 2022-06-01 transferred undone",
     "2026-06-01", "2026: start end 2027: start end"},
    {OLD "; 2026-05-01 transfer VAIMH; 2027-05-02 grant FA endorsed 2022-06-01 transferred out-of "
         "VAIMH",
     "2027-06-01", "2026: start left 2027: moved-in end"},
    {OLD "; 2026-07-01 transfer VAIMH on 2026-05-01; 2026-07-01 grant FA endorsed 2022-06-01 "
         "transferred undone",
     "2026-08-01", "2026: start end 2027: start end"},
    {"2026-12-20 grant FA endorsed 2022-06-01 transferred out-of VAIMH; 2027-01-04 transfer VAIMH",
     "2027-02-01", "2026: 2027:"},
    {OLD " transferred out-of VAIMH; 2026-05-01 transfer VAIMH", "2026-06-01",
     "2026: moved-in left 2027:"},
    {OLD "; 2026-05-01 transfer VAIMH; 2027-05-02 grant FA endorsed 2022-06-01 transferred out-of "
         "VAIMH; 2027-05-03 transfer VAIMH",
     "2027-06-01", "2026: start left 2027:"},
    {"2026-03-01 import FA i1 endorsed 2019-05-20 until 2026-12-31; 2026-03-02 no-import i1",
     "2026-04-01", "2026: 2027:"},
};

START_LOOP_TEST(a_life_counts_in_its_years, 0, G_N_ELEMENTS(lives))
{
    g_autoptr(GString) text = g_string_new(NULL);
    live(lives[_i].life, lives[_i].until);
    count = standing_history_add(history, count, standing_point_of(&state.designations[0]));
    for (int32_t year = 2026; year <= 2027; year++) {
        g_string_append_printf(text, " %d:", (int)year);
        standing_history_count(history, count, year, say_figure, text);
        if (wf_date_to_civil(MAX(renewal_kept, standing_renewed_for(&state, 0))).year == year)
            g_string_append(text, " renewed");
    }
    ck_assert_str_eq(text->str + 1, lives[_i].figures);
}
END_TEST

/* Each life passes the end of 2026, and the history must later say what its status was then. */
static const char *const year_ends[][2] = {
    {OLD, ""},
    {OLD RENEWS, ""},
    {OLD, "; 2027-03-01 grant FA app again back asked"},
    {OLD, "; 2027-01-01 sanction"},
    {OLD "; 2026-12-31 sanction", ""},
    {"2025-03-01 grant FA endorsed 2022-06-01", ""},
    {"2026-12-31 grant FA", ""},
    {IN_VIRGINIA, ""},
    {IN_VIRGINIA "; 2026-12-20 leave 2027-01-15",
     "; 2027-01-08 member 2030-12-31; 2027-01-08 ethics; 2027-01-08 return"},
    {IN_VIRGINIA "; 2026-05-01 leave 2026-12-31", ""},
};

START_LOOP_TEST(the_registry_of_a_past_day_is_known, 0, G_N_ELEMENTS(year_ends))
{
    g_autofree char *whole = g_strconcat(year_ends[_i][0], year_ends[_i][1], NULL);
    live(year_ends[_i][0], "2026-12-31");
    bool was_listed = state.designations[0].status == STANDING_IS_ACTIVE;
    state = (struct standing){0};
    live(whole, "2027-03-02");
    count = standing_history_add(history, count, standing_point_of(&state.designations[0]));
    wf_date day = wf_date_from_civil((struct wf_civil){2026, 12, 31});
    ck_assert_int_eq(standing_history_listed(history, count, day) != NULL, was_listed);
}
END_TEST

/* One record missed the renewal due at the end of 2026.  The other is active. */
static const struct {
    const char *other, *figures;
} joins[] = {
    {"2027-03-01 grant FA", "2026: start lapsed 2027: endorsed end"},
    {"2027-01-15 grant FA", "2026: start lapsed 2027: endorsed end"},
    {"2026-12-31 grant FA", "2026: start end 2027: start end"},
    {"2026-03-01 grant FA endorsed 2024-06-01" RENEWS, "2026: start end 2027: start end"},
};

START_LOOP_TEST(a_joined_lapse_counts_unless_the_other_record_held_on, 0, G_N_ELEMENTS(joins))
{
    g_autoptr(GString) text = g_string_new(NULL);
    struct standing_point both[POINTS];
    script_play(joins[_i].other);
    struct standing_point own = standing_point_of(&state.designations[0]);
    state = (struct standing){0};
    live(OLD, "2027-03-01");
    count = standing_history_add(history, count, standing_point_of(&state.designations[0]));
    count = standing_history_join(&own, 1, history, count, both);
    for (int32_t year = 2026; year <= 2027; year++) {
        g_string_append_printf(text, " %d:", (int)year);
        standing_history_count(both, count, year, say_figure, text);
    }
    ck_assert_str_eq(text->str + 1, joins[_i].figures);
}
END_TEST

START_TEST(a_lapse_by_an_audit_is_a_lapse)
{
    g_autoptr(GString) text = g_string_new(NULL);
    struct standing_designation one = {.status = STANDING_IS_LAPSED,
                                       .since = day("2026-05-01"),
                                       .endorsed_on = day("2022-06-01"),
                                       .term.due = day("2026-12-31")};
    standing_history_count(history, standing_history_add(history, 0, standing_point_of(&one)), 2026,
                           say_figure, text);
    ck_assert_str_eq(text->str, " start lapsed");
}
END_TEST

START_TEST(a_status_that_is_new_counts_as_leaving)
{
    g_autoptr(GString) text = g_string_new(NULL);
    struct standing_designation one = {.status = (enum standing_status)30,
                                       .since = day("2026-05-01"),
                                       .endorsed_on = day("2022-06-01")};
    standing_history_count(history, standing_history_add(history, 0, standing_point_of(&one)), 2026,
                           say_figure, text);
    ck_assert_str_eq(text->str, " start left");
}
END_TEST

static const struct {
    const char *life, *today, *deadlines;
} days[] = {
    {OLD, "2026-12-20", " due ends 2026-12-31 listing ends 2027-01-31"},
    {OLD RENEWS, "2026-12-20", ""},
    {OLD, "2027-01-05", " due ended 2026-12-31 listing ends 2027-01-31"},
    {OLD, "2027-02-05", " listing ended 2027-01-31"},
    {OLD "; 2026-12-01 extend 2027-01-10", "2027-01-05",
     " more-time ends 2027-01-10 listing ends 2027-01-31"},
    {OLD "; 2026-12-01 extend 2027-01-10", "2027-01-15",
     " more-time ended 2027-01-10 listing ends 2027-01-31"},
    {OLD "; 2026-12-01 extend 2027-01-10; 2027-02-10 extend 2027-04-01", "2027-02-11",
     " listing ends 2027-04-01"},
    {"at MI-AIMH; " OLD "; 2027-01-05 sanction", "2027-01-25", " listing ended 2026-12-31"},
    {OLD "; 2027-02-10 extend 2027-04-01", "2027-04-05", " listing ended 2027-04-01"},
    {IN_VIRGINIA "; 2026-05-01 leave 2027-02-01", "2027-01-25", " leave ends 2027-02-01"},
    {IN_VIRGINIA "; 2026-05-01 leave 2027-02-01", "2027-02-05", " leave ended 2027-02-01"},
    {OLD "; 2026-05-01 end death on 2026-04-01", "2026-12-20", ""},
    {OLD "; 2026-05-01 archive FA", "2027-01-05", " archive ended 2026-12-31"},
    {"2026-03-01 import FA i1 endorsed 2019-05-20 until 2026-12-31", "2027-02-05", ""},
};

START_LOOP_TEST(each_deadline_is_told_before_and_after, 0, G_N_ELEMENTS(days))
{
    g_autoptr(GString) text = g_string_new(NULL);
    live(days[_i].life, days[_i].today);
    struct standing_case at = standing_case_at(&policy, &state, noon(days[_i].today));
    struct standing_summary summary = standing_summarize(&at);
    for (int kind = 0; kind < STANDING_DEADLINE_COUNT; kind++) {
        char last[WF_DATE_TEXT];
        wf_date_format(MAX(summary.ends[kind], summary.ended[kind]), last);
        if (summary.ends[kind] != 0 || summary.ended[kind] != 0)
            g_string_append_printf(text, " %s %s %s", standing_deadline_names[kind],
                                   summary.ends[kind] != 0 ? "ends" : "ended", last);
    }
    ck_assert_str_eq(text->str, days[_i].deadlines);
}
END_TEST

START_TEST(a_renewal_is_completed_on_the_day_that_its_last_need_is_entered)
{
    live(OLD "; 2026-11-01 order; 2026-11-01 audit no" RENEWS "; 2026-12-10 audit yes",
         "2026-12-20");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-12-20"));
    ck_assert_int_eq(standing_summarize(&at).completed_on, day("2026-12-10"));
}
END_TEST

/* The fee was raised, and the change is withdrawn after the person has paid the earlier one. */
START_TEST(a_renewal_is_completed_on_the_day_that_it_needs_less)
{
    live("fees 2026-10-01 2026-06-01 2026-12-31 3/0=6000; " OLD RENEWS, "2026-12-31");
    struct standing_event tick = {.kind = STANDING_ON_TICK}; /* the runtime sets no flag on one */
    ck_assert_int_eq(step(&tick, noon("2027-01-01")).step, WF_APPLIED);
    struct standing_case at = standing_case_at(&policy, &state, noon("2027-01-05"));
    ck_assert_int_eq(standing_summarize(&at).completed_on, day("2027-01-01"));
}
END_TEST

#define TWICE IN_VIRGINIA "; 2026-11-01 fee renewal 40 first" RENEWS
#define ONCE IN_VIRGINIA RENEWS "; 2026-11-01 fee renewal 15 first"

static const struct {
    const char *life;
    bool is_unrenewed;
} absences[] = {
    {ONCE "; 2027-02-01 leave 2027-06-01", false},
    {ONCE "; 2027-02-01 leave 2027-06-01; 2027-02-02 no-fee first", true},
    {ONCE "; 2027-02-01 sanction; 2027-02-02 no-fee first", true},
    {ONCE "; 2027-02-01 sanction; 2027-02-02 no-hours h1", true},
    {ONCE "; 2027-02-01 leave 2027-06-01; 2027-02-02 no-hours h1; "
          "2027-02-03 hours h2 training 15 dei 2026-02-01..2026-09-01",
     false},
    {TWICE "; 2026-11-02 fee renewal 5 spare; 2027-02-01 sanction; 2027-02-02 no-fee spare", false},
};

START_LOOP_TEST(a_renewal_does_not_count_while_what_it_needed_is_gone, 0, G_N_ELEMENTS(absences))
{
    live(absences[_i].life, "2027-03-01");
    struct standing_case at = standing_case_at(&policy, &state, noon("2027-03-01"));
    struct standing_summary summary = standing_summarize(&at);
    ck_assert_int_eq(summary.unrenewed, absences[_i].is_unrenewed);
    ck_assert_int_eq(summary.completed_on == 0, absences[_i].is_unrenewed);
}
END_TEST

#define PAID IN_VIRGINIA "; 2026-11-01 fee renewal 40"
#define RENEWED IN_VIRGINIA "; 2026-11-01 fee renewal 15 first" RENEWS

/* The renewal that the first payment is shown with, and whether all of it is still a credit. */
static const struct {
    const char *life, *today, *due;
    bool is_unused;
} payments[] = {
    {PAID, "2026-11-02", "2026-12-31", false},
    {PAID, "2027-03-01", "2026-12-31", true},
    {PAID "; 2026-11-02 sanction", "2026-11-03", "2026-12-31", true},
    {PAID "; 2026-11-02 leave 2027-06-01", "2027-03-01", "2026-12-31", true},
    {PAID "; 2026-11-02 leave 2027-06-01; 2027-02-01 member 2030-06-30; 2027-02-01 ethics; "
          "2027-02-01 return",
     "2027-03-01", "2027-12-31", true},
    {RENEWED, "2027-03-01", "2026-12-31", false},
    {RENEWED, "2028-03-01", "2026-12-31", false},
    {RENEWED "; 2026-11-02 sanction", "2026-11-03", "2026-12-31", false},
    {RENEWED "; 2027-02-01 leave 2027-06-01", "2027-03-01", "2026-12-31", false},
};

START_LOOP_TEST(a_payment_is_shown_with_what_became_of_it, 0, G_N_ELEMENTS(payments))
{
    live(payments[_i].life, payments[_i].today);
    struct standing_case at = standing_case_at(&policy, &state, noon(payments[_i].today));
    json_auto_t *shown = standing_shown(&at, TO_COORDINATOR, noon(payments[_i].today));
    const json_t *first =
        json_array_get(json_object_get(shown, "payments"), (size_t)state.payment_count - 1);
    ck_assert_int_eq(wf_number_in(first, "due"), day(payments[_i].due));
    ck_assert_int_eq(wf_number_in(first, "left") == 4000, payments[_i].is_unused);
}
END_TEST

static json_t *shown_after(const char *life, const char *today)
{
    live(life, today);
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    return standing_shown(&at, TO_COORDINATOR, noon(today));
}

START_TEST(money_for_a_missed_renewal_is_a_credit_once_they_are_back)
{
    json_auto_t *shown = shown_after(PAID "; 2027-03-01 grant FS back", "2027-03-02");
    ck_assert_int_eq(wf_number_in(json_object_get(shown, "account"), "creditMinor"), 4000);
}
END_TEST

START_TEST(a_leave_beside_an_active_endorsement_shows_no_end)
{
    json_auto_t *shown =
        shown_after(IN_VIRGINIA "; 2026-05-01 leave 2026-09-01; 2026-06-01 grant FS", "2026-06-02");
    ck_assert(
        !json_object_get(json_array_get(json_object_get(shown, "endorsements"), 0), "leaveEndsOn"));
}
END_TEST

#define SENT                                                                                       \
    IN_VIRGINIA "; 2026-11-01 hours h1 training 15 dei 2026-02-01..2026-09-01; 2026-11-01 "        \
                "ethics; 2026-11-01 attest; 2026-11-01 submit FA"

/* What the list `to-confirm` says is missing after the last late day; "": the person is not on it. */
static const char *const missed[][2] = {
    {SENT "; 2026-11-01 fee renewal 40", "membership through December 31, 2026"},
    {SENT "; 2026-11-01 fee renewal 40 p1; 2027-02-20 refund p1 renewal 40", ""},
    {SENT, ""},
    {SENT "; 2026-11-01 member 2030-06-30", "the $40 renewal fee"},
    {PAID, ""},
};

START_LOOP_TEST(a_missed_renewal_is_to_confirm_while_we_hold_its_money, 0, G_N_ELEMENTS(missed))
{
    json_auto_t *shown = shown_after(missed[_i][0], "2027-03-01");
    struct standing_case at = standing_case_at(&policy, &state, noon("2027-03-01"));
    ck_assert_int_eq(standing_summarize(&at).is_to_confirm, missed[_i][1][0] != '\0');
    ck_assert_str_eq(wf_text_in(shown, "missing"), missed[_i][1]);
}
END_TEST

START_LOOP_TEST(a_renewal_is_to_confirm_only_once_its_provider_is_confirmed, 0, 2)
{
#define UNPAID                                                                                     \
    "at VAIMH; 2026-03-01 grant FS endorsed 2022-06-01; 2026-11-01 hours h1 training 15 dei "      \
    "2026-02-01..2026-09-01; 2026-11-01 ethics; 2026-11-01 attest; 2026-11-01 submit FS; "         \
    "2026-11-01 hours h2 rsc 12 2026-02-01..2026-09-01 "
    live(_i ? UNPAID "by MHS" : UNPAID "unchecked", "2026-11-02");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-11-02"));
    ck_assert_int_eq(standing_summarize(&at).is_to_confirm, _i);
}
END_TEST

START_LOOP_TEST(a_letter_says_that_no_endorsement_of_a_provider_is_on_record, 0, 3)
{
    static const char *const entered[] = {UNPAID "by nobody", UNPAID "by FA", UNPAID "peer"};
    live(entered[_i], "2026-11-02");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-11-02"));
    struct standing_mail needs = standing_needs_by(&policy, &state, state.cycle.due, at.today);
    needs.template = STANDING_MAIL_RECEIVED;
    json_auto_t *letter = standing_letter_json(&at, &needs);
    g_autofree char *text = json_dumps(letter, 0);
    ck_assert_ptr_nonnull(strstr(text, "12 hours of reflective supervision"));
    ck_assert_int_eq(strstr(text, "no record that the provider was endorsed") != NULL, _i == 0);
    ck_assert_int_eq(strstr(text, "no nos consta que quien") != NULL, _i == 0);
}
END_TEST

START_TEST(a_payment_that_is_removed_after_a_transfer_is_shown_until_it_is_replaced)
{
    json_auto_t *shown =
        shown_after(SENT "; 2026-11-01 member 2030-06-30; 2026-11-01 fee renewal 40 p1; 2026-12-01 "
                         "transfer MI-AIMH; 2026-12-05 no-fee p1",
                    "2027-03-01");
    const json_t *unsettled =
        json_object_get(json_array_get(json_object_get(shown, "endorsements"), 0), "unsettled");
    ck_assert_int_eq(wf_number_in(unsettled, "amount"), 4000);
    ck_assert_str_eq(wf_text_in(unsettled, "association"), "MI-AIMH");
    script_play("2027-03-01 fee renewal 40 p2 on 2026-11-01");
    ck_assert_int_eq(effects.reason, 0);
    ck_assert(!standing_has_lost_while_out(&policy, &state, 0, day("2027-03-01")));
}
END_TEST

START_LOOP_TEST(a_late_fee_is_carried_over_once_they_are_back, 0, 2)
{
    const char *today = _i ? "2027-03-02" : "2027-01-11";
    live(_i ? OLD "; 2027-01-10 fee late 25; 2027-03-01 grant FA app again back asked"
            : OLD "; 2027-01-10 fee late 25",
         today);
    struct standing_case at = standing_case_at(&policy, &state, noon(today));
    json_auto_t *shown = standing_shown(&at, TO_COORDINATOR, noon(today));
    const json_t *fee = json_array_get(json_object_get(shown, "payments"), 0);
    ck_assert_int_eq(wf_number_in(fee, "due"), day(_i ? "2027-12-31" : "2026-12-31"));
    ck_assert_int_eq(wf_number_in(fee, "left"), _i ? 2500 : 0);
}
END_TEST

static const struct {
    const char *life, *today, *until;
} misses[] = {{OLD, "2027-01-20", NULL},
              {OLD, "2027-02-01", "2027-01-31"},
              {OLD, "2028-01-01", NULL},
              {OLD RENEWS, "2027-02-01", NULL},
              {OLD "; 2027-03-01 grant FA app again back asked", "2027-03-02", NULL},
              {OLD "; 2027-03-01 sanction", "2027-03-02", NULL}};

START_LOOP_TEST(the_renewal_page_hears_until_when_facts_count, 0, G_N_ELEMENTS(misses))
{
    live(misses[_i].life, misses[_i].today);
    struct standing_case at = standing_case_at(&policy, &state, noon(misses[_i].today));
    json_auto_t *shown = standing_shown(&at, TO_RENEWING, noon(misses[_i].today));
    ck_assert_int_eq(wf_number_in(shown, "missedUntil"),
                     misses[_i].until ? day(misses[_i].until) : 0);
}
END_TEST

START_LOOP_TEST(a_missed_renewal_lacks_a_membership_only_if_it_ended_before_the_due_date, 0, 2)
{
    json_auto_t *shown = shown_after(_i ? IN_VIRGINIA "; 2026-03-01 member 2026-12-30"
                                        : IN_VIRGINIA "; 2026-03-01 member 2026-12-31",
                                     "2027-01-12");
    const char *lacks = wf_text_in(shown, "missedLacks");
    ck_assert_ptr_nonnull(strstr(lacks, "form"));
    ck_assert_msg(_i ? strstr(lacks, "December 31, 2026") != NULL : !strstr(lacks, "member"), "%s",
                  lacks);
}
END_TEST

START_TEST(a_missed_renewal_is_shown_beside_a_complete_one)
{
    live(OLD "; 2026-03-01 grant FA ECMH endorsed 2022-06-01 app other" RENEWS, "2027-02-05");
    struct standing_case at = standing_case_at(&policy, &state, noon("2027-02-05"));
    json_auto_t *shown = standing_shown(&at, TO_COORDINATOR, noon("2027-02-05"));
    const json_t *held = json_object_get(shown, "endorsements");
    ck_assert(!wf_flag_in(json_array_get(held, 0), "isMissed"));
    ck_assert(wf_flag_in(json_array_get(held, 1), "isMissed"));
    ck_assert_ptr_nonnull(strstr(wf_text_in(shown, "missedLacks"), "form"));
    ck_assert_int_eq(wf_number_in(shown, "missedUntil"), day("2027-01-31"));
    ck_assert_int_eq(standing_next_paid_due(&at), day("2026-12-31"));
}
END_TEST

START_TEST(a_renewal_that_waits_for_a_release_is_still_owed)
{
    live(OLD "; 2026-10-20 import FS i1 endorsed 2026-05-20 until 2027-12-31" RENEWS, "2026-11-02");
    struct standing_case at = standing_case_at(&policy, &state, noon("2026-11-02"));
    struct standing_summary summary = standing_summarize(&at);
    ck_assert_int_eq(state.cycle.due, day("2026-12-31"));
    ck_assert(summary.is_owing && summary.stage == STANDING_STAGE_MISSING);
}
END_TEST

#define LISTED " import FA i1 endorsed 2019-05-20 until "

/* Michigan takes a late renewal through January. */
static const struct {
    const char *life;
    int lapsed, missed, renewed; /* in 2026 */
} lists[] = {
    {"at MI-AIMH; 2027-05-01" LISTED "2026-12-31 lapsed", 1, 1, 0},
    {"at MI-AIMH; 2027-05-02" LISTED "2026-12-31 lapsed", 1, 0, 0},
    {"at MI-AIMH; 2027-05-01" LISTED "2027-12-31", 0, 0, 1},
    {"at MI-AIMH; 2027-05-02" LISTED "2027-12-31", 0, 0, 0},
    {"at MI-AIMH; 2026-03-01" LISTED "2026-12-31; 2026-03-01 release i1", 1, 1, 0},
};

START_LOOP_TEST(a_list_counts_for_the_rate_only_in_its_season, 0, G_N_ELEMENTS(lists))
{
    struct wf_error error = {0};
    struct roster_entry entry = {.person = state.person};
    live(lists[_i].life, "2027-06-01");
    figures_note(&entry, &state);
    g_autoptr(GArray) held = entry.designations, paid = entry.payments;
    g_autoptr(GHashTable) entries = g_hash_table_new(g_str_hash, g_str_equal);
    (void)g_hash_table_insert(entries, entry.person, &entry);
    struct roster roster = {.at = standing_case_at(&policy, &state, noon("2027-06-01")),
                            .store = mem_store_create(WF_RENEWAL),
                            .entries = entries};
    json_auto_t *asked = json_pack("{s:i}", "year", 2026);
    json_auto_t *figures = figures_view(&roster, asked, &error);
    const json_t *year = json_array_get(json_object_get(figures, "years"), 0);
    wf_store_destroy(&roster.store);
    ck_assert_msg(year != NULL && held->len == 1 && paid->len == 0, "%s", error.text);
    ck_assert_int_eq(wf_number_in(year, "lapsed"), lists[_i].lapsed);
    ck_assert_int_eq(wf_number_in(year, "missed"), lists[_i].missed);
    ck_assert_int_eq(wf_number_in(year, "renewed"), lists[_i].renewed);
}
END_TEST

TEST_MAIN("history", .shared_fixture = add_tests_of_standing);
