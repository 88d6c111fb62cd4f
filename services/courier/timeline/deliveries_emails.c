/* The emails of one application or person, and the records whose emails wait. */
#include "deliveries.h"

#include "courier_pending.h"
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
    struct wf_fields fields; /* as stored, because a struct effect is large */
};

static void free_letter(void *letter)
{
    wf_fields_fini(&((struct letter *)letter)->fields);
    g_free(letter);
}

static void take_id(void *letters, struct wf_bytes id, int64_t written)
{
    struct letter *letter = g_new0(struct letter, 1);
    memcpy(letter->id, id.data, MIN(id.length, WF_ID_MAX));
    letter->written = written;
    g_ptr_array_add(letters, letter);
}

static int load_letters(struct wf_store *store, GPtrArray *letters, struct wf_error *error)
{
    g_autofree struct wf_load *loads = g_new0(struct wf_load, letters->len + 1);
    for (guint i = 0; i < letters->len; i++)
        loads[i] = (struct wf_load){.kind = effect_machine.kind,
                                    .id = ((struct letter *)letters->pdata[i])->id};
    int result = wf_store_load(store, loads, letters->len, error);
    for (guint i = 0; i < letters->len; i++)
        ((struct letter *)letters->pdata[i])->fields = loads[i].fields;
    return result;
}

/* A letter that is gone has the state EFFECT_NONE. */
static int read_letter(const struct letter *letter, struct effect *effect, struct wf_error *error)
{
    memset(effect, 0, sizeof *effect);
    return letter->fields.count ? effect_machine.read(&letter->fields, effect, error) : 0;
}

static json_t *row_of(struct courier *courier, const struct letter *letter, struct effect *effect)
{
    json_t *row =
        wf_timeline_email(letter->id, effect->mail.template_name, effect->mail.link_request,
                          letter->written ? letter->written : effect->requested);
    /* After an outage, a refused letter may be waiting only for the sending limit. */
    g_autofree char *state = g_strdup(effect_state_name(effect->state));
    mail_pace_correct_row(courier,
                          &(Endorse__V1__MailRow){.state = state,
                                                  .template_name = effect->mail.template_name,
                                                  .detail = effect->detail});
    if (strcmp(state, effect_state_name(EFFECT_PACED)) == 0)
        effect->state = EFFECT_PACED;
    struct wf_pending pending = effect_pending(effect, 0);
    pending.given_up = effect_failed(effect->state) && !effect_is_to_former(&effect->mail);
    wf_put_text(row, "column", wf_column_word(wf_column_of(&pending)));
    if (effect_awaits_undo(effect))
        effect->due = wf_worker_undo_end(courier->worker, effect->due, effect->mail.association,
                                         WF_UNDO_UNTIL_SEEN);
    mail_cause_put(row, effect, mail_cause_of_all(courier), wf_worker_is_paused(courier->worker));
    if (effect->state == EFFECT_SENT && !wf_config_text(courier->config, "smtp_url")[0]) {
        wf_put_text(row, "state", TEXT_IS_KEPT);
        wf_put_text(row, "cause", TEXT_WHY_KEPT);
    }
    return row;
}

/* Adds the rows of an application or a person, from its index.  A record "effect/<id>" names one letter instead. */
static int add_rows(struct courier *courier, const char *record, json_t *rows,
                    struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(courier->worker);
    g_autoptr(GPtrArray) letters = g_ptr_array_new_with_free_func(free_letter);
    g_autofree char *name = index_of(record);
    json_auto_t *replaced = json_object();
    struct effect effect;
    if (g_str_has_prefix(record, "effect/"))
        take_id(letters, wf_bytes_of(strchr(record, '/') + 1), 0);
    else if (wf_store_zsets(store, NULL, name, 0, SIZE_MAX, take_id, letters, error))
        return -1;
    if (load_letters(store, letters, error))
        return -1;
    for (guint i = 0; i < letters->len; i++) {
        if (read_letter(letters->pdata[i], &effect, error))
            return -1;
        wf_put_flag(replaced, effect.mail.instead_of, true);
    }
    for (guint i = 0; i < letters->len; i++) {
        const struct letter *letter = letters->pdata[i];
        if (read_letter(letter, &effect, error))
            return -1;
        if (effect.state == EFFECT_NONE)
            continue;
        /* A replaced letter is stored with the result of the new one, although it never left. */
        if (wf_flag_in(replaced, letter->id))
            effect.state = EFFECT_ASKED_ANEW;
        wf_append(rows, row_of(courier, letter, &effect));
    }
    return 0;
}

/* ---- a list of the queue Email ---- */

/* Letters are spread evenly, so twice a partition's share holds all that it has of the oldest. */
enum {
    LOADED_AT_ONCE = 50,
    LOADED_MAX = 10 * WF_QUEUE_LIST_MAX,
    OLDEST_OF_PARTITION = 2 * LOADED_MAX / WF_PARTITIONS
};

struct failure {
    wf_time at;
    char id[WF_ID_MAX + 1];
};

static void take_failure(void *failures, struct wf_bytes id, int64_t at)
{
    struct failure failure = {.at = at};
    memcpy(failure.id, id.data, MIN(id.length, WF_ID_MAX));
    g_array_append_val(failures, failure);
}

static gint earliest_first(gconstpointer one, gconstpointer other)
{
    const struct failure *a = one, *b = other;
    return (a->at > b->at) - (a->at < b->at);
}

/* Adds the IDs of the oldest letters that the column Given up counts.  They point into `failures`. */
static int find_failed(struct wf_store *store, GArray *failures, GPtrArray *ids,
                       struct wf_error *error)
{
    static const char *const indexes[] = {"watch:mails-failed", "watch:mails-misaddressed"};
    for (size_t i = 0; i < G_N_ELEMENTS(indexes); i++) {
        if (wf_store_zsets(store, NULL, indexes[i], 0, OLDEST_OF_PARTITION, take_failure, failures,
                           error))
            return -1;
    }
    g_array_sort(failures, earliest_first);
    for (guint i = 0; i < failures->len; i++)
        g_ptr_array_add(ids, g_array_index(failures, struct failure, i).id);
    return 0;
}

/* Offers the whole timeline of each letter's record, because another letter of the same step may hide this one. */
static int offer_records(struct courier *courier, GPtrArray *letters, struct wf_queue_list *list,
                         struct wf_error *error)
{
    struct effect effect;
    const struct effect_mail *mail = &effect.mail;
    for (guint i = 0; i < letters->len && !wf_queue_list_is_full(list); i++) {
        if (read_letter(letters->pdata[i], &effect, error))
            return -1;
        g_autofree char *record = wf_timeline_record(&mail->asker);
        if (!record || json_object_get(list->rows, record) ||
            wf_template_is_of_exam(mail->template_name))
            continue;
        json_auto_t *rows = json_array();
        if (add_rows(courier, record, rows, error))
            return -1;
        wf_queue_list_offer(list, record, rows);
    }
    return 0;
}

static int list_emails(struct courier *courier, struct wf_queue_list *list, struct wf_error *error)
{
    struct wf_store *store = wf_worker_store(courier->worker);
    g_autoptr(GArray) failures = g_array_new(FALSE, FALSE, sizeof(struct failure));
    g_autoptr(GPtrArray) ids = wf_queue_list_pending(list, courier->worker);
    if (list->column == WF_COLUMN_GIVEN_UP && find_failed(store, failures, ids, error))
        return -1;
    list->is_cut = ids->len > LOADED_MAX;
    for (guint at = 0; at < MIN(ids->len, LOADED_MAX) && !wf_queue_list_is_full(list);) {
        g_autoptr(GPtrArray) letters = g_ptr_array_new_with_free_func(free_letter);
        for (; at < ids->len && letters->len < LOADED_AT_ONCE; at++)
            take_id(letters, wf_bytes_of(ids->pdata[at]), 0);
        if (load_letters(store, letters, error) || offer_records(courier, letters, list, error))
            return -1;
    }
    return 0;
}

/* ---- the question ---- */

static int answer_list(struct courier *courier, const Endorse__V1__TimelineAsked *asked,
                       json_t *answer, struct wf_buffer *reply, struct wf_error *error)
{
    struct wf_queue_list list;
    if (wf_queue_list_open(&list, asked, error))
        return -1;
    int result = list.queue == WF_QUEUE_WEBHOOKS ? deliveries_list_outcomes(courier, &list, error)
                                                 : list_emails(courier, &list, error);
    if (!result)
        wf_queue_list_reply(&list, wf_worker_now(courier->worker), answer, reply);
    wf_queue_list_close(&list);
    return result;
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
        return deliveries_answer_outcomes(service, asked, reply, error);
    json_auto_t *rows = json_array(),
                *answer = json_pack("{s:s*}", "holdup", mail_cause_of_all(service));
    if (asked->queue[0])
        return answer_list(service, asked, answer, reply, error);
    if (add_rows(service, asked->record, rows, error))
        return -1;
    wf_timeline_reply(answer, rows, reply);
    return 0;
}
