#include "person_find.h"

#include "intake_service.h"
#include "wf_arena.h"
#include "wf_people.h"
#include "wf_people_match.h"

#include "endorse/v1/internal.pb-c.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { FIND_PAGE = 200 };

/* One page of the index "people": the first IDs after `after`. */
struct found {
    const char *after;
    struct wf_person_card *cards; /* sorted by id */
    size_t count;
    bool more;
};

static int by_id(const void *left, const void *right)
{
    return strcmp(((const struct wf_person_card *)left)->id,
                  ((const struct wf_person_card *)right)->id);
}

static void take(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct found *found = context;
    struct wf_person_card card = {0};
    (void)value;
    if (member.length > WF_ID_MAX)
        return; /* we never write such a row */
    memcpy(card.id, member.data, member.length);
    if (strcmp(card.id, found->after) <= 0)
        return;
    for (size_t i = 0; i < found->count; i++) {
        if (strcmp(found->cards[i].id, card.id) == 0)
            return; /* given twice */
    }
    if (found->count == FIND_PAGE) {
        found->more = true;
        if (by_id(&card, &found->cards[FIND_PAGE - 1]) > 0)
            return;
        found->count--;
    }
    size_t place = found->count++;
    for (; place > 0 && by_id(&card, &found->cards[place - 1]) < 0; place--)
        found->cards[place] = found->cards[place - 1];
    found->cards[place] = card;
}

static ProtobufCBinaryData digest_of(const uint8_t *salt, const char *text, uint8_t *digest)
{
    if (!text[0])
        return (ProtobufCBinaryData){0};
    wf_people_digest(salt, text, digest);
    return (ProtobufCBinaryData){.data = digest, .len = WF_PEOPLE_DIGEST};
}

static void write_reply(const struct found *found, const uint8_t *salt, struct wf_buffer *reply)
{
    static Endorse__V1__PersonDigest rows[FIND_PAGE];
    static uint8_t digests[FIND_PAGE][2][WF_PEOPLE_DIGEST];
    Endorse__V1__PersonDigest *list[FIND_PAGE];
    Endorse__V1__PeopleFound message = ENDORSE__V1__PEOPLE_FOUND__INIT;
    for (size_t i = 0; i < found->count; i++) {
        endorse__v1__person_digest__init(&rows[i]);
        rows[i].person_id = found->cards[i].id;
        rows[i].name = digest_of(salt, found->cards[i].name, digests[i][0]);
        rows[i].email = digest_of(salt, found->cards[i].email, digests[i][1]);
        list[i] = &rows[i];
    }
    message.people = list;
    message.n_people = found->count;
    message.more = found->more;
    wf_pack(&message.base, reply);
}

int person_find_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    const struct intake *intake = service;
    const Endorse__V1__PeopleAsked *asked = (const Endorse__V1__PeopleAsked *)payload;
    struct found found = {.after = asked->after};
    (void)id;
    (void)state;
    if (asked->salt.len != WF_PEOPLE_SALT || asked->partition >= WF_PARTITIONS)
        return wf_fail(error, WF_INVALID, "a question needs a salt of 16 bytes and a partition");
    found.cards = calloc(FIND_PAGE, sizeof *found.cards);
    WF_ASSERT(found.cards);
    struct wf_store *store = wf_worker_store(worker);
    int result = wf_store_hash(store, asked->partition, "people", take, &found, error);
    if (!result)
        result = wf_people_read(store, intake->person_key, found.cards, found.count, error);
    if (!result)
        write_reply(&found, asked->salt.data, reply);
    explicit_bzero(found.cards, FIND_PAGE * sizeof *found.cards);
    free(found.cards);
    return result;
}
