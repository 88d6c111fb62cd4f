/* wf_entry.h - what gateway, intake, and courier share about a registry entry: its number, its status as
 * the public sees it, and the links that are mailed about it. */
#ifndef WF_ENTRY_H
#define WF_ENTRY_H

#include "wf_link.h"

/* Stored: never change a number. */
enum wf_shown { WF_SHOWN_ACTIVE = 1, WF_SHOWN_INACTIVE, WF_SHOWN_NOT };

/* "7F3A-91C2-0B4E": the first digits of the handle (wf_people.h), for people to read and type. */
enum { WF_ENTRY_DIGITS = 12, WF_ENTRY_NUMBER = 15 };
const char *wf_entry_number(const char *handle, char number[static WF_ENTRY_NUMBER]);

/* `kind` is "watcher" or "listing", which is also where the link leads: /<kind>/<token>.  Each kind has its
 * own key, derived from person-key, so a token opens nothing else. */
void wf_entry_link_make(const uint8_t person_key[static 32], const char *kind,
                        const struct wf_link *link, char token[static WF_LINK_TEXT]);
bool wf_entry_link_open(const uint8_t person_key[static 32], const char *kind, const char *token,
                        struct wf_link *link);

/* Begins the ID of someone who asked to hear of changes.  wf_people_read() finds their address. */
#define WF_WATCHER_PREFIX "watcher."
enum { WF_WATCHER_DIGITS = 40 }; /* follow the prefix */
bool wf_is_watcher(const char *id);
/* The ID of the watcher with this valid email address.  Free it with g_free(). */
char *wf_watcher_id(const uint8_t person_key[static 32], const char *email);

#endif
