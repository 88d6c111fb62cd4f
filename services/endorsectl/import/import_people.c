/* Matches the rows of a list with people on record.  Names are compared as digests, salted for this run, so
 * no name leaves intake. */
#include "import_send.h"

#include "ctl_rows.h"
#include "wf_people.h"
#include "wf_people_match.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "import_row_texts.def"
#include "import_texts.def"

enum { NUMBERS_AT_ONCE = 40, PEOPLE_AT_ONCE = 100 };

struct known {
    char id[WF_ID_MAX + 1];
    uint8_t name[WF_PEOPLE_DIGEST], email[WF_PEOPLE_DIGEST]; /* zero: unknown */
};
struct finding {
    uint8_t salt[16];
    GArray *people; /* struct known */
    GHashTable
        *by_text;    /* a digest of a name or an address, as text -> GArray of places in `people` */
    json_t *whose;   /* by ID: what intake says of it (person_numbers.h) */
    GHashTable *ids; /* of all people that are there */
};

static char *text_of(const uint8_t *digest)
{
    return g_base64_encode(digest, WF_PEOPLE_DIGEST);
}

static void take_digest(struct finding *finding, ProtobufCBinaryData digest, uint8_t *kept)
{
    if (digest.len != WF_PEOPLE_DIGEST)
        return;
    g_autofree char *text = text_of(digest.data);
    GArray *places = g_hash_table_lookup(finding->by_text, text);
    if (!places) {
        places = g_array_new(FALSE, FALSE, sizeof(guint));
        (void)g_hash_table_insert(finding->by_text, g_strdup(text), places);
    }
    g_array_append_val(places, finding->people->len);
    memcpy(kept, digest.data, WF_PEOPLE_DIGEST);
}

static void take_page(struct finding *finding, const Endorse__V1__PeopleFound *page)
{
    for (size_t i = 0; i < page->n_people; i++) {
        struct known known = {0};
        (void)snprintf(known.id, sizeof known.id, "%s", page->people[i]->person_id);
        take_digest(finding, page->people[i]->name, known.name);
        take_digest(finding, page->people[i]->email, known.email);
        g_array_append_val(finding->people, known);
        (void)g_hash_table_add(finding->ids, g_strdup(known.id));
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

/* An array of struct import_match, one for each person with the row's name or address. */
static GArray *find_similar(const struct finding *finding, const struct import_row *row)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(struct import_match));
    uint8_t digests[2][WF_PEOPLE_DIGEST];
    wf_people_digest(finding->salt, row->name, digests[0]);
    wf_people_digest(finding->salt, row->email, digests[1]);
    for (size_t k = 0; k < (*row->email ? 2 : 1); k++) {
        g_autofree char *text = text_of(digests[k]);
        const GArray *places = g_hash_table_lookup(finding->by_text, text);
        for (guint i = 0; places && i < places->len; i++) {
            const struct known *known =
                &g_array_index(finding->people, struct known, g_array_index(places, guint, i));
            struct import_match match = {
                .similar = known->id,
                .has_name = memcmp(known->name, digests[0], WF_PEOPLE_DIGEST) == 0,
                .has_email =
                    *row->email && memcmp(known->email, digests[1], WF_PEOPLE_DIGEST) == 0};
            g_array_append_val(all, match);
        }
    }
    return all;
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

/* Takes `asked`.  Returns a new object, or NULL. */
static json_t *ask_intake(struct ctl *ctl, const char *association, json_t *asked,
                          struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    struct ctl_answer answer;
    g_autofree char *text = json_dumps(asked, JSON_COMPACT);
    json_decref(asked);
    question.association = (char *)(uintptr_t)association;
    question.json = text;
    if (ctl_ask(ctl, WF_MESSAGE_NUMBERS_ASKED, "intake", 0, NULL, &question.base, &answer, error))
        return NULL;
    json_t *found = json_loadb((const char *)answer.payload.data, answer.payload.length, 0, NULL);
    if (json_object_get(found, "whose"))
        return found;
    json_decref(found);
    (void)wf_fail(error, WF_AGAIN, "Cannot check whose the people on the list are. %s",
                  answer.text);
    return NULL;
}

/* Appends, for some rows, the ID that intake gives to their number at this association, or "". */
static int ask_numbers(struct ctl *ctl, const char *association, const struct import_list *list,
                       json_t *ids, struct wf_error *error)
{
    json_t *rows = json_array();
    size_t from = json_array_size(ids), until = MIN(from + NUMBERS_AT_ONCE, list->rows->len);
    for (size_t i = from; i < until; i++) {
        const struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        (void)json_array_append_new(rows, json_pack("{s:s s:s s:s}", "id",
                                                    if_clean(row->given_id, WF_ID_MAX), "name",
                                                    if_clean(row->name, WF_NAME_MAX), "email",
                                                    if_clean(row->email, WF_EMAIL_MAX)));
    }
    json_auto_t *found = ask_intake(ctl, association, json_pack("{s:o}", "rows", rows), error);
    return json_array_extend(ids, json_object_get(found, "ids"));
}

/* ---- whose row it is ---- */

/* Notes each ID that the row may get. */
static void list_candidates(const struct finding *finding, const struct import_row *row,
                            const char *answer, json_t *ids)
{
    g_autoptr(GArray) similar = find_similar(finding, row);
    (void)json_array_append_new(ids, json_string(row->id));
    if (answer && wf_id_is_valid(answer))
        (void)json_array_append_new(ids, json_string(answer));
    for (guint i = 0; i < similar->len; i++) {
        const char *id = g_array_index(similar, struct import_match, i).similar;
        if (json_object_get(finding->whose, id))
            continue;
        wf_put(finding->whose, id, json_null());
        (void)json_array_append_new(ids, json_string(id));
    }
}

static int ask_whose(struct ctl *ctl, const char *association, const json_t *ids, json_t *whose,
                     struct wf_error *error)
{
    for (size_t from = 0; from < json_array_size(ids); from += PEOPLE_AT_ONCE) {
        json_t *some = json_array();
        for (size_t i = from; i < MIN(from + PEOPLE_AT_ONCE, json_array_size(ids)); i++)
            (void)json_array_append(some, json_array_get(ids, i));
        json_auto_t *found =
            ask_intake(ctl, association, json_pack("{s:o}", "people", some), error);
        if (json_object_update(whose, json_object_get(found, "whose")))
            return -1;
    }
    return 0;
}

/* NULL for one of the association's own. */
static const char *whose_is(const json_t *person)
{
    if (wf_flag_in(person, "isOwn"))
        return NULL;
    return wf_text_in(person, "others")[0] ? wf_text_in(person, "others") : TEXT_NO_ONES;
}

/* The association's own people go before all strangers, and a stranger's address alone is no reason to ask.  0: not offered. */
static int rank_of(const struct import_match *match, const json_t *person)
{
    enum { LISTED = 1, NAMED = 2, ADDRESSED = 4, OWN = 8 };
    if (wf_flag_in(person, "isErased") || wf_flag_in(person, "isJoined") ||
        (whose_is(person) && !match->has_name))
        return 0;
    return OWN * wf_flag_in(person, "isOwn") + ADDRESSED * match->has_email +
           NAMED * match->has_name + LISTED * wf_flag_in(person, "isListed");
}

static struct import_match closest(const struct finding *finding, const struct import_row *row)
{
    g_autoptr(GArray) similar = find_similar(finding, row);
    struct import_match best = {0};
    int best_rank = 0;
    for (guint i = 0; i < similar->len; i++) {
        const struct import_match *match = &g_array_index(similar, struct import_match, i);
        const json_t *person = json_object_get(finding->whose, match->similar);
        if (rank_of(match, person) <= best_rank)
            continue;
        best_rank = rank_of(match, person);
        best = *match;
        best.whose = whose_is(person);
    }
    return best;
}

static void decide(const struct finding *finding, const struct import_answers *answers,
                   struct import_list *list, struct import_row *row)
{
    const char *answer = import_person_answer(answers, row);
    g_autofree char *id = g_strdup(row->id);
    struct import_match match = closest(finding, row);
    match.id = id;
    match.is_there = g_hash_table_contains(finding->ids, id);
    match.is_answer_there = answer && g_hash_table_contains(finding->ids, answer);
    import_person_decide(list, row, answers, &match);
    const json_t *person = json_object_get(finding->whose, row->id);
    if (!wf_text_is_clean(row->name, strlen(row->name), WF_NAME_MAX))
        import_leave_out(row, TEXT_OUT_BAD_NAME);
    if (wf_flag_in(person, "isErased"))
        import_leave_out(row, TEXT_OUT_ERASED);
    if (match.is_answer_there && whose_is(person))
        row->note =
            import_say(list, TEXT_TAKES_STRANGER, {"id", row->id}, {"whose", whose_is(person)});
    /* Only the portal that entered a rater changes their name and address. */
    row->is_known |=
        row->is_there && wf_flag_in(person, "isOwn") && !wf_flag_in(person, "isListed");
}

int import_people_find(struct ctl *ctl, const struct import_key *key, const char *association,
                       const struct import_answers *answers, struct import_list *list,
                       struct wf_error *error)
{
    struct finding finding = {.people = g_array_new(FALSE, FALSE, sizeof(struct known)),
                              .by_text = g_hash_table_new_full(g_str_hash, g_str_equal, g_free,
                                                               (GDestroyNotify)g_array_unref),
                              .whose = json_object(),
                              .ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL)};
    json_auto_t *numbered = json_array(), *candidates = json_array();
    int result = 0;
    randombytes_buf(finding.salt, sizeof finding.salt);
    for (unsigned partition = 0; partition < WF_PARTITIONS && !result; partition++)
        result = ask_partition(ctl, &finding, partition, error);
    while (!result && list->columns[IMPORT_ID] >= 0 && json_array_size(numbered) < list->rows->len)
        result = ask_numbers(ctl, association, list, numbered, error);
    for (guint i = 0; i < list->rows->len && !result; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        const char *id = json_string_value(json_array_get(numbered, i));
        if (row->is_left_out)
            continue;
        if (id && *id)
            (void)g_strlcpy(row->id, id, sizeof row->id);
        else
            own_id(key, association, row, row->id);
        list_candidates(&finding, row, import_person_answer(answers, row), candidates);
    }
    result = result ? result : ask_whose(ctl, association, candidates, finding.whose, error);
    for (guint i = 0; i < list->rows->len && !result; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        if (!row->is_left_out)
            decide(&finding, answers, list, row);
    }
    json_decref(finding.whose);
    g_hash_table_destroy(finding.by_text);
    g_hash_table_destroy(finding.ids);
    (void)g_array_free(finding.people, TRUE);
    return result;
}
