/* links: wf_courier wf_courier_core wf_runtime wf_wire wf_port wf_base */
/* What comes in is bounded and checked; what is stored comes back as it was; what is stored wrongly
 * is said to be broken. */
#include "check_main.h"
#include "courier.h"
#include "effect_codec.h"
#include "endpoint_codec.h"
#include "mail_template.h"
#include "migrations/courier_format1.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

static struct courier courier;
static struct wf_error error;

static void load(void)
{
    ck_assert_int_eq(mail_templates_load(&courier.templates, WF_SOURCE_DIR "/deploy/mail", &error),
                     0);
}
static void unload(void)
{
    mail_templates_free(&courier.templates);
}

/* ---- mails ---- */

static char names[][16] = {"category", "role", "due_on", "waiver"};
static Endorse__V1__MailArgument arguments[4];
static Endorse__V1__MailArgument *argument_list[4];

static Endorse__V1__MailRequested good_request(void)
{
    Endorse__V1__MailRequested request = ENDORSE__V1__MAIL_REQUESTED__INIT;
    for (size_t i = 0; i < 4; i++) {
        endorse__v1__mail_argument__init(&arguments[i]);
        arguments[i].name = names[i];
        arguments[i].value = (char *)"a value";
        argument_list[i] = &arguments[i];
    }
    request.template_name = (char *)"rating-request";
    request.to_person_id = (char *)"p-1";
    request.about_person_id = (char *)"p-2";
    request.association = (char *)"MassAIMH";
    request.n_arguments = 4;
    request.arguments = argument_list;
    request.link_application = (char *)"MA-1";
    request.link_request = 2;
    request.link_generation = 3;
    return request;
}

static int decode(const Endorse__V1__MailRequested *request, struct effect_event *event)
{
    *event = (struct effect_event){.meta.from = wf_address_make(WF_REFERENCE, "ratings", "MA-1")};
    error = (struct wf_error){0};
    return effect_decode_requested(&courier, &request->base, event, &error);
}

START_TEST(a_corrected_date_waits_only_if_its_renewal_has_opened)
{
    struct effect_event event;
    Endorse__V1__MailRequested request = good_request();
    request.template_name = (char *)"renewal-redated";
    request.arguments[0]->name = (char *)"categories";
    request.arguments[1]->name = (char *)"next_due_on";
    ck_assert(decode(&request, &event) == 0 && !event.mail.announces);
    request.arguments[2]->name = (char *)"opened-on";
    ck_assert(decode(&request, &event) == 0 && event.mail.announces);
}
END_TEST

START_TEST(a_good_request_is_kept)
{
    struct effect_event event;
    Endorse__V1__MailRequested request = good_request();
    ck_assert_msg(decode(&request, &event) == 0, "%s", error.text);
    ck_assert_int_eq(event.kind, EFFECT_ON_REQUESTED);
    ck_assert_int_eq(event.mail.argument_count, 4);
    ck_assert_str_eq(event.mail.arguments[2].name, "due_on");
    ck_assert_str_eq(event.mail.asker.id, "MA-1");
    ck_assert_uint_eq(event.mail.link_generation, 3);
}
END_TEST

enum fault {
    NO_TEMPLATE,
    NO_ARGUMENT,
    LONG_VALUE,
    NEWLINE,
    BAD_TO,
    BAD_ABOUT,
    NO_LINK,
    BAD_UTF8,
    NO_ASSOCIATION,
    FAULTS
};

START_LOOP_TEST(a_faulty_request_is_refused_with_its_field, 0, FAULTS)
{
    static const char *const fields[FAULTS] = {
        [NO_TEMPLATE] = "template_name", [NO_ARGUMENT] = "waiver",
        [LONG_VALUE] = "arguments.role", [NEWLINE] = "arguments.category",
        [BAD_TO] = "to_person_id",       [BAD_ABOUT] = "about_person_id",
        [NO_LINK] = "link_application",  [BAD_UTF8] = "arguments.due_on",
        [NO_ASSOCIATION] = "association"};
    struct effect_event event;
    char endless[EFFECT_VALUE_MAX + 2];
    memset(endless, 'x', sizeof endless - 1);
    endless[sizeof endless - 1] = '\0';
    Endorse__V1__MailRequested request = good_request();
    switch ((enum fault)_i) {
    case NO_TEMPLATE:
        request.template_name = (char *)"../../etc/passwd";
        break;
    case NO_ARGUMENT:
        request.n_arguments = 3;
        break;
    case LONG_VALUE:
        arguments[1].value = endless;
        break;
    case NEWLINE:
        arguments[0].value = (char *)"x\r\nBcc: a@b";
        break;
    case BAD_TO:
        request.to_person_id = (char *)"../p";
        break;
    case BAD_ABOUT:
        request.about_person_id = (char *)"a b";
        break;
    case NO_LINK:
        request.link_application = (char *)"";
        break;
    case BAD_UTF8:
        arguments[2].value = (char *)"\xff";
        break;
    case NO_ASSOCIATION:
        request.association = (char *)"";
        break;
    case FAULTS:
        return;
    }
    ck_assert_int_eq(decode(&request, &event), -1);
    ck_assert_int_eq(error.code, WF_INVALID);
    ck_assert_msg(strstr(error.text, fields[_i]) != NULL, "%s", error.text);
}
END_TEST

static void store_and_load(const struct wf_machine *machine, const void *state, void *again)
{
    struct wf_fields fields = {0};
    machine->write(state, &fields);
    ck_assert_msg(machine->read(&fields, again, &error) == 0, "%s", error.text);
    ck_assert(memcmp(state, again, machine->state_size) == 0);
    wf_fields_fini(&fields);
}

START_TEST(a_stored_mail_comes_back_as_it_was)
{
    struct effect_policy policy = {0};
    struct effect_event event;
    struct effect state = {0}, after = {0}, again = {0};
    struct effect_effects effects = {0};
    Endorse__V1__MailRequested request = good_request();
    ck_assert_int_eq(decode(&request, &event), 0);
    ck_assert_int_eq(effect_step(&policy, &state, &event, 1700000000000, &after, &effects).step,
                     WF_APPLIED);
    store_and_load(&effect_machine, &after, &again);
    for (unsigned kind = EFFECT_STATE_COUNT; kind-- > 1;) {
        memset(&again, 0, sizeof again);
        after.state = (enum effect_state)kind;
        after.attempt = 9;
        after.possibly_twice = 2;
        after.missing = 1;
        strcpy(after.detail, "550 5.1.1");
        store_and_load(&effect_machine, &after, &again);
    }
}
END_TEST

static struct wf_bytes bytes_of(const char *text)
{
    return (struct wf_bytes){(const uint8_t *)text, strlen(text)};
}

/* As the first release wrote them, before there was a purpose of links. */
START_TEST(format_1_of_a_mail_is_still_read)
{
    struct wf_fields fields = {0};
    struct effect state = {0}, again = {0};
    wf_fields_add(&fields, bytes_of("h"),
                  bytes_of("{\"attempt\":2,\"detail\":\"451 4.3.0\",\"dueMs\":1700000300000,"
                           "\"missing\":1,\"possiblyTwice\":0,\"requestedMs\":1700000000000,"
                           "\"state\":\"waiting\"}"));
    wf_fields_add(&fields, bytes_of("m"),
                  bytes_of("{\"about\":\"p-2\",\"arguments\":[[\"category\",\"a value\"]],"
                           "\"asker\":\"reference/ratings/MA-1\",\"association\":\"MassAIMH\","
                           "\"hold\":false,\"linkApplication\":\"MA-1\",\"linkGeneration\":3,"
                           "\"linkRequest\":2,\"template\":\"rating-request\",\"to\":\"p-1\"}"));
    wf_fields_sort(&fields);
    ck_assert_msg(effect_machine.read(&fields, &state, &error) == 0, "%s", error.text);
    ck_assert_int_eq(state.state, EFFECT_WAITING);
    ck_assert_int_eq(state.due, 1700000300000);
    ck_assert_str_eq(state.mail.asker.id, "MA-1");
    ck_assert_str_eq(state.mail.arguments[0].value, "a value");
    ck_assert_uint_eq(state.mail.link_generation, 3);
    wf_fields_fini(&fields);
    store_and_load(&effect_machine, &state, &again);
}
END_TEST

START_TEST(a_stored_mail_of_another_shape_is_broken)
{
    static const char *const heads[] = {
        "",
        "null",
        "[]",
        "{}",
        "{\"state\":\"sending\"}",
        "{\"attempt\":1,\"detail\":\"\",\"dueMs\":1,\"missing\":0,\"possiblyTwice\":0,"
        "\"requestedMs\":1,\"state\":\"no such\"}",
    };
    for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++) {
        struct wf_fields fields = {0};
        struct effect state = {0};
        wf_fields_add(&fields, bytes_of("h"), bytes_of(heads[i]));
        wf_fields_add(&fields, bytes_of("m"), bytes_of("{}"));
        wf_fields_sort(&fields);
        ck_assert_int_eq(effect_machine.read(&fields, &state, &error), -1);
        ck_assert_int_eq(error.code, WF_BROKEN);
        wf_fields_fini(&fields);
    }
}
END_TEST

START_TEST(results_of_attempts_are_read)
{
    static const enum effect_kind kinds[] = {
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_ACCEPTED] = EFFECT_ON_ACCEPTED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_FAILED] = EFFECT_ON_FAILED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_REJECTED] = EFFECT_ON_REJECTED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_NO_ADDRESS] = EFFECT_ON_NO_ADDRESS,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_UNCERTAIN] = EFFECT_ON_UNCERTAIN,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_REFUSED_US] = EFFECT_ON_REFUSED_US,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_RETURNED] = EFFECT_ON_RETURNED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_UNDERWAY] = EFFECT_ON_UNDERWAY,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_UNWANTED] = EFFECT_ON_NO_ADDRESS,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_PACED] = EFFECT_ON_PACED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_UNFIT] = EFFECT_ON_REJECTED,
        [ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_STALLED] = EFFECT_ON_STALLED};
    for (unsigned i = 0; i <= 13; i++) {
        struct effect_event event = {0};
        Endorse__V1__MailAttempted attempted = ENDORSE__V1__MAIL_ATTEMPTED__INIT;
        attempted.attempt = 4;
        attempted.result = (Endorse__V1__AttemptResult)i;
        attempted.detail = (char *)"451 4.3.0";
        bool known = i >= 1 && i <= 12;
        ck_assert_int_eq(effect_decode_attempted(&courier, &attempted.base, &event, &error),
                         known ? 0 : -1);
        if (known) {
            ck_assert_int_eq(event.kind, kinds[i]);
            ck_assert_int_eq(event.is_unwanted, i == ENDORSE__V1__ATTEMPT_RESULT__ATTEMPT_UNWANTED);
            ck_assert_str_eq(event.detail, "451 4.3.0");
        }
    }
}
END_TEST

/* ---- webhooks ---- */

static struct endpoint endpoint, endpoint_again;
static struct endpoint_event endpoint_event;

START_TEST(endpoints_are_set_on_and_off)
{
    static const struct {
        const char *url;
        bool enabled;
        int result;
        enum endpoint_kind kind;
    } cases[] = {
        {"https://portal.example/hook", true, 0, ENDPOINT_ON_SET_ON},
        {"https://portal.example/hook", false, 0, ENDPOINT_ON_SET_OFF},
        {"", true, 0, ENDPOINT_ON_SET_OFF},
        {"https://portal.example/\r\nX: y", true, -1, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        Endorse__V1__EndpointSet set = ENDORSE__V1__ENDPOINT_SET__INIT;
        set.url = (char *)cases[i].url;
        set.enabled = cases[i].enabled;
        memset(&endpoint_event, 0, sizeof endpoint_event);
        ck_assert_int_eq(endpoint_decode_set(NULL, &set.base, &endpoint_event, &error),
                         cases[i].result);
        if (!cases[i].result)
            ck_assert_int_eq(endpoint_event.kind, cases[i].kind);
    }
}
END_TEST

START_TEST(a_new_outcome_has_a_number)
{
    Endorse__V1__WebhookRequested request = ENDORSE__V1__WEBHOOK_REQUESTED__INIT;
    request.webhook_id = (char *)"a\r\nb: c"; /* from release 0.1; not read */
    ck_assert_int_eq(endpoint_decode_requested(NULL, &request.base, &endpoint_event, &error), -1);
    request.sequence = 12;
    ck_assert_int_eq(endpoint_decode_requested(NULL, &request.base, &endpoint_event, &error), 0);
    ck_assert_uint_eq(endpoint_event.sequence, 12);
}
END_TEST

START_TEST(a_stored_endpoint_comes_back_as_it_was)
{
    memset(&endpoint, 0, sizeof endpoint);
    endpoint.state = ENDPOINT_WAITING;
    strcpy(endpoint.url, "https://portal.example/hook");
    strcpy(endpoint.detail, "503");
    endpoint.attempt = 12;
    endpoint.failures = 3;
    endpoint.failing_since = 1700000000000;
    endpoint.due = 1700000300000;
    endpoint.delivered = 1ull << 40;
    endpoint.latest = (1ull << 40) + 100000;
    memset(&endpoint_again, 0, sizeof endpoint_again);
    store_and_load(&endpoint_machine, &endpoint, &endpoint_again);
}
END_TEST

START_TEST(format_1_of_an_endpoint_is_still_read)
{
    struct wf_fields fields = {0};
    memset(&endpoint, 0, sizeof endpoint);
    memset(&endpoint_again, 0, sizeof endpoint_again);
    wf_fields_add(
        &fields, bytes_of("h"),
        bytes_of("{\"attempt\":5,\"delivered\":7,\"detail\":\"503\",\"dueMs\":1700000300000,"
                 "\"failingSinceMs\":1700000000000,\"failures\":2,\"state\":\"waiting\","
                 "\"unreported\":1,\"url\":\"https://portal.example/hook\"}"));
    wf_fields_add(&fields, bytes_of("i00000000000000000009"), bytes_of("msg-9\n{\"a\":\n1}"));
    wf_fields_add(&fields, bytes_of("i00000000000000000010"), bytes_of("msg-10\n{}"));
    wf_fields_sort(&fields);
    ck_assert_msg(endpoint_machine.read(&fields, &endpoint, &error) == 0, "%s", error.text);
    ck_assert_int_eq(endpoint.state, ENDPOINT_WAITING);
    ck_assert_uint_eq(endpoint.delivered, 8); /* what it had queued is sent, from the log */
    ck_assert_uint_eq(endpoint.latest, 10);
    wf_fields_fini(&fields);
    store_and_load(&endpoint_machine, &endpoint, &endpoint_again);
}
END_TEST

START_TEST(a_stored_endpoint_of_another_shape_is_broken)
{
    static const char head[] = "{\"attempt\":5,\"delivered\":7,\"detail\":\"\",\"dueMs\":0,"
                               "\"failingSinceMs\":0,\"failures\":0,"
                               "\"state\":\"idle\",\"unreported\":0,\"url\":\"\"}";
    static const char *const items[] = {"i1", "i0000000000000000000x", "i00000000000000000007"};
    for (size_t i = 0; i < sizeof items / sizeof items[0]; i++) {
        struct wf_fields fields = {0};
        wf_fields_add(&fields, bytes_of("h"), bytes_of(head));
        wf_fields_add(&fields, bytes_of(items[i]), bytes_of("id\nbody"));
        wf_fields_sort(&fields);
        memset(&endpoint_again, 0, sizeof endpoint_again);
        ck_assert_int_eq(endpoint_machine.read(&fields, &endpoint_again, &error), -1);
        ck_assert_int_eq(error.code, WF_BROKEN);
        wf_fields_fini(&fields);
    }
}
END_TEST

START_TEST(stories_hold_references_only)
{
    struct wf_buffer json = {0}, text = {0};
    struct effect_event event;
    struct effect after = {0};
    struct effect_effects effects = {0};
    struct effect_policy policy = {0};
    Endorse__V1__MailRequested request = good_request();
    ck_assert_int_eq(decode(&request, &event), 0);
    (void)effect_step(&policy, &(struct effect){0}, &event, 1700000000000, &after, &effects);
    effect_machine.format_event(&event, "en-US", &text);
    wf_buffer_text(&text, " ");
    effect_machine.format_waiting(&policy, &after, &text);
    wf_buffer_append(&text, "", 1);
    ck_assert_str_eq(
        (char *)text.data,
        "The email `rating-request` was requested for person p-1. Waiting for the mail server to "
        "answer by November 14, 2023, at 10:15 p.m. UTC. This is attempt 1 of 9.");
    wf_buffer_fini(&text);
    effect_machine.show(&after, &json);
    wf_buffer_append(&json, "", 1);
    ck_assert_ptr_nonnull(strstr((char *)json.data, "\"state\":\"sending\""));
    wf_buffer_fini(&json);
}
END_TEST

/* Reads format 1 from "name|value|name|value", in which ' stands for a quotation mark. */
static bool reads_format_1(const char *text, struct effect *effect, struct endpoint *hook)
{
    g_auto(GStrv) parts = g_strsplit(text, "|", 0);
    struct wf_fields fields = {0};
    for (char **part = parts; *part; part += 2)
        wf_fields_add(&fields, wf_bytes_of(part[0]), wf_bytes_of(g_strdelimit(part[1], "'", '"')));
    int status = effect ? courier_read_json_mail(&fields, effect, &error)
                        : courier_read_json_endpoint(&fields, hook, &error);
    wf_fields_fini(&fields);
    return !status;
}

START_TEST(format_1_needs_each_member_and_bounds_each_text)
{
    static const char *const texts[] = {
        "h|{'state':'sent','attempt':3,'missing':1,'possiblyTwice':2,'requestedMs':4,'dueMs':5,'"
        "detail':'d'}|m|{'template':'t','to':'p','about':'q','association':'a','linkApplication':'"
        "l','linkRequest':6,'linkGeneration':7,'linkPurpose':1,'hold':true,'asker':'','arguments':["
        "['n','v']]}",
        "h|{'state':'idle','url':'u','attempt':1,'failures':2,'failingSinceMs':3,'dueMs':4,'"
        "delivered':5,'unreported':6,'detail':'d'}"};
    static const char *const items[] = {"|i00000000000000000005|", "|i0000000000000000007x|",
                                        "|i00000000000000000007||i00000000000000000007|"};
    g_autofree char *padding = g_strnfill(5000, 'x');
    struct effect effect = {0};
    struct endpoint hook = {0};
    ck_assert(reads_format_1(texts[0], &effect, NULL) && reads_format_1(texts[1], NULL, &hook));
    ck_assert(effect.attempt == 3 && effect.missing == 1 && effect.possibly_twice == 2 &&
              effect.requested == 4 && effect.due == 5);
    ck_assert(effect.mail.link_request == 6 && effect.mail.link_generation == 7 &&
              effect.mail.link_purpose == 1 && effect.mail.never_resends);
    ck_assert(hook.attempt == 1 && hook.failures == 2 && hook.failing_since == 3 && hook.due == 4 &&
              hook.delivered == 5 && hook.unreported == 6);
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        for (const char *at = texts[i]; (at = strchr(at + 1, '\''));) {
            g_autoptr(GString) text =
                g_string_insert(g_string_new(texts[i]), at - texts[i], padding);
            ck_assert_msg(!reads_format_1(text->str, i ? NULL : &effect, &hook), "%s", at);
        }
    }
    for (size_t i = 0; i < G_N_ELEMENTS(items); i++) {
        g_autofree char *text = g_strconcat(texts[1], items[i], NULL);
        ck_assert(!reads_format_1(text, NULL, &(struct endpoint){0}));
    }
    g_autoptr(GString) text = g_string_new(texts[0]);
    for (int count = 2; count <= EFFECT_ARGUMENTS_MAX + 1; count++) {
        (void)g_string_insert(text, (gssize)text->len - 2, ",['n','v']");
        ck_assert(reads_format_1(text->str, &effect, NULL) == (count <= EFFECT_ARGUMENTS_MAX));
    }
}
END_TEST

#define LETTER(how) .state = EFFECT_##how, .mail.template_name = "t", .mail.to_person = "p"
START_TEST(each_invariant_is_checked_alone)
{
    static const struct effect fullest = {
        LETTER(SENT),  .attempt = 10,        .uncounted = 1,
        .missing = 10, .possibly_twice = 10, .mail.argument_count = EFFECT_ARGUMENTS_MAX};
    static const struct effect effects[] = {
        {LETTER(STATE_COUNT), .attempt = 1},
        {LETTER(NONE), .attempt = 1},
        {LETTER(SENT)},
        {LETTER(SENT), .attempt = 10},
        {LETTER(HELD), .uncounted = UINT32_MAX},
        {LETTER(HELD), .mail.argument_count = EFFECT_ARGUMENTS_MAX + 1},
        {LETTER(HELD), .missing = 1},
        {LETTER(HELD), .possibly_twice = 1},
        {LETTER(HELD), .unwanted = true},
        {.state = EFFECT_HELD, .mail.to_person = "p"},
        {.state = EFFECT_WITHDRAWN, .attempt = 1, .mail.template_name = "t"},
    };
    static const struct endpoint endpoints[] = {{.state = ENDPOINT_STATE_COUNT},
                                                {.state = ENDPOINT_SENDING, .attempt = 1},
                                                {.state = ENDPOINT_IDLE, .latest = 1},
                                                {.state = ENDPOINT_WAITING, .latest = 1}};
    const char *broken = "";
    for (size_t i = 0; i < G_N_ELEMENTS(endpoints); i++)
        ck_assert_msg(!endpoint_is_valid(&endpoints[i], &broken), "row %zu", i);
    ck_assert(endpoint_is_valid(&(struct endpoint){.state = ENDPOINT_IDLE}, &broken));
    for (size_t i = 0; i < G_N_ELEMENTS(effects); i++)
        ck_assert_msg(!effect_is_valid(&effects[i], &broken), "row %zu", i);
    ck_assert(effect_is_valid(&fullest, &broken));
}
END_TEST

TEST_MAIN("codec", .before_each = load, .after_each = unload);
