/* links: wf_base wf_mirror wf_page wf_toy wf_kit */
/* A required member that is absent is noted and fails its page, every failure of a page is reported, and only a
 * view of the table is known. */
#include "check_main.h"
#include "heard_log.h"
#include "page_site.h"
#include "toy_world.h"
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

static const char *member_to_read;

static void read_then_act(struct page *page)
{
    static const Endorse__V1__StaffQuestion payload = ENDORSE__V1__STAFF_QUESTION__INIT;
    json_auto_t *fee = json_pack("{s:i}", "owed", 100);
    (void)wf_required_number(fee, member_to_read);
    (void)page_act(page, &(struct page_call){.message = WF_MESSAGE_FEE_PAID,
                                             .to = "intake/application/MA-1",
                                             .payload = &payload.base,
                                             .delay = WF_MINUTE});
}

START_TEST(a_page_that_lacks_a_member_fails_and_does_not_act)
{
    static const struct page_style style = {.size = sizeof(struct page_base)};
    static struct toy_world world;
    toy_world_open(&world, 1);
    struct page_site site = {.style = &style,
                             .worker = toy_world_add(&world, &toy_intake, NULL, 0)->worker};
    forget_log();

    member_to_read = "due";
    page_run(page_create(&site, read_then_act));
    ck_assert_msg(site.pages.length == 0, "the page waits for an act");
    assert_logged("PAGE-BROKEN route=(no route) missing=due;");

    member_to_read = "owed";
    struct page *page = page_create(&site, read_then_act);
    page_run(page);
    ck_assert(site.pages.length == 1 && page_is_waiting(page));
    assert_logged("");
    page_free(page);
    toy_world_close(&world);
}
END_TEST

static void lack_a_member(struct page *page)
{
    (void)wf_required_number(page_keep(page, json_object()), "due");
}

static void lack_a_name(struct page *page)
{
    (void)page_render(page, "fee.html", NULL);
}

static void ask_forever(struct page *page)
{
    page_base(page)->run.awaits_answer = true;
}

static void be_refused(struct page *page)
{
    page_report_refusal(
        page, WF_MESSAGE_FEE_PAID,
        &(struct page_answer){.reply = WF_REPLY_INVALID, .reason = "", .text = "no"});
}

static void meet_an_outage(struct page *page)
{
    page_report_refusal(page, WF_MESSAGE_FEE_PAID,
                        &(struct page_answer){.reply = WF_REPLY_BUSY, .reason = "", .text = ""});
}

static void find_nothing(struct page *page)
{
    page_not_found(page);
}

START_TEST(each_way_to_fail_is_reported_by_its_route)
{
    static const struct {
        page_f *serve;
        const char *logged;
    } ways[] = {{lack_a_member, "PAGE-BROKEN route=GET /fee/{} missing=due;"},
                {lack_a_name, "PAGE-BROKEN route=GET /fee/{} template=fee.html why=*;"},
                {ask_forever, "PAGE-BROKEN route=GET /fee/{} why=the page never stops asking;"},
                {be_refused, "PAGE-BROKEN route=GET /fee/{} type=* why=no;"},
                {meet_an_outage, ""},
                {find_nothing, ""}};
    static const struct wf_asset assets[] = {{"fee.html", {(const uint8_t *)"{{due}}", 7}}, {0}};
    static const struct page_style style = {.size = sizeof(struct page_base), .assets = assets};
    static const struct http_route route = {.pattern = "/fee/{}"};
    static struct toy_world world;
    toy_world_open(&world, 1);
    struct wf_worker *worker = toy_world_add(&world, &toy_intake, NULL, 0)->worker;
    for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
        json_auto_t *failed = json_object();
        struct page_site site = {.style = &style, .worker = worker, .failed = failed};
        struct page *page = page_create(&site, ways[i].serve);
        ck_assert(http_route_find(&route, 1, WF_HTTP_GET, "/fee/secret", &page_base(page)->params,
                                  &(unsigned){0}));
        forget_log();
        page_run(page);
        while (site.pages.length)
            page_run(page);
        assert_logged(ways[i].logged);
        ck_assert_int_eq(json_object_get(failed, "intake GET /fee/{}") != NULL,
                         ways[i].logged[0] != 0);
    }
    toy_world_close(&world);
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
