/* What an applicant's copy has of their application's log. */
#include "read_view.h"

#include <glib.h>
#include <string.h>

static json_t *day_of(const struct application_showing *at, const json_t *entry)
{
    return json_date(application_day(at->policy, at->state, wf_number_in(entry, "at")));
}

static bool did(const json_t *entry, enum application_event_id step)
{
    return strcmp(wf_text_in(entry, "did"), application_event_name(step)) == 0;
}

/* True for the steps whose reason the applicant may read.  Others can reveal a rating or review. */
static bool is_about_applicant(const json_t *entry)
{
    static const enum application_event_id steps[] = {
        APPLICATION_EVENT_NOTE,           APPLICATION_EVENT_ENTRY_WITHDRAWN,
        APPLICATION_EVENT_ENTRY_RESTORED, APPLICATION_EVENT_FEE_WITHDRAWN,
        APPLICATION_EVENT_FEE_REFUNDED,   APPLICATION_EVENT_FEE_RETURNED,
        APPLICATION_EVENT_WITHDRAWN,      APPLICATION_EVENT_REOPENED,
        APPLICATION_EVENT_EXTENDED,       APPLICATION_EVENT_EXTENSION_UNDONE,
        APPLICATION_EVENT_EXCEPTION,      APPLICATION_EVENT_EXCEPTION_WITHDRAWN};
    bool is = false;
    for (size_t i = 0; i < G_N_ELEMENTS(steps); i++)
        is |= did(entry, steps[i]);
    return is;
}

static void add_note(const struct application_showing *at, json_t *notes, const json_t *entry,
                     const char *step, const char *text)
{
    if (text[0])
        wf_append(notes, json_pack("{s:o s:s s:s}", "doneOn", day_of(at, entry), "step", step,
                                   "note", text));
}

/* The log is newest first.  No one outside may learn of a decision that is held or was undone. */
json_t *read_own_data_notes(const struct application_showing *at)
{
    const json_t *log = json_object_get(at->steps, "log");
    json_t *notes = json_array();
    bool is_void = at->state->pending.kind == PENDING_RULING;
    FOR_EACH_IN (entry, log) {
        bool is_ruling = did(entry, APPLICATION_EVENT_RULING);
        const char *text = is_about_applicant(entry) ? wf_text_in(entry, "why")
                           : is_ruling && !is_void   ? wf_text_in(entry, "words")
                                                     : "";
        /* An Undo is about the ruling or the review before it. */
        is_void = did(entry, APPLICATION_EVENT_UNDO) ||
                  (is_void && !is_ruling && !did(entry, APPLICATION_EVENT_REVIEW));
        add_note(at, notes, entry, wf_text_in(entry, "did"), text);
        add_note(at, notes, entry, application_event_name(APPLICATION_EVENT_NOTICE),
                 wf_text_in(entry, "note"));
        const json_t *told = json_object_get(entry, "told");
        for (size_t n = 0; n < json_array_size(told); n++)
            add_note(at, notes, entry, application_event_name(APPLICATION_EVENT_REVIEW),
                     json_string_value(json_array_get(told, n)));
    }
    return notes;
}

json_t *read_own_data_emails(const struct application_showing *at)
{
    const json_t *log = json_object_get(at->steps, "log");
    json_t *emails = json_array();
    for (size_t i = 0; i < json_array_size(log); i++) {
        const json_t *entry = json_array_get(log, i), *letters = json_object_get(entry, "letters");
        for (size_t n = 0; n < json_array_size(letters); n++) {
            const char *letter = json_string_value(json_array_get(letters, n));
            if (!g_str_has_prefix(letter, "advisor-"))
                wf_append(emails,
                          json_pack("{s:o s:s}", "doneOn", day_of(at, entry), "about", letter));
        }
    }
    return emails;
}
