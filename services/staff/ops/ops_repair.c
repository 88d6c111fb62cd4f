/* What operations can do about dead letters, the messages that a program could not apply: try a repair without
 * committing it, retry with the repair, discard a letter, and bring a discarded one back.  Each is one step of the same
 * message, sent to the instance that holds the letter.
 *
 * A trial covers the letters of one cause, and its form carries their keys to the retry.  The exam's letters are
 * confidential: they are tried all at once, and the page says only whether all, some, or none went through. */
#include "ops.h"

#define STEP(name) ENDORSE__V1__MEND_STEP__MEND_##name

enum { AT_ONCE = 50 };

/* ---- sending ---- */

static const struct page_answer *send_step(struct page *page, struct page_call call, const char *id,
                                           Endorse__V1__MendStep step)
{
    Endorse__V1__DeadMend repair = ENDORSE__V1__DEAD_MEND__INIT;
    repair.id = id;
    repair.step = step;
    call.message = WF_MESSAGE_DEAD_MEND;
    call.payload = &repair.base;
    call.is_optional = true;
    return step == STEP(TRIAL) ? page_query(page, &call) : page_act(page, &call);
}

/* Sends one step for the dead letter `key` to the instance that holds it.  `key` is "<program>.<id>", and the first
 * two hex digits of an ID are its partition.  A malformed key is answered as not found. */
static const struct page_answer *repair(struct page *page, const char *key,
                                        Endorse__V1__MendStep step, size_t number)
{
    static const struct page_answer none = {
        .has_come = true, .reply = WF_REPLY_NOT_FOUND, .reason = "", .text = ""};
    g_auto(GStrv) parts = g_strsplit(key, ".", 2);
    enum wf_service service = WF_ANY;
    if (g_strv_length(parts) != 2 || !wf_service_find(parts[0], &service) ||
        service >= WF_GATEWAY || !page_instances(page, service) || !g_ascii_isxdigit(parts[1][0]) ||
        !g_ascii_isxdigit(parts[1][1]))
        return &none;
    unsigned partition =
        (unsigned)(16 * g_ascii_xdigit_value(parts[1][0]) + g_ascii_xdigit_value(parts[1][1]));
    struct page_call call = {.to = wf_service_name(service),
                             .instance = partition % page_instances(page, service),
                             .number = (unsigned)number};
    return send_step(page, call, parts[1], step);
}

/* Sends the step for all confidential letters (the empty ID), and returns a sentence about the result.  Every
 * instance of every program is asked, so that nothing shows which of them has such a letter. */
static const char *repair_confidential(struct page *page, Endorse__V1__MendStep step)
{
    bool is_any_done = false, is_any_left = false, is_trial = step == STEP(TRIAL);
    for (enum wf_service service = WF_INTAKE; service < WF_GATEWAY; service++) {
        for (unsigned i = 0; i < page_instances(page, service); i++) {
            struct page_call call = {.to = wf_service_name(service), .instance = i, .number = i};
            const json_t *result = send_step(page, call, "", step)->json;
            is_any_done |= wf_flag_in(result, "done");
            is_any_left |= !result || wf_flag_in(result, "stuck");
        }
    }
    if (!is_any_left)
        return is_trial ? TEXT_ALL_WOULD : TEXT_ALL_WENT;
    if (is_any_done)
        return is_trial ? TEXT_SOME_WOULD : TEXT_SOME_WENT;
    return is_trial ? TEXT_NONE_WOULD : TEXT_NONE_WENT;
}

static bool is_confidential(struct page *page)
{
    return strcmp(page_field(page, "cause"), "confidential") == 0;
}

static const json_t *letters_now(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    return json_object_get(ops_dead_letters(page, &health, ops_sought(page)), "letters");
}

/* ---- the trial ---- */

static void try_one(struct page *page, json_t *letter, size_t number, json_t *model)
{
    json_t *result = repair(page, wf_text_in(letter, "key"), STEP(TRIAL), number)->json;
    bool passes = wf_flag_in(result, "done");
    json_t *row = ops_add_row(model, passes ? "passing" : "failing");
    (void)json_object_update(row, letter);
    wf_put_text(row, "why", result ? wf_text_in(result, "text") : TEXT_NO_ANSWER);
    wf_put_text(row, "help", wf_text_in(result, "help"));
    wf_put_text(row, "detail", wf_text_in(result, "detail"));
    wf_put_text(model, "heading", ops_dead_heading(letter));
    wf_put_more(model, "total", 1);
    wf_put_more(model, passes ? "passes" : "fails", 1);
    if (passes && wf_flag_in(result, "repaired"))
        wf_put_flag(model, "repairs", true);
    if (passes && wf_number_in(letter, "behind"))
        wf_put_more(model, "waiting", wf_number_in(letter, "behind"));
}

static const char *try_cause(struct page *page, json_t *model)
{
    const json_t *letters = letters_now(page);
    if (page_is_waiting(page))
        return NULL;
    for (size_t i = 0; i < json_array_size(letters); i++) {
        json_t *letter = json_array_get(letters, i);
        if (strcmp(ops_dead_cause(page, letter), page_field(page, "cause")) != 0)
            continue;
        if (wf_number_in(model, "total") < AT_ONCE)
            try_one(page, letter, i, model);
        else
            wf_put_more(model, "untried", 1);
    }
    if (!wf_number_in(model, "total"))
        return NULL;
    return page_format_text(page, TEXT_WOULD_GO, {"done", wf_number(wf_number_in(model, "passes"))},
                            {"total", wf_number(wf_number_in(model, "total"))});
}

void ops_dead_trial(struct page *page)
{
    json_auto_t *model =
        json_pack("{s:b,s:b}", "narrow", true, "confidential", is_confidential(page));
    const char *verdict =
        is_confidential(page) ? repair_confidential(page, STEP(TRIAL)) : try_cause(page, model);
    if (!verdict) {
        page_done(page, staff_url(page, "/dead"), TEXT_CAUSE_GONE);
        return;
    }
    wf_put_text(model, "verdict", verdict);
    wf_put_text(model, "card", page_field(page, "cause"));
    wf_put_text(model, "sought", ops_sought(page));
    page_show(page, "ops_trial.html", verdict, json_incref(model));
}

/* ---- the retry ---- */

/* Only the letters of the trial are retried, not those that came since. */
static const char *retry_checked(struct page *page)
{
    json_auto_t *keys = json_copy(page_fields(page, "passing"));
    int64_t done = 0, followed = 0, gone = 0, unanswered = 0, stuck = 0;
    if (*page_field(page, "all"))
        (void)json_array_extend(keys, page_fields(page, "failing"));
    size_t total = json_array_size(keys);
    if (!total || total > AT_ONCE)
        page_problem(page, NULL, TEXT_TRY_FIRST);
    for (size_t i = 0; i < MIN(total, AT_ONCE); i++) {
        const struct page_answer *answer =
            repair(page, json_string_value(json_array_get(keys, i)), STEP(REPAIR), i);
        done += wf_flag_in(answer->json, "done");
        stuck += wf_flag_in(answer->json, "stuck");
        followed += wf_number_in(answer->json, "followed");
        gone += answer->reply == WF_REPLY_NOT_FOUND;
        unanswered += !answer->json && answer->reply != WF_REPLY_NOT_FOUND;
    }
    if (gone == (int64_t)total)
        return TEXT_CAUSE_GONE;
    return page_format_text(
        page, TEXT_WENT_THROUGH, {"done", wf_number(done)}, {"total", wf_number(total)},
        {"followed", ops_unless_zero(page, followed)}, {"stuck", ops_unless_zero(page, stuck)},
        {"gone", ops_unless_zero(page, gone)}, {"unanswered", ops_unless_zero(page, unanswered)});
}

/* The people whom the form names in its fields "record", for the entry in the Record, whose reason may name them.
 * They come from the form because the letters are gone after the act. */
static const json_t *records_of(struct page *page)
{
    const json_t *sent = page_fields(page, "record");
    json_t *rows = page_keep(page, json_array());
    for (size_t i = 0; i < MIN(json_array_size(sent), AT_ONCE); i++) {
        const char *id = json_string_value(json_array_get(sent, i));
        if (wf_id_is_valid(id))
            wf_append(rows, json_pack("{s:s}", "id", id));
    }
    return rows;
}

void ops_dead_retry(struct page *page)
{
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_RETRY,
                                                    .people = records_of(page),
                                                    .reason = staff_reason(page)});
    const char *result =
        is_confidential(page) ? repair_confidential(page, STEP(REPAIR)) : retry_checked(page);
    if (page_has_problems(page)) {
        ops_dead_trial(page);
        return;
    }
    staff_record_result(page, result);
    page_done(page, staff_url(page, "/dead"), result);
}

/* ---- discarding ---- */

static void show_discard(struct page *page)
{
    json_t *letter = wf_array_find(letters_now(page), "key", page->id);
    if (letter)
        page_show(page, "ops_discard.html", TEXT_DISCARD,
                  json_pack("{s:b,s:O}", "narrow", true, "letter", letter));
    else
        page_done(page, staff_url(page, "/dead"), TEXT_LETTER_GONE);
}

static const char *about(struct page *page)
{
    return page_format(page, "letter/%s", page->id);
}

void ops_dead_discard(struct page *page)
{
    if (!page->web.is_post) {
        show_discard(page);
        return;
    }
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_DISCARD,
                                                    .people = records_of(page),
                                                    .about = about(page),
                                                    .reason = staff_reason(page)});
    const struct page_answer *answer = repair(page, page->id, STEP(DISCARD), 0);
    if (page_is_waiting(page))
        return;
    if (answer->is_ok) {
        page_done_undo(page, staff_url(page, "/dead"), TEXT_DISCARDED,
                       staff_url(page, "/dead/%s/restore", page->id));
        return;
    }
    if (!page_has_problems(page))
        page_problem(page, NULL, TEXT_NO_ANSWER);
    show_discard(page);
}

void ops_dead_restore(struct page *page)
{
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_RESTORE,
                                                    .about = about(page),
                                                    .undoes = TEXT_DID_DISCARD});
    const struct page_answer *answer = repair(page, page->id, STEP(RESTORE), 0);
    if (page_is_waiting(page))
        return;
    if (answer->is_ok) {
        page_done(page, staff_url(page, "/dead"), TEXT_BROUGHT_BACK);
        return;
    }
    if (!page_has_problems(page))
        page_problem(page, NULL,
                     answer->reply == WF_REPLY_NOT_FOUND ? TEXT_COPY_GONE : TEXT_NO_ANSWER);
    ops_dead(page);
}
