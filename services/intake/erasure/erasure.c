/* Erases a person's data outside their record, also in ended applications, at one association or (with "") everywhere.
 * Personal texts are sealed, so erasing them means destroying their keys.  erasure_destroy() does that for the person,
 * their applications, and the reasons that they share with others, and deletes their documents.  It then submits an
 * order to the erasure machine at the end of this file.  That machine decides nothing: its commit makes the messages
 * to the applications, the documents, the reference service, and the courier durable. */
#include "erasure.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "documents.h"
#include "erasure_tier.h"
#include "record_collection.h"
#include "wf_current.h"

#include "endorse/v1/internal.pb-c.h"

/* The ID of an order that lists other people's applications, which the person may have declined to rate. */
#define AS_RATER "rater"
enum { RATED_IN_ORDER = 100 }; /* fit one message */

#define GROUPS "reason-groups"

struct erasure_state {
    int64_t count;
};

struct erasure_event {
    struct wf_event_meta meta;
    /* Borrowed for the step.  NULL if a single application is erased, and not a person. */
    const Endorse__V1__ErasureOrdered *order;
};

/* ---- finding and destroying ---- */

struct search {
    char *ending; /* of the person's rows in the list of applications */
    /* Maps an application's ID to whether its row names the person.  Rows of the first release say only "1". */
    GHashTable *rows;
};

/* Keeps a row that names the person, or that names no one and so could be theirs. */
static void take_row(void *context, struct wf_bytes id, struct wf_bytes owner_text)
{
    const struct search *search = context;
    size_t length = strlen(search->ending);
    bool is_named =
        owner_text.length >= length &&
        memcmp(owner_text.data + owner_text.length - length, search->ending, length) == 0;
    if (is_named || owner_text.length == 1)
        (void)g_hash_table_insert(search->rows, g_strndup((const char *)id.data, id.length),
                                  GINT_TO_POINTER(is_named));
}

/* Adds to `ids` the person's applications at the association, or at all if that is "".  Clears `*is_complete` if it
 * has to skip one of theirs that is too damaged to tell its association. */
static int find_applications(const struct intake *intake, const char *person,
                             const char *association, GPtrArray *ids, bool *is_complete,
                             struct wf_error *error)
{
    g_autofree char *ending = g_strconcat(" person/", person, NULL);
    g_autoptr(GHashTable) rows = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct search search = {ending, rows};
    GHashTableIter all;
    void *id = NULL, *is_named = NULL;
    if (wf_store_hashes(wf_worker_store(intake->worker), NULL, APPLICATION_INDEX, take_row, &search,
                        error))
        return -1;
    g_hash_table_iter_init(&all, rows);
    while (g_hash_table_iter_next(&all, &id, &is_named)) {
        struct wf_about about;
        if (erasure_find_owner(intake, "application", id, false, &about, error))
            return -1;
        if ((is_named || strcmp(about.person, person) == 0) &&
            (!association[0] || strcmp(about.association, association) == 0))
            g_ptr_array_add(ids, g_strdup(id));
        else if (is_named && !about.person[0])
            *is_complete = false;
    }
    return 0;
}

/* Destroys the key of an application's texts.  Also schedules another rewrite of the store's log, because the
 * reference service destroys its own key a little later. */
static int forget_application(struct intake *intake, const char *id, struct wf_error *error)
{
    struct wf_about about = {0};
    (void)g_strlcpy(about.application, id, sizeof about.application);
    erasure_rewrite_soon(intake);
    return wf_personal_forget(wf_worker_store(intake->worker), &about, error);
}

/* A row of GROUPS is "<association> <ID> <ID> ...", where the association may be empty. */
void erasure_list_group(struct wf_plan *plan, const char *group, const char *association,
                        const GPtrArray *ids)
{
    g_autoptr(GString) row = g_string_new(association);
    for (guint i = 0; i < ids->len; i++)
        g_string_append_printf(row, " %s", (const char *)ids->pdata[i]);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_HASH_PUT,
                                           .name = wf_bytes_of(GROUPS),
                                           .member = wf_bytes_of(group),
                                           .value = {(const uint8_t *)row->str, row->len}});
}

struct group_search {
    const char *person, *association;
    GPtrArray *applications, *groups;
};

static void take_group(void *context, struct wf_bytes group, struct wf_bytes row)
{
    const struct group_search *search = context;
    g_autofree char *text = g_strndup((const char *)row.data, row.length);
    g_auto(GStrv) words = g_strsplit(text, " ", 0);
    if (!words[0] ||
        (words[0][0] && search->association[0] && strcmp(words[0], search->association) != 0))
        return;
    bool is_theirs = false;
    for (char **id = words + 1; *id && !is_theirs; id++)
        is_theirs = strcmp(*id, search->person) == 0 ||
                    g_ptr_array_find_with_equal_func(search->applications, *id, g_str_equal, NULL);
    if (is_theirs)
        g_ptr_array_add(search->groups, g_strndup((const char *)group.data, group.length));
}

/* Destroys the secrets of shared reasons that concern the person.  Each is stored as if for an
 * application. */
static int forget_groups(struct intake *intake, struct group_search search, struct wf_error *error)
{
    g_autoptr(GPtrArray) groups = search.groups = g_ptr_array_new_with_free_func(g_free);
    if (wf_store_hashes(wf_worker_store(intake->worker), NULL, GROUPS, take_group, &search, error))
        return -1;
    for (guint i = 0; i < groups->len; i++) {
        if (forget_application(intake, groups->pdata[i], error))
            return -1;
    }
    return 0;
}

static int submit_order(struct intake *intake, const char *person, const GPtrArray *ids,
                        const GPtrArray *documents_at, const char *cause, struct wf_error *error)
{
    Endorse__V1__ErasureOrdered message = ENDORSE__V1__ERASURE_ORDERED__INIT;
    message.application_ids = (const char **)ids->pdata;
    message.n_application_ids = ids->len;
    message.documents_at = documents_at ? (const char **)documents_at->pdata : NULL;
    message.n_documents_at = documents_at ? documents_at->len : 0;
    bool is_taken = intake_submit(intake, WF_MESSAGE_ERASURE_ORDERED,
                                  wf_address_make(WF_INTAKE, erasure_machine.kind, person), cause,
                                  &message.base);
    return is_taken ? 0 : wf_fail(error, WF_AGAIN, "too many acts are waiting");
}

/* Finds the applications that the person declined to rate, and orders their reasons hidden.  The
 * record's links would miss ended applications and those that replaced the rater. */
static int submit_rater_orders(struct intake *intake, const char *person, const char *association,
                               struct wf_error *error)
{
    json_auto_t *declined = json_array();
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    if (read_files_declined(intake, person, association, declined, error))
        return -1;
    for (size_t i = 0; i < json_array_size(declined); i++) {
        g_ptr_array_add(ids, (char *)wf_text_in(json_array_get(declined, i), "application"));
        if (ids->len < RATED_IN_ORDER)
            continue;
        if (submit_order(intake, person, ids, NULL, AS_RATER, error))
            return -1;
        g_ptr_array_set_size(ids, 0);
    }
    return ids->len ? submit_order(intake, person, ids, NULL, AS_RATER, error) : 0;
}

/* Deletes the person's own documents, and lists the associations that have a record of any. */
static int delete_proof(struct intake *intake, const char *person, const char *association,
                        GPtrArray *documents_at, struct wf_error *error)
{
    const struct wf_policy_book *book = intake->policy.book;
    struct documents *documents = g_new(struct documents, 1);
    int result = 0;
    for (int32_t i = 0; i < (association[0] ? 1 : book->count); i++) {
        struct wf_documents_of of = {"", person,
                                     association[0] ? association : book->associations[i].id};
        char shelf[WF_DOCUMENT_HEX + 1];
        wf_documents_shelf(of, shelf);
        if (documents_delete(intake, of, error) ||
            wf_current_read(intake->worker, &documents_machine, shelf, documents, error))
            result = -1;
        else if (documents->count)
            g_ptr_array_add(documents_at, (char *)of.association);
    }
    g_free(documents);
    return result;
}

int erasure_destroy(struct intake *intake, const char *person, const char *association,
                    const char *cause, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    g_autoptr(GPtrArray) ids = g_ptr_array_new_with_free_func(g_free);
    struct wf_about about = {0};
    bool is_complete = true;
    (void)g_strlcpy(about.person, person, sizeof about.person);
    (void)g_strlcpy(about.association, association, sizeof about.association);
    if (wf_personal_forget(store, &about, error) ||
        find_applications(intake, person, association, ids, &is_complete, error) ||
        forget_groups(intake, (struct group_search){person, association, ids, NULL}, error))
        return -1;
    for (guint i = 0; i < ids->len; i++) {
        if (forget_application(intake, ids->pdata[i], error))
            return -1;
    }
    /* A file that cannot be deleted holds up nothing else, but the erasure is not complete without it. */
    g_autoptr(GPtrArray) documents_at = g_ptr_array_new();
    int deletion_failed = delete_proof(intake, person, association, documents_at, error);
    for (guint i = 0; i < ids->len; i++)
        deletion_failed |=
            documents_delete(intake, (struct wf_documents_of){ids->pdata[i], "", ""}, error);
    if (submit_order(intake, person, ids, documents_at, cause, error) ||
        submit_rater_orders(intake, person, association, error) || deletion_failed)
        return -1;
    return is_complete ? 0 : wf_fail(error, WF_AGAIN, "a damaged application waits for its repair");
}

int erasure_carry_out(struct intake *intake, const char *person, const char *association,
                      struct wf_error *error)
{
    struct wf_error cause = {0};
    if (erasure_destroy(intake, person, association, "erasure", error))
        return -1;
    if (wf_store_rewrite(wf_worker_store(intake->worker), wf_partition(person), &cause) == 0)
        return 0;
    /* Erasures that come together share the next rewrite.  Until one is complete, a restore would not repeat it. */
    intake->erasure->owes_rewrite |= cause.code == WF_AGAIN;
    return cause.code == WF_AGAIN ? 0 : wf_fail(error, cause.code, "%s", cause.text);
}

/* Destroys the key and files before the commit.  The message is resent until then, so it
 * retries. */
int erasure_destroy_application(void *service, const struct wf_event_meta *meta,
                                struct wf_bytes payload, struct wf_buffer *kept,
                                struct wf_error *error)
{
    wf_buffer_append(kept, payload.data, payload.length);
    if (forget_application(service, meta->self.id, error))
        return -1;
    return documents_delete(service, (struct wf_documents_of){meta->self.id, "", ""}, error);
}

/* ---- the machine ---- */

int erasure_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error)
{
    struct erasure_event *decoded = event;
    (void)service, (void)error;
    if (decoded->meta.message == WF_MESSAGE_ERASURE_ORDERED)
        decoded->order = (const Endorse__V1__ErasureOrdered *)payload;
    return 0;
}

static struct wf_verdict step(const void *policy, const void *before, const void *event,
                              wf_time now, void *after, void *effects)
{
    (void)policy, (void)event, (void)now, (void)effects;
    ((struct erasure_state *)after)->count = ((const struct erasure_state *)before)->count + 1;
    return wf_applied();
}

static void plan_as_rater(const struct erasure_event *erasure, struct wf_plan *plan)
{
    Endorse__V1__RaterAddressChanged gone = ENDORSE__V1__RATER_ADDRESS_CHANGED__INIT;
    gone.rater_id = erasure->meta.self.id;
    gone.erased = true;
    for (size_t i = 0; i < erasure->order->n_application_ids; i++)
        wf_plan_send(plan, WF_MESSAGE_RATER_ADDRESS_CHANGED, erasure->order->application_ids[i],
                     &gone.base);
}

/* Sends the messages of an erasure.  There are three cases:
 *   an order with the ID AS_RATER  tells the listed applications that their rater was erased
 *   no order                       erases the ratings and documents of the application with this aggregate's ID
 *   any other order                erases the person's documents and emails and their applications' ratings,
 *                                  and removes those applications unless the ID is ERASURE_BY_UPGRADE */
static int erasure_plan(void *service, const void *before, const void *event,
                        struct wf_verdict verdict, const void *after, const void *effects,
                        struct wf_plan *plan, struct wf_error *error)
{
    const struct erasure_event *erasure = event;
    Endorse__V1__Empty empty = ENDORSE__V1__EMPTY__INIT;
    Endorse__V1__ApplicationRemoval removal = ENDORSE__V1__APPLICATION_REMOVAL__INIT;
    (void)service, (void)before, (void)verdict, (void)after, (void)effects, (void)error;
    if (erasure->order && strcmp(erasure->meta.message_id, AS_RATER) == 0) {
        plan_as_rater(erasure, plan);
        return 0;
    }
    if (!erasure->order) {
        wf_plan_send(plan, WF_MESSAGE_RATINGS_ERASED, erasure->meta.self.id, &empty.base);
        documents_plan_erasure(plan, (struct wf_documents_of){erasure->meta.self.id, "", ""});
    }
    for (size_t i = 0; erasure->order && i < erasure->order->n_documents_at; i++)
        documents_plan_erasure(plan, (struct wf_documents_of){"", erasure->meta.self.id,
                                                              erasure->order->documents_at[i]});
    for (size_t i = 0; erasure->order && i < erasure->order->n_application_ids; i++) {
        wf_plan_send(plan, WF_MESSAGE_RATINGS_ERASED, erasure->order->application_ids[i],
                     &empty.base);
        if (strcmp(erasure->meta.message_id, ERASURE_BY_UPGRADE) != 0)
            wf_plan_send(plan, WF_MESSAGE_APPLICATION_REMOVAL, erasure->order->application_ids[i],
                         &removal.base);
    }
    if (erasure->order)
        wf_plan_send(plan, WF_MESSAGE_MAILS_ERASED, "all", &empty.base);
    return 0;
}

static const struct record_member head[] = {RECORD(1, LONG, erasure_state, count)};

static void write_state(const void *state, struct wf_fields *fields)
{
    record_write_field(RECORD_TABLE(head), "head", state, fields);
}

static int read_state(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    const struct wf_field *field = wf_fields_find(fields, "head");
    return field ? record_read(RECORD_TABLE(head), field->value, state, error) : 0;
}

static bool is_valid(const void *state, const char **broken)
{
    *broken = "the count is not negative";
    return ((const struct erasure_state *)state)->count >= 0;
}

const struct wf_machine erasure_machine = {
    .kind = "erasure",
    .discreet = true,
    .state_size = sizeof(struct erasure_state),
    .event_size = sizeof(struct erasure_event),
    .step = step,
    .next_deadline = intake_no_deadline,
    .is_valid = is_valid,
    .read = read_state,
    .write = write_state,
    .plan = erasure_plan,
};
