/* links: wf_base wf_mirror */
/* A required member that is absent is noted, and only a view of the table is known. */
#include "check_main.h"
#include "wf_views.h"

START_TEST(an_absent_member_is_noted_and_a_zero_is_not)
{
    json_auto_t *fee = json_pack("{s:i s:s s:b}", "owed", 0, "state", "", "is_open", false);
    wf_forget_missing();
    ck_assert(wf_required_number(fee, "owed") == 0 && !wf_required_flag(fee, "is_open"));
    ck_assert_str_eq(wf_required_text(fee, "state"), "");
    ck_assert_int_eq(wf_required_number(NULL, "owed"), 0);
    ck_assert_ptr_null(wf_missing_member());
    ck_assert_str_eq(wf_required_text(fee, "status"), "");
    (void)wf_required_number(fee, "paid");
    ck_assert_str_eq(wf_missing_member(), "status");
    wf_forget_missing();
    (void)wf_required_number(fee, "state");
    ck_assert_str_eq(wf_missing_member(), "state");
    wf_forget_missing();
    (void)wf_required_flag(fee, "owed");
    ck_assert_str_eq(wf_missing_member(), "owed");
}
END_TEST

START_TEST(a_view_is_known_only_for_its_own_message)
{
    for (enum wf_view view = WF_VIEW_UNKNOWN + 1; view < WF_VIEW_COUNT; view++) {
        json_auto_t *asked = json_pack("{s:s}", "view", wf_view_row(view)->name);
        ck_assert_int_eq(wf_view_asked(wf_view_row(view)->message, asked), view);
        ck_assert_int_eq(wf_view_asked(WF_MESSAGE_TEAM_ASKED, asked), WF_VIEW_UNKNOWN);
    }
    ck_assert_int_eq(wf_view_asked(WF_MESSAGE_PEOPLE_READ, NULL), WF_VIEW_NONE);
    const struct wf_view_row *unknown = wf_view_row(WF_VIEW_UNKNOWN);
    ck_assert(unknown->stand_in == WF_STAND_IN_NEVER && !unknown->is_in_own_copy);
}
END_TEST

TEST_MAIN("members");
