/* links: intake_world_kit wf_intake wf_intake_core wf_people wf_kit wf_runtime wf_wire wf_policy wf_base */
/* What intake answers about a few people: when a read of the store fails, when a list is full, and when an
 * operator wants a prefix. */
#include "check_main.h"
#include "intake_world.h"
#include "wf_json.h"
#include "wf_staff.h"
#include "wf_worker_state.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

static const char key[] = "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";
static struct intake_world world;
static const struct wf_store_ops *real;
static int countdown; /* The read that brings it to 0 fails. */

#define FAILING(name, parameters, ...)                                                             \
    static int failing_##name parameters                                                           \
    {                                                                                              \
        return --countdown == 0 ? wf_fail(e, WF_AGAIN, "no answer") : real->name(__VA_ARGS__, e);  \
    }
FAILING(load, (struct wf_store * s, struct wf_load *l, size_t n, struct wf_error *e), s, l, n)
FAILING(secrets, (struct wf_store * s, struct wf_secret_read *r, size_t n, struct wf_error *e), s,
        r, n)
FAILING(secret,
        (struct wf_store * s, unsigned p, const char *n, struct wf_bytes b, bool f,
         struct wf_buffer *o, struct wf_error *e),
        s, p, n, b, f, o)
FAILING(value,
        (struct wf_store * s, unsigned p, const char *x, const char *n, struct wf_buffer *o,
         struct wf_error *e),
        s, p, x, n, o)
FAILING(counts, (struct wf_store * s, const char *n, uint64_t *c, struct wf_error *e), s, n, c)
FAILING(hash,
        (struct wf_store * s, unsigned p, const char *n, wf_store_hash_f *f, void *c,
         struct wf_error *e),
        s, p, n, f, c)
FAILING(zset,
        (struct wf_store * s, unsigned p, const char *n, int64_t a, size_t m, wf_store_zset_f *f,
         void *c, struct wf_error *e),
        s, p, n, a, m, f, c)
FAILING(log,
        (struct wf_store * s, unsigned p, const char *n, uint64_t a, size_t m, wf_store_log_f *f,
         void *c, uint64_t *l, struct wf_error *e),
        s, p, n, a, m, f, c, l)

/* All JSON here has single quotes. */
static const ProtobufCMessage *message_of(const ProtobufCMessageDescriptor *type, const char *text)
{
    char path[WF_PATH_MAX];
    struct wf_error error = {0};
    g_autofree char *quoted = g_strdelimit(g_strdup(text), "'", '"');
    json_auto_t *json = json_loads(quoted, 0, NULL);
    const ProtobufCMessage *message = wf_json_read(json, type, &world.arena, path, &error);
    ck_assert_msg(message, "%s: %s", text, error.text);
    return message;
}

static void publish(const char *subject, const char *name, const char *data)
{
    g_autofree char *type = g_strdup_printf("org.endorse.%s.v1", name),
                    *id = g_strdup_printf("e%u", g_str_hash(data));
    const Endorse__V1__Receipt *receipt =
        intake_world_publish(&world, key, id, type, subject,
                             message_of(wf_message_row(wf_message_find(type))->descriptor, data));
    ck_assert_msg(receipt->status == ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_ACCEPTED,
                  "%s: %s %s", name, receipt->field, receipt->text);
}

static void add_person(const char *id, const char *name, const char *mailbox)
{
    g_autofree char *subject = g_strconcat("person/", id, NULL),
                    *named = g_strdup_printf("{'displayName':'%s'}", name),
                    *addressed = g_strdup_printf("{'email':'%s@example.org'}", mailbox);
    if (name[0])
        publish(subject, "person.name.changed", named);
    if (mailbox[0])
        publish(subject, "person.address.changed", addressed);
    publish(subject, "membership.verified", "{'association':'MassAIMH','untilOn':'2030-12-31'}");
}

static void open_world(void)
{
    static struct wf_store_ops ops;
    intake_world_open(&world);
    world.max_turns = 8;
    real = wf_worker_store(world.worker)->ops;
    ops = *real;
    ops.load = failing_load, ops.secrets = failing_secrets, ops.secret = failing_secret;
    ops.value = failing_value, ops.counts = failing_counts, ops.hash = failing_hash;
    ops.zset = failing_zset, ops.log = failing_log;
    wf_worker_store(world.worker)->ops = &ops;
    countdown = 0;
    intake_world_add_portal(&world, "MA", key);
    add_person("p1", "Robin Example", "robin");
    add_person("p2", "Sam Sample, PhD", "sam");
    add_person("p3", "Robin Former", "former");
    add_person("p4", "Kim Mailless", "");
    add_person("p5", "", "nameless");
    intake_world_give_profile(&world, key);
    publish("person/p1", "person.joined", "{'otherPersonId':'p3','reason':'Entered twice.'}");
    publish("person/p2", "person.address.changed", "{'email':'moved@example.org'}");
    publish("person/p2", "person.endorsement.verified",
            "{'association':'MassAIMH','fromOn':'2020-01-01'}");
    publish("application/A-1", "application.registered",
            "{'association':'MassAIMH','personId':'p1','category':'FA','ageLine':'IMH','"
            "registeredOn':'2025-12-01'}");
    publish("application/A-1", "application.training.added",
            "{'entryId':'t1','topic':1,'hoursHundredths':150,'completedOn':'2025-11-01','title':'"
            "Play'}");
}

static void close_world(void)
{
    intake_world_close(&world);
}

struct question {
    enum wf_message message;
    const char *id, *json;
};

/* The answer with single quotes, or the name of the error. */
static char *ask(struct question asked)
{
    const struct wf_question *row = intake_domain()->questions;
    while (row->message != asked.message)
        row++;
    struct wf_error error = {0};
    struct wf_buffer reply = {0};
    g_autofree void *state = row->machine ? g_malloc0(row->machine->state_size) : NULL;
    if (state) {
        struct wf_load load = {.kind = row->machine->kind, .id = asked.id};
        ck_assert(!wf_store_load(world.store, &load, 1, &error) &&
                  !row->machine->read(&load.fields, state, &error));
        wf_fields_fini(&load.fields);
    }
    g_autofree char *json = g_strdelimit(g_strdup(asked.json), "'", '"');
    Endorse__V1__StaffQuestion staff = ENDORSE__V1__STAFF_QUESTION__INIT;
    staff.association = "MassAIMH";
    staff.json = json;
    if (asked.message == WF_MESSAGE_OWN_FILE_ASKED)
        staff.person = "p1";
    else
        staff.role = STAFF_COORDINATOR;
    const ProtobufCMessageDescriptor *type = wf_message_row(asked.message)->descriptor;
    int result = row->answer(world.worker->service, world.worker,
                             type == staff.base.descriptor ? &staff.base : message_of(type, json),
                             asked.id, state, &reply, &error);
    char *text = g_strdup(result ? wf_error_name(error.code) : wf_buffer_string(&reply));
    wf_buffer_fini(&reply);
    return g_strdelimit(text, "\"", '\'');
}

#define PEOPLE(rest)                                                                               \
    {                                                                                              \
        WF_MESSAGE_PEOPLE_READ, "", "{'view':" rest "}"                                            \
    }
#define PART(name)                                                                                 \
    {                                                                                              \
        WF_MESSAGE_FILE_ASKED, "A-1", "{'part':'" name "'}"                                        \
    }
#define PORTAL(message, id, rest)                                                                  \
    {                                                                                              \
        WF_MESSAGE_READ_##message, id, "{'portal':'MA','associations':['MassAIMH']" rest "}"       \
    }

START_TEST(a_failed_read_never_gives_another_answer)
{
    static const struct question questions[] = {
        PEOPLE("'ids'"),
        PEOPLE("'rows','ids':'p1 p2'"),
        PEOPLE("'one','person':'p1'"),
        PEOPLE("'one','person':'p3'"),
        PEOPLE("'held','person':'p1'"),
        PEOPLE("'held','person':'p2'"),
        PEOPLE("'hours','person':'p1'"),
        PEOPLE("'log','person':'p1'"),
        PEOPLE("'log','person':'p2'"),
        PEOPLE("'joined','person':'p1','other':'p2'"),
        PEOPLE("'ended'"),
        PEOPLE("'provider','find':'Sam Sample'"),
        PEOPLE("'match','rows':[{'id':'7','name':'Robin Example','isEndorsed':true}]"),
        PART(""),
        PART("evidence"),
        PART("entries"),
        PART("competencies"),
        PART("advice"),
        PART("log"),
        PART("held"),
        PART("held-entries"),
        {WF_MESSAGE_FILES_ASKED, "", "{'view':'list','find':'Robin'}"},
        {WF_MESSAGE_OWN_FILE_ASKED, "A-1", "{}"},
        PORTAL(APPLICATION, "A-1", ""),
        PORTAL(APPLICATIONS, "", ",'limit':1"),
        PORTAL(PERSON, "p1", ""),
        PORTAL(PEOPLE, "", ",'limit':2"),
    };
    for (size_t i = 0; i < G_N_ELEMENTS(questions); i++) {
        g_autofree char *whole = ask(questions[i]);
        ck_assert_msg(strpbrk(whole, "{["), "question %zu: %s", i, whole);
        for (int nth = 1; countdown <= 0; nth++) {
            countdown = nth;
            g_autofree char *got = ask(questions[i]);
            bool is_busy = countdown <= 0 && strcmp(got, wf_error_name(WF_AGAIN)) == 0;
            ck_assert_msg(is_busy || strcmp(got, whole) == 0, "question %zu, read %d: %.900s", i,
                          nth, got);
        }
        countdown = 0;
    }
}
END_TEST

START_TEST(the_door_is_busy_while_it_cannot_read)
{
    static const char *const requests[] = {"{'held':{}}", "{'outcomes':{}}",
                                           "{'event':{'id':'profile','subject':'person/p1'}}"};
    for (size_t i = 0; i < G_N_ELEMENTS(requests); i++) {
        countdown = 1;
        const Endorse__V1__DoorReply *reply = intake_world_ask(
            &world, key, (void *)message_of(&endorse__v1__door_request__descriptor, requests[i]));
        ck_assert_int_eq(reply->body_case, ENDORSE__V1__DOOR_REPLY__BODY_RECEIPT);
        ck_assert_int_eq(reply->receipt->status, ENDORSE__V1__RECEIPT_STATUS__RECEIPT_STATUS_BUSY);
        ck_assert_str_eq(reply->receipt->reason, "busy");
    }
}
END_TEST

#define MATCH(row) PEOPLE("'match','rows':[{" row "}]")
START_TEST(people_are_found_up_to_each_limit)
{
    static const struct {
        struct question question;
        const char *text;
        unsigned times;
    } rows[] = {
        {PEOPLE("'doubles'"), "'other'", 20},
        {PEOPLE("'ids','find':'Alex Manyfold'"), "'twin", 22},
        {PEOPLE("'ids','near':'Alex Manyfolt'"), "'twin", 10},
        {MATCH("'name':'Alex Manyfold'"), "'hasName':true", 5},
        {MATCH("'name':'Sam Sample, PhD'"), "'hasName':true", 1},
        {MATCH("'name':'Sam Sample-Other'"), "'p2'", 1},
        {MATCH("'name':'Sam Other-Sample'"), "'p2'", 1},
        {MATCH("'name':'Sam -Other'"), "'p2'", 0},
        {MATCH("'name':'Sam Other-'"), "'p2'", 0},
        {MATCH("'name':'Sam Sample-77'"), "'p2'", 0},
        {MATCH("'name':'Sam Sample-Other','email':'robin@example.org'"), "'p2'", 0},
        {MATCH("'name':'Robin Example','isEndorsed':true"), "'isApplying':true", 1},
        {MATCH("'name':'Robin Example'"), "isApplying", 0},
        {MATCH("'id':'p1','name':'Robin Example'"), "'isIncomplete':false", 1},
        {MATCH("'id':'p4','name':'Kim Mailless'"), "'isIncomplete':true", 1},
        {MATCH("'id':'p5','email':'nameless@example.org'"), "'isIncomplete':true", 1},
        {PEOPLE("'provider','find':'p2'"), "'count':1,'id':'p2','similar':''", 1},
        {PEOPLE("'provider','find':'moved@example.org'"), "'count':1,'id':'p2'", 1},
        {PEOPLE("'provider','find':'Sample Sam'"), "'count':1,'id':'p2'", 1},
        {PEOPLE("'provider','find':'Sample'"), "'count':0,'id':'','similar':'Sam Sample, PhD'", 1},
        {PEOPLE("'hours','person':'p1','after':'gone'"), "'isAnew':true", 1},
        {PEOPLE("'hours','person':'p1'"), "isAnew", 0},
        {PEOPLE("'joined','person':'p1','other':'none'"), "found", 1},
        {PEOPLE("'joined','person':'none','other':'p1'"), "found", 1},
        {PEOPLE("'held','person':'p3'"), "found", 1},
        {PEOPLE("'log','person':'none'"), "found", 1},
    };
    for (int i = 0; i < 22; i++) {
        g_autofree char *id = g_strdup_printf("twin%d", i);
        add_person(id, "Alex Manyfold", "alex");
    }
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        g_autofree char *got = ask(rows[i].question);
        g_auto(GStrv) pieces = g_strsplit(got, rows[i].text, 0);
        ck_assert_msg(g_strv_length(pieces) == rows[i].times + 1, "%s: %.900s",
                      rows[i].question.json, got);
    }
}
END_TEST

static bool reserves(const char *portal, const char *prefix)
{
    g_autofree char *own_key = g_strnfill(40, portal[1]),
                    *put = g_strdup_printf(
                        "{'associations':['MassAIMH'],'curvePublicKey':'%s','idPrefix':'%s'}",
                        own_key, prefix);
    return intake_world_operate(&world, WF_MESSAGE_PORTAL_PUT, portal,
                                message_of(&endorse__v1__portal_put__descriptor, put)) ==
           WF_REPLY_OK;
}

START_TEST(a_prefix_is_free_once_its_portal_is_revoked)
{
    add_person("m-1", "Pat Prefixed", "pat");
    ck_assert(!reserves("MB", "A-") && !reserves("MB", "m-"));
    ck_assert(reserves("MA", "A-") && reserves("MA", "m-") && reserves("MA", "m-"));
    ck_assert(reserves("MB", "b-") && reserves("MB", "b-b-"));
    ck_assert(!reserves("MC", "b-") && !reserves("MC", "b-b-b-") && !reserves("MB", "m-"));
    ck_assert_int_eq(intake_world_operate(&world, WF_MESSAGE_PORTAL_REVOKE, "MA",
                                          message_of(&endorse__v1__portal_revoke__descriptor,
                                                     "{'reason':'Replaced.'}")),
                     WF_REPLY_OK);
    ck_assert(reserves("MB", "A-") && reserves("MC", "m-"));
    ck_assert(!reserves("MA", "m-"));
}
END_TEST

TEST_MAIN("questions", .before_each = open_world, .after_each = close_world, .timeout = 120);
