/* The parameters of a portal's query.  A filter works or is refused. */
#include "read_view.h"

#include "wf_arena.h"
#include "wf_format_text.h"

#include <glib.h>
#include <string.h>

#include "read_texts.def"

bool read_is_portal(const char *actor, const char *portal)
{
    return person_is_portal(actor) && strcmp(actor + strlen("portal/"), portal) == 0;
}

const char *read_parameter(const Endorse__V1__PortalRead *asked, const char *name)
{
    for (size_t i = 0; i < asked->n_parameters; i++) {
        if (strcmp(asked->parameters[i]->name, name) == 0)
            return asked->parameters[i]->value;
    }
    return NULL;
}

bool read_matches(const Endorse__V1__PortalRead *asked, const char *name, const json_t *value)
{
    const char *wanted = read_parameter(asked, name);
    return !wanted || g_strcmp0(wanted, json_string_value(value)) == 0;
}

int read_refuses_cursor(const struct wf_error *error, const char *text, struct wf_buffer *reply)
{
    Endorse__V1__PortalReadAnswer refusal = ENDORSE__V1__PORTAL_READ_ANSWER__INIT;
    if (error->code != WF_INVALID)
        return -1;
    refusal.wrong_parameter = "after";
    refusal.text = text;
    wf_pack(&refusal.base, reply);
    return 0;
}

json_t *read_names(const ProtobufCEnumDescriptor *descriptor, uint32_t bits)
{
    json_t *names = json_array();
    for (unsigned i = 1; i < descriptor->n_values; i++) {
        if (bits >> descriptor->values[i].value & 1)
            wf_append(names, json_string(descriptor->values[i].name));
    }
    return names;
}

/* NULL: the parameter is not a choice. */
static json_t *choices_of(const Endorse__V1__PortalRead *asked, const char *name)
{
    json_t *choices = NULL;
    if (strcmp(name, "category") == 0) {
        choices = read_names(&endorse__v1__category__descriptor, UINT32_MAX);
    } else if (strcmp(name, "ageLine") == 0) {
        choices = read_names(&endorse__v1__age_line__descriptor, UINT32_MAX);
    } else if (strcmp(name, "status") == 0) {
        choices = read_names(&endorse__v1__standing_status__descriptor, UINT32_MAX);
    } else if (strcmp(name, "waitingFor") == 0) {
        choices = read_waits();
    } else if (strcmp(name, "state") == 0) {
        choices = json_array();
        for (enum application_state_id state = APPLICATION_REGISTERED;
             state < APPLICATION_STATE_COUNT; state++)
            wf_append(choices, json_string(application_state_name(state)));
    } else if (strcmp(name, "association") == 0) {
        choices = json_array();
        for (size_t i = 0; i < asked->n_associations; i++)
            wf_append(choices, json_string(asked->associations[i]));
    }
    return choices;
}

static void check_choice(const json_t *choices, const char *value, struct wf_buffer *text)
{
    size_t count = json_array_size(choices);
    const char **names = g_new0(const char *, count + 1);
    struct wf_buffer list = {0};
    for (size_t i = 0; i < count; i++)
        names[i] = json_string_value(json_array_get(choices, i));
    if (!g_strv_contains(names, value)) {
        wf_format_list(&list, names, count);
        wf_format_text(text, TEXT_NOT_A_CHOICE, {"choices", wf_buffer_string(&list)});
    }
    wf_buffer_fini(&list);
    g_free((void *)names);
}

/* Appends nothing if the value is good.  A parameter is a choice, a person's ID, or else a date. */
static void check(const Endorse__V1__PortalRead *asked, const Endorse__V1__ReadParameter *parameter,
                  struct wf_buffer *text)
{
    json_t *choices = choices_of(asked, parameter->name);
    wf_date date = WF_NO_DATE;
    if (choices)
        check_choice(choices, parameter->value, text);
    else if (strcmp(parameter->name, "personId") == 0)
        wf_buffer_text(text, parameter->value[0] ? "" : TEXT_NOT_AN_ID);
    else if (!wf_date_parse(parameter->value, &date) || date == WF_NO_DATE)
        wf_buffer_text(text, TEXT_NOT_A_DATE);
    json_decref(choices);
}

bool read_refuses(const Endorse__V1__PortalRead *asked, struct wf_buffer *reply)
{
    Endorse__V1__PortalReadAnswer answer = ENDORSE__V1__PORTAL_READ_ANSWER__INIT;
    struct wf_buffer text = {0};
    for (size_t i = 0; i < asked->n_parameters && text.length == 0; i++) {
        answer.wrong_parameter = asked->parameters[i]->name;
        check(asked, asked->parameters[i], &text);
    }
    bool refuses = text.length > 0;
    answer.text = wf_buffer_string(&text);
    if (refuses)
        wf_pack(&answer.base, reply);
    wf_buffer_fini(&text);
    return refuses;
}

json_t *read_member(const json_t *object, const char *name)
{
    return json_incref(json_object_get(object, name));
}
