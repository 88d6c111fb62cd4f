#include "wf_model.h"

void model_text(json_t *object, const char *name, const char *text)
{
    json_t *value = json_string(text ? text : "");
    /* Validated texts are always UTF-8, but an email file may not be. */
    (void)json_object_set_new(object, name, value ? value : json_string("(unreadable)"));
}

void model_number(json_t *object, const char *name, int64_t number)
{
    (void)json_object_set_new(object, name, json_integer(number));
}

void model_flag(json_t *object, const char *name, bool flag)
{
    (void)json_object_set_new(object, name, json_boolean(flag));
}

void model_optional(json_t *object, const char *name, const char *text)
{
    if (text && *text)
        model_text(object, name, text);
}

void model_say_values(json_t *object, const char *name, const char *text,
                      const struct wf_value *values, size_t count)
{
    struct wf_buffer said = {0};
    wf_say_values(&said, text, values, count);
    model_text(object, name, wf_buffer_string(&said));
    wf_buffer_fini(&said);
}
