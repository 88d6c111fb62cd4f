/* wf_json_array.h - searches a JSON array.  An absent array is empty. */
#ifndef WF_JSON_ARRAY_H
#define WF_JSON_ARRAY_H

#include "wf_member.h"

#include <string.h>

static inline bool wf_array_has(const json_t *texts, const char *text)
{
    for (size_t i = 0; i < json_array_size(texts); i++) {
        const char *one = json_string_value(json_array_get(texts, i));
        if (one && strcmp(one, text) == 0)
            return true;
    }
    return false;
}

static inline bool wf_array_has_value(const json_t *values, const json_t *value)
{
    for (size_t i = 0; i < json_array_size(values); i++) {
        if (json_equal(json_array_get(values, i), value))
            return true;
    }
    return false;
}

/* The first object whose member `name` is this text, or NULL. */
static inline json_t *wf_array_find(const json_t *objects, const char *name, const char *text)
{
    for (size_t i = 0; i < json_array_size(objects); i++) {
        if (strcmp(wf_text_in(json_array_get(objects, i), name), text) == 0)
            return json_array_get(objects, i);
    }
    return NULL;
}

#endif
