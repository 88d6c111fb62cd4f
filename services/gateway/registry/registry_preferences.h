/* registry_preferences.h - intake's indexes `listings` and `watches` in memory.  The gateway compares each watch
 * with what the registry shows and reports any difference, so a change during downtime is told afterward. */
#ifndef REGISTRY_PREFERENCES_H
#define REGISTRY_PREFERENCES_H

#include "registry_view.h"

struct gateway;
struct registry_preferences;

enum { REGISTRY_LOCATION_MAX = 120 };
struct registry_listing {
    bool shows_number;
    char location[REGISTRY_LOCATION_MAX + 1];
};
struct registry_watch {
    struct wf_link link; /* the watcher, and the watch's number */
    char association[REGISTRY_ASSOCIATION_MAX + 1], handle[REGISTRY_HANDLE_TEXT];
    unsigned notified_of; /* enum wf_shown; 0: not confirmed */
    wf_time retry_at;     /* monotonic */
};

struct registry_preferences *registry_preferences_create(void);
void registry_preferences_destroy(struct registry_preferences **preferences);
/* A bounded piece of work.  Returns true if there is more to do at once. */
bool registry_preferences_turn(struct gateway *gateway);
/* Reads a partition now, for a page that must not be a second late.  False: the store does not answer. */
bool registry_preferences_read(struct gateway *gateway, unsigned partition);
/* Sets whether a listing's link went to an address that has changed since.  False: the store does not answer. */
bool registry_preferences_link_ended(struct gateway *gateway, const struct wf_link *link,
                                     bool *is_ended);

/* Both are borrowed until the next turn or read.  A listing is never NULL, though `preferences` may be. */
const struct registry_listing *
registry_preferences_listing(const struct registry_preferences *preferences, const char *handle);
const struct registry_watch *
registry_preferences_watch(const struct registry_preferences *preferences,
                           const struct wf_link *link);

#endif
