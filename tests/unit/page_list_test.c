/* links: wf_base wf_mirror wf_page wf_toy wf_kit */
/* A page that asks for a list runs twice, however many slices the list has. */
#include "check_main.h"
#include "page_site.h"
#include "toy_asker.h"
#include "toy_world.h"
#include "wf_slice.h"
#include "wf_views.h"

enum { ROWS = 500, AT_ONCE = 10 };

static struct {
    int runs, slices, refused_slice;
    bool is_ok;
    json_t *list;
} seen;

static int answer_slice(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    (void)service, (void)worker, (void)id, (void)state;
    ck_assert_str_eq(question->association, "MassAIMH");
    ck_assert(wf_flag_in(asked, "everywhere"));
    if (++seen.slices == seen.refused_slice)
        return wf_fail(error, WF_NOT_FOUND, "no such list");
    struct wf_slice slice = wf_slice_of(asked, ROWS, AT_ONCE, 0);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, json_integer((json_int_t)i));
    return wf_view_reply(slice.answer, reply, error);
}

static void sign(const struct page *page, Endorse__V1__StaffQuestion *question)
{
    (void)page;
    question->association = "MassAIMH";
}

static void ask_for_list(struct page *page)
{
    const struct page_answer *answer =
        page_query(page, &(struct page_call){.message = WF_MESSAGE_TEAM_ASKED,
                                             .to = "intake",
                                             .data = json_pack("{s:b}", "everywhere", true),
                                             .is_list = true});
    seen.runs++;
    seen.is_ok = answer->is_ok;
    seen.list = json_incref(answer->json);
}

static void serve_page(int refused_slice)
{
    static const struct page_style style = {.size = sizeof(struct page_base), .sign = sign};
    static const struct wf_question question = {.message = WF_MESSAGE_TEAM_ASKED,
                                                .answer = answer_slice};
    static struct toy_world world;
    struct wf_domain owner = toy_intake;
    owner.questions = &question;
    seen = (typeof(seen)){.refused_slice = refused_slice};
    toy_world_open(&world, 1);
    (void)toy_world_add(&world, &owner, NULL, 0);
    struct page_site site = {.style = &style,
                             .worker = toy_world_add(&world, &toy_asker, NULL, 0)->worker};
    page_run(page_create(&site, ask_for_list));
    for (int turn = 0; turn < 10000 && site.pages.length; turn++)
        toy_world_turn(&world, 1);
    ck_assert_uint_eq(site.pages.length, 0);
    toy_world_close(&world);
}

START_TEST(a_list_comes_whole_in_the_second_run)
{
    serve_page(0);
    json_auto_t *list = seen.list;
    ck_assert_int_eq(seen.runs, 2);
    ck_assert_int_eq(seen.slices, ROWS / AT_ONCE);
    ck_assert_uint_eq(json_array_size(json_object_get(list, "rows")), ROWS);
    FOR_EACH_IN (row, json_object_get(list, "rows"))
        ck_assert_uint_eq((size_t)json_integer_value(row), row_at);
}
END_TEST

START_TEST(a_refused_slice_leaves_no_part_of_the_list)
{
    serve_page(3);
    ck_assert(!seen.is_ok && !seen.list);
    ck_assert_int_eq(seen.slices, 3);
}
END_TEST

TEST_MAIN("page lists");
