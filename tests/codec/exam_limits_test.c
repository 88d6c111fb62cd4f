/* links: wf_exam_service PkgConfig::GLIB */
/* Exam copies messages into arrays of a fixed size: each may be filled, and none overrun. */
#include "check_main.h"
#include "exam_service.h"
#include "wf_arena.h"
#include "wf_json.h"

#include <glib.h>

#define TOKEN "{'token':'AAAAAAAAAAAAAAAAAAAAAA=='}"
#define CARD(list) WF_MESSAGE_READER_CARD, pool_decode, "{'reader':'R','" list "':[%]}"
#define NEEDS(list) WF_MESSAGE_PAPER_NEEDS, pool_decode, "{'" list "':[%]}"
#define PLAN WF_MESSAGE_POOL_PLANNED, pool_decode
#define SHEET(list)                                                                                \
    WF_MESSAGE_SEAT_TOLD, paper_decode,                                                            \
        "{'kind':'SEAT_TOLD_SUBMITTED','sheet':{'sheetVersion':1,'sheetSha256':"                   \
        "'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=','" list "':[%]}}"

/* The "%" becomes so many items, or without an item the number itself.  With a `max` of -1, it is never taken. */
static const struct limit {
    enum wf_message message;
    int (*decode)(void *, const ProtobufCMessage *, void *, struct wf_error *);
    const char *json, *item;
    int max;
} limits[] = {
    {CARD("tokens"), TOKEN, EXAM_TOKENS_MAX},
    {CARD("avoids"), TOKEN, POOL_AVOIDS_MAX},
    {CARD("qualifications"), "{}", POOL_QUALIFICATIONS_MAX},
    {CARD("languages"), "'en'", POOL_LANGUAGES_MAX},
    {CARD("unavailable"), "{}", POOL_SPANS_MAX},
    {NEEDS("tokens"), TOKEN, EXAM_TOKENS_MAX},
    {NEEDS("slots"), "{}", EXAM_SLOTS},
    {NEEDS("held"), "'R'", POOL_SEATS_MAX},
    {NEEDS("pinned"), "'R'", POOL_PINNED_MAX},
    {PLAN, "{'rules':%}", NULL, POOL_RULES_NEWEST},
    {PLAN, "{'respondDays':%}", NULL, 365},
    {PLAN, "{'dueDays':%}", NULL, 365},
    {PLAN, "{'calibrationPercent':%}", NULL, 50},
    {PLAN, "{'slots':[%]}", "{'handle':'H','reader':'R'}", POOL_ROWS_MAX},
    {PLAN, "{'lacking':[%]}", "{'handle':'H'}", POOL_LACKS_MAX},
    {SHEET("comments"), "'warm'", EXAM_COMMENTS_MAX},
    {SHEET("scores"), "{'criterion':'c'}", G_N_ELEMENTS((struct exam_scores){0}.points)},
    {WF_MESSAGE_READERS_CHOSEN, paper_decode, "{'slots':[%]}", "{'place':1}", EXAM_SLOTS},
    {WF_MESSAGE_READERS_CHOSEN, paper_decode, "{'slots':[{'place':%}]}", NULL, EXAM_SLOTS},
    {WF_MESSAGE_SPLIT_DECIDED, paper_decode, "{'seal':{'operator':'a'},'checked':{},'members':[%]}",
     "'m'", PAPER_MEMBERS_MAX},
    {WF_MESSAGE_SPLIT_DECIDED, paper_decode, "{'checked':{}}", NULL, -1},
    {WF_MESSAGE_SEAT_TOLD, paper_decode, "{}", NULL, -1},
    {WF_MESSAGE_SEAT_TOLD, paper_decode, "{'kind':'SEAT_TOLD_SUBMITTED'}", NULL, -1},
    {WF_MESSAGE_PAPER_APPEALED, paper_decode, "{}", NULL, -1},
    {WF_MESSAGE_PAPER_APPEALED, pool_decode, "{}", NULL, -1},
    {WF_MESSAGE_READER_TOLD, paper_decode, "{}", NULL, -1},
    {WF_MESSAGE_READER_TOLD, pool_decode, "{'reader':'R','handle':'H'}", NULL, -1},
    {WF_MESSAGE_READER_TOLD, pool_decode, "{'reader':'R','kind':'READER_TOLD_NOTICE'}", NULL, -1},
};

static bool is_taken(const struct limit *limit, int count)
{
    static union {
        struct pool_event pool;
        struct paper_event paper;
    } event;
    struct wf_arena arena;
    struct wf_error error = {0};
    char path[WF_PATH_MAX] = "";
    g_autoptr(GString) text = g_string_new(limit->json), items = g_string_new("");
    if (!limit->item)
        g_string_printf(items, "%d", count);
    for (int i = 0; limit->item && i < count; i++)
        g_string_append_printf(items, "%s%s", i ? "," : "", limit->item);
    (void)g_string_replace(text, "%", items->str, 0);
    json_auto_t *json = json_loads(g_strdelimit(text->str, "'", '"'), 0, NULL);
    wf_arena_init(&arena, 1 << 20);
    const ProtobufCMessage *payload =
        wf_json_read(json, wf_message_row(limit->message)->descriptor, &arena, path, &error);
    ck_assert_msg(payload, "%s: %s", limit->json, error.text);
    memset(&event, 0, sizeof event);
    event.pool.meta.message = limit->message;
    int result = limit->decode(NULL, payload, &event, &error);
    wf_arena_fini(&arena);
    return result == 0 && !(limit->decode == pool_decode && event.pool.too_large);
}

START_TEST(each_limit_is_exact)
{
    for (const struct limit *limit = limits; limit < limits + G_N_ELEMENTS(limits); limit++) {
        ck_assert_msg(limit->max < 0 || is_taken(limit, limit->max), "%s", limit->json);
        ck_assert_msg(!is_taken(limit, limit->max + 1), "%s", limit->json);
    }
}
END_TEST

TEST_MAIN("all", .timeout = 60);
