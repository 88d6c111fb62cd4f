/* endorsectl dead: lists and resolves dead letters, the messages that a program could not apply.  Every command
 * first collects the letters from all instances of the programs in `owners`, and chooses among them by ID or by
 * --record and --cause.  Try, retry, repair, discard, and restore differ only in their struct verb: each sends its
 * step to the letter's own instance, one letter at a time.  All but try are entered in the Record. */
#include "ctl_installation.h"
#include "ctl_record.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <stdio.h>
#include <string.h>

#include "repair_texts.def"

#define STEP(name) ENDORSE__V1__MEND_STEP__MEND_##name

static const enum wf_service owners[] = {WF_INTAKE,  WF_REFERENCE, WF_EXAM,
                                         WF_RENEWAL, WF_COURIER,   WF_DESK};

struct verb {
    Endorse__V1__MendStep step;
    const char *record_text; /* the entry for the Record; NULL for try, which changes nothing */
};

/* ---- lists ---- */

struct listing {
    const char *record, *cause; /* texts that they must contain */
    bool is_discarded;
    json_t *rows;
    struct ctl_instance instance; /* the one that is being asked */
};

static json_t *letter_json(struct ctl_instance instance, const Endorse__V1__DeadLetter *letter)
{
    return json_pack("{s:s,s:s,s:i,s:s,s:I,s:s,s:s,s:s,s:s,s:i}", "id", letter->id, "program",
                     wf_service_name(instance.service), "instance", (int)instance.instance, "time",
                     ctl_moment(letter->time_ms), "time_ms", (json_int_t)letter->time_ms,
                     "aggregate", letter->aggregate, "type", letter->type, "from", letter->from,
                     "cause", letter->cause, "behind", (int)letter->behind);
}

static const char *take_slice(void *context, const void *answer)
{
    const struct listing *listing = context;
    const Endorse__V1__DeadPage *page = answer;
    for (size_t i = 0; i < page->n_letters; i++) {
        const Endorse__V1__DeadLetter *letter = page->letters[i];
        if (strstr(letter->aggregate, listing->record) && strstr(letter->cause, listing->cause))
            wf_append(listing->rows, letter_json(listing->instance, letter));
    }
    return page->cursor;
}

static int add_letters(struct ctl *ctl, struct ctl_instance instance, struct listing *listing,
                       struct wf_error *error)
{
    Endorse__V1__DeadList question = ENDORSE__V1__DEAD_LIST__INIT;
    const struct ctl_slices list = {WF_MESSAGE_DEAD_LIST, &question.base,
                                    &question.cursor,     &endorse__v1__dead_page__descriptor,
                                    take_slice,           listing};
    listing->instance = instance;
    return ctl_query_slices(ctl, &list, wf_service_name(instance.service), instance.instance,
                            error);
}

static int add_discarded(struct ctl *ctl, struct ctl_instance instance, struct listing *listing,
                         struct wf_error *error)
{
    Endorse__V1__DeadCards question = ENDORSE__V1__DEAD_CARDS__INIT;
    const char *program = wf_service_name(instance.service);
    question.find = listing->record;
    json_auto_t *cards = ctl_ask_json(ctl, WF_MESSAGE_DEAD_CARDS, program, instance.instance,
                                      ctl_random_key(), &question.base, error);
    FOR_EACH_IN (row, json_object_get(cards, "discarded")) {
        wf_put_text(row, "program", program);
        wf_put_text(row, "until", ctl_moment(wf_number_in(row, "keptUntil")));
        wf_put_number(row, "instance", instance.instance);
        if (strstr(wf_text_in(row, "detail"), listing->cause))
            (void)json_array_append(listing->rows, row);
    }
    if (wf_number_in(cards, "more"))
        ctl_prose(stderr, 0, TEXT_LIST_CUT);
    return cards ? 0 : -1;
}

/* Fills `listing`, whose rows the caller has made. */
static int collect(struct ctl *ctl, struct listing *listing, struct wf_error *error)
{
    listing->record = ctl_value_or(ctl, "--record", "");
    listing->cause = ctl_value_or(ctl, "--cause", "");
    if (ctl_installation_read(ctl, error) < 0)
        return -1;
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        for (unsigned instance = 0; instance < ctl_instances(ctl, owners[i]); instance++) {
            struct ctl_instance owner = {owners[i], instance};
            if (listing->is_discarded ? add_discarded(ctl, owner, listing, error)
                                      : add_letters(ctl, owner, listing, error))
                return -1;
        }
    }
    return 0;
}

static int print_list(const struct ctl *ctl, const struct listing *listing)
{
    static const char *const dead[] = {"id",    "id",        "program",   "program", "time",
                                       "since", "aggregate", "aggregate", "type",    "type",
                                       "cause", "cause",     "behind",    "behind",  NULL};
    static const char *const discarded[] = {"id",     "id",         "program", "program",
                                            "record", "record",     "type",    "type",
                                            "until",  "kept until", NULL};
    bool is_narrowed = *listing->record || *listing->cause;
    if (listing->is_discarded)
        ctl_table(ctl, listing->rows, is_narrowed ? TEXT_NO_LETTER_MATCHES : TEXT_NO_DISCARDED,
                  discarded);
    else
        ctl_table(ctl, listing->rows, is_narrowed ? TEXT_NO_LETTER_MATCHES : TEXT_NO_LETTERS, dead);
    return CTL_OK;
}

/* The rows of these IDs; NULL if one is not there. */
static json_t *choose(const json_t *rows, int count, char **ids)
{
    json_auto_t *chosen = json_array();
    for (int k = 0; k < count; k++) {
        FOR_EACH_IN (row, rows) {
            if (strcmp(wf_text_in(row, "id"), ids[k]) == 0)
                (void)json_array_append(chosen, row);
        }
    }
    return count && json_array_size(chosen) == (size_t)count ? json_incref(chosen) : NULL;
}

/* ---- acts ---- */

static void print_result(const struct verb *verb, const json_t *result)
{
    const char *id = wf_text_in(result, "id");
    bool is_repaired = wf_flag_in(result, "repaired");
    const char *help =
        verb->step == STEP(RETRY) && strcmp(wf_text_in(result, "why"), "fails-again") == 0
            ? ctl_fill(TEXT_RETRY_REPAIRS_NOTHING, {"id", id})
            : wf_text_in(result, "help");
    if (!wf_flag_in(result, "done"))
        (void)ctl_refuse(CTL_NO, ctl_format("%s: %s %s %s", id, wf_text_in(result, "text"), help,
                                            wf_text_in(result, "detail")));
    else if (verb->record_text)
        ctl_print_text(is_repaired ? TEXT_REPAIRED : TEXT_DONE, {"id", id});
    else
        ctl_print_text(is_repaired ? TEXT_WOULD_PASS_REPAIRED : TEXT_WOULD_PASS, {"id", id});
    if (wf_flag_in(result, "done") && wf_flag_in(result, "stuck"))
        (void)ctl_refuse(CTL_NO, TEXT_NEXT_STUCK);
}

struct tally {
    json_t *results, *records;
    size_t done;
    size_t countable,
        countable_done; /* without the confidential ones, which the Record does not count */
    bool is_stuck;
};

static int send_step(struct ctl *ctl, const struct verb *verb, const json_t *letter,
                     const char *reason, struct tally *tally, struct wf_error *error)
{
    Endorse__V1__DeadMend repair = ENDORSE__V1__DEAD_MEND__INIT;
    repair.id = wf_text_in(letter, "id");
    repair.step = verb->step;
    repair.reason = reason;
    json_t *result = ctl_ask_json(ctl, WF_MESSAGE_DEAD_MEND, wf_text_in(letter, "program"),
                                  (unsigned)wf_number_in(letter, "instance"), ctl_random_key(),
                                  &repair.base, error);
    if (!result)
        return -1;
    wf_put_text(result, "id", repair.id);
    const char *slash = strrchr(wf_text_in(letter, "aggregate"), '/');
    if (slash && !wf_flag_in(result, "confidential"))
        wf_append(tally->records, json_string(slash + 1));
    tally->done += wf_flag_in(result, "done");
    tally->countable += !wf_flag_in(result, "confidential");
    tally->countable_done += !wf_flag_in(result, "confidential") && wf_flag_in(result, "done");
    tally->is_stuck |= wf_flag_in(result, "stuck");
    if (!ctl->json)
        print_result(verb, result);
    return json_array_append_new(tally->results, result);
}

/* Sends the verb's step for each letter, and stops if a request fails. Even then, it prints and records how far it
 * came. */
static int send_steps(struct ctl *ctl, const struct verb *verb, const json_t *letters,
                      const char *reason, struct wf_error *error)
{
    json_auto_t *results = json_array();
    json_auto_t *records = json_array();
    struct tally tally = {.results = results, .records = records};
    size_t total = json_array_size(letters);
    int result = 0;
    for (size_t i = 0; i < total && !result; i++)
        result = send_step(ctl, verb, json_array_get(letters, i), reason, &tally, error);
    if (ctl->json)
        ctl_json_new(json_pack("{s:I,s:I,s:O}", "total", (json_int_t)total, "done",
                               (json_int_t)tally.done, "letters", results));
    else if (total != 1)
        ctl_print_text(verb->record_text ? TEXT_WENT : TEXT_TRIED, {"done", wf_number(tally.done)},
                       {"total", wf_number(total)});
    if (verb->record_text && json_array_size(results)) {
        const char *counted = ctl_fill(TEXT_RECORD_COUNT, {"act", verb->record_text},
                                       {"done", wf_number(tally.countable_done)},
                                       {"total", wf_number(tally.countable)});
        ctl_record_group(ctl, "ops", tally.countable ? counted : verb->record_text, NULL, records,
                         reason);
    }
    return result ? -1 : tally.is_stuck ? CTL_NO : CTL_OK;
}

int ctl_dead_list(struct ctl *ctl, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    struct listing listing = {.rows = rows, .is_discarded = ctl_flag(ctl, "--discarded")};
    int code = collect(ctl, &listing, error);
    return code ? code : print_list(ctl, &listing);
}

int ctl_dead_show(struct ctl *ctl, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    struct listing listing = {.rows = rows, .is_discarded = ctl_flag(ctl, "--discarded")};
    int code = collect(ctl, &listing, error);
    json_auto_t *chosen = choose(rows, 1, ctl->words);
    if (code || !chosen)
        return code ? code : ctl_refuse(CTL_NO, TEXT_NO_SUCH_LETTER);
    ctl_json(json_array_get(chosen, 0));
    return CTL_OK;
}

/* Applies the verb to the letters whose IDs are given. Without IDs, it applies it to all that match --record and
 * --cause, provided that one of those options or `is_all` is set. */
static int run_verb(struct ctl *ctl, struct verb verb, bool is_all, struct wf_error *error)
{
    json_auto_t *rows = json_array();
    struct listing listing = {.rows = rows, .is_discarded = verb.step == STEP(RESTORE)};
    int code = collect(ctl, &listing, error);
    bool is_bulk = !ctl->word_count && (is_all || *listing.record || *listing.cause);
    json_auto_t *chosen = is_bulk ? json_incref(rows) : choose(rows, ctl->word_count, ctl->words);
    if (code || !chosen)
        return code ? code : ctl_refuse(CTL_NO, TEXT_NO_SUCH_LETTER);
    return send_steps(ctl, &verb, chosen, ctl_value_or(ctl, "--reason", ""), error);
}

int ctl_dead_try(struct ctl *ctl, struct wf_error *error)
{
    return run_verb(ctl, (struct verb){STEP(TRIAL), NULL}, ctl_flag(ctl, "--all"), error);
}

int ctl_dead_retry(struct ctl *ctl, struct wf_error *error)
{
    return run_verb(ctl, (struct verb){STEP(RETRY), TEXT_RECORD_RETRY}, ctl_flag(ctl, "--all"),
                    error);
}

int ctl_dead_repair(struct ctl *ctl, struct wf_error *error)
{
    return run_verb(ctl, (struct verb){STEP(REPAIR), TEXT_RECORD_REPAIR}, ctl_flag(ctl, "--all"),
                    error);
}

int ctl_dead_restore(struct ctl *ctl, struct wf_error *error)
{
    return run_verb(ctl, (struct verb){STEP(RESTORE), TEXT_RECORD_RESTORE}, ctl_flag(ctl, "--all"),
                    error);
}

int ctl_dead_discard(struct ctl *ctl, struct wf_error *error)
{
    if (!*ctl_value_or(ctl, "--reason", ""))
        return ctl_usage(ctl);
    return run_verb(ctl, (struct verb){STEP(DISCARD), TEXT_RECORD_DISCARD}, false, error);
}
