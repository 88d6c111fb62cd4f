/* Helpers for a timeline, which lists the events and emails of one application or person.  Several programs each answer
 * with their own rows as JSON, and wf_timeline_merge joins them, matching emails by ID.  A reply leaves out every row
 * that concerns the exam, and every other row of the same moment, which could give it away. */
#include "wf_timeline.h"

#include "wf_column.h"
#include "wf_json.h"
#include "wf_json_array.h"

#include <glib.h>
#include <string.h>

#include "timeline_row_texts.def"

enum { ROWS_MAX = 200 }; /* so that an answer fits a frame */

bool wf_type_is_of_exam(const char *type)
{
    /* A renewal that came on paper is no exam paper. */
    return strstr(type, ".exam.") || strstr(type, ".reader.") ||
           (strstr(type, ".paper.") && !strstr(type, ".renewal.paper."));
}

/* Admission to the exam is a review's decision, which a missing email would give away. */
bool wf_template_is_of_exam(const char *template_name)
{
    return strstr(template_name, "exam-") &&
           strcmp(template_name, "application-exam-eligible") != 0;
}

char *wf_timeline_record(const struct wf_address *aggregate)
{
    if (strcmp(aggregate->kind, "application") == 0 || strcmp(aggregate->kind, "ratings") == 0)
        return g_strconcat("application/", aggregate->id, NULL);
    if (strcmp(aggregate->kind, "standing") == 0 && strchr(aggregate->id, '~'))
        return g_strconcat("person/", strchr(aggregate->id, '~') + 1, NULL);
    return strcmp(aggregate->kind, "person") == 0 ? g_strconcat("person/", aggregate->id, NULL)
                                                  : NULL;
}

const char *wf_timeline_kind(const char *name)
{
    static const struct wf_value kinds[] = {
#define WF_KIND(its_name, words) {its_name, words},
#include "wf_timeline_kinds.def"
#undef WF_KIND
    };
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (strcmp(kinds[i].name, name) == 0)
            return kinds[i].value;
    }
    return NULL;
}

const char *wf_timeline_name(const char *type)
{
    const char *kind = wf_timeline_kind(type);
    return kind ? kind : g_str_has_prefix(type, "org.endorse.") ? TEXT_ANY_EVENT : TEXT_ANY_MESSAGE;
}

bool wf_timeline_gives_reason(const char *code)
{
    static const char *const codes[] = {
#define WF_TECHNICAL(its_code) its_code,
#include "wf_timeline_codes.def"
#undef WF_TECHNICAL
        NULL};
    return g_strv_contains(codes, code);
}

json_t *wf_timeline_email(const char *id, const char *template_name, uint32_t rater, wf_time at)
{
    const char *kind = wf_timeline_kind(template_name);
    json_t *row = json_pack("{s:s s:I s:s s:s s:s s:b}", "email", id, "at", (json_int_t)at, "state",
                            TEXT_EMAIL_QUEUED, "tone", "watch", "cause", TEXT_EMAIL_NOT_TAKEN,
                            "isInOutbox", true);
    wf_put_formatted(row, "what", kind ? kind : TEXT_ANY_EMAIL, {"rater", wf_number(rater)});
    wf_put_text(row, "column", wf_column_word(WF_COLUMN_READY));
    if (wf_template_is_of_exam(template_name))
        wf_put_flag(row, "isOfExam", true);
    return row;
}

void wf_timeline_add_waiting(json_t *rows, enum wf_queue queue, wf_time at)
{
    const struct wf_queue_row *its = wf_queue_row(queue);
    json_t *row = wf_array_find(rows, "queue", its->word);
    if (row) {
        wf_put_number(row, "at", MIN(at, wf_number_in(row, "at")));
        return;
    }
    row = json_pack("{s:s s:I s:s s:s s:s}", "queue", its->word, "at", (json_int_t)at, "state",
                    TEXT_WORK_WAITING, "tone", "watch", "cause", TEXT_WORK_NOT_REACHED);
    wf_put_formatted(row, "what", TEXT_WORK_IN_QUEUE, {"queue", its->name});
    wf_put_text(row, "column", wf_column_word(WF_COLUMN_READY));
    wf_append(rows, row);
}

static gint oldest_first(gconstpointer one, gconstpointer other)
{
    const json_t *left = *(json_t *const *)one, *right = *(json_t *const *)other;
    wf_time a = wf_number_in(left, "at"), b = wf_number_in(right, "at");
    /* The emails of one step have no order, so their names put rater 1 before rater 2. */
    if (a == b && *wf_text_in(left, "email") && *wf_text_in(right, "email"))
        return strcmp(wf_text_in(left, "what"), wf_text_in(right, "what"));
    return (a > b) - (a < b);
}

bool wf_timeline_shows(const json_t *rows, const json_t *row)
{
    wf_time at = wf_number_in(row, "at");
    return !ANY_IN(one, rows, wf_flag_in(one, "isOfExam") && wf_number_in(one, "at") == at);
}

void wf_timeline_reply(json_t *answer, const json_t *rows, struct wf_buffer *reply)
{
    g_autoptr(GPtrArray) shown = g_ptr_array_new();
    json_t *newest = json_array();
    FOR_EACH_IN (row, rows) {
        if (wf_timeline_shows(rows, row))
            g_ptr_array_add(shown, row);
    }
    g_ptr_array_sort(shown, oldest_first);
    for (guint i = shown->len - MIN(shown->len, ROWS_MAX); i < shown->len; i++)
        wf_append(newest, json_incref(shown->pdata[i]));
    if (shown->len > ROWS_MAX)
        wf_put_flag(answer, "isCut", true);
    wf_put(answer, "rows", newest);
    wf_json_dump(answer, reply);
}

void wf_timeline_merge(json_t *rows, const json_t *answer)
{
    FOR_EACH_IN (row, json_object_get(answer, "rows")) {
        const char *id = wf_text_in(row, "email");
        json_t *known = *id ? wf_array_find(rows, "email", id) : NULL;
        enum wf_queue queue = wf_queue_find(wf_text_in(row, "queue"));
        if (queue)
            wf_timeline_add_waiting(rows, queue, wf_number_in(row, "at"));
        else if (known)
            (void)json_object_update(known, row);
        else
            wf_append(rows, json_copy(row));
    }
    /* An email that the courier has not taken yet gets the courier's "holdup", if any, as its cause. */
    FOR_EACH_IN (row, rows) {
        if (wf_flag_in(row, "isInOutbox"))
            wf_put_optional(row, "cause", wf_text_in(answer, "holdup"));
    }
}
