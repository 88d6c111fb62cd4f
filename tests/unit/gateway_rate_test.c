/* links: wf_gateway wf_http wf_materials */
/* What a rater posts, what is found wrong, and the message that is made of it. */
#include "check_main.h"
#include "rate_input.h"
#include "rate_model.h"

#include "gateway_page.h"
#include "page_site.h"
#include "wf_materials.h"

#include <stdlib.h>
#include <string.h>

static struct wf_materials *book;
static const struct wf_form *form;
static json_t *post;
static struct rate_input input;
static struct rate_findings findings;

static void setup(void)
{
    struct wf_error error = {0};
    book = calloc(1, sizeof *book);
    ck_assert_ptr_nonnull(book);
    ck_assert_msg(wf_materials_read(
                      book, (struct wf_material_folders){.rating = WF_SOURCE_DIR "/deploy/forms"},
                      &error) == 0,
                  "%s", error.text);
    form = book->all[0]->body;
    post = json_object();
    memset(&findings, 0, sizeof findings);
}

static void teardown(void)
{
    json_decref(post);
    wf_materials_free(book);
}

static void read_post(const char *text)
{
    (void)page_fields_read(post, wf_bytes_of(text), false);
    rate_input_from_post(form, post, &input, &findings);
}

/* Every item answered with the first choice. */
static void append_all(struct wf_buffer *text)
{
    for (int i = 0; i < form->item_count; i++)
        wf_buffer_format(text, "item:%s=%d&", form->items[i].id, form->scale[0].value);
}

static void post_all(const char *more)
{
    struct wf_buffer text = {0};
    append_all(&text);
    wf_buffer_text(&text, more);
    wf_buffer_append(&text, "", 1);
    read_post((char *)text.data);
    wf_buffer_fini(&text);
}

START_TEST(a_complete_form_has_no_finding)
{
    post_all("recommendation=recommend&do=submit");
    rate_input_check(form, &input, false, &findings);
    ck_assert_uint_eq(findings.count, 0);
}
END_TEST

START_TEST(an_empty_form_misses_every_item_and_the_recommendation)
{
    read_post("do=submit");
    rate_input_check(form, &input, false, &findings);
    ck_assert_uint_eq(findings.count, (unsigned)form->item_count + 1);
    ck_assert_str_eq(findings.rows[findings.count - 1].field, "recommendation");
    findings.count = 0;
    rate_input_check(form, &input, true, &findings);
    ck_assert_uint_eq(findings.count, 0); /* a draft may be empty */
}
END_TEST

static const char *const odd_posts[] = {"item:no-such-item=1",
                                        "remark:no-such-item=x",
                                        "unknown=1",
                                        "item:parents-feel-heard=x",
                                        "item:parents-feel-heard=-1",
                                        "item:parents-feel-heard=1000",
                                        "item:parents-feel-heard=",
                                        "item:parents-feel-heard=1&"
                                        "item:parents-feel-heard=2"};

START_LOOP_TEST(an_odd_field_is_found, 0, sizeof odd_posts / sizeof odd_posts[0])
{
    read_post(odd_posts[_i]);
    ck_assert_uint_eq(findings.count, 1);
    ck_assert_str_eq(findings.rows[0].field, ""); /* the name is not repeated */
}
END_TEST

START_TEST(values_off_the_scale_are_found)
{
    post_all("recommendation=perhaps");
    input.scores[0] = 99;
    rate_input_check(form, &input, false, &findings);
    ck_assert_uint_eq(findings.count, 2);
    ck_assert_str_eq(findings.rows[1].field, "recommendation");
}
END_TEST

START_TEST(texts_are_bounded)
{
    char *text = calloc(1, (size_t)form->remarks_max + 2);
    ck_assert_ptr_nonnull(text);
    memset(text, 'x', (size_t)form->remarks_max + 1);
    post_all("recommendation=recommend");
    input.remarks = text;
    input.item_remarks[1] = text;
    rate_input_check(form, &input, false, &findings);
    ck_assert_uint_eq(findings.count, 2);
    ck_assert_str_eq(findings.rows[1].field, "remarks");
    ck_assert_int_eq(strncmp(findings.rows[0].field, "remark:", 7), 0);
    free(text);
}
END_TEST

START_TEST(a_remark_without_an_answer_is_not_lost_in_silence)
{
    read_post("remark:parents-feel-heard=kind&do=save");
    rate_input_check(form, &input, true, &findings);
    ck_assert_uint_eq(findings.count, 0);
    struct rate_message message;
    rate_message_make(form, &input, &message);
    ck_assert(message.form.n_answers == 1 && message.form.answers[0]->unanswered);
}
END_TEST

START_TEST(the_message_holds_what_was_posted)
{
    struct rate_message message;
    struct rate_input back;
    read_post("item:parents-feel-heard=3&remark:parents-feel-heard=kind&item:keeps-promises=0&"
              "recommendation=recommend&remarks=all+well&do=submit");
    rate_message_make(form, &input, &message);
    ck_assert_uint_eq(message.form.n_answers, 2);
    ck_assert_str_eq(message.form.answers[0]->remark, "kind");
    ck_assert_str_eq(message.form.remarks, "all well");
    rate_input_from_draft(form, &message.form, &back);
    ck_assert_mem_eq(back.scores, input.scores, sizeof back.scores);
}
END_TEST

START_TEST(every_shipped_form_is_also_in_spanish)
{
    FOR_EACH_MATERIAL (material, book, WF_MATERIAL_RATING) {
        const struct wf_form *english = material->body;
        const struct wf_form *spanish = wf_material_in(material, "es-US");
        ck_assert_ptr_eq(wf_material_in(material, "en-AU"), english);
        ck_assert_str_ne(spanish->privacy_waived, english->privacy_waived);
        for (int i = 0; i < english->item_count; i++)
            ck_assert_str_ne(spanish->items[i].text, english->items[i].text);
    }
}
END_TEST

START_TEST(what_a_rater_wrote_is_escaped_on_the_page)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    struct rate_view view = {.token = "0aToken",
                             .association = "A",
                             .applicant = "<script>alert(1)</script>",
                             .category = 1,
                             .age_line = 1,
                             .role = 1,
                             .due = WF_NO_DATE,
                             .form = form};
    struct gateway_frame frame = {.title = "x", .quiet = true};
    post_all("recommendation=recommend&remarks=%3C%2Ftextarea%3E%3Cscript%3E");
    ck_assert_int_eq(
        gateway_page("rate_form.html",
                     rate_form_model(&view, &input, &findings, (struct rate_notice){.done = "<i>"}),
                     &frame, &html, &error),
        0);
    wf_buffer_append(&html, "", 1);
    ck_assert_ptr_null(strstr((char *)html.data, "<script>"));
    ck_assert_ptr_null(strstr((char *)html.data, "<i>"));
    ck_assert_ptr_nonnull(strstr((char *)html.data, "&lt;/textarea&gt;&lt;script&gt;"));
    wf_buffer_fini(&html);
}
END_TEST

START_TEST(the_language_switch_gets_the_one_form_to_type_in)
{
    struct wf_error error = {0};
    json_auto_t *layout = json_object();
    g_autoptr(GString) html = g_string_new(
        "<form method=\"post\"><input type=\"hidden\" name=\"a\"><button>A</button></form>"
        "<form><textarea name=\"b\"></textarea><button type=\"button\" name=\"c\">C</button>"
        "<button name=\"d\">D</button></form><form><input type=\"file\" name=\"e\"></form>");
    ck_assert_int_eq(page_find_kept_form(html, false, layout, &error), 0);
    ck_assert_ptr_nonnull(strstr(html->str, "<form id=\"kept\"><textarea"));
    ck_assert_str_eq(wf_text_in(json_object_get(layout, "kept_form"), "button_name"), "d");
    g_string_append(html, "<form><select name=\"f\"></select></form>");
    ck_assert_int_ne(page_find_kept_form(html, false, layout, &error), 0);
}
END_TEST

START_TEST(a_score_is_one_to_three_digits)
{
    static const char *const scores[] = {"001", "0001", "", "1x"};
    for (size_t i = 0; i < sizeof scores / sizeof scores[0]; i++) {
        g_autofree char *text = g_strdup_printf("item:%s=%s", form->items[0].id, scores[i]);
        (void)json_object_clear(post);
        read_post(text);
        ck_assert_uint_eq(findings.count, i);
    }
}
END_TEST

START_TEST(a_remark_may_fill_its_limit_but_only_if_the_form_asks_for_one)
{
    post_all("remarks=calm");
    input.item_remarks[0] = "kind";
    struct wf_form *changed = book->all[0]->body;
    changed->remarks_max = changed->item_remark_max = 4;
    for (unsigned lacks = 0; lacks < 2; lacks++) {
        changed->item_remarks = !lacks;
        rate_input_check(form, &input, true, &findings);
        ck_assert_uint_eq(findings.count, lacks);
    }
    ck_assert_str_eq(findings.rows[0].text, wf_form_problem_sentence(WF_FORM_REMARK_NOT_ASKED));
}
END_TEST

TEST_MAIN("rate", .before_each = setup, .after_each = teardown);
