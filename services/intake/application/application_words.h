/* application_words.h - an application in words: its story, what it waits for, and its letters. */
#ifndef APPLICATION_WORDS_H
#define APPLICATION_WORDS_H

#include "application_core.h"
#include "wf_bytes.h"

#include <jansson.h>

/* For wf_machine */
const char *application_locale(const void *policy, const void *state);
void application_format_event(const void *event, const char *locale, struct wf_buffer *out);
void application_format_waiting(const void *policy, const void *state, struct wf_buffer *out);
/* The same with these codes as the reviewers' reasons, for readers who may not see them all. */
void application_format_waiting_with(const struct intake_policy *policy,
                                     const struct application_state *state, const json_t *codes,
                                     struct wf_buffer *out);

/* Appends "an Infant Family Specialist (IFS)", or the association's own name for it.  `edition` may be NULL. */
void application_format_category(const struct wf_edition *edition, int32_t category,
                                 int32_t age_line, struct wf_buffer *out);
/* Appends a reviewer's reason in words. */
void application_format_reason(const char *code, struct wf_buffer *out);
void application_format_reasons(const char codes[APPLICATION_REASONS][APPLICATION_CODE + 1],
                                struct wf_buffer *list);
/* The same in the language of a locale. */
void application_format_reason_in(const char *code, const char *locale, struct wf_buffer *out);
void application_format_reasons_in(const char codes[APPLICATION_REASONS][APPLICATION_CODE + 1],
                                   const char *locale, struct wf_buffer *list);
/* Append a piece of evidence as it stands in a file, without IDs, in the language of the locale. */
void application_describe_entry(const struct application_entry *entry, const char *locale,
                                struct wf_buffer *out);
void application_describe_fee(const struct application_fee *fee, const char *locale,
                              struct wf_buffer *out);

const char *application_fee_name(int32_t kind);
const char *application_mail_name(enum application_mail_id mail);
struct application_letter {
    const char *template_name;
    const char *to, *about; /* persons */
    json_t *arguments;      /* an object of strings, which the caller owns */
};
/* The letter of an APPLICATION_MAIL effect, for the application `id` in its state after the step. */
struct application_letter application_letter(const struct intake_policy *policy, const char *id,
                                             const struct application_state *state,
                                             const struct application_effect *effect, wf_time now);
/* Adds the rubric's sentences to the letter with an exam's result.  This is a step of its own, because staff see
 * previews of what application_letter() returns, and the sentences are only for the examinee. */
void application_letter_add_rubric(const struct intake_policy *policy,
                                   const struct application_state *state,
                                   const struct application_effect *effect,
                                   struct application_letter *letter);
/* Adds the chief reader's text to a letter's arguments.  application_letter() does so, unless the text `is_in_event`. */
void application_put_written_feedback(json_t *arguments,
                                      const struct application_written_feedback *feedback);

#endif
