/* Answers what the workspace and the terminal ask about a staff member's own records.  Staff may be applicants or
 * endorsed themselves, and are kept off their own cases.  A record is theirs (OWN_TIED) by an explicit tie or by its
 * email address.  A record with their name (OWN_NAMESAKE) is closed to them too, until they have denied that it is
 * theirs and someone else has confirmed that.  Each view's comment gives its name, its arguments, and its answer. */
#include "own_witness.h"

#include "person_directory.h"
#include "wf_format_text.h"
#include "wf_views.h"

#include "endorse/v1/staff.pb-c.h"

#include "own_gate_texts.def"

enum { ROWS_MAX = 100 };

struct asking {
    struct own own;
    const Endorse__V1__StaffQuestion *question;
    bool is_owner, is_terminal;
};

/* Enough for people to know their own address, and too little to write to a namesake. */
static json_t *address_hint(const char *email)
{
    const char *at = strchr(email, '@');
    return at ? json_sprintf("%.*s…@%.*s…", (int)(g_utf8_next_char(email) - email), email,
                             (int)(g_utf8_next_char(at + 1) - at - 1), at + 1)
              : NULL;
}

/* Adds who can confirm that a namesake's record is not the member's: colleagues, or operations. */
static void add_whom_to_ask(const struct own *own, json_t *row, const char *person)
{
    g_autoptr(GPtrArray) confirmers = own_confirmers(own, person);
    g_autoptr(GList) members = g_hash_table_get_values(own->members);
    json_t *names = json_array();
    for (guint i = 0; i < confirmers->len; i++)
        wf_append(names,
                  json_string(((const struct account_member *)confirmers->pdata[i])->card.name));
    for (const GList *at = members; at && !confirmers->len; at = at->next) {
        const struct account_member *member = at->data;
        if (member != own->member && account_roles_at(&member->state, STAFF_OPS) & STAFF_OPERATIONS)
            wf_append(names, json_string(member->card.name));
    }
    wf_put_flag(row, "isAlone", !confirmers->len);
    wf_put(row, "ask", names);
}

/* Adds the row of one record; `how` says how it relates to the member.  A record that only other associations have
 * is listed just for the owner and the terminal.  A tie can name any ID, so the name is added only if the asker may
 * see people anyway, or if it is like the member's. */
static void add_row(const struct asking *asking, json_t *rows, const char *id, const char *how)
{
    const struct own *own = &asking->own;
    const struct person_entry *entry =
        person_directory_get(own->intake, person_directory_continued(own->intake, id));
    bool is_here = own_sees(own, entry);
    if (json_array_size(rows) == ROWS_MAX ||
        (!is_here && entry->associations[0] && !asking->is_owner && !asking->is_terminal))
        return;
    json_t *row = json_pack("{s:s s:s s:b}", "id", id, "how", how, "isHere", is_here);
    enum own_kind kind = own_person(own, id);
    wf_put(row, "continues", json_string(entry->id));
    if (kind == OWN_TIED || kind == OWN_NAMESAKE)
        wf_put(row, "refusal", json_string(kind == OWN_TIED ? TEXT_OWN_CASE : TEXT_OWN_NAME));
    if (own_is_denied(own, id))
        add_whom_to_ask(own, row, entry->id);
    bool sees_people = asking->question->role & (STAFF_COORDINATOR | STAFF_AUDITOR) && !own->served;
    if (is_here && (sees_people || wf_names_are_alike(own->member->card.name, entry->name) ||
                    wf_names_are_alike(own->member->invited_name, entry->name))) {
        wf_put(row, "name", json_string(entry->name));
        wf_put(row, "address", address_hint(entry->email));
    }
    wf_append(rows, row);
}

static void add_namesakes(const struct asking *asking, json_t *rows)
{
    const struct own *own = &asking->own;
    g_autoptr(GPtrArray) entries = g_ptr_array_new();
    GHashTableIter all;
    void *item = NULL;
    g_hash_table_iter_init(&all, own->alike);
    while (g_hash_table_iter_next(&all, &item, NULL)) {
        const struct person_entry *entry = item;
        if (!entry->joined[0] && own_person(own, entry->id) == OWN_NAMESAKE)
            g_ptr_array_add(entries, item);
    }
    g_ptr_array_sort(entries, person_entry_order);
    for (guint i = 0; i < entries->len; i++) {
        const char *id = ((const struct person_entry *)entries->pdata[i])->id;
        add_row(asking, rows, id, own_is_denied(own, id) ? "denied" : "namesake");
    }
}

static void add_questions(const struct own *own, const struct account_member *member, json_t *rows)
{
    for (int32_t i = 0; i < member->state.tie_count && json_array_size(rows) < ROWS_MAX; i++) {
        const struct account_tie *tie = &member->state.ties[i];
        const struct person_entry *entry = person_directory_get(own->intake, tie->person);
        if (tie->kind == ACCOUNT_DENIED && own_sees(own, entry) &&
            own_may_confirm(own, member, tie->person))
            wf_append(rows, json_pack("{s:s s:s s:s s:s s:s}", "account", member->card.id,
                                      "colleague", member->card.name, "email", member->card.email,
                                      "id", entry->id, "name", entry->name));
    }
}

/* Colleagues' statements that a namesake's record is not theirs, which this member can confirm. */
static json_t *questions_for(const struct own *own)
{
    g_autoptr(GList) ids = g_list_sort(g_hash_table_get_keys(own->members), (GCompareFunc)strcmp);
    json_t *rows = json_array();
    for (const GList *id = ids; id; id = id->next)
        add_questions(own, g_hash_table_lookup(own->members, id->data), rows);
    return rows;
}

static json_t *ids_here(const struct own *own, GHashTable *set)
{
    json_t *ids = json_array();
    g_autoptr(GList) sorted = g_list_sort(g_hash_table_get_keys(set), (GCompareFunc)strcmp);
    for (const GList *id = sorted; id; id = id->next) {
        if (own_sees(own, person_directory_get(own->intake, id->data)) &&
            (set == own->tied || !g_hash_table_contains(own->tied, id->data)))
            wf_append(ids, json_string(id->data));
    }
    return ids;
}

/* "records": {records: [{id, how, isHere, continues, refusal?, name?, address?, ask?, isAlone?}], cases, hasColleague,
 * toConfirm: [{account, colleague, email, id, name}]}.  `cases` are the IDs of the member's own records here, or of those
 * for which they stand in.  Only the member gets `toConfirm`. */
static json_t *view_records(void *context, const json_t *asked, struct wf_error *error)
{
    struct asking *asking = context;
    struct own *own = &asking->own;
    const struct account_state *account = &own->member->state;
    g_autoptr(GPtrArray) tied = own_ties(own->intake, own->member);
    json_t *rows = json_array();
    (void)asked, (void)error;
    for (guint i = 0; i < tied->len; i++)
        add_row(asking, rows, tied->pdata[i],
                account_tie_of(account, tied->pdata[i]) == ACCOUNT_TIED ? "tied" : "address");
    own_find_namesakes(own);
    add_namesakes(asking, rows);
    FOR_EACH (tie, ties, account) {
        enum own_kind kind = own_person(own, tie->person);
        if (kind != OWN_TIED && kind != OWN_NAMESAKE)
            add_row(asking, rows, tie->person, tie->kind == ACCOUNT_DENIED ? "denied" : "untied");
    }
    return json_pack("{s:o s:o s:b s:o}", "records", rows, "cases",
                     ids_here(own, own->served ? own->served : own->tied), "hasColleague",
                     own_has_colleague(own), "toConfirm",
                     asking->is_owner ? questions_for(own) : json_array());
}

/* "addressed" {email}: {ids} of the records here that have or had it */
static json_t *view_addressed(void *context, const json_t *asked, struct wf_error *error)
{
    const struct own *own = &((const struct asking *)context)->own;
    g_autoptr(GHashTable) found = g_hash_table_new(g_str_hash, g_str_equal);
    json_t *ids = json_array();
    (void)error;
    for (const GSList *at = person_directory_ever_at(own->intake, wf_text_in(asked, "email")); at;
         at = at->next) {
        const char *id =
            person_directory_continued(own->intake, ((const struct person_entry *)at->data)->id);
        if (own_sees(own, person_directory_get(own->intake, id)) &&
            g_hash_table_add(found, (char *)id))
            wf_append(ids, json_string(id));
    }
    return json_pack("{s:o}", "ids", ids);
}

/* "conflict" {people, file}: {isInvolved} if the member is one of the people or has a part in the file, {isNamed} if
 * a namesake has a part in the file, and the ID of a {namesake} among the people, if there is one. */
static json_t *view_conflict(void *context, const json_t *asked, struct wf_error *error)
{
    const struct own *own = &((const struct asking *)context)->own;
    const json_t *people = json_object_get(asked, "people");
    const char *namesake = NULL;
    enum own_kind part = OWN_OTHER;
    const char *file = wf_text_in(asked, "file");
    if (wf_id_is_valid(file) && own_has_stored_part(own, file, &part, error))
        return NULL;
    bool is_involved = part == OWN_TIED;
    for (size_t i = 0; i < json_array_size(people); i++) {
        const char *person = json_string_value(json_array_get(people, i));
        const char *id = person_directory_continued(own->intake, person ? person : "");
        is_involved |= g_hash_table_contains(own->tied, id);
        if (account_tie_of(&own->member->state, id) != ACCOUNT_UNTIED &&
            own_has_name(own, person_directory_get(own->intake, id)->name))
            namesake = person;
    }
    return json_pack("{s:b s:b s:s*}", "isInvolved", is_involved, "isNamed", part == OWN_NAMESAKE,
                     "namesake", namesake);
}

/* "entering" {rows: [{id, name, email}]}: {ID: {reason, text?}} for each row that would become the member's own
 * record or a namesake's once it is entered.  The gate cannot tell that beforehand, since it knows a record only
 * once that has their address, or has their name and is on the association's list. */
static json_t *view_entering(void *context, const json_t *asked, struct wf_error *error)
{
    const struct own *own = &((const struct asking *)context)->own;
    const json_t *rows = json_object_get(asked, "rows");
    json_t *found = json_object();
    (void)error;
    FOR_EACH_IN (row, rows) {
        const char *id = wf_text_in(row, "id"), *email = wf_text_in(row, "email");
        enum account_tie_kind tie = account_tie_of(&own->member->state, id);
        if (own_has_address(own, email) && tie != ACCOUNT_UNTIED)
            wf_put(found, id,
                   json_pack("{s:s s:s}", "reason", STAFF_OWN_CASE, "text", TEXT_OWN_CASE));
        else if (tie != ACCOUNT_UNTIED && own_has_name(own, wf_text_in(row, "name")) &&
                 own_person(own, id) == OWN_OTHER)
            wf_put(found, id, json_pack("{s:s}", "reason", STAFF_OWN_NAME));
    }
    return found;
}

int own_answer(struct intake *intake, const ProtobufCMessage *payload, const char *account,
               struct wf_buffer *reply, struct wf_error *error)
{
    static const struct wf_view_handler views[] = {{WF_VIEW_ACCOUNT_RECORDS, view_records},
                                                   {WF_VIEW_ACCOUNT_ADDRESSED, view_addressed},
                                                   {WF_VIEW_ACCOUNT_CONFLICT, view_conflict},
                                                   {WF_VIEW_ACCOUNT_ENTERING, view_entering},
                                                   {0}};
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    struct asking asking = {.question = question,
                            .is_owner = strcmp(question->account, account) == 0,
                            .is_terminal = !question->account[0]};
    int result = own_open(&asking.own, intake, account, question->association, error);
    if (result == 0)
        result = wf_view_answer(views, &asking, question, reply, error);
    own_close(&asking.own);
    return result;
}
