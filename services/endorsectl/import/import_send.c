#include "import_send.h"

#include "ctl_rows.h"

#include "wf_arena.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "import_row_texts.def"
#include "import_texts.def"

enum { QUIET_POLL_MS = 50, QUIET_MS_MAX = 60000 };

struct sending {
    struct ctl *ctl;
    const char *association, *import_id;
    const char *run; /* part of each key, so that a later run can send the same facts again */
    struct {
        struct import_row *row;
        enum import_part part;
    } * acts;
    size_t count, done;
    struct import_list *list; /* once the records are claimed */
    /* of import_tell */
    const json_t *people;
    const char *undone_because;
    char *said;
    int refused;
};

static void say_progress(const struct sending *sending, size_t all)
{
    if (!sending->ctl->json && isatty(STDERR_FILENO) && sending->done % 50 == 0)
        (void)fprintf(stderr, "%zu of %zu\033[K\r", sending->done, all);
}

static void address(struct ctl_act *act, const char *person, const char *run, size_t index)
{
    struct wf_address to = wf_address_make(WF_INTAKE, "person", person);
    wf_address_format(&to, act->to);
    (void)snprintf(act->key, sizeof act->key, "import-%s-%zu", run, index);
}

/* ---- rows ---- */

int import_foresee(struct ctl *ctl, const char *association, const struct wf_association *policy,
                   wf_date today, struct import_list *list, struct wf_error *error)
{
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    question.association = (char *)(uintptr_t)association;
    question.json = (char *)(uintptr_t) "{}";
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        struct ctl_answer answer = {0};
        g_autofree char *standing = g_strdup_printf("%s~%s", association, row->id);
        g_autofree char *to = g_strconcat("renewal/standing/", standing, NULL);
        if (!import_has_part(row, IMPORT_PART_FACT))
            continue;
        if (row->is_there && wf_id_is_valid(standing) &&
            ctl_ask(ctl, WF_MESSAGE_RENEWAL_READ, to, wf_partition(standing), NULL, &question.base,
                    &answer, error))
            return -1;
        json_auto_t *held =
            json_loadb((const char *)answer.payload.data, answer.payload.length, 0, NULL);
        (void)import_judge_endorsement(row, json_object_get(held, "endorsements"), policy, today);
    }
    return 0;
}

static void make_row(void *context, size_t index, struct ctl_act *act)
{
    struct sending *sending = context;
    const struct import_row *row = sending->acts[index].row;
    static const enum wf_message orders[IMPORT_PARTS] = {
        WF_MESSAGE_PERSON_NAMED, WF_MESSAGE_PERSON_ADDRESSED, WF_MESSAGE_IMPORT_ORDERED};
    struct import_terms terms = {.association = sending->association,
                                 .import_id = sending->import_id};
    struct import_act event;
    address(act, row->id, sending->run, index);
    import_act_fill(&event, row, sending->acts[index].part, &terms);
    act->message = orders[sending->acts[index].part];
    wf_pack(&event.payload.base, &act->payload);
}

/* If a portal is already the person's keeper, only it may change their name and address. */
static void take_answer(void *context, size_t index, const struct ctl_answer *answer)
{
    struct sending *sending = context;
    struct import_row *row = sending->acts[index].row;
    bool is_kept = sending->acts[index].part != IMPORT_PART_FACT &&
                   strcmp(answer->reason, "other-portal") == 0;
    sending->done++;
    say_progress(sending, sending->count);
    if (answer->ok || is_kept || row->is_left_out)
        return;
    row->is_left_out = true;
    row->why = answer->text[0] ? g_intern_string(answer->text) : g_intern_string(answer->reason);
    if (sending->list && !row->is_there)
        import_say_left_behind(sending->list, row, TEXT_ERASE_BY_COMMAND);
}

static void make_claim(void *context, size_t index, struct ctl_act *act)
{
    struct sending *sending = context;
    Endorse__V1__ImportClaimed claim = ENDORSE__V1__IMPORT_CLAIMED__INIT;
    address(act, sending->acts[index].row->id, sending->run, index);
    claim.association = (char *)(uintptr_t)sending->association;
    act->message = WF_MESSAGE_IMPORT_CLAIMED;
    wf_pack(&claim.base, &act->payload);
}

/* A record is the association's before it has a name, and a row whose record is another's sends nothing more. */
static int claim_records(struct sending sending, struct import_list *list, struct wf_error *error)
{
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        if (!import_has_part(row, IMPORT_PART_NAME))
            continue;
        sending.acts[sending.count].row = row;
        sending.acts[sending.count++].part = IMPORT_PART_FACT;
    }
    return ctl_act_all(sending.ctl, sending.count, make_claim, take_answer, &sending, error);
}

int import_send(struct ctl *ctl, const char *association, const char *import_id,
                struct import_list *list, struct wf_error *error)
{
    struct sending sending = {.ctl = ctl, .association = association, .import_id = import_id};
    sending.acts = calloc((size_t)list->rows->len * IMPORT_PARTS + 1, sizeof *sending.acts);
    WF_ASSERT(sending.acts);
    sending.run = ctl_random_key();
    if (claim_records(sending, list, error)) {
        free(sending.acts);
        return -1;
    }
    sending.run = ctl_random_key();
    sending.list = list;
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        for (int part = 0; part < IMPORT_PARTS; part++) {
            if (!import_has_part(row, (enum import_part)part))
                continue;
            sending.acts[sending.count].row = row;
            sending.acts[sending.count++].part = (enum import_part)part;
        }
    }
    int result = ctl_act_all(ctl, sending.count, make_row, take_answer, &sending, error);
    free(sending.acts);
    return result;
}

/* ---- what became of it ---- */

static bool is_quiet(struct ctl *ctl)
{
    struct wf_error error;
    json_t *rows = json_array();
    size_t index = 0;
    const json_t *row = NULL;
    bool quiet = ctl_rows_collect(ctl, rows, &error) == 0;
    json_array_foreach(rows, index, row)
    {
        const char *program = json_string_value(json_object_get(row, "program"));
        bool is_ours = strcmp(program, "intake") == 0 || strcmp(program, "renewal") == 0;
        quiet = quiet && (!is_ours || wf_flag_in(row, "quiet"));
    }
    json_decref(rows);
    return quiet;
}

/* Looks for an import refused after `since` in the standing's last lines; "" if there is none. */
static int find_refusal(struct ctl *ctl, const char *standing, wf_time since,
                        char refused[static 64], struct wf_error *error)
{
    Endorse__V1__Show question = ENDORSE__V1__SHOW__INIT;
    struct ctl_answer answer;
    char id[2 * WF_ID_MAX + 16];
    (void)snprintf(id, sizeof id, "standing/%s", standing);
    question.id = id;
    question.limit = 4;
    refused[0] = '\0';
    if (ctl_ask(ctl, WF_MESSAGE_SHOW, "renewal", wf_partition(standing), NULL, &question.base,
                &answer, error))
        return -1;
    const Endorse__V1__Story *story =
        ctl_unpack(ctl, &answer, &endorse__v1__story__descriptor, NULL);
    for (size_t i = 0; story && i < story->n_lines; i++)
        if (story->lines[i]->time_ms >= since &&
            strncmp(story->lines[i]->result, "refused: import", 15) == 0)
            (void)snprintf(refused, 64, "%s", story->lines[i]->result + 9);
    return 0;
}

int import_check(struct ctl *ctl, const char *association, wf_time since, wf_date today,
                 struct import_list *list, struct wf_error *error)
{
    for (int waited = 0; waited < QUIET_MS_MAX && !is_quiet(ctl); waited += QUIET_POLL_MS)
        (void)poll(NULL, 0, QUIET_POLL_MS);
    for (guint i = 0; i < list->rows->len; i++) {
        struct import_row *row = &g_array_index(list->rows, struct import_row, i);
        char standing[2 * WF_ID_MAX + 2], refused[64];
        if (row->questions || row->is_left_out || (!row->is_there && row->until >= today))
            continue;
        (void)snprintf(standing, sizeof standing, "%s~%s", association, row->id);
        if (find_refusal(ctl, standing, since, refused, error))
            return -1;
        row->is_left_out = refused[0] != '\0';
        if (strcmp(refused, "import-over") == 0)
            row->why = TEXT_OUT_OVER;
        else if (strcmp(refused, "import-known") == 0)
            row->why = TEXT_OUT_KNOWN;
        else if (refused[0])
            row->why = g_intern_string(refused);
        if (refused[0] && !row->is_there)
            import_say_left_behind(list, row, TEXT_ERASE_BY_COMMAND);
    }
    return 0;
}

/* ---- release and undoing ---- */

static void make_word(void *context, size_t index, struct ctl_act *act)
{
    struct sending *sending = context;
    const char *because = sending->undone_because;
    address(act, json_string_value(json_array_get(sending->people, index)), sending->run, index);
    if (because) {
        Endorse__V1__ImportWithdrawn message = ENDORSE__V1__IMPORT_WITHDRAWN__INIT;
        message.association = (char *)(uintptr_t)sending->association;
        message.import_id = (char *)(uintptr_t)sending->import_id;
        message.reason = (char *)(uintptr_t)because;
        act->message = WF_MESSAGE_IMPORT_WITHDRAWAL_ORDERED;
        wf_pack(&message.base, &act->payload);
    } else {
        Endorse__V1__ImportReleased message = ENDORSE__V1__IMPORT_RELEASED__INIT;
        message.association = (char *)(uintptr_t)sending->association;
        message.import_id = (char *)(uintptr_t)sending->import_id;
        act->message = WF_MESSAGE_IMPORT_RELEASE_ORDERED;
        wf_pack(&message.base, &act->payload);
    }
}

static void take_word(void *context, size_t index, const struct ctl_answer *answer)
{
    struct sending *sending = context;
    (void)index;
    sending->done++;
    say_progress(sending, json_array_size(sending->people));
    if (answer->ok)
        return;
    sending->refused++;
    (void)snprintf(sending->said, 256, "%s", answer->text[0] ? answer->text : answer->reason);
}

int import_tell(struct ctl *ctl, const json_t *record, const char *undone_because,
                char said[static 256], struct wf_error *error)
{
    struct sending sending = {.ctl = ctl,
                              .association = wf_text_in(record, "association"),
                              .import_id = json_string_value(json_object_get(record, "import")),
                              .people = json_object_get(record, "people"),
                              .undone_because = undone_because,
                              .said = said};
    sending.run = ctl_random_key();
    int result =
        ctl_act_all(ctl, json_array_size(sending.people), make_word, take_word, &sending, error);
    return result ? -1 : sending.refused;
}
