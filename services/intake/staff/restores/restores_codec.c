/* Connects the machine in restores_core.c to the runtime.  After a restore from a backup, it tells the staff of one
 * scope that work may have been lost.  The list of lost acts arrives in parts, which go into a log.  The notice
 * follows, and is emailed to the staff whom restores_seal() has looked up.  Stored numbers must never change. */
#include "restores.h"

#include "own_case.h"
#include "record_collection.h"
#include "wf_arena.h"
#include "wf_config.h"
#include "wf_member.h"
#include "wf_plan_mail.h"

#include "endorse/v1/internal.pb-c.h"

#include "restores_texts.def"

static const struct record_member notice[] = {
    RECORD(1, LONG, restores_notice, at),        RECORD(2, LONG, restores_notice, since),
    RECORD(3, BOOL, restores_notice, is_listed), RECORD(4, BOOL, restores_notice, replaces),
    RECORD(5, INT, restores_notice, settled),
};
static const struct record_collection collections[] = {
    RECORD_COLLECTION("notice", restores_state, count, notices, RESTORES_KEPT, notice, NULL)};

static void write_state(const void *state, struct wf_fields *fields)
{
    record_write_collections(collections, G_N_ELEMENTS(collections), state, fields);
    wf_fields_sort(fields);
}

static int read_state(const struct wf_fields *fields, void *state, struct wf_error *error)
{
    return record_read_collections(collections, G_N_ELEMENTS(collections), fields, state, error);
}

int restores_admit_unsigned(void *service, const struct wf_event_meta *meta,
                            struct wf_bytes payload, struct wf_buffer *kept, struct wf_error *error)
{
    const struct intake *intake = service;
    (void)meta;
    if (!wf_config_flag(wf_worker_config(intake->worker), "hold_deadlines"))
        return wf_fail(error, WF_DENIED, "this needs an operator's seal");
    wf_buffer_append(kept, payload.data, payload.length);
    return 0;
}

int restores_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                  struct wf_buffer *kept, struct wf_error *error)
{
    g_autoptr(GPtrArray) ids = g_ptr_array_new();
    json_auto_t *team = account_team(service, meta->self.id, STAFF_WITH_TODAY, error);
    json_auto_t *coordinators = account_team(service, meta->self.id, STAFF_COORDINATOR, error);
    if (!team || !coordinators || own_refresh(service, error))
        return -1;
    for (size_t i = 0; i < json_array_size(team); i++) {
        const char *id = wf_text_in(json_array_get(team, i), "account");
        if (!g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL) &&
            !own_has_died(service, g_hash_table_lookup(account_members_read(service), id)))
            g_ptr_array_add(ids, (char *)id);
    }
    struct wf_arena arena;
    wf_arena_init(&arena, 16 * WF_KIB);
    Endorse__V1__RestoreNoted *noted =
        (void *)wf_unpack(&endorse__v1__restore_noted__descriptor, payload, &arena);
    WF_ASSERT(noted); /* the runtime has validated it */
    noted->accounts = (const char **)ids->pdata;
    noted->n_accounts = ids->len;
    wf_pack(&noted->base, kept);
    wf_time since = noted->since_ms;
    wf_arena_fini(&arena);
    /* Without a coordinator, no one would ever see the list, and no one could undo. */
    return json_array_size(coordinators)
               ? wf_worker_hold_until_seen(((struct intake *)service)->worker, meta->self.id, since,
                                           error)
               : 0;
}

int restores_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error)
{
    struct restores_event *to = event;
    (void)service;
    to->message = payload;
    const Endorse__V1__LostWorkListed *listed = to->message;
    const Endorse__V1__RestoreNoted *noted = to->message;
    const Endorse__V1__RestoreSettled *settled = to->message;
    switch ((int)to->meta.message) {
    case WF_MESSAGE_LOST_WORK_LISTED:
        to->kind = RESTORES_LISTED;
        to->notice.at = listed->restored_ms;
        break;
    case WF_MESSAGE_RESTORE_NOTED:
        to->kind = RESTORES_NOTED;
        to->notice.at = noted->restored_ms;
        to->notice.since = noted->since_ms;
        to->notice.is_listed = noted->is_listed;
        to->notice.replaces = noted->replaces;
        break;
    case WF_MESSAGE_RESTORE_SETTLED:
        to->kind = settled->is_undone ? RESTORES_REOPENED : RESTORES_SETTLED;
        to->notice.at = settled->restored_ms;
        to->notice.settled = settled->role;
        break;
    default:
        return wf_fail(error, WF_INVALID, "no message about a restore");
    }
    return 0;
}

char *restores_log(const char *scope, wf_time restored_at)
{
    return g_strdup_printf("lost:%s:%lld", scope, (long long)restored_at);
}

static void keep_part(const struct restores_event *event, struct wf_plan *plan)
{
    const Endorse__V1__LostWorkListed *listed = event->message;
    g_autofree char *name = restores_log(event->meta.self.id, listed->restored_ms);
    struct wf_buffer packed = {0};
    wf_pack(&listed->base, &packed);
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_LOG_APPEND,
                                           .name = wf_bytes_of(name),
                                           .member = wf_bytes_of(""),
                                           .value = wf_buffer_bytes(&packed),
                                           .score = listed->part});
    wf_buffer_fini(&packed);
}

static void write_letters(const struct restores_event *event, struct wf_plan *plan)
{
    const Endorse__V1__RestoreNoted *noted = event->message;
    Endorse__V1__MailRequested mail = ENDORSE__V1__MAIL_REQUESTED__INIT;
    const struct wf_value values[] = {{"since", noted->since_words}, {"news", TEXT_REPLACES}};
    mail.template_name = "staff-restored";
    mail.association = event->meta.self.id;
    mail.link_purpose = ENDORSE__V1__LINK_PURPOSE__LINK_STAFF;
    for (size_t i = 0; i < noted->n_accounts; i++) {
        mail.to_person_id = mail.about_person_id = mail.link_application = noted->accounts[i];
        wf_plan_mail(plan, (unsigned)i, mail, values, noted->replaces ? 2 : 1);
    }
}

static int restores_plan(void *service, const void *before, const void *event,
                         struct wf_verdict verdict, const void *after, const void *effects,
                         struct wf_plan *plan, struct wf_error *error)
{
    const struct restores_event *input = event;
    (void)service, (void)before, (void)after, (void)effects, (void)error;
    if (verdict.step == WF_APPLIED && input->kind == RESTORES_LISTED)
        keep_part(input, plan);
    if (verdict.step == WF_APPLIED && input->kind == RESTORES_NOTED)
        write_letters(input, plan);
    return 0;
}

const struct wf_machine restores_machine = {
    .kind = "restores",
    .discreet = true,
    .state_size = sizeof(struct restores_state),
    .event_size = sizeof(struct restores_event),
    .step = restores_step,
    .next_deadline = intake_no_deadline,
    .is_valid = restores_is_valid,
    .read = read_state,
    .write = write_state,
    .plan = restores_plan,
};
