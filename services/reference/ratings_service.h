/* ratings_service.h - everything around the pure core of endorse-reference. */
#ifndef RATINGS_SERVICE_H
#define RATINGS_SERVICE_H

#include "ratings_core.h"

#include "wf_arena.h"
#include "wf_clock.h"
#include "wf_worker.h"

#include "endorse/v1/internal.pb-c.h"

struct ratings_service {
    struct wf_store *store; /* borrowed: keys and papers */
    struct wf_clock *clock; /* borrowed: fresh keys */
    /* Finds a final answer in the journal: wf_worker_find_payload, or a test's stand-in. */
    int (*find_payload)(void *journal, const struct wf_payload_search *search,
                        struct wf_error *error);
    void *journal;
    uint8_t link_key[32];
    uint8_t answers_key[32]; /* wraps the keys of the applications */
    struct wf_materials *forms;
    struct ratings_policy policy; /* the two above, for the core */
    struct wf_arena arena;        /* for what is unpacked here */
};
/* Reads the forms and makes the arena; policy book, store, clock and keys are set by the caller. */
int ratings_service_init(struct ratings_service *service, const char *forms_folder,
                         struct wf_error *error) WF_MUST_CHECK;
/* On error the old forms stay in force. */
int ratings_service_reload(struct ratings_service *service, const char *forms_folder,
                           struct wf_error *error) WF_MUST_CHECK;
void ratings_service_fini(struct ratings_service *service);

/* The machine and its tables, for main.c and for tests. */
extern const struct wf_machine ratings_machine;
extern const struct wf_handler ratings_handlers[];
extern const size_t ratings_handler_count;

/* ---- ratings_words.c: names of states, and texts for people ---- */
const char *ratings_state_text(enum ratings_state_name state);
const char *ratings_role_words(int32_t role);
const char *ratings_locale(const void *policy, const void *state);
void ratings_format_event(const void *event, const char *locale, struct wf_buffer *out);
void ratings_format_waiting(const void *policy, const void *state, struct wf_buffer *out);
void ratings_show(const void *state, struct wf_buffer *json);

/* ---- ratings_fields.c: stored fields <-> state ---- */
int ratings_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void ratings_write(const void *state, struct wf_fields *fields);

/* ---- ratings_seal.c: the key of an application, and what is kept ---- */
/* Appends the sealed text of request `number`.  Creates the application's key on first use. */
int ratings_seal_text(struct ratings_service *service, const char *application, uint32_t number,
                      struct wf_bytes text, struct wf_buffer *sealed, struct wf_error *error);
/* Appends the text.  WF_NOT_FOUND: it was erased.  WF_BROKEN: the key is lost, or the bytes were sealed
 * elsewhere. */
int ratings_unseal_text(struct ratings_service *service, const char *application, uint32_t number,
                        struct wf_bytes sealed, struct wf_buffer *text, struct wf_error *error);
/* Appends the request's unsealed RatingForm or RatingDecline.  WF_AGAIN: a commit is replacing
 * it, so retry. */
int ratings_open_paper(struct ratings_service *service, const char *application,
                       const struct ratings_request *request, struct wf_buffer *plain,
                       struct wf_error *error);
/* The same, still sealed.  The caller frees `sealed`, also after an error. */
int ratings_read_paper(struct ratings_service *service, const char *application,
                       const struct ratings_request *request, struct wf_buffer *sealed,
                       struct wf_error *error) WF_MUST_CHECK;
/* wf_handler.seal of begin, draft, submit and decline. */
int ratings_seal(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                 struct wf_buffer *kept, struct wf_error *error);
/* wf_handler.seal of an erasure.  The message is retried until committed, so the key cannot
 * survive. */
int ratings_destroy_key(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                        struct wf_buffer *kept, struct wf_error *error);
/* wf_domain.seal_text and wf_domain.show, for an operator's reason. */
int ratings_seal_reason(void *service, const struct wf_event_meta *meta,
                        const ProtobufCMessage *message, const char *text, struct wf_buffer *sealed,
                        struct wf_error *error);
int ratings_show_reason(void *service, const struct wf_address *aggregate, enum wf_shown_as form,
                        struct wf_bytes stored, struct wf_buffer *shown, struct wf_error *error);
/* wf_handler.resolve and wf_question.resolve: the application of a token. */
int ratings_resolve(void *service, const ProtobufCMessage *payload, char id[static WF_ID_MAX + 1],
                    struct wf_error *error);
/* The token of a message that has one. */
const char *ratings_token(const ProtobufCMessage *payload);
/* NULL if the message has none. */
Endorse__V1__RatingKept *ratings_kept(const ProtobufCMessage *payload);
int ratings_link_gone(struct wf_error *error); /* the same error for every bad link */

/* ---- ratings_codec.c: messages -> events ---- */
/* wf_handler.seal of a request.  It journals the chosen form, so that a replay with other files finds the same. */
int ratings_pin_form(void *service, const struct wf_event_meta *meta, struct wf_bytes payload,
                     struct wf_buffer *kept, struct wf_error *error);
int ratings_decode(void *service, const ProtobufCMessage *payload, void *event,
                   struct wf_error *error);

/* ---- ratings_plan.c: decisions -> messages ---- */
int ratings_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                 const void *after, const void *effects, struct wf_plan *plan,
                 struct wf_error *error);
enum { RATINGS_INDEX_MAX = WF_ID_MAX + 8 };
/* Name of the index that holds the papers of an application. */
void ratings_paper_index(const char *application, char name[static RATINGS_INDEX_MAX]);

/* ---- ratings_answers.c: what raters wrote, for those who review ---- */
/* Packs one page of the answers that this reader was just recorded for.  WF_DENIED: there are
 * none. */
int ratings_send(struct ratings_service *service, const struct ratings_state *state,
                 const char *application, const Endorse__V1__RatingsWanted *wanted, wf_time now,
                 struct wf_buffer *reply, struct wf_error *error);

/* ---- ratings_page.c: what a rater is shown ---- */
/* The link of a request for an operator who has just said why, packed; else WF_NOT_FOUND. */
int ratings_link_text(struct ratings_service *service, const struct ratings_state *state,
                      const char *application, uint32_t number, wf_time now,
                      struct wf_buffer *reply, struct wf_error *error);
/* Packs the page of a link.  WF_NOT_FOUND: the link is not valid.  WF_AGAIN: a commit is
 * replacing the draft, so retry. */
int ratings_page(struct ratings_service *service, const struct ratings_state *state,
                 const char *application, const char *token, wf_time now, struct wf_buffer *reply,
                 struct wf_error *error);
/* Packs the page of a genuine link that opens no form; false for any other token. */
bool ratings_dead_page(const struct ratings_service *service, const struct ratings_state *state,
                       const char *token, wf_time now, struct wf_buffer *reply);

#endif
