#include "wf_queue.h"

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

unsigned wf_queue_programs(enum wf_queue queue)
{
    unsigned programs = 0;
    FOR_EACH_QUEUE (each) {
        if (!queue || each == queue)
            programs |= 1U << rows[each].first | 1U << rows[each].last;
    }
    return programs;
}

const char *wf_queue_names_text(unsigned programs, char text[static WF_FIGURE])
{
    const char *names[WF_QUEUE_COUNT];
    struct wf_buffer list = {0};
    size_t count = 0;
    FOR_EACH_QUEUE (queue) {
        if (programs & wf_queue_programs(queue))
            names[count++] = rows[queue].name;
    }
    if (count == WF_QUEUE_COUNT - WF_QUEUE_APPLICATIONS)
        return TEXT_ALL_QUEUES;
    wf_format_list(&list, names, count);
    (void)g_strlcpy(text, wf_buffer_string(&list), WF_FIGURE);
    wf_buffer_fini(&list);
    return text;
}
