/* redact_fold.h - texts -> words of folded letters, by GLib's Unicode tables.
 * See SPEC.md, "Redaction". */
#ifndef REDACT_FOLD_H
#define REDACT_FOLD_H

#include "redact_core.h"
#include "wf_bytes.h"
#include "wf_error.h"
#include "wf_exam_form.h"

struct redact_tokens {
    struct redact_token *tokens; /* owned */
    uint32_t count, capacity;
};

/* Cuts a text (valid UTF-8) into tokens. */
void redact_cut(struct wf_bytes text, struct redact_tokens *tokens);
void redact_tokens_fini(struct redact_tokens *tokens);

/* Adds what is known of each word of an answer.  `terms` are an association's own, between commas, or NULL. */
void redact_look_up(struct wf_bytes text, const char *terms, struct redact_tokens *cut);
void redact_mark_terms(const char *more, struct redact_tokens *answer);
/* A bit for each list of redact_words.def that has the folded word, or a prefix of it followed by a star. */
uint64_t redact_lists_of(const char *word);
bool redact_is_english(const char *word); /* a folded word, so a proper name is not */
/* Checks that the spelling dictionaries are installed; WF_CONFIG names a missing package. */
int redact_find_spellers(struct wf_error *error) WF_MUST_CHECK;

/* Adds a whole name, and with `parts` each of its parts.  Returns false if the dictionary is full and
 * some were left out. */
bool redact_learn(struct redact_dictionary *dictionary, enum redact_kind kind, const char *name,
                  bool parts);
/* Adds the digits of a phone number to the dictionary. */
bool redact_learn_phone(struct redact_dictionary *dictionary, const char *phone);
/* Adds each word of the vignette's names to the words that are not redacted. */
void redact_allow(struct redact_allowed *allowed, const char *names);
/* Adds the names that a prompt lists, and those that its vignette shows. */
void redact_allow_prompt(struct redact_allowed *allowed, const struct wf_exam_prompt *prompt);

/* Normalizes a name for conflict tokens, so that different spellings match.  Words are separated by
 * one space, which also replaces hyphens and apostrophes. */
void redact_normal_text(const char *text, struct wf_buffer *normal);

#endif
