/* Answers the workspace's question about restores from a backup.  Without arguments, the answer is {rows}, the scope's
 * notices.  With {at, after?}, it is the work that this restore lost, oldest first and in slices (wf_slice.h).  Acts
 * about an erased person or the asker's own case are left out.
 *
 * Operations may ask about any association, and gets empty rows, which it can only count. */
#include "restores.h"

#include "own_case.h"
#include "person_directory.h"
#include "portal_cards.h"
#include "wf_arena.h"
#include "wf_json.h"
#include "wf_member.h"
#include "wf_personal.h"

#include "restores_texts.def"

struct part {
    struct wf_arena arena;
    const Endorse__V1__LostWorkListed *listed;
};

static void take_part(void *context, uint64_t number, struct wf_bytes packed)
{
    struct part *part = context;
    (void)number;
    part->listed =
        (const void *)wf_unpack(&endorse__v1__lost_work_listed__descriptor, packed, &part->arena);
}

static bool is_from_ops(const Endorse__V1__StaffQuestion *question)
{
    return strcmp(question->association, STAFF_OPS) == 0;
}

static int find_erasure(const struct own *own, const char *subject, const char *person,
                        bool *is_erased, struct wf_error *error)
{
    struct wf_about about = {0};
    (void)g_strlcpy(about.person, person, sizeof about.person);
    (void)g_strlcpy(about.association, own->scope, sizeof about.association);
    if (g_str_has_prefix(subject, "application/"))
        (void)g_strlcpy(about.application, strchr(subject, '/') + 1, sizeof about.application);
    if (g_str_has_prefix(subject, "account/"))
        (void)g_strlcpy(about.person, strchr(subject, '/') + 1, sizeof about.person);
    return about.person[0] ? wf_personal_is_erased(wf_worker_store(own->intake->worker), &about,
                                                   is_erased, error)
                           : 0;
}

static int add_act(const struct own *own, const Endorse__V1__StaffQuestion *question,
                   const Endorse__V1__LostAct *act, json_t *rows, struct wf_error *error)
{
    char stored[WF_ID_MAX + 1];
    bool is_erased = false;
    own_subject_person(own, act->about, stored);
    const char *person = act->person[0] ? act->person : stored;
    if (find_erasure(own, act->about, person, &is_erased, error))
        return -1;
    /* Leave out an act on someone who is erased or closed to the asker.  A stand-in (`served`) also gets no act that
     * is about no person. */
    if (is_erased || (person[0] ? own_person(own, person) != OWN_OTHER : own->served != NULL))
        return 0;
    if (strcmp(own->scope, question->association) != 0) {
        wf_append(rows, json_object());
        return 0;
    }
    const struct person_entry *entry =
        person_directory_get(own->intake, person_directory_continued(own->intake, person));
    bool is_known = person_entry_is_known_at(entry, own->scope);
    bool is_case = person[0] || g_str_has_prefix(act->about, "application/");
    /* A record that the restore lost may have been the asker's own, so the act on it is hidden. */
    bool is_veiled = is_case && !is_known && strcmp(act->actor, "self") != 0 &&
                     strcmp(wf_staff_account(act->actor), question->account) != 0;
    json_t *row = json_pack("{s:I, s:s, s:s}", "time", (json_int_t)act->wall_ms, "about",
                            act->about, "what", is_veiled ? TEXT_NEW_RECORD : act->what);
    if (!is_veiled || act->role == STAFF_COORDINATOR) {
        wf_put_text(row, "actor", act->actor);
        wf_put_number(row, "role", act->role);
    }
    if (is_known && person_directory_name(own->intake, person, own->scope)[0])
        wf_put_text(row, "aboutName", entry->name);
    wf_put_flag(row, "isMissing", is_case && (!is_known || !stored[0]));
    wf_append(rows, row);
    return 0;
}

static int add_lost_work(struct intake *intake, const Endorse__V1__StaffQuestion *question,
                         const char *scope, const json_t *asked, json_t *answer,
                         struct wf_error *error)
{
    g_autofree char *name = restores_log(scope, wf_number_in(asked, "at"));
    uint64_t after = (uint64_t)wf_number_in(asked, "after"), last = 0;
    struct part part = {0};
    struct own own;
    if (question->role & STAFF_EXAM_OFFICE)
        return wf_fail(error, WF_DENIED, "the exam office does not read this list");
    if (own_open(&own, intake, question->account, scope, error))
        return -1;
    wf_arena_init(&part.arena, 128 * WF_KIB);
    int result = wf_store_log(wf_worker_store(intake->worker), wf_partition(scope), name, after, 1,
                              take_part, &part, &last, error);
    if (!result && !part.listed && after < last)
        result = wf_fail(error, WF_BROKEN, "a part of the list cannot be read");
    for (size_t i = 0; !result && part.listed && i < part.listed->n_acts; i++)
        result =
            add_act(&own, question, part.listed->acts[i], json_object_get(answer, "rows"), error);
    if (after + 1 < last)
        wf_put_number(answer, "next", (int64_t)after + 1);
    wf_arena_fini(&part.arena);
    own_close(&own);
    return result;
}

static void add_notices(const struct restores_state *state, uint32_t shown_roles, json_t *rows)
{
    for (int32_t i = 0; i < state->count; i++) {
        const struct restores_notice *notice = &state->notices[i];
        wf_append(rows,
                  json_pack("{s:I, s:I, s:b, s:b, s:i}", "at", (json_int_t)notice->at, "since",
                            (json_int_t)notice->since, "isListed", notice->is_listed, "replaces",
                            notice->replaces, "settled", (int)(notice->settled & shown_roles)));
    }
}

/* A portal's card knows only the latest restore, so only that notice gets "lastKept", by portal, and "resendSince". */
static int add_portals(struct intake *intake, json_t *notice, struct wf_error *error)
{
    const struct portal_cards *cards = portal_cards_now(intake, error);
    if (!cards)
        return -1;
    json_t *last_kept = json_object();
    for (size_t i = 0; i < cards->count; i++) {
        const struct portal_card *card = &cards->list[i];
        if (card->revoked || card->restored.at != wf_number_in(notice, "at"))
            continue;
        wf_put_number(last_kept, card->id, (int64_t)card->restored.last_kept);
        wf_put_number(notice, "resendSince", card->restored.resend_since);
    }
    wf_put(notice, "lastKept", last_kept);
    return 0;
}

int restores_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                    const char *id, const void *state, struct wf_buffer *reply,
                    struct wf_error *error)
{
    const Endorse__V1__StaffQuestion *question = (const void *)payload;
    json_auto_t *asked = json_loads(question->json, 0, NULL);
    json_auto_t *answer = json_pack("{s:[]}", "rows");
    (void)worker;
    json_t *rows = json_object_get(answer, "rows");
    bool is_own = strcmp(id, question->association) == 0;
    if (!(is_own || is_from_ops(question)) || question->role & (STAFF_REVIEWER | STAFF_ADVISOR))
        return wf_fail(error, WF_DENIED, "these notices are not yours");
    if (json_object_get(asked, "at")) {
        if (add_lost_work(service, question, id, asked, answer, error))
            return -1;
    } else {
        add_notices(state, is_own ? UINT32_MAX : STAFF_COORDINATOR, rows);
        if (strcmp(id, STAFF_OPS) == 0 && json_array_size(rows) &&
            add_portals(service, json_array_get(rows, 0), error))
            return -1;
    }
    wf_json_dump(answer, reply);
    return 0;
}
