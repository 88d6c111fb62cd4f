/* standing_roster.h - all standings in memory, by association, for the staff's lists. */
#ifndef STANDING_ROSTER_H
#define STANDING_ROSTER_H

#include "standing_history.h"
#include "standing_ledger.h"
#include "standing_summary.h"

#include <glib.h>

struct roster_import {
    char id[WF_ID_MAX + 1];
    wf_date on;
    bool is_unreleased;
};

/* What the figures need of a designation, and of a payment. */
struct roster_designation {
    int32_t category, age_line;
    struct standing_point point;
    wf_date renewed_for, renewed_before, due;
    wf_date known_on;                /* it was imported or granted; 0: not known */
    wf_date applied_on, endorsed_on; /* they say which due date is the first */
    bool began_earlier;
};
struct roster_payment {
    wf_date on;
    int64_t amount_minor; /* what is held of it for endorsement */
    uint32_t mark;
    bool is_for_return;
};

struct roster_entry {
    char *person, *joined_to; /* the second may be NULL */
    struct wf_fields fields;  /* as stored */
    struct standing_summary summary;
    int32_t summary_key;  /* of the day and the fees for which the summary holds */
    GArray *designations; /* struct roster_designation, by index */
    GArray *payments;     /* struct roster_payment */
    GArray *payment_ids;  /* the hash of each, as a guint */
    GArray *cash;         /* struct wf_cash_item */
    GArray *imports;      /* struct roster_import */
    uint32_t funded;      /* bits by index: the exceptions that name a fund */
};

/* One association's part, valid during one answer. */
struct roster {
    struct standing_case at; /* of the standing that was opened last */
    struct wf_store *store;
    struct wf_mirror *mirror;
    wf_time now;
    GHashTable *entries;       /* person -> struct roster_entry, each summarized as of today */
    GHashTable *payers;        /* use roster_payers */
    enum wf_audience audience; /* of its rows */
    bool is_incomplete;        /* one of the association's standings is damaged */
};

/* WF_NOT_FOUND: the association has no policy. */
int roster_read(struct standing_service *service, struct wf_store *store, wf_time now,
                const char *association, struct roster *roster,
                struct wf_error *error) WF_MUST_CHECK;
/* After roster_read().  WF_BROKEN: the standing of one of these people is damaged, or with "" anyone's. */
int roster_require(const struct standing_service *service, const struct roster *roster,
                   const char *ids, struct wf_error *error) WF_MUST_CHECK;
/* Refreshes the cache at most once a second, so that no page has to load all that a bulk act has
 * changed. Also runs the daily round. */
wf_time roster_turn(void *service, struct wf_worker *worker, wf_time now);
/* Reads the person's standing into roster->at.  False: there is none. */
bool roster_open(const struct roster *roster, const char *person);
/* standing_shown(), but with a summary that is made already, unless that is NULL. */
json_t *standing_shown_with(const struct standing_case *of, const struct standing_summary *summary,
                            enum wf_audience audience, wf_time now);

/* The entries, of any association, that may have a payment with this ID, by person. */
const GSList *roster_payers(const struct roster *roster, const char *payment);

/* Writes and reads an index of past facts that the standings no longer show. */
void roster_index_put(struct wf_plan *plan, const char *name, const char *member, int64_t number);
int roster_index_read(const struct roster *roster, const char *name,
                      void (*take)(void *, struct wf_bytes, struct wf_bytes), void *context,
                      struct wf_error *error) WF_MUST_CHECK;

/* Adds to `imports`, by ID, what no standing shows: {at}, and of what was undone {on, undone, people: {ID: true}}. */
int roster_past_imports(const struct roster *roster, json_t *imports,
                        struct wf_error *error) WF_MUST_CHECK;

void roster_plan(struct wf_plan *plan, const struct standing_event *event,
                 const struct standing *before, const struct standing *after);
/* Frees the cache. The next question loads it again. */
void roster_forget(struct standing_service *service);

/* standing_board_figures.c. */
void figures_plan(struct wf_plan *plan, const struct standing_event *event,
                  const struct standing *before, const struct standing_case *at);
/* The mark in struct roster_payment of the payment with this ID. */
uint16_t figures_mark(const char *payment);
/* Fills what the figures read of an entry. */
void figures_note(struct roster_entry *entry, const struct standing *standing);
/* "figures" {year}: {years, knownSince}.  `years` goes back from that one, and has each figure's count, "paidMinor",
 * and in the first also "<figure> <category> <age line>". */
json_t *figures_view(void *roster, const json_t *asked, struct wf_error *error);
/* "ids" {figure, year, category, ageLine, onlyPeople}: "<person> <category> <age line> <day> <status or minor units>"
 * for each that the figure counts. */
json_t *figures_list(const struct roster *roster, const json_t *asked, struct wf_error *error);

/* standing_cash_book.c.  The view "book" (wf_cash_row.h). */
json_t *standing_view_book(void *roster, const json_t *asked, struct wf_error *error);
GArray *standing_cash_items(const struct standing *standing);
/* For the person's copy, in slices: the book's lines of the payments that a full list took off their account. */
json_t *standing_dropped_payments(struct wf_store *store, const struct standing_case *at,
                                  const json_t *asked, struct wf_error *error);
/* Keeps the payments that an erasure or a full list takes off the account. */
void standing_plan_dropped_payments(struct wf_plan *plan, const struct standing_event *event,
                                    const struct standing *before, const struct standing *after);
/* Each member of the index "paid:<association>:<year>" is a person's ID and these numbers, and stands for one line of
 * such a payment.  The figures read the first four, where only the payment's own line has an amount. */
enum {
    PAID_ON,
    PAID_NET,
    PAID_MARK,
    PAID_IS_FOR_RETURN,
    PAID_INDEX,
    PAID_LINE_KIND,
    PAID_MINOR,
    PAID_SET_ASIDE,
    PAID_METHOD,
    PAID_FEE_KIND,
    PAID_IS_FOR_EARLIER,
    PAID_NUMBERS
};

/* standing_scholarships.c.  The view "scholarships": a row for each charge that a fund pays for, as {person, id, fund,
 * on, minor, isReturn, due, status}.  A row whose waiver or charge has left the account has no `id`. */
json_t *standing_view_scholarships(void *roster, const json_t *asked, struct wf_error *error);
/* Whether an erasure or a full list has taken this waiver or this line of the earlier standing off the account. */
bool standing_drops_scholarship(enum standing_kind kind, const struct standing *after,
                                const struct standing_exception *waiver,
                                const struct standing_line *line);
/* Keeps the rows of those. */
void standing_plan_dropped_scholarships(struct wf_plan *plan, const struct standing_event *event,
                                        const struct standing *before,
                                        const struct standing_case *at);

/* standing_join_trial.c.  The view "joined" {person, other, doubles}: the person's details as if the other record had
 * ended in theirs.  `doubles` lists the other's hours that intake would not take. */
json_t *standing_view_joined(void *roster, const json_t *asked, struct wf_error *error);

/* standing_staff_lists.c: the answers to RENEWALS_READ and RENEWAL_READ. */
int standing_lists_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                          const char *id, const void *state, struct wf_buffer *reply,
                          struct wf_error *error);
int standing_detail_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                           const char *id, const void *state, struct wf_buffer *reply,
                           struct wf_error *error);

#endif
