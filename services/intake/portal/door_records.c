/* Reads an application, or a person with their renewals, for a portal at the ZeroMQ door.  It sends the owners the
 * queries that the gateway sends for HTTP, so they decide whose record it is, and make the JSON. */
#include "door_inner.h"

#include "wf_json.h"
#include "wf_json_array.h"
#include "wf_personal.h"
#include "wf_validate.h"

#include "endorse/v1/internal.pb-c.h"

#include "door_texts.def"

struct record_call {
    struct door_call call;
    struct wf_address subject;
    json_t *record;           /* NULL until intake has answered */
    int32_t next_association; /* its index in the policy book */
};

static struct portal_card *card_of(const struct record_call *asked)
{
    return &asked->call.door->cards.list[asked->call.portal];
}

static bool is_person(const struct record_call *asked)
{
    return strcmp(asked->subject.kind, "person") == 0;
}

static void release(struct record_call *asked)
{
    card_of(asked)->unanswered--;
    json_decref(asked->record);
    g_free(asked);
}

static void reply_with_record(const struct record_call *asked)
{
    const struct door *door = asked->call.door;
    Endorse__V1__Record record = ENDORSE__V1__RECORD__INIT;
    struct wf_buffer json = {0}, packed = {0};
    struct wf_about about = {0};
    if (!door_still_admits(&asked->call))
        return;
    (void)g_strlcpy(about.application, is_person(asked) ? "" : asked->subject.id,
                    sizeof about.application);
    if (wf_personal_reveal(wf_worker_store(door->worker), door->intake->person_key, &about,
                           asked->record, &(struct wf_error){0})) {
        door_refuse(&asked->call, BUSY, "", "busy", TEXT_RECORD_BUSY);
        return;
    }
    wf_json_dump(asked->record, &json);
    record.json = wf_buffer_string(&json);
    wf_pack(&record.base, &packed);
    door_reply(&asked->call, ENDORSE__V1__DOOR_REPLY__BODY_RECORD, &packed);
    wf_buffer_fini(&json);
    wf_buffer_fini(&packed);
}

static void refuse_as_owner_did(const struct record_call *asked, enum wf_reply reply)
{
    if (reply == WF_REPLY_NOT_FOUND)
        door_refuse(&asked->call, INVALID, "read.subject", "not-found", TEXT_NO_SUCH_RECORD);
    else
        door_refuse(&asked->call, BUSY, "", "busy",
                    reply == WF_REPLY_BUSY ? TEXT_RECORD_BUSY : TEXT_RECORD_BROKEN);
}

static wf_act_done_f on_answer;

static void ask_owner(struct record_call *asked, enum wf_message message, const char *to)
{
    const struct door *door = asked->call.door;
    const struct wf_policy_book *book = door->intake->policy.book;
    Endorse__V1__PortalRead query = ENDORSE__V1__PORTAL_READ__INIT;
    const char *associations[WF_ASSOCIATIONS_MAX];
    struct wf_buffer packed = {0};
    query.portal = card_of(asked)->id;
    query.associations = associations;
    for (int32_t i = 0; i < book->count; i++) {
        if (portal_card_allows_association(card_of(asked), book->associations[i].id))
            associations[query.n_associations++] = book->associations[i].id;
    }
    wf_pack(&query.base, &packed);
    wf_worker_ask(door->worker, &(struct wf_ask){.message = message,
                                                 .to = to,
                                                 .actor = "",
                                                 .key = "",
                                                 .traceparent = "",
                                                 .payload = wf_buffer_bytes(&packed),
                                                 .timeout = DOOR_ASK_MS,
                                                 .done = on_answer,
                                                 .context = asked});
    wf_buffer_fini(&packed);
}

/* Asks about the next of the portal's associations at which the person has a standing.  False: there is none. */
static bool ask_next_renewal(struct record_call *asked)
{
    const struct wf_policy_book *book = asked->call.door->intake->policy.book;
    while (is_person(asked) && asked->next_association < book->count) {
        const char *association = book->associations[asked->next_association++].id;
        if (portal_card_allows_association(card_of(asked), association) &&
            wf_array_find(json_object_get(asked->record, "standings"), "association",
                          association)) {
            g_autofree char *to =
                g_strdup_printf("renewal/standing/%s~%s", association, asked->subject.id);
            ask_owner(asked, WF_MESSAGE_READ_STANDING, to);
            return true;
        }
    }
    return false;
}

/* NULL if the owner gave none. */
static json_t *json_of(const struct wf_outcome *outcome)
{
    Endorse__V1__PortalReadAnswer *answer = endorse__v1__portal_read_answer__unpack(
        NULL, outcome->payload.length, outcome->payload.data);
    json_t *json =
        answer && outcome->reply == WF_REPLY_OK ? json_loads(answer->json, 0, NULL) : NULL;
    endorse__v1__portal_read_answer__free_unpacked(answer, NULL);
    return json;
}

static void on_answer(void *context, const struct wf_outcome *outcome)
{
    struct record_call *asked = context;
    json_t *json = json_of(outcome);
    if (!json) {
        refuse_as_owner_did(asked, outcome->reply);
        release(asked);
        return;
    }
    if (asked->record) {
        wf_append(json_object_get(asked->record, "renewals"), json);
    } else {
        asked->record = json;
        wf_put(json, "renewals", is_person(asked) ? json_array() : NULL);
    }
    if (ask_next_renewal(asked))
        return;
    reply_with_record(asked);
    release(asked);
}

void door_read_record(const struct door_call *call, const Endorse__V1__ReadRequest *request)
{
    if (call->door->cards.list[call->portal].unanswered >= DOOR_CREDIT) {
        door_refuse(call, BUSY, "", "credit", TEXT_NO_CREDIT);
        return;
    }
    struct record_call *asked = g_new0(struct record_call, 1);
    g_autofree char *to = g_strconcat("intake/", request->subject, NULL);
    asked->call = *call;
    WF_ASSERT(wf_address_parse(to, &asked->subject)); /* the request was validated */
    card_of(asked)->unanswered++;
    ask_owner(asked, is_person(asked) ? WF_MESSAGE_READ_PERSON : WF_MESSAGE_READ_APPLICATION, to);
}
