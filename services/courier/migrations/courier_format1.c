/* Storage format 1 kept JSON texts.  They are still read, but never written. */
#include "courier_format1.h"

#include "effect_codec.h"

#include <glib.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

static const char *const endpoint_states[] = {
#define ENDPOINT_STATE(symbol, name) name,
#include "endpoint_states.def"
#undef ENDPOINT_STATE
};

/* The field's JSON as a new reference, or NULL. */
static json_t *json_of(const struct wf_fields *fields, const char *name)
{
    const struct wf_field *field = wf_fields_find(fields, name);
    return field ? json_loadb((const char *)field->value.data, field->value.length,
                              JSON_REJECT_DUPLICATES, NULL)
                 : NULL;
}

/* Copies a text that fits with its NUL. */
static bool copy(char *to, size_t size, const char *from)
{
    return g_strlcpy(to, from, size) < size;
}

/* ---- mails: "h" and "m" ---- */

static bool read_effect_head(json_t *head, struct effect *effect)
{
    const char *state = NULL, *detail = NULL;
    json_int_t attempt = 0, missing = 0, twice = 0, requested = 0, due = 0;
    if (json_unpack(head, "{s:s s:I s:I s:I s:I s:I s:s !}", "state", &state, "attempt", &attempt,
                    "missing", &missing, "possiblyTwice", &twice, "requestedMs", &requested,
                    "dueMs", &due, "detail", &detail))
        return false;
    effect->attempt = (uint32_t)attempt;
    effect->missing = (uint32_t)missing;
    effect->possibly_twice = (uint32_t)twice;
    effect->requested = requested;
    effect->due = due;
    for (unsigned i = 0; i < EFFECT_STATE_COUNT; i++) {
        if (strcmp(effect_state_name(i), state) == 0) {
            effect->state = (enum effect_state)i;
            return copy(effect->detail, sizeof effect->detail, detail);
        }
    }
    return false;
}

static bool read_arguments(json_t *list, struct effect_mail *mail)
{
    if (!json_is_array(list) || json_array_size(list) > EFFECT_ARGUMENTS_MAX)
        return false;
    for (size_t i = 0; i < json_array_size(list); i++) {
        struct effect_argument *kept = &mail->arguments[i];
        const char *name = NULL, *value = NULL;
        if (json_unpack(json_array_get(list, i), "[ss!]", &name, &value) ||
            !copy(kept->name, sizeof kept->name, name) ||
            !copy(kept->value, sizeof kept->value, value))
            return false;
    }
    mail->argument_count = (int32_t)json_array_size(list);
    return true;
}

static bool read_mail(json_t *object, struct effect_mail *mail)
{
    const char *template_name = NULL, *to = NULL, *about = NULL, *association = NULL, *link = NULL;
    const char *asker = NULL;
    json_int_t request = 0, generation = 0, purpose = 0;
    json_t *arguments = NULL;
    int hold = 0;
    if (json_unpack(object, "{s:s s:s s:s s:s s:s s:I s:I s?:I s:b s:s s:o !}", "template",
                    &template_name, "to", &to, "about", &about, "association", &association,
                    "linkApplication", &link, "linkRequest", &request, "linkGeneration",
                    &generation, "linkPurpose", &purpose, "hold", &hold, "asker", &asker,
                    "arguments", &arguments))
        return false;
    mail->link_request = (uint32_t)request;
    mail->link_generation = (uint32_t)generation;
    mail->link_purpose = (uint8_t)purpose;
    mail->never_resends = hold;
    return copy(mail->template_name, sizeof mail->template_name, template_name) &&
           copy(mail->to_person, sizeof mail->to_person, to) &&
           copy(mail->about_person, sizeof mail->about_person, about) &&
           copy(mail->association, sizeof mail->association, association) &&
           copy(mail->link_application, sizeof mail->link_application, link) &&
           (!asker[0] || wf_address_parse(asker, &mail->asker)) && read_arguments(arguments, mail);
}

int courier_read_json_mail(const struct wf_fields *fields, struct effect *effect,
                           struct wf_error *error)
{
    json_auto_t *head = json_of(fields, "h"), *mail = json_of(fields, "m");
    bool fits = head && mail && read_effect_head(head, effect) && read_mail(mail, &effect->mail);
    return fits ? 0 : wf_fail(error, WF_BROKEN, "a stored mail has an unknown shape");
}

/* ---- endpoints: "h" and, for each queued outcome, "i<sequence, 20 digits>": the log has the same ---- */

static bool read_endpoint_head(json_t *head, struct endpoint *endpoint)
{
    const char *state = NULL, *url = NULL, *detail = NULL;
    json_int_t attempt = 0, failures = 0, since = 0, due = 0, delivered = 0, unreported = 0;
    if (json_unpack(head, "{s:s s:s s:I s:I s:I s:I s:I s:I s:s !}", "state", &state, "url", &url,
                    "attempt", &attempt, "failures", &failures, "failingSinceMs", &since, "dueMs",
                    &due, "delivered", &delivered, "unreported", &unreported, "detail", &detail))
        return false;
    endpoint->attempt = (uint32_t)attempt;
    endpoint->failures = (uint32_t)failures;
    endpoint->failing_since = since;
    endpoint->due = due;
    endpoint->delivered = (uint64_t)delivered;
    endpoint->unreported = (uint32_t)unreported;
    for (unsigned i = 0; i < ENDPOINT_STATE_COUNT; i++) {
        if (strcmp(endpoint_states[i], state) == 0) {
            endpoint->state = (enum endpoint_state)i;
            return copy(endpoint->url, sizeof endpoint->url, url) &&
                   copy(endpoint->detail, sizeof endpoint->detail, detail);
        }
    }
    return false;
}

/* Called in order.  Anything before the first queued outcome counts as delivered. */
static bool read_item(const struct wf_field *field, struct endpoint *endpoint)
{
    char name[22] = "", *end = NULL;
    if (field->name.length != sizeof name - 1)
        return false;
    memcpy(name, field->name.data, sizeof name - 1);
    uint64_t sequence = strtoull(name + 1, &end, 10);
    if (*end || sequence <= endpoint->delivered || sequence <= endpoint->latest)
        return false;
    if (!endpoint->latest)
        endpoint->delivered = sequence - 1;
    endpoint->latest = sequence;
    return true;
}

int courier_read_json_endpoint(const struct wf_fields *fields, struct endpoint *endpoint,
                               struct wf_error *error)
{
    json_auto_t *head = json_of(fields, "h");
    bool fits = head && read_endpoint_head(head, endpoint);
    for (size_t i = 0; fits && i < fields->count; i++) {
        if (fields->rows[i].name.data[0] == 'i')
            fits = read_item(&fields->rows[i], endpoint);
    }
    return fits ? 0 : wf_fail(error, WF_BROKEN, "a stored endpoint has an unknown shape");
}
