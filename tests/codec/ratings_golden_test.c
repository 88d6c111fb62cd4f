/* links: golden_kit wf_reference */
/* What endorse-reference makes of requests, raters and readers, whole, under the shipped rules and forms.
 * services/reference/SPEC.md. */
#include "../kit/shipped_policies.h"
#include "check_main.h"
#include "ratings_service.h"

#include "golden.h"
#include "mem_store.h"
#include "wf_link.h"

#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TOKENS = 5 };

static struct ratings_service service;
static char tokens[TOKENS][WF_LINK_TEXT];
static char answers[2][2000];

/* Sealed bytes are random; here they are the same at every run, so that a golden file can hold them. */
static const char *fixed_name(void)
{
    return "fixed";
}
static uint32_t fixed_word(void)
{
    return 7;
}
static void fixed_bytes(void *const bytes, const size_t size)
{
    memset(bytes, 7, size);
}
static struct randombytes_implementation fixed = {
    .implementation_name = fixed_name, .random = fixed_word, .buf = fixed_bytes};

static void entropy(struct wf_clock *clock, void *bytes, size_t size)
{
    (void)clock;
    memset(bytes, 5, size);
}

/* Every question of the form answered alike. */
static void answer_all(int32_t score, char *json, size_t size)
{
    const struct wf_form *form = wf_form_named(service.forms, "rating", 2);
    size_t used = (size_t)snprintf(json, size, "[");
    for (int32_t i = 0; i < form->item_count; i++)
        used += (size_t)snprintf(json + used, size - used, "%s{\"item\":\"%s\",\"score\":%d}",
                                 i ? "," : "", form->items[i].id, score);
    (void)snprintf(json + used, size - used, "]");
}

static void setup(void)
{
    static struct wf_clock clock = {.entropy = entropy};
    struct wf_error error = {0};
    ck_assert_int_eq(randombytes_set_implementation(&fixed), 0);
    ck_assert_msg(ratings_service_init(&service, WF_SOURCE_DIR "/deploy/forms", &error) == 0, "%s",
                  error.text);
    service.policy.book = shipped_policies();
    service.store = mem_store_create(WF_REFERENCE);
    service.clock = &clock;
    for (unsigned i = 0; i < TOKENS; i++) {
        /* $T1 to $T4 open the first link of a request, $T0 the second one of request 2. */
        struct wf_link link = {.id = "MA-1", .request = i ? i : 2, .generation = i ? 1 : 2};
        wf_link_make(service.link_key, &link, tokens[i]);
    }
    answer_all(5, answers[0], sizeof answers[0]);
    answer_all(2, answers[1], sizeof answers[1]);
}

static void teardown(void)
{
    wf_store_destroy(&service.store);
    ratings_service_fini(&service);
}

START_TEST(a_story_is_told_as_it_was)
{
    const char *const variables[][2] = {
        {"T0", tokens[0]}, {"T1", tokens[1]},     {"T2", tokens[2]},    {"T3", tokens[3]},
        {"T4", tokens[4]}, {"FIVES", answers[0]}, {"TWOS", answers[1]}, {NULL, NULL}};
    const struct golden_program program = {.service = WF_REFERENCE,
                                           .context = &service,
                                           .policy = &service.policy,
                                           .handlers = ratings_handlers,
                                           .handler_count = ratings_handler_count,
                                           .store = service.store,
                                           .variables = variables};
    golden_play(&program, WF_SOURCE_DIR "/tests/codec/golden/ratings.txt");
    golden_decoders(&program, WF_SOURCE_DIR "/tests/codec/decoders/reference.txt");
}
END_TEST

static void load(void)
{
    (void)shipped_policies();
}

TEST_MAIN("stories", .load = load, .before_each = setup, .after_each = teardown);
