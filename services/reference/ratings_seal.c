/* Seals what raters write, and finds and opens it again. Each application has its own random key, which is stored
 * sealed under the service's answers-key. Destroying that key erases all of the application's ratings, also in the
 * journal. ratings_seal(), at the end, runs before a rater's act is stored: it checks the link's token, and replaces
 * the payload with a RatingKept, which has the sealed words and no token. Such a sealed response is called a paper. A
 * draft is read from an index, and a final answer from its line of the journal. */
#include "ratings_service.h"

#include "wf_link.h"
#include "wf_named_field.h"
#include "wf_seal.h"
#include "wf_wipe.h"

#include <stdio.h>
#include <string.h>

enum { KEY_SIZE = 32, LABEL_MAX = WF_ID_MAX + 24 };

int ratings_link_gone(struct wf_error *error)
{
    return wf_fail(error, WF_NOT_FOUND, "This link is no longer valid.");
}

/* ---- the application's key ---- */

/* Reads the application's key and unwraps it.  If none is stored, the wrapped key `fresh` is stored and used; with
 * an empty `fresh`, that case is WF_NOT_FOUND. */
static int open_key(struct ratings_service *service, const char *application, struct wf_bytes fresh,
                    uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    char name[LABEL_MAX], label[LABEL_MAX];
    struct wf_buffer wrapped = {0}, opened = {0};
    (void)snprintf(name, sizeof name, "ratings:%s", application);
    (void)snprintf(label, sizeof label, "%s/key", application);
    int result =
        wf_store_secret(service->store, wf_partition(application), name, fresh, &wrapped, error);
    if (!result && (!wf_unseal(service->answers_key, label, wf_buffer_bytes(&wrapped), &opened) ||
                    opened.length != KEY_SIZE))
        result =
            wf_fail(error, WF_BROKEN, "the key of the ratings of %s does not open with answers-key",
                    application);
    if (!result)
        memcpy(key, opened.data, KEY_SIZE);
    wf_buffer_wipe(&opened);
    wf_buffer_fini(&wrapped);
    return result;
}

/* Names the marker that stays where a key was destroyed, so an erasure is not taken for damage. */
static void name_mark(const char *application, char name[static LABEL_MAX])
{
    (void)snprintf(name, LABEL_MAX, "erased:%s", application);
}

static int was_erased(struct ratings_service *service, const char *application, bool *is_erased,
                      struct wf_error *error)
{
    char name[LABEL_MAX];
    struct wf_secret_read mark = {.partition = wf_partition(application), .name = name};
    name_mark(application, name);
    int result = wf_store_secrets(service->store, &mark, 1, error);
    *is_erased = mark.value.length > 0;
    wf_buffer_fini(&mark.value);
    return result;
}

int ratings_destroy_key(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_store *store = ((struct ratings_service *)service)->store;
    unsigned partition = wf_partition(meta->self.id);
    char name[LABEL_MAX];
    struct wf_buffer mark = {0};
    (void)payload, (void)kept;
    name_mark(meta->self.id, name);
    int result = wf_store_accepted_secret(store, partition, name,
                                          (struct wf_bytes){(const uint8_t *)"1", 1}, &mark, error);
    wf_buffer_fini(&mark);
    (void)snprintf(name, sizeof name, "ratings:%s", meta->self.id);
    return result || wf_store_forget(store, partition, name, error) < 0 ? -1 : 0;
}

/* After an erasure, only a request that was made since gets a new key.  That happens if an
 * application is reopened after its ratings were deleted. */
static int check_request(struct ratings_service *service, const char *application, uint32_t number,
                         struct wf_error *error)
{
    struct wf_load load = {.kind = ratings_machine.kind, .id = application};
    struct ratings_state state = {0};
    bool is_erased = false;
    int result = was_erased(service, application, &is_erased, error);
    if (!result && is_erased)
        result = wf_store_load(service->store, &load, 1, error) ||
                 ratings_read(&load.fields, &state, error);
    wf_fields_fini(&load.fields);
    if (result)
        return -1;
    return is_erased && !ratings_numbered(&state, number) ? ratings_link_gone(error) : 0;
}

/* Opens the application's key, and creates it first if there is none. */
static int make_key(struct ratings_service *service, const char *application, uint32_t number,
                    uint8_t key[static KEY_SIZE], struct wf_error *error)
{
    struct wf_error cause = {0};
    if (!open_key(service, application, (struct wf_bytes){0}, key, &cause))
        return 0;
    if (cause.code != WF_NOT_FOUND)
        return wf_fail(error, cause.code, "%s", cause.text);
    if (check_request(service, application, number, error))
        return -1;
    char label[LABEL_MAX];
    struct wf_buffer wrapped = {0};
    uint8_t fresh[KEY_SIZE];
    service->clock->entropy(service->clock, fresh, sizeof fresh);
    (void)snprintf(label, sizeof label, "%s/key", application);
    wf_seal(service->answers_key, label, (struct wf_bytes){fresh, sizeof fresh}, &wrapped);
    explicit_bzero(fresh, sizeof fresh);
    int result = open_key(service, application, wf_buffer_bytes(&wrapped), key, error);
    wf_buffer_fini(&wrapped);
    return result;
}

static void paper_label(const char *application, uint32_t number, char label[static LABEL_MAX])
{
    (void)snprintf(label, LABEL_MAX, "%s/%u", application, number);
}

int ratings_seal_text(struct ratings_service *service, const char *application, uint32_t number,
                      struct wf_bytes text, struct wf_buffer *sealed, struct wf_error *error)
{
    uint8_t key[KEY_SIZE];
    char label[LABEL_MAX];
    if (text.length > RATINGS_PAPER_MAX - WF_SEAL_EXTRA)
        return wf_fail(error, WF_INVALID, "The answers are longer than a form can be.");
    if (make_key(service, application, number, key, error))
        return -1;
    paper_label(application, number, label);
    wf_seal(key, label, text, sealed);
    explicit_bzero(key, sizeof key);
    return 0;
}

int ratings_unseal_text(struct ratings_service *service, const char *application, uint32_t number,
                        struct wf_bytes sealed, struct wf_buffer *text, struct wf_error *error)
{
    uint8_t key[KEY_SIZE];
    char label[LABEL_MAX];
    struct wf_error cause = {0};
    bool is_erased = false;
    bool has_key = !open_key(service, application, (struct wf_bytes){0}, key, &cause);
    if (!has_key && cause.code != WF_NOT_FOUND)
        return wf_fail(error, cause.code, "%s", cause.text);
    paper_label(application, number, label);
    bool opened = has_key && wf_unseal(key, label, sealed, text);
    explicit_bzero(key, sizeof key);
    if (opened)
        return 0;
    if (was_erased(service, application, &is_erased, error))
        return -1;
    if (is_erased)
        return wf_fail(error, WF_NOT_FOUND, "The ratings of %s were erased.", application);
    if (!has_key)
        return wf_fail(error, WF_BROKEN, "the key of the ratings of %s was destroyed", application);
    return wf_fail(error, WF_BROKEN, "request %u of %s: the sealed answers do not open", number,
                   application);
}

/* ---- an operator's reason ---- */

int ratings_seal_reason(void *service, const struct wf_event_meta *meta,
                        const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                        struct wf_error *error)
{
    uint8_t key[KEY_SIZE];
    WF_ASSERT(message->descriptor == &endorse__v1__rating_link_copy__descriptor);
    if (make_key(service, meta->self.id, ((const Endorse__V1__RatingLinkCopy *)message)->request,
                 key, error))
        return -1;
    wf_seal_text(key, meta->self.id, text, sealed);
    explicit_bzero(key, sizeof key);
    return 0;
}

/* Appends the reason to `text`, or nothing if it was erased or does not open.  An unsealed one is taken as it is. */
static int open_reason(struct ratings_service *service, const char *application, const char *stored,
                       struct wf_buffer *text, struct wf_error *error)
{
    uint8_t key[KEY_SIZE];
    struct wf_error cause = {0};
    bool is_erased = false;
    if (!wf_sealed_head(stored)) {
        int result = was_erased(service, application, &is_erased, error);
        wf_buffer_text(text, result || is_erased ? "" : stored);
        return result;
    }
    if (open_key(service, application, (struct wf_bytes){0}, key, &cause))
        return cause.code == WF_NOT_FOUND ? 0 : wf_fail(error, cause.code, "%s", cause.text);
    (void)wf_unseal_text(key, application, stored, text);
    explicit_bzero(key, sizeof key);
    return 0;
}

int ratings_show_reason(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                        struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error)
{
    if (form != WF_SHOWN_AS_TEXT) {
        wf_buffer_append(shown, stored.data, stored.length);
        return 0;
    }
    int result = open_reason(service, aggregate->id, (const char *)stored.data, shown, error);
    if (!shown->length)
        wf_buffer_text(shown, WF_ERASED_TEXT);
    return result;
}

/* ---- papers ---- */

struct wanted_paper {
    const struct ratings_paper *paper;
    struct wf_arena *arena;
    struct wf_buffer *sealed;
};

/* Takes the bytes if their length and hash match the response that the state names. */
static void take_if_same(struct wanted_paper *wanted, struct wf_bytes bytes)
{
    uint8_t sha256[32];
    if (wanted->sealed->length || bytes.length != wanted->paper->length)
        return;
    wf_sha256(bytes, sha256);
    if (memcmp(sha256, wanted->paper->sha256, sizeof sha256) == 0)
        wf_buffer_append(wanted->sealed, bytes.data, bytes.length);
}

static void take_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    (void)member;
    take_if_same(context, value);
}

static bool is_final_answer(enum wf_message message)
{
    return message == WF_MESSAGE_RATING_SUBMITTED || message == WF_MESSAGE_RATING_DECLINED;
}

static bool take_payload(void *context, enum wf_message message, struct wf_bytes bytes)
{
    struct wanted_paper *wanted = context;
    const ProtobufCMessage *payload =
        wf_unpack(wf_message_row(message)->descriptor, bytes, wanted->arena);
    const Endorse__V1__RatingKept *kept = payload ? ratings_kept(payload) : NULL;
    if (kept)
        take_if_same(wanted, (struct wf_bytes){kept->sealed.data, kept->sealed.len});
    wf_arena_clear(wanted->arena);
    return wanted->sealed->length > 0;
}

/* The index has drafts, and the final answers that earlier releases stored. */
int ratings_read_paper(struct ratings_service *service, const char *application,
                       const struct ratings_request *request, struct wf_buffer *sealed,
                       struct wf_error *error)
{
    char name[RATINGS_INDEX_MAX];
    struct wanted_paper wanted = {&request->paper, &service->arena, sealed};
    ratings_paper_index(application, name);
    if (wf_store_hash(service->store, wf_partition(application), name, take_member, &wanted, error))
        return -1;
    if (sealed->length)
        return 0;
    if (!request->answered_at) /* a commit with a newer draft came in between */
        return wf_fail(error, WF_AGAIN, "request %u of %s is being changed", request->number,
                       application);
    const struct wf_payload_search search = {is_final_answer, take_payload, .context = &wanted};
    return service->find_payload(service->journal, &search, error);
}

int ratings_open_paper(struct ratings_service *service, const char *application,
                       const struct ratings_request *request, struct wf_buffer *plain,
                       struct wf_error *error)
{
    struct wf_buffer sealed = {0};
    int result = ratings_read_paper(service, application, request, &sealed, error);
    if (!result)
        result = ratings_unseal_text(service, application, request->number,
                                     wf_buffer_bytes(&sealed), plain, error);
    wf_buffer_fini(&sealed);
    return result;
}

/* ---- tokens ---- */

const char *ratings_token(const ProtobufCMessage *payload)
{
    return wf_named_text(payload, "token");
}

Endorse__V1__RatingKept *ratings_kept(const ProtobufCMessage *payload)
{
    Endorse__V1__RatingKept **kept = wf_named_field(payload, "kept");
    return kept ? *kept : NULL;
}

int ratings_resolve(void *service, const ProtobufCMessage *payload, char id[static WF_ID_MAX + 1],
                    struct wf_error *error)
{
    const struct ratings_service *ratings = service;
    struct wf_link link;
    if (!wf_link_open(ratings->link_key, ratings_token(payload), &link))
        return ratings_link_gone(error);
    memcpy(id, link.id, sizeof link.id);
    return 0;
}

/* ---- what is kept of an act ---- */

static void pack_kept(const ProtobufCMessageDescriptor *type, Endorse__V1__RatingKept *kept,
                      struct wf_buffer *packed)
{
    Endorse__V1__RatingBegin begin = ENDORSE__V1__RATING_BEGIN__INIT;
    Endorse__V1__RatingForm form = ENDORSE__V1__RATING_FORM__INIT;
    Endorse__V1__RatingDecline decline = ENDORSE__V1__RATING_DECLINE__INIT;
    begin.kept = form.kept = decline.kept = kept;
    if (type == &endorse__v1__rating_form__descriptor)
        wf_pack(&form.base, packed);
    else if (type == &endorse__v1__rating_decline__descriptor)
        wf_pack(&decline.base, packed);
    else
        wf_pack(&begin.base, packed);
}

static int seal_words(struct ratings_service *service, const struct wf_link *link,
                      ProtobufCMessage *payload, struct wf_buffer *sealed, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    if (payload->descriptor == &endorse__v1__rating_begin__descriptor)
        return 0; /* there are none */
    /* The token opens the link, so it is never stored, not even sealed. */
    *(const char **)wf_named_field(payload, "token") = "";
    wf_pack(payload, &plain);
    int result =
        ratings_seal_text(service, link->id, link->request, wf_buffer_bytes(&plain), sealed, error);
    wf_buffer_wipe(&plain);
    return result;
}

static int seal_payload(struct ratings_service *service, const struct wf_event_meta *meta,
                        ProtobufCMessage *payload, struct wf_buffer *kept, struct wf_error *error)
{
    struct wf_link link;
    struct wf_buffer sealed = {0};
    Endorse__V1__RatingKept message = ENDORSE__V1__RATING_KEPT__INIT;
    if (ratings_kept(payload))
        return wf_fail(error, WF_INVALID, "kept: never set by a sender");
    if (!wf_link_open(service->link_key, ratings_token(payload), &link) ||
        strcmp(link.id, meta->self.id) != 0)
        return ratings_link_gone(error);
    int result = seal_words(service, &link, payload, &sealed, error);
    if (!result) {
        message.request = link.request;
        message.generation = link.generation;
        message.language = wf_named_text(payload, "language");
        message.sealed = (ProtobufCBinaryData){.len = sealed.length, .data = sealed.data};
        pack_kept(payload->descriptor, &message, kept);
    }
    wf_buffer_fini(&sealed);
    return result;
}

int ratings_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error)
{
    struct ratings_service *ratings = service;
    const struct wf_message_row *row = wf_message_row((enum wf_message)meta->message);
    ProtobufCMessage *message = wf_unpack(row->descriptor, payload, &ratings->arena);
    int result = message ? seal_payload(ratings, meta, message, kept, error)
                         : wf_fail(error, WF_INVALID, "The payload cannot be read.");
    wf_arena_clear(&ratings->arena);
    return result;
}
