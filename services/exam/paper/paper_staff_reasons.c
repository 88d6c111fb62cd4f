/* Seals the reasons that exam staff give about a paper.  Their key is derived from the text's
 * wrapped key, which no journal holds, so they become unreadable when the text is deleted.
 * See exam/SPEC.md, "The sealed text". */
#include "exam_service.h"

#include "wf_member.h"
#include "wf_seal.h"
#include "wf_sealed_text.h"

#include "endorse/v1/journal.pb-c.h"

#include <glib.h>
#include <string.h>

struct reasons {
    const char *handle;
    bool has_key;
    uint8_t key[32];
    json_t *list;     /* gets the unsealed reasons */
    json_t *ticketed; /* gets the wrapped key in base64, as "ticket"; may be NULL */
};

static void take_key(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct reasons *reasons = context;
    if (member.length != strlen(EXAM_KEY_MEMBER) ||
        memcmp(member.data, EXAM_KEY_MEMBER, member.length) != 0)
        return;
    wf_sha256(value, reasons->key);
    reasons->has_key = true;
    if (reasons->ticketed) {
        g_autofree char *ticket = g_base64_encode(value.data, value.length);
        wf_put_text(reasons->ticketed, "ticket", ticket);
    }
}

static int find_key(const struct exam_service *service, struct reasons *reasons,
                    struct wf_error *error)
{
    char name[EXAM_INDEX_MAX];
    exam_text_index(reasons->handle, name);
    return wf_store_hash(service->store, wf_partition(reasons->handle), name, take_key, reasons,
                         error);
}

int exam_seal_reason(void *service, const struct wf_event_meta *meta,
                     const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                     struct wf_error *error)
{
    struct reasons reasons = {.handle = meta->self.id};
    (void)message;
    int result = find_key(service, &reasons, error);
    if (!result && reasons.has_key)
        wf_seal_text(reasons.key, reasons.handle, text, sealed);
    explicit_bzero(reasons.key, sizeof reasons.key);
    return result;
}

static void add_reason(struct reasons *reasons, const char *stored)
{
    struct wf_buffer text = {0};
    if (!stored[0])
        return;
    if (!wf_sealed_head(stored))
        wf_buffer_text(&text, stored);
    else if (!wf_unseal_text(reasons->key, reasons->handle, stored, &text))
        wf_buffer_text(&text, WF_ERASED_TEXT);
    wf_append(reasons->list, json_string(wf_buffer_string(&text)));
    wf_buffer_fini(&text);
}

/* Adds the reason from a journal line if it is an applied split, vote, or pin of this paper. Any other step, or a
 * line that cannot be read, is skipped as if it were a tick. */
static bool take_line(void *context, uint64_t ms, uint64_t n, struct wf_bytes bytes)
{
    struct reasons *reasons = context;
    (void)ms, (void)n;
    if (!memmem(bytes.data, bytes.length, reasons->handle, strlen(reasons->handle)))
        return true;
    Endorse__V1__JournalLine *line =
        endorse__v1__journal_line__unpack(NULL, bytes.length, bytes.data);
    enum wf_message type = line && line->step == ENDORSE__V1__JOURNAL_STEP__JOURNAL_STEP_APPLIED
                               ? wf_message_find(line->type)
                               : WF_MESSAGE_TICK;
    void *act = type == WF_MESSAGE_SPLIT_DECIDED || type == WF_MESSAGE_NON_CONFLICT_PINNED ||
                        type == WF_MESSAGE_COMMITTEE_VOTED
                    ? protobuf_c_message_unpack(wf_message_row(type)->descriptor, NULL,
                                                line->payload.len, line->payload.data)
                    : NULL;
    if (act && strcmp(strchr(line->aggregate, '/') + 1, reasons->handle) == 0)
        add_reason(reasons, type == WF_MESSAGE_SPLIT_DECIDED
                                ? ((Endorse__V1__SplitDecided *)act)->reason
                            : type == WF_MESSAGE_COMMITTEE_VOTED
                                ? ((Endorse__V1__CommitteeVoted *)act)->reason
                                : ((Endorse__V1__NonConflictPinned *)act)->reason);
    protobuf_c_message_free_unpacked(act, NULL);
    endorse__v1__journal_line__free_unpacked(line, NULL);
    return true;
}

int exam_list_reasons(const struct exam_service *service, const char *handle, json_t *list,
                      struct wf_error *error)
{
    struct reasons reasons = {.handle = handle, .list = list};
    int result = find_key(service, &reasons, error);
    if (!result && reasons.has_key)
        result =
            wf_store_journal(service->store, wf_partition(handle), 0, take_line, &reasons, error);
    explicit_bzero(reasons.key, sizeof reasons.key);
    return result;
}

int exam_add_ticket(const struct exam_service *service, const char *handle, json_t *answer,
                    struct wf_error *error)
{
    struct reasons reasons = {.handle = handle, .ticketed = answer};
    int result = find_key(service, &reasons, error);
    explicit_bzero(reasons.key, sizeof reasons.key);
    return result;
}

int exam_open_to_committee(const struct exam_service *service, const char *handle,
                           const struct paper *paper, json_t *answer, struct wf_error *error)
{
    json_auto_t *list = json_array();
    struct reasons reasons = {.handle = handle, .list = list, .ticketed = answer};
    int result = find_key(service, &reasons, error);
    add_reason(&reasons, paper->proposal.reason);
    wf_put_text(answer, "reason", json_string_value(json_array_get(list, 0)));
    explicit_bzero(reasons.key, sizeof reasons.key);
    return result;
}
