/* The emails of one application or person. */
#include "deliveries.h"

#include "effect_codec.h"
#include "pace_wait.h"
#include "wf_config.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "deliveries_texts.def"

/* A digest, so that no key names a person. */
static char *index_of(const char *record)
{
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, record, -1);
    return g_strdup_printf("letters:%.20s", digest);
}

void deliveries_plan(const struct effect_event *event, const struct effect *after, bool is_removed,
                     struct wf_plan *plan)
{
    g_autofree char *record = event->kind == EFFECT_ON_REQUESTED || is_removed
                                  ? wf_timeline_record(&after->mail.asker)
                                  : NULL;
    if (!record)
        return;
    g_autofree char *name = index_of(record);
    wf_plan_index(plan,
                  &(struct wf_index){.op = is_removed ? WF_INDEX_ZSET_DROP : WF_INDEX_ZSET_PUT,
                                     .name = wf_bytes_of(name),
                                     .member = wf_bytes_of(event->meta.self.id),
                                     .score = event->meta.happened > 0 ? event->meta.happened
                                                                       : after->requested});
}

struct letter {
    char id[WF_ID_MAX + 1];
    wf_time written;
    struct effect effect;
};

static void take_id(void *letters, struct wf_bytes id, int64_t written)
{
    struct letter *letter = g_new0(struct letter, 1);
    memcpy(letter->id, id.data, MIN(id.length, WF_ID_MAX));
    letter->written = written;
    g_ptr_array_add(letters, letter);
}

/* Loads the letters of an application or a person from their index.  A record "effect/<id>" names one letter
 * instead. */
static int load_letters(struct wf_store *store, const char *record, GPtrArray *letters,
                        struct wf_error *error)
{
    g_autofree char *name = index_of(record);
    if (g_str_has_prefix(record, "effect/"))
        take_id(letters, wf_bytes_of(strchr(record, '/') + 1), 0);
    else if (wf_store_zsets(store, NULL, name, 0, SIZE_MAX, take_id, letters, error))
        return -1;
    g_autofree struct wf_load *loads = g_new0(struct wf_load, letters->len + 1);
    for (guint i = 0; i < letters->len; i++)
        loads[i] = (struct wf_load){.kind = effect_machine.kind,
                                    .id = ((struct letter *)letters->pdata[i])->id};
    int result = wf_store_load(store, loads, letters->len, error);
    for (guint i = 0; i < letters->len; i++) {
        struct letter *letter = letters->pdata[i];
        if (!result && loads[i].fields.count)
            result = effect_machine.read(&loads[i].fields, &letter->effect, error);
        wf_fields_fini(&loads[i].fields);
    }
    return result;
}

static gboolean replaces(gconstpointer letter, gconstpointer id)
{
    return strcmp(((const struct letter *)letter)->effect.mail.instead_of, id) == 0;
}

static json_t *row_of(struct courier *courier, GPtrArray *letters, struct letter *letter)
{
    struct effect *effect = &letter->effect;
    json_t *row =
        wf_timeline_email(letter->id, effect->mail.template_name, effect->mail.link_request,
                          letter->written ? letter->written : effect->requested);
    /* A replaced letter is stored with the result of the new one, although it never left. */
    if (g_ptr_array_find_with_equal_func(letters, letter->id, replaces, NULL))
        effect->state = EFFECT_ASKED_ANEW;
    /* After an outage, a refused letter may be waiting only for the sending limit. */
    g_autofree char *state = g_strdup(effect_state_name(effect->state));
    mail_pace_correct_row(courier,
                          &(Endorse__V1__MailRow){.state = state,
                                                  .template_name = effect->mail.template_name,
                                                  .detail = effect->detail});
    if (strcmp(state, effect_state_name(EFFECT_PACED)) == 0)
        effect->state = EFFECT_PACED;
    mail_cause_put(row, effect, mail_cause_of_all(courier), wf_worker_is_paused(courier->worker));
    if (effect->state == EFFECT_SENT && !wf_config_text(courier->config, "smtp_url")[0]) {
        wf_put_text(row, "state", TEXT_IS_KEPT);
        wf_put_text(row, "cause", TEXT_WHY_KEPT);
    }
    return row;
}

int deliveries_answer(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    const Endorse__V1__TimelineAsked *asked = (const void *)payload;
    (void)id, (void)state;
    if (wf_timeline_admit(worker, error))
        return -1;
    if (asked->portal[0])
        return deliveries_answer_updates(service, asked, reply, error);
    g_autoptr(GPtrArray) letters = g_ptr_array_new_with_free_func(g_free);
    if (load_letters(wf_worker_store(worker), asked->record, letters, error))
        return -1;
    json_auto_t *rows = json_array(),
                *answer = json_pack("{s:s*}", "holdup", mail_cause_of_all(service));
    for (guint i = 0; i < letters->len; i++) {
        struct letter *letter = letters->pdata[i];
        if (letter->effect.state != EFFECT_NONE)
            wf_append(rows, row_of(service, letters, letter));
    }
    wf_timeline_reply(answer, rows, reply);
    return 0;
}
