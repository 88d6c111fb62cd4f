/* Matches the rows of a list with people on record.  Names are compared as digests, salted for this run, so
 * no name leaves intake. */
#include "import_send.h"

#include "wf_people.h"
#include "wf_people_match.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

enum { NUMBERS_AT_ONCE = 40 };

struct known {
    char id[WF_ID_MAX + 1];
    uint8_t email[WF_PEOPLE_DIGEST];
    bool has_email;
};
struct finding {
    uint8_t salt[16];
    GArray *people;      /* struct known */
    GHashTable *by_name; /* digest as text -> GArray of places; ends with `people` */
    GHashTable *ids;     /* of all people that are there */
};

static char *text_of(const uint8_t *digest)
{
    return g_base64_encode(digest, WF_PEOPLE_DIGEST);
}

static void take_page(struct finding *finding, const Endorse__V1__PeopleFound *page)
{
    for (size_t i = 0; i < page->n_people; i++) {
        const Endorse__V1__PersonDigest *person = page->people[i];
        struct known known = {.has_email = person->email.len == WF_PEOPLE_DIGEST};
        (void)snprintf(known.id, sizeof known.id, "%s", person->person_id);
        if (known.has_email)
            memcpy(known.email, person->email.data, WF_PEOPLE_DIGEST);
        g_array_append_val(finding->people, known);
        (void)g_hash_table_add(finding->ids, g_strdup(known.id));
        if (person->name.len == WF_PEOPLE_DIGEST)
            (void)g_hash_table_insert(finding->by_name, text_of(person->name.data),
                                      GSIZE_TO_POINTER(finding->people->len));
    }
}

static int ask_partition(struct ctl *ctl, struct finding *finding, unsigned partition,
                         struct wf_error *error)
{
    char after[WF_ID_MAX + 1] = "";
    for (bool more = true; more;) {
        Endorse__V1__PeopleAsked question = ENDORSE__V1__PEOPLE_ASKED__INIT;
        struct ctl_answer answer;
        question.salt = (ProtobufCBinaryData){sizeof finding->salt, finding->salt};
        question.partition = partition;
        question.after = after;
        if (ctl_ask(ctl, WF_MESSAGE_PEOPLE_ASKED, "intake", partition, NULL, &question.base,
                    &answer, error))
            return -1;
        const Endorse__V1__PeopleFound *page =
            ctl_unpack(ctl, &answer, &endorse__v1__people_found__descriptor, NULL);
        if (!page)
            return wf_fail(error, WF_AGAIN, "Cannot check who is already on record. %s",
                           answer.text);
        take_page(finding, page);
        more = page->more && page->n_people > 0;
        if (more)
            (void)snprintf(after, sizeof after, "%s", page->people[page->n_people - 1]->person_id);
    }
    return 0;
}

/* Finds a person with this name; *same_address says whether their email address matches too. */
static const struct known *find_known(const struct finding *finding, const struct import_row *row,
                                      bool *same_address)
{
    uint8_t name[WF_PEOPLE_DIGEST], email[WF_PEOPLE_DIGEST];
    wf_people_digest(finding->salt, row->name, name);
    wf_people_digest(finding->salt, row->email, email);
    char *text = text_of(name);
    size_t place = GPOINTER_TO_SIZE(g_hash_table_lookup(finding->by_name, text));
    g_free(text);
    if (!place)
        return NULL;
    const struct known *known = &g_array_index(finding->people, struct known, place - 1);
    *same_address =
        *row->email && known->has_email && memcmp(known->email, email, sizeof email) == 0;
    return known;
}

static void own_id(const struct import_key *key, const char *association,
                   const struct import_row *row, char id[static WF_ID_MAX + 1])
{
    struct wf_buffer text = {0};
    char name[300], email[300];
    import_plain(row->name, name, sizeof name);
    import_plain(row->email, email, sizeof email);
    wf_buffer_format(&text, "%s\n%s\n%s", association, email, name);
    import_key_name(key, "e-", wf_buffer_bytes(&text), 10, id, WF_ID_MAX + 1);
    wf_buffer_fini(&text);
}

/* ---- the numbers on the list ---- */

static const char *if_clean(const char *text, size_t most)
{
    return wf_text_is_clean(text, strlen(text), most) ? text : "";
}

/* Appends, for some rows, the ID that intake gives to their number at this association, or "". */
static int ask_numbers(struct ctl *ctl, const char *association, const struct import_list *list,
                       json_t *ids, struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct ctl_answer answer;
    json_t *rows = json_array();
    size_t from = json_array_size(ids), until = MIN(from + NUMBERS_AT_ONCE, list->rows->len);
    for (size_t i = from; i < until; i++) {
        const struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        (void)json_array_append_new(rows, json_pack("{s:s s:s s:s}", "id",
                                                    if_clean(row->given_id, WF_ID_MAX), "name",
                                                    if_clean(row->name, WF_NAME_MAX), "email",
                                                    if_clean(row->email, WF_EMAIL_MAX)));
    }
    json_auto_t *asked = json_pack("{s:o}", "rows", rows);
    g_autofree char *text = json_dumps(asked, JSON_COMPACT);
    question.association = (char *)(uintptr_t)association;
    question.json = text;
    if (ctl_ask(ctl, WF_MESSAGE_NUMBERS_ASKED, "intake", 0, NULL, &question.base, &answer, error))
        return -1;
    json_auto_t *found =
        json_loadb((const char *)answer.payload.data, answer.payload.length, 0, NULL);
    (void)json_array_extend(ids, json_object_get(found, "ids"));
    return json_array_size(ids) == until
               ? 0
               : wf_fail(error, WF_AGAIN, "Cannot check whose the numbers on the list are. %s",
                         answer.text);
}

/* ---- whose row it is ---- */

static void decide(const struct finding *finding, const struct import_key *key,
                   const char *association, const struct import_answers *answers,
                   struct import_list *list, struct import_row *row, const char *numbered)
{
    char derived[WF_ID_MAX + 1];
    const char *answer = import_person_answer(answers, row);
    struct import_match match = {.id = numbered && *numbered ? numbered : derived,
                                 .has_name = true};
    own_id(key, association, row, derived);
    const struct known *known = find_known(finding, row, &match.has_email);
    match.similar = known ? known->id : NULL;
    match.is_there = g_hash_table_contains(finding->ids, match.id);
    match.is_answer_there = answer && g_hash_table_contains(finding->ids, answer);
    import_person_decide(list, row, answers, &match);
}

int import_people_find(struct ctl *ctl, const struct import_key *key, const char *association,
                       const struct import_answers *answers, struct import_list *list,
                       struct wf_error *error)
{
    struct finding finding = {.people = g_array_new(FALSE, FALSE, sizeof(struct known)),
                              .by_name =
                                  g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
                              .ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    json_auto_t *numbered = json_array();
    int result = 0;
    randombytes_buf(finding.salt, sizeof finding.salt);
    for (unsigned partition = 0; partition < WF_PARTITIONS && !result; partition++)
        result = ask_partition(ctl, &finding, partition, error);
    while (!result && list->columns[IMPORT_ID] >= 0 && json_array_size(numbered) < list->rows->len)
        result = ask_numbers(ctl, association, list, numbered, error);
    for (guint i = 0; i < list->rows->len && !result; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        if (!row->is_left_out)
            decide(&finding, key, association, answers, list, row,
                   json_string_value(json_array_get(numbered, i)));
    }
    g_hash_table_destroy(finding.by_name);
    g_hash_table_destroy(finding.ids);
    (void)g_array_free(finding.people, TRUE);
    return result;
}
