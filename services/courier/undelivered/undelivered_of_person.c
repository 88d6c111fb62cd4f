/* Keeps an index for each asker (the aggregate that requests letters) of its letters that are waiting, were never sent,
 * or were sent again.  A letter's plan updates it, and pages that list someone's emails read it.  A second index for each
 * application says what became of each letter with an exam's result. */
#include "undelivered_of_person.h"

#include "effect_codec.h"
#include "wf_json.h"
#include "wf_member.h"

#include <glib.h>

/* A digest, so that no key names a person. */
static char *index_of(const char *asker)
{
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, asker, -1);
    return g_strdup_printf("unsent:%.20s", digest);
}

static bool is_unsent(const struct effect *effect)
{
    return !effect->possibly_twice &&
           (effect->state == EFFECT_WITHDRAWN || effect->state == EFFECT_GIVEN_UP ||
            effect->state == EFFECT_NO_ADDRESS);
}

bool effect_is_resent(const struct effect *effect)
{
    return effect->state == EFFECT_SENT && effect->uncounted > 0 &&
           effect->asked > effect->requested;
}

/* NULL if staff need not hear of the letter. Every asker but the ratings logs its own bounces. */
static const char *mark_of(const struct effect *effect)
{
    if (effect->state == EFFECT_WAITING || effect->state == EFFECT_REFUSED ||
        effect->state == EFFECT_PACED)
        return "waiting";
    if (effect->state == EFFECT_BOUNCED && g_str_equal(effect->mail.asker.kind, "ratings"))
        return "failed";
    if (effect_is_resent(effect))
        return "resent";
    return is_unsent(effect) ? "unsent" : NULL;
}

/* A result that left has a row too, because it takes the place of an earlier one that failed. */
static const char *result_mark_of(const struct effect *effect)
{
    if (strcmp(effect->mail.template_name, "exam-feedback") != 0)
        return NULL;
    if (effect->state == EFFECT_SENT)
        return "sent";
    return effect_failed(effect->state) ? "failed" : mark_of(effect);
}

/* A NULL `mark` drops the letter's row. */
static void write_mark(const char *id, const struct effect *after, const char *kind,
                       const char *mark, struct wf_plan *plan)
{
    const struct effect_mail *mail = &after->mail;
    g_autofree char *asker = g_strjoin("/", kind, mail->asker.id, NULL);
    g_autofree char *name = index_of(asker);
    json_auto_t *row = json_pack("{s:s s:I s:I s:I}", "letter", mail->template_name, "request",
                                 (json_int_t)mail->link_request, "asked", (json_int_t)after->asked,
                                 "requested", (json_int_t)after->requested);
    struct wf_buffer value = {0};
    if (mark) {
        wf_put_flag(row, mark, true);
        wf_json_dump(row, &value);
    }
    wf_plan_index(plan,
                  &(struct wf_index){.op = value.length ? WF_INDEX_HASH_PUT : WF_INDEX_HASH_DROP,
                                     .name = wf_bytes_of(name),
                                     .member = wf_bytes_of(id),
                                     .value = wf_buffer_bytes(&value)});
    wf_buffer_fini(&value);
}

void effect_unsent_plan(const char *id, const struct effect *before, const struct effect *after,
                        struct wf_plan *plan)
{
    static const char *const shown[] = {"standing", "person", "application", "ratings", NULL};
    const struct effect_mail *mail = &after->mail;
    if (effect_is_of_desk(mail) || !g_strv_contains(shown, mail->asker.kind))
        return;
    if (g_strcmp0(mark_of(before), mark_of(after)) != 0)
        write_mark(id, after, mail->asker.kind, mark_of(after), plan);
    if (g_strcmp0(result_mark_of(before), result_mark_of(after)) != 0)
        write_mark(id, after, "results", result_mark_of(after), plan);
}

static void take_row(void *answer, struct wf_bytes id, struct wf_bytes value)
{
    json_auto_t *row = json_loadb((const char *)value.data, value.length, 0, NULL);
    g_autofree char *name = g_strndup((const char *)id.data, id.length);
    if (wf_flag_in(row, "resent"))
        wf_put_flag(json_object_get(answer, "resent"), name, true);
    else
        (void)json_array_append(json_object_get(answer, "unsent"), row);
}

int effect_unsent_answer(struct wf_worker *worker, const char *asker, struct wf_buffer *reply,
                         struct wf_error *error)
{
    g_autofree char *name = index_of(asker);
    json_auto_t *answer =
        json_pack("{s:[] s:{} s:b}", "unsent", "resent", "is_paused", wf_worker_is_paused(worker));
    if (wf_store_hashes(wf_worker_store(worker), NULL, name, take_row, answer, error))
        return -1;
    wf_json_dump(answer, reply);
    return 0;
}
