/* links: golden_kit wf_desk wf_http wf_forms wf_seal wf_base */
/* What the desk makes of what it is told: seats and their reader, whole.  services/desk/SPEC.md. */
#include "check_main.h"
#include "desk_service.h"
#include "golden.h"
#include "mem_store.h"
#include "virtual_clock.h"
#include "wf_seal.h"

#include <jansson.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

static struct desk_service service;
static struct virtual_clock clock_of_test;

/* Texts as intake seals them: two versions, and their one key. */
static char sealed[2][2000], sha256s[2][80], key_text[200];
static const char *const variables[][2] = {{"TEXT1", sealed[0]}, {"TEXT2", sealed[1]},
                                           {"SHA1", sha256s[0]}, {"SHA2", sha256s[1]},
                                           {"KEY", key_text},    {NULL, NULL}};

static void write_base64(struct wf_bytes bytes, char *text, size_t size)
{
    ck_assert_uint_gt(size,
                      sodium_base64_ENCODED_LEN(bytes.length, sodium_base64_VARIANT_ORIGINAL));
    (void)sodium_bin2base64(text, size, bytes.data, bytes.length, sodium_base64_VARIANT_ORIGINAL);
}

static void seal_texts(void)
{
    static const uint8_t key[32] = {7};
    struct wf_buffer wrapped = {0};
    for (int i = 0; i < 2; i++) {
        Endorse__V1__PaperAnswer answer = ENDORSE__V1__PAPER_ANSWER__INIT, *list = &answer;
        Endorse__V1__PaperText text = ENDORSE__V1__PAPER_TEXT__INIT;
        struct wf_buffer packed = {0}, bytes = {0};
        uint8_t digest[32];
        answer.prompt = "vignette-1";
        answer.text = i ? "The board heard [NAME]." : "The board heard me.";
        text.n_answers = 1;
        text.answers = &list;
        wf_pack(&text.base, &packed);
        wf_sha256(wf_buffer_bytes(&packed), digest);
        wf_seal(key, i ? "text/2" : "text/1", wf_buffer_bytes(&packed), &bytes);
        write_base64(wf_buffer_bytes(&bytes), sealed[i], sizeof sealed[i]);
        write_base64((struct wf_bytes){digest, sizeof digest}, sha256s[i], sizeof sha256s[i]);
        wf_buffer_fini(&packed);
        wf_buffer_fini(&bytes);
    }
    wf_seal(service.desk_key, "key", (struct wf_bytes){key, sizeof key}, &wrapped);
    write_base64(wf_buffer_bytes(&wrapped), key_text, sizeof key_text);
    wf_buffer_fini(&wrapped);
}

static void job(struct golden *golden, const struct wf_address *aggregate, const void *job,
                size_t size)
{
    uint32_t below;
    (void)aggregate;
    ck_assert_uint_eq(size, sizeof below);
    memcpy(&below, job, sizeof below);
    golden_say(golden, "job: forget keys of texts below %u", below);
    desk_perform(&service, NULL, aggregate, job, size);
}

START_TEST(desk_2_a_story_is_told_as_it_was)
{
    struct wf_error error = {0};
    virtual_clock_init(&clock_of_test, 7);
    service.clock = &clock_of_test.clock;
    service.store = mem_store_create(WF_DESK);
    ck_assert_msg(desk_service_init(&service, WF_SOURCE_DIR "/deploy/exam/forms", &error) == 0,
                  "%s", error.text);
    seal_texts();
    const struct golden_program program = {.service = WF_DESK,
                                           .context = &service,
                                           .policy = &service.policy,
                                           .handlers = desk_handlers,
                                           .handler_count = desk_handler_count,
                                           .store = service.store,
                                           .job = job,
                                           .variables = variables};
    golden_play(&program, WF_SOURCE_DIR "/tests/codec/golden/desk.txt");
    golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/desk.txt");
    /* Of the locked seat, and of the two offers that are parked. */
    ck_assert_uint_eq(mem_store_secrets(service.store, "text:"), 3);
    wf_store_destroy(&service.store);
    desk_service_fini(&service);
}
END_TEST

/* ---- what releases before record tables stored ---- */

#define HEX(digit) digit digit digit digit digit digit digit digit
#define SHA256(two) HEX(two) HEX(two) HEX(two) HEX(two)

static void add_words(struct wf_fields *fields, const char *name, const char *words)
{
    wf_fields_add(fields, (struct wf_bytes){(const uint8_t *)name, strlen(name)},
                  (struct wf_bytes){(const uint8_t *)words, strlen(words)});
}

START_TEST(desk_1_a_seat_of_words_is_read)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    struct desk_seat_state seat = {0};
    add_words(&fields, "head",
              "1 locked R1 mentor-policy-1 en 1 2 79 " SHA256("0a") " " SHA256(
                  "0b") " 20519 20535 3 105 " SHA256("0c") " " SHA256("0d") " 1772452800000 "
                                                                            "1772452800001 "
                                                                            "1772452800002 2 1 5");
    ck_assert_msg(desk_seat_read(&fields, &seat, &error) == 0, "%s", error.text);
    ck_assert_int_eq(seat.state, DESK_SEAT_LOCKED);
    ck_assert_str_eq(seat.reader, "R1");
    ck_assert_str_eq(seat.form, "mentor-policy-1");
    ck_assert_str_eq(seat.language, "en");
    ck_assert(seat.paused && seat.correction_asked);
    ck_assert_uint_eq(seat.text_version, 2);
    ck_assert_uint_eq(seat.text.length, 79);
    ck_assert_uint_eq(seat.text.sha256[31], 0x0a);
    ck_assert_uint_eq(seat.text_sha256[0], 0x0b);
    ck_assert_int_eq(seat.respond_by, 20519);
    ck_assert_int_eq(seat.due, 20535);
    ck_assert_uint_eq(seat.sheet_version, 3);
    ck_assert_uint_eq(seat.sheet.length, 105);
    ck_assert_uint_eq(seat.sheet.sha256[0], 0x0c);
    ck_assert_uint_eq(seat.sheet_sha256[0], 0x0d);
    ck_assert_int_eq(seat.offered_at, 1772452800000);
    ck_assert_int_eq(seat.saved_at, 1772452800001);
    ck_assert_int_eq(seat.locked_at, 1772452800002);
    ck_assert_int_eq(seat.known, DESK_SEAT_KNOWN_SUSPECT);
    ck_assert_int_eq(seat.wipe_at, 5);
    wf_fields_fini(&fields);
}
END_TEST

START_TEST(desk_1_a_reader_of_words_is_read)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    struct desk_reader_state reader = {0};
    const char *broken = "";
    add_words(&fields, "cAAAA", "offered 20535 20519");
    add_words(&fields, "cBBBB", "locked -2147483648 -2147483648");
    add_words(&fields, "head", "1 9 18446744073709551615 1772452800000");
    add_words(&fields, "s0", SHA256("0a") " 1772452800001");
    add_words(&fields, "s1", SHA256("0b") " 1772452800002");
    ck_assert_msg(desk_reader_read(&fields, &reader, &error) == 0, "%s", error.text);
    ck_assert_msg(desk_reader_is_valid(&reader, &broken), "%s", broken);
    ck_assert_uint_eq(reader.link_highest, 9);
    ck_assert_uint_eq(reader.links_used, UINT64_MAX);
    ck_assert_int_eq(reader.link_asked_at, 1772452800000);
    ck_assert_str_eq(reader.seats[0].code, "AAAA");
    ck_assert_str_eq(reader.seats[0].state, "offered");
    ck_assert_int_eq(reader.seats[0].due, 20535);
    ck_assert_int_eq(reader.seats[0].respond_by, 20519);
    ck_assert_int_eq(reader.seats[1].due, WF_NO_DATE);
    ck_assert_uint_eq(reader.sessions[1].sha256[5], 0x0b);
    ck_assert_int_eq(reader.sessions[1].until, 1772452800002);
    wf_fields_fini(&fields);
}
END_TEST

TEST_MAIN("stories");
