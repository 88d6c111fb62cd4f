/* links: ratings_kit wf_renewal wf_policy wf_wire wf_base */
/* Messages in, messages and registry entries out, stored fields there
 * and back. */
#include "../kit/shipped_policies.h"
#include "check_main.h"
#include "plan_recorder.h"
#include "standing_service.h"

#include <stdlib.h>
#include <string.h>

static struct wf_policy_book book;
static struct standing_service service;
static struct standing state;
static struct wf_plan plan;
static struct wf_arena arena;
static struct wf_error error;

static wf_time at(const char *day)
{
    wf_date date = 0;
    ck_assert(wf_date_parse(day, &date));
    return wf_time_from_utc_date(date) + 17 * WF_HOUR;
}

static void read_policies(void)
{
    error = (struct wf_error){.code = WF_OK};
    book = *shipped_policies();
    standing_service_init(&service);
    service.policy.book = &book;
    /* The person has no hours of supervision. */
    for (int32_t a = 0; a < book.count; a++) {
        for (int32_t e = 0; e < book.associations[a].edition_count; e++)
            book.associations[a].editions[e].first_renewal_free |= WF_NEED_RSC;
    }
}

static void free_policies(void)
{
    standing_service_fini(&service);
}

static void setup(void)
{
    error = (struct wf_error){.code = WF_OK};
    state = (struct standing){0};
    plan_recorder_begin(&plan, 0, 1);
    wf_arena_init(&arena, 16 * WF_KIB);
}

static void teardown(void)
{
    plan_recorder_end(&plan);
    wf_arena_fini(&arena);
}

static int decode(enum wf_message message, const char *id, const ProtobufCMessage *payload,
                  struct standing_event *event)
{
    *event = (struct standing_event){.meta.message = message};
    event->meta.self = wf_address_make(WF_RENEWAL, "standing", id);
    return standing_decode(&service, payload, event, &error);
}

static int decode_with(Endorse__V1__StandingFact *added, enum wf_message message,
                       const ProtobufCMessage *fact, struct standing_event *event)
{
    struct wf_buffer packed = {0};
    wf_pack(fact, &packed);
    added->type = wf_message_row(message)->type;
    added->data = (ProtobufCBinaryData){packed.length, packed.data};
    int result = decode(WF_MESSAGE_STANDING_FACT, "SCIMHA~p1", &added->base, event);
    wf_buffer_fini(&packed);
    return result;
}

START_TEST(what_intake_adds_reaches_the_event_of_its_kind)
{
    struct standing_event event;
    uint8_t former[sizeof(struct wf_former) + 1] = {7};
    Endorse__V1__StandingFact added = ENDORSE__V1__STANDING_FACT__INIT;
    Endorse__V1__ActivityAdded hours = ENDORSE__V1__ACTIVITY_ADDED__INIT;
    Endorse__V1__MembershipExpired ended = ENDORSE__V1__MEMBERSHIP_EXPIRED__INIT;
    ended.association = "SCIMHA";
    added.provider_categories = 6;
    added.corrects_date = true;
    added.closed_before_on = "1970-01-11";
    added.former_ids = (ProtobufCBinaryData){sizeof former - 1, former};
    ck_assert_int_eq(decode_with(&added, WF_MESSAGE_MEMBERSHIP_EXPIRED, &ended.base, &event), 0);
    ck_assert(event.membership_end.corrects_date);
    ck_assert_int_eq(decode_with(&added, WF_MESSAGE_ACTIVITY_ADDED, &hours.base, &event), 0);
    ck_assert_uint_eq(event.hours.entry.provider_categories, 6);
    ck_assert_int_eq(event.hours.closed_before, 10);
    ck_assert_mem_eq(&event.hours.entry.former, former, sizeof former - 1);
    added.former_ids.len++;
    ck_assert_int_eq(decode_with(&added, WF_MESSAGE_ACTIVITY_ADDED, &hours.base, &event), -1);
}
END_TEST

/* Decodes, steps and plans, as the runtime does; the plan of the last step is kept. */
static enum wf_step run(const struct standing_event *event, wf_time now)
{
    static struct standing after;
    static struct standing_effects effects;
    memset(&after, 0, sizeof after);
    memset(&effects, 0, sizeof effects);
    struct wf_verdict verdict =
        standing_step(&service.policy, &state, event, now, &after, &effects);
    plan_recorder_end(&plan);
    plan_recorder_begin(&plan, now, 1);
    bool applied = verdict.step == WF_APPLIED;
    ck_assert_int_eq(standing_plan(&service, &state, event, verdict, applied ? &after : NULL,
                                   applied ? &effects : NULL, &plan, &error),
                     0);
    if (applied)
        state = after;
    return verdict.step;
}

static Endorse__V1__EndorsementGranted granted(void)
{
    Endorse__V1__EndorsementGranted message = ENDORSE__V1__ENDORSEMENT_GRANTED__INIT;
    message.association = "SCIMHA";
    message.person_id = "p1";
    message.category = ENDORSE__V1__CATEGORY__FS;
    message.age_line = ENDORSE__V1__AGE_LINE__IMH;
    message.application_id = "app-1";
    message.submitted_on = "2025-01-10";
    message.endorsed_on = "2025-03-01";
    message.edition = "2025-01-01";
    return message;
}

static void grant(void)
{
    struct standing_event event;
    Endorse__V1__EndorsementGranted message = granted();
    ck_assert_msg(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1", &message.base, &event) == 0,
                  "%s", error.text);
    ck_assert_int_eq(run(&event, at("2025-03-02")), WF_APPLIED);
}

static const char *fact_event = "";

static int fact(const char *type, const ProtobufCMessage *inner, struct standing_event *event)
{
    struct wf_buffer packed = {0};
    wf_pack(inner, &packed);
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    message.type = type;
    message.event_id = fact_event;
    message.portal = fact_event[0] != '\0' ? "sc-portal" : "";
    message.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    int result = decode(WF_MESSAGE_STANDING_FACT, "SCIMHA~p1", &message.base, event);
    wf_buffer_fini(&packed);
    return result;
}

static void *sent(size_t number, enum wf_message message, const char *id)
{
    ck_assert_uint_lt(number, plan.send_count);
    ck_assert_int_eq(plan.sends[number].message, message);
    if (id != NULL)
        ck_assert_str_eq(plan.sends[number].id, id);
    void *unpacked = wf_unpack(wf_message_row(message)->descriptor,
                               wf_buffer_bytes(&plan.sends[number].payload), &arena);
    ck_assert_ptr_nonnull(unpacked);
    return unpacked;
}

static bool index_is(size_t number, enum wf_index_op op, const char *name, const char *member,
                     const char *value)
{
    const struct wf_index *index = &plan.indexes[number];
    return number < plan.index_count && index->op == op && index->name.length == strlen(name) &&
           memcmp(index->name.data, name, strlen(name)) == 0 &&
           index->member.length == strlen(member) &&
           (index->member.length == 0 || memcmp(index->member.data, member, strlen(member)) == 0) &&
           index->value.length == strlen(value) &&
           (index->value.length == 0 || memcmp(index->value.data, value, strlen(value)) == 0);
}

/* Written fields read back are the same state; every field cut short is refused. */
static void fields_agree(void)
{
    struct wf_fields fields = {0};
    static struct standing again;
    memset(&again, 0, sizeof again);
    standing_write(&state, &fields);
    ck_assert_msg(standing_read(&fields, &again, &error) == 0, "%s", error.text);
    ck_assert_int_eq(memcmp(&again, &state, sizeof state), 0);
    for (size_t i = 0; i < fields.count; i++) {
        size_t whole = fields.rows[i].value.length;
        static struct standing broken;
        memset(&broken, 0, sizeof broken);
        fields.rows[i].value.length = 3;
        ck_assert_int_eq(standing_read(&fields, &broken, &error), -1);
        ck_assert_int_eq(error.code, WF_BROKEN);
        fields.rows[i].value.length = whole;
    }
    wf_fields_fini(&fields);
}

START_TEST(spec_4_grant_is_told_and_shown)
{
    grant();
    ck_assert_uint_eq(plan.send_count, 1);
    const Endorse__V1__StandingChanged *changed = sent(0, WF_MESSAGE_STANDING_CHANGED, "p1");
    ck_assert_str_eq(changed->association, "SCIMHA");
    ck_assert_str_eq(changed->person_id, "p1");
    ck_assert_int_eq(changed->category, ENDORSE__V1__CATEGORY__FS);
    ck_assert_int_eq(changed->age_line, ENDORSE__V1__AGE_LINE__IMH);
    ck_assert_int_eq(changed->status, ENDORSE__V1__STANDING_STATUS__STANDING_ACTIVE);
    ck_assert_str_eq(changed->since_on, "2025-03-01");
    ck_assert_str_eq(changed->renewal_due_on, "2025-12-31");
    ck_assert_str_eq(changed->application_id, "app-1");
    ck_assert_uint_eq(plan.index_count,
                      5); /* two stamp it for the staff's lists, and one is its log */
    ck_assert(index_is(0, WF_INDEX_HASH_PUT, "registry", "SCIMHA~p1~FS~IMH",
                       "active|2025-03-01|2025-12-31"));
    ck_assert(index_is(1, WF_INDEX_COUNT_UP, "registry-mark", "", ""));
    ck_assert_str_eq(plan.edition, "2025-01-01");
}
END_TEST

START_TEST(spec_5_lapse_drops_the_entry_in_the_same_plan)
{
    grant();
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    while (state.phase != STANDING_LAPSED)
        ck_assert_int_eq(run(&tick, standing_next_deadline(&service.policy, &state)), WF_APPLIED);
    const Endorse__V1__StandingChanged *changed = sent(0, WF_MESSAGE_STANDING_CHANGED, "p1");
    ck_assert_int_eq(changed->status, ENDORSE__V1__STANDING_STATUS__STANDING_LAPSED);
    ck_assert_str_eq(changed->since_on, "2026-02-01");
    ck_assert_str_eq(changed->renewal_due_on, "");
    const Endorse__V1__MailRequested *mail = sent(1, WF_MESSAGE_MAIL_REQUESTED, NULL);
    ck_assert_str_eq(mail->template_name, "standing-lapsed");
    ck_assert_str_eq(mail->to_person_id, "p1");
    ck_assert_uint_eq(mail->n_arguments, 11);
    ck_assert_str_eq(mail->arguments[0]->value, "Infant Family Specialist (IFS)");
    ck_assert_str_eq(mail->arguments[1]->name, "lapsed_on");
    ck_assert_str_eq(mail->arguments[1]->value, "2026-02-01");
    ck_assert_str_eq(mail->arguments[3]->name, "missed-until");
    ck_assert(index_is(0, WF_INDEX_HASH_DROP, "registry", "SCIMHA~p1~FS~IMH", ""));
    ck_assert(index_is(2, WF_INDEX_COUNT_UP, "registry-mark", "", ""));
}
END_TEST

START_TEST(spec_5_erasure_drops_the_entry)
{
    grant();
    struct standing_event event;
    Endorse__V1__PersonErased message = ENDORSE__V1__PERSON_ERASED__INIT;
    message.person_id = "p1";
    ck_assert_int_eq(decode(WF_MESSAGE_PERSON_ERASED, "SCIMHA~p1", &message.base, &event), 0);
    ck_assert_int_eq(run(&event, at("2025-04-01")), WF_APPLIED);
    ck_assert(index_is(0, WF_INDEX_HASH_DROP, "registry", "SCIMHA~p1~FS~IMH", ""));
    const Endorse__V1__StandingChanged *changed = sent(0, WF_MESSAGE_STANDING_CHANGED, "p1");
    ck_assert_int_eq(changed->status, ENDORSE__V1__STANDING_STATUS__STANDING_ERASED);
    ck_assert_str_eq(changed->application_id, "");
}
END_TEST

START_TEST(spec_6_mails_say_what_is_missing)
{
    grant();
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    ck_assert_int_eq(run(&tick, at("2025-10-01")), WF_APPLIED);
    const Endorse__V1__RenewalNoted *note = sent(0, WF_MESSAGE_RENEWAL_NOTED, "p1");
    ck_assert_str_eq(note->about, "opened");
    const Endorse__V1__MailRequested *mail = sent(1, WF_MESSAGE_MAIL_REQUESTED, NULL);
    ck_assert_str_eq(mail->template_name, "renewal-opened");
    ck_assert_uint_eq(mail->n_arguments, 10);
    ck_assert_str_eq(mail->arguments[5]->name, "owes-fee");
    ck_assert_str_eq(mail->arguments[1]->name, "due_on");
    ck_assert_str_eq(mail->arguments[1]->value, "2025-12-31");
    ck_assert_str_eq(mail->arguments[3]->name, "needs");
    ck_assert_str_eq(mail->arguments[3]->value,
                     "the renewal form, a new signature on the Code of Ethics, a signed statement "
                     "on sanctions, the $25 renewal fee, and membership through December 31, 2025");
    ck_assert_uint_eq(plan.index_count, 4); /* stamp, log, and a mail fact: the entry is the same */
}
END_TEST

START_TEST(spec_2_facts_of_portals_become_events)
{
    struct standing_event event;
    Endorse__V1__RenewalSubmitted renewal = ENDORSE__V1__RENEWAL_SUBMITTED__INIT;
    renewal.association = "SCIMHA";
    renewal.category = ENDORSE__V1__CATEGORY__MHM_RF;
    renewal.age_line = ENDORSE__V1__AGE_LINE__ECMH;
    renewal.submitted_on = "2025-10-02";
    ck_assert_int_eq(fact("org.endorse.renewal.submitted.v1", &renewal.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_SUBMITTED);
    ck_assert_int_eq(event.category, 8);
    ck_assert_int_eq(event.age_line, 2);
    ck_assert_str_eq(event.association, "SCIMHA");
    ck_assert_str_eq(event.person, "p1");

    Endorse__V1__FeePaid fee = ENDORSE__V1__FEE_PAID__INIT;
    fee.association = "SCIMHA";
    fee.payment_id = "pay-1";
    fee.kind = ENDORSE__V1__FEE_KIND__FEE_LATE;
    fee.amount_minor = 2500;
    fee.currency = "USD";
    fee.paid_on = "2026-01-20";
    ck_assert_int_eq(fact("org.endorse.renewal.fee.paid.v1", &fee.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_FEE);
    ck_assert_int_eq(event.payment.amount_minor, 2500);
    fee.amount_minor = -1;
    ck_assert_int_eq(fact("org.endorse.renewal.fee.paid.v1", &fee.base, &event), -1);

    Endorse__V1__MembershipExpired ended = ENDORSE__V1__MEMBERSHIP_EXPIRED__INIT;
    ended.association = "SCIMHA";
    ended.expired_on = "2026-06-30";
    ck_assert_int_eq(fact("org.endorse.membership.expired.v1", &ended.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_MEMBER_ENDED);

    Endorse__V1__NoSanctionAttested attested = ENDORSE__V1__NO_SANCTION_ATTESTED__INIT;
    attested.association = "SCIMHA";
    attested.attested_on = "2026-01-20";
    ck_assert_int_eq(fact("org.endorse.renewal.no-sanction.attested.v1", &attested.base, &event),
                     0);
    ck_assert_int_eq(event.kind, STANDING_ON_NO_SANCTION);
    Endorse__V1__PersonNameChanged name = ENDORSE__V1__PERSON_NAME_CHANGED__INIT;
    ck_assert_int_eq(fact("org.endorse.person.name.changed.v1", &name.base, &event), -1);
}
END_TEST

START_TEST(spec_2_10_ways_of_portals_become_events)
{
    struct standing_event event;
    Endorse__V1__Retired retired = ENDORSE__V1__RETIRED__INIT;
    ck_assert_int_eq(fact("org.endorse.standing.retired.v1", &retired.base, &event), -1);
    retired.association = "SCIMHA";
    retired.on = "2026-01-02";
    ck_assert_int_eq(fact("org.endorse.standing.retired.v1", &retired.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_RETIRED);
    Endorse__V1__SanctionReported sanction = ENDORSE__V1__SANCTION_REPORTED__INIT;
    sanction.association = "SCIMHA";
    sanction.reported_on = "2026-01-02";
    ck_assert_int_eq(fact("org.endorse.standing.sanction.reported.v1", &sanction.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_SANCTIONED);
    Endorse__V1__SanctionLifted lifted = ENDORSE__V1__SANCTION_LIFTED__INIT;
    lifted.association = "SCIMHA";
    lifted.lifted_on = "2026-01-02";
    ck_assert_int_eq(fact("org.endorse.standing.sanction.lifted.v1", &lifted.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_LIFTED);
    Endorse__V1__ReinstatementRequested back = ENDORSE__V1__REINSTATEMENT_REQUESTED__INIT;
    back.association = "SCIMHA";
    back.requested_on = "2026-01-02";
    ck_assert_int_eq(fact("org.endorse.standing.reinstatement.requested.v1", &back.base, &event),
                     0);
    ck_assert_int_eq(event.kind, STANDING_ON_REINSTATEMENT);
    Endorse__V1__LeaveStarted leave = ENDORSE__V1__LEAVE_STARTED__INIT;
    leave.association = "SCIMHA";
    leave.from_on = "2026-01-02";
    leave.until_on = "2026-11-02";
    ck_assert_int_eq(fact("org.endorse.standing.leave.started.v1", &leave.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_LEAVE);
    ck_assert_int_eq(event.leave.until - event.dated_on, 304);
    Endorse__V1__CategoryChanged archived = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    archived.association = "SCIMHA";
    archived.category = ENDORSE__V1__CATEGORY__FS;
    archived.age_line = ENDORSE__V1__AGE_LINE__IMH;
    ck_assert_int_eq(fact("org.endorse.standing.category.archived.v1", &archived.base, &event), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_ARCHIVED);
}
END_TEST

/* Where it is held, since when, what it came with, and the due date that it takes to Virginia. */
static const struct {
    const char *id, *endorsed, *brought, *taken;
} transfers[] = {{"MassAIMH", "2020-03-01", "2027-12-31", "2027-12-31"},
                 {"MassAIMH", "2026-12-26", "", ""},
                 {"NAIMH", "2020-03-01", "", "2027-12-31"},
                 {"NAIMH", "2020-03-01", "2026-12-31", "2026-12-31"}};

START_LOOP_TEST(spec_2_14_a_transfer_takes_the_due_date_along, 0,
                sizeof transfers / sizeof transfers[0])
{
    struct standing_event event;
    char id[WF_ID_MAX + 1];
    Endorse__V1__EndorsementGranted message = granted();
    message.association = transfers[_i].id;
    message.submitted_on = message.endorsed_on = transfers[_i].endorsed;
    message.renewed_until_on = transfers[_i].brought;
    (void)snprintf(id, sizeof id, "%s~p1", transfers[_i].id);
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, id, &message.base, &event), 0);
    ck_assert_int_eq(run(&event, at("2026-12-26")), WF_APPLIED);
    event = (struct standing_event){.kind = STANDING_ON_TRANSFERRED,
                                    .transfer.to_association = "VAIMH"};
    ck_assert_int_eq(run(&event, at("2026-12-26")), WF_APPLIED);
    const Endorse__V1__EndorsementGranted *moved =
        sent(1, WF_MESSAGE_ENDORSEMENT_GRANTED, "VAIMH~p1");
    ck_assert_str_eq(moved->renewed_until_on, transfers[_i].taken);
}
END_TEST

START_TEST(spec_2_14_a_transfer_is_known_by_its_sender)
{
    const struct wf_address senders[] = {wf_address_make(WF_RENEWAL, "standing", "VAIMH~p1"),
                                         wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p2"),
                                         wf_address_make(WF_INTAKE, "application", "app-1")};
    Endorse__V1__EndorsementGranted message = granted();
    for (int i = 0; i < 3; i++) {
        struct standing_event event = {
            .meta = {.message = WF_MESSAGE_ENDORSEMENT_GRANTED,
                     .self = wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p1"),
                     .from = senders[i]}};
        ck_assert_int_eq(standing_decode(&service, &message.base, &event, &error), 0);
        ck_assert_int_eq(event.grant.is_transfer, i == 0);
    }
}
END_TEST

START_TEST(spec_2_18_what_an_application_withdraws_is_known_by_its_sender)
{
    const struct wf_address senders[] = {wf_address_make(WF_INTAKE, "application", "app-1"),
                                         wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p2"),
                                         wf_address_make(WF_INTAKE, "person", "p1"),
                                         {0}};
    Endorse__V1__EndorsementWithdrawn withdrawn = ENDORSE__V1__ENDORSEMENT_WITHDRAWN__INIT;
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    withdrawn.association = "SCIMHA";
    withdrawn.category = ENDORSE__V1__CATEGORY__FS;
    withdrawn.age_line = ENDORSE__V1__AGE_LINE__IMH;
    wf_pack(&withdrawn.base, &packed);
    message.type = wf_message_row(WF_MESSAGE_ENDORSEMENT_WITHDRAWN)->type;
    message.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    for (int i = 0; i < 4; i++) {
        struct standing_event event = {
            .meta = {.message = WF_MESSAGE_STANDING_FACT,
                     .self = wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p1"),
                     .from = senders[i]}};
        ck_assert_int_eq(standing_decode(&service, &message.base, &event, &error), 0);
        ck_assert_int_eq(event.is_of_application, i < 2);
    }
    wf_buffer_fini(&packed);
}
END_TEST

START_TEST(what_an_application_archives_is_the_end_of_emerging_status)
{
    Endorse__V1__CategoryChanged archived = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    archived.association = "SCIMHA";
    archived.category = ENDORSE__V1__CATEGORY__FS;
    archived.age_line = ENDORSE__V1__AGE_LINE__IMH;
    wf_pack(&archived.base, &packed);
    message.type = wf_message_row(WF_MESSAGE_CATEGORY_ARCHIVED)->type;
    message.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    struct standing_event event = {
        .meta = {.message = WF_MESSAGE_STANDING_FACT,
                 .self = wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p1"),
                 .from = wf_address_make(WF_INTAKE, "application", "app-1")}};
    ck_assert_int_eq(standing_decode(&service, &message.base, &event, &error), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_EMERGING_ENDED);
    /* Format 8 named no application. */
    ck_assert_str_eq(event.application, "app-1");
    ck_assert(event.is_unmarked);
    wf_buffer_fini(&packed);
}
END_TEST

START_LOOP_TEST(what_the_gateway_archives_is_the_persons_own_act_and_never_a_removal, 0, 2)
{
    Endorse__V1__CategoryChanged archived = ENDORSE__V1__CATEGORY_CHANGED__INIT;
    Endorse__V1__StandingFact message = ENDORSE__V1__STANDING_FACT__INIT;
    struct wf_buffer packed = {0};
    archived.association = "SCIMHA";
    archived.category = ENDORSE__V1__CATEGORY__FS;
    archived.age_line = ENDORSE__V1__AGE_LINE__IMH;
    archived.is_mistake = _i;
    wf_pack(&archived.base, &packed);
    message.type = wf_message_row(WF_MESSAGE_CATEGORY_ARCHIVED)->type;
    message.data = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    struct standing_event event = {
        .meta = {.message = WF_MESSAGE_STANDING_FACT,
                 .self = wf_address_make(WF_RENEWAL, "standing", "SCIMHA~p1"),
                 .actor = "self"}};
    ck_assert_int_eq(standing_decode(&service, &message.base, &event, &error), 0);
    ck_assert_int_eq(event.kind, STANDING_ON_ARCHIVED);
    ck_assert(event.archive.is_own && event.archive.can_be_undone);
    wf_buffer_fini(&packed);
}
END_TEST

START_TEST(spec_5_sanction_leaves_no_active_entry)
{
    grant();
    struct standing_event event = {.kind = STANDING_ON_SANCTIONED};
    ck_assert_int_eq(run(&event, at("2025-04-01")), WF_APPLIED);
    ck_assert(index_is(0, WF_INDEX_HASH_DROP, "registry", "SCIMHA~p1~FS~IMH", ""));
    /* The applications hear first. */
    const Endorse__V1__StandingChanged *changed = sent(1, WF_MESSAGE_STANDING_CHANGED, "p1");
    ck_assert_int_eq(changed->status, ENDORSE__V1__STANDING_STATUS__STANDING_INACTIVE_SANCTION);
    const Endorse__V1__MailRequested *mail = sent(2, WF_MESSAGE_MAIL_REQUESTED, NULL);
    ck_assert_str_eq(mail->template_name, "standing-inactive");
    ck_assert_str_eq(mail->arguments[1]->value, "2025-04-01");
    fields_agree();
}
END_TEST

static void happens(enum standing_kind kind, const char *today)
{
    struct standing_event event = {.kind = kind,
                                   .category = ENDORSE__V1__CATEGORY__FS,
                                   .age_line = ENDORSE__V1__AGE_LINE__IMH,
                                   .application = "app-1",
                                   .is_unmarked = kind == STANDING_ON_EMERGING_ENDED};
    ck_assert_int_eq(run(&event, at(today)), WF_APPLIED);
}

static const struct {
    enum standing_kind kind;
    const char *row;
} ways_out[] = {{STANDING_ON_SANCTIONED, "ended|2025-03-01|2026-01-01|inactive"},
                {STANDING_ON_TICK, "ended|2025-03-01|2026-02-01|inactive"},
                {STANDING_ON_ARCHIVED, "ended|2025-03-01|2026-01-01"}};

START_LOOP_TEST(spec_5_1_a_lapse_and_a_sanction_are_marked_alike, 0,
                sizeof ways_out / sizeof ways_out[0])
{
    grant();
    if (ways_out[_i].kind != STANDING_ON_TICK)
        happens(ways_out[_i].kind, "2026-01-01");
    while (state.cycle.due != 0)
        happens(STANDING_ON_TICK, "2026-02-02");
    ck_assert(
        index_is(1, WF_INDEX_HASH_PUT, "registry-ended", "SCIMHA~p1~FS~IMH", ways_out[_i].row));
    happens(STANDING_ON_ERASED, "2026-03-01");
    ck_assert(index_is(0, WF_INDEX_HASH_DROP, "registry-ended", "SCIMHA~p1~FS~IMH", ""));
}
END_TEST

START_TEST(spec_5_1_who_still_holds_an_endorsement_is_not_inactive)
{
    grant();
    while (state.cycle.due != 0)
        happens(STANDING_ON_TICK, "2026-02-02");
    struct standing_event other = {.kind = STANDING_ON_GRANTED,
                                   .category = ENDORSE__V1__CATEGORY__MHS,
                                   .age_line = ENDORSE__V1__AGE_LINE__IMH,
                                   .dated_on = state.phase_since};
    ck_assert_int_eq(run(&other, at("2026-03-01")), WF_APPLIED);
    ck_assert(index_is(0, WF_INDEX_HASH_PUT, "registry-ended", "SCIMHA~p1~FS~IMH",
                       "ended|2025-03-01|2026-02-01"));
}
END_TEST

START_TEST(the_end_of_emerging_status_keeps_the_day_of_a_lapse)
{
    grant();
    while (state.cycle.due != 0)
        happens(STANDING_ON_TICK, "2026-02-02");
    happens(STANDING_ON_EMERGING_ENDED, "2026-06-01");
    ck_assert(index_is(0, WF_INDEX_HASH_PUT, "registry-ended", "SCIMHA~p1~FS~IMH",
                       "ended|2025-03-01|2026-02-01|emerging"));
    fields_agree();
}
END_TEST

START_TEST(spec_5_1_what_an_earlier_release_stored_catches_up)
{
    grant();
    happens(STANDING_ON_SANCTIONED, "2025-04-01");
    state.is_indexed = false;
    happens(STANDING_ON_INDEXED, "2026-03-01");
    ck_assert(index_is(0, WF_INDEX_HASH_DROP, "registry", "SCIMHA~p1~FS~IMH", ""));
    ck_assert(index_is(1, WF_INDEX_HASH_PUT, "registry-ended", "SCIMHA~p1~FS~IMH",
                       "ended|2025-03-01|2025-04-01|inactive"));
    ck_assert_uint_eq(plan.send_count, 0);
}
END_TEST

static const Endorse__V1__GrantAnswered *ask_grant(enum wf_step expected)
{
    struct standing_event event;
    Endorse__V1__EndorsementGranted message = granted();
    message.asked = 7;
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1", &message.base, &event), 0);
    ck_assert_int_eq(run(&event, at("2025-04-02")), expected);
    size_t number = 0;
    while (number + 1 < plan.send_count && plan.sends[number].message != WF_MESSAGE_GRANT_ANSWERED)
        number++;
    const Endorse__V1__GrantAnswered *answer = sent(number, WF_MESSAGE_GRANT_ANSWERED, "app-1");
    ck_assert_uint_eq(answer->asked, 7);
    return answer;
}

START_TEST(spec_4_every_asked_grant_is_answered_or_parked)
{
    ck_assert_ptr_null(ask_grant(WF_APPLIED)->stopped_by);
    ck_assert_ptr_null(ask_grant(WF_APPLIED)->stopped_by); /* it is on the registry already */
    run(&(struct standing_event){.kind = STANDING_ON_SANCTIONED}, at("2025-04-02"));
    ck_assert_int_eq(ask_grant(WF_REFUSED)->stopped_by->state,
                     ENDORSE__V1__SANCTION_STATE__SANCTION_IN_FORCE);
    run(&(struct standing_event){.kind = STANDING_ON_ERASED}, at("2025-04-02"));
    ck_assert_int_eq(ask_grant(WF_REFUSED)->stopped_by->state,
                     ENDORSE__V1__SANCTION_STATE__SANCTION_BEING_ASKED);
    struct standing_event unknown = {
        .kind = STANDING_ON_GRANTED, .association = "Nowhere", .grant.asked = 1};
    size_t answers = plan.send_count;
    ck_assert_int_eq(standing_plan(&service, &(struct standing){0}, &unknown,
                                   wf_refused(STANDING_BECAUSE_ASSOCIATION_UNKNOWN), NULL, NULL,
                                   &plan, &error),
                     0);
    ck_assert_uint_eq(plan.send_count, answers); /* so the runtime parks it */
}
END_TEST

START_TEST(spec_4_refused_fact_is_told_to_who_named_it)
{
    struct standing_event event;
    Endorse__V1__EthicsSigned ethics = ENDORSE__V1__ETHICS_SIGNED__INIT;
    ethics.association = "SCIMHA";
    ethics.version = "1";
    ethics.signed_on = "2025-10-02";
    ck_assert_int_eq(fact("org.endorse.renewal.ethics.attested.v1", &ethics.base, &event), 0);
    ck_assert_int_eq(run(&event, at("2025-10-02")), WF_REFUSED);
    ck_assert_uint_eq(plan.send_count, 0);
    fact_event = "event-7";
    ck_assert_int_eq(fact("org.endorse.renewal.ethics.attested.v1", &ethics.base, &event), 0);
    fact_event = "";
    ck_assert_int_eq(run(&event, at("2025-10-02")), WF_REFUSED);
    ck_assert_uint_eq(plan.send_count, 1);
    const Endorse__V1__StandingFactAnswered *told =
        sent(0, WF_MESSAGE_STANDING_FACT_ANSWERED, "p1");
    ck_assert_str_eq(told->event_id, "event-7");
    ck_assert_str_eq(told->portal, "sc-portal");
    ck_assert_str_eq(told->type, "org.endorse.renewal.ethics.attested.v1");
    ck_assert_str_eq(told->reason, "not-endorsed");
    ck_assert_str_eq(told->association, "SCIMHA");
}
END_TEST

START_TEST(spec_2_bad_fields_are_named)
{
    struct standing_event event;
    Endorse__V1__EndorsementGranted message = granted();
    message.endorsed_on = "2025-02-30";
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1", &message.base, &event),
                     -1);
    ck_assert_int_eq(error.code, WF_INVALID);
    ck_assert_ptr_nonnull(strstr(error.text, "endorsed_on"));
    message = granted();
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p2", &message.base, &event),
                     -1);
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "VAIMH~p1", &message.base, &event), -1);
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "nobody", &message.base, &event), -1);
    message.category = (Endorse__V1__Category)9;
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1", &message.base, &event),
                     -1);
    Endorse__V1__Retired retired = ENDORSE__V1__RETIRED__INIT;
    ck_assert_int_eq(fact("org.endorse.nothing.v1", &retired.base, &event), -1);
    ck_assert_int_eq(fact("endorse.person.erased.v1", &retired.base, &event), -1);
}
END_TEST

START_TEST(spec_1_stored_fields_there_and_back)
{
    struct wf_fields none = {0};
    ck_assert_int_eq(standing_read(&none, &state, &error), 0);
    standing_write(&state, &none);
    ck_assert_uint_eq(none.count, 0);
    grant();
    fields_agree();
    struct standing_event event = {.kind = STANDING_ON_FEE, .payment.kind = STANDING_FEE_RENEWAL};
    strcpy(event.payment.currency, "USD");
    strcpy(event.payment.id, "pay-1");
    event.payment.amount_minor = 100;
    event.dated_on = state.designations[0].since;
    ck_assert_int_eq(run(&event, at("2025-03-03")), WF_APPLIED);
    fields_agree();
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    while (state.phase != STANDING_LAPSED) {
        ck_assert_int_eq(run(&tick, standing_next_deadline(&service.policy, &state)), WF_APPLIED);
        fields_agree();
    }
    struct standing_event erased = {.kind = STANDING_ON_ERASED};
    ck_assert_int_eq(run(&erased, at("2026-03-03")), WF_APPLIED);
    fields_agree();
}
END_TEST

/* As the releases before format 2 stored a standing whose renewal was open. */
START_TEST(spec_1_format_1_is_still_read)
{
    static const char *const stored[][2] = {
        {"a01", "1 h1 1 1500 0 2025-02-01 2025-03-01 6 32"},
        {"d01",
         "1 2 1 1 2025-03-01 2025-12-31 2025-01-10 2025-03-01 0 app-1 2025-01-01 2025-01-01"},
        {"head", "1 open SCIMHA p1 2025-12-31 2026-06-30 2025-10-02 1 0 0 0"},
        {"more", "1 0 1 0 3a 2025-10-01"},
        {"p1", "1 pay-1 2500 2025-10-03"}};
    struct wf_fields fields = {0};
    for (size_t i = 0; i < sizeof stored / sizeof stored[0]; i++)
        wf_fields_add(&fields,
                      (struct wf_bytes){(const uint8_t *)stored[i][0], strlen(stored[i][0])},
                      (struct wf_bytes){(const uint8_t *)stored[i][1], strlen(stored[i][1])});
    ck_assert_msg(standing_read(&fields, &state, &error) == 0, "%s", error.text);
    wf_fields_fini(&fields);
    ck_assert_int_eq(state.phase, STANDING_OPEN);
    ck_assert_uint_eq(state.audit_seed, 0x3a);
    ck_assert(state.activities[0].reviewing && state.activities[0].provider_named);
    ck_assert_uint_eq(state.activities[0].provider_categories, 32);
    ck_assert_str_eq(state.designations[0].application, "app-1");
    ck_assert_int_eq(state.designations[0].term.due, state.cycle.due);
    ck_assert_int_eq(state.payments[0].amount_minor, 2500);
    fields_agree();
    /* It goes on: what is there counts, and the form completes it. */
    struct standing_event event = {.kind = STANDING_ON_NO_SANCTION};
    event.dated_on = state.payments[0].paid_on;
    ck_assert_int_eq(run(&event, at("2025-10-05")), WF_APPLIED);
    event = (struct standing_event){.kind = STANDING_ON_SUBMITTED, .category = 2, .age_line = 1};
    event.dated_on = state.payments[0].paid_on;
    ck_assert_int_eq(run(&event, at("2025-10-05")), WF_APPLIED);
    ck_assert_int_eq(state.phase, STANDING_CURRENT);
}
END_TEST

START_TEST(operators_see_state_and_category)
{
    grant();
    struct standing_event tick = {.kind = STANDING_ON_TICK};
    ck_assert_int_eq(run(&tick, at("2025-10-01")), WF_APPLIED);
    struct wf_buffer json = {0};
    standing_show(&state, &json);
    wf_buffer_append(&json, "", 1);
    ck_assert_ptr_nonnull(strstr((const char *)json.data, "\"state\":\"open\""));
    ck_assert_ptr_nonnull(strstr((const char *)json.data, "\"category\":\"FS\""));
    wf_buffer_fini(&json);
}
END_TEST

START_LOOP_TEST(spec_2_18_a_joined_record_passes_a_grant_on_as_it_came, 0, 4)
{
    struct standing_event event;
    Endorse__V1__EndorsementGranted message = granted();
    message.asked = 7;
    message.active_since_on = _i == 2 ? "2025-03-01" : "";
    message.undoes_transfer = _i == 3;
    message.is_return = message.needs_statement = _i == 1;
    state = (struct standing){.association = "SCIMHA", .person = "p1", .joined_to = "p2"};
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p1", &message.base, &event), 0);
    event.grant.is_transfer = _i >= 2;
    ck_assert_int_eq(run(&event, at("2025-03-02")), WF_APPLIED);
    size_t place = 0;
    while (place < plan.send_count && plan.sends[place].message != WF_MESSAGE_ENDORSEMENT_GRANTED)
        place++;
    const Endorse__V1__EndorsementGranted *passed =
        sent(place, WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p2");
    ck_assert_int_eq(passed->asked, 7);
    ck_assert_int_eq(passed->needs_statement, message.needs_statement);
    ck_assert_int_eq(passed->is_return, message.is_return);
    ck_assert_int_eq(decode(WF_MESSAGE_ENDORSEMENT_GRANTED, "SCIMHA~p2", &passed->base, &event), 0);
    ck_assert_int_eq(standing_is_approval(&event), _i < 2);
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("codec", .load = load, .before_all = read_policies, .after_all = free_policies,
          .before_each = setup, .after_each = teardown);
