/* wf_people.h - names and addresses, opened from intake's person records.  Linked by intake,
 * gateway and courier only; their Redis users may read {intake:*}:a:person:* and
 * {intake:*}:s:person:*.  See proto/SPEC.md, "Personal data".
 *
 * Stored: the aggregate's fields "name" and "email", each wf_seal'ed with the person's key and the
 * scope
 * "<person id>/name" or "<person id>/email"; the key under s:person:<id>, sealed with "person-key"
 * for the scope "<person id>/key". */
#ifndef WF_PEOPLE_H
#define WF_PEOPLE_H

#include "wf_error.h"
#include "wf_store.h"

enum { WF_NAME_MAX = 120, WF_EMAIL_MAX = 254 };

struct wf_person_card {
    char id[WF_ID_MAX + 1];
    /* for which it is read, or NULL; one that erased the person reads nothing */
    const char *association;
    bool is_in_doubt; /* `association` may mean another person, and must not write to `email` */
    bool has_died;    /* no one may write to them */
    char language[3]; /* "en" or "es" if they chose one for their letters, or "" */
    char name[WF_NAME_MAX + 1];   /* "" if unknown */
    char email[WF_EMAIL_MAX + 1]; /* "" if unknown */
    char sign_in[WF_EMAIL_MAX +
                 1]; /* for an exam reader's links: `email`, unless staff replaced that */
    bool is_damaged; /* their key is there, but does not open the name or the address */
};

/* Fills the cards, whose ids are given: one round trip for the records and one for the keys
 * of those who have a name or an address.  `intake` is a store of service WF_INTAKE.  An unknown or
 * erased person, or a text that does not open, has empty name and email. */
int wf_people_read(struct wf_store *intake, const uint8_t master_key[static 32],
                   struct wf_person_card *cards, size_t count,
                   struct wf_error *error) WF_MUST_CHECK;
/* Like wf_people_read(), and leaves each record in `loads`. The caller frees their fields, also
 * after a failure. */
int wf_people_load(struct wf_store *intake, const uint8_t master_key[static 32],
                   struct wf_person_card *cards, struct wf_load *loads, size_t count,
                   struct wf_error *error) WF_MUST_CHECK;
/* Like wf_people_read(), from records that the caller has loaded. */
int wf_people_read_loaded(struct wf_store *intake, const uint8_t master_key[static 32],
                          struct wf_person_card *cards, const struct wf_load *loads, size_t count,
                          struct wf_error *error) WF_MUST_CHECK;

/* Appends the person's decrypted profile, a packed PersonProfileChanged, or nothing if they have none
 * or were erased (intake only).  Wipe it after use. */
int wf_people_profile(struct wf_store *intake, const uint8_t master_key[static 32],
                      const char *person_id, struct wf_buffer *profile,
                      struct wf_error *error) WF_MUST_CHECK;

/* Gives the person's key, making and wrapping a new one if there is none (intake only). */
int wf_people_key(struct wf_store *intake, const uint8_t master_key[static 32],
                  const char *person_id, const uint8_t fresh[static 32], uint8_t key[static 32],
                  struct wf_error *error) WF_MUST_CHECK;

/* Gives the person's key, and makes none.  WF_NOT_FOUND: they have none, or were erased. */
int wf_people_read_key(struct wf_store *intake, const uint8_t master_key[static 32],
                       const char *person_id, uint8_t key[static 32],
                       struct wf_error *error) WF_MUST_CHECK;

/* The name under which the store has the person's key. */
enum { WF_KEY_NAME = WF_ID_MAX + 16 };
void wf_people_key_name(char name[static WF_KEY_NAME], const char *person_id);

/* Appends a text sealed under the person's key for "<person id>/<what>" (intake only).  The same text
 * gives the same bytes, reusing the stored ones if it is unchanged, so a repeat is recognized without
 * keeping a guessable hash.  `fresh` is as in wf_people_key().  `record` has the person's fields; if it is NULL,
 * they are loaded. */
int wf_people_seal(struct wf_store *intake, const uint8_t master_key[static 32],
                   const char *person_id, const struct wf_fields *record, const char *what,
                   struct wf_bytes text, const uint8_t fresh[static 32], struct wf_buffer *sealed,
                   struct wf_error *error) WF_MUST_CHECK;

/* Appends what was sealed for "<person id>/<what>" (intake only); nothing where the person was erased. */
int wf_people_open(struct wf_store *intake, const uint8_t master_key[static 32],
                   const char *person_id, const char *what, struct wf_bytes sealed,
                   struct wf_buffer *text, struct wf_error *error) WF_MUST_CHECK;

/* Destroys the person's key, which makes their sealed data unreadable (intake only).  It stays in the
 * store's log until wf_store_rewrite().  A missing key counts as success. */
int wf_people_forget(struct wf_store *intake, const char *person_id,
                     struct wf_error *error) WF_MUST_CHECK;

/* ---- the public name of a registry entry ----
 * 32 hexadecimal digits that are the same forever; no one without the master key can make them
 * from the parts, or the parts from them.  Category and age line are numbers of the protocol. */
enum { WF_HANDLE_TEXT = 33 };
void wf_people_handle(const uint8_t master_key[static 32], const char *association,
                      const char *person_id, int category, int age_line,
                      char handle[static WF_HANDLE_TEXT]);

#endif
