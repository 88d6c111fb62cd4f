/* Decrypts what is known of one person, for redaction and conflict tokens: name, email address, and profile, with the
 * phone numbers and mailing addresses that staff entered.  intake_paper_record_close() wipes it all.  See SPEC.md,
 * "Redaction". */
#include "intake_paper_record.h"

#include "person_codec.h"
#include "wf_personal.h"
#include "wf_wipe.h"

#include <stdio.h>
#include <string.h>

enum { RECORD_ARENA = 64 * 1024 };

static void wipe(void *text)
{
    explicit_bzero(text, strlen(text));
    g_free(text);
}

static GPtrArray *list_of(const char **texts, size_t count)
{
    GPtrArray *list = g_ptr_array_new_with_free_func(wipe);
    for (size_t i = 0; i < count; i++)
        g_ptr_array_add(list, g_strdup(texts[i]));
    return list;
}

static int add_opened(const struct intake *intake, const char *sealed, GPtrArray *list,
                      struct wf_error *error)
{
    struct wf_buffer text = {0};
    int result =
        wf_personal_open(wf_worker_store(intake->worker), intake->person_key, sealed, &text, error);
    if (text.length > 0)
        g_ptr_array_add(list, g_strdup(wf_buffer_string(&text)));
    wf_buffer_wipe(&text);
    return result;
}

/* Adds the phones and postal addresses that staff of any association entered.  Each could identify
 * the person, and they are used only for matching, never shown. */
static int add_contacts(const struct intake *intake, const struct wf_load *load,
                        struct intake_paper_record *record, struct wf_error *error)
{
    Endorse__V1__PersonProfileChanged *whole = &record->whole;
    struct person_state *state = g_new0(struct person_state, 1);
    record->phones = list_of(whole->phones, whole->n_phones);
    record->addresses = list_of(whole->addresses, whole->n_addresses);
    bool is_person = load->fields.count && strcmp(load->kind, "person") == 0;
    int result = is_person ? person_read(&load->fields, state, error) : 0;
    for (int32_t i = 0; result == 0 && i < state->contact_count; i++) {
        if (add_opened(intake, state->contacts[i].phone, record->phones, error) ||
            add_opened(intake, state->contacts[i].postal, record->addresses, error))
            result = -1;
    }
    g_free(state);
    whole->phones = (const char **)record->phones->pdata;
    whole->n_phones = record->phones->len;
    whole->addresses = (const char **)record->addresses->pdata;
    whole->n_addresses = record->addresses->len;
    return result;
}

int intake_paper_record_open(const struct intake *intake, const char *person_id,
                             struct intake_paper_record *record, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(intake->worker);
    struct wf_buffer packed = {0};
    memset(record, 0, sizeof *record);
    endorse__v1__person_profile_changed__init(&record->whole);
    record->profile = &record->whole;
    (void)snprintf(record->card.id, sizeof record->card.id, "%s", person_id);
    wf_arena_init(&record->arena, RECORD_ARENA);
    struct wf_load load;
    int result = wf_people_load(store, intake->person_key, &record->card, &load, 1, error);
    const struct wf_field *sealed = result ? NULL : wf_fields_find(&load.fields, "profile");
    if (sealed)
        result = wf_people_open(store, intake->person_key, person_id, "profile", sealed->value,
                                &packed, error);
    if (result == 0 && packed.length > 0) {
        const Endorse__V1__PersonProfileChanged *profile =
            (const Endorse__V1__PersonProfileChanged *)wf_unpack(
                &endorse__v1__person_profile_changed__descriptor, wf_buffer_bytes(&packed),
                &record->arena);
        if (profile)
            record->whole = *profile;
    }
    if (result == 0)
        result = add_contacts(intake, &load, record, error);
    wf_fields_fini(&load.fields);
    wf_buffer_wipe(&packed);
    if (result < 0)
        intake_paper_record_close(record);
    return result;
}

void intake_paper_record_close(struct intake_paper_record *record)
{
    g_clear_pointer(&record->phones, g_ptr_array_unref);
    g_clear_pointer(&record->addresses, g_ptr_array_unref);
    wf_arena_clear(&record->arena);
    wf_arena_fini(&record->arena);
    explicit_bzero(record, sizeof *record);
}
