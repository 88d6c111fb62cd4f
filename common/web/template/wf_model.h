/* wf_model.h - small helpers for the models of templates (wf_template.h). */
#ifndef WF_MODEL_H
#define WF_MODEL_H

#include "wf_say.h"

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

void model_text(json_t *object, const char *name, const char *text); /* NULL is "" */
void model_number(json_t *object, const char *name, int64_t number);
void model_flag(json_t *object, const char *name, bool flag);
/* Sets the member only if the text is not empty, for use in sections. */
void model_optional(json_t *object, const char *name, const char *text);

/* Sets a member to a text with its placeholders filled (wf_say.h). */
void model_say_values(json_t *object, const char *name, const char *text,
                      const struct wf_value *values, size_t count);
#define model_say(object, name, text, ...)                                                         \
    model_say_values(object, name, text, (const struct wf_value[]){__VA_ARGS__},                   \
                     sizeof(const struct wf_value[]){__VA_ARGS__} / sizeof(struct wf_value))

#endif
