/* Opens stored free text about a person for those who read it, on top of wf_personal.c.  A text is sealed or in the clear,
 * and an erasure hides both.  wf_personal_show() puts WF_ERASED_TEXT in place of an erased text.  The "reveal" functions
 * do that for the reasons and the payment references within a JSON tree or an outcome. */
#include "wf_personal.h"

#include "wf_arena.h"
#include "wf_json.h"
#include "wf_member.h"
#include "wf_validate.h"

#include "endorse/v1/door.pb-c.h"

#include <glib.h>
#include <string.h>

int wf_personal_show(struct wf_store *intake, const uint8_t master_key[static 32],
                     const struct wf_about *about, const char *stored, struct wf_buffer *text,
                     struct wf_error *error)
{
    struct wf_about owner;
    size_t before = text->length;
    bool is_erased = false;
    if (!stored[0])
        return 0;
    if (!wf_personal_owner(stored, &owner)) {
        if (wf_personal_is_erased(intake, about, &is_erased, error))
            return -1;
    } else if (about->association[0] && owner.association[0] &&
               strcmp(about->association, owner.association) != 0) {
        return 0;
    }
    if (!is_erased && wf_personal_open(intake, master_key, stored, text, error))
        return -1;
    if (text->length == before)
        wf_buffer_text(text, WF_ERASED_TEXT);
    return 0;
}

/* Adds the reasons that a person wrote, and the sealed references and check writers of payments. */
static void find_texts(json_t *tree, GPtrArray *found)
{
    g_autoptr(GPtrArray) open = g_ptr_array_new();
    g_ptr_array_add(open, tree);
    while (open->len) {
        json_t *json = g_ptr_array_steal_index_fast(open, open->len - 1), *value;
        const char *name;
        if (json_is_string(json_object_get(json, "reason")) && !json_object_get(json, "text"))
            g_ptr_array_add(found, json_object_get(json, "reason"));
        if (wf_sealed_head(wf_text_in(json, "reference")))
            g_ptr_array_add(found, json_object_get(json, "reference"));
        if (wf_sealed_head(wf_text_in(json, "checkWriter")))
            g_ptr_array_add(found, json_object_get(json, "checkWriter"));
        json_object_foreach(json, name, value) g_ptr_array_add(open, value);
        for (size_t i = 0; i < json_array_size(json); i++)
            g_ptr_array_add(open, json_array_get(json, i));
    }
}

int wf_personal_reveal(struct wf_store *intake, const uint8_t master_key[static 32],
                       const struct wf_about *about, json_t *json, struct wf_error *error)
{
    g_autoptr(GPtrArray) found = g_ptr_array_new();
    int result = 0;
    find_texts(json, found);
    for (guint i = 0; i < found->len; i++) {
        struct wf_about owner;
        if (wf_personal_owner(json_string_value(found->pdata[i]), &owner))
            wf_personal_foresee(intake, &owner);
    }
    for (guint i = 0; !result && i < found->len; i++) {
        json_t *stored = found->pdata[i];
        struct wf_buffer text = {0};
        result =
            wf_personal_show(intake, master_key, about, json_string_value(stored), &text, error);
        (void)json_string_set(stored, wf_buffer_string(&text));
        wf_buffer_fini(&text);
    }
    return result;
}

int wf_personal_reveal_text(struct wf_store *intake, const uint8_t master_key[static 32],
                            const struct wf_about *about, const char *json, struct wf_buffer *shown,
                            struct wf_error *error)
{
    bool has_texts = strstr(json, "\"reason\"") || strstr(json, "\"reference\"");
    json_auto_t *tree = has_texts ? json_loads(json, 0, NULL) : NULL;
    if (tree && wf_personal_reveal(intake, master_key, about, tree, error))
        return -1;
    if (tree)
        wf_json_dump(tree, shown);
    else
        wf_buffer_text(shown, json);
    return 0;
}

static struct wf_about subject_of(const Endorse__V1__Outcome *outcome)
{
    struct wf_about about = {0};
    char kind[WF_KIND_MAX + 1], id[WF_ID_MAX + 1];
    json_auto_t *data = json_loads(outcome->data_json, 0, NULL);
    const char *association = json_string_value(json_object_get(data, "association"));
    if (wf_subject_parse(outcome->subject, kind, id))
        memcpy(strcmp(kind, "person") == 0 ? about.person : about.application, id, strlen(id));
    (void)g_strlcpy(about.association, association ? association : "", sizeof about.association);
    return about;
}

int wf_personal_reveal_outcome(struct wf_store *intake, const uint8_t master_key[static 32],
                               struct wf_bytes outcome, struct wf_buffer *shown,
                               struct wf_error *error)
{
    static const char member[] = "\"reason\"";
    Endorse__V1__Outcome *stored =
        memmem(outcome.data, outcome.length, member, strlen(member))
            ? endorse__v1__outcome__unpack(NULL, outcome.length, outcome.data)
            : NULL;
    if (!stored) {
        wf_buffer_append(shown, outcome.data, outcome.length);
        return 0;
    }
    struct wf_buffer data = {0};
    struct wf_about about = subject_of(stored);
    Endorse__V1__Outcome opened = *stored;
    int result =
        wf_personal_reveal_text(intake, master_key, &about, stored->data_json, &data, error);
    opened.data_json = wf_buffer_string(&data);
    wf_pack(&opened.base, shown);
    wf_buffer_fini(&data);
    endorse__v1__outcome__free_unpacked(stored, NULL);
    return result;
}
