/* The pages about emails that did not leave.  Operations sees them counted by cause, and a coordinator sees the
 * association's own one by one, and gets lines on Today, the home page.  `page->policy` is NULL for operations.
 *
 * Each instance of the courier, the program that sends mail, is asked, and the answers are merged.  The table `causes`
 * turns a state and a reason into words.  Sending again starts a "run" that has the form's ID; the page looks a few
 * times how far it is, and then leads back to the list.  The exam's emails are confidential, so operations sees only
 * their count by week.  A coordinator sees those to examinees. */
#include "ops_mail.h"

#include "ops.h"
#include "people/people.h"
#include "wf_mail_cause.h"
#include "wf_mail_condition.h"

/* The first row that fits counts.  A row without a state, or without a cause, fits any. */
static const struct cause {
    const char *state;
    enum wf_mail_cause cause;
    bool is_ours; /* Operations can repair it. */
    const char *text, *help, *for_coordinator;
} causes[] = {
    {"refused-us", WF_CAUSE_LIMIT, true, TEXT_DAILY_LIMIT, TEXT_DAILY_LIMIT_HELP,
     TEXT_WAITS_FOR_SERVER},
    {"refused-us", WF_CAUSE_SETTING, true, TEXT_SETTING_MISSING, TEXT_SETTING_MISSING_HELP,
     TEXT_WAITS_FOR_SETTING},
    {"refused-us", WF_CAUSE_NONE, true, TEXT_REFUSED_US, TEXT_REFUSED_US_HELP,
     TEXT_WAITS_FOR_SERVER},
    {NULL, WF_CAUSE_BLOCKED, true, TEXT_BLOCKED, TEXT_BLOCKED_HELP, TEXT_BLOCKED},
    {NULL, WF_CAUSE_UNFIT, true, TEXT_UNFIT, TEXT_UNFIT_HELP, TEXT_UNFIT},
    {NULL, WF_CAUSE_NO_TEMPLATE, true, TEXT_UNFIT, TEXT_UNFIT_HELP, TEXT_UNFIT},
    {"waiting", WF_CAUSE_UNREADABLE, true, TEXT_UNREADABLE_PERSON, TEXT_UNREADABLE_PERSON_HELP,
     TEXT_UNREADABLE_PERSON},
    {"waiting", WF_CAUSE_NOT_STARTED, true, TEXT_MAIL_NOT_STARTED, TEXT_UNREADABLE_PERSON_HELP,
     TEXT_MAIL_NOT_STARTED},
    {"waiting", WF_CAUSE_NO_RESULT, true, TEXT_MAIL_INTERRUPTED, TEXT_MAIL_INTERRUPTED_HELP,
     TEXT_MAIL_INTERRUPTED},
    {NULL, WF_CAUSE_NO_RESULT, true, TEXT_MAIL_INTERRUPTED, TEXT_MAIL_INTERRUPTED_OFTEN_HELP,
     TEXT_UNCERTAIN},
    {"waiting", WF_CAUSE_FULL, false, TEXT_MAILBOX_FULL, TEXT_DELAYED_HELP, TEXT_MAILBOX_FULL},
    {NULL, WF_CAUSE_FULL, false, TEXT_MAILBOX_FULL, TEXT_ADDRESS_HELP, TEXT_MAILBOX_FULL},
    {"waiting", WF_CAUSE_NO_ADDRESS, false, TEXT_NO_ADDRESS_YET, TEXT_NO_ADDRESS_YET_HELP,
     TEXT_NO_ADDRESS_YET},
    {NULL, WF_CAUSE_IN_DOUBT, false, TEXT_IN_DOUBT, TEXT_IN_DOUBT_HELP, TEXT_IN_DOUBT},
    {"given-up", WF_CAUSE_NONE, true, TEXT_GIVEN_UP, TEXT_GIVEN_UP_HELP, TEXT_GIVEN_UP},
    {"waiting", WF_CAUSE_NONE, true, TEXT_DELAYED, TEXT_DELAYED_HELP, TEXT_WAITS_FOR_SERVER},
    {"uncertain", WF_CAUSE_NONE, false, TEXT_UNCERTAIN, TEXT_UNCERTAIN_HELP, TEXT_UNCERTAIN},
    {"bounced", WF_CAUSE_NONE, false, TEXT_BOUNCED, TEXT_ADDRESS_HELP, TEXT_BOUNCED},
    {"no-address", WF_CAUSE_NONE, false, TEXT_NO_ADDRESS, TEXT_ADDRESS_HELP, TEXT_NO_ADDRESS},
    {NULL, WF_CAUSE_NONE, true, TEXT_REFUSED_US, TEXT_REFUSED_US_HELP, TEXT_WAITS_FOR_SERVER},
};

static const struct cause *cause_of(const json_t *row)
{
    enum wf_mail_cause cause = wf_mail_cause_of(wf_text_in(row, "state"), wf_text_in(row, "code"));
    const struct cause *each = causes;
    while ((each->state && !staff_is(row, "state", each->state)) ||
           (each->cause && each->cause != cause))
        each++;
    return each;
}

static bool tries_again(const json_t *row)
{
    return staff_is(row, "state", "refused-us") || staff_is(row, "state", "waiting");
}

const struct wf_finding *ops_mail_trouble(const struct wf_health *health)
{
    for (size_t i = 0; i < WF_MAIL_CONDITIONS; i++) {
        if (health->findings[wf_mail_conditions[i]].applies)
            return &health->findings[wf_mail_conditions[i]];
    }
    return NULL;
}

static bool lacks_setting(const struct wf_health *health)
{
    return health->findings[WF_CONDITION_MAIL_SETTING_MISSING].applies;
}

static const char *outage_meaning(const struct wf_health *health)
{
    return lacks_setting(health) ? TEXT_TODAY_MAIL_NOT_SET_UP : TEXT_TODAY_NO_MAIL_MEANS;
}

/* ---- asking the couriers ---- */

static void add_counts(json_t *sums, json_t *counts)
{
    const char *key = NULL;
    const json_t *count = NULL;
    json_object_foreach(counts, key, count) wf_put_more(sums, key, json_integer_value(count));
}

static void merge(json_t *all, const json_t *answer)
{
    json_t *known = json_object_get(all, "causes"), *value = NULL;
    const char *key = NULL;
    json_object_foreach(json_object_get(answer, "causes"), key, value)
    {
        json_t *cause = json_object_get(known, key);
        wf_put_more(all, "count", wf_number_in(value, "count"));
        if (!cause) {
            wf_put(known, key, json_deep_copy(value));
            continue;
        }
        wf_put_more(cause, "count", wf_number_in(value, "count"));
        wf_put_more(cause, "raters", wf_number_in(value, "raters"));
        add_counts(json_object_get(cause, "associations"), json_object_get(value, "associations"));
    }
    add_counts(json_object_get(all, "run"), json_object_get(answer, "run"));
    wf_put_more(all, "paced", wf_number_in(answer, "paced"));
    (void)json_array_extend(json_object_get(all, "letters"), json_object_get(answer, "letters"));
    json_t *refusal = json_object_get(answer, "refusal");
    if (wf_number_in(refusal, "timeMs") > wf_number_in(json_object_get(all, "refusal"), "timeMs"))
        wf_put(all, "refusal", json_incref(refusal));
    (void)json_object_set(all, "now", json_object_get(answer, "now"));
}

/* The answers of all instances as one; NULL while one is missing.  Each further `look` asks anew, a little later. */
static json_t *ask_causes(struct page *page, const char *run, unsigned look)
{
    json_t *all = page_keep(page, json_pack("{s:{},s:{},s:[]}", "causes", "run", "letters"));
    Endorse__V1__MailCauses question = ENDORSE__V1__MAIL_CAUSES__INIT;
    struct page_call call = {.message = WF_MESSAGE_MAIL_CAUSES,
                             .to = "courier",
                             .payload = &question.base,
                             .number = look,
                             .delay = ops_pause_before(look),
                             .timeout = OPS_TIMEOUT_MS,
                             .is_optional = true};
    bool is_whole = true;
    question.association = page->policy ? page->association : "";
    question.run = wf_id_is_valid(run) ? run : "";
    for (; call.instance < page_instances(page, WF_COURIER); call.instance++) {
        const json_t *answer = page_query(page, &call)->json;
        is_whole = is_whole && answer;
        merge(all, answer);
    }
    return is_whole ? all : NULL;
}

static json_t *ask_exam_weeks(struct page *page)
{
    static const Endorse__V1__DeskMails question = ENDORSE__V1__DESK_MAILS__INIT;
    struct page_call call = {.message = WF_MESSAGE_MAIL_DESK,
                             .to = "courier",
                             .payload = &question.base,
                             .timeout = OPS_TIMEOUT_MS,
                             .is_optional = true};
    json_t *counts = page_keep(page, json_object());
    for (; call.instance < page_instances(page, WF_COURIER); call.instance++) {
        const Endorse__V1__DeskMailsTold *answer =
            page_unpack(page_query(page, &call), &endorse__v1__desk_mails_told__descriptor);
        for (size_t i = 0; answer && i < answer->n_weeks; i++)
            wf_put_more(counts, answer->weeks[i]->monday, answer->weeks[i]->count);
    }
    return counts;
}

static const char *format_run(struct page *page, const json_t *run)
{
    if (!wf_number_in(run, "asked"))
        return TEXT_NOTHING_TO_SEND;
    return page_format_text(page, TEXT_MAILS_WENT,
                            {"done", wf_number(wf_number_in(run, "accepted"))},
                            {"total", wf_number(wf_number_in(run, "asked"))},
                            {"failed", ops_unless_zero(page, wf_number_in(run, "failed"))},
                            {"withdrawn", ops_unless_zero(page, wf_number_in(run, "withdrawn"))},
                            {"underway", ops_unless_zero(page, wf_number_in(run, "underway"))},
                            {"left-out", ops_unless_zero(page, wf_number_in(run, "leftOut"))});
}

/* What both lists begin with.  With ?run=, it tells how far that run is by now. */
static json_t *begin_model(struct page *page, const json_t *all)
{
    const json_t *run = json_object_get(all, "run");
    return json_pack("{s:s,s:b,s:b,s:b,s:s,s:s,s:s}", "paced",
                     ops_unless_zero(page, wf_number_in(all, "paced")), "all_accepted",
                     wf_number_in(run, "accepted") == wf_number_in(run, "asked"), "known",
                     all != NULL, "any", wf_number_in(all, "count") > 0, "until",
                     page_format(page, "%lld", (long long)wf_number_in(all, "now")), "progress",
                     json_object_size(run) ? format_run(page, run) : "", "running",
                     wf_number_in(run, "underway") ? page_field(page, "run") : "");
}

/* Adds a warning if email is paused, or else `if_trouble` if none leaves. A paused courier leaves new emails with
 * the programs that wrote them, so its list lacks them. */
static void put_outage(const struct wf_health *health, const char *if_trouble, json_t *model)
{
    if (staff_is(health->queues[WF_QUEUE_EMAIL].halt, "mode", "paused"))
        wf_put_text(model, "outage", TEXT_MAIL_IS_PAUSED);
    else if (ops_mail_trouble(health))
        wf_put_text(model, "outage", if_trouble);
}

/* ---- for operations ---- */

/* Operations learns whose emails wait only by association; its coordinators see the people. */
static void put_associations(const struct page *page, json_t *counts, json_t *row)
{
    const char *id = NULL;
    json_t *count = NULL;
    json_object_foreach(counts, id, count)
    {
        if (wf_policy_association(page->book, id))
            wf_append(staff_list_in(row, "owed_for"),
                      json_pack("{s:s,s:O}", "whose", id, "emails", count));
    }
}

static void add_cause(struct page *page, json_t *found, json_t *model)
{
    const struct cause *cause = cause_of(found);
    json_t *row = ops_add_row(model, "rows");
    (void)json_object_update(row, found);
    wf_put_text(row, "raters", ops_unless_zero(page, wf_number_in(found, "raters")));
    put_associations(page, json_object_get(found, "associations"), row);
    wf_put_text(row, "text", cause->text);
    wf_put_text(row, "help", cause->help);
    wf_put_flag(row, "tries_again", tries_again(found));
    wf_put_flag(row, "is_ours", cause->is_ours);
    wf_put_flag(row, "only_one", staff_is(found, "state", "refused-us"));
    if (cause->is_ours || tries_again(found)) {
        wf_put_flag(model, "several", json_object_get(model, "ours"));
        wf_put_more(model, "ours", wf_number_in(found, "count"));
    }
}

static const char *mail_part(struct page *page, const struct wf_health *health)
{
    json_t *all = wf_health_is_running(health, WF_COURIER)
                      ? ask_causes(page, page_field(page, "run"), 0)
                      : NULL;
    json_auto_t *model = begin_model(page, all);
    const char *key = NULL;
    json_t *found = NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        json_object_foreach(json_object_get(all, "causes"), key, found)
        {
            if (cause_of(found) == &causes[i])
                add_cause(page, found, model);
        }
    }
    put_outage(health,
               lacks_setting(health) ? wf_condition_row(WF_CONDITION_MAIL_SETTING_MISSING)->sentence
                                     : TEXT_OUTAGE_FOR_OPERATIONS,
               model);
    const json_t *refusal = json_object_get(all, "refusal");
    wf_put_text(model, "refusal", wf_text_in(refusal, "words"));
    wf_put_text(model, "refused_at", ops_moment(page, wf_number_in(refusal, "timeMs")));
    if (health->findings[WF_CONDITION_DESK_MAILS_FAILED].applies)
        ops_add_weeks(page, ask_exam_weeks(page), model);
    return page_render(page, "ops_mail.html", model);
}

void ops_mail(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    page_show(page, "ops_part.html", TEXT_MAILS_STUCK,
              json_pack("{s:s,s:b,s:s}", "heading", TEXT_MAILS_STUCK, "offers_test", true, "part",
                        mail_part(page, &health)));
}

/* ---- for a coordinator ---- */

/* Whether Today already reports this letter in a person's own line: it bounced or had no address, and its person is
 * among the `unreachable`. A standing's ID is "<association>~<person>".
 * A letter that is in doubt never counts. */
static bool has_own_line(const json_t *letter, GPtrArray *unreachable)
{
    struct wf_address asker = {0};
    const char *state = wf_text_in(letter, "state");
    (void)wf_address_parse(wf_text_in(letter, "asker"), &asker);
    const char *person = strcmp(asker.kind, "standing") == 0 ? strchr(asker.id, '~') : NULL;
    return person && unreachable && cause_of(letter)->cause != WF_CAUSE_IN_DOUBT &&
           (strcmp(state, "bounced") == 0 || strcmp(state, "no-address") == 0) &&
           g_ptr_array_find_with_equal_func(unreachable, person + 1, g_str_equal, NULL);
}

static void add_letter(struct page *page, const json_t *letter, json_t *model)
{
    struct wf_address asker = {0};
    json_t *row = ops_add_row(model, "rows");
    (void)wf_address_parse(wf_text_in(letter, "asker"), &asker);
    const char *person = strcmp(asker.kind, "standing") == 0 ? strchr(asker.id, '~') : NULL;
    wf_put_flag(row, "to_rater", asker.service == WF_REFERENCE);
    wf_put_flag(row, "tells_result", wf_flag_in(letter, "tells_result"));
    wf_put_text(row, "file",
                asker.service == WF_REFERENCE || strcmp(asker.kind, "application") == 0 ? asker.id
                                                                                        : "");
    wf_put_text(row, "whose", person ? person + 1 : "");
    wf_put_text(row, "whose_name", person ? staff_name(page, person + 1) : "");
    wf_put_text(row, "why", cause_of(letter)->for_coordinator);
    wf_put_text(row, "day", staff_day_of(page, wf_number_in(letter, "since")));
}

/* Says that no email leaves at all.  This comes from the health findings, since the refused email
 * may be another association's and so missing from this list. */
static void add_outage(struct page *page, json_t *model)
{
    struct wf_health health;
    if (page_is_waiting(page))
        return;
    ops_look(page, &health);
    put_outage(&health, page_format(page, "%s %s", TEXT_NO_MAIL_LEAVES, outage_meaning(&health)),
               model);
}

void ops_undelivered(struct page *page)
{
    json_t *all = ask_causes(page, page_field(page, "run"), 0), *model = begin_model(page, all);
    const json_t *letters = json_object_get(all, "letters");
    FOR_EACH_IN (letter, letters)
        add_letter(page, letter, model);
    wf_put_text(
        model, "more",
        ops_unless_zero(page, wf_number_in(all, "count") - (int64_t)json_array_size(letters)));
    add_outage(page, model);
    page_show(page, "ops_undelivered.html", TEXT_UNDELIVERED, model);
}

static void add_failed_line(struct page *page, struct staff_todo todo)
{
    json_t *all = ask_causes(page, "", 0), *found = json_object_get(all, "causes"), *cause = NULL;
    const char *key = NULL;
    int64_t count = 0;
    todo.since = page->web.now;
    json_object_foreach(found, key, cause)
    {
        if (tries_again(cause))
            continue;
        count += wf_number_in(cause, "count");
        todo.since = MIN(todo.since, wf_number_in(cause, "since"));
    }
    if (!count)
        return;
    g_autoptr(GPtrArray) unreachable = people_list(page, "unreachable");
    FOR_EACH_IN (letter, json_object_get(all, "letters"))
        count -= has_own_line(letter, unreachable);
    todo.key = page_format(page, "undelivered/%lld", (long long)count);
    todo.title = page_format_text(page, TEXT_TODAY_FAILED,
                                  {"emails", wf_counted(count, TEXT_ONE_EMAIL, TEXT_EMAILS)});
    todo.detail = TEXT_TODAY_FAILED_MEANS;
    if (count)
        staff_todo(page, &todo);
}

void ops_mail_today(struct page *page, const struct wf_health *health)
{
    struct staff_todo todo = {.key = "mail-server",
                              .title = TEXT_TODAY_NO_MAIL,
                              .detail = outage_meaning(health),
                              .url = staff_url(page, "/undelivered"),
                              .button = TEXT_SEE_EMAILS};
    const struct wf_finding *trouble = ops_mail_trouble(health);
    /* The condition for an examinee's email is reported only by the hour, so the courier is asked without it. */
    if (wf_health_is_running(health, WF_COURIER) ||
        health->findings[WF_CONDITION_MAILS_FAILED].applies ||
        health->findings[WF_CONDITION_MAILS_MISADDRESSED].applies)
        add_failed_line(page, todo);
    if (trouble) {
        todo.is_outage = true;
        todo.since = trouble->since +
                     wf_number_in(wf_health_live_row(health, WF_COURIER, 0), "clock_offset_ms");
        staff_todo(page, &todo);
    }
}

/* ---- sending again ---- */

static bool send_to_couriers(struct page *page, enum wf_message message,
                             const ProtobufCMessage *payload)
{
    bool is_ok = true;
    for (unsigned i = 0; i < page_instances(page, WF_COURIER); i++)
        is_ok &= page_act(page, &(struct page_call){.message = message,
                                                    .to = "courier",
                                                    .instance = i,
                                                    .number = i,
                                                    .payload = payload})
                     ->is_ok;
    return is_ok;
}

/* Sends the email with this ID again, or with "" those that the form's fields select. */
static bool send_chosen(struct page *page, const char *id)
{
    Endorse__V1__MailResend resend = ENDORSE__V1__MAIL_RESEND__INIT;
    resend.run = page->web.form_id;
    resend.state = page_field(page, "state");
    resend.code = page_field(page, "code");
    resend.id = id;
    resend.until_ms = *id ? page->web.now : g_ascii_strtoll(page_field(page, "until"), NULL, 10);
    resend.only_one = *page_field(page, "only_one") != '\0';
    resend.actor = page_format(page, STAFF_ACTOR "%s/%s", page->association, page->account);
    resend.association = page->policy ? page->association : "";
    return send_to_couriers(page, WF_MESSAGE_MAIL_RESEND, &resend.base);
}

static bool send_exam(struct page *page)
{
    Endorse__V1__DeskMails again = ENDORSE__V1__DESK_MAILS__INIT;
    again.retry = true;
    return send_to_couriers(page, WF_MESSAGE_MAIL_DESK, &again.base);
}

static void await_run(struct page *page)
{
    const json_t *run = NULL;
    unsigned look = 0;
    do {
        run = json_object_get(ask_causes(page, page->web.form_id, ++look), "run");
    } while (wf_number_in(run, "underway") && look < OPS_LOOKS);
    if (run)
        staff_record_result(page, format_run(page, run));
}

bool ops_mail_retry(struct page *page, const char *id)
{
    if (!send_chosen(page, id))
        return false;
    await_run(page);
    return true;
}

static void follow(struct page *page)
{
    await_run(page);
    page_done(
        page,
        staff_url(page, "%s?run=%s", page->policy ? "/undelivered" : "/mail", page->web.form_id),
        NULL);
}

void ops_mail_resend(struct page *page)
{
    bool is_exam = !page->policy && *page_field(page, "exam");
    staff_record(page, &(struct staff_record_entry){.what = TEXT_DID_RESEND});
    bool is_sent = is_exam ? send_exam(page) : send_chosen(page, "");
    if (page_is_waiting(page))
        return;
    if (is_sent && is_exam)
        page_done(page, staff_url(page, "/mail"), TEXT_EXAM_MAILS_SENT);
    else if (is_sent)
        follow(page);
    else if (page->policy)
        ops_undelivered(page);
    else
        ops_mail(page);
}
