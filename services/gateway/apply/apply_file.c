/* An application's first page, which shows where it stands and its task list.  "File" here means an application.
 * apply_open_file() asks intake for it and copies the answer into the page's model, and the application's other
 * pages begin with that too.  Intake has already judged each requirement.  This file groups the requirements into
 * the sections of the task list, and gives each section its status, what is missing, and any notice (the applicant's
 * message to the coordinator). */
#include "apply.h"

#include "apply_texts.def"
#include "page_mail.h"

/* The sections of the task list.  `requirements` has a space on both sides of each code, for
 * searching.  A requirement that no section names is listed below the sections. */
static const struct section {
    const char *name, *title, *path, *topic, *requirements;
    bool is_always_shown; /* but see apply_is_short() */
} sections[] = {
    {"details", TEXT_TASK_RESIDENCE, NULL, "", " residence ", false},
    {"membership", TEXT_TASK_MEMBERSHIP, "/message?topic=NOTICE_MEMBERSHIP", "NOTICE_MEMBERSHIP",
     " membership ", false},
    {"education", TEXT_TASK_EDUCATION, "/entries?of=education", "",
     " education education-or-work degree-replaced ", true},
    {"work", TEXT_TASK_WORK, "/entries?of=work", "", " work families rsc-given leadership ", true},
    {"training", TEXT_TASK_TRAINING, "/entries?of=training", "",
     " training training-diversity training-giving-rsc recent-training ", true},
    {"rsc", TEXT_TASK_RSC, "/entries?of=rsc", "NOTICE_SUPERVISION",
     " rsc rsc-about-given rsc-months rsc-providers recent-rsc-provider ", true},
    {"competencies", TEXT_TASK_COMPETENCIES, "/competencies", "", "", true},
    {"documents", TEXT_TASK_DOCUMENTS, "/documents", "NOTICE_TRANSCRIPTS", " transcripts ", true},
    {"raters", TEXT_TASK_RATERS, "/raters", "NOTICE_RATERS",
     " ratings rater-role endorsed-raters new-ratings ", false},
    {"sign", TEXT_TASK_SIGN, "/sign", "", " code-of-ethics agreement no-sanction ", false},
    {"fees", TEXT_TASK_FEES, "/fees", "NOTICE_FEES",
     " registration-fee processing-fee reinstatement-fee ", false},
};

/* ---- opening ---- */

json_t *apply_part(struct visit *visit, json_t *arguments)
{
    struct page *page = visit->page;
    wf_put_text(arguments, "locale", page->web.locale);
    return page_ask(page, WF_MESSAGE_OWN_FILE_ASKED,
                    page_format(page, "intake/application/%s", page->web.params.values[1]),
                    arguments);
}

bool apply_open_file(struct page *page, struct visit *visit)
{
    if (!apply_open(page, visit))
        return false;
    if (!wf_array_find(json_object_get(visit->person, "applications"), "id",
                       page->web.params.values[1])) {
        apply_done(visit, "", TEXT_NOT_YOURS);
        return false;
    }
    json_t *file = page_keep(page, json_deep_copy(apply_part(visit, json_object())));
    if (!file)
        return false;
    json_t *model = visit->model;
    (void)json_object_update(model, file);
    /* After a join, the application still knows the applicant by their earlier ID. */
    apply_act_as(visit, wf_text_in(model, "applicant"));
    visit->url = page_format(page, "%s/applications/%s", visit->home, wf_text_in(model, "id"));
    wf_put_text(model, "url", visit->url);
    wf_put_text(model, "endorsement", apply_category_title(visit, model));
    wf_put_flag(model, "can_edit",
                wf_required_flag(model, "is_draft") && !wf_required_flag(model, "is_portals"));
    return true;
}

bool apply_require_draft(const struct visit *visit)
{
    if (!wf_required_flag(visit->model, "can_edit"))
        apply_done(visit, "", visit->page->web.is_post ? TEXT_NO_DRAFT : NULL);
    return wf_required_flag(visit->model, "can_edit");
}

bool apply_open_draft(struct page *page, struct visit *visit)
{
    return apply_open_file(page, visit) && apply_require_draft(visit);
}

json_t *apply_requirement(const struct visit *visit, const char *code)
{
    return wf_array_find(json_object_get(visit->model, "requirements"), "code", code);
}

/* ---- the task list ---- */

bool apply_is_short(const struct visit *visit)
{
    return wf_flag_in(visit->model, "is_return") && !json_object_get(visit->model, "reasons");
}

static const struct section *section_of(struct page *page, const json_t *requirement)
{
    const char *code = page_format(page, " %s ", wf_text_in(requirement, "code"));
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (strstr(sections[i].requirements, code))
            return &sections[i];
    }
    return NULL;
}

/* Whether a requirement about raters, such as their roles, is left off the task list because the number of ratings
 * ("ratings") is unmet too.  It is still listed if it is with the coordinator, or if enough ratings are coming but
 * will not meet it. */
static bool is_implied_by_rating_count(const struct visit *visit, const json_t *requirement)
{
    const json_t *count = apply_requirement(visit, "ratings");
    return count && requirement != count &&
           strcmp(wf_text_in(requirement, "unit"), "ratings") == 0 && !wf_flag_in(count, "met") &&
           !wf_flag_in(requirement, "is_with_coordinator") &&
           (!wf_flag_in(count, "is_coming") || wf_flag_in(requirement, "is_coming"));
}

/* Sorts the section's open requirements into the row's lists "withheld" (until the association has a material),
 * "checking" (with the coordinator), "coming", and "missing".  Returns how many of its requirements ask for anything.
 * A NULL section takes those that no section names. */
static size_t add_missing(struct visit *visit, const struct section *section, json_t *row)
{
    const json_t *all = json_object_get(visit->model, "requirements");
    json_t *missing = json_array(), *coming = json_array(), *checking = json_array(),
           *withheld = json_array();
    size_t asking = 0;
    FOR_EACH_IN (one, all) {
        if (section_of(visit->page, one) != section)
            continue;
        asking += wf_number_in(one, "needed") > 0;
        if (is_implied_by_rating_count(visit, one))
            continue;
        if (wf_flag_in(one, "is_withheld"))
            (void)json_array_append(withheld, json_object_get(one, "missing"));
        else if (wf_flag_in(one, "is_with_coordinator"))
            (void)json_array_append(checking, json_object_get(one, "missing"));
        else if (wf_flag_in(one, "is_coming"))
            (void)json_array_append(coming, json_object_get(one, "missing"));
        else if (!wf_flag_in(one, "met"))
            (void)json_array_append(missing, json_object_get(one, "missing"));
    }
    if (section && strcmp(section->name, "competencies") == 0 &&
        wf_flag_in(visit->model, "awaits_competencies"))
        wf_append(withheld, json_string(apply_in(visit, TEXT_LACKS_COMPETENCIES)));
    wf_put(row, "withheld", withheld);
    wf_put_flag(row, "is_checking", json_array_size(checking) > 0);
    wf_put(row, "checking", checking);
    wf_put_flag(row, "awaits", json_array_size(coming) > 0);
    wf_put(row, "coming", coming);
    wf_put_flag(row, "lacks", json_array_size(missing) > 0);
    wf_put(row, "missing", missing);
    return asking;
}

/* A payment, a membership, or a transcript that the applicant has reported is missing until the coordinator confirms
 * it, but is no longer theirs to do. */
static void add_notice(struct visit *visit, const struct section *section, json_t *row)
{
    const json_t *advice = json_object_get(visit->model, "advice");
    wf_put_text(row, "topic", section->topic);
    json_t *notice =
        wf_array_find(json_object_get(visit->model, "notices"), "topic", section->topic);
    wf_put(row, "notice", notice ? json_incref(notice) : json_false());
    wf_put_flag(row, "is_reported",
                notice && !wf_flag_in(notice, "answered") &&
                    strstr("fees membership documents", section->name));
    json_t *comment = wf_array_find(advice, "section", section->name);
    wf_put(row, "comment", comment ? json_incref(comment) : json_false());
}

static const char *url_of(const struct visit *visit, const struct section *section)
{
    return section->path ? page_format(visit->page, "%s%s", visit->url, section->path)
                         : page_format(visit->page, "%s/details", visit->home);
}

/* Puts the link to the next task: the nearest section after `current`, wrapping around, that waits for the applicant,
 * or else the page for submitting.  The loop runs from the farthest section to the nearest, so the last match wins.
 * Competencies are never required, so they are offered only on the way down the list. */
static void add_next(struct visit *visit, size_t current)
{
    const char *url = page_format(visit->page, "%s/check", visit->url), *title = TEXT_TASK_SUBMIT;
    for (size_t steps = G_N_ELEMENTS(sections) - 1; steps > 0; steps--) {
        const struct section *one = &sections[(current + steps) % G_N_ELEMENTS(sections)];
        json_auto_t *row = json_object();
        (void)add_missing(visit, one, row);
        add_notice(visit, one, row);
        if ((wf_flag_in(row, "lacks") && !wf_flag_in(row, "is_reported")) ||
            (strcmp(one->name, "competencies") == 0 && one > &sections[current] &&
             !apply_is_short(visit) && !wf_flag_in(visit->model, "lacks_competencies")))
            url = url_of(visit, one), title = one->title;
    }
    wf_put_text(visit->model, "next_url", url);
    wf_put_text(visit->model, "next_title", apply_in(visit, title));
}

const char *apply_section_title(const struct visit *visit, const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (strcmp(sections[i].name, name) == 0)
            return apply_in(visit, sections[i].title);
    }
    return "";
}

void apply_add_section(struct visit *visit, const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(sections); i++) {
        if (strcmp(sections[i].name, name) != 0)
            continue;
        wf_put_flag(visit->model, "is_asked", add_missing(visit, &sections[i], visit->model) > 0);
        add_notice(visit, &sections[i], visit->model);
        wf_put_text(visit->model, "heading", apply_in(visit, sections[i].title));
        wf_put_text(visit->model, "section", name);
        if (wf_required_flag(visit->model, "can_edit"))
            add_next(visit, i);
    }
}

static void add_status(struct visit *visit, size_t asking, json_t *row)
{
    const json_t *notice = json_object_get(row, "notice");
    const char *words = TEXT_TO_DO, *tone = "todo";
    if ((json_is_object(notice) && !wf_flag_in(notice, "answered")) ||
        wf_flag_in(row, "awaits_consent") ||
        (wf_flag_in(row, "is_checking") && !wf_flag_in(row, "lacks") && !wf_flag_in(row, "awaits")))
        words = TEXT_WITH_COORDINATOR, tone = "waits";
    else if (!wf_flag_in(row, "lacks") && json_array_size(json_object_get(row, "withheld")) > 0)
        words = TEXT_WITH_ASSOCIATION, tone = "waits";
    else if (!wf_flag_in(row, "lacks") && wf_flag_in(row, "awaits"))
        words = TEXT_WITH_RATERS, tone = "waits";
    else if (!wf_flag_in(row, "lacks"))
        words = asking ? TEXT_COMPLETE : TEXT_NO_MINIMUM, tone = asking ? "met" : "free";
    wf_put_text(row, "status", apply_in(visit, words));
    wf_put_text(row, "tone", tone);
}

/* Competencies are no requirement, so their row has a count in place of a status, and leads to the first gap. */
static void add_coverage(struct visit *visit, json_t *row)
{
    const json_t *model = visit->model, *gap = json_array_get(json_object_get(model, "gaps"), 0);
    if (wf_flag_in(model, "is_unsure") || !wf_number_in(model, "total"))
        return;
    wf_put_formatted(row, "status", apply_in(visit, TEXT_COVERED),
                     {"covered", wf_number(wf_number_in(model, "covered"))},
                     {"total", wf_number(wf_number_in(model, "total"))});
    wf_put_text(row, "tone", gap ? "todo" : "met");
    wf_put_flag(row, "explains", gap);
    if (gap && !json_is_object(json_object_get(row, "comment")))
        wf_put_text(row, "href",
                    page_format(visit->page, "%s/competencies?area=%s", visit->url,
                                wf_text_in(gap, "area")));
}

void apply_add_tasks(struct visit *visit)
{
    json_t *tasks = json_array(), *others = json_object();
    apply_add_raters(visit);
    wf_put_flag(visit->model, "is_short", apply_is_short(visit));
    if (wf_required_flag(visit->model, "can_edit") && !apply_is_short(visit))
        (void)apply_add_competencies(visit, true);
    for (const struct section *one = sections; one < sections + G_N_ELEMENTS(sections); one++) {
        json_auto_t *row = json_object();
        size_t asking = add_missing(visit, one, row);
        int64_t count = wf_number_in(json_object_get(visit->model, "entered"), one->name);
        add_notice(visit, one, row);
        bool is_used = count > 0 || json_is_object(json_object_get(row, "comment"));
        if (!asking && !wf_flag_in(row, "lacks") &&
            !json_array_size(json_object_get(row, "withheld")) &&
            !(one->is_always_shown && (is_used || !apply_is_short(visit))))
            continue;
        wf_put_flag(row, "awaits_consent",
                    strcmp(one->name, "education") == 0 &&
                        wf_flag_in(visit->model, "needs_consent"));
        add_status(visit, asking, row);
        wf_put_text(row, "title", apply_in(visit, one->title));
        wf_put_text(row, "href", url_of(visit, one));
        wf_put_number(row, "count", count);
        /* Of several transcripts, the applicant may have reported only one. */
        wf_put_flag(row, "is_left_to_coordinator",
                    wf_flag_in(row, "is_reported") &&
                        (strcmp(one->name, "documents") != 0 ||
                         wf_number_in(apply_requirement(visit, "transcripts"), "needed") == 1));
        if (strcmp(one->name, "competencies") == 0)
            add_coverage(visit, row);
        (void)json_array_append(tasks, row);
    }
    (void)add_missing(visit, NULL, others);
    wf_put(visit->model, "tasks", tasks);
    wf_put(visit->model, "others", others);
}

/* ---- the page ---- */

/* Emails the proof of registration.  The idempotency key changes once an hour, so repeated clicks
 * cannot flood the mailbox or the journal. */
static void mail_proof(struct visit *visit)
{
    struct page *page = visit->page;
    if (!apply_act(visit,
                   (struct page_call){.message = WF_MESSAGE_CONFIRMATION_REQUESTED,
                                      .key = page_format(page, "proof-%lld",
                                                         (long long)(page->web.now / WF_HOUR))}))
        return;
    const char *delay = page_mail_letter_delay(page, "registration-confirmation");
    page_done(page, visit->url, page_join(page, apply_in(visit, TEXT_PROOF_SENT), " ", delay));
}

void apply_file(struct page *page)
{
    struct visit visit;
    if (!apply_open_file(page, &visit))
        return;
    json_t *model = visit.model;
    const char *state = wf_required_text(model, "state");
    const json_t *lead = apply_requirement(&visit, "register-lead");
    if (page->web.is_post)
        mail_proof(&visit);
    apply_add_tasks(&visit);
    for (size_t i = 0; wf_required_flag(model, "can_edit") && i < G_N_ELEMENTS(sections); i++) {
        if (strcmp(sections[i].name, page_field(page, "after")) == 0)
            add_next(&visit, i);
    }
    wf_put_text(model, "state_words", apply_state_words(&visit, state));
    wf_put_flag(model, g_strdelimit((char *)page_format(page, "in_%s", state), "-", '_'), true);
    wf_put_flag(model, "is_sent_back", json_object_get(model, "reasons"));
    wf_put(model, "overall",
           json_incref(wf_array_find(json_object_get(model, "advice"), "section", "overall")));
    if (lead && !wf_flag_in(lead, "met"))
        wf_put_text(model, "submitFromOn",
                    apply_iso(&visit, visit.today + (wf_date)(wf_number_in(lead, "needed") -
                                                              wf_number_in(lead, "have"))));
    if (!strstr(page->frame.branding->contact.new_application_url, "{{"))
        wf_put_text(model, "portal_url", page->frame.branding->contact.new_application_url);
    apply_show(&visit, "apply_file.html", TEXT_MY_APPLICATION);
}
