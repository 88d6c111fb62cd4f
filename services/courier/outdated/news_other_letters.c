/* Gathers from the store what is needed to judge whether a letter is outdated.  An index lists the letters from one
 * asker (the aggregate that requested them) to one person, by the time of writing.  Before an attempt, the mail sender
 * calls effect_news_judge, which loads those letters and the facts that the asker has noted since.  news_core.c then
 * gives the verdict, and news_facts.c and news_present.c update the letter.  A fresh letter that corrects nothing skips
 * this, except that one which says "endorsed" is always checked against its recipient's standing.
 *
 * Letters of the same millisecond have no order, and one that the relay is already taking is not stopped.  A follower
 * of a registry entry is spared an outdated status only once the courier has the newer letter.  A status or listing
 * that last changed under a release without these facts is not noted.  See SPEC.md, "Letters that leave late".
 *
 * An application's list of missing items is not written again. An Undo does not bring back a dropped letter, though
 * an audit or a sanction may be announced again. Letters to exam readers name no paper, so they cannot be compared
 * and are never dropped. A request for a review can leave after the review is overdue or finished. After two records
 * are joined, a letter follows only the surviving record's status and listing. */
#include "news_other_letters.h"

#include "effect_codec.h"
#include "mail_template.h"
#include "news_dates.h"
#include "news_facts.h"
#include "news_present.h"
#include "record.h"
#include "wf_mail_facts.h"

#include <glib.h>
#include <string.h>

/* A request is in the index this long after it was decided, at the latest. */
#define COMMIT_TAKES (2 * WF_SECOND)
#define DAYS_GIVEN "days-given:%s:%u"
#define DAYS_KEPT (6 * EFFECT_RETENTION)

/* Returns the name of the index of letters from this asker to this recipient.  It is a digest, so that no key names
 * a person. */
static char *index_of(const struct effect_mail *mail)
{
    /* Staff have a list at each association that they work for. */
    const char *association =
        g_str_has_suffix(mail->template_name, "-waiting") ? mail->association : NULL;
    g_autofree char *pair =
        g_strjoin(" ", mail->asker.kind, mail->asker.id, mail->to_person, association, NULL);
    g_autofree char *digest = g_compute_checksum_for_string(G_CHECKSUM_SHA256, pair, -1);
    return g_strdup_printf("news:%.20s", digest);
}

void effect_news_plan(const struct effect_event *event, const struct effect *after, bool is_removed,
                      struct wf_plan *plan)
{
    if ((event->kind != EFFECT_ON_REQUESTED && !is_removed) || !news_of(&after->mail).row.announces)
        return;
    g_autofree char *name = index_of(&after->mail);
    wf_time written = event->meta.happened > 0 ? event->meta.happened : after->requested;
    wf_plan_index(plan,
                  &(struct wf_index){.op = is_removed ? WF_INDEX_ZSET_DROP : WF_INDEX_ZSET_PUT,
                                     .name = wf_bytes_of(name),
                                     .member = wf_bytes_of(event->meta.self.id),
                                     .score = written});
}

void effect_news_keep_days(const char *id, const struct effect *after, struct wf_plan *plan)
{
    if (!effect_days_late(after) || after->state == EFFECT_WITHDRAWN)
        return;
    g_autofree char *name = g_strdup_printf(DAYS_GIVEN, id, after->attempt);
    g_autofree char *days = g_strdup_printf("%d", effect_days_late(after));
    wf_plan_index(plan, &(struct wf_index){.op = WF_INDEX_VALUE_PUT,
                                           .name = wf_bytes_of(name),
                                           .value = wf_bytes_of(days),
                                           .score = DAYS_KEPT / WF_SECOND});
}

Endorse__V1__NamedDays effect_news_named(struct wf_named_days days)
{
    Endorse__V1__NamedDays named = ENDORSE__V1__NAMED_DAYS__INIT;
    named.last = days.last;
    named.on_time = days.on_time;
    named.listed = days.listed;
    return named;
}

static void take_fact(void *noted, struct wf_bytes member, struct wf_bytes value)
{
    (void)g_hash_table_insert(noted, g_strndup((const char *)member.data, member.length),
                              g_strndup((const char *)value.data, value.length));
}

static wf_date day_of(const struct courier *courier, const struct effect *effect, wf_time time)
{
    const struct wf_association *association =
        courier->policies ? wf_policy_association(courier->policies, effect->mail.association)
                          : NULL;
    return association ? wf_policy_local_date(courier->policies, association, time)
                       : wf_time_to_utc_date(time);
}

/* Fills `facts` with today's date, the days that the letter's attempts have lost, and what the asker has noted.
 * Only three kinds of asker note facts. */
static int read_facts(struct courier *courier, const char *id, const struct effect *effect,
                      struct news_facts *facts, struct wf_error *error)
{
    const struct wf_address *asker = &effect->mail.asker;
    struct wf_store *store = wf_worker_store(courier->worker);
    facts->today = day_of(courier, effect, wf_worker_now(courier->worker));
    facts->days_late = effect_days_late(effect);
    int result = 0;
    for (uint32_t attempt = 1; !result && effect->mail.announces && attempt < effect->attempt;
         attempt++) {
        g_autofree char *key = g_strdup_printf(DAYS_GIVEN, id, attempt);
        struct wf_buffer days = {0};
        result = wf_store_value(store, wf_partition(id), WF_VALUE_INDEX, key, &days, error);
        news_facts_add_try(facts, &effect->mail,
                           (int32_t)g_ascii_strtoll(wf_buffer_string(&days), NULL, 10));
        wf_buffer_fini(&days);
    }
    if (result ||
        !g_strv_contains((const char *const[]){"standing", "ratings", "application", NULL},
                         asker->kind))
        return result;
    g_autofree char *name = g_strdup_printf(WF_MAIL_FACTS, asker->id);
    return wf_store_hash_of(store, asker->service, wf_partition(asker->id), name, take_fact,
                            facts->noted, error);
}

int effect_news_joined(struct courier *courier, const struct effect_mail *mail,
                       struct wf_person_card *joined, struct wf_error *error)
{
    /* This is `joined` of person_codec.c.  A stored member keeps its number. */
    static const struct record_member head[] = {RECORD(9, TEXT, wf_person_card, id)};
    enum { JOINS_IN_A_ROW = 16 };
    int result = 0;
    for (int hop = 0; !result && hop < JOINS_IN_A_ROW; hop++) {
        struct wf_person_card next = {0};
        struct wf_load load = {.kind = "person", .id = hop ? joined->id : mail->to_person};
        result = wf_store_load(courier->people, &load, 1, error);
        const struct wf_field *field = result ? NULL : wf_fields_find(&load.fields, "head");
        if (field)
            result = record_read(RECORD_TABLE(head), field->value, &next, error);
        wf_fields_fini(&load.fields);
        if (!next.id[0])
            break;
        *joined = next;
    }
    return result;
}

/* Checks the letter against the standing that its recipient has now, which after a join is not the one that asked. */
static int follow_standing(struct courier *courier, wf_time written, struct effect_mail *mail,
                           struct news_verdict *verdict, struct wf_error *error)
{
    const struct mail_template *which = mail_template_find(courier->templates, mail->template_name);
    bool names_registry = which && mail_template_allows(which, "unlisted", false);
    if (!names_registry && !news_says_endorsed(mail) && mail->asker.service != WF_RENEWAL)
        return 0;
    struct wf_person_card joined = {0};
    if (effect_news_joined(courier, mail, &joined, error))
        return -1;
    g_autofree char *standing =
        g_strdup_printf("%s~%s", mail->association, joined.id[0] ? joined.id : mail->to_person);
    g_autofree char *name = g_strdup_printf(WF_MAIL_FACTS, standing);
    g_autoptr(GHashTable) noted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (wf_store_hash_of(wf_worker_store(courier->worker), WF_RENEWAL, wf_partition(standing), name,
                         take_fact, noted, error))
        return -1;
    news_facts_follow_standing(noted, written, names_registry, mail, verdict);
    return 0;
}

struct search {
    const char *id;
    struct news letter;
    GArray *loads, *others; /* in the same order */
    GStringChunk *texts;
    struct news_facts facts;
};

static void take_row(void *search_at, struct wf_bytes member, int64_t score)
{
    struct search *search = search_at;
    const char *id =
        g_string_chunk_insert_len(search->texts, (const char *)member.data, (gssize)member.length);
    struct wf_load load = {.kind = effect_machine.kind, .id = id};
    struct news other = {.written = score, .categories = ""};
    if (strcmp(id, search->id) == 0) {
        search->letter.written = score;
        return;
    }
    g_array_append_val(search->loads, load);
    g_array_append_val(search->others, other);
}

static bool has_waited(const struct effect *effect)
{
    return effect->attempt > 1 || effect->begun > effect->requested || effect->listed;
}

/* Whether `other` may have reached the recipient.  An older letter that is being sent does not
 * count if it began after this one's request, since it will find this one and be dropped. */
static bool may_have_left(const struct effect *other, bool is_older, const struct effect *effect)
{
    bool will_see =
        is_older && has_waited(other) && other->begun > effect->requested + COMMIT_TAKES;
    /* A newer letter does not count if both waited for an Undo, it was due no earlier than this one, and this one
     * began on time.  Such letters come due in their order, even if one tick finds both. */
    if (!is_older && effect->mail.not_before && other->mail.not_before >= effect->mail.not_before &&
        effect->begun - effect->mail.not_before < WF_MINUTE)
        return false;
    return other->state == EFFECT_SENT || other->possibly_twice ||
           (other->state == EFFECT_SENDING && !will_see);
}

static int read_others(struct wf_store *store, struct search *search, const struct effect *effect,
                       struct wf_error *error)
{
    if (!search->loads->len)
        return 0;
    struct wf_load *loads = &g_array_index(search->loads, struct wf_load, 0);
    int result = wf_store_load(store, loads, search->loads->len, error);
    for (guint i = 0; i < search->loads->len; i++) {
        struct news *other = &g_array_index(search->others, struct news, i);
        struct effect *stored = g_new0(struct effect, 1);
        /* A damaged letter is reported when its own deadline comes. */
        if (!result && !effect_machine.read(&loads[i].fields, stored, &(struct wf_error){0})) {
            (void)news_facts_rename(&search->facts, other->written, &stored->mail);
            struct news news = news_of(&stored->mail);
            other->row = news.row;
            memcpy(other->matter, news.matter, sizeof news.matter);
            other->categories = g_string_chunk_insert(search->texts, news.categories);
            other->may_have_left =
                may_have_left(stored, other->written < search->letter.written, effect);
        }
        g_free(stored);
        wf_fields_fini(&loads[i].fields);
    }
    return result;
}

/* No other letter outdates a receipt, but what it says of the account and the renewal can change. */
static int follow_present(struct courier *courier, const char *id, wf_time written,
                          struct effect *effect, struct news_verdict *verdict,
                          struct wf_error *error)
{
    g_autoptr(GHashTable) noted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    if (effect->mail.asker.service != WF_RENEWAL)
        return 0;
    if (read_facts(courier, id, effect, &(struct news_facts){.noted = noted}, error))
        return -1;
    news_present_apply(noted, written, &effect->mail, verdict);
    return 0;
}

static int judge(struct courier *courier, const char *id, struct effect *effect, wf_time written,
                 struct news_verdict *verdict, struct wf_error *error)
{
    struct wf_worker *worker = courier->worker;
    struct news letter = news_of(&effect->mail);
    bool is_fresh = !has_waited(effect) && wf_worker_now(worker) - effect->asked < WF_MINUTE;
    if (!letter.row.announces)
        return is_fresh ? 0 : follow_present(courier, id, written, effect, verdict, error);
    /* Even a pause of seconds is long enough for a sanction. */
    if (is_fresh && !letter.row.corrects)
        return news_says_endorsed(&effect->mail)
                   ? follow_standing(courier, written, &effect->mail, verdict, error)
                   : 0;
    g_autofree char *name = index_of(&effect->mail);
    g_autoptr(GArray) loads = g_array_new(FALSE, FALSE, sizeof(struct wf_load));
    g_autoptr(GArray) others = g_array_new(FALSE, FALSE, sizeof(struct news));
    g_autoptr(GStringChunk) texts = g_string_chunk_new(256);
    letter.written = effect->requested; /* a letter of an earlier release is not in the index */
    g_autoptr(GHashTable) noted = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    struct search search = {id, letter, loads, others, texts, {.noted = noted}};
    struct wf_store *store = wf_worker_store(worker);
    if (wf_store_zsets(store, NULL, name, 0, SIZE_MAX, take_row, &search, error) ||
        read_facts(courier, id, effect, &search.facts, error) ||
        read_others(store, &search, effect, error))
        return -1;
    /* A letter that has not waited ignores newer ones, so its text does not depend on a race. */
    for (guint i = others->len; is_fresh && i-- > 0;) {
        if (g_array_index(others, struct news, i).written > search.letter.written)
            g_array_remove_index_fast(others, i);
    }
    bool is_renamed = news_facts_rename(&search.facts, search.letter.written, &effect->mail);
    *verdict = news_judge(&search.letter, (const void *)others->data, others->len);
    verdict->is_changed = is_renamed;
    const char *canceled = g_hash_table_lookup(noted, WF_FACT_CANCELED);
    verdict->is_dropped |= canceled != NULL && strstr(canceled, id) != NULL;
    news_facts_apply(&search.facts, search.letter.written, &effect->mail, verdict);
    int result = follow_standing(courier, search.letter.written, &effect->mail, verdict, error);
    news_present_apply(noted, search.letter.written, &effect->mail, verdict);
    return result;
}

int effect_news_judge(struct courier *courier, const char *id, struct effect *effect,
                      struct news_verdict *verdict, struct wf_error *error)
{
    wf_time now = wf_worker_now(courier->worker);
    wf_time written = MIN(effect->asked ? effect->asked : WF_NEVER, effect->requested);
    *verdict = (struct news_verdict){0};
    int result = judge(courier, id, effect, written, verdict, error);
    news_present_choose_template(&effect->mail);
    verdict->is_old = now - written >= WF_DAY;
    verdict->missed_on = news_date_missed(&effect->mail, day_of(courier, effect, written),
                                          day_of(courier, effect, now));
    return result;
}
