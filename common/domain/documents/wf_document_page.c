/* Uploads and downloads of documents, such as transcripts, for the gateway and the workspace.  Intake keeps the list of
 * documents and hands out their keys, while this code writes and reads the encrypted files (wf_documents.c).
 *
 * An upload sends BEGIN to intake, asks for the key, writes the file, waits for a second machine's copy if the
 * installation requires one, and ends with KEEP or GIVE_UP.  A page function runs again each time that an answer
 * arrives, so the progress is stashed in `struct upload`.  A result of NULL or false may only mean "not yet"; a failure
 * is in `visit->failure`. */
#include "wf_document_page.h"

#include "page_site.h"
#include "wf_config.h"
#include "wf_json_array.h"
#include "wf_log.h"
#include "wf_seal.h"

#include <sodium.h>

#include "document_texts.def"

enum { NAME_LENGTH_MAX = 200 /* as in fields.def */, COPY_LOOK_MS = 100, COPY_TIMEOUT_S = 20 };

static const struct type {
    const char *beginning, *media, *ending;
} types[] = {{"%PDF-", "application/pdf", "pdf"},
             {"\xff\xd8\xff", "image/jpeg", "jpg"},
             {"\x89PNG\r\n\x1a\n", "image/png", "png"}};

static bool has_at(struct wf_bytes bytes, size_t at, const char *mark)
{
    return bytes.length >= at + strlen(mark) && memcmp(bytes.data + at, mark, strlen(mark)) == 0;
}

static const struct type *type_of(struct wf_bytes bytes)
{
    for (size_t i = 0; i < G_N_ELEMENTS(types); i++) {
        if (has_at(bytes, 0, types[i].beginning))
            return &types[i];
    }
    return NULL;
}

static const struct wf_config *config_of(struct page *page)
{
    return wf_worker_config(page_base(page)->worker);
}

/* ---- asking intake ---- */

static bool fail(struct wf_document_visit *visit, unsigned status, const char *field,
                 const char *reason, const char *text)
{
    visit->failure = (struct wf_document_failure){status, field, reason, text};
    return false;
}

/* True if intake has answered and agreed.  A refusal also sets `visit->failure`; an answer that has not come yet
 * does not. */
static bool is_granted(struct wf_document_visit *visit, const struct page_answer *answer)
{
    if (!answer->has_come || answer->is_ok)
        return answer->is_ok;
    if (answer->reply == WF_REPLY_BUSY)
        return fail(visit, 503, NULL, "busy", TEXT_DOCUMENTS_BUSY);
    if (answer->reply == WF_REPLY_NOT_FOUND || answer->reply == WF_REPLY_DENIED ||
        strcmp(answer->reason, "document-unknown") == 0)
        return fail(visit, 404, NULL, "not-found", TEXT_NO_DOCUMENT);
    if (answer->reply == WF_REPLY_INVALID)
        return fail(visit, 400, answer->reason, "invalid", answer->text);
    return fail(visit, 422, NULL, answer->reason, answer->text);
}

static const char *address_of(const struct wf_document_visit *visit)
{
    char shelf[WF_DOCUMENT_HEX + 1];
    wf_documents_shelf(visit->of, shelf);
    return page_format(visit->page, "intake/documents/%s", shelf);
}

/* `view` is "", "coming" for the key of an upload, or "open" for the key of a download. */
static json_t *ask(struct wf_document_visit *visit, const char *view, const char *id)
{
    const struct page_answer *answer = page_query(
        visit->page,
        &(struct page_call){.message = WF_MESSAGE_DOCUMENTS_ASKED,
                            .to = address_of(visit),
                            .data = json_pack("{s:s* s:s s:s s:s s:s s:s s:s}", "applicant",
                                              visit->applicant, "application",
                                              visit->of.application, "person", visit->of.person,
                                              "association", visit->of.association, "portal",
                                              visit->portal, "view", view, "document", id),
                            .is_optional = true});
    return is_granted(visit, answer) ? answer->json : NULL;
}

/* `key` may be NULL.  Only what the visitor asked for counts as their act in the Record. */
static const struct page_answer *act(struct wf_document_visit *visit,
                                     Endorse__V1__DocumentAct message, const char *key)
{
    bool is_visitors_act = message.act == DOCUMENT_ACT(KEEP) ||
                           message.act == DOCUMENT_ACT(REMOVE) ||
                           message.act == DOCUMENT_ACT(RESTORE);
    message.application_id = visit->of.application;
    message.person_id = visit->of.person;
    message.association = visit->of.association;
    message.reviewer_id = visit->reviewer;
    struct page_call call = {.message = WF_MESSAGE_DOCUMENT_ACT,
                             .to = address_of(visit),
                             .payload = &message.base,
                             .number = message.act,
                             .key = key ? page_format(visit->page, "%s%d", key, message.act) : NULL,
                             .is_optional = true};
    return is_visitors_act ? page_act(visit->page, &call) : page_side_act(visit->page, &call);
}

static Endorse__V1__DocumentAct act_on(const char *id, Endorse__V1__DocumentActKind kind)
{
    Endorse__V1__DocumentAct message = ENDORSE__V1__DOCUMENT_ACT__INIT;
    message.act = kind;
    message.document_id = id;
    return message;
}

json_t *wf_documents_list(struct wf_document_visit *visit)
{
    return ask(visit, "", "");
}

bool wf_document_change(struct wf_document_visit *visit, const char *id,
                        Endorse__V1__DocumentActKind kind)
{
    return is_granted(visit, act(visit, act_on(id, kind), NULL));
}

/* ---- a file, with what intake says of it ---- */

struct sealed_file {
    struct wf_document_location place;
    uint8_t key[32];
};

/* The location and key of a file, from `grant`: intake's answer to the view "coming" or "open".  The result borrows
 * from that answer, which lives as long as the request. */
static struct sealed_file file_of(struct page *page, const json_t *grant)
{
    struct sealed_file file = {{wf_config_text(config_of(page), "state_dir"),
                                wf_text_in(grant, "shelf"), wf_text_in(grant, "file")},
                               {0}};
    const char *key = wf_text_in(grant, "key");
    size_t length = 0;
    int result = sodium_base642bin(file.key, sizeof file.key, key, strlen(key), NULL, &length, NULL,
                                   sodium_base64_VARIANT_ORIGINAL);
    WF_ASSERT(result == 0 && length == sizeof file.key && file.place.file[0]);
    return file;
}

/* ---- uploads ---- */

struct upload {
    unsigned file_index, repeats; /* the file's index in the form; repeats among earlier files */
    char digest[WF_DOCUMENT_HEX + 1];
    char attempt[PAGE_HEX + 1]; /* a form that failed may be sent again, and is then tried anew */
    struct wf_bytes content;
    struct sealed_file file;
    struct wf_error error;
    bool is_repeat, is_stored; /* intake lists it already; its stored file opens */
    bool was_removed;
    int64_t written_at; /* monotonic microseconds; 0: it was not written */
    enum { COPY_AWAITED, COPY_MADE, COPY_MISSED } copy;
};

const char *wf_document_too_large(void)
{
    return TEXT_FILE_TOO_LARGE;
}

static bool is_acceptable(struct wf_document_visit *visit, struct wf_bytes content)
{
    if (!content.length)
        return fail(visit, 400, "file", "missing", TEXT_NO_FILE);
    if (content.length > WF_DOCUMENT_MAX)
        return fail(visit, 413, "file", "too-large", TEXT_FILE_TOO_LARGE);
    bool is_heic = has_at(content, 4, "ftyphei") || has_at(content, 4, "ftypmif1");
    return type_of(content) ||
           fail(visit, 415, "file", "file-type", is_heic ? TEXT_FILE_HEIC : TEXT_FILE_TYPE);
}

/* False if a replica must confirm each write but nothing copies files.  Only the agent of a
 * three-machine installation does; a Redis replica that an operator set up would hold the
 * document's record without its file. */
static bool can_be_copied(struct page *page)
{
    g_autofree char *agent =
        g_build_filename(wf_config_text(config_of(page), "run_dir"), "machines.json", NULL);
    return !wf_config_number(config_of(page), "replicas_confirm") ||
           g_file_test(agent, G_FILE_TEST_EXISTS);
}

/* The stashed progress of the current file.  The first call for each file sets its digest and its attempt. */
static struct upload *upload_of(struct page *page, struct wf_bytes content)
{
    struct upload *upload = page_stashed(page);
    uint8_t bytes[32];
    if (upload && upload->content.length)
        return upload;
    upload = upload ? upload : g_new0(struct upload, 1);
    upload->content = content;
    wf_sha256(content, bytes);
    (void)sodium_bin2hex(upload->digest, sizeof upload->digest, bytes, WF_DOCUMENT_HEX / 2);
    randombytes_buf(bytes, sizeof bytes);
    (void)sodium_bin2hex(upload->attempt, sizeof upload->attempt, bytes, PAGE_HEX / 2);
    page_stash(page, upload, page_wipe);
    return upload;
}

/* One line, without the folders that some clients send. */
static const char *name_of(struct page *page, struct page_file file)
{
    g_autofree char *path = g_strdelimit(g_strdelimit(g_strdup(file.name), "\\", '/'), "\t\n", ' ');
    char *name = strrchr(path, '/') ? strrchr(path, '/') + 1 : path;
    if (strlen(name) > NAME_LENGTH_MAX)
        *g_utf8_prev_char(name + NAME_LENGTH_MAX + 1) = '\0';
    return g_strstrip(name)[0] ? page_format(page, "%s", name)
                               : page_format(page, "document.%s", type_of(file.bytes)->ending);
}

/* Writes the encrypted file, unless the upload is a repeat whose stored file still opens.  After a failure,
 * `written_at` stays 0 and `error` has the cause. */
static void write_file(struct page_work *work, void *context)
{
    struct upload *upload = context;
    struct wf_buffer stored = {0};
    struct wf_error unread = {0};
    (void)work;
    upload->is_stored = upload->is_repeat &&
                        !wf_document_read(upload->file.place, upload->file.key, &stored, &unread);
    wf_buffer_fini(&stored);
    if (!upload->is_stored &&
        !wf_document_write(upload->file.place, upload->file.key, upload->content, &upload->error))
        upload->written_at = g_get_monotonic_time();
}

/* Waits until the next machine has a copy of the file.  The agent reports the time up to which it
 * has copied our files.  See services/admin/README.md, "Three machines". */
static void await_copy(struct page *page, struct upload *upload)
{
    g_autofree char *path =
        g_build_filename(wf_config_text(config_of(page), "run_dir"), "documents-held", NULL);
    g_autofree char *copied_until = NULL;
    if (!wf_config_number(config_of(page), "replicas_confirm") ||
        (g_file_get_contents(path, &copied_until, NULL, NULL) &&
         g_ascii_strtoll(copied_until, NULL, 10) > upload->written_at))
        upload->copy = COPY_MADE;
    else if ((g_get_monotonic_time() - upload->written_at) / G_USEC_PER_SEC >= COPY_TIMEOUT_S)
        upload->copy = COPY_MISSED;
    else
        page_pause(page, COPY_LOOK_MS);
}

static void give_up(struct wf_document_visit *visit, const struct upload *upload,
                    Endorse__V1__DocumentAct message)
{
    message.act = DOCUMENT_ACT(GIVE_UP);
    if (!act(visit, message, upload->attempt)->has_come)
        return;
    wf_log(WF_LOG_DOCUMENT, "cause=%s",
           upload->written_at ? "no second machine has the file" : upload->error.text);
    (void)fail(visit, 503, "file", "not-stored",
               upload->written_at ? TEXT_NOT_COPIED : TEXT_NOT_STORED);
}

/* Writes the file, waits for its copy, and sends KEEP.  It sends GIVE_UP instead if the file was not written or not
 * copied in time.  True once the document is kept, or if it was stored already. */
static bool store_and_keep(struct wf_document_visit *visit, struct upload *upload, const char *id,
                           const json_t *grant)
{
    Endorse__V1__DocumentAct message = act_on(id, DOCUMENT_ACT(KEEP));
    if (!upload->file.place.file) {
        upload->file = file_of(visit->page, grant);
        upload->is_repeat = wf_flag_in(grant, "is_repeat");
    }
    message.file = upload->file.place.file;
    if (!page_await_work(visit->page, write_file, upload))
        return false;
    if (upload->is_stored)
        return true;
    /* A repeat gets here only if its stored file was missing or damaged. */
    if (upload->is_repeat)
        wf_document_ask_for_check(upload->file.place,
                                  wf_config_text(config_of(visit->page), "run_dir"));
    if (upload->written_at && upload->copy == COPY_AWAITED)
        await_copy(visit->page, upload);
    if (!upload->written_at || upload->copy == COPY_MISSED)
        give_up(visit, upload, message);
    if (upload->copy != COPY_MADE)
        return false;
    const struct page_answer *answer = act(visit, message, upload->attempt);
    /* An erasure came in between, and may have swept the folder before the file was in it. */
    if (answer->reply == WF_REPLY_REFUSED && wf_document_delete(upload->file.place, &upload->error))
        wf_log(WF_LOG_DOCUMENT, "cause=%s", upload->error.text);
    return is_granted(visit, answer);
}

unsigned wf_document_turn(struct page *page)
{
    const struct upload *upload = page_stashed(page);
    return upload ? upload->file_index : 0;
}

unsigned wf_document_repeats(struct page *page)
{
    const struct upload *upload = page_stashed(page);
    return upload->repeats + (upload->is_stored && !upload->was_removed);
}

bool wf_document_next_file(struct page *page)
{
    g_autoptr(GArray) files = page_uploads(page, WF_DOCUMENT_FILES);
    struct upload *upload = page_stashed(page);
    if (upload->file_index + 1 >= files->len)
        return true;
    page_end_work(page);
    *upload =
        (struct upload){.file_index = upload->file_index + 1, .repeats = wf_document_repeats(page)};
    page_forget(page);
    page_pause(page, 0);
    return false;
}

/* The file of the form to work on: the one at wf_document_turn().  If any file has a type that we cannot take, it is
 * the first such file instead, so that the form fails before anything is stored. */
static struct page_file current_file(struct wf_document_visit *visit)
{
    g_autoptr(GArray) files = page_uploads(visit->page, WF_DOCUMENT_FILES);
    if (!files->len)
        return page_upload(visit->page, "file");
    guint i = 0;
    while (i < files->len && type_of(g_array_index(files, struct page_file, i).bytes))
        i++;
    struct page_file file =
        g_array_index(files, struct page_file, i < files->len ? i : wf_document_turn(visit->page));
    visit->file_name = files->len > 1 ? file.name : NULL;
    return file;
}

/* Derives the document's ID from its bytes and purpose, so that intake takes a second upload as a
 * repeat.  A repeat must carry the file name of the first upload.  If that document was removed, it
 * is restored. */
static bool identify(struct wf_document_visit *visit, struct upload *upload,
                     Endorse__V1__DocumentAct *begin)
{
    char id[PAGE_HEX + 1];
    page_mac(visit->page,
             page_format(visit->page, "document %s %d %s %s", address_of(visit), begin->kind,
                         begin->entry_id, upload->digest),
             id);
    begin->document_id = page_format(visit->page, "%s", id);
    const json_t *list = wf_documents_list(visit);
    const json_t *known = wf_array_find(json_object_get(list, "documents"), "documentId", id);
    if (known)
        begin->name = wf_text_in(known, "name");
    upload->was_removed |= wf_flag_in(known, "removed");
    return list &&
           (!upload->was_removed ||
            is_granted(visit, act(visit, act_on(id, DOCUMENT_ACT(RESTORE)), upload->attempt)));
}

json_t *wf_document_add(struct wf_document_visit *visit, struct wf_document_upload wanted)
{
    struct page *page = visit->page;
    struct page_file file = current_file(visit);
    const ProtobufCEnumValue *kind = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__document_kind__descriptor, wanted.kind);
    if (!kind || !kind->value)
        (void)fail(visit, 400, "kind", "invalid", TEXT_NO_KIND);
    else if (is_acceptable(visit, file.bytes) && !can_be_copied(page))
        (void)fail(visit, 501, NULL, "documents-off", TEXT_CANNOT_COPY);
    if (!kind || visit->failure.status || page_is_waiting(page) || page_has_problems(page))
        return NULL;
    struct upload *upload = upload_of(page, file.bytes);
    Endorse__V1__DocumentAct begin = act_on(wanted.id, DOCUMENT_ACT(BEGIN));
    begin.kind = (Endorse__V1__DocumentKind)kind->value;
    begin.entry_id = wanted.entry;
    begin.media = type_of(file.bytes)->media;
    begin.size = (uint32_t)file.bytes.length;
    begin.name = name_of(page, file);
    begin.digest = upload->digest;
    if (!wanted.id && !identify(visit, upload, &begin))
        return NULL;
    const json_t *grant = is_granted(visit, act(visit, begin, upload->attempt))
                              ? ask(visit, "coming", begin.document_id)
                              : NULL;
    if (!grant || !store_and_keep(visit, upload, begin.document_id, grant))
        return NULL;
    return json_object_get(grant, "document");
}

/* ---- downloads ---- */

/* The ending follows the content, so that no computer takes the file for a program. */
static const char *disposition_of(struct page *page, const char *name, const struct type *type)
{
    const char *dot = strrchr(name, '.');
    int length = (int)(dot && strlen(dot) <= strlen(".jpeg") ? (size_t)(dot - name) : strlen(name));
    g_autofree char *whole = g_strdup_printf("%.*s.%s", length, name, type->ending);
    g_autofree char *escaped = g_uri_escape_string(whole, NULL, FALSE);
    return page_format(page, "attachment; filename=\"%s\"; filename*=UTF-8''%s",
                       g_strcanon(whole, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS ". -", '_'),
                       escaped);
}

bool wf_document_send(struct wf_document_visit *visit, const char *id)
{
    struct page *page = visit->page;
    struct wf_http_response *response = &page_base(page)->run.response;
    const json_t *grant = ask(visit, "open", id);
    if (!grant || !page_may_answer(page))
        return false;
    struct sealed_file file = file_of(page, grant);
    struct wf_buffer content = {0};
    struct wf_error error = {0};
    const struct type *type = wf_document_read(file.place, file.key, &content, &error)
                                  ? NULL
                                  : type_of(wf_buffer_bytes(&content));
    if (!type)
        wf_document_ask_for_check(file.place, wf_config_text(config_of(page), "run_dir"));
    explicit_bzero(&file, sizeof file);
    /* Only a file that has opened is recorded as a download. */
    bool is_recorded = type &&
                       is_granted(visit, act(visit, act_on(id, DOCUMENT_ACT(READ)), NULL)) &&
                       page_may_answer(page);
    if (is_recorded && page_send(page, 200, type->media, wf_buffer_bytes(&content))) {
        http_field(
            response, "Content-Disposition",
            disposition_of(page, wf_text_in(json_object_get(grant, "document"), "name"), type));
        http_field(response, "Content-Security-Policy", "sandbox");
    }
    wf_buffer_fini(&content);
    if (!type)
        wf_log(WF_LOG_DOCUMENT, "cause=%s", error.text);
    return type ? is_recorded : fail(visit, 500, NULL, "file-lost", TEXT_UNREADABLE);
}
