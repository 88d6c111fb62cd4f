/* endorsectl mails list and retry: the emails that the courier has not delivered.  They are known by ID, never by
 * name or address, and those to exam readers are only counted by week.  A retry sends the courier an act for each
 * chosen email.  follow() then reads the list again until each has been sent, has failed again, or cannot leave
 * within TIMEOUT_S, and print_outcome() prints the counts.  A "paced" email waits for its turn under the sending limit, and
 * "refused-us" means that the mail server takes no email from us. */
#include "ctl_record.h"
#include "ctl_rows.h"
#include "wf_mail_cause.h"

#include "wf_arena.h"
#include "wf_mail_return.h"
#include "wf_member.h"
#include "wf_time.h"
#include "wf_wait.h"

#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "repair_texts.def"

/* A filter; an empty one selects every undelivered email. */
struct mail_filter {
    const char *association;
    int64_t since_ms;
    bool only_failed;
};

static bool is_failed_state(const char *state)
{
    static const char *const failed[] = {"bounced", "given-up", "no-address", "uncertain", NULL};
    return g_strv_contains(failed, state);
}

/* Reads the filter from the options. Returns false if the date after --since is invalid. */
static bool read_filter(const struct ctl *ctl, struct mail_filter *filter)
{
    const char *since = ctl_value(ctl, "--since");
    wf_date day = since ? wf_day_to_look_up(since) : 0;
    *filter = (struct mail_filter){.association = ctl_value(ctl, "--association"),
                                   .only_failed = ctl_flag(ctl, "--failed")};
    if (day == WF_NO_DATE)
        return false;
    filter->since_ms = since ? wf_time_from_utc_date(day) : 0;
    return true;
}

static bool matches_filter(const struct mail_filter *filter, const Endorse__V1__MailRow *row)
{
    return (!filter->association || strcmp(filter->association, row->association) == 0) &&
           row->at_ms >= filter->since_ms && (!filter->only_failed || is_failed_state(row->state));
}

static json_t *row_json(const Endorse__V1__MailRow *row)
{
    return json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:I,s:s,s:s,s:I}", "id", row->id, "template",
                     row->template_name, "association", row->association, "state", row->state,
                     "code", row->detail, "time", ctl_moment(row->at_ms), "time_ms",
                     (json_int_t)row->at_ms, "asker", row->asker, "insteadOf", row->instead_of,
                     "attempt", (json_int_t)row->attempt);
}

struct listing {
    const struct mail_filter *filter;
    json_t *rows;
};

static const char *take_slice(void *context, const void *answer)
{
    const struct listing *listing = context;
    const Endorse__V1__MailPage *page = answer;
    for (size_t i = 0; i < page->n_mails; i++) {
        if (matches_filter(listing->filter, page->mails[i]))
            wf_append(listing->rows, row_json(page->mails[i]));
    }
    return page->more && page->n_mails ? page->mails[page->n_mails - 1]->id : "";
}

static int read_mails(struct ctl *ctl, const struct mail_filter *filter, json_t *rows,
                      struct wf_error *error)
{
    Endorse__V1__MailList question = ENDORSE__V1__MAIL_LIST__INIT;
    const struct ctl_slices list = {WF_MESSAGE_MAIL_LIST, &question.base,
                                    &question.after,      &endorse__v1__mail_page__descriptor,
                                    take_slice,           &(struct listing){filter, rows}};
    for (; question.partition < WF_PARTITIONS; question.partition++) {
        if (ctl_query_slices(ctl, &list, "courier", question.partition, error) < 0)
            return -1;
    }
    return 0;
}

static void add_weeks(json_t *weeks, const void *answer)
{
    const Endorse__V1__DeskMailsTold *reply = answer;
    for (size_t i = 0; i < reply->n_weeks; i++) {
        json_t *count =
            reply->weeks[i]->count ? json_integer(reply->weeks[i]->count) : json_string("a few");
        wf_append(weeks, json_pack("{s:s,s:o}", "week", reply->weeks[i]->monday, "count", count));
    }
}

/* Counts the failed emails to exam readers and examinees by week; `retry` also sends them again. */
static int ask_desk_mails(struct ctl *ctl, bool retry, json_t *weeks, struct wf_error *error)
{
    Endorse__V1__DeskMails question = ENDORSE__V1__DESK_MAILS__INIT;
    question.retry = retry;
    return ctl_query_each(ctl, WF_MESSAGE_MAIL_DESK, WF_COURIER, &question.base,
                          &endorse__v1__desk_mails_told__descriptor, add_weeks, weeks, error);
}

static void add_pace(json_t *pace, const void *answer)
{
    const Endorse__V1__MailPaceTold *reply = answer;
    wf_put_number(pace, "waitMs", MAX(wf_number_in(pace, "waitMs"), reply->wait_ms));
    wf_put_flag(pace, "isRefused", wf_flag_in(pace, "isRefused") || reply->is_refused);
}

/* Asks only if a listed email waits for its turn, so that no one learns of a wait at the exam desk. */
static int ask_pace(struct ctl *ctl, const json_t *rows, json_t *pace, struct wf_error *error)
{
    static const Endorse__V1__MailPace question = ENDORSE__V1__MAIL_PACE__INIT;
    if (!wf_array_find(rows, "state", "paced"))
        return 0;
    return ctl_query_each(ctl, WF_MESSAGE_MAIL_PACE, WF_COURIER, &question.base,
                          &endorse__v1__mail_pace_told__descriptor, add_pace, pace, error);
}

static void print_pace(const json_t *pace)
{
    if (wf_flag_in(pace, "isRefused"))
        (void)puts("\nNo email is going out. Paced emails wait until the mail server takes our "
                   "email again. See `endorsectl status`.");
    else if (json_object_size(pace))
        (void)printf("\nPaced emails wait for their turn under the sending limit. The last should "
                     "leave in about %s.\n",
                     wf_wait_words(wf_number_in(pace, "waitMs")));
}

static void print(struct ctl *ctl, const json_t *rows, const json_t *weeks, const json_t *pace,
                  bool has_filter)
{
    static const char *const columns[] = {
        "time",        "since",       "state", "state", "code", "code", "template", "letter",
        "association", "association", "asker", "for",   "id",   "id",   NULL};
    size_t i = 0;
    const json_t *week = NULL;
    json_auto_t *refusal = ctl_last_refusal(ctl, "relay");
    if (ctl->json) {
        ctl_json_new(json_pack("{s:O,s:O,s:O*,s:O*}", "mails", rows, "examDesk", weeks, "pace",
                               json_object_size(pace) ? pace : NULL, "lastRefusal", refusal));
        return;
    }
    ctl_table(ctl, rows,
              has_filter ? "No undelivered email matches."
                         : "No undelivered email is listed. One that failed is listed for 30 days.",
              columns);
    if (refusal)
        ctl_print_text(TEXT_RELAY_SAID, {"time", ctl_moment(wf_number_in(refusal, "timeMs"))},
                       {"words", wf_text_in(refusal, "words")});
    print_pace(pace);
    json_auto_t *courier = ctl_row_of(ctl, WF_COURIER, 0);
    if (strcmp(wf_text_in(json_object_get(courier, "halt"), "mode"), "paused") == 0)
        ctl_line(0, TEXT_MAILS_ARE_PAUSED);
    json_array_foreach(weeks, i, week)
    {
        const json_t *count = json_object_get(week, "count");
        char number[24] = "a few";
        if (json_is_integer(count))
            (void)snprintf(number, sizeof number, "%lld", (long long)json_integer_value(count));
        (void)printf(
            "%sWeek of %s: %s of the emails to exam readers or examinees did not arrive.\n",
            i ? "" : "\n", wf_text_in(week, "week"), number);
    }
}

int ctl_mails_list(struct ctl *ctl, struct wf_error *error)
{
    struct mail_filter filter;
    if (!read_filter(ctl, &filter))
        return ctl_usage(ctl);
    json_auto_t *rows = json_array(), *weeks = json_array(), *pace = json_object();
    if (read_mails(ctl, &filter, rows, error) < 0 || ask_desk_mails(ctl, false, weeks, error) < 0 ||
        ask_pace(ctl, rows, pace, error) < 0)
        return -1;
    ctl_sort(rows, "time_ms");
    print(ctl, rows, weeks, pace, filter.association || filter.since_ms || filter.only_failed);
    return CTL_OK;
}

enum { TIMEOUT_S = 30, CODES_MAX = 16 };

struct retry {
    json_t *rows; /* as they were before */
    const char *salt;
    size_t refused_acts;
};

/* ---- retrying ---- */

static void make_retry_act(void *context, size_t index, struct ctl_act *act)
{
    static const Endorse__V1__MailRetried word = ENDORSE__V1__MAIL_RETRIED__INIT;
    const struct retry *retry = context;
    const char *id = wf_text_in(json_array_get(retry->rows, index), "id");
    struct wf_address to = wf_address_make(WF_COURIER, "effect", id);
    act->message = WF_MESSAGE_MAIL_RETRIED;
    wf_address_format(&to, act->to);
    (void)snprintf(act->key, sizeof act->key, "retry-%s", retry->salt);
    wf_pack(&word.base, &act->payload);
}

static void take_retry_answer(void *context, size_t index, const struct ctl_answer *answer)
{
    struct retry *retry = context;
    retry->refused_acts += !answer->ok;
    if (answer->is_absent)
        wf_put_flag(json_array_get(retry->rows, index), "isErased", true);
}

/* ---- what became of them ---- */

struct outcome {
    size_t retried, sent, underway, paced, postponed, passed_over, withdrawn, code_count;
    struct {
        char code[48];
        size_t count;
    } codes[CODES_MAX];
    bool is_refusing; /* the relay refuses us */
    char refusal[48];
    json_t *pace;
};

/* Counts one failure with this code. Once the table is full, new codes are added to its last row. */
static void count_code(struct outcome *outcome, const char *code)
{
    size_t i = 0;
    while (i < outcome->code_count && strcmp(outcome->codes[i].code, code) != 0)
        i++;
    if (i == CODES_MAX)
        i--;
    else if (i == outcome->code_count)
        (void)snprintf(outcome->codes[outcome->code_count++].code, sizeof outcome->codes[i].code,
                       "%s", code);
    outcome->codes[i].count++;
}

/* Finds the email or its replacement.  NULL means that it was sent or withdrawn. */
static const json_t *find_now(const json_t *now, const char *id)
{
    const json_t *replacement = wf_array_find(now, "insteadOf", id);
    return replacement ? replacement : wf_array_find(now, "id", id);
}

/* Asks the courier for the state of an email that has left the list of undelivered ones. A final
 * state is cached in its row. Returns "" if the state is not known. */
static const char *end_of(struct ctl *ctl, json_t *was, struct wf_error *error)
{
    if (strcmp(wf_text_in(was, "end"), "sent") != 0 &&
        strcmp(wf_text_in(was, "end"), "withdrawn") != 0) {
        json_auto_t *shown =
            ctl_state_of(ctl, ctl_format("courier/effect/%s", wf_text_in(was, "id")), error);
        wf_put(was, "end", json_string(wf_text_in(shown, "state")));
    }
    return wf_text_in(was, "end");
}

/* Counts what became of one retried email. `original` is its row from before the retry, and `current` is its row
 * now, or NULL if it has left the list. A failed state counts only if it belongs to a replacement or a later
 * attempt. Otherwise it is the old failure, and the retry is still underway. */
static void judge(struct ctl *ctl, struct outcome *outcome, json_t *original, const json_t *current)
{
    const char *state =
        current ? wf_text_in(current, "state") : end_of(ctl, original, &(struct wf_error){0});
    if (wf_flag_in(original, "isErased")) {
        outcome->retried--;
        outcome->passed_over++;
    } else if (strcmp(state, "withdrawn") == 0) {
        outcome->withdrawn++;
    } else if (strcmp(state, "sent") == 0) {
        outcome->sent++;
    } else if (is_failed_state(state) &&
               (strcmp(wf_text_in(current, "id"), wf_text_in(original, "id")) != 0 ||
                wf_number_in(current, "attempt") > wf_number_in(original, "attempt"))) {
        count_code(outcome, wf_text_in(current, "code")[0] ? wf_text_in(current, "code") : state);
    } else {
        outcome->underway++;
        outcome->paced += strcmp(state, "paced") == 0;
        outcome->postponed += strcmp(state, "waiting") == 0;
        outcome->is_refusing |= strcmp(state, "refused-us") == 0;
        if (strcmp(state, "refused-us") == 0)
            (void)snprintf(outcome->refusal, sizeof outcome->refusal, "%s",
                           wf_text_in(current, "code"));
    }
}

static int count_outcomes(struct ctl *ctl, const struct retry *retry, struct outcome *outcome,
                          struct wf_error *error)
{
    const struct mail_filter all = {0};
    json_auto_t *now = json_array();
    int result = read_mails(ctl, &all, now, error);
    size_t i = 0;
    json_t *was = NULL;
    *outcome = (struct outcome){.retried = json_array_size(retry->rows), .pace = outcome->pace};
    if (!result)
        json_array_foreach(retry->rows, i, was)
            judge(ctl, outcome, was, find_now(now, wf_text_in(was, "id")));
    json_object_clear(outcome->pace);
    if (!result && outcome->paced)
        result = ask_pace(ctl, now, outcome->pace, error);
    return result;
}

static void print_outcome(const struct ctl *ctl, const struct outcome *outcome)
{
    if (ctl->json) {
        json_t *codes = json_array();
        for (size_t i = 0; i < outcome->code_count; i++)
            wf_append(codes, json_pack("{s:s,s:I}", "code", outcome->codes[i].code, "count",
                                       (json_int_t)outcome->codes[i].count));
        ctl_json_new(json_pack(
            "{s:I,s:I,s:I,s:o,s:o*,s:o*}", "sentAgain", (json_int_t)outcome->retried, "left",
            (json_int_t)outcome->sent, "waiting", (json_int_t)outcome->underway, "refused", codes,
            "passedOver",
            outcome->passed_over ? json_integer((json_int_t)outcome->passed_over) : NULL,
            "withdrawn", outcome->withdrawn ? json_integer((json_int_t)outcome->withdrawn) : NULL));
        return;
    }
    (void)printf("%zu retried, %zu sent", outcome->retried, outcome->sent);
    for (size_t i = 0; i < outcome->code_count; i++)
        (void)printf(", %zu refused: %s", outcome->codes[i].count, outcome->codes[i].code);
    if (outcome->underway)
        (void)printf(", %zu %s", outcome->underway,
                     outcome->is_refusing ? "waiting"
                     : outcome->paced     ? "waiting for the sending limit"
                     : outcome->postponed ? "waiting for another try"
                                          : "on the way");
    if (outcome->withdrawn)
        (void)printf(", %zu not sent: outdated or no longer needed", outcome->withdrawn);
    if (outcome->passed_over)
        (void)printf(", %zu passed over: the person was erased", outcome->passed_over);
    (void)puts("");
    if (wf_mail_cause_of("refused-us", outcome->refusal) == WF_CAUSE_SETTING)
        (void)printf("A setting is missing (%s). Set it and restart, and they will be sent.\n",
                     outcome->refusal);
    else if (outcome->is_refusing)
        (void)printf("The mail server refuses our emails (%s). Check its sending limit, smtp_url, "
                     "its login, and mail_from. They will then be sent automatically.\n",
                     outcome->refusal);
    else
        print_pace(outcome->pace);
}

static int follow(struct ctl *ctl, const struct retry *retry, struct outcome *outcome,
                  struct wf_error *error)
{
    static const struct timespec pause = {.tv_nsec = 300 * 1000 * 1000};
    const time_t until = time(NULL) + TIMEOUT_S;
    size_t last_printed = 0;
    for (;;) {
        if (count_outcomes(ctl, retry, outcome, error) < 0)
            return -1;
        /* The next try of a postponed email, or of a relay that refuses us, is about a minute away or more. */
        bool is_turn_far = wf_number_in(outcome->pace, "waitMs") > TIMEOUT_S * WF_SECOND;
        size_t later = outcome->postponed + (is_turn_far ? outcome->paced : 0);
        if (outcome->underway == later || outcome->is_refusing || time(NULL) >= until)
            return 0;
        size_t settled = outcome->retried - outcome->underway;
        if (!ctl->json && settled >= last_printed + 100) {
            (void)printf("%zu of %zu ...\n", settled, outcome->retried);
            last_printed = settled;
        }
        (void)nanosleep(&pause, NULL);
    }
}

/* ---- which ones ---- */

/* Skips emails that are scheduled for later or are waiting for the program that requested them. */
static json_t *choose(const struct ctl *ctl, const json_t *rows)
{
    json_t *chosen = json_array();
    FOR_EACH_IN (row, rows) {
        const char *state = wf_text_in(row, "state");
        bool can_retry = is_failed_state(state) || strcmp(state, "waiting") == 0 ||
                         strcmp(state, "refused-us") == 0;
        if (can_retry && (!ctl->word_count ||
                          g_strv_contains((const char *const *)ctl->words, wf_text_in(row, "id"))))
            (void)json_array_append(chosen, row);
    }
    return chosen;
}

static int send_again(struct ctl *ctl, const json_t *rows, bool all, struct wf_error *error)
{
    json_auto_t *chosen = choose(ctl, rows), *pace = json_object(), *weeks = json_array();
    struct retry retry = {.rows = chosen, .salt = ctl_random_key()};
    struct outcome outcome = {.pace = pace};
    if (json_array_size(retry.rows) < (size_t)ctl->word_count)
        return wf_fail(
            error, WF_NOT_FOUND,
            "One of these emails was already sent, waits for its turn, or does not exist. "
            "See `endorsectl mails list`. To repeat one that was sent, use --sent ID.");
    if ((all && ask_desk_mails(ctl, true, weeks, error)) ||
        ctl_act_all(ctl, json_array_size(retry.rows), make_retry_act, take_retry_answer, &retry,
                    error) ||
        follow(ctl, &retry, &outcome, error))
        return -1;
    print_outcome(ctl, &outcome);
    ctl_record(ctl, "ops",
               ctl_fill(TEXT_RECORD_MAILS, {"done", wf_number(outcome.sent)},
                        {"total", wf_number(outcome.retried)}),
               NULL, NULL);
    if (json_array_size(weeks) && !ctl->json)
        (void)puts("The emails to exam readers and examinees were also sent again.");
    return outcome.code_count > 0 || outcome.is_refusing ? CTL_NO : CTL_OK;
}

/* Reports a sent letter as bounced, for a bounce that the courier could not read. The letter is
 * then handled like any other that bounced. */
static int repeat_sent(struct ctl *ctl, const char *header, struct wf_error *error)
{
    Endorse__V1__MailReturned payload = ENDORSE__V1__MAIL_RETURNED__INIT;
    struct ctl_answer answer;
    char detail[WF_MAIL_DETAIL];
    header += header[0] == '<';
    g_autofree char *id = g_strndup(header, strcspn(header, "@"));
    json_auto_t *letter = json_pack("{s:s}", "id", id);
    if (!wf_id_is_valid(id) || strcmp(end_of(ctl, letter, error), "sent") != 0) {
        bool is_answered = error->code == WF_OK || error->code == WF_INVALID;
        return is_answered ? ctl_refuse(CTL_NO, TEXT_NONE_SENT) : -1;
    }
    wf_mail_return_encode(&(struct wf_mail_return){.blame = WF_MAIL_BLAME_LATER}, detail);
    payload.detail = detail;
    if (ctl_ask(ctl, WF_MESSAGE_MAIL_RETURNED, ctl_format("courier/effect/%s", id), 0,
                ctl_random_key(), &payload.base, &answer, error) < 0)
        return -1;
    if (!answer.ok)
        return ctl_refuse(CTL_NO, answer.text);
    json_auto_t *rows = json_pack("[{s:s,s:s}]", "id", id, "state", "waiting");
    return send_again(ctl, rows, false, error);
}

int ctl_mails_retry(struct ctl *ctl, struct wf_error *error)
{
    struct mail_filter filter;
    bool all = ctl_flag(ctl, "--all");
    bool is_good = read_filter(ctl, &filter);
    bool has_filter = filter.association || filter.since_ms || filter.only_failed;
    const char *sent = ctl_value(ctl, "--sent");
    /* The emails are chosen in exactly one way: --all, a filter, --sent, or IDs. */
    if (!is_good || all + has_filter + (sent != NULL) + (ctl->word_count > 0) != 1)
        return ctl_usage(ctl);
    if (sent)
        return repeat_sent(ctl, sent, error);
    json_auto_t *rows = json_array();
    return read_mails(ctl, &filter, rows, error) ? -1 : send_again(ctl, rows, all, error);
}
