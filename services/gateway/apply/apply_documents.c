/* The pages on which people upload, remove, restore, and download their own documents.  A "shelf" holds the
 * documents of one application, or a person's proof for audits if the address names no application (params.values[1]
 * is empty).  wf_document_page.h moves the files; this file checks the limit on uploads, and ties a transcript to
 * its degree.  Several files of one form are stored one after the other, and wf_document_turn() says which one is in
 * hand. */
#include "apply_trainings.h"

#include "wf_document_page.h"
#include "wf_labels.h"

#include "apply_documents_texts.def"
#include "apply_texts.def"

enum {
    KILOBYTE = 1000,
    KILOBYTES_MIN = 100 /* charged for each file, so that tiny ones reach the limit too */
};

static struct wf_document_visit shelf_of(const struct visit *visit)
{
    const char *application = wf_text_in(visit->model, "id");
    const char *person =
        application[0] ? wf_text_in(visit->model, "applicant") : wf_text_in(visit->person, "id");
    return (struct wf_document_visit){.page = visit->page,
                                      .of = {application, application[0] ? "" : person,
                                             application[0] ? "" : visit->association->id},
                                      .portal = "",
                                      .reviewer = "",
                                      .applicant = person};
}

static bool open_shelf(struct page *page, struct visit *visit)
{
    if (page->web.params.values[1][0])
        return apply_open_file(page, visit);
    if (!apply_open(page, visit))
        return false;
    wf_put_text(visit->model, "url", visit->home);
    if (json_array_size(json_object_get(visit->person, "standings")) == 0)
        page_not_found(page);
    return page_may_answer(page);
}

bool apply_add_documents(struct visit *visit)
{
    struct wf_document_visit shelf = shelf_of(visit);
    const json_t *list = wf_documents_list(&shelf), *rows = json_object_get(list, "documents");
    json_t *kept = json_array(), *removed = json_array();
    if (shelf.failure.status && !visit->page->web.run.failure)
        visit->page->web.run.failure =
            shelf.failure.status == 404 ? PAGE_NOTHING : PAGE_UNAVAILABLE;
    FOR_EACH_IN (one, rows) {
        json_t *row = json_deep_copy(one);
        wf_put_text(row, "kind_words",
                    apply_in(visit, wf_label("document", wf_text_in(row, "kind"), "")));
        wf_append(wf_flag_in(row, "removed") ? removed : kept, row);
    }
    wf_put_flag(visit->model, "takes_more", wf_required_flag(list, "takes_more"));
    wf_put(visit->model, "documents", kept);
    wf_put(visit->model, "removed_documents", removed);
    return list != NULL;
}

static bool is_transcript(const json_t *document)
{
    return strcmp(wf_text_in(document, "kind"), "DOCUMENT_TRANSCRIPT") == 0;
}

/* Whether this is the only transcript of a degree that counts as having an unofficial one.  It may not be removed,
 * because the degree would go on counting, and reviewers would find no transcript. */
static bool is_last_transcript(const struct visit *visit, const json_t *document)
{
    const json_t *all = json_object_get(visit->model, "documents");
    const json_t *degree = wf_array_find(json_object_get(visit->model, "degrees"), "entryId",
                                         wf_text_in(document, "entryId"));
    return is_transcript(document) && wf_flag_in(degree, "unofficial") &&
           !ANY_IN(other, all,
                   other != document && is_transcript(other) &&
                       strcmp(wf_text_in(other, "entryId"), wf_text_in(document, "entryId")) == 0);
}

static bool remove_or_restore(struct visit *visit, struct wf_document_visit *shelf)
{
    struct page *page = visit->page;
    const char *removed = page_field(page, "remove");
    if (is_last_transcript(visit, wf_array_find(json_object_get(visit->model, "documents"),
                                                "documentId", removed))) {
        page_problem(page, "file", TEXT_LAST_TRANSCRIPT);
        return false;
    }
    return removed[0]
               ? wf_document_change(shelf, removed, DOCUMENT_ACT(REMOVE))
               : wf_document_change(shelf, page_field(page, "restore"), DOCUMENT_ACT(RESTORE));
}

static unsigned kilobytes_of(struct page *page)
{
    g_autoptr(GArray) files = page_uploads(page, WF_DOCUMENT_FILES);
    size_t sum =
        files->len ? 0 : MAX(page_upload(page, "file").bytes.length / KILOBYTE, KILOBYTES_MIN);
    for (guint i = 0; i < files->len; i++)
        sum +=
            MAX(g_array_index(files, struct page_file, i).bytes.length / KILOBYTE, KILOBYTES_MIN);
    return (unsigned)sum;
}

/* The field "what" is a kind of document, or for a transcript "of:" and the degree's ID. */
static bool upload(struct visit *visit, struct wf_document_visit *shelf)
{
    struct page *page = visit->page;
    const char *what = page_field(page, "what");
    const char *degree = g_str_has_prefix(what, "of:") ? what + strlen("of:") : "";
    const json_t *entry =
        wf_array_find(json_object_get(visit->model, "degrees"), "entryId", degree);
    struct wf_document_upload upload = {NULL, degree[0] ? "DOCUMENT_TRANSCRIPT" : what, degree};
    if (degree[0] && !entry) {
        page_problem(page, "what", TEXT_CHOOSE_ONE);
        return false;
    }
    if (!gateway_allows(page, LIMIT_KILOBYTES, page->session->sign_in.email, kilobytes_of(page)))
        return false;
    const json_t *document = wf_document_add(shelf, upload);
    const char *id = wf_text_in(document, "documentId");
    /* A file that is listed already must not make an official transcript unofficial. */
    bool is_settled = wf_flag_in(entry, "official") &&
                      wf_array_find(json_object_get(visit->model, "documents"), "documentId", id);
    return document &&
           (!degree[0] || is_settled ||
            apply_act(visit, (struct page_call){.message = WF_MESSAGE_TRANSCRIPT_RECEIVED,
                                                .data = json_pack("{s:s s:s}", "entryId", degree,
                                                                  "documentId", id),
                                                .number = wf_document_turn(page)})) &&
           wf_document_next_file(page);
}

static const char *words_of_upload(struct page *page)
{
    unsigned files = wf_document_turn(page) + 1, repeats = wf_document_repeats(page);
    if (files == 1)
        return repeats ? TEXT_FILE_REPEATED : TEXT_DOCUMENT_SAVED;
    return repeats == files ? TEXT_FILES_REPEATED
           : repeats        ? TEXT_NEW_FILES_SAVED
                            : TEXT_DOCUMENTS_SAVED;
}

static void report_failure(struct visit *visit, const struct wf_document_visit *shelf)
{
    struct page *page = visit->page;
    const char *sentence =
        apply_in(visit, shelf->failure.status == 413 ? TEXT_FILES_TOO_LARGE : shelf->failure.text);
    bool is_kind = g_strcmp0(shelf->failure.field, "kind") == 0;
    if (!wf_document_turn(page))
        gateway_give_back(page);
    if (shelf->file_name && !is_kind)
        sentence = page_format_text(
            page,
            apply_in(visit, wf_document_turn(page) ? TEXT_SOME_FILES_SAVED : TEXT_NO_FILE_SAVED),
            {"name", shelf->file_name}, {"sentence", sentence});
    page_problem(page, is_kind ? "what" : "file", sentence);
}

static bool add_degrees(struct visit *visit)
{
    const json_t *all = apply_some_entries(visit, "education", "");
    json_t *degrees = THOSE_IN(entry, all,
                               strcmp(wf_text_in(entry, "kind_of_entry"), "education") == 0 &&
                                   !wf_flag_in(entry, "dropped"));
    wf_put(visit->model, "degrees", degrees);
    wf_put_flag(visit->model, "wants_official", visit->edition->transcripts_official);
    apply_add_section(visit, "documents");
    /* An upload also sends the coordinator a notice, but the applicant wrote no message, so the
     * page must not offer to take one back. */
    wf_put_flag(visit->model, "waits_by_upload",
                !wf_text_in(json_object_get(visit->model, "notice"), "note")[0] &&
                    ANY_IN(one, degrees, wf_flag_in(one, "unofficial")));
    return all != NULL;
}

void apply_documents(struct page *page)
{
    struct visit visit;
    if (!open_shelf(page, &visit) || (page->web.params.values[1][0] && !add_degrees(&visit)) ||
        !apply_add_documents(&visit))
        return;
    struct wf_document_visit shelf = shelf_of(&visit);
    bool changes = page_field(page, "remove")[0] || page_field(page, "restore")[0];
    if (page_field(page, APPLY_TOO_LARGE)[0])
        page_problem(page, "file", TEXT_FILES_TOO_LARGE);
    else if (page->web.is_post &&
             (changes ? remove_or_restore(&visit, &shelf) : upload(&visit, &shelf)))
        apply_done(&visit, "/documents",
                   page_field(page, "remove")[0] ? TEXT_DOCUMENT_REMOVED
                   : changes                     ? TEXT_DOCUMENT_SAVED
                                                 : words_of_upload(page));
    if (shelf.failure.status)
        report_failure(&visit, &shelf);
    page->frame.script = "photos.js";
    wf_put_text(visit.model, "too_large", apply_in(&visit, TEXT_FILES_TOO_LARGE));
    wf_put_number(visit.model, "bytes_most", WF_DOCUMENT_MAX);
    apply_show(&visit, "apply_documents.html", TEXT_TASK_DOCUMENTS);
}

void apply_download(struct page *page)
{
    struct visit visit;
    if (!open_shelf(page, &visit))
        return;
    struct wf_document_visit shelf = shelf_of(&visit);
    if (!wf_document_send(&shelf, page_field(page, "item")) && shelf.failure.status)
        gateway_show_message(page, shelf.failure.status, TEXT_TASK_DOCUMENTS, shelf.failure.text,
                             NULL);
}

bool apply_refuse_document(const struct wf_http_request *request, struct wf_http_response *response,
                           struct wf_buffer *body)
{
    if (response->status != 413 ||
        !g_regex_match_simple("^/(my|renew)/[A-Za-z0-9/._-]+/(documents|paste)$", request->path, 0,
                              0))
        return false;
    wf_buffer_clear(body);
    wf_buffer_format(body, "%s?" APPLY_TOO_LARGE "=yes", request->path);
    *response = (struct wf_http_response){.status = 303};
    http_field(response, "Location", wf_buffer_string(body));
    return true;
}
