#include "import.h"

#include "ctl_rows.h"
#include "wf_arena.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "import_texts.def"

enum { QUIET_POLL_MS = 50, QUIET_MS_MAX = 60000 };

json_t *import_ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    struct import_run *run = context;
    json_auto_t *asked = arguments;
    wf_put_text(asked, "view", view);
    if (run->is_unanswered)
        return NULL;
    json_t *answer = ctl_view(run->ctl, owner, wf_service_name(wf_message_row(owner)->to),
                              run->association, 0, json_incref(asked), &run->error);
    run->is_unanswered = !answer;
    return answer;
}

struct sending {
    struct import_run *run;
    const char *key; /* part of each act's key, so that a later run can send the same facts again */
    size_t count, done;
    /* of import_send */
    struct import_list *list;
    struct {
        struct import_row *row;
        enum import_part part;
    } * acts;
    bool is_claimed;
    /* of import_tell */
    const json_t *people;
    bool is_undo;
    const char *refusal;
};

static int send_all(struct sending *sending, ctl_act_make_f *make, ctl_act_done_f *done)
{
    sending->key = ctl_random_key();
    sending->done = 0;
    return ctl_act_all(sending->run->ctl, sending->count, make, done, sending,
                       &sending->run->error);
}

static void address(const struct sending *sending, size_t index, const char *kind, const char *id,
                    struct ctl_act *act)
{
    struct wf_address to = wf_address_make(WF_INTAKE, kind, id);
    wf_address_format(&to, act->to);
    (void)snprintf(act->key, sizeof act->key, "import-%s-%zu", sending->key, index);
}

static void take_answer(void *context, size_t index, const struct ctl_answer *answer)
{
    struct sending *sending = context;
    (void)index;
    if (++sending->done % 50 == 0 && !sending->run->ctl->json && isatty(STDERR_FILENO))
        (void)fprintf(stderr, "%zu of %zu\033[K\r", sending->done, sending->count);
    if (!answer->ok)
        sending->refusal = g_intern_string(answer->text[0] ? answer->text : answer->reason);
}

/* ---- rows ---- */

static void make_claim(void *context, size_t index, struct ctl_act *act)
{
    struct sending *sending = context;
    Endorse__V1__ImportClaimed claim = ENDORSE__V1__IMPORT_CLAIMED__INIT;
    address(sending, index, "person", sending->acts[index].row->id, act);
    claim.association = (char *)sending->run->association;
    act->message = WF_MESSAGE_IMPORT_CLAIMED;
    wf_pack(&claim.base, &act->payload);
}

static void make_part(void *context, size_t index, struct ctl_act *act)
{
    /* Only portals and staff may publish an event, so each has a twin for operators. */
    static const enum wf_message orders[WF_MESSAGE_COUNT] = {
        [WF_MESSAGE_PERSON_NAME_CHANGED] = WF_MESSAGE_PERSON_NAMED,
        [WF_MESSAGE_PERSON_ADDRESS_CHANGED] = WF_MESSAGE_PERSON_ADDRESSED,
        [WF_MESSAGE_PERSON_CONTACT_CHANGED] = WF_MESSAGE_PERSON_CONTACT_CHANGED,
        [WF_MESSAGE_STANDING_IMPORTED] = WF_MESSAGE_IMPORT_ORDERED,
        [WF_MESSAGE_MEMBERSHIP_VERIFIED] = WF_MESSAGE_IMPORT_MEMBERSHIP_ORDERED,
        [WF_MESSAGE_MEMBERSHIP_EXPIRED] = WF_MESSAGE_IMPORT_MEMBERSHIP_END_ORDERED,
        [WF_MESSAGE_ACTIVITY_ADDED] = WF_MESSAGE_IMPORT_HOURS_ORDERED,
        [WF_MESSAGE_STANDING_FEE_PAID] = WF_MESSAGE_IMPORT_FEE_ORDERED,
        [WF_MESSAGE_FEE_PAID] = WF_MESSAGE_IMPORT_APPLICATION_FEE_ORDERED};
    struct sending *sending = context;
    struct import_terms terms = {sending->run->kind, sending->run->association, sending->run->id,
                                 sending->run->currency};
    struct import_act event;
    import_act_fill(&event, sending->acts[index].row, sending->acts[index].part, &terms);
    address(sending, index, event.kind, event.to, act);
    act->message = orders[event.message];
    wf_pack(&event.payload.base, &act->payload);
}

/* If a portal is already the person's keeper, only it may change their name and address. */
static void take_row_answer(void *context, size_t index, const struct ctl_answer *answer)
{
    struct sending *sending = context;
    struct import_row *row = sending->acts[index].row;
    bool is_kept = sending->is_claimed && sending->acts[index].part <= IMPORT_PART_ADDRESS &&
                   strcmp(answer->reason, "other-portal") == 0;
    take_answer(sending, index, answer);
    if (is_kept) {
        row->is_known = true;
        row->whose.takes_address = false;
    }
    if (answer->ok || is_kept || row->is_left_out)
        return;
    import_leave_out(row, sending->refusal);
    if (sending->is_claimed && !row->is_there)
        import_say_left_behind(sending->list, row, TEXT_ERASE_BY_COMMAND);
}

static int send_parts(struct sending *sending, enum import_part first, enum import_part last,
                      ctl_act_make_f *make)
{
    sending->count = 0;
    for (guint i = 0; i < sending->list->rows->len; i++) {
        for (enum import_part part = first; part <= last; part++) {
            if (!import_has_part(import_row_at(sending->list, i), part))
                continue;
            sending->acts[sending->count].row = import_row_at(sending->list, i);
            sending->acts[sending->count++].part = part;
        }
    }
    return send_all(sending, make, take_row_answer);
}

/* A record is the association's before it has a name, and a row whose record is another's sends nothing more.  Hours
 * name no association, so a record that a portal keeps takes them only after such a claim. */
int import_send(struct import_run *run, struct import_list *list)
{
    struct sending sending = {.run = run, .list = list};
    g_autofree void *room = sending.acts =
        g_malloc_n((size_t)list->rows->len * IMPORT_PARTS, sizeof *sending.acts);
    enum import_part claimed = run->kind == IMPORT_HOURS ? IMPORT_PART_FACT : IMPORT_PART_NAME;
    if (send_parts(&sending, claimed, claimed, make_claim))
        return -1;
    sending.is_claimed = true;
    return send_parts(&sending, IMPORT_PART_NAME, IMPORT_PART_FACT, make_part);
}

bool import_is_under_way(struct ctl *ctl, int *waited)
{
    struct wf_error error;
    json_auto_t *rows = json_array();
    bool is_quiet = ctl_rows_collect(ctl, rows, &error) == 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const char *program = wf_text_in(json_array_get(rows, i), "program");
        if (strcmp(program, "intake") == 0 || strcmp(program, "renewal") == 0)
            is_quiet &= wf_flag_in(json_array_get(rows, i), "quiet");
    }
    if (is_quiet || *waited >= QUIET_MS_MAX)
        return false;
    (void)poll(NULL, 0, QUIET_POLL_MS);
    *waited += QUIET_POLL_MS;
    return true;
}

/* ---- release and undoing ---- */

/* The operator's reason goes to the Record, where it is erased with its people. */
static void make_word(void *context, size_t index, struct ctl_act *act)
{
    struct sending *sending = context;
    Endorse__V1__ImportWithdrawn undo = ENDORSE__V1__IMPORT_WITHDRAWN__INIT;
    Endorse__V1__ImportReleased release = ENDORSE__V1__IMPORT_RELEASED__INIT;
    address(sending, index, "person", json_string_value(json_array_get(sending->people, index)),
            act);
    undo.association = release.association = (char *)sending->run->association;
    undo.import_id = release.import_id = sending->run->id;
    undo.reason = (char *)TEXT_SEE_RECORD;
    act->message =
        sending->is_undo ? WF_MESSAGE_IMPORT_WITHDRAWAL_ORDERED : WF_MESSAGE_IMPORT_RELEASE_ORDERED;
    wf_pack(sending->is_undo ? &undo.base : &release.base, &act->payload);
}

int import_tell(struct import_run *run, const json_t *people, bool is_undo, const char **refusal)
{
    struct sending sending = {
        .run = run, .count = json_array_size(people), .people = people, .is_undo = is_undo};
    int result = send_all(&sending, make_word, take_answer);
    *refusal = sending.refusal;
    return result;
}
