/* Answers a chief reader's questions about their exam readers, and a reader's own at the desk.  The views work on the
 * roll, the list of all readers in memory, and is_theirs() limits it to the asker's association.  reader_admit()
 * applies the same limit before an act invites, changes, or erases a reader. */
#include "reader_office.h"

#include "person_belonging_core.h"
#include "person_sender.h"
#include "reader_associations.h"
#include "reader_knows.h"
#include "reader_people.h"
#include "reader_roll.h"
#include "reader_staff.h"
#include "wf_category_names.h"
#include "wf_name_found.h"
#include "wf_slice.h"
#include "wf_views.h"

#include "endorse/v1/exam.pb-c.h"

#include "reader_texts.def"

enum { ROWS_MAX = 25 /* a row takes up to 3.5 KB */, ANSWER_DAYS = 7, READERS_OF_A_PAPER = 2 };

struct viewing {
    struct intake *intake;
    const char *scope;
    const GPtrArray *roll;
};

static int open_viewing(struct viewing *viewing, struct intake *intake, const char *scope,
                        struct wf_error *error)
{
    *viewing = (struct viewing){intake, scope, reader_roll(intake, error)};
    return viewing->roll ? person_check_refresh(intake, error) : -1;
}

/* window_days is 0 for the reader of a record that was joined into another. */
static bool is_reader(const struct reader_state *state)
{
    return state->enrolment.window_days && !state->erased;
}

/* Whether the reader is one of the asker's.  The network's office has all readers.  An association has those whose
 * enroller serves it; if the enroller serves several, the reader must also belong to the association. */
static bool is_theirs(const struct viewing *viewing, const struct reader_entry *entry)
{
    struct person_associations serves;
    bool is_spent_canary =
        !entry->state.enrolment.active && g_str_has_prefix(entry->state.person, "canary-");
    if (!is_reader(&entry->state) || is_spent_canary)
        return false;
    if (strcmp(viewing->scope, STAFF_NETWORK) == 0)
        return true;
    person_served_by(viewing->intake, entry->enroller, &serves);
    return person_associations_have(&serves, viewing->scope) &&
           (serves.count == 1 || person_associations_have(&entry->belongs_to, viewing->scope));
}

/* Whether the asker can only agree that the reader gets their papers: another association's portal enrolled them. */
static bool is_guest(const struct viewing *viewing, const struct reader_entry *entry)
{
    return is_reader(&entry->state) && entry->state.is_limited && !is_theirs(viewing, entry) &&
           !reader_enroller_serves(viewing->intake, entry, viewing->scope);
}

static const struct reader_entry *find_guest(const struct viewing *viewing, const char *id)
{
    for (guint i = 0; i < viewing->roll->len; i++) {
        const struct reader_entry *entry = viewing->roll->pdata[i];
        if (strcmp(entry->id, id) == 0)
            return is_guest(viewing, entry) ? entry : NULL;
    }
    return NULL;
}

/* Whether the asker decides if the reader gets this association's papers, or with STAFF_NETWORK those of all. */
static bool decides(const struct viewing *viewing, const struct reader_entry *entry,
                    const char *association)
{
    return wf_office_serves(viewing->scope, association) && !entry->state.office[0] &&
           !reader_enroller_serves(viewing->intake, entry, association) &&
           (strcmp(association, STAFF_NETWORK) == 0 ||
            wf_policy_association(viewing->intake->policy.book, association));
}

/* A chief reader may be a coordinator elsewhere, and must not learn who reads there.  So until they have agreed to a
 * guest, they find one only by the whole address. */
static bool is_listed(const struct viewing *viewing, const struct reader_entry *entry,
                      const char *find)
{
    if (!is_guest(viewing, entry))
        return is_theirs(viewing, entry);
    return reader_has_address(entry, find) ||
           reader_reads_for(viewing->intake, entry, viewing->scope);
}

/* Finds one of this chief reader's readers, by random name or by person ID. */
static const struct reader_entry *find_theirs(const struct viewing *viewing, const char *id)
{
    for (guint i = 0; id && i < viewing->roll->len; i++) {
        const struct reader_entry *entry = viewing->roll->pdata[i];
        if (strcmp(entry->id, id) == 0 ||
            (entry->state.office[0] && strcmp(entry->state.person, id) == 0))
            return is_theirs(viewing, entry) ? entry : NULL;
    }
    return NULL;
}

/* ---- views ---- */

static const char *status_of(const struct intake *intake, const struct reader_state *state)
{
    const struct reader_enrolment *terms = &state->enrolment;
    wf_time now = wf_worker_now(intake->worker);
    wf_date today = wf_time_to_utc_date(now);
    bool is_qualified = false, is_away = false;
    FOR_EACH (qualification, qualifications, terms)
        is_qualified |= today <= qualification->until;
    FOR_EACH (span, spans, terms)
        is_away |= span->from <= today && today <= span->until;
    if (state->is_registrar && !state->has_ended)
        return "registrar";
    if (state->has_ended || !terms->active)
        return state->has_ended ? "ended" : "inactive";
    if (state->is_paused || state->is_double)
        return state->is_paused ? "paused" : "double";
    if (state->has_bounced)
        return "bounced";
    if (state->invited_at)
        return now < state->invited_at + ANSWER_DAYS * WF_DAY ? "invited" : "silent";
    if (!is_qualified)
        return "unqualified";
    return is_away ? "away" : "reading";
}

static json_t *details_json(const struct intake *intake, const struct reader_state *state)
{
    json_t *details = reader_terms_json(&state->enrolment);
    wf_put_text(details, "status", status_of(intake, state));
    wf_put_number(details, "revision", state->revision);
    return details;
}

static json_t *row_json(const struct viewing *viewing, const struct reader_entry *entry)
{
    json_t *row = details_json(viewing->intake, &entry->state);
    wf_put_text(row, "reader", entry->id);
    wf_put_text(row, "name", entry->card.name);
    wf_put_text(row, "email", entry->card.sign_in);
    if (is_guest(viewing, entry)) {
        wf_put_flag(row, "isGuest", true);
        wf_put_text(row, "email", "");
    }
    return row;
}

static int by_name(const void *left, const void *right)
{
    const struct reader_entry *one = *(void *const *)left, *other = *(void *const *)right;
    int order = g_ascii_strcasecmp(one->sort_key, other->sort_key);
    return order ? order : strcmp(one->id, other->id);
}

/* Whether the asker has no readers, but the pool has enough others to score a paper. */
static bool relies_on_network(const struct viewing *viewing)
{
    int others = 0;
    for (guint i = 0; i < viewing->roll->len; i++) {
        const struct reader_entry *entry = viewing->roll->pdata[i];
        if (is_theirs(viewing, entry))
            return false;
        others += is_reader(&entry->state) &&
                  reader_reads_for(viewing->intake, entry, viewing->scope) &&
                  !g_str_has_prefix(entry->state.person, "canary-") &&
                  strcmp(status_of(viewing->intake, &entry->state), "reading") == 0;
    }
    return others >= READERS_OF_A_PAPER;
}

/* Answers {find, status} with a slice of readers, their {total}, and {reliesOnNetwork}. */
static json_t *view_list(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *find = wf_text_in(asked, "find"), *status = wf_text_in(asked, "status");
    g_autoptr(GPtrArray) found = g_ptr_array_new();
    uint32_t mark = 0;
    (void)error;
    for (guint i = 0; i < viewing->roll->len; i++) {
        struct reader_entry *entry = viewing->roll->pdata[i];
        if (is_listed(viewing, entry, find) &&
            (!status[0] || strcmp(status, status_of(viewing->intake, &entry->state)) == 0) &&
            (!find[0] || reader_has_address(entry, find) ||
             wf_name_is_found(find, entry->card.name))) {
            g_ptr_array_add(found, entry);
            mark = wf_slice_mark(mark, entry->id);
        }
    }
    g_ptr_array_sort(found, by_name);
    struct wf_slice slice = wf_slice_of(asked, found->len, ROWS_MAX, mark);
    for (size_t i = slice.from; i < slice.to; i++)
        wf_append(slice.rows, row_json(viewing, found->pdata[i]));
    wf_put_number(slice.answer, "total", found->len);
    wf_put_flag(slice.answer, "reliesOnNetwork", relies_on_network(viewing));
    return slice.answer;
}

/* How many readers have each status, or only {reliesOnNetwork}. */
static json_t *view_counts(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    json_t *counts = json_object();
    (void)asked, (void)error;
    for (guint i = 0; i < viewing->roll->len; i++) {
        const struct reader_entry *entry = viewing->roll->pdata[i];
        if (is_theirs(viewing, entry))
            wf_put_more(counts, status_of(viewing->intake, &entry->state), 1);
    }
    if (relies_on_network(viewing))
        wf_put_flag(counts, "reliesOnNetwork", true);
    return counts;
}

static json_t *agreements_json(const struct viewing *viewing, const struct reader_entry *entry)
{
    const struct wf_policy_book *book = viewing->intake->policy.book;
    json_t *rows = json_array();
    for (int32_t i = 0; i < book->count; i++) {
        const char *id = book->associations[i].id;
        if (decides(viewing, entry, id))
            wf_append(rows, json_pack("{s:s s:b}", "code", id, "agrees",
                                      reader_reads_for(viewing->intake, entry, id)));
    }
    return rows;
}

static json_t *view_one(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct reader_entry *entry = find_theirs(viewing, wf_text_in(asked, "reader"));
    if (!entry)
        entry = find_guest(viewing, wf_text_in(asked, "reader"));
    if (!entry) {
        (void)wf_fail(error, WF_NOT_FOUND, "%s", TEXT_READER_NOT_THEIRS);
        return NULL;
    }
    const struct reader_state *state = &entry->state;
    json_t *row = row_json(viewing, entry);
    wf_put_optional(row, "record", state->office[0] ? state->person : "");
    wf_put_number(row, "answeredAt", state->answered_at);
    wf_put_flag(row, "hearsOfEnd", reader_hears_of_end(state));
    wf_put_flag(row, "hasOwnParts", state->own_parts && !state->office[0]);
    wf_put(row, "agreements", agreements_json(viewing, entry));
    return row;
}

static json_t *view_names(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const json_t *readers = json_object_get(asked, "readers");
    json_t *names = json_object();
    (void)error;
    for (size_t i = 0; i < json_array_size(readers); i++) {
        const struct reader_entry *entry =
            find_theirs(viewing, json_string_value(json_array_get(readers, i)));
        if (entry)
            wf_put_text(names, entry->id, entry->card.name);
    }
    return json_pack("{s:o}", "names", names);
}

/* The categories whose exam has an essay. */
static json_t *view_categories(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct wf_materials *book = viewing->intake->materials;
    json_t *rows = json_array();
    unsigned categories = 0;
    (void)asked, (void)error;
    FOR_EACH_MATERIAL (form, book, WF_MATERIAL_EXAM)
        categories |= form->categories;
    for (int category = 1; categories >> category; category++) {
        if (categories >> category & 1)
            wf_append(rows, json_pack("{s:s}", "category", wf_category_code(category)));
    }
    return json_pack("{s:o}", "rows", rows);
}

int reader_views_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_READERS_LIST, view_list},
                                                   {WF_VIEW_READERS_COUNTS, view_counts},
                                                   {WF_VIEW_READERS_ONE, view_one},
                                                   {WF_VIEW_READERS_NAMES, view_names},
                                                   {WF_VIEW_READERS_CATEGORIES, view_categories},
                                                   {0}};
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    struct viewing viewing;
    (void)worker, (void)id, (void)state;
    if (open_viewing(&viewing, service, question->association, error))
        return -1;
    return wf_view_answer(views, &viewing, question, reply, error);
}

int reader_details_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error)
{
    const struct reader_state *reader = state;
    (void)worker, (void)id, (void)payload;
    if (!reader || !is_reader(reader))
        return wf_fail(error, WF_NOT_FOUND, "there is no such reader");
    json_auto_t *details = details_json(service, reader);
    wf_put_flag(details, "isInvited", reader->invited_at);
    wf_put_flag(details, "isStopped", !reader->invited_at && !reader_gets_papers(reader));
    if (reader_knows_open(service, &reader->knows, details, error) ||
        reader_put_own_copy(service, reader, details, error))
        return -1;
    return wf_view_reply(json_incref(details), reply, error);
}

/* ---- acts ---- */

/* Why an invitation or its correction is refused, or NULL.  The name is fixed once the reader has
 * answered: a new name would take away the papers of anyone with that name, and so reveal them. */
static const char *why_not_invited(const struct viewing *viewing, const struct reader_entry *reader,
                                   const Endorse__V1__ReaderInvited *invited)
{
    if (!reader && !invited->terms)
        return TEXT_READER_NOT_THEIRS;
    if (reader && reader->state.answered_at && strcmp(reader->card.name, invited->name) != 0)
        return TEXT_READER_NAME_FIXED;
    if (reader_address_is_registrars(account_members_read(viewing->intake), invited->email))
        return TEXT_READER_IS_REGISTRAR;
    for (guint i = 0; i < viewing->roll->len; i++) {
        const struct reader_entry *other = viewing->roll->pdata[i];
        if (other != reader && reader_has_address(other, invited->email))
            return is_theirs(viewing, other)  ? TEXT_READER_LISTED
                   : is_guest(viewing, other) ? TEXT_READER_IS_GUEST
                                              : TEXT_READER_TAKEN;
    }
    return NULL;
}

static const char *why_not_agreed(const struct viewing *viewing, const char *id,
                                  const Endorse__V1__ReaderAgreement *word)
{
    const struct reader_entry *reader = find_theirs(viewing, id);
    if (!reader)
        reader = find_guest(viewing, id);
    if (!reader)
        return TEXT_READER_NOT_THEIRS;
    return word && decides(viewing, reader, word->association) ? NULL : TEXT_READER_OTHER_PAPERS;
}

int reader_admit(struct intake *intake, const char *scope, const struct wf_staff_request *request,
                 struct wf_error *error)
{
    enum wf_message message = request->message;
    struct viewing viewing;
    if (message != WF_MESSAGE_READER_INVITED && message != WF_MESSAGE_READER_ERASED &&
        message != WF_MESSAGE_READER_ORDERED)
        return 0;
    if (open_viewing(&viewing, intake, scope, error))
        return -1;
    const struct reader_entry *reader = find_theirs(&viewing, request->to.id);
    const char *why = NULL;
    const Endorse__V1__ReaderOrdered *order = (const void *)request->payload;
    if (message == WF_MESSAGE_READER_INVITED)
        why = why_not_invited(&viewing, reader, (const void *)request->payload);
    else if (message == WF_MESSAGE_READER_ORDERED && (enum reader_order)order->kind == READER_AGREE)
        why = why_not_agreed(&viewing, request->to.id, order->agreement);
    else if (!reader)
        why = TEXT_READER_NOT_THEIRS;
    else if (message == WF_MESSAGE_READER_ERASED && !reader->state.has_ended)
        why = TEXT_READER_NOT_ENDED;
    return why ? wf_fail(error, WF_DENIED, "%s", why) : 0;
}
