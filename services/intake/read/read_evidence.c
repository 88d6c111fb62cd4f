/* An application's requirements and evidence as staff read them.  SPEC 15.5. */
#include "read_staff.h"

#include "application_words.h"
#include "requirements_words.h"
#include "wf_category_names.h"

#include <string.h>

/* Moves the text into a member. */
static void put_said(json_t *object, const char *name, struct wf_buffer *text)
{
    wf_put(object, name, json_string(wf_buffer_string(text)));
    wf_buffer_fini(text);
}

static void put_doubt(json_t *object, const struct requirement_list *list, enum requirement_of of,
                      int32_t place)
{
    for (int32_t i = 0; i < list->doubt_count; i++) {
        if (list->doubts[i].of == of && list->doubts[i].place == place)
            wf_put_optional(object, "doubt", requirement_doubt_row(list->doubts[i].why)->text);
    }
}

static json_t *requirement_json(const struct application_state *state,
                                const struct requirement_result *result)
{
    const struct requirement_row *row = requirement_row(result->id);
    struct wf_buffer roles = {0};
    json_t *object =
        json_pack("{s:s s:s s:I s:I s:b}", "code", row->code, "unit", row->unit, "needed",
                  (json_int_t)result->needed, "have", (json_int_t)result->have, "met", result->met);
    wf_put_flag(object, "is_binding", result->id == REQUIREMENT_SANCTION);
    requirements_say_roles(result->roles, &roles);
    put_said(object, "roles", &roles);
    if (result->exception)
        wf_put_optional(object, "exception", state->exceptions[result->exception - 1].id);
    for (int32_t i = 0; result->roles && i < state->rater_count; i++) {
        if (requirement_set_has(&result->by, i))
            wf_put_optional(object, "rater_id", state->raters[i].id);
    }
    if (result->id == REQUIREMENT_MEMBERSHIP)
        read_put_when(object, "through_on", state->member_until);
    else if (result->id == REQUIREMENT_ETHICS)
        read_put_when(object, "signed_on", state->ethics_on);
    else if (result->id == REQUIREMENT_AGREEMENT)
        read_put_when(object, "signed_on", state->agreement_on);
    return object;
}

static json_t *entry_json(const struct application_state *state,
                          const struct requirement_list *list, int32_t place)
{
    const struct application_entry *entry = &state->entries[place];
    struct wf_buffer text = {0};
    json_t *object = json_pack("{s:s s:b s:b}", "entry", entry->id, "dropped", entry->withdrawn,
                               "is_degree", entry->kind == ENTRY_EDUCATION);
    application_describe_entry(entry, list->locale, &text);
    put_said(object, "text", &text);
    wf_put_optional(object, "provider_id", entry->provider);
    put_doubt(object, list, REQUIREMENT_OF_ENTRIES, place);
    if (list->confirms_claims && requirements_is_open_claim(state, entry))
        wf_put_optional(object, "claim",
                        wf_category_name(entry->provider_category,
                                         entry->provider_age_line ? entry->provider_age_line
                                                                  : state->registration.age_line));
    for (int32_t i = 0; i < state->transcript_count; i++) {
        if (strcmp(state->transcripts[i].entry, entry->id) == 0)
            wf_put_flag(object, state->transcripts[i].official ? "official" : "unofficial", true);
    }
    return object;
}

static json_t *fee_json(const struct application_state *state, const struct requirement_list *list,
                        int32_t place)
{
    struct wf_buffer text = {0};
    json_t *object = json_pack("{s:s}", "payment", state->fees[place].payment);
    application_describe_fee(&state->fees[place], list->locale, &text);
    put_said(object, "text", &text);
    put_doubt(object, list, REQUIREMENT_OF_FEES, place);
    return object;
}

json_t *read_evidence_json(const struct application_state *state,
                           const struct requirement_list *list)
{
    json_t *requirements = json_array(), *entries = json_array(), *fees = json_array();
    for (int32_t i = 0; i < list->count; i++)
        (void)json_array_append_new(requirements, requirement_json(state, &list->results[i]));
    for (int kind = ENTRY_EDUCATION; kind <= ENTRY_RSC; kind++) {
        for (int32_t i = 0; i < state->entry_count; i++) {
            if (state->entries[i].kind == kind)
                (void)json_array_append_new(entries, entry_json(state, list, i));
        }
    }
    for (int32_t i = 0; i < state->fee_count; i++)
        (void)json_array_append_new(fees, fee_json(state, list, i));
    return json_pack("{s:o s:o s:o s:s s:i}", "requirements", requirements, "entries", entries,
                     "fees", fees, "currency", list->currency, "judged_on", list->on);
}
