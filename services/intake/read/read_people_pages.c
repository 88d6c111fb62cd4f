/* Answers the questions that staff and the gateway ask about an association's people.  A question names a view,
 * which person_views_answer(), at the end, looks up in its table.  This file has the viewing_ helpers that all views
 * share, and the views of one person.  The comment on each view gives its "name" and its JSON {arguments}.
 *
 * A struct person_entry is a person's summary in the directory, which is in memory.  viewing_load() reads a whole
 * record into viewing->state, which holds one at a time.  A join merges two records of one person: one ends, and the
 * other continues. */
#include "read_people_pages.h"

#include "badge.h"
#include "person_codec.h"
#include "person_contact_view.h"
#include "person_log.h"
#include "person_rules.h"
#include "read_import_repeats.h"

#include "wf_invoice_number.h"
#include "wf_views.h"

/* Raters and others whom the association's portal entered are on none of its lists, but have a page. */
const struct person_entry *viewing_entry(const struct viewing *viewing, const char *id)
{
    const struct person_entry *entry = person_directory_get(viewing->intake, id);
    return person_entry_is_known_at(entry, viewing->association) ? entry : NULL;
}

/* The association's people, sorted by last name. */
GPtrArray *viewing_entries(const struct viewing *viewing)
{
    return viewing->association[0]
               ? g_ptr_array_ref(person_directory_sorted(viewing->intake, viewing->association))
               : g_ptr_array_new();
}

int viewing_load(const struct viewing *viewing, const char *id, struct wf_error *error)
{
    struct wf_load load = {.kind = "person", .id = id};
    int result = wf_store_load(wf_worker_store(viewing->intake->worker), &load, 1, error);
    memset(viewing->state, 0, sizeof *viewing->state);
    if (result == 0)
        result = person_read(&load.fields, viewing->state, error);
    else if (error->code == WF_AGAIN)
        *viewing->unread = *error;
    wf_fields_fini(&load.fields);
    return result;
}

bool viewing_is_open(const struct viewing *viewing, const struct person_entry *entry)
{
    return !viewing->is_staff || person_entry_is_open_to(entry, viewing->association);
}

const char *viewing_email(const struct viewing *viewing, const struct person_entry *entry)
{
    return viewing_is_open(viewing, entry) || !entry->email[0]
               ? entry->email
               : person_entry_withheld(entry, viewing->association);
}

/* Notes the person's applications for reinstatement that were not granted, since a separate request
 * would duplicate them. */
static void note_return(void *opened, const char *id, const struct read_brief *brief)
{
    json_int_t paid = 0;
    if (!brief->is_return || brief->state == APPLICATION_ENDORSED)
        return;
    for (int i = 0; i < APPLICATION_FEES; i++)
        paid += brief->payments[i].minor;
    if (!application_state_is_final(brief->state))
        wf_put_text(opened, "openReturn", id);
    if (paid > 0 && !json_object_get(opened, "paidReturns"))
        wf_put(opened, "paidReturns", json_array());
    if (paid > 0)
        wf_append(json_object_get(opened, "paidReturns"),
                  json_pack("{s:s s:I s:i}", "id", id, "paid", paid, "on", brief->registered_on));
}

static void note_applicant(void *has_applied, const char *id, const struct read_brief *brief)
{
    (void)id, (void)brief;
    *(bool *)has_applied = true;
}

/* The briefs say whether they have applied, since a person's record forgets ended applications. */
bool viewing_is_only_named(const struct viewing *viewing, const struct person_entry *entry)
{
    bool has_applied = false;
    if (!person_entry_is_named_at(entry, viewing->association))
        return false;
    read_files_of_as_read(viewing->intake, viewing->association, entry->id, note_applicant,
                          &has_applied);
    return !has_applied;
}

/* Adds the numbers of the renewal invoices that may be on their way: today's, and that of the year before. */
static void add_invoice_numbers(const struct viewing *viewing, const char *id, json_t *opened)
{
    char number[WF_INVOICE_NUMBER];
    const uint8_t *key = viewing->intake->person_key;
    int year = wf_invoice_year(wf_time_to_utc_date(wf_worker_now(viewing->intake->worker)));
    wf_put_text(opened, "invoiceNumber", wf_invoice_number(key, id, year, number));
    wf_put_text(opened, "earlierInvoiceNumber", wf_invoice_number(key, id, year - 1, number));
}

/* TO_COORDINATOR needs the record in the viewing's state.  NULL: see the error. */
json_t *viewing_show(const struct viewing *viewing, const struct person_entry *entry,
                     enum wf_audience audience, struct wf_error *error)
{
    const struct person_state *state = audience == TO_COORDINATOR ? viewing->state : NULL;
    json_auto_t *opened = json_object();
    if (viewing->is_staff &&
        person_open(viewing->intake, viewing->association, entry, state, opened, error))
        return NULL;
    if ((state || person_entry_is_named_at(entry, viewing->association)) &&
        read_files_refresh(viewing->intake, error))
        return NULL;
    if (state)
        read_files_of_as_read(viewing->intake, viewing->association, entry->id, note_return,
                              opened);
    wf_put_flag(opened, "isOnlyNamed", viewing_is_only_named(viewing, entry));
    if (state && viewing->is_staff)
        add_invoice_numbers(viewing, entry->id, opened);
    return person_view((struct person_showing){.audience = audience,
                                               .id = entry->id,
                                               .state = state,
                                               .opened = opened,
                                               .intake = viewing->intake,
                                               .association = viewing->association,
                                               .entry = entry,
                                               .is_open = viewing_is_open(viewing, entry)});
}

/* ---- searching ---- */

struct search {
    const char *association; /* NULL: all */
    /* Staff typed an address, which must not find someone whose address they cannot see. */
    bool is_secret;
    enum wf_name_match
        wanted; /* WF_NAME_OTHER: both matching and near names, for a person's whole name */
    GPtrArray *entries;
};

static void take_found(void *context, void *entry, enum wf_name_match match)
{
    struct search *search = context;
    if ((match == search->wanted || search->wanted == WF_NAME_OTHER) &&
        (!search->is_secret || person_entry_is_open_to(entry, search->association)) &&
        (!search->association || person_entry_is_known_at(entry, search->association)))
        g_ptr_array_add(search->entries, entry);
}

static void take_once(void *context, void *entry, enum wf_name_match match)
{
    if (!g_ptr_array_find(((struct search *)context)->entries, entry, NULL))
        take_found(context, entry, match);
}

GPtrArray *viewing_find_unsorted(const struct viewing *viewing, const char *association,
                                 const char *typed, enum wf_name_match wanted)
{
    struct search search = {association, association && viewing->is_staff && strchr(typed, '@'),
                            wanted, g_ptr_array_new()};
    if (typed[0])
        (wanted == WF_NAME_NEAR ? person_directory_find
         : wanted == WF_NAME_OTHER
             ? person_directory_search_whole
             : person_directory_search)(viewing->intake, typed, take_found, &search);
    if (typed[0])
        person_directory_search_ended(viewing->intake, typed, viewing->association, take_once,
                                      &search);
    return search.entries;
}

GPtrArray *viewing_find(const struct viewing *viewing, const char *association, const char *typed,
                        enum wf_name_match wanted)
{
    GPtrArray *entries = viewing_find_unsorted(viewing, association, typed, wanted);
    g_ptr_array_sort(entries, person_entry_order);
    return entries;
}

/* The ID of the person to whom the association has linked this record, or else its own. */
const char *viewing_meant(const struct viewing *viewing, const struct person_entry *entry)
{
    const char *linked = person_entry_recognized_as(entry, viewing->association);
    return linked && linked[0] ? person_directory_continued(viewing->intake, linked) : entry->id;
}

/* The people who have or had this address, as far as the association may see their address. */
GPtrArray *viewing_ever_at(const struct viewing *viewing, const char *email)
{
    GPtrArray *found = g_ptr_array_new();
    for (const GSList *at = person_directory_ever_at(viewing->intake, email); at; at = at->next) {
        const struct person_entry *entry = at->data;
        entry = viewing_entry(viewing, person_directory_continued(viewing->intake, entry->id));
        if (entry &&
            person_directory_had_address(viewing->intake, entry, viewing->association, email))
            g_ptr_array_add(found, (void *)entry);
    }
    return found;
}

/* ---- one person ---- */

static json_t *no_such_person(struct wf_error *error)
{
    (void)wf_fail(error, WF_NOT_FOUND, "the association has no such person");
    return NULL;
}

/* "one" {person}; of a record that was joined, only {"joinedTo"} */
static json_t *view_one(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *id = wf_text_in(asked, "person");
    const struct person_entry *entry = viewing_entry(viewing, id);
    bool is_known = person_directory_get(viewing->intake, id)->id[0] != '\0';
    const char *continued = person_directory_continued(viewing->intake, id);
    if (!entry && is_known && viewing_load(viewing, id, error) == 0 &&
        viewing_entry(viewing, continued) &&
        !person_is_erased_at(viewing->state, viewing->association))
        return json_pack("{s:s}", "joinedTo", continued);
    /* The gateway asks only for whoever has a signed link, so it may hear of a damaged record. */
    if (!entry)
        return person_directory_require(viewing->intake, id, "", error) ? NULL
                                                                        : no_such_person(error);
    return viewing_load(viewing, id, error) ? NULL
                                            : viewing_show(viewing, entry, TO_COORDINATOR, error);
}

/* "log" {person}: a list of their notes and of what happened to their record */
static json_t *view_log(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *id = wf_text_in(asked, "person");
    if (viewing->is_staff && viewing_entry(viewing, id))
        return person_log_answer(viewing->intake, viewing->association, id, asked, error);
    return no_such_person(error);
}

/* The IDs of the ending record's hours that the join skips, each with a space behind it. */
static json_t *list_doubles(const struct person_state *state, const struct person_event *event)
{
    g_autoptr(GString) ids = g_string_new(NULL);
    FOR_EACH (one, activities, &event->joined) {
        if (person_join_skips(state, event, one))
            g_string_append_printf(ids, "%s ", one->id);
    }
    return json_string(ids->str);
}

/* Leaves the result in the viewing's state, and returns the doubles.  NULL: see the error. */
static json_t *try_join(const struct viewing *viewing, const char *id, const char *other,
                        struct person_event *event, struct wf_error *error)
{
    if (viewing_load(viewing, other, error))
        return NULL;
    event->joined = *viewing->state;
    event->meta.self = wf_address_make(WF_INTAKE, "person", id);
    event->meta.from = wf_address_make(WF_INTAKE, "person", other);
    (void)g_strlcpy(event->joined.joined, id, sizeof event->joined.joined);
    if (viewing_load(viewing, id, error))
        return NULL;
    json_t *doubles = list_doubles(viewing->state, event);
    struct person_effects *effects = g_new0(struct person_effects, 1);
    person_try_join(&viewing->intake->policy, event, wf_worker_now(viewing->intake->worker),
                    viewing->state, effects);
    g_free(effects);
    return doubles;
}

/* try_join() for the two people of a question. */
static json_t *try_asked_join(const struct viewing *viewing, const json_t *asked,
                              struct wf_error *error)
{
    const struct person_entry *entry = viewing_entry(viewing, wf_text_in(asked, "person")),
                              *other = viewing_entry(viewing, wf_text_in(asked, "other"));
    if (!entry || !other)
        return no_such_person(error);
    struct person_event *event = g_new0(struct person_event, 1);
    event->same_hours = wf_flag_in(asked, "sameHours");
    json_t *doubles = try_join(viewing, entry->id, other->id, event, error);
    g_free(event);
    return doubles;
}

/* "joined" {person, other, sameHours}: {person, doubles}, as if the other record had ended in theirs */
static json_t *view_joined(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    json_auto_t *doubles = try_asked_join(viewing, asked, error);
    json_t *person =
        doubles ? viewing_show(viewing, viewing_entry(viewing, wf_text_in(asked, "person")),
                               TO_COORDINATOR, error)
                : NULL;
    return person ? json_pack("{s:o s:O}", "person", person, "doubles", doubles) : NULL;
}

/* "joined-hours" {person, other, sameHours}: a list of all hours of that person, without details */
static json_t *view_joined_hours(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    json_auto_t *doubles = try_asked_join(viewing, asked, error);
    struct person_showing at = {.audience = TO_COORDINATOR,
                                .state = viewing->state,
                                .intake = viewing->intake,
                                .association = viewing->association};
    return doubles ? person_hours_view(at, HOURS_WHOLE, wf_text_in(asked, "after"), 0, error)
                   : NULL;
}

/* "held" {person}: the head of their copy */
static json_t *view_held(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *id = wf_text_in(asked, "person");
    if (!viewing->is_staff || !viewing_entry(viewing, id))
        return no_such_person(error);
    if (viewing_load(viewing, id, error))
        return NULL;
    return read_own_data_person(viewing->intake, viewing->association, id, viewing->state, error);
}

/* "credential" {person, held}: badge_holders_copy() */
static json_t *view_credential(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const char *id = wf_text_in(asked, "person");
    if (!viewing_entry(viewing, id))
        return no_such_person(error);
    if (viewing_load(viewing, id, error))
        return NULL;
    return badge_holders_copy(viewing->intake, id, viewing->state, viewing->association,
                              wf_text_in(asked, "held"), error);
}

/* A slice of the person's hours.  If the entry at the cursor was withdrawn meanwhile, the list begins again. */
static json_t *hours_of(const struct viewing *viewing, const json_t *asked,
                        enum wf_audience audience, enum person_hours_form form,
                        struct wf_error *error)
{
    const struct person_entry *entry = viewing_entry(viewing, wf_text_in(asked, "person"));
    const char *after = wf_text_in(asked, "after");
    if (!entry)
        return no_such_person(error);
    if (viewing_load(viewing, entry->id, error))
        return NULL;
    bool is_anew = after[0] && person_find_activity(viewing->state, after) < 0;
    struct person_showing at = {
        .audience = audience,
        .id = entry->id,
        .state = viewing->state,
        .intake = viewing->intake,
        .association = viewing->association,
        .is_open = audience == TO_APPLICANT ? person_entry_is_open_to(entry, viewing->association)
                                            : viewing_is_open(viewing, entry)};
    json_t *slice = person_hours_view(at, form, is_anew ? "" : after, 0, error);
    if (slice && is_anew)
        wf_put_flag(slice, "isAnew", true);
    return slice;
}

/* "hours" {person}: a list of all their hours, with details.  "one" has only the newest if it says `hasMoreHours`. */
static json_t *view_hours(void *viewing, const json_t *asked, struct wf_error *error)
{
    return hours_of(viewing, asked, TO_COORDINATOR, HOURS_WHOLE, error);
}

/* "held-hours" {person}: the same for their copy */
static json_t *view_held_hours(void *viewing, const json_t *asked, struct wf_error *error)
{
    return hours_of(viewing, asked, TO_APPLICANT, HOURS_WHOLE, error);
}

/* "held-archive" {person}: a list of the hours that have left the record, for their copy */
static json_t *view_held_archive(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    const struct person_entry *entry = viewing_entry(viewing, wf_text_in(asked, "person"));
    if (!viewing->is_staff || !entry || !person_entry_is_open_to(entry, viewing->association))
        return no_such_person(error);
    if (viewing_load(viewing, entry->id, error))
        return NULL;
    return person_archive_view((struct person_showing){.audience = TO_APPLICANT,
                                                       .id = entry->id,
                                                       .state = viewing->state,
                                                       .intake = viewing->intake,
                                                       .association = viewing->association},
                               asked, error);
}

/* "trainings" {person}: a list of their trainings, each as the data of a TrainingAdded */
static json_t *view_trainings(void *viewing, const json_t *asked, struct wf_error *error)
{
    return hours_of(viewing, asked, TO_COORDINATOR, HOURS_AS_TRAININGS, error);
}

/* "rsc-hours" {person}: a list of their supervision, each as the data of an RscAdded */
static json_t *view_rsc_hours(void *viewing, const json_t *asked, struct wf_error *error)
{
    return hours_of(viewing, asked, TO_COORDINATOR, HOURS_AS_RSC, error);
}

/* "entries": read_import_repeats.h */
static json_t *view_entries(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    return person_entries(viewing->intake, viewing->association, viewing->account,
                          viewing->is_staff, asked, error);
}

static json_t *view_own_copy(void *context, const json_t *asked, struct wf_error *error)
{
    const struct viewing *viewing = context;
    return read_own_copy(viewing->intake, viewing->question, asked, error);
}

int person_views_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                        const char *id, const void *state, struct wf_buffer *reply,
                        struct wf_error *error)
{
    /* "own-copy" must come first: staff get `views + 1`, because their `person` is their ID as a reviewer. */
    static const struct wf_view_handler views[] = {
        {WF_VIEW_PEOPLE_OWN_COPY, view_own_copy},
        {WF_VIEW_PEOPLE_IDS, viewing_ids},
        {WF_VIEW_PEOPLE_ROWS, viewing_rows},
        {WF_VIEW_PEOPLE_DOUBLES, viewing_doubles},
        {WF_VIEW_PEOPLE_ONE, view_one},
        {WF_VIEW_PEOPLE_HELD, view_held},
        {WF_VIEW_PEOPLE_CREDENTIAL, view_credential},
        {WF_VIEW_PEOPLE_HOURS, view_hours},
        {WF_VIEW_PEOPLE_HELD_HOURS, view_held_hours},
        {WF_VIEW_PEOPLE_HELD_ARCHIVE, view_held_archive},
        {WF_VIEW_PEOPLE_TRAININGS, view_trainings},
        {WF_VIEW_PEOPLE_RSC_HOURS, view_rsc_hours},
        {WF_VIEW_PEOPLE_ERASURES, viewing_erasures},
        {WF_VIEW_PEOPLE_JOINS, viewing_joins},
        {WF_VIEW_PEOPLE_PROVIDER, viewing_provider},
        {WF_VIEW_PEOPLE_NAMED, viewing_named},
        {WF_VIEW_PEOPLE_SUPERVISORS, viewing_supervisors},
        {WF_VIEW_PEOPLE_MATCH, viewing_match},
        {WF_VIEW_PEOPLE_ENTRIES, view_entries},
        {WF_VIEW_PEOPLE_LOG, view_log},
        {WF_VIEW_PEOPLE_JOINED, view_joined},
        {WF_VIEW_PEOPLE_JOINED_HOURS, view_joined_hours},
        {WF_VIEW_PEOPLE_ENDED, viewing_ended},
        {WF_VIEW_PEOPLE_WORKBOOK, viewing_workbook},
        {WF_VIEW_PEOPLE_LOGGED, viewing_logged},
        {0}};
    const Endorse__V1__StaffQuestion *question = (const Endorse__V1__StaffQuestion *)payload;
    (void)worker, (void)id, (void)state;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    bool is_staff = question->account[0] || question->role;
    bool is_search = question->account[0] &&
                     wf_view_asked(WF_MESSAGE_PEOPLE_READ, asked) == WF_VIEW_PEOPLE_IDS &&
                     !wf_flag_in(asked, "mustBeWhole");
    /* Only staff hear of a damaged record, and not in a search: the error shows that it exists. */
    if (person_directory_refresh(service, error) ||
        (is_staff && !is_search &&
         person_directory_require(service, wf_text_in(asked, "person"), wf_text_in(asked, "find"),
                                  error)))
        return -1;
    struct person_state *record = g_new0(struct person_state, 1);
    struct wf_error unread = {0};
    struct viewing viewing = {
        service, question->association, is_staff, record, question->account, question, &unread};
    int result =
        wf_view_answer(viewing.is_staff ? views + 1 : views, &viewing, question, reply, error);
    g_free(record);
    /* Some views ignore a record that does not load.  If viewing_load() noted a temporary failure in `unread`, the
     * answer may be incomplete, so it is dropped and the asker must retry. */
    if (unread.code != WF_AGAIN)
        return result;
    wf_buffer_clear(reply);
    return wf_fail(error, WF_AGAIN, "%s", unread.text);
}
