/* links: audit_copy */
/* The texts of blocks are read only if they are whole.  services/audit/SPEC.md. */
#include "audit_scan.h"
#include "audit_state.h"
#include "audit_walk.h"
#include "check_main.h"

#define HASH "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
static const struct {
    enum audit_kind kind;
    const char *text;
} blocks[] = {
    {AUDIT_ALARM,
     " number=1 time=9 kind=stream-longer stream=intake:1 entry=1-0 missing=-1 detail=x"},
    {AUDIT_CUT, " stream=intake:127 entry=9-0 lines=0 missing=9223372036854775807 doubtful=0"},
    {AUDIT_ACKNOWLEDGED, " number=0 lost=0001-000001.log at=1 bytes=2"},
    {AUDIT_ACKNOWLEDGED, " number=0 found=0001-000001.log"},
    {AUDIT_ACKNOWLEDGED, " number=0 reached=0001-000001.log records=1 chain=" HASH " alarms=0"},
    {AUDIT_FILE, " number=1 generation=1 records=0 chain=" HASH},
    {AUDIT_CHECKPOINT, " generation=1 sequence=1 time=1 records=1 lines=1 alarms=0 chain=" HASH
                       " streams=" HASH " heads=" HASH " previous=" HASH " key=" HASH},
};

static bool is_read(enum audit_kind kind, const char *text)
{
    struct audit_record record = {.kind = kind, .body = wf_bytes_of(text)};
    if (kind == AUDIT_CHECKPOINT)
        return audit_checkpoint_parse(record.body, &(struct audit_checkpoint){0});
    if (kind == AUDIT_ACKNOWLEDGED)
        return audit_note_read(&record, &(struct audit_mark){0});
    if (kind == AUDIT_FILE)
        return audit_point_claimed(&record, audit_file_id(1, 1), NULL, &(struct audit_point){0});
    struct audit_state *state = audit_state_create(1);
    state->number = state->records = 1;
    int status = audit_state_take(state, &record, NULL, NULL);
    audit_state_destroy(&state);
    return !status;
}

START_LOOP_TEST(each_name_and_value_is_needed, 0, G_N_ELEMENTS(blocks))
{
    g_autofree char *text = g_strdup(blocks[_i].text);
    ck_assert(is_read(blocks[_i].kind, text));
    for (char *at = text; (at = strchr(at + 1, '='));) {
        /* An alarm may be about no stream, and its detail is any text. */
        bool is_free = blocks[_i].kind == AUDIT_ALARM && strchr("ix", at[1]);
        for (int i = 0; i < (is_free ? 1 : 2); i++) {
            char was = at[i];
            at[i] = '+';
            ck_assert_msg(!is_read(blocks[_i].kind, text), "%s", text);
            at[i] = was;
        }
    }
}
END_TEST

START_TEST(values_end_at_their_limits)
{
    uint64_t ms = 0, n = 0;
    char value[4];
    uint8_t body[1 + AUDIT_STREAM_NAME + 16];
    ck_assert(audit_text_value(wf_bytes_of(" a=12"), "a", value, 3));
    ck_assert(!audit_text_value(wf_bytes_of(" a=123"), "a", value, 3));
    ck_assert(!audit_text_signed(wf_bytes_of(" a=9223372036854775808"), "a", &(int64_t){0}));
    ck_assert(audit_entry_parse("00000000000000000000001-2", &ms, &n));
    ck_assert(!audit_entry_parse("000000000000000000000001-2", &ms, &n));
    ck_assert(!audit_entry_parse("1", &ms, &n) && !audit_entry_parse("1-", &ms, &n));
    ck_assert(!audit_file_parse("0000-000001.log", &ms, &n) &&
              !audit_file_parse("0001-000000.log", &ms, &n));
    ck_assert(!audit_unhex(HASH "0", body));
    ck_assert(audit_stream_index("intake:128") == AUDIT_NO_STREAM &&
              audit_stream_index("intake") == AUDIT_NO_STREAM);
    char name[AUDIT_STREAM_NAME];
    audit_stream_name(AUDIT_STREAMS, name);
    ck_assert_str_eq(name, "-");
    audit_stream_name(AUDIT_STREAMS - 1, name);
    ck_assert_uint_eq(audit_stream_index(name), AUDIT_STREAMS - 1);
    memset(body, 'a', sizeof body);
    for (body[0] = 0; body[0] <= AUDIT_STREAM_NAME; body[0]++) {
        struct audit_line line;
        ck_assert(!audit_line_read((struct wf_bytes){body, body[0] + 16u}, &line));
        ck_assert(audit_line_read((struct wf_bytes){body, body[0] + 17u}, &line) ==
                  (body[0] && body[0] < AUDIT_STREAM_NAME));
    }
}
END_TEST

START_TEST(a_checkpoint_has_one_text)
{
    struct audit_key key;
    struct audit_checkpoint checkpoint = {0};
    struct wf_buffer text = {0};
    audit_key_make((uint8_t[AUDIT_HASH]){7}, &key);
    audit_checkpoint_write(&checkpoint, &key, &text);
    ck_assert(!audit_checkpoint_read(wf_buffer_bytes(&text), NULL, &checkpoint, NULL));
    for (size_t i = 0; i < text.length; i++) {
        struct wf_error error = {0};
        text.data[i] ^= 'a' ^ 'A';
        ck_assert(audit_checkpoint_read(wf_buffer_bytes(&text), NULL, &checkpoint, &error));
        ck_assert(i > strlen("checkpoint generation") || error.code == WF_INVALID);
        text.data[i] ^= 'a' ^ 'A';
    }
    while (text.length <= AUDIT_CHECKPOINT_MAX) {
        struct wf_error error = {0};
        wf_buffer_text(&text, " ");
        ck_assert(audit_checkpoint_read(wf_buffer_bytes(&text), NULL, &checkpoint, &error));
        ck_assert(error.code == (text.length > AUDIT_CHECKPOINT_MAX ? WF_INVALID : WF_DENIED));
    }
    wf_buffer_fini(&text);
}
END_TEST

TEST_MAIN("texts");
