/* links: wf_base wf_wire wf_gateway wf_http */
/* What the gateway makes pages of: posted ratings, kept mail, cursors, index rows, heartbeat rows, and a
 * template with any bytes for its contents.  No page may carry markup that somebody sent. */
#include "fuzz.h"

#include "accepted_page.h"
#include "gateway_page.h"
#include "mail_view.h"
#include "ops_metrics.h"
#include "page_site.h"
#include "rate_merge.h"
#include "registry_view.h"
#include "wf_text.h"

static void rating(const uint8_t *data, size_t size)
{
    json_auto_t *post = json_object();
    struct rate_message message;
    struct rate_input input;
    static struct rate_findings findings;
    static const struct wf_form form = {.item_remarks = true,
                                        .item_remark_max = 10,
                                        .remarks_max = 10,
                                        .scale_count = 1,
                                        .scale = {{.value = 1}},
                                        .item_count = 2,
                                        .items = {{.id = "a"}, {.id = "b", .section = 1}}};
    (void)page_fields_read(post, (struct wf_bytes){data, size}, false);
    for (void *at = json_object_iter(post); at; at = json_object_iter_next(post, at)) {
        const char *value = json_string_value(json_array_get(json_object_iter_value(at), 0));
        WF_ASSERT(value && !strchr(value, '\r') && wf_text_is_readable(value, strlen(value), true));
    }
    findings.count = 0;
    rate_input_from_post(&form, post, &input, &findings);
    rate_input_check(&form, &input, false, &findings);
    WF_ASSERT(findings.count <= RATE_FINDINGS_MAX);
    struct rate_merge merge = {.form = &form, .posted = input};
    const char *seen = json_string_value(json_array_get(json_object_get(post, "seen"), 0));
    rate_merge(&merge, NULL, seen ? seen : "");
    rate_message_make(&form, &merge.merged, &message);
    WF_ASSERT(message.form.n_answers <= WF_FORM_ITEMS_MAX);
    json_decref(rate_merge_json(&merge));
    rate_merge_fini(&merge);
}

static void page(const char *template_name, json_t *model)
{
    struct wf_buffer html = {0};
    struct wf_error error = {0};
    struct gateway_frame frame = {.title = "x"};
    WF_ASSERT(gateway_page(template_name, model, &frame, &html, &error) == 0);
    WF_ASSERT(memmem(html.data, html.length, "<script", 7) == NULL);
    wf_buffer_fini(&html);
}

static void mail(const uint8_t *data, size_t size)
{
    struct mail mail = {.file = "x"};
    struct wf_buffer body = {0};
    mail_read((struct wf_bytes){data, size}, &mail, &body);
    page("mail.html", mail_model(&mail, wf_buffer_bytes(&body)));
    page("mail_list.html", mail_list_model(&mail, 1, 1, 1, 1));
    wf_buffer_fini(&body);
}

static void cursor(const char *text)
{
    struct accepted_row row, again;
    char written[ACCEPTED_CURSOR_MAX];
    if (!accepted_cursor_read(text, &row))
        return;
    accepted_cursor_write(&row, written);
    WF_ASSERT(accepted_cursor_read(written, &again) && accepted_order(&row, &again) == 0);
}

static void registry(const char *text)
{
    struct registry_row row;
    char *split = strchr(text, '=');
    if (!split)
        return;
    *split = '\0';
    if (registry_row_read(text, split + 1, &row))
        WF_ASSERT(wf_id_is_valid(row.person) && row.category && row.line);
    *split = '=';
}

static void heartbeat(const uint8_t *data, size_t size)
{
    struct wf_health health;
    json_auto_t *rows = json_pack("[{s:s,s:s}]", "name", "intake.0", "state", "silent");
    wf_snapshot_take(rows, "endorse-intake.0", (struct wf_bytes){data, size});
    wf_health_judge(&(struct wf_snapshot){.now = 1000000, .rows = rows, .disk_free = -1}, &health);
    json_t *model = ops_page_model(&health);
    wf_put_text(model, "tier", "A");
    page("ops.html", model);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *text = fuzz_text(data, size);
    rating(data, size);
    mail(data, size);
    cursor(text);
    registry(text);
    heartbeat(data, size);
    free(text);
    return 0;
}
