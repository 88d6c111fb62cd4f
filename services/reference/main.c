/* The entry point of endorse-reference, which asks raters for reference ratings and keeps their answers. This file only
 * connects the service to the runtime: its settings, its keys, and the three questions that it answers. */
#include "ratings_service.h"

#include "wf_config.h"
#include "wf_materials.h"
#include "wf_shared_settings.h"
#include "wf_worker.h"

#include <stdlib.h>

static const struct wf_setting settings[] = {
    WF_SHARED_POLICY_DIR,
    WF_SHARED_FORMS_DIR,
};

/* The settings are needed by a reload, which gets only the service. */
struct reference {
    struct ratings_service ratings; /* first, so that both structs have one address */
    const struct wf_config *config;
};

static int open_reference(struct wf_worker *worker, void **service, struct wf_error *error)
{
    struct reference *reference = calloc(1, sizeof *reference);
    WF_ASSERT(reference);
    *service = reference;
    reference->config = wf_worker_config(worker);
    reference->ratings.clock = wf_worker_clock(worker);
    if (wf_config_key(reference->config, "link-key", reference->ratings.link_key, error) ||
        wf_config_key(reference->config, "answers-key", reference->ratings.answers_key, error))
        return -1;
    return ratings_service_init(&reference->ratings,

                                wf_config_text(reference->config, "forms_dir"), error);
}

static int find_payload(void *worker, const struct wf_payload_search *search,
                        struct wf_error *error)
{
    return wf_worker_find_payload(worker, search, error);
}

/* The store is open only now. */
static int start(void *service, struct wf_worker *worker, struct wf_error *error)
{
    struct reference *reference = service;
    (void)error;
    reference->ratings.store = wf_worker_store(worker);
    reference->ratings.find_payload = find_payload;
    reference->ratings.journal = worker;
    return 0;
}

static int reload(void *service, struct wf_error *error)
{
    struct reference *reference = service;
    return ratings_service_reload(&reference->ratings,

                                  wf_config_text(reference->config, "forms_dir"), error);
}

static int amend(void *service, struct wf_store *store, struct wf_error *error)
{
    return wf_materials_load(((struct reference *)service)->ratings.forms, store, NULL, error);
}

static void close_reference(void **service)
{
    struct reference *reference = *service;
    if (!reference)
        return;
    ratings_service_fini(&reference->ratings);
    free(reference);
    *service = NULL;
}

static void use_rules(void *service, const void *book)
{
    ((struct reference *)service)->ratings.policy.book = book;
}

static const void *policy(void *service)
{
    return &((struct reference *)service)->ratings.policy;
}

static int answer_view(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct reference *reference = service;
    if (!state)
        return ratings_link_gone(error);
    if (((const Endorse__V1__RatingView *)payload)->explains &&
        ratings_dead_page(&reference->ratings, state, ratings_token(payload), wf_worker_now(worker),
                          reply))
        return 0;
    return ratings_page(&reference->ratings, state, id, ratings_token(payload),
                        wf_worker_now(worker), reply, error);
}

static int answer_link(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct reference *reference = service;
    if (!state)
        return ratings_link_gone(error);
    return ratings_link_text(&reference->ratings, state, id,
                             ((const Endorse__V1__RatingLinkWanted *)payload)->request,
                             wf_worker_now(worker), reply, error);
}

static int answer_read(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                       const char *id, const void *state, struct wf_buffer *reply,
                       struct wf_error *error)
{
    struct reference *reference = service;
    return ratings_send(&reference->ratings, state, id, (const Endorse__V1__RatingsWanted *)payload,
                        wf_worker_now(worker), reply, error);
}

static const struct wf_question questions[] = {
    {WF_MESSAGE_RATINGS_WANTED, &ratings_machine, NULL, answer_read},
    {WF_MESSAGE_RATING_LINK_WANTED, &ratings_machine, NULL, answer_link},
    {WF_MESSAGE_RATING_VIEW, &ratings_machine, ratings_resolve, answer_view},
};

int main(int argc, char **argv)
{
    const struct wf_domain domain = {
        .service = WF_REFERENCE,
        .program = "endorse-reference",
        .summary = "asks reference raters, keeps their answers, judges whether they count",
        .handlers = ratings_handlers,
        .handler_count = ratings_handler_count,
        .questions = questions,
        .question_count = sizeof questions / sizeof questions[0],
        .settings = settings,
        .setting_count = sizeof settings / sizeof settings[0],
        .open = open_reference,
        .start = start,
        .close = close_reference,
        .policy = policy,
        .reload = reload,
        .rules = &wf_policy_rules,
        .amend = amend,
        .use_rules = use_rules,
        .seal_text = ratings_seal_reason,
        .show = ratings_show_reason,
    };
    return wf_program_main(&domain, argc, argv);
}
