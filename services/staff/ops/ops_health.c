/* Health, the home page of operations.  It groups the conditions that `endorsectl status` shows under plain questions
 * about programs, email, backups, and so on.  Eight questions are always shown, and four only when something is wrong.
 *
 * A question is answered by those of its conditions that hold.  If none does, its `fact` function says what is known
 * instead, such as the age of the last backup.  Each question gets a verdict, and the worst come first.
 *
 * Health must stay short on a bad night.  So it has no tables and no acts, and links to the pages that have them. */
#include "ops.h"
#include "restores/restores_ops.h"

enum { FEW_EMAILS = 3 };
enum verdict { FINE, UNKNOWN, WATCH, TROUBLE, VERDICTS };
static const wf_time late_after = 5 * WF_MINUTE;
/* Last night's copy of the backups is good enough while tonight's is under way. */
static const wf_time copy_lag_max = 36 * WF_HOUR;

/* What can be said when no condition holds; a NULL sentence means that nothing is known. */
struct fact {
    const char *sentence;
    enum verdict verdict;
};
typedef struct fact fact_f(struct page *page, const struct wf_health *health);

/* ---- facts ---- */

static bool are_all_running(const struct wf_health *health)
{
    for (unsigned service = 0; service < WF_GATEWAY; service++) {
        if (!wf_health_is_running(health, (enum wf_service)service))
            return false;
    }
    return true;
}

static struct fact courier_fact(const struct wf_health *health, const char *if_fine)
{
    if (health->programs[WF_COURIER].halt)
        return (struct fact){TEXT_ITS_QUEUE_STANDS, WATCH};
    return (struct fact){wf_health_is_running(health, WF_COURIER) ? if_fine : NULL, FINE};
}

static struct fact mail_fact(struct page *page, const struct wf_health *health)
{
    const json_t *courier = wf_health_live_row(health, WF_COURIER, 0);
    if (wf_flag_in(courier, "holds_mail"))
        return (struct fact){
            page_format_text(page, TEXT_MAIL_HELD,
                             {"settings", wf_text_in(courier, "missing_settings")}),
            WATCH};
    return courier_fact(health,
                        wf_flag_in(courier, "keeps_mail") ? TEXT_MAIL_KEPT : TEXT_MAIL_FINE);
}

static struct fact dead_fact(struct page *page, const struct wf_health *health)
{
    (void)page;
    return (struct fact){are_all_running(health) ? TEXT_DEAD_FINE : NULL, FINE};
}

static struct fact portals_fact(struct page *page, const struct wf_health *health)
{
    (void)page;
    return courier_fact(health, wf_health_is_running(health, WF_INTAKE) ? TEXT_PORTALS_FINE : NULL);
}

static struct fact storage_fact(struct page *page, const struct wf_health *health)
{
    const json_t *store = json_object_get(wf_health_live_row(health, WF_AUDIT, 0), "store");
    int64_t used = wf_number_in(store, "used"), max = wf_number_in(store, "most");
    if (!max)
        return (struct fact){0};
    int64_t memory = 100 * used / max, disk = health->disk_used_percent;
    return (struct fact){page_format_text(page, disk > memory ? TEXT_DISK_FINE : TEXT_MEMORY_FINE,
                                          {"percent", wf_number(MAX(memory, disk) + 1)}),
                         FINE};
}

/* A recipient's full mailbox is retried for days, and operations can do nothing about it. */
static bool are_few_emails(const struct wf_health *health, enum wf_queue queue)
{
    const struct wf_queue_health *its = &health->queues[queue];
    return queue == WF_QUEUE_EMAIL && !its->ready && its->retry <= FEW_EMAILS &&
           !ops_mail_trouble(health);
}

/* A sentence for each queue that is late; "" if none is. */
static const char *late_work(struct page *page, const struct wf_health *health)
{
    const char *all = "";
    FOR_EACH_QUEUE (queue) {
        wf_time oldest = health->queues[queue].oldest_owed;
        if (oldest >= late_after && !are_few_emails(health, queue))
            all = page_format(page, "%s%s%s", all, *all ? " " : "",
                              page_format_text(page, TEXT_WORK_LATE,
                                               {"queue", wf_queue_row(queue)->name},
                                               {"age", wf_age_words(oldest)}));
    }
    return all;
}

static struct fact work_fact(struct page *page, const struct wf_health *health)
{
    const struct wf_queue_health *email = &health->queues[WF_QUEUE_EMAIL];
    const char *fine =
        email->oldest < late_after
            ? TEXT_WORK_FINE
            : page_format_text(page, TEXT_WORK_FEW_EMAILS,
                               {"emails", wf_counted(email->retry, TEXT_ONE_EMAIL, TEXT_EMAILS)});
    FOR_EACH_QUEUE (queue)
        fine = health->queues[queue].given_up ? TEXT_WORK_BUT_GIVEN_UP : fine;
    return (struct fact){are_all_running(health) ? fine : NULL, FINE};
}

static struct fact programs_fact(struct page *page, const struct wf_health *health)
{
    size_t count = json_array_size(health->rows);
    wf_time started = 0;
    if (health->starting[0])
        return (struct fact){page_format_text(page, TEXT_STARTING, {"programs", health->starting}),
                             WATCH};
    for (size_t i = 0; i < count; i++)
        started = MAX(started, wf_number_in(json_array_get(health->rows, i), "started"));
    return (struct fact){page_format_text(page, TEXT_PROGRAMS_FINE, {"count", wf_number(count)},
                                          {"age", wf_age_words(health->now - started)}),
                         FINE};
}

static struct fact backup_fact(struct page *page, const struct wf_health *health)
{
    const json_t *backup = json_object_get(wf_health_live_row(health, WF_AUDIT, 0), "backup");
    wf_time saved = wf_number_in(backup, "saved_ms"), checked = wf_number_in(backup, "checked_ms");
    if (!wf_health_live_row(health, WF_AUDIT, 0))
        return (struct fact){0};
    if (!saved)
        return (struct fact){TEXT_NO_BACKUP_KNOWN, UNKNOWN};
    const char *here = page_format_text(page, checked ? TEXT_BACKUP_CHECKED : TEXT_BACKUP_UNCHECKED,
                                        {"saved", wf_age_words(health->now - saved)},
                                        {"checked", wf_age_words(health->now - checked)});
    wf_time copied = wf_number_in(backup, "copied_ms");
    const char *elsewhere = copied ? page_format_text(page, TEXT_BACKUP_COPIED,
                                                      {"age", wf_age_words(health->now - copied)})
                                   : TEXT_BACKUP_NOT_COPIED;
    return (struct fact){page_format(page, "%s %s", here, elsewhere),
                         saved - copied < copy_lag_max ? FINE : UNKNOWN};
}

static struct fact audit_fact(struct page *page, const struct wf_health *health)
{
    const json_t *audit = json_object_get(wf_health_live_row(health, WF_AUDIT, 0), "audit");
    (void)page;
    if (staff_is(audit, "files", "gaps"))
        return (struct fact){TEXT_AUDIT_GAPS, WATCH};
    return (struct fact){staff_is(audit, "state", "following") && staff_is(audit, "files", "whole")
                             ? TEXT_AUDIT_FINE
                             : NULL,
                         FINE};
}

/* ---- questions ---- */

/* A condition belongs to the first question that has the beginning of its id.  tests/lint/rows.py sees that each has one. */
static const struct question {
    const char *text;
    const char *conditions[16];
    fact_f *fact;              /* NULL: shown only while a condition holds */
    const char *path, *button; /* NULL: no page shows more or can help */
} questions[] = {
    {TEXT_ASK_PROGRAMS,
     {"program-", "stopped", "store-away"},
     programs_fact,
     "/history",
     TEXT_SHOW_HISTORY},
    {TEXT_ASK_MAIL,
     {"mail", "desk-mails", "bounces-", "rehearsal"},
     mail_fact,
     "/mail",
     TEXT_FIX_MAIL},
    {TEXT_ASK_DEAD, {"parked"}, dead_fact, "/dead", TEXT_FIX_DEAD},
    {TEXT_ASK_PORTALS, {"webhook-", "portal-silent"}, portals_fact, "/portals", TEXT_SHOW_PORTALS},
    {TEXT_ASK_STORAGE,
     {"disk-", "store-", "portal-share", "record-lost", "contact-damaged"},
     storage_fact,
     "/history",
     TEXT_SHOW_HISTORY},
    {TEXT_ASK_BACKUP, {"backup"}, backup_fact, "/history", TEXT_SHOW_HISTORY},
    {TEXT_ASK_AUDIT, {"audit-"}, audit_fact, "/history", TEXT_SHOW_HISTORY},
    {TEXT_ASK_FILES,
     {"files-", "folder-", "secrets-", "active-damaged"},
     NULL,
     "/history",
     TEXT_SHOW_HISTORY},
    {TEXT_ASK_PAGES, {"page-"}, NULL, NULL, NULL},
    {TEXT_ASK_LINKS, {"public-url-"}, NULL, NULL, NULL},
    {TEXT_ASK_CARDS, {"stripe-"}, NULL, "/history", TEXT_SHOW_HISTORY},
    {TEXT_ASK_MACHINES,
     {"copies-", "copy-", "agent-", "two-machines", "chain-"},
     NULL,
     "/history",
     TEXT_SHOW_HISTORY},
    {TEXT_ASK_WORK,
     {"clock-", "events-", "rules-", "paused", "raters-", "reviewer-", "exam-", "people-",
      "namesake-", "limit-", "paper-", "only-doubts-", "desk-", ""},
     work_fact,
     "/queues",
     TEXT_SHOW_QUEUES},
};

static const struct question *question_of(const char *id)
{
    for (const struct question *question = questions;; question++) {
        for (const char *const *beginning = question->conditions; *beginning; beginning++) {
            if (g_str_has_prefix(id, *beginning))
                return question;
        }
    }
}

static void add_line(json_t *item, const char *sentence, const char *detail, const char *help)
{
    json_t *line = ops_add_row(item, "lines");
    wf_put_text(line, "sentence", sentence);
    wf_put_text(line, "detail", detail);
    wf_put(line, "help", ops_with_code(help));
}

static void add_finding(struct page *page, const struct wf_health *health,
                        enum wf_condition condition, json_t *item)
{
    /* These conditions have a button in the workspace, so this advice replaces the command that the
     * table of conditions recommends. */
    static const char *const helps[WF_CONDITION_COUNT] = {
        [WF_CONDITION_MAILS_FAILED] = TEXT_HELP_MAILS,
        [WF_CONDITION_DESK_MAILS_FAILED] = TEXT_HELP_MAILS,
        [WF_CONDITION_WEBHOOK_GIVEN_UP] = TEXT_HELP_WEBHOOK,
        [WF_CONDITION_WEBHOOK_DEAD] = TEXT_HELP_WEBHOOK,
        [WF_CONDITION_PAUSED] = TEXT_HELP_PAUSED};
    const struct wf_condition_row *row = wf_condition_row(condition);
    const struct wf_finding *finding = &health->findings[condition];
    /* The finding's count and time include the exam's confidential dead letters, so the line is
     * made from the visible ones. */
    if (condition == WF_CONDITION_PARKED) {
        add_line(item, ops_dead_summary(page, ops_dead_letters(page, health, "")), "",
                 TEXT_HELP_DEAD);
        return;
    }
    if (condition == WF_CONDITION_MAILS_FAILED) {
        add_line(
            item,
            page_format_text(page, TEXT_MAILS_FAILED,
                             {"emails", wf_counted(finding->count, TEXT_ONE_EMAIL, TEXT_EMAILS)}),
            "", helps[condition]);
        return;
    }
    /* Only trouble shows when it began.  For a lesser condition, such as a waiting paper or a
     * reader's email, the time could reveal whom it concerns. */
    const char *age =
        row->is_trouble && finding->since ? wf_age_words(health->now - finding->since) : "";
    const char *sentence =
        page_format(page, "%s %s", row->sentence, page_format_text(page, TEXT_BEGAN, {"age", age}));
    add_line(item, sentence, condition == WF_CONDITION_PAUSED ? "" : finding->detail,
             helps[condition] ? helps[condition] : row->remedy);
}

static enum verdict answer(struct page *page, const struct wf_health *health,
                           const struct question *question, json_t *item)
{
    enum verdict verdict = FINE;
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        enum wf_condition condition = (enum wf_condition)i;
        const struct wf_condition_row *row = wf_condition_row(condition);
        if (!health->findings[condition].applies || health->findings[condition].is_repeat ||
            row->is_note || question_of(row->id) != question)
            continue;
        add_finding(page, health, condition, item);
        verdict = row->is_trouble || verdict == TROUBLE ? TROUBLE : WATCH;
    }
    /* No condition reports late work, and another line under its question must not hide it. */
    const char *late = question->fact == work_fact ? late_work(page, health) : "";
    if (*late) {
        add_line(item, late, "", TEXT_HELP_LATE);
        verdict = MAX(verdict, WATCH);
    }
    if (verdict != FINE || !question->fact)
        return verdict;
    struct fact fact = question->fact(page, health);
    verdict = fact.sentence ? fact.verdict : UNKNOWN;
    wf_put_flag(item, "is_unchecked", !fact.sentence);
    add_line(item, fact.sentence, "", question->fact == backup_fact ? TEXT_HELP_BACKUP : "");
    return verdict;
}

static void add_notes(const struct wf_health *health, json_t *model)
{
    for (unsigned i = 0; i < WF_CONDITION_COUNT; i++) {
        const struct wf_condition_row *row = wf_condition_row((enum wf_condition)i);
        if (row->is_note && health->findings[i].applies)
            wf_put_text(ops_add_row(model, "notes"), "sentence", row->sentence);
    }
}

static const char *summary(struct page *page, json_t *const items[static VERDICTS])
{
    static const char *const nouns[VERDICTS][2] = {[TROUBLE] = {TEXT_ONE_TROUBLE, TEXT_TROUBLES},
                                                   [WATCH] = {TEXT_ONE_WATCH, TEXT_WATCHES},
                                                   [UNKNOWN] = {TEXT_ONE_UNKNOWN, TEXT_UNKNOWNS}};
    const char *parts[VERDICTS] = {0};
    struct wf_buffer list = {0};
    size_t count = 0;
    for (int verdict = TROUBLE; verdict > FINE; verdict--) {
        size_t found = json_array_size(items[verdict]);
        if (found)
            parts[count++] =
                page_format(page, "%s", wf_counted(found, nouns[verdict][0], nouns[verdict][1]));
    }
    wf_format_list(&list, parts, count);
    const char *sentence =
        count ? page_format_text(page, TEXT_FOUND, {"list", wf_buffer_string(&list)})
              : TEXT_ALL_FINE;
    wf_buffer_fini(&list);
    return sentence;
}

static json_t *questions_model(struct page *page, const struct wf_health *health)
{
    static const char *const tags[VERDICTS] = {"ok", "none", "watch", "bad"};
    static const char *const words[VERDICTS] = {"", TEXT_UNKNOWN, TEXT_WATCH, TEXT_TROUBLE};
    json_t *items[VERDICTS], *open = json_array(), *unchecked = json_array();
    for (int verdict = 0; verdict < VERDICTS; verdict++)
        items[verdict] = page_keep(page, json_array());
    for (size_t i = 0; i < G_N_ELEMENTS(questions); i++) {
        json_auto_t *item = json_pack("{s:s}", "question", questions[i].text);
        enum verdict verdict = answer(page, health, &questions[i], item);
        wf_put_text(item, "tag", tags[verdict]);
        wf_put_text(item, "verdict", words[verdict]);
        wf_put_text(item, "path", verdict == UNKNOWN ? "" : questions[i].path);
        wf_put_text(item, "button", questions[i].button);
        if (verdict != FINE || questions[i].fact)
            (void)json_array_append(items[verdict], item);
    }
    /* One silent program leaves many questions unchecked, so they share a line. */
    for (int verdict = TROUBLE; verdict > FINE; verdict--) {
        FOR_EACH_IN (item, items[verdict])
            (void)json_array_append(wf_flag_in(item, "is_unchecked") ? unchecked : open, item);
    }
    return json_pack("{s:s,s:b,s:o,s:o,s:O}", "summary", summary(page, items), "all_fine",
                     !json_array_size(open) && !json_array_size(unchecked), "open", open,
                     "unchecked", unchecked, "fine", items[FINE]);
}

void ops_health(struct page *page)
{
    struct wf_health health;
    ops_look(page, &health);
    json_t *model = questions_model(page, &health);
    add_notes(&health, model);
    if (wf_health_is_running(&health, WF_INTAKE))
        restores_add_since(page, health.now - RESTORES_RECENT, model);
    wf_put_text(model, "checked", ops_moment(page, health.now));
    wf_put_text(model, "not_checked", TEXT_NOT_CHECKED);
    wf_put_text(model, "recent", ops_history_summary(page, health.now));
    page_show(page, "ops_health.html", TEXT_HEALTH, model);
}
