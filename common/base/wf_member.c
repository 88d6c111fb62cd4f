#include "wf_member.h"

#include <stdio.h>

const char *wf_text_in(const json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));
    return text ? text : "";
}

int64_t wf_number_in(const json_t *object, const char *name)
{
    return json_integer_value(json_object_get(object, name));
}

bool wf_flag_in(const json_t *object, const char *name)
{
    return json_is_true(json_object_get(object, name));
}

static thread_local char missing[64];

static void require(const json_t *object, const char *name, bool is_there)
{
    if (object && !is_there && !missing[0])
        (void)snprintf(missing, sizeof missing, "%s", name);
}

const char *wf_required_text(const json_t *object, const char *name)
{
    require(object, name, json_is_string(json_object_get(object, name)));
    return wf_text_in(object, name);
}

int64_t wf_required_number(const json_t *object, const char *name)
{
    require(object, name, json_is_integer(json_object_get(object, name)));
    return wf_number_in(object, name);
}

bool wf_required_flag(const json_t *object, const char *name)
{
    require(object, name, json_is_boolean(json_object_get(object, name)));
    return wf_flag_in(object, name);
}

const char *wf_missing_member(void)
{
    return missing[0] ? missing : NULL;
}

void wf_forget_missing(void)
{
    missing[0] = '\0';
}

json_t *json_date(wf_date date)
{
    char text[WF_DATE_TEXT];
    if (date == WF_NO_DATE)
        return NULL;
    wf_date_format(date, text);
    return json_string(text);
}

void wf_put(json_t *object, const char *name, json_t *value)
{
    if (value)
        (void)json_object_set_new(object, name, value);
}

void wf_put_text(json_t *object, const char *name, const char *text)
{
    json_t *value = json_string(text ? text : "");
    /* Validated texts are always UTF-8, but an email file may not be. */
    wf_put(object, name, value ? value : json_string("(unreadable)"));
}

void wf_put_number(json_t *object, const char *name, int64_t number)
{
    wf_put(object, name, json_integer(number));
}

void wf_put_flag(json_t *object, const char *name, bool flag)
{
    wf_put(object, name, json_boolean(flag));
}

void wf_put_optional(json_t *object, const char *name, const char *text)
{
    if (text && *text)
        wf_put_text(object, name, text);
}

void wf_append(json_t *array, json_t *value)
{
    (void)json_array_append_new(array, value);
}

void wf_put_more(json_t *object, const char *name, int64_t more)
{
    wf_put_number(object, name, wf_number_in(object, name) + more);
}

void wf_put_formatted_values(json_t *object, const char *name, const char *text,
                             const struct wf_value *values, size_t count)
{
    struct wf_buffer said = {0};
    wf_format_values(&said, text, values, count);
    wf_put_text(object, name, wf_buffer_string(&said));
    wf_buffer_fini(&said);
}
