/* A restore from a backup loses the work that was done after that backup.  Intake keeps a notice of each restore, whose
 * time is its ID.  Here it becomes a line on Today, the home page, and a page that lists the lost acts, so that staff
 * can do them again.  Each role marks the notice as settled for itself. */
#include "restores_ops.h"
#include "staff_subject.h"
#include "wf_config.h"

#include "lost_texts.def"

static const char *address(struct page *page)
{
    return page_format(page, "intake/restores/%s", page->association);
}

static const json_t *ask_notices(struct page *page)
{
    return json_object_get(page_ask(page, WF_MESSAGE_RESTORES_ASKED, address(page), NULL), "rows");
}

static const char *id_of(struct page *page, const json_t *notice)
{
    return page_format(page, "%lld", (long long)wf_number_in(notice, "at"));
}

/* NULL: not yet, or there is none. */
static json_t *open_notice(struct page *page)
{
    const json_t *notices = ask_notices(page);
    json_t *notice = FIRST_IN(one, notices, strcmp(id_of(page, one), page->id) == 0);
    if (!notice)
        page_not_found(page);
    return notice;
}

/* An auditor sees how far the coordinators are. */
static unsigned role_of(const struct page *page)
{
    if (page->is_stand_in)
        return STAFF_STAND_IN;
    return page->role == STAFF_AUDITOR ? STAFF_COORDINATOR : page->role;
}

static const char *moment(struct page *page, wf_time time)
{
    return page_format(page, "%s, %s", staff_day_of(page, time), staff_clock(page, time));
}

static void today(struct page *page)
{
    const json_t *notices = ask_notices(page);
    FOR_EACH_IN (notice, notices) {
        if (wf_number_in(notice, "settled") & role_of(page))
            continue;
        staff_todo(page,
                   &(struct staff_todo){.key = "restore",
                                        .title = TEXT_LINE,
                                        .detail = page_format_text(
                                            page, TEXT_LINE_DETAIL,
                                            {"since", moment(page, wf_number_in(notice, "since"))}),
                                        .url = staff_url(page, "/restores/%s", id_of(page, notice)),
                                        .button = TEXT_SEE,
                                        .since = wf_number_in(notice, "at"),
                                        .has_ended = true});
    }
}

static const char *who_did(struct page *page, const char *actor)
{
    if (strcmp(actor, "self") == 0)
        return TEXT_THE_PERSON;
    if (strcmp(actor, "rater") == 0)
        return TEXT_A_RATER;
    if (strcmp(actor, "restore") == 0)
        return TEXT_THE_RESTORE;
    const char *name = staff_actor_name(page, actor);
    return name[0] ? name : TEXT_SOMEONE;
}

static json_t *row_of(struct page *page, json_t *act)
{
    json_t *row = json_copy(act);
    unsigned role = (unsigned)wf_number_in(act, "role");
    wf_put_text(row, "when", moment(page, wf_number_in(act, "time")));
    wf_put_text(row, "who", who_did(page, wf_text_in(act, "actor")));
    wf_put_text(row, "role",
                role || g_str_has_prefix(wf_text_in(act, "actor"), "operator/")
                    ? staff_role_name(role)
                    : "");
    log_add_subject(page, row, act);
    if (wf_flag_in(act, "isMissing"))
        wf_put_text(row, "url", "");
    return row;
}

static void add_list(struct page *page, json_t *model)
{
    const json_t *acts = staff_ask_rows(page, WF_MESSAGE_RESTORES_ASKED, address(page),
                                        json_pack("{s:O}", "at", json_object_get(model, "at")));
    size_t offset = staff_offset(page), count = json_array_size(acts);
    json_t *rows = staff_put_list(model, "rows");
    for (size_t i = offset; i < MIN(count, offset + staff_page_rows(page)); i++)
        wf_append(rows, row_of(page, json_array_get(acts, i)));
    wf_put_flag(model, "has_rows", count > 0);
    wf_put_text(model, "pages", staff_pages(page, count));
}

/* The latest restore holds up a sanction's letters until a coordinator has seen its list.  If the store fails now, they
 * wait for the next visit. */
static void note_seen(struct page *page, const json_t *notice)
{
    bool is_latest = wf_number_in(notice, "at") >=
                     wf_config_number(wf_worker_config(page->web.worker), "restored_ms");
    if (is_latest && page->role == STAFF_COORDINATOR && !page->is_stand_in &&
        !page_is_waiting(page))
        wf_worker_note_seen(page->web.worker, page->association);
}

static void show_restore(struct page *page)
{
    json_t *model = json_copy(open_notice(page));
    if (!model)
        return;
    wf_put_text(model, "id", page->id);
    wf_put_text(model, "from", moment(page, wf_number_in(model, "since")));
    wf_put_text(model, "until", moment(page, wf_number_in(model, "at")));
    wf_put_flag(model, "is_done", wf_number_in(model, "settled") & role_of(page));
    wf_put_flag(model, "is_ops", staff_is_at_ops(page));
    struct page_call cards = {
        .message = WF_MESSAGE_CARDS_OFFERED, .to = "courier", .is_optional = true};
    wf_put_flag(model, "takes_cards", wf_flag_in(page_query(page, &cards)->json, "isOffered"));
    wf_put_flag(model, "has_exams", staff_roles_here(page) & STAFF_EXAM_OFFICE);
    wf_put_flag(model, "is_office", page->role & STAFF_EXAM_OFFICE);
    if (!(page->role & STAFF_EXAM_OFFICE))
        add_list(page, model);
    if (staff_is_at_ops(page))
        restores_add_others(page, model);
    note_seen(page, model);
    page_show(page, "restore.html", TEXT_TITLE, model);
}

static void settle(struct page *page)
{
    Endorse__V1__RestoreSettled act = ENDORSE__V1__RESTORE_SETTLED__INIT;
    const json_t *notice = open_notice(page);
    if (!notice)
        return;
    note_seen(page, notice);
    act.restored_ms = wf_number_in(notice, "at");
    act.role = role_of(page);
    act.is_undone = g_str_has_suffix(page->web.path, "/undo");
    staff_record(page, &(struct staff_record_entry){
                           .what = act.is_undone ? TEXT_RECORD_REOPENED : TEXT_RECORD_DONE,
                           .about = page_format(page, "restore/%s", page->id),
                           .is_independent = true});
    if (!page_act(page, &(struct page_call){.message = WF_MESSAGE_RESTORE_SETTLED,
                                            .to = address(page),
                                            .payload = &act.base})
             ->is_ok)
        show_restore(page);
    else if (act.is_undone)
        page_done(page, staff_url(page, "/today"), TEXT_REOPENED);
    else
        page_done_undo(page, staff_url(page, "/today"), TEXT_DONE,
                       staff_url(page, "/restores/%s/undo", page->id));
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/restores/{}", STAFF_COORDINATOR | STAFF_AUDITOR | STAFF_EXAM_OFFICE,
     show_restore},
    {STAFF_POST, "/A/restores/{}/done", STAFF_COORDINATOR | STAFF_EXAM_OFFICE, settle},
    {STAFF_POST, "/A/restores/{}/undo", STAFF_COORDINATOR | STAFF_EXAM_OFFICE, settle},
    {STAFF_GET, "/ops/restores/{}", STAFF_OPERATIONS | STAFF_AUDITOR, show_restore},
    {0},
};

const struct staff_area restores_area = {.routes = routes, .today = today, .is_for_everyone = true};
