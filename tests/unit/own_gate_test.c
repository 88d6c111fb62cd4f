/* links: intake_world_kit wf_intake wf_intake_core wf_kit wf_runtime wf_wire wf_policy wf_base */
/* Every message that the workspace may send about a case, as its owner and as a colleague, without any page between.
 * The messages come from messages.def, so a new one is tried without a line here. */
#include "application_codec.h"
#include "check_main.h"
#include "intake_world.h"
#include "wf_prelude.h"
#include "wf_staff.h"

#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

#define OWNER "staff.00000000000000000001"
#define COLLEAGUE "staff.00000000000000000002"
#define STAND_IN "staff.00000000000000000003"
#define SAM "staff.00000000000000000004"
#define HERE(account) "staff/MassAIMH/" account
#define KIND(name) ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_##name

static struct intake_world world;
static struct wf_bus *staff, *reference, *renewal;
static char applicant[WF_ID_MAX + 1];

struct asked {
    enum wf_message message;
    const char *actor, *to;
    const ProtobufCMessage *payload; /* NULL: an empty one */
    bool is_dry;
};

static void send_to(enum wf_service service, struct asked asked)
{
    static unsigned count;
    Endorse__V1__Request request = ENDORSE__V1__REQUEST__INIT;
    struct wf_buffer payload = {0}, frame = {0};
    g_autofree char *key = g_strdup_printf("key-%u", ++count);
    if (asked.payload)
        wf_pack(asked.payload, &payload);
    request.request = count;
    request.type = wf_message_row(asked.message)->type;
    request.from = wf_service_name(WF_STAFF);
    request.actor = asked.actor;
    request.to = asked.to;
    *(asked.is_dry ? &request.dry_key : &request.key) = key;
    request.payload = (ProtobufCBinaryData){payload.length, payload.data};
    wf_prelude_append(&frame, WF_KIND_REQUEST);
    wf_pack(&request.base, &frame);
    ck_assert(wf_bus_send(staff, service, 0, wf_buffer_bytes(&frame), NULL) == 0);
    wf_buffer_fini(&payload);
    wf_buffer_fini(&frame);
}

static const Endorse__V1__Reply *next_reply(void)
{
    struct wf_frame frame;
    struct wf_bytes body;
    wf_arena_clear(&world.arena);
    if (!wf_bus_receive(staff, &frame) || wf_prelude_read(frame.bytes, &body) != WF_KIND_REPLY)
        return NULL;
    return (const void *)wf_unpack(&endorse__v1__reply__descriptor, body, &world.arena);
}

static bool got_request(struct wf_bus *bus)
{
    struct wf_frame frame;
    struct wf_bytes body;
    bool got = false;
    while (wf_bus_receive(bus, &frame))
        got |= wf_prelude_read(frame.bytes, &body) == WF_KIND_REQUEST;
    return got;
}

/* The gate's reason, or "admitted" for whatever else becomes of the request. */
static const char *ask(struct asked asked)
{
    send_to(WF_INTAKE, asked);
    intake_world_settle(&world);
    bool is_passed_on = got_request(reference) | got_request(renewal);
    const Endorse__V1__Reply *reply = next_reply();
    ck_assert_msg(is_passed_on == !reply, "%s", wf_message_row(asked.message)->type);
    if (is_passed_on) { /* it is asked again until its time is over */
        virtual_clock_advance(&world.clock, 3 * WF_SECOND);
        intake_world_settle(&world);
        (void)(got_request(reference) | got_request(renewal));
        ck_assert_int_eq(next_reply()->status, ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_BUSY);
    }
    return reply && reply->status == ENDORSE__V1__REPLY_STATUS__REPLY_STATUS_DENIED ? reply->reason
                                                                                    : "admitted";
}

static const char *grant(const char *actor, const char *account, const char *place, unsigned role,
                         const char *person)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    g_autofree char *to = g_strconcat("intake/account/", account, NULL);
    act.kind = KIND(GRANT);
    act.association = place;
    act.role = role;
    act.person = person;
    act.name = "Robin Example";
    act.email = "robin@example.org";
    return ask((struct asked){WF_MESSAGE_ACCOUNT_ACT, actor, to, &act.base, false});
}

static void open_world(void)
{
    static struct application_state state;
    struct wf_load load = {.kind = "application", .id = "A-1"};
    intake_world_open(&world);
    world.max_turns = 8;
    staff = fake_bus_create(world.network, WF_STAFF, 0);
    reference = fake_bus_create(world.network, WF_REFERENCE, 0);
    renewal = fake_bus_create(world.network, WF_RENEWAL, 0);
    intake_world_put_sitting(&world);
    ck_assert(wf_store_load(world.store, &load, 1, NULL) == 0);
    ck_assert(application_read(&load.fields, &state, NULL) == 0);
    strcpy(applicant, state.registration.person);
    wf_fields_fini(&load.fields);
    ck_assert_str_eq(grant(HERE(SAM), OWNER, "MassAIMH", STAFF_COORDINATOR, applicant), "admitted");
    ck_assert_str_eq(grant(HERE(OWNER), COLLEAGUE, "MassAIMH", STAFF_COORDINATOR, ""), "admitted");
    ck_assert_str_eq(grant(HERE(OWNER), STAND_IN, "MassAIMH", STAFF_STAND_IN, ""), "admitted");
}

static void close_world(void)
{
    wf_bus_destroy(&staff);
    wf_bus_destroy(&reference);
    wf_bus_destroy(&renewal);
    intake_world_close(&world);
}

/* NULL unless the workspace may send the message about a case. */
static char *address_of(enum wf_message message, const char *application, const char *person)
{
    const struct wf_message_row *row = wf_message_row(message);
    if (!(row->from & (WF_FROM_STAFF | WF_FROM_PORTAL)) ||
        message == WF_MESSAGE_EXAM_READER_ENROLLED)
        return NULL;
    if (strcmp(row->kind, "application") == 0 || message == WF_MESSAGE_FILE_ASKED)
        return g_strconcat("intake/application/", application, NULL);
    if (strcmp(row->kind, "person") == 0)
        return g_strconcat("intake/person/", person, NULL);
    if (row->to == WF_REFERENCE)
        return g_strconcat("reference/ratings/", application, NULL);
    if (row->to == WF_RENEWAL && message != WF_MESSAGE_RENEWALS_READ)
        return g_strconcat("renewal/standing/MassAIMH~", person, NULL);
    return NULL;
}

static void expect(const char *reason, struct asked asked)
{
    const char *said = ask(asked);
    ck_assert_msg(strcmp(said, reason) == 0, "%s by %s to %s: %s",
                  wf_message_row(asked.message)->type, asked.actor, asked.to, said);
}

START_TEST(every_message_about_a_case_is_refused_to_its_owner_alone)
{
    unsigned tried = 0;
    for (enum wf_message message = 1; message < WF_MESSAGE_COUNT; message++) {
        g_autofree char *own = address_of(message, "A-1", applicant);
        g_autofree char *other = address_of(message, "A-2", "P-other");
        bool can_be_dry = wf_message_row(message)->kind[0];
        bool names_rater = message == WF_MESSAGE_PERSON_NAME_CHANGED ||
                           message == WF_MESSAGE_PERSON_ADDRESS_CHANGED;
        if (!own)
            continue;
        tried++;
        expect(STAFF_OWN_CASE, (struct asked){message, HERE(OWNER), own, NULL, false});
        expect(STAFF_OWN_CASE,
               (struct asked){message, "staff/VAIMH/" OWNER, own, NULL, can_be_dry});
        if (message == WF_MESSAGE_ESSAY_SUBMITTED || message == WF_MESSAGE_EXAM_HOLD_CHANGED ||
            message == WF_MESSAGE_READER_INVITED || message == WF_MESSAGE_READER_ERASED) {
            /* Only the exam office sends these. */
            expect("denied", (struct asked){message, HERE(COLLEAGUE), own, NULL, false});
            continue;
        }
        expect(wf_message_row(message)->to == WF_REFERENCE ? "denied"
                                                           : "admitted", /* no such file */
               (struct asked){message, HERE(OWNER), other, NULL, can_be_dry});
        expect("admitted", (struct asked){message, HERE(COLLEAGUE), own, NULL, can_be_dry});
        expect("admitted", (struct asked){message, HERE(STAND_IN), own, NULL, can_be_dry});
        expect(names_rater ? "admitted" : "denied",
               (struct asked){message, HERE(STAND_IN), other, NULL, can_be_dry});
    }
    ck_assert_uint_gt(tried, 70);
}
END_TEST

START_TEST(a_case_that_is_named_inside_a_message_counts_too)
{
    Endorse__V1__PersonJoined join = ENDORSE__V1__PERSON_JOINED__INIT;
    Endorse__V1__ApplicationRegistered paper = ENDORSE__V1__APPLICATION_REGISTERED__INIT;
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    g_autofree char *json = g_strdup_printf("{\"view\":\"one\",\"person\":\"%s\"}", applicant);
    join.other_person_id = paper.person_id = applicant;
    question.json = json;
    struct asked all[] = {
        {WF_MESSAGE_PERSON_JOINED, "", "intake/person/P-other", &join.base, true},
        {WF_MESSAGE_APPLICATION_REGISTERED, "", "intake/application/A-2", &paper.base, true},
        {WF_MESSAGE_PEOPLE_READ, "", "intake", &question.base, false}};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        all[i].actor = HERE(OWNER);
        expect(STAFF_OWN_CASE, all[i]);
        all[i].actor = HERE(COLLEAGUE);
        expect("admitted", all[i]);
    }
}
END_TEST

START_TEST(a_stand_in_lists_only_those_whom_they_handle)
{
    static const struct {
        const char *view, *others, *said;
    } rows[] = {{"ids", "", "admitted"},      {"doubles", "", "admitted"},
                {"erasures", "", "admitted"}, {"ids", ",\"P-other\":true", "denied"},
                {"ended", "", "denied"},      {"ids", NULL, "denied"}};
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *json = rows[i].others
                                    ? g_strdup_printf("{\"view\":\"%s\",\"only\":{\"%s\":true%s}}",
                                                      rows[i].view, applicant, rows[i].others)
                                    : g_strdup_printf("{\"view\":\"%s\"}", rows[i].view);
        question.json = json;
        expect(rows[i].said, (struct asked){WF_MESSAGE_PEOPLE_READ, HERE(STAND_IN), "intake",
                                            &question.base, false});
    }
}
END_TEST

/* Reference and renewal know nothing of roles. */
START_TEST(only_those_who_work_on_a_case_are_passed_on)
{
    static const struct {
        const char *actor, *place;
        unsigned role;
        const char *said;
    } rows[] = {{"staff/VAIMH/" SAM, "VAIMH", STAFF_COORDINATOR, "denied"},
                {HERE(SAM), "MassAIMH", STAFF_REVIEWER, "denied"},
                {"staff/ops/" SAM, "ops", STAFF_OPERATIONS, "denied"},
                {HERE(SAM), "ops", STAFF_AUDITOR, "admitted"}};
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *giver = g_strconcat("staff/", rows[i].place, "/" COLLEAGUE, NULL);
        ck_assert_str_eq(grant(giver, SAM, rows[i].place, rows[i].role, ""), "admitted");
        for (enum wf_message message = 1; message < WF_MESSAGE_COUNT; message++) {
            g_autofree char *to = address_of(message, "A-1", applicant);
            if (to && wf_message_row(message)->to != WF_INTAKE)
                expect(rows[i].said, (struct asked){message, rows[i].actor, to, NULL, false});
        }
    }
}
END_TEST

START_TEST(operations_opens_no_way_to_files)
{
    Endorse__V1__PortalSet set = ENDORSE__V1__PORTAL_SET__INIT;
    struct asked asked = {WF_MESSAGE_PORTAL_SET, "staff/ops/" SAM, "intake/portal/MA", &set.base,
                          false};
    ck_assert_str_eq(grant(asked.actor, STAND_IN, "MassAIMH", STAFF_COORDINATOR, ""), "denied");
    ck_assert_str_eq(grant(asked.actor, STAND_IN, "VAIMH", STAFF_COORDINATOR, ""), "admitted");
    set.part = ENDORSE__V1__PORTAL_PART__PORTAL_RATINGS;
    expect("denied", asked);
    set.part = ENDORSE__V1__PORTAL_PART__PORTAL_ASSOCIATIONS;
    expect("denied", asked);
    set.part = ENDORSE__V1__PORTAL_PART__PORTAL_WEBHOOK;
    expect("admitted", asked);
    set.part = ENDORSE__V1__PORTAL_PART__PORTAL_CONTACT;
    expect("admitted", asked);
}
END_TEST

/* The loop is every program's, so one without machines shows what reference does. */
START_TEST(the_workspace_cannot_go_around_intake)
{
    static const struct wf_domain domain = {.service = WF_REFERENCE,
                                            .program = "endorse-reference"};
    struct wf_store *store = mem_store_create(WF_REFERENCE);
    struct wf_worker *worker = NULL;
    ck_assert(wf_worker_create(&worker, &domain, world.config, &store, &reference,
                               &world.clock.clock, NULL) == 0);
    ck_assert(wf_worker_resume(worker, NULL) == 0);
    struct asked asked = {WF_MESSAGE_RATINGS_WANTED, HERE(COLLEAGUE), "reference/ratings/A-1", NULL,
                          false};
    for (int is_direct = 0; is_direct <= 1; is_direct++) {
        send_to(is_direct ? WF_REFERENCE : WF_INTAKE, asked);
        for (int i = 0; i < 3; i++) {
            intake_world_settle(&world);
            ck_assert(wf_worker_turn(worker, 0, NULL) == 0);
        }
        ck_assert_str_eq(next_reply()->text, is_direct ? "staff ask for that through intake"
                                                       : "this program does not answer that");
    }
    wf_worker_destroy(&worker);
}
END_TEST

/* In these questions, @ stands for the coordinator whose case the stand-in handles. */
START_TEST(a_stand_in_asks_only_what_the_pages_of_their_case_need)
{
    static const struct {
        enum wf_message message;
        const char *json, *said;
    } rows[] = {
        {WF_MESSAGE_PEOPLE_READ, "{'view':'provider'}", "admitted"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'rows','ids':'@ '}", "admitted"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'rows','ids':'@ P-other'}", "denied"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'entries','rows':[{'person':'@'}]}", "admitted"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'entries','rows':[{'person':'@'},{'person':'P'}]}",
         "denied"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'joined','person':'@','other':'P-other'}", "denied"},
        {WF_MESSAGE_PEOPLE_READ, "{'view':'one','application':'A-1'}", "admitted"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'summary','only':{'@':true}}", "admitted"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'summary'}", "denied"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'ids','only':{'P-other':true}}", "denied"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'rows','ids':'@ '}", "admitted"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'rows','ids':'@ P-other'}", "denied"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'payments','rows':[{'person':'@'}]}", "admitted"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'payments','rows':[{'person':'P'}]}", "denied"},
        {WF_MESSAGE_RENEWALS_READ, "{'view':'figures'}", "denied"},
        {WF_MESSAGE_BULKS_READ, "{'isOwn':true}", "admitted"},
        {WF_MESSAGE_BULKS_READ, "{}", "denied"},
    };
    Endorse__V1__StaffQuestion question = ENDORSE__V1__STAFF_QUESTION__INIT;
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autoptr(GString) json = g_string_new(rows[i].json);
        g_string_replace(json, "@", applicant, 0);
        question.json = g_strdelimit(json->str, "'", '"');
        const char *to =
            rows[i].message == WF_MESSAGE_RENEWALS_READ ? "renewal/standing/MassAIMH~" : "intake";
        expect(rows[i].said,
               (struct asked){rows[i].message, HERE(STAND_IN), to, &question.base, false});
    }
}
END_TEST

TEST_MAIN("gate", .before_each = open_world, .after_each = close_world, .timeout = 60);
