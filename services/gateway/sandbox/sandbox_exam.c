/* A portal's developer stands in for the redactor and the exam readers.  See SPEC.md, "Sandbox mail, clock, and scores". */
#include "api.h"

#include "endorse/v1/internal.pb-c.h"

#include "developer_texts.def"

void serve_sandbox_score(struct page *page)
{
    static const struct api_field fields[] = {{"passed", api_is_flag, TEXT_SCORE_PASSED}, {0}};
    Endorse__V1__SandboxScored result = ENDORSE__V1__SANDBOX_SCORED__INIT;
    const char *id = page->web.params.values[0];
    if (!api_may_pretend(page) || !api_body_only(page, fields) ||
        !api_admit(page, 1, PORTAL_CREDIT, NULL))
        return;
    if (!json_object_get(page->body, "passed")) {
        (void)api_refuse(page, 400, TEXT_SCORE_PASSED, "passed", "missing");
        return;
    }
    result.passed = wf_flag_in(page->body, "passed");
    api_act_as_portal(page);
    const struct page_answer *answer =
        !wf_id_is_valid(id)
            ? NULL
            : page_act(page,
                       &(struct page_call){.message = WF_MESSAGE_SANDBOX_SCORED,
                                           .to = page_format(page, "intake/application/%s", id),
                                           .payload = &result.base,
                                           .is_optional = true});
    if (answer && answer->is_ok)
        api_send(page, 200, json_pack("{s:b}", "passed", result.passed));
    else if (answer && (!answer->has_come || answer->reply == WF_REPLY_BUSY))
        (void)api_busy(page, 503, WF_SECOND, NULL);
    else
        (void)api_refuse(page, 422, TEXT_SCORE_NOTHING, NULL, "nothing-to-score");
}
