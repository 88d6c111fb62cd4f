/* Writes a request's entry in the Record, the log of what staff did.  A page only describes the entry, with
 * staff_record().  staff_record_begin() stores it before the first act leaves, and staff_record_end() completes it with
 * the result.  A download, or an auditor's look at a page, gets an entry of its own.  In messages, an entry is called a
 * "deed".
 *
 * staff_record() also asks whether staff have changed the same subject since the form was drawn.  If so, the form comes
 * back and says who did what.  See SPEC.md, "The Record". */
#include "staff_visit.h"

#include "staff_texts.def"

enum { CHANGES_SHOWN = 20, WORDS_MAX = 380, REASON_MAX = 1900 };
enum { PEOPLE_IN_ENTRY = 2000 }; /* as in fields.def */

const char *staff_actor_name(struct page *page, const char *actor)
{
    if (wf_is_staff(actor))
        return staff_name(page, wf_staff_account(actor));
    return strchr(actor, '/') ? strchr(actor, '/') + 1 : actor;
}

static void report_changes(struct page *page, const char *about)
{
    json_t *arguments = json_pack("{s:s, s:I, s:i}", "about", about, "afterWall",
                                  (json_int_t)visit_of(page)->drawn + 1, "limit", CHANGES_SHOWN);
    const json_t *rows = json_object_get(
        page_ask(page, WF_MESSAGE_DEEDS_ASKED,
                 page_format(page, "intake/deeds/%s", page->association), arguments),
        "rows");
    bool has_changed = false;
    if (wf_array_find(rows, "id", page->web.form_id))
        return; /* this very form has passed before */
    for (size_t i = json_array_size(rows); i-- > 0;) {
        const json_t *row = json_array_get(rows, i);
        wf_time time = wf_number_in(row, "time");
        if (wf_number_in(row, "state") != RECORD_STATE(DONE))
            continue;
        has_changed = true;
        page_problem(page, NULL,
                     page_format_text(page, TEXT_CHANGED,
                                      {"name", staff_actor_name(page, wf_text_in(row, "actor"))},
                                      {"what", wf_text_in(row, "what")},
                                      {"date", staff_day_of(page, time)},
                                      {"time", staff_clock(page, time)}));
    }
    if (has_changed)
        page_problem(page, NULL, TEXT_CHANGED_NEXT);
}

/* A copy of `text`, cut to `max` bytes and made valid UTF-8, as the Record requires; "" for
 * NULL. */
static const char *cut(struct page *page, const char *text, int max)
{
    return page_own(page, g_utf8_make_valid(page_format(page, "%.*s", max, text ? text : ""), -1));
}

void staff_record(struct page *page, const struct staff_record_entry *logged)
{
    visit_of(page)->run.is_entry_begun = false;
    visit_of(page)->run.logged =
        (struct staff_record_entry){.what = cut(page, logged->what, WORDS_MAX),
                                    .about = cut(page, logged->about, WORDS_MAX),
                                    .reason = cut(page, logged->reason, REASON_MAX),
                                    .undoes = cut(page, logged->undoes, WORDS_MAX),
                                    .people = logged->people,
                                    .association = logged->association};
    /* Report what other staff have changed since the form was drawn, except in these cases.  Reviewers work side by
     * side and must not hear of each other.  An import is judged anew when it is sent.  The exam office does not
     * read the Record. */
    if (logged->about && logged->about[0] && !g_str_has_prefix(logged->about, STAFF_IMPORT) &&
        page->web.is_post && page->role &&
        !(page->role & (STAFF_REVIEWER | STAFF_ADVISOR | STAFF_EXAM_OFFICE)) &&
        !logged->is_independent)
        report_changes(page, logged->about);
}

void staff_record_result(struct page *page, const char *sentence)
{
    visit_of(page)->run.record_result = cut(page, sentence, WORDS_MAX);
}

void staff_record_kept(struct page *page, const char *sentence)
{
    visit_of(page)->run.acts_kept++;
    staff_record_result(page, sentence);
}

static const struct page_answer *enter_at(struct page *page, const char *association,
                                          Endorse__V1__DeedState state, const char *result,
                                          wf_time wall)
{
    const struct staff_record_entry *logged = &visit_of(page)->run.logged;
    Endorse__V1__Deed entry = ENDORSE__V1__DEED__INIT;
    entry.id = page->web.form_id;
    entry.state = state;
    entry.role = page->is_stand_in ? STAFF_STAND_IN : page->role;
    entry.what = logged->what;
    entry.about = logged->about;
    entry.reason = logged->reason;
    entry.undoes = logged->undoes;
    entry.result = result;
    entry.wall_ms = wall;
    /* A reason is erased with any of its people, so a long list of them takes several entries. */
    size_t count = logged->reason[0] ? json_array_size(logged->people) : 0, next = 0;
    g_autofree const char **people = entry.people =
        g_new(const char *, MIN(count, (size_t)PEOPLE_IN_ENTRY));
    const struct page_answer *answer = NULL;
    do {
        unsigned number = (unsigned)state + (unsigned)next;
        if (next > 0) {
            entry.id = page_format(page, "%s-%zu", page->web.form_id, next);
            entry.what = page_format_text(page, TEXT_ENTRY_CONTINUED, {"what", logged->what});
            entry.result = TEXT_ENTRY_CONTINUED_WHY;
        }
        for (entry.n_people = 0; entry.n_people < PEOPLE_IN_ENTRY && next < count; next++)
            people[entry.n_people++] = wf_text_in(json_array_get(logged->people, next), "id");
        const struct page_answer *one = page_side_act(
            page, &(struct page_call){.message = WF_MESSAGE_DEED_ENTERED,
                                      .to = page_format(page, "intake/deeds/%s", association),
                                      .payload = &entry.base,
                                      .number = number});
        answer = !answer || answer->is_ok ? one : answer;
    } while (next < count);
    return answer;
}

static const struct page_answer *enter(struct page *page, Endorse__V1__DeedState state,
                                       const char *result, wf_time wall)
{
    const char *association = visit_of(page)->run.logged.association;
    return enter_at(page, association ? association : page->association, state, result, wall);
}

void staff_record_also(struct page *page, const char *association)
{
    (void)enter_at(page, association, RECORD_STATE(DONE), "", staff_wall(visit_of(page)->server));
}

bool staff_record_begin(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    if (!visit->run.logged.what || !page->web.is_post || visit->run.is_entry_begun)
        return true;
    const struct page_answer *entered =
        enter(page, RECORD_STATE(BEGUN), "", staff_wall(visit->server));
    visit->run.is_entry_begun = entered->is_ok;
    /* Operations must be able to repair whatever keeps the Record from being written. */
    if (entered->is_ok || (entered->has_come && page->role == STAFF_OPERATIONS))
        return true;
    if (entered->has_come)
        page_problem(page, NULL, TEXT_NOT_ENTERED);
    return false;
}

/* "application/N" or "person/N" if the page is one of those. */
static const char *subject_of(struct page *page)
{
    const char *pattern = visit_of(page)->route->pattern;
    if (g_str_has_prefix(pattern, "/A/applications/{}") ||
        g_str_has_prefix(pattern, "/A/reviews/{}"))
        return page_format(page, "application/%s", page->id);
    return g_str_has_prefix(pattern, "/A/people/{}") ? page_format(page, "person/%s", page->id)
                                                     : NULL;
}

/* Records that someone looked at a page.  The page is shown only once that entry is stored. */
static void enter_look(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    if (!visit->run.logged.what)
        staff_record(page,
                     &(struct staff_record_entry){
                         .what = page_format_text(page, TEXT_LOOKED, {"page", page->web.path}),
                         .about = page->web.is_post ? NULL : subject_of(page)});
    const struct page_answer *entered =
        enter(page, RECORD_STATE(NOTED), "", staff_wall(visit->server));
    if (entered->has_come && !entered->is_ok)
        page->web.run.failure = PAGE_UNAVAILABLE;
}

void staff_record_end(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    const struct staff_run *run = &visit->run;
    unsigned acts = page->web.acts_ok + page->web.acts_failed;
    /* A request that only reads gets an entry if it succeeded, and either described an entry or came from an
     * auditor. */
    if (!page->web.is_post || (run->is_download && !acts) ||
        (visit->route && visit->route->method == STAFF_SEARCH)) {
        if (!page->web.run.failure && page->web.run.response.status == 200 &&
            (run->logged.what || page->role == STAFF_AUDITOR))
            enter_look(page);
        return;
    }
    /* Nothing is written if the page described no entry, or sent no act and did not end in a redirect.  If an act
     * went unanswered and none succeeded, the entry keeps the state "begun", since its result is unknown. */
    if (!run->logged.what || (page->web.acts_unsure && !page->web.acts_ok) ||
        (!acts && (page->web.run.failure || !page->web.run.leads_to)))
        return;
    const char *result = run->record_result ? run->record_result : "";
    if (!result[0] && acts > 1 && (page->web.acts_failed || !run->logged.about[0]))
        result = page_format_text(page, TEXT_WENT_THROUGH, {"done", wf_number(page->web.acts_ok)},
                                  {"all", wf_number(acts)});
    if (!visit->record_ended)
        visit->record_ended = staff_wall(visit->server);
    (void)enter(page,
                acts && !page->web.acts_ok && !run->acts_kept ? RECORD_STATE(REFUSED)
                                                              : RECORD_STATE(DONE),
                result, visit->record_ended);
}
