#include "golden_stored.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

static bool is_refused(const struct wf_machine *machine, const struct wf_fields *fields,
                       size_t place, const char *instead)
{
    struct wf_fields damaged = {0};
    struct wf_error error = {0};
    void *state = calloc(1, machine->state_size), *whole = calloc(1, machine->state_size);
    for (size_t i = 0; i < fields->count; i++)
        if (i != place || instead)
            wf_fields_add(&damaged, fields->rows[i].name,
                          i == place ? wf_bytes_of(instead) : fields->rows[i].value);
    wf_fields_sort(&damaged);
    bool is_broken = machine->read(&damaged, state, &error) < 0 && error.code == WF_BROKEN;
    /* Some fields are only there for other programs. */
    bool is_unread = error.code == WF_OK && machine->read(fields, whole, &error) == 0 &&
                     memcmp(state, whole, machine->state_size) == 0;
    wf_fields_fini(&damaged);
    free(state);
    free(whole);
    return is_broken || is_unread;
}

void told_check_damage(const struct wf_machine *machine, const struct wf_fields *fields,
                       size_t place)
{
    /* It is no record, and too long for a sealed text. */
    static char damage[256 * 1024];
    memset(damage, 0xff, sizeof damage - 1);
    const struct wf_field *field = &fields->rows[place];
    ck_assert_msg(is_refused(machine, fields, place, damage), "a %s is read with its %.*s damaged",
                  machine->kind, (int)field->name.length, (const char *)field->name.data);
    if (fields->count > 1 && field == wf_fields_find(fields, "head"))
        ck_assert_msg(is_refused(machine, fields, place, NULL), "a %s is read without its head",
                      machine->kind);
}
