/* person_directory.h - everyone's name, opened in memory for the staff's lists and searches.
 *
 * It is read at the first refresh, and covers all partitions.  Entries live until the next
 * refresh. */
#ifndef PERSON_DIRECTORY_H
#define PERSON_DIRECTORY_H

#include "wf_domain.h"
#include "wf_mirror.h"
#include "wf_name_parsed.h"

#include <glib.h>
#include <jansson.h>

struct intake;
struct person_state;

struct person_former { /* a former name, as a portal told it */
    char *name;
    uint32_t name_id;
};

struct person_ended { /* what a record was when it ended in another */
    char *name, *email;
    char *known_at; /* the associations that had it */
    uint32_t name_id;
};

/* A text is "" if it is unknown. */
struct person_entry {
    const char *id, *name, *email;
    const char *sort_key;          /* for strcmp: last name first */
    const char *location, *postal; /* the first place and mailing address of the profile */
    const char *associations;      /* use person_entry_is_at */
    const char *open_to;           /* use person_entry_is_open_to */
    const char *joined;            /* the record in which this one continues */
    GPtrArray *addresses;          /* use person_directory_ever_at */
    wf_time addressed_at;          /* as in struct person_state */
    uint32_t name_id;
    /* The name, and its part before any comma.  NULL for an unknown ID. */
    const struct name_words *words, *bare_words;
    const char *erased, *erasing; /* associations where that is done, and where it waits */
    const char *withheld;         /* use person_entry_withheld */
    const char *mistaken;         /* associations that mean someone else */
    const char *unproven;         /* associations that may mean someone else, and see no name */
    GArray *former;               /* of struct person_former; NULL if the profile has none */
    const char *died_at;          /* the associations that recorded a death */
    const char *named_at;         /* use person_entry_is_named_at */
    bool has_died;                /* as any association recorded it */
    char **others;                /* the IDs of the records that ended in this one; NULL: none */
    char **postals; /* pairs of an association and its sealed mailing address, or NULL */
    struct person_ended *ended; /* NULL unless this record ended in another */
    char *endorsed_at;          /* use person_entry_is_endorsed; may be NULL */
    char **name_pairs;          /* of such a person, as wf_name_pairs gives them; else NULL */
    char **recognized;          /* use person_entry_recognized_as */
    struct person_pick *pick;   /* NULL unless the record is a pick */
    /* By association, the others' sanctions that it is told of, as [{association, toldAt}].  NULL: none. */
    json_t *sanctions_elsewhere;
    json_t *reversals; /* as person_reversals() gives them */
    char *
        history_claimed_at; /* the association where their claim to an earlier record waits, or NULL */
    struct person_join_order *join_order; /* NULL unless one waits or has failed */
};

/* Updates the cache.  Call it once in each answer, before any of the functions below. */
int person_directory_refresh(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
/* False until the first refresh. */
bool person_directory_is_read(const struct intake *intake);
/* WF_BROKEN: a damaged record has this ID, or an ID, name, or email address that fits the search.  Each may be "". */
int person_directory_require(const struct intake *intake, const char *id, const char *search,
                             struct wf_error *error) WF_MUST_CHECK;
/* Whether anyone's record is damaged, at whichever association. */
bool person_directory_is_incomplete(const struct intake *intake);
struct wf_mirror *person_directory_mirror(const struct intake *intake); /* for wf_sorted_list.h */
/* Never NULL: for an unknown ID, every text is "". */
const struct person_entry *person_directory_get(const struct intake *intake, const char *id);
/* The ID of the record in which this one continues after joins. */
const char *person_directory_continued(const struct intake *intake, const char *person);
/* "" where the association erased or mistook them, or may have.  For display, use person_cards_name(). */
const char *person_directory_name(const struct intake *intake, const char *id,
                                  const char *association);
/* By name, whole email address, or ID, over all associations.  Each owner is a struct person_entry. */
void person_directory_search(const struct intake *intake, const char *search, wf_names_found *found,
                             void *context);
/* The same for a person's whole name, as wf_names_search_whole(). */
void person_directory_search_whole(const struct intake *intake, const char *search,
                                   wf_names_found *found, void *context);
/* The same, as loose as wf_names_find(). */
void person_directory_find(const struct intake *intake, const char *search, wf_names_found *found,
                           void *context);
/* The people whom the association had under this name, address, or ID, in a record that ended in theirs. */
void person_directory_search_ended(const struct intake *intake, const char *search,
                                   const char *association, wf_names_found *found, void *context);
/* A new list of the entries that ended in this record, also by way of another, and that the association had.
 * Without an association, it has them all. */
GPtrArray *person_directory_joined(const struct intake *intake, const char *id,
                                   const char *association);
/* Whether a record that was joined into this one had this name or email address. */
bool person_directory_ended_as(const struct intake *intake, const struct person_entry *entry,
                               const char *association, const char *text);
/* Whether this or a joined record has or had the address, as far as the association may know. */
bool person_directory_had_address(const struct intake *intake, const struct person_entry *entry,
                                  const char *association, const char *email);
/* By the former names of their profiles, which no other search finds. */
void person_directory_search_former(const struct intake *intake, const char *search,
                                    wf_names_found *found, void *context);
/* The entries that have this email address, or had it before a change or a join. */
const GSList *person_directory_ever_at(const struct intake *intake, const char *email);
/* A new list of the endorsed people to whom a name leads, whatever its titles, letters, and
 * initials.  A name is no proof, so they are only suggestions for the coordinator. */
GPtrArray *person_directory_suggest(const struct intake *intake, const char *name,
                                    const char *association, const char *except);
/* True for those who are or were on any registry, and for those whose endorsement this association has verified. */
bool person_entry_is_endorsed(const struct person_entry *entry, const char *association);
/* The person who is or was on a registry, and who has this record or to whom the association linked it; or NULL. */
const struct person_entry *person_directory_registered(const struct intake *intake, const char *id,
                                                       const char *association);
/* The ID to which the association has linked the record.  "": it could confirm no endorsement; NULL: it has not said. */
const char *person_entry_recognized_as(const struct person_entry *entry, const char *association);
/* For a pick that was made at the association, the supervisor's record that goes on.  For any other ID, that ID. */
const char *person_directory_picked(const struct intake *intake, const char *id,
                                    const char *association);
/* Compares two pointers to entries by last name, for sorting. */
int person_entry_order(const void *left, const void *right);
/* The entries on an association's list, or with "" all, by last name.  The directory owns the array. */
GPtrArray *person_directory_sorted(const struct intake *intake, const char *association);
/* The same, of the entries that any association has linked to another person. */
GPtrArray *person_directory_linked(const struct intake *intake);
/* True for those on the association's list: the people who belong to it, and the reviewers whom its portal entered.
 * False once the record is erased or joined to another. */
bool person_entry_is_at(const struct person_entry *entry, const char *association);
/* Whether they are on the lists of an association other than this one. */
bool person_entry_is_shared(const struct person_entry *entry, const char *association);
/* Whether a death is recorded, but not by this association. */
bool person_entry_died_elsewhere(const struct person_entry *entry, const char *association);
/* True if the association may see the email and home address: of its own people, and of all whom its portal entered. */
bool person_entry_is_open_to(const struct person_entry *entry, const char *association);
/* True for those on its list, and for the raters, supervisors, and advisors whom its portal entered. */
bool person_entry_is_known_at(const struct person_entry *entry, const char *association);
/* As person_is_only_named(). */
bool person_entry_is_named_at(const struct person_entry *entry, const char *association);
bool person_entry_is_erased_at(const struct person_entry *entry, const char *association);
bool person_entry_awaits_erasure(const struct person_entry *entry, const char *association);
/* These stand in the place of an email address that an association may not see, and may not even write to. */
#define PERSON_EMAIL_WITHHELD "(kept by another association)"
#define PERSON_EMAIL_HELD "(gets no email until operations confirms who this is)"
const char *person_entry_withheld(const struct person_entry *entry, const char *association);

/* Marks a person as changed whenever their associations change.  Other caches can share it. */
extern const struct wf_mirror_source person_directory_source;

void person_directory_plan(struct wf_plan *plan, const char *id, const struct person_state *before,
                           const struct person_state *after);
/* Drops erased names even if no one asks.  Returns the monotonic time of its next turn. */
wf_time person_directory_turn(struct intake *intake, wf_time now);
void person_directory_close(struct intake *intake);

/* ---- person_earlier_names.c: what records were called before ---- */

void person_earlier_names_plan(struct wf_plan *plan, const char *id,
                               const struct person_state *before, const struct person_state *after);
int person_earlier_names_refresh(struct intake *intake, struct wf_error *error) WF_MUST_CHECK;
bool person_earlier_names_are_read(const struct intake *intake);
/* Adds what the record was called before to `names`, which borrows the texts. */
void person_earlier_names_list(const struct intake *intake, const char *person, GPtrArray *names);
typedef void person_name_found_f(void *context, const char *person, const char *name);
void person_earlier_names_search(const struct intake *intake, const char *word,
                                 person_name_found_f *found, void *context);
void person_earlier_names_close(struct intake *intake);

#endif
