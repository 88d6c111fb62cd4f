#include "wf_queue.h"

#include "wf_format_text.h"

#include <glib.h>

#include "wf_queue_texts.def"

static const struct wf_queue_row rows[WF_QUEUE_COUNT] = {
    [WF_QUEUE_APPLICATIONS] = {"applications", TEXT_QUEUE_APPLICATIONS, WF_INTAKE, WF_INTAKE,
                               false},
    [WF_QUEUE_RATINGS] = {"ratings", TEXT_QUEUE_RATINGS, WF_REFERENCE, WF_REFERENCE, false},
    [WF_QUEUE_RENEWALS] = {"renewals", TEXT_QUEUE_RENEWALS, WF_RENEWAL, WF_RENEWAL, false},
    [WF_QUEUE_EXAMS] = {"exams", TEXT_QUEUE_EXAMS, WF_EXAM, WF_DESK, true},
    [WF_QUEUE_EMAIL] = {"email", TEXT_QUEUE_EMAIL, WF_COURIER, WF_COURIER, false},
    [WF_QUEUE_WEBHOOKS] = {"webhooks", TEXT_QUEUE_WEBHOOKS, WF_COURIER, WF_COURIER, false},
};

const struct wf_queue_row *wf_queue_row(enum wf_queue queue)
{
    return &rows[queue];
}

enum wf_queue wf_queue_find(const char *word)
{
    FOR_EACH_QUEUE (queue) {
        if (g_ascii_strcasecmp(rows[queue].word, word) == 0)
            return queue;
    }
    return WF_QUEUE_NONE;
}
