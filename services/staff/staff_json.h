/* staff_json.h - small things about JSON that pages need beside wf_member.h and wf_json_array.h. */
#ifndef STAFF_JSON_H
#define STAFF_JSON_H

#include "wf_json_array.h"

bool staff_is(const json_t *object, const char *name, const char *text);
wf_date staff_date_in(const json_t *object, const char *name, wf_date otherwise); /* "2026-12-31" */
/* The first element with this member, or NULL. */
json_t *staff_find(const json_t *list, const char *name, const json_t *value);

/* These lend the object's list.  The first sets it to an empty one, and the second only if there is none. */
json_t *staff_put_list(json_t *object, const char *name);
json_t *staff_list_in(json_t *object, const char *name);
/* Adds {value, label}, and lends it. */
json_t *staff_add_choice(json_t *choices, const char *value, const char *label);

#endif
