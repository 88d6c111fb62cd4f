/* The staff's pages for uploaded documents, such as transcripts: list, upload, download, remove, restore, and mark as
 * official.  Documents belong to an application or, as proof for an audit, to a person.  The same functions serve both
 * "owners", and tell them apart by the path.  The wf_document_*() functions do the transfers with intake.
 *
 * documents_add_part() puts the documents on an application's own pages, each beside the entry that it supports.  The
 * last section adds lines to Today, the home page, for new proof and for documents whose files are lost. */
#include "documents_area.h"

#include "applications/applications.h"
#include "page_site.h"
#include "people/people.h"
#include "wf_applicant.h"
#include "wf_config.h"
#include "wf_document_page.h"
#include "wf_labels.h"

#include "documents_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR, KB = 1024, MB = 1024 * KB };
enum { LOST_SHOWN = 50 };  /* more follow on Today as these are dealt with */
enum { PROOF_DAYS = 180 }; /* older proof is of an earlier audit */

static bool is_of_person(struct page *page)
{
    return g_str_has_prefix(page->web.path, staff_url(page, "/people/"));
}

static struct wf_document_visit documents_of(struct page *page)
{
    bool is_person = is_of_person(page);
    return (struct wf_document_visit){
        .page = page,
        .of = {is_person ? "" : page->id, is_person ? page->id : "",
               is_person ? page->association : ""},
        .portal = "",
        .reviewer = page->role & (STAFF_REVIEWER | STAFF_ADVISOR) ? page->person : ""};
}

static const char *owner_url(struct page *page)
{
    return is_of_person(page) ? staff_url(page, "/people/%s", page->id)
                              : applications_url(page, "");
}

static const char *list_url(struct page *page)
{
    return page_format(page, "%s/documents", owner_url(page));
}

/* Where the asker downloads a transcript that this application reuses from the application `origin`. */
static const char *origin_url(struct page *page, const char *origin)
{
    const char *owner = owner_url(page);
    return page_format(page, "%.*s/%s/documents", (int)(strrchr(owner, '/') - owner), owner,
                       origin);
}

/* Prepares the Record's entry for this page's act. It is marked independent, so that a colleague's newer act does
 * not refuse it: that cannot make an upload wrong, and a refusal would drop the chosen file. */
static void record(struct page *page, const char *what)
{
    staff_record(page,
                 &(struct staff_record_entry){
                     .what = what,
                     .about = page_format(page, "%s/%s",
                                          is_of_person(page) ? "person" : "application", page->id),
                     .is_independent = true});
}

/* ---- showing ---- */

static const char *format_size(struct page *page, int64_t bytes)
{
    if (bytes < MB)
        return page_format_text(page, TEXT_DOCUMENT_SIZE_KB,
                                {"size", wf_number((bytes + KB - 1) / KB)});
    return page_format_text(page, TEXT_DOCUMENT_SIZE_MB,
                            {"size", page_format(page, "%.1f", (double)bytes / MB)});
}

static const char *format_day(struct page *page, const char *iso)
{
    wf_date date = wf_day_to_look_up(iso);
    return date != WF_NO_DATE ? staff_day(page, date) : "";
}

static json_t *entry_of(struct page *page, const json_t *file, const char *id)
{
    return staff_find(json_object_get(file, "entries"), "entry", page_keep(page, json_string(id)));
}

static json_t *row_of(struct page *page, const json_t *file, json_t *document)
{
    const json_t *entry = entry_of(page, file, wf_text_in(document, "entryId"));
    const char *kind = wf_text_in(document, "kind"), *by = wf_text_in(document, "added_by");
    bool is_unofficial =
        strcmp(kind, "DOCUMENT_TRANSCRIPT") == 0 && !wf_flag_in(document, "official");
    const char *origin = wf_text_in(document, "origin");
    json_t *row = json_copy(document);
    wf_put_text(row, "url",
                page_format(page, "%s/%s", origin[0] ? origin_url(page, origin) : list_url(page),
                            wf_text_in(row, "documentId")));
    wf_put_text(row, "kind_name", wf_label("document", kind, ""));
    wf_put_text(row, "entry_text",
                wf_text_in(entry, json_object_get(entry, "title") ? "title" : "text"));
    wf_put_text(row, "size_text", format_size(page, wf_number_in(row, "size")));
    wf_put_text(row, "added_day", format_day(page, wf_text_in(row, "addedOn")));
    wf_put_text(row, "deleted_day", format_day(page, wf_text_in(row, "deletedOn")));
    wf_put_text(row, "adder",
                wf_is_staff(by)       ? staff_actor_name(page, by)
                : wf_is_applicant(by) ? TEXT_DOCUMENT_BY_APPLICANT
                : by[0]               ? TEXT_DOCUMENT_BY_PORTAL
                                      : "");
    if (wf_number_in(row, "reads"))
        wf_put_text(row, "downloads",
                    wf_counted(wf_number_in(row, "reads"), TEXT_DOCUMENT_DOWNLOAD,
                               TEXT_DOCUMENT_DOWNLOADS));
    wf_put_flag(row, "is_unofficial", is_unofficial);
    wf_put_flag(row, "is_photo", g_str_has_prefix(wf_text_in(row, "mediaType"), "image/"));
    wf_put_flag(row, "is_outdated",
                wf_flag_in(document, "official") && wf_flag_in(entry, "is_degree") &&
                    !wf_flag_in(entry, "official"));
    /* On an open application, a degree's transcript can be marked as official if it is not yet. So can an official
     * document whose degree no longer counts it, as after a change of the degree's kind. */
    wf_put_flag(
        row, "can_mark",
        (is_unofficial || (wf_flag_in(document, "official") && !wf_flag_in(entry, "official"))) &&
            wf_flag_in(entry, "is_degree") && wf_flag_in(file, "is_open"));
    return row;
}

/* False: the list has not come, or the page has failed. */
static bool add_rows(struct page *page, json_t *model)
{
    struct wf_document_visit visit = documents_of(page);
    const json_t *list = wf_documents_list(&visit), *rows = json_object_get(list, "documents");
    json_t *kept = staff_put_list(model, "documents"),
           *removed = staff_put_list(model, "removed_documents");
    if (visit.failure.status && !page->web.run.failure)
        page->web.run.failure = visit.failure.status == 404 ? PAGE_NOTHING : PAGE_UNAVAILABLE;
    FOR_EACH_IN (row, rows)
        wf_append(wf_flag_in(row, "removed") ? removed : kept, row_of(page, model, row));
    json_t *reused = staff_put_list(model, "reused_documents");
    FOR_EACH_IN (row, json_object_get(list, "reused"))
        wf_append(reused, row_of(page, model, row));
    json_t *gone = staff_put_list(model, "gone_papers");
    FOR_EACH_IN (one, json_object_get(list, "removals")) {
        if (applications_is_new(model, wf_number_in(one, "removed_at")) &&
            !applications_is_new(model, wf_number_in(one, "added_at")))
            wf_append(gone, json_string(wf_label("document", wf_text_in(one, "kind"), "")));
    }
    wf_put_text(model, "documents_url", list_url(page));
    wf_put_flag(model, "takes_documents", wf_required_flag(list, "takes_more"));
    wf_put_flag(model, "can_download", page->role != STAFF_AUDITOR);
    wf_put_flag(model, "manages_documents", page->role == STAFF_COORDINATOR);
    return list != NULL;
}

/* Starts the entry's "papers" with the transcript that it reuses, and returns how many documents that is. */
static size_t place_reused(const json_t *file, json_t *entry)
{
    json_t *papers = THOSE_IN(row, json_object_get(file, "reused_documents"),
                              staff_is(row, "entryId", wf_text_in(entry, "entry")));
    FOR_EACH_IN (row, papers)
        wf_put_flag(row, "is_placed", true);
    wf_put(entry, "papers", papers);
    wf_put_flag(entry, "lacks_copy", json_array_size(papers) == 0 && !wf_flag_in(entry, "dropped"));
    return json_array_size(papers);
}

bool documents_add_part(struct page *page, json_t *file)
{
    size_t reused = 0;
    if (!add_rows(page, file))
        return false;
    FOR_EACH_IN (entry, json_object_get(file, "entries"))
        reused += place_reused(file, entry);
    json_t *loose = staff_put_list(file, "loose_papers");
    FOR_EACH_IN (row, json_object_get(file, "documents")) {
        json_t *entry = entry_of(page, file, wf_text_in(row, "entryId"));
        (void)json_array_append(entry ? json_object_get(entry, "papers") : loose, row);
        wf_put_flag(row, "is_placed", entry);
        wf_put_flag(row, "is_new_paper", applications_is_new(file, wf_number_in(row, "added_at")));
        if (entry && wf_flag_in(row, "is_new_paper"))
            wf_put_flag(entry, "has_new_paper", true);
    }
    size_t count = reused + json_array_size(json_object_get(file, "documents")),
           placed = count - json_array_size(loose);
    wf_put_flag(file, "has_documents", count > 0);
    wf_put_text(file, "placed_count",
                placed ? wf_counted(placed, TEXT_DOCUMENT_IS_PLACED, TEXT_DOCUMENTS_ARE_PLACED)
                       : "");
    wf_put_text(file, "documents_part", page_render(page, "documents_part.html", file));
    return true;
}

/* A person who has no documents here and may upload none could belong to another association, so
 * their page is not found. */
static json_t *open_person(struct page *page)
{
    json_t *model = page_keep(page, json_pack("{s:b}", "is_person", true));
    if (!add_rows(page, model))
        return NULL;
    if (wf_required_flag(model, "takes_documents") ||
        json_array_size(json_object_get(model, "removed_documents")) ||
        json_array_size(json_object_get(model, "documents")))
        return model;
    page_not_found(page);
    return NULL;
}

/* A model with the documents, and the entries that they may belong to.  NULL: return. */
static json_t *open_owner(struct page *page)
{
    if (is_of_person(page))
        return open_person(page);
    json_t *file = applications_open(page);
    return file && applications_add_evidence(page, file) && add_rows(page, file) ? file : NULL;
}

static void show(struct page *page, json_t *model)
{
    wf_put_text(model, "owner_name",
                is_of_person(page) ? applications_person(page, page->id)
                                   : wf_text_in(model, "applicant_name"));
    wf_put_text(model, "owner_url", owner_url(page));
    wf_put(model, "kinds", applications_choices("document", ""));
    page_show(page, "documents.html", TEXT_DOCUMENTS, json_incref(model));
}

static void documents_page(struct page *page)
{
    json_t *model = open_owner(page);
    if (page_field(page, STAFF_TOO_LARGE)[0])
        page_problem(page, "file", wf_document_too_large());
    if (model)
        show(page, model);
}

/* Does nothing while the page waits. */
static void show_failure(struct page *page, const struct wf_document_visit *visit, json_t *model)
{
    if (visit->failure.status)
        page_problem(page, visit->failure.field, visit->failure.text);
    if (page_has_problems(page))
        show(page, model);
}

static void documents_download(struct page *page)
{
    struct wf_document_visit visit = documents_of(page);
    if (wf_document_send(&visit, page->second_id))
        record(page, TEXT_DID_READ_DOCUMENT);
    else if (visit.failure.status == 404)
        page_not_found(page);
    else if (visit.failure.status)
        page_show_status(page, visit.failure.status, "documents_failed.html", TEXT_DOCUMENTS,
                         json_pack("{s:b s:s s:s}", "narrow", true, "sentence", visit.failure.text,
                                   "owner_url", owner_url(page)));
}

/* ---- changing ---- */

static const struct page_answer *make_official(struct page *page, const char *document,
                                               const char *entry)
{
    return page_act(
        page, &(struct page_call){.message = WF_MESSAGE_TRANSCRIPT_RECEIVED,
                                  .to = applications_address(page, page->id),
                                  .data = json_pack("{s:s s:b s:s}", "entryId", entry, "official",
                                                    true, "documentId", document)});
}

static void documents_upload(struct page *page)
{
    struct wf_document_visit visit = documents_of(page);
    struct wf_document_upload upload = {page->web.form_id, page_field(page, "kind"),
                                        page_field(page, "entry")};
    bool is_official = page_field(page, "official")[0];
    json_t *model = open_owner(page);
    if (!model)
        return;
    if (is_official && (strcmp(upload.kind, "DOCUMENT_TRANSCRIPT") != 0 ||
                        !wf_flag_in(entry_of(page, model, upload.entry), "is_degree")))
        page_problem(page, "entry", TEXT_DOCUMENT_NEEDS_DEGREE);
    record(page, is_official ? TEXT_DID_ADD_OFFICIAL : TEXT_DID_ADD_DOCUMENT);
    if (!wf_document_add(&visit, upload)) {
        bool is_about_file = g_strcmp0(visit.failure.field, "file") == 0;
        if (visit.failure.status)
            page_problem(page, visit.failure.field, visit.failure.text);
        if (page_has_problems(page) && !is_about_file)
            page_problem(page, "file", TEXT_DOCUMENT_AGAIN);
    } else if (!is_official || make_official(page, upload.id, upload.entry)->is_ok) {
        page_done(page, list_url(page), is_official ? TEXT_DOCUMENT_OFFICIAL : TEXT_DOCUMENT_ADDED);
    } else if (page_has_problems(page)) {
        page_problem(page, NULL, TEXT_DOCUMENT_NOT_OFFICIAL);
    }
    show_failure(page, &visit, model);
}

static void documents_change(struct page *page)
{
    struct wf_document_visit visit = documents_of(page);
    bool removes = g_str_has_suffix(page->web.path, "/remove");
    json_t *model = open_owner(page);
    if (!model)
        return;
    record(page, removes ? TEXT_DID_REMOVE_DOCUMENT : TEXT_DID_RESTORE_DOCUMENT);
    if (!wf_document_change(&visit, page->second_id,
                            removes ? DOCUMENT_ACT(REMOVE) : DOCUMENT_ACT(RESTORE)))
        show_failure(page, &visit, model);
    else if (removes)
        page_done_undo(page, list_url(page), TEXT_DOCUMENT_REMOVED,
                       page_format(page, "%s/%s/restore", list_url(page), page->second_id));
    else
        page_done(page, list_url(page), TEXT_DOCUMENT_RESTORED);
}

static void documents_official(struct page *page)
{
    json_t *model = open_owner(page);
    if (!model)
        return;
    const json_t *row =
        wf_array_find(json_object_get(model, "documents"), "documentId", page->second_id);
    if (!wf_flag_in(row, "can_mark") && !wf_flag_in(row, "official")) {
        page_not_found(page);
        return;
    }
    record(page, TEXT_DID_MARK_OFFICIAL);
    if (make_official(page, page->second_id, wf_text_in(row, "entryId"))->is_ok)
        page_done(page, list_url(page), TEXT_DOCUMENT_OFFICIAL);
    else if (page_has_problems(page))
        show(page, model);
}

/* ---- Today ---- */

/* The documents of a coordinator's own record are closed to them, so the question may fail. */
static const json_t *rows_for_today(struct page *page, struct wf_documents_of of)
{
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(of, shelf);
    const struct page_answer *answer = page_query(
        page, &(struct page_call){.message = WF_MESSAGE_DOCUMENTS_ASKED,
                                  .to = page_format(page, "intake/documents/%s", shelf),
                                  .data = json_pack("{s:s s:s s:s s:b}", "application",
                                                    of.application, "person", of.person,
                                                    "association", of.association, "ifAny", true),
                                  .is_optional = true});
    return json_object_get(answer->json, "documents");
}

static void todo_lost(struct page *page, const json_t *lost)
{
    const char *application = wf_text_in(lost, "application"), *person = wf_text_in(lost, "person");
    const char *owner = application[0] ? page_format(page, "applications/%s", application)
                                       : page_format(page, "people/%s", person);
    const json_t *rows = rows_for_today(
        page, application[0] ? (struct wf_documents_of){application, "", ""}
                             : (struct wf_documents_of){"", person, page->policy->id});
    if (ANY_IN(row, rows, wf_flag_in(row, "fileLost") && !wf_flag_in(row, "removed")))
        staff_todo(page, &(struct staff_todo){
                             .key = page_format(page, "lost/%s", wf_text_in(lost, "name")),
                             .title = page_format_text(page, TEXT_TODO_DOCUMENT_LOST,
                                                       {"name", applications_person(page, person)}),
                             .detail = TEXT_TODO_DOCUMENT_LOST_DETAIL,
                             .url = staff_url(page, "/%s", owner),
                             .button = TEXT_SEE_LOST_DOCUMENT,
                             .person = person,
                             .name = applications_person(page, person),
                             .button_url = staff_url(page, "/%s/documents", owner)});
}

/* What `endorsectl repair --give-up` has listed, in the order of the shelves.  Each shelf gets one line. */
static void todo_all_lost(struct page *page)
{
    const char *state_dir = wf_config_text(wf_worker_config(page_base(page)->worker), "state_dir");
    json_auto_t *all =
        json_load_file(page_format(page, "%s/documents/lost.json", state_dir), 0, NULL);
    const char *last = "";
    for (size_t i = 0, count = 0; i < json_array_size(all) && count < LOST_SHOWN; i++) {
        json_t *lost = json_array_get(all, i);
        if (!staff_is(lost, "association", page->policy->id) || wf_flag_in(lost, "is_removed") ||
            strncmp(wf_text_in(lost, "name"), last, WF_DOCUMENT_HEX) == 0)
            continue;
        last = wf_text_in(lost, "name");
        count++;
        todo_lost(page, page_keep(page, json_incref(lost)));
    }
}

/* The documents that a person has lately uploaded. */
struct proof {
    int count;
    wf_date latest;
};

static struct proof proof_of(struct page *page, const char *id)
{
    const json_t *rows = rows_for_today(page, (struct wf_documents_of){"", id, page->policy->id});
    struct proof proof = {0};
    wf_date day = 0;
    FOR_EACH_IN (row, rows) {
        if (wf_is_applicant(wf_text_in(row, "added_by")) && !wf_flag_in(row, "removed") &&
            wf_date_parse(wf_text_in(row, "addedOn"), &day) && day > page->today - PROOF_DAYS)
            proof = (struct proof){proof.count + 1, MAX(proof.latest, day)};
    }
    return proof;
}

static void todo_proof(struct page *page, const json_t *person)
{
    const char *id = wf_text_in(person, "id");
    struct proof proof = proof_of(page, id);
    staff_todo(
        page,
        &(struct staff_todo){
            .key = page_format(page, "proof/%s/%d", id, proof.count), /* each is news */
            .title = page_format_text(page, TEXT_TODO_PROOF, {"name", people_name(page, person)}),
            .detail = TEXT_TODO_PROOF_DETAIL,
            .url = staff_url(page, "/people/%s", id),
            .button = TEXT_READ_PROOF,
            .person = id,
            .name = people_name(page, person),
            .button_url = staff_url(page, "/people/%s/documents", id),
            .since = wf_policy_midnight(page->book, page->policy, proof.latest)});
}

static void documents_today(struct page *page)
{
    g_autoptr(GPtrArray) ids = people_list(page, "audited");
    g_autoptr(GPtrArray) with_proof = g_ptr_array_new();
    for (guint i = 0; ids && i < MIN(ids->len, PEOPLE_BULK_MAX); i++) {
        if (proof_of(page, ids->pdata[i]).count > 0)
            g_ptr_array_add(with_proof, ids->pdata[i]);
    }
    const json_t *audited =
        page_is_waiting(page) ? NULL : people_rows(page, with_proof, 0, with_proof->len);
    FOR_EACH_IN (person, audited)
        todo_proof(page, person);
    todo_all_lost(page);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/applications/{}/documents", READERS, documents_page},
    {STAFF_DOCUMENT, "/A/applications/{}/documents", STAFF_COORDINATOR, documents_upload},
    {STAFF_GET, "/A/applications/{}/documents/{}", STAFF_COORDINATOR, documents_download},
    {STAFF_POST, "/A/applications/{}/documents/{}/remove", STAFF_COORDINATOR, documents_change},
    {STAFF_POST, "/A/applications/{}/documents/{}/restore", STAFF_COORDINATOR, documents_change},
    {STAFF_POST, "/A/applications/{}/documents/{}/official", STAFF_COORDINATOR, documents_official},
    {STAFF_GET, "/A/reviews/{}/documents/{}", STAFF_REVIEWER, documents_download},
    {STAFF_GET, "/A/advising/{}/documents/{}", STAFF_ADVISOR, documents_download},
    {STAFF_GET, "/A/people/{}/documents", READERS, documents_page},
    {STAFF_DOCUMENT, "/A/people/{}/documents", STAFF_COORDINATOR, documents_upload},
    {STAFF_GET, "/A/people/{}/documents/{}", STAFF_COORDINATOR, documents_download},
    {STAFF_POST, "/A/people/{}/documents/{}/remove", STAFF_COORDINATOR, documents_change},
    {STAFF_POST, "/A/people/{}/documents/{}/restore", STAFF_COORDINATOR, documents_change},
    {0},
};

const struct staff_area documents_area = {
    .routes = routes, .today = documents_today, .is_for_stand_ins = true};
