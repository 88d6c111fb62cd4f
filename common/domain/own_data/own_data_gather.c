/* Gathers a person's copy: what one association holds about them, as JSON to hand to them.  wf_own_data_gather() asks
 * intake for the person, and then asks for the renewals, applications, documents, and staff acts of each of their
 * records.  If any answer is missing, `is_whole` is cleared and there is no copy.  The views named "held" are those
 * made for this copy. */
#include "wf_own_data.h"

#include "own_data_kinds.h"
#include "wf_documents.h"
#include "wf_format_text.h"
#include "wf_labels.h"
#include "wf_member.h"
#include "wf_slice.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#include "own_data_texts.def"

struct gathering {
    const struct wf_own_data_source *source;
    json_t *renewals, *applications, *acts, *reasons, *documents;
    bool is_whole;
};

/* Takes the address and the arguments. */
static json_t *ask(struct gathering *gathering, enum wf_message message, char *to,
                   json_t *arguments)
{
    json_t *answer = gathering->source->ask(gathering->source->context, message, to, arguments);
    gathering->is_whole &= answer != NULL;
    g_free(to);
    return answer;
}

/* Takes the arguments.  A new reference to the rows of all slices. */
static json_t *ask_rows(struct gathering *gathering, enum wf_message message, const char *to,
                        json_t *arguments)
{
    const struct wf_own_data_source *source = gathering->source;
    json_auto_t *list = wf_slices_ask(source->ask, source->context, message, to, arguments);
    gathering->is_whole &= list != NULL;
    return json_incref(json_object_get(list, "rows"));
}

static void add_renewal(struct gathering *gathering, const char *person)
{
    g_autofree char *id = g_strdup_printf("%s~%s", gathering->source->association->id, person);
    if (!wf_id_is_valid(id))
        return;
    g_autofree char *to = g_strconcat("renewal/standing/", id, NULL);
    json_t *renewal =
        ask(gathering, WF_MESSAGE_RENEWAL_READ, g_strdup(to), json_pack("{s:s}", "view", "held"));
    json_auto_t *earlier = ask_rows(gathering, WF_MESSAGE_RENEWAL_READ, to,
                                    json_pack("{s:s s:s}", "view", "held", "part", "cash-book"));
    if (json_array_size(json_object_get(renewal, "exceptions")) > 0 ||
        /* only intake can decrypt their texts */
        json_array_size(json_object_get(renewal, "payments")) > 0)
        renewal = ask(gathering, WF_MESSAGE_TEXTS_ASKED, g_strdup("intake"), json_incref(renewal));
    json_auto_t *whole = json_copy(renewal);
    if (json_array_size(earlier) > 0)
        (void)json_object_set(whole, "earlierPayments", earlier);
    if (json_object_size(whole) > 0)
        (void)json_array_append(gathering->renewals, whole);
}

static void add_documents(struct gathering *gathering, struct wf_documents_of of)
{
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(of, shelf);
    const json_t *rows = json_object_get(
        ask(gathering, WF_MESSAGE_DOCUMENTS_ASKED, g_strconcat("intake/documents/", shelf, NULL),
            json_pack("{s:s s:s s:s}", "application", of.application, "person", of.person,
                      "association", of.association)),
        "documents");
    FOR_EACH_IN (row, rows) {
        wf_append(gathering->documents,
                  json_pack("{s:s s:s s:s* s:s s:O*}", "fileName", wf_text_in(row, "name"),
                            "documentKind", wf_label("document", wf_text_in(row, "kind"), ""),
                            "ofApplication", of.application[0] ? of.application : NULL, "addedOn",
                            wf_text_in(row, "addedOn"), "deletedOn",
                            json_object_get(row, "deletedOn")));
    }
}

static void add_applications(struct gathering *gathering, const char *person)
{
    json_auto_t *rows = ask_rows(gathering, WF_MESSAGE_FILES_ASKED, "intake",
                                 json_pack("{s:s s:s}", "person", person, "stage", "any"));
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const char *id = wf_text_in(json_array_get(rows, i), "id");
        g_autofree char *to = g_strconcat("intake/application/", id, NULL);
        json_t *application = json_copy(ask(gathering, WF_MESSAGE_FILE_ASKED, g_strdup(to),
                                            json_pack("{s:s}", "part", "held")));
        json_auto_t *details = ask_rows(gathering, WF_MESSAGE_FILE_ASKED, to,
                                        json_pack("{s:s}", "part", "held-entries"));
        if (json_array_size(details) > 0)
            (void)json_object_set(application, "entryDetails", details);
        wf_append(gathering->applications, application);
        add_documents(gathering, (struct wf_documents_of){id, "", ""});
    }
}

static json_t *day_json(const struct wf_own_data_source *source, wf_time time)
{
    char day[WF_DATE_TEXT];
    wf_date_format(wf_policy_local_date(source->book, source->association, time), day);
    return json_string(day);
}

static json_t *act_json(const struct wf_own_data_source *source, const json_t *entry)
{
    const char *reason = json_string_value(json_object_get(entry, "reason"));
    return json_pack("{s:o s:O s:s*}", "doneOn", day_json(source, wf_number_in(entry, "time")),
                     "what", json_object_get(entry, "what"), "reason",
                     reason && reason[0] ? reason : NULL);
}

static json_t *ask_notes(struct gathering *gathering)
{
    const struct wf_own_data_source *source = gathering->source;
    json_auto_t *rows = ask_rows(gathering, WF_MESSAGE_PEOPLE_READ, "intake",
                                 json_pack("{s:s s:s}", "view", "log", "person", source->person));
    json_t *notes = json_array();
    FOR_EACH_IN (row, rows) {
        if (wf_text_in(row, "note")[0])
            wf_append(notes,
                      json_pack("{s:o s:s}", "doneOn", day_json(source, wf_number_in(row, "at")),
                                "note", wf_text_in(row, "note")));
    }
    return notes;
}

/* The archived hours, and then those on the record in the order of their entry.  The record is read first, so that an entry
 * which is archived meanwhile is not missed. */
static json_t *ask_hours(struct gathering *gathering)
{
    const char *person = gathering->source->person;
    json_auto_t *newest_first =
        ask_rows(gathering, WF_MESSAGE_PEOPLE_READ, "intake",
                 json_pack("{s:s s:s}", "view", "held-hours", "person", person));
    if (!newest_first)
        return NULL;
    json_t *hours = ask_rows(gathering, WF_MESSAGE_PEOPLE_READ, "intake",
                             json_pack("{s:s s:s}", "view", "held-archive", "person", person));
    for (size_t i = json_array_size(newest_first); hours && i-- > 0;)
        (void)json_array_append(hours, json_array_get(newest_first, i));
    return hours;
}

static void add_acts(struct gathering *gathering, const char *person)
{
    g_autofree char *to = g_strconcat("intake/deeds/", gathering->source->association->id, NULL);
    json_auto_t *rows = ask_rows(gathering, WF_MESSAGE_DEEDS_ASKED, to,
                                 json_pack("{s:s+}", "about", "person/", person));
    FOR_EACH_IN (entry, rows) {
        if (wf_number_in(entry, "state") == ENDORSE__V1__DEED_STATE__DEED_DONE)
            wf_append(gathering->acts, act_json(gathering->source, entry));
    }
}

/* Adds the reasons that the person gave for declining to rate someone.  The application is someone else's, so the copy
 * has only the rater's own words. */
static void add_reasons(struct gathering *gathering, const char *person, const json_t *declined)
{
    const struct wf_own_data_source *source = gathering->source;
    for (size_t i = 0; i < json_array_size(declined) && source->read_rating; i++) {
        const json_t *one = json_array_get(declined, i);
        g_autofree char *to =
            g_strconcat("reference/ratings/", wf_text_in(one, "application"), NULL);
        const json_t *answers =
            source->read_rating(source->context, to, (uint32_t)wf_number_in(one, "request"));
        const json_t *answer = json_array_get(answers, 0);
        gathering->is_whole &= answers != NULL;
        const char *failure = json_string_value(answers);
        if (g_strcmp0(failure, "not-answered") == 0 || g_strcmp0(failure, "request-unknown") == 0)
            continue;
        if (answer && (strcmp(wf_text_in(answer, "raterId"), person) != 0 ||
                       strcmp(wf_text_in(answer, "state"), "declined") != 0))
            continue;
        const char *reason = wf_flag_in(answer, "readable") ? wf_text_in(answer, "reason")
                             : wf_flag_in(answer, "lost")   ? TEXT_REASON_LOST
                                                            : TEXT_REASON_UNREAD;
        if (reason[0])
            wf_append(gathering->reasons, json_string(reason));
    }
}

json_t *wf_own_data_gather(const struct wf_own_data_source *source)
{
    json_auto_t *renewals = json_array();
    json_auto_t *applications = json_array();
    json_auto_t *acts = json_array();
    json_auto_t *reasons = json_array();
    json_auto_t *documents = json_array();
    struct gathering gathering = {source, renewals, applications, acts, reasons, documents, true};
    const json_t *head = ask(&gathering, WF_MESSAGE_PEOPLE_READ, g_strdup("intake"),
                             json_pack("{s:s s:s}", "view", "held", "person", source->person));
    const json_t *records = json_object_get(head, "records");
    for (size_t i = 0; i < json_array_size(records); i++) {
        const char *id = wf_text_in(json_array_get(records, i), "id");
        add_reasons(&gathering, id, json_object_get(json_array_get(records, i), "declined"));
        add_renewal(&gathering, id);
        add_applications(&gathering, id);
        add_documents(&gathering, (struct wf_documents_of){"", id, source->association->id});
        add_acts(&gathering, id);
    }
    json_auto_t *notes = head ? ask_notes(&gathering) : NULL;
    json_auto_t *hours = wf_flag_in(head, "showsHours") ? ask_hours(&gathering) : json_array();
    if (!gathering.is_whole)
        return NULL;
    json_t *data = json_deep_copy(head);
    (void)json_object_set(json_object_get(data, "person"), "hours", hours);
    (void)json_object_del(data, "showsHours");
    (void)json_object_del(data, "records");
    if (json_array_size(notes) > 0)
        (void)json_object_set(json_object_get(data, "person"), "notes", notes);
    if (json_array_size(reasons) > 0)
        (void)json_object_set(json_object_get(data, "person"), "declineReasons", reasons);
    if (json_array_size(documents) > 0)
        (void)json_object_set(json_object_get(data, "person"), "documents", documents);
    (void)json_object_update_new(data, json_pack("{s:O s:O s:O}", "renewals", renewals,
                                                 "applications", applications, "staffActs", acts));
    held_make_copy(data, IN_COORDINATORS);
    return data;
}
