/* standing_service.h - everything around the pure core of endorse-renewal. */
#ifndef STANDING_SERVICE_H
#define STANDING_SERVICE_H

#include "standing_judgement.h"

#include "wf_arena.h"
#include "wf_domain.h"
#include "wf_show.h"

#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/internal.pb-c.h"

enum { STANDING_SENTENCE_MAX = 200 }; /* bytes in a refusal's text */

/* A date as YYYY-MM-DD, or "" for 0.  The text lasts until the end of the block. */
#define DATE_TEXT(date) standing_date_text(date, (char[WF_DATE_TEXT]){0})
static inline char *standing_date_text(wf_date date, char *text)
{
    if (date != 0)
        wf_date_format(date, text);
    return text;
}

struct standing_service {
    struct standing_policy policy; /* the book, for the core */
    struct wf_arena arena;         /* for the facts inside a StandingFact */
    const char *ethics_folder;
    struct wf_materials *ethics;      /* owned; NULL: any version counts */
    struct standing_rosters *rosters; /* owned; NULL until a list or a round needs it */
    struct standing_round {           /* the daily round, which completes what lacks nothing */
        int64_t days;                 /* the sum of the associations' dates when it began */
        char digest[WF_POLICY_DIGEST + 1];
        int32_t left;     /* associations still to visit */
        bool is_first;    /* it began at startup */
        bool keeps_lists; /* a list was requested, so keep the cache */
        wf_time at;       /* monotonic: when roster_turn goes on */
    } round;
    struct standing handed; /* the other record during a join; the event points here */
};
/* The caller sets policy.book afterward, and keeps ownership of it. */
void standing_service_init(struct standing_service *service);
void standing_service_fini(struct standing_service *service);

/* The machine and its handlers, for main.c and for tests. */
extern const struct wf_machine standing_machine;
extern const struct wf_handler standing_handlers[];
extern const size_t standing_handler_count;

/* ---- standing_fields.c: stored fields <-> state ---- */
int standing_read(const struct wf_fields *fields, void *state, struct wf_error *error);
void standing_write(const void *state, struct wf_fields *fields);

/* ---- standing_codec.c: messages -> events ---- */
int standing_decode(void *service, const ProtobufCMessage *payload, void *event,
                    struct wf_error *error);

/* ---- standing_plan.c: decisions -> messages ---- */
/* Whether the event's sender waits for renewal's answer. Memberships and hours need none, because
 * the person's record has already applied them. */
bool standing_is_awaited(const struct standing_event *event);
int standing_plan(void *service, const void *before, const void *event, struct wf_verdict verdict,
                  const void *after, const void *effects, struct wf_plan *plan,
                  struct wf_error *error);

/* ---- standing_registry_plan.c ---- */
void standing_registry_plan(const struct standing *before, const struct standing *after,
                            struct wf_plan *plan);

/* ---- standing_letters.c: the values that a letter is filled with ---- */
/* Requests the step's letter number `ordinal` from the courier. */
void standing_letter(const struct standing_case *at, const struct standing_event *event,
                     const struct standing_effects *effects, int32_t ordinal, struct wf_plan *plan);
/* The MailRequested of a letter about an open renewal, for a preview. */
json_t *standing_letter_json(const struct standing_case *at, const struct standing_mail *mail);
/* What letters written now would say of the account, the renewals, and a return: the parts of WF_FACT_PRESENT. */
json_t *standing_present_values(const struct standing_case *at);

/* ---- standing_missing_items.c: lists of what is missing ---- */
enum { STANDING_ITEMS_MAX = STANDING_DESIGNATIONS_MAX };
struct standing_items {
    struct wf_buffer rows[STANDING_ITEMS_MAX];
    size_t count;
    bool has_fee, has_hours;
    const char *language; /* NULL: English */
};
/* Appends the items as "a, b, and c" and as "- a" on a line each (unless `lines` is NULL), and frees them. */
void standing_items_format(struct standing_items *items, struct wf_buffer *sentence,
                           struct wf_buffer *lines);
struct standing_items standing_category_items(const struct standing_case *at,
                                              uint16_t designations);
/* The items that a renewal still lacks. */
struct standing_items standing_renewal_items(const struct standing_case *at,
                                             const struct standing_mail *about,
                                             const char *language);
/* The same for a letter, which also names a fee or a membership for which the deadline waits. */
struct standing_items standing_letter_items(const struct standing_case *at,
                                            const struct standing_mail *about,
                                            const char *language);
/* For an entry that does not count in this renewal, appends which hours would:
 * "hours from ... through ...". Appends nothing if the text of the entry's doubt already says
 * so. */
void standing_format_would_count(const struct standing_case *at, const struct standing_mail *about,
                                 const char *id, const char *language, struct wf_buffer *out);
/* Whether what is lapsed or inactive comes back only by an application. */
bool standing_returns_by_application(const struct standing_case *at);
/* Whether a return takes an application, but the association accepts none for these categories. */
bool standing_cannot_apply(const struct standing_case *at);
struct standing_items standing_return_items(const struct standing_case *at, const char *language);
/* The sentence of a judged requirement.  If it is not met, it says what is missing. */
struct standing_wording {
    const struct standing_case *at;
    const struct wf_edition *edition;
    bool is_return, is_waived;
    wf_date due; /* of the renewal; 0: a return */
};
void standing_format_rule(const Endorse__V1__JudgedRule *rule, struct standing_wording how,
                          struct wf_buffer *out);

/* ---- standing_unsent_letters.c: what the courier needs to judge a letter that has not left ---- */
void standing_mail_facts(const struct standing_case *at, const struct standing *before,
                         const struct standing_effects *effects, const char *id,
                         struct wf_plan *plan);

/* ---- standing_application_reports.c: what applications hear of a sanction and of a grant ---- */
/* Within a plan.  `at` is the standing after the event, or before it if it was refused.  Call it after the
 * reports: a return must learn that its endorsement is active again before it learns that the sanction is gone. */
void standing_notify_applications(const struct standing_case *at, const struct standing *before,
                                  const struct standing_event *event, struct wf_verdict verdict,
                                  struct wf_plan *plan);

/* ---- standing_log.c: the steps and letters on a person's page (wf_activity.h) ---- */
void standing_log_plan(const struct standing_case *at, const struct standing *before,
                       const struct standing_event *event, const struct standing_effects *effects,
                       struct wf_plan *plan);
/* A slice of the log.  NULL: see the error. */
json_t *standing_log_answer(struct wf_store *store, const struct standing *standing, const char *id,
                            const json_t *asked, struct wf_error *error);
/* "letters" {rows: [person], since}: {rows}, with the letters that each has got since then. */
json_t *standing_view_letters(void *context, const json_t *asked, struct wf_error *error);
/* When and why the designation's renewal opened again.  The association must have a policy. */
void standing_format_reopened(const struct standing_case *at,
                              const struct standing_designation *one, struct wf_buffer *out);

/* ---- standing_words.c: the story, from standing_texts.def ---- */
const char *standing_locale(const void *policy, const void *state);
void standing_format_event(const void *event, const char *locale, struct wf_buffer *out);
/* The same, with the association's own names for the categories.  `edition` may be NULL. */
void standing_format_event_in(const struct wf_edition *edition, const struct standing_event *what,
                              const char *locale, struct wf_buffer *out);
void standing_format_waiting(const void *policy, const void *state, struct wf_buffer *out);
/* Says what is planned, or what could not be done on its day. */
void standing_format_planned(const struct standing_case *at, const struct standing_planned *planned,
                             struct wf_buffer *out);
void standing_format_waiting_on(const struct standing_case *at, struct wf_buffer *out);
/* Appends the versions of the Code of Ethics that count, as many as fit STANDING_SENTENCE_MAX. */
void standing_format_versions(const struct standing_case *at, struct wf_buffer *out);

/* ---- standing_shown.c: new objects, by standing_members.def ---- */
/* What `audience` is shown of a standing. Only operators and portals may ask without a policy. The
 * person's copy is empty if nothing is held. */
json_t *standing_shown(const struct standing_case *of, enum wf_audience audience, wf_time now);
/* A designation's next renewal, for portals. */
json_t *standing_renewal_shown(const struct standing_case *of, int32_t index);

/* ---- standing_outcome_json.c: the caller frees each returned text ---- */
struct standing_refusal {
    const char *edition; /* borrowed */
    char *requirements, *not_counted;
};
/* How a refused form was judged.  Returns false and fills nothing if no form was judged. */
bool standing_refusal_note(const struct standing_case *at, const struct standing_event *event,
                           struct standing_refusal *refusal);
/* How a form that was just received or accepted was judged; NULL if there is no policy. */
char *standing_judged_note(struct standing_case at, int32_t index, bool is_accepted);
char *standing_opened_note(const struct standing_case *at, int32_t index);
char *standing_audit_note(const struct standing *after, const struct standing_event *event,
                          const struct standing_effects *effects);
json_t *standing_date_json(wf_date date); /* 0 is null */
struct standing_lists {
    json_t *requirements, *not_counted;
};
struct standing_lists standing_lists_with_form(const struct standing_case *at, int32_t index,
                                               bool gives_rsc);
json_t *standing_return_rules(const struct standing_case *at, const struct standing_return *needs);
void standing_judged(const void *policy, const void *state, wf_time now, struct wf_buffer *json);
void standing_charges(const void *policy, const void *state, wf_time now, struct wf_buffer *json);
void standing_show(const void *state, struct wf_buffer *json);

#endif
