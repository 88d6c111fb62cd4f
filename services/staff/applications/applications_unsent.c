/* Marks the lines in a list of emails whose letters have not left.  The lines are made from a log, which mostly knows
 * only that a letter was asked for.  So the courier is asked for its unsent letters about the same record, and each is
 * matched to a line by its template and its time. */
#include "applications_unsent.h"

#include "endorse/v1/ops.pb-c.h"

enum { TIMEOUT_MS = 2000 };

/* Logs do not keep a letter's ID.  It was asked for at the time of its line, unless a retry has changed that time or
 * another program wrote it.  Then it is the last one before the courier got the request. */
static json_t *line_of(json_t *emails, const json_t *letter)
{
    json_t *nearest = NULL;
    FOR_EACH_IN (line, emails) {
        wf_time at = wf_number_in(line, "at"), took = wf_number_in(letter, "requested") - at;
        int64_t request = wf_number_in(line, "request");
        if (!staff_is(line, "letter", wf_text_in(letter, "letter")) ||
            wf_flag_in(line, "is_marked") ||
            (request && request != wf_number_in(letter, "request")))
            continue;
        if (at == wf_number_in(letter, "asked"))
            return line;
        if (!nearest && took >= 0 && took < WF_MINUTE)
            nearest = line;
    }
    return nearest;
}

void applications_mark_failed(json_t *line, const json_t *step)
{
    wf_put_flag(line, "failed", true);
    wf_put_text(line, "failed_id", wf_text_in(step, "failed_id"));
}

static void mark_resent(json_t *emails, const json_t *resent)
{
    FOR_EACH_IN (line, emails) {
        if (!json_object_get(resent, wf_text_in(line, "failed_id")))
            continue;
        wf_put_flag(line, "failed", false);
        wf_put_flag(line, "resent", true);
    }
}

void applications_mark_as(json_t *line, const json_t *letter)
{
    const char *mark = "unsent";
    if (wf_flag_in(letter, "waiting"))
        mark = "is_queued";
    else if (wf_flag_in(letter, "failed"))
        mark = "failed";
    wf_put_flag(line, mark, true);
    wf_put_flag(line, "is_marked", true);
}

const json_t *applications_mark_unsent(struct page *page, json_t *model, json_t *emails,
                                       const char *kind, const char *id)
{
    Endorse__V1__MailCauses question = ENDORSE__V1__MAIL_CAUSES__INIT;
    question.unsent_of = page_format(page, "%s/%s", kind, id);
    struct page_call call = {.message = WF_MESSAGE_MAIL_CAUSES,
                             .to = "courier",
                             .payload = &question.base,
                             .timeout = TIMEOUT_MS,
                             .is_optional = true};
    const json_t *answer = page_query(page, &call)->json;
    const json_t *letters = json_object_get(answer, "unsent");
    mark_resent(emails, json_object_get(answer, "resent"));
    if (!letters || wf_flag_in(answer, "is_paused"))
        wf_put_flag(model, "unsent_unknown", true);
    FOR_EACH_IN (letter, letters) {
        json_t *line = line_of(emails, letter);
        if (line)
            applications_mark_as(line, letter);
    }
    return letters;
}
