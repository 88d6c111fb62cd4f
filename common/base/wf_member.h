/* wf_member.h - reads and sets the members of a JSON object. */
#ifndef WF_MEMBER_H
#define WF_MEMBER_H

#include "wf_format_text.h"
#include "wf_time.h"

#include <jansson.h>
#include <stdint.h>

/* These give "", 0, or false if the object or the member is absent. */
const char *wf_text_in(const json_t *object, const char *name);
int64_t wf_number_in(const json_t *object, const char *name);
bool wf_flag_in(const json_t *object, const char *name);

/* For money, dates, and rights that the writer always gives.  If the object lacks the member, or has it with another type,
 * these return the same as those above, and note the name.  Whoever serves the request then fails it: a page shows an error
 * and sends no more acts, a question gets an error, and a check of rights admits nothing.  A NULL object lacks nothing,
 * since a page also runs before its answers have come. */
const char *wf_required_text(const json_t *object, const char *name);
int64_t wf_required_number(const json_t *object, const char *name);
bool wf_required_flag(const json_t *object, const char *name);
/* The first name that this thread has noted since wf_forget_missing(), or NULL. */
const char *wf_missing_member(void);
void wf_forget_missing(void);

/* The loops of wf_lists.h for a JSON array, which may be NULL.  The outer loop runs once, and only holds the index. */
/* clang-format off */
#define FOR_EACH_IN(one, array)                                                                    \
    for (size_t one##_at = 0, one##_once = 1; one##_once; one##_once = 0)                          \
        for (json_t *one; (one = json_array_get(array, one##_at)) != NULL; one##_at++)
#define FIRST_IN(one, array, test) __extension__({                                                 \
    json_t *one##_found = NULL;                                                                    \
    FOR_EACH_IN(one, array) if (test) { one##_found = one; break; }                                \
    one##_found; })
#define ANY_IN(one, array, test) (FIRST_IN(one, array, test) != NULL)
/* clang-format on */

json_t *json_date(wf_date date); /* NULL for WF_NO_DATE */
/* Takes the value.  NULL leaves the member out. */
void wf_put(json_t *object, const char *name, json_t *value);
void wf_put_text(json_t *object, const char *name, const char *text); /* NULL is "" */
void wf_put_number(json_t *object, const char *name, int64_t number);
void wf_put_flag(json_t *object, const char *name, bool flag);
/* Leaves the member out if the text is NULL or empty. */
void wf_put_optional(json_t *object, const char *name, const char *text);
/* Adds to the member's number. */
void wf_put_more(json_t *object, const char *name, int64_t more);

/* Adds to an array, and takes the value. */
void wf_append(json_t *array, json_t *value);

/* Sets a member to a text with its placeholders filled (wf_format_text.h). */
void wf_put_formatted_values(json_t *object, const char *name, const char *text,
                             const struct wf_value *values, size_t count);
#define wf_put_formatted(object, name, text, ...)                                                  \
    wf_put_formatted_values(object, name, text, (const struct wf_value[]){__VA_ARGS__},            \
                            sizeof(const struct wf_value[]){__VA_ARGS__} /                         \
                                sizeof(struct wf_value))

#endif
