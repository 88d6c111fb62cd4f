/* Lists dead letters for staff. Of confidential ones, only a rough count leaves this program.
 * See proto/SPEC.md, "What the exam hides". */
#include "wf_letter.h"

#include "wf_member.h"

#include <stdio.h>
#include <string.h>

#include "timeline_row_texts.def"

/* Both lists together fit a frame. */
enum { LETTERS_MAX = 120, DISCARDED_MAX = 40, FEW = 3 };

struct cards {
    struct wf_worker *worker;
    bool is_for_terminal;
    const char *find; /* the search text; "" matches all */
    json_t *letters, *discarded, *weeks;
    json_int_t more; /* matching letters that did not fit the lists */
    wf_time last_repaired;
};

static bool is_sought(const struct cards *cards, const struct wf_letter *letter)
{
    return strstr(letter->aggregate.id, cards->find) || strstr(letter->from, cards->find);
}

static json_t *valid_text(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    return json_string(valid);
}

/* A message is also parked when a rule refuses it and its sender would not hear of that (wf_parking.c).  Such a cause
 * has the rule's reason, which staff get only if a timeline would give it. */
static const char *cause_for_staff(const char *cause)
{
    char code[64] = "";
    return sscanf(cause, "refused (%63[^)]", code) == 1 && !wf_timeline_gives_reason(code)
               ? TEXT_REFUSED_UNHEARD
               : cause;
}

/* A dead letter as JSON. That of an email omits the ID and the time, because a damaged email does
 * not show whether it was for an exam reader.  Staff get the name that a timeline gives the type. */
static json_t *row_of(const struct cards *cards, const struct wf_letter *letter)
{
    const struct wf_address *record = &letter->aggregate;
    bool is_email = wf_plan_is_one_shot(record->service, record->kind);
    return json_pack(
        "{s:s,s:s,s:s,s:o,s:o,s:o,s:I}", "id", letter->id, "kind", record->kind, "record",
        is_email ? "" : record->id, "type",
        valid_text(cards->is_for_terminal ? letter->type : wf_timeline_name(letter->type)), "from",
        valid_text(is_email ? "" : letter->from), "detail",
        valid_text(cards->is_for_terminal ? letter->cause : cause_for_staff(letter->cause)),
        "since", (json_int_t)(is_email ? 0 : letter->since));
}

static const char *cause_of(struct wf_worker *worker, const struct wf_letter *letter,
                            bool is_damaged)
{
    struct wf_work work = wf_work_blank;
    wf_arena_clear(&worker->frames);
    if (!wf_parking_restore(worker, letter->frame, &work) || work.stray)
        return "stray";
    if (is_damaged)
        return "damaged";
    if (strcmp(letter->cause, WF_CAUSE_RESTORED) == 0)
        return "restored";
    return g_str_has_prefix(letter->cause, "invariant") ? "invariant" : "other";
}

static int add_letter(struct cards *cards, const struct wf_letter *letter, struct wf_error *error)
{
    const struct wf_address *record = &letter->aggregate;
    struct wf_buffer first = {0};
    size_t parked = 0;
    bool is_damaged = false;
    int result = wf_store_parked_first(cards->worker->store, record->kind, record->id, &first,
                                       &parked, error);
    wf_buffer_fini(&first);
    if (result || wf_repair_is_needed(cards->worker, record, &is_damaged, error))
        return -1;
    json_t *row = row_of(cards, letter);
    wf_put(row, "cause", json_string(cause_of(cards->worker, letter, is_damaged)));
    wf_put_number(row, "behind", parked ? (json_int_t)parked - 1 : 0);
    wf_append(cards->letters, row);
    return 0;
}

static void count_by_week(json_t *weeks, wf_time since)
{
    char monday[WF_DATE_TEXT];
    wf_date day = wf_time_to_utc_date(since);
    wf_date_format(day - (day + 3) % 7, monday); /* January 1, 1970 was a Thursday. */
    json_int_t count = wf_number_in(weeks, monday);
    wf_put_number(weeks, monday, count + 1);
}

/* Replaces each count below FEW with 0, which then stands for "a few": a week without letters has no member. */
static void blur_small_counts(json_t *weeks)
{
    const char *monday = NULL;
    json_t *count = NULL;
    json_object_foreach(weeks, monday, count)
    {
        if (json_integer_value(count) < FEW)
            (void)json_integer_set(count, 0);
    }
}

static gint oldest_first(gconstpointer one, gconstpointer other)
{
    const struct wf_letter *a = one, *b = other;
    return (a->since > b->since) - (a->since < b->since);
}

static int add_letters(struct cards *cards, struct wf_error *error)
{
    g_autoptr(GArray) letters = g_array_new(FALSE, FALSE, sizeof(struct wf_letter));
    if (cards->worker->dead_count && wf_letters_all(cards->worker, letters, error))
        return -1;
    g_array_sort(letters, oldest_first);
    for (guint i = 0; i < letters->len; i++) {
        const struct wf_letter *letter = &g_array_index(letters, struct wf_letter, i);
        if (letter->is_confidential)
            count_by_week(cards->weeks, letter->since);
        else if (!is_sought(cards, letter))
            continue;
        else if (json_array_size(cards->letters) == LETTERS_MAX)
            cards->more++;
        else if (add_letter(cards, letter, error))
            return -1;
    }
    blur_small_counts(cards->weeks);
    return 0;
}

/* ---- what was handled before ---- */

static void take_discarded(void *times, struct wf_bytes id, int64_t time)
{
    (void)json_object_setn_new(times, (const char *)id.data, id.length, json_integer(time));
}

static void take_repaired(void *context, struct wf_bytes aggregate, int64_t time)
{
    struct cards *cards = context;
    (void)aggregate;
    cards->last_repaired = MAX(cards->last_repaired, time);
}

static int add_discarded(struct cards *cards, const char *id, wf_time time, struct wf_error *error)
{
    struct wf_letter letter = {0};
    if (wf_letter_find(cards->worker, id, true, &letter, error))
        return error->code == WF_NOT_FOUND ? 0 : -1;
    if (!is_sought(cards, &letter))
        return 0;
    if (json_array_size(cards->discarded) == DISCARDED_MAX) {
        cards->more++;
        return 0;
    }
    json_t *row = row_of(cards, &letter);
    wf_put_number(row, "keptUntil", time + WF_DISCARDED_KEPT);
    wf_append(cards->discarded, row);
    return 0;
}

static int add_history(struct cards *cards, struct wf_error *error)
{
    struct wf_worker *worker = cards->worker;
    json_auto_t *times = json_object();
    const char *id = NULL;
    json_t *time = NULL;
    for (unsigned p = 0; p < WF_PARTITIONS; p++) {
        if (worker->was_repaired[p] && (wf_store_zset(worker->store, p, WF_REPAIRED_INDEX, 0,
                                                      SIZE_MAX, take_repaired, cards, error) ||
                                        wf_store_zset(worker->store, p, WF_DISCARDED_INDEX, 0,
                                                      SIZE_MAX, take_discarded, times, error)))
            return -1;
    }
    json_object_foreach(times, id, time)
    {
        if (add_discarded(cards, id, json_integer_value(time), error))
            return -1;
    }
    return 0;
}

int wf_dead_cards(struct wf_worker *worker, const struct wf_ask_in *ask, struct wf_buffer *reply,
                  struct wf_error *error)
{
    const Endorse__V1__DeadCards *wanted = wf_operator_payload(worker, ask, error);
    if (!wanted)
        return -1;
    json_auto_t *letters = json_array(), *discarded = json_array(), *weeks = json_object();
    struct cards cards = {.worker = worker,
                          .is_for_terminal = ask->from == WF_ENDORSECTL,
                          .find = wf_pool_text(&worker->pool, wanted->find),
                          .letters = letters,
                          .discarded = discarded,
                          .weeks = weeks};
    if (add_letters(&cards, error) || (!worker->domain->is_discreet && add_history(&cards, error)))
        return -1;
    wf_letter_reply(json_pack("{s:O,s:O,s:O,s:I,s:I}", "letters", letters, "discarded", discarded,
                              "confidential", weeks, "more", cards.more, "lastMended",
                              (json_int_t)cards.last_repaired),
                    reply);
    return 0;
}
