/* A visit is one request to the workspace, from its arrival to its answer.  The page kit runs its page function again
 * whenever answers have come, and calls the hooks of staff_style (page_site.h) around each run.  They reset the run's
 * state, fetch the names that the page wanted, write the entry in the Record, and tell owners who is asking. */
#include "staff_visit.h"

#include "staff_assets.h"
#include "wf_wipe.h"

struct staff_visit *staff_visit_create(struct staff_server *server, page_f *serve)
{
    struct page *page = page_create(&server->site, serve);
    struct staff_visit *visit = visit_of(page);
    visit->server = server;
    visit->drawn = page->web.began;
    visit->names = json_object();
    visit->name_answers = g_ptr_array_new();
    page->intake = server->intake;
    page->association = visit->association;
    page->id = page->web.params.values[0];
    page->second_id = page->web.params.values[1];
    /* A token is bound to the account and not to the session, so a form outlives a new sign-in. */
    page->account = page->web.owner = visit->account;
    return visit;
}

static void release(struct page *page)
{
    g_free(visit_of(page)->download.name);
    g_free(visit_of(page)->download.type);
    wf_buffer_wipe(&visit_of(page)->download.bytes);
    json_decref(visit_of(page)->names);
    g_ptr_array_unref(visit_of(page)->name_answers);
}

/* The policies may have been reloaded since the last run. */
static void begin_run(struct page *page)
{
    struct staff_visit *visit = visit_of(page);
    visit->run = (struct staff_run){.alarms = page_keep(page, json_array()),
                                    .todos = page_keep(page, json_array()),
                                    .besides = page_keep(page, json_array()),
                                    .wanted_names = page_keep(page, json_object())};
    staff_take_names(page);
    page->book = visit->server->book;
    page->policy = wf_policy_association(page->book, page->association);
    page->locale = page->policy ? page->policy->locale : "en-US";
    page->today = staff_date_of(page, page->web.now);
    page->role = 0;
    page->is_stand_in = false;
    page->person = "";
    page->me = NULL;
}

static void end_run(struct page *page)
{
    staff_ask_names(page);
    if (!page_is_waiting(page))
        staff_record_end(page);
}

static void before_answer(struct page *page)
{
    struct page_base *web = &page->web;
    if (web->run.leads_to && web->is_post && web->acts_ok && !web->acts_unsure)
        staff_remember(visit_of(page)->server->sent_forms, web->form_id,
                       json_string(web->run.leads_to));
    http_field(&web->run.response, "Cache-Control", "no-store");
}

static const char *actor(struct page *page)
{
    return page_format(page, STAFF_ACTOR "%s/%s", page->association, page->account);
}

static void sign(const struct page *page, Endorse__V1__StaffQuestion *question)
{
    question->association = page->association;
    question->account = page->account;
    question->person = page->person;
    question->role = page->role;
}

static void add_name(struct page *page, json_t *model, const char *name)
{
    const struct staff_visit *visit = visit_of(page);
    /* A form of several steps is as old as its first, until the person has been told what changed. */
    wf_time drawn =
        visit->run.logged.what ? MAX(page->web.began, visit->record_ended) : visit->drawn;
    if (strcmp(name, "form") == 0)
        wf_put_text(model, name, page_hidden(page, PAGE_TOKEN_FIELD, page_token(page, drawn)));
    else if (strcmp(name, "reason_field") == 0)
        wf_put_text(model, name, page_render(page, "reason_field.html", NULL));
    else if (strcmp(name, "base") == 0)
        wf_put_text(model, name, staff_url(page, "%s", ""));
    else if (strcmp(name, "can_act") == 0)
        wf_put_flag(model, name, page->role != STAFF_AUDITOR);
}

const struct page_style staff_style = {.size = sizeof(struct staff_visit),
                                       .assets = staff_assets,
                                       .show_failure = staff_show_failure,
                                       .begin_run = begin_run,
                                       .end_run = end_run,
                                       .may_act = staff_record_begin,
                                       .before_answer = before_answer,
                                       .release = release,
                                       .frame = staff_frame,
                                       .add_name = add_name,
                                       .actor = actor,
                                       .sign = sign,
                                       .cookie_prefix = "endorse-staff-",
                                       .cookie_path = "/staff",
                                       .restores_choices = true,
                                       .retries = true};
