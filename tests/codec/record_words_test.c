/* links: wf_record_words wf_port wf_base */
/* What format 1 kept as words is read into the structs of today's tables; what only looks like it is refused. */
#include "check_main.h"
#include "record_words.h"

#include "wf_time.h"

#include <stdlib.h>
#include <string.h>

struct item {
    char id[8];
    int32_t number;
    bool red, green, blue;
    int64_t copied;
};
struct state {
    int32_t phase, count, key_count;
    wf_date due;
    int32_t since;
    uint32_t generation;
    uint64_t seed, used;
    uint8_t digest[2];
    char form[8];
    struct item items[2], keys[2];
};

static const char *phase_name(int value)
{
    return value == 0 ? "resting" : "waiting";
}
static const struct record_member state_rows[] = {RECORD_ENUM(1, state, phase, phase_name, 2),
                                                  RECORD(2, DATE, state, due),
                                                  RECORD(3, INT, state, since),
                                                  RECORD(4, INT, state, generation),
                                                  RECORD(5, LONG, state, seed),
                                                  RECORD(6, LONG, state, used),
                                                  RECORD(7, BYTES, state, digest),
                                                  RECORD(8, TEXT, state, form)};
static const struct record_member item_rows[] = {
    RECORD(1, TEXT, item, id),    RECORD(2, INT, item, number), RECORD(3, BOOL, item, red),
    RECORD(4, BOOL, item, green), RECORD(5, BOOL, item, blue),  RECORD(6, LONG, item, copied),
};
static const struct record_collection items =
    RECORD_COLLECTION("item", state, count, items, 2, item_rows, NULL);
static const struct record_collection keys =
    RECORD_COLLECTION("key", state, key_count, keys, 2, item_rows, NULL);

static const uint32_t head_words[] = {RECORD_FORMAT, 1, 2, 3, 4, 5 | RECORD_HEX, 6, 7, 8};
static const uint32_t item_words[] = {RECORD_FORMAT,  1, 3 | RECORD_BIT,  4 | RECORD_BIT,
                                      5 | RECORD_BIT, 2, 6 | RECORD_MAYBE};
static const uint32_t key_words[] = {1 | RECORD_KEY, 2};
static const struct record_words rows[] = {
    RECORD_WORDS("head", state_rows, head_words, NULL),
    RECORD_WORDS("i", item_rows, item_words, &items),
    RECORD_WORDS("k", item_rows, key_words, &keys),
};

#define HEAD                                                                                       \
    "1 waiting 2026-12-18 2026-12-19 4294967295 ffffffffffffffff 18446744073709551615 0aff -"

static void add(struct wf_fields *fields, const char *name, const char *value)
{
    wf_fields_add(fields, (struct wf_bytes){(const uint8_t *)name, strlen(name)},
                  (struct wf_bytes){(const uint8_t *)value, strlen(value)});
}

static int read_two(const char *head, const char *name, const char *value, struct state *state)
{
    struct wf_fields fields = {0};
    struct wf_error error = {0};
    memset(state, 0, sizeof *state);
    add(&fields, "head", head);
    if (name)
        add(&fields, name, value);
    wf_fields_sort(&fields);
    int result = record_read_words(rows, 3, &fields, state, &error);
    ck_assert(result == 0 || error.code == WF_BROKEN);
    wf_fields_fini(&fields);
    return result;
}

START_TEST(every_kind_of_word_is_read)
{
    struct state state;
    wf_date due = 0;
    ck_assert(wf_date_parse("2026-12-18", &due));
    ck_assert_int_eq(read_two(HEAD, "i01", "1 A-1 5 -7 99", &state), 0);
    ck_assert_int_eq(state.phase, 1);
    ck_assert_int_eq(state.due, due);
    ck_assert_int_eq(state.since, due + 1);
    ck_assert_uint_eq(state.generation, UINT32_MAX);
    ck_assert(state.seed == UINT64_MAX && state.used == UINT64_MAX);
    ck_assert_uint_eq(state.digest[0], 0x0a);
    ck_assert_uint_eq(state.digest[1], 0xff);
    ck_assert_str_eq(state.form, "");
    ck_assert_int_eq(state.count, 1);
    ck_assert_str_eq(state.items[0].id, "A-1");
    ck_assert(state.items[0].red && !state.items[0].green && state.items[0].blue);
    ck_assert_int_eq(state.items[0].number, -7);
    ck_assert_int_eq(state.items[0].copied, 99);
}
END_TEST

START_TEST(what_was_left_out_has_its_default)
{
    struct state state;
    ck_assert_int_eq(read_two("1 1 0 0 0 0 0 0000 form", "i2", "1 A-1 0 1", &state), 0);
    ck_assert_int_eq(state.phase, 1);
    ck_assert_int_eq(state.due, WF_NO_DATE);
    ck_assert_int_eq(state.since, 0);
    ck_assert_str_eq(state.form, "form");
    ck_assert_int_eq(state.items[0].copied, 0);
    ck_assert_int_eq(read_two(HEAD, "_>desk/reader/R-1", "3", &state), 0);
    ck_assert_int_eq(read_two(HEAD, "kP-7.x", "3", &state), 0);
    ck_assert_int_eq(state.key_count, 1);
    ck_assert_str_eq(state.keys[0].id, "P-7.x");
    ck_assert_int_eq(state.keys[0].number, 3);
}
END_TEST

/* Each is one step away from what is read above. */
static const struct {
    const char *head, *name, *value;
} broken[] = {
    {"", NULL, NULL},
    {"2 1 0 0 0 0 0 0000 form", NULL, NULL},
    {"1 1 0 0 0 0 0 0000", NULL, NULL},
    {"1 1 0 0 0 0 0 0000 form ", NULL, NULL},
    {"1 1 0 0 0 0 0 0000 form more", NULL, NULL},
    {"1 wait 0 0 0 0 0 0000 form", NULL, NULL},
    {"1 2 0 0 0 0 0 0000 form", NULL, NULL},
    {"1 -1 0 0 0 0 0 0000 form", NULL, NULL},
    {"1 1 2026-13-01 0 0 0 0 0000 form", NULL, NULL},
    {"1 1 0 0 4294967296 0 0 0000 form", NULL, NULL},
    {"1 1 0 0 0 g 0 0000 form", NULL, NULL},
    {"1 1 0 0 0 0 a 0000 form", NULL, NULL},
    {"1 1 0 0 0 10000000000000000 0 0000 form", NULL, NULL},
    {"1 1 0 0 0 0 18446744073709551616 0000 form", NULL, NULL},
    {"1 1 0 0 0 0 0 000 form", NULL, NULL},
    {"1 1 0 0 0 0 0 00000 form", NULL, NULL},
    {"1 1 0 0 0 0 0 000x form", NULL, NULL},
    {"1 1 0 0 0 0 0 0000 eightlet", NULL, NULL},
    {HEAD, "i01", "1 A-1 8 7"},
    {HEAD, "i01", "1 A-1 0"},
    {HEAD, "i", "1 A-1 0 7"},
    {HEAD, "i0x", "1 A-1 0 7"},
    {HEAD, "heads", "1 A-1 0 7"},
    {HEAD, "kP-7.long", "3"},
};

START_LOOP_TEST(what_only_looks_like_it_is_broken, 0, sizeof broken / sizeof broken[0])
{
    struct state state;
    ck_assert_int_eq(read_two(broken[_i].head, broken[_i].name, broken[_i].value, &state), -1);
}
END_TEST

START_TEST(a_list_one_too_long_is_broken)
{
    struct wf_fields fields = {0};
    struct state state = {0};
    add(&fields, "i01", "1 A-1 0 7");
    add(&fields, "i02", "1 A-2 0 7");
    wf_fields_sort(&fields);
    ck_assert_int_eq(record_read_words(rows, 3, &fields, &state, NULL), 0);
    ck_assert_str_eq(state.items[1].id, "A-2");
    add(&fields, "i03", "1 A-3 0 7");
    wf_fields_sort(&fields);
    memset(&state, 0, sizeof state);
    ck_assert_int_eq(record_read_words(rows, 3, &fields, &state, NULL), -1);
    wf_fields_fini(&fields);
}
END_TEST

/* No record of any table begins like words: not even one whose first member has the number 6. */
START_TEST(words_and_records_are_told_apart)
{
    struct wf_fields fields = {0};
    for (uint32_t number = 1; number < 40; number++) {
        const struct record_member each[] = {
            {number, RECORD_INT, offsetof(struct state, phase), sizeof(int32_t), NULL, 0, "phase"},
            {number, RECORD_TEXT, offsetof(struct state, form), 8, NULL, 0, "form"}};
        struct state state = {.phase = -1, .form = "1 1 1"};
        for (int i = 0; i < 2; i++) {
            wf_fields_clear(&fields);
            record_write_field((struct record_table){&each[i], 1}, "head", &state, &fields);
            ck_assert_uint_gt(fields.rows[0].value.length, 0);
            ck_assert(!record_is_words(&fields, "head"));
        }
    }
    wf_fields_clear(&fields);
    ck_assert(!record_is_words(&fields, "head"));
    add(&fields, "head", HEAD);
    ck_assert(record_is_words(&fields, "head"));
    ck_assert(!record_is_words(&fields, "hea"));
    wf_fields_fini(&fields);
}
END_TEST

TEST_MAIN("words");
