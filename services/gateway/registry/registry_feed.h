/* registry_feed.h - keeps the registry lists in sync with renewal's index and intake's names, in steps
 * small enough not to delay requests. */
#ifndef REGISTRY_FEED_H
#define REGISTRY_FEED_H

#include "registry_view.h"
#include "wf_policy.h"
#include "wf_store.h"

enum {
    REGISTRY_LOOK_MS = 1000,       /* between two looks at the change marks */
    REGISTRY_RENAME_MS = 5 * 1000, /* between two partitions of the background sweep */
    REGISTRY_NAMES_A_TURN = 200,
    REGISTRY_LISTS_MAX = 2 * WF_ASSOCIATIONS_MAX
};

struct registry_feed {
    /* First those of the policy book, by their number there.  Then come associations that have rows but no rules, which
     * no page shows.  Their lists say what a page cannot deny, and are whole as soon as the rules are back. */
    struct registry_list *lists[REGISTRY_LISTS_MAX];
    char ids[REGISTRY_LISTS_MAX][REGISTRY_ASSOCIATION_MAX + 1];
    enum wf_inactive_list inactive[REGISTRY_LISTS_MAX];
    int count;
    bool knows_inactive;           /* of every association that has rules */
    uint64_t marks[WF_PARTITIONS]; /* as far as read, plus one; 0: never */
    uint64_t wanted[WF_PARTITIONS];
    uint64_t names[WF_PARTITIONS]; /* intake's marks, as far as names were asked for */
    bool knows_names;
    wf_time looked_at, renamed_at; /* monotonic */
    unsigned next, rename_next;
    bool behind; /* a slice is still to be read, or a name */
    bool ready;  /* everything was read once */
};

struct registry_sources {
    struct wf_store *renewal;
    struct wf_store *intake;
    const uint8_t *person_key; /* 32 bytes */
    const struct wf_policy_book *policies;
    bool is_awaited; /* someone waits for the registry to catch up, so the marks are read at once */
};

void registry_feed_open(struct registry_feed *feed, const struct wf_policy_book *policies);
/* Call after a policy reload.  Lists follow their associations to their new positions. */
void registry_feed_renumber(struct registry_feed *feed, const struct wf_policy_book *policies);
/* A bounded piece of work.  WF_AGAIN: a store does not answer; what was read stays shown. */
int registry_feed_turn(struct registry_feed *feed, const struct registry_sources *sources,
                       wf_time now, struct wf_error *error) WF_MUST_CHECK;
wf_time registry_feed_next(const struct registry_feed *feed);
/* The list of an association, or NULL. */
struct registry_list *registry_feed_list(struct registry_feed *feed,
                                         const struct wf_policy_book *policies, const char *id);
bool registry_feed_shows_inactive(const struct registry_feed *feed,
                                  const struct wf_policy_book *policies,
                                  const struct wf_association *association);
uint64_t registry_feed_count(const struct registry_feed *feed);
void registry_feed_close(struct registry_feed *feed);

/* The association that an address names, in any letter case, or NULL. */
const struct wf_association *registry_association(const struct wf_policy_book *policies,
                                                  const char *id);

#endif
