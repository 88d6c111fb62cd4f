/* The page on which a registrar imports the scores and essays of one exam sitting: choose files, see the trial run and
 * answer its questions, import.  Nothing is stored before the import, so each form carries the files' text along.
 *
 * A thread reads the files and runs the trial (work_on), while struct import holds its input and result between the
 * runs of the page function.  The "plan" is a hash of what is ready to come in.  The Import button sends back the plan
 * that was shown, and the bulk act begins only if the trial gives the same plan again. */
#include "sitting_import.h"

#include "page_encoding.h"

#define FILES "files[]"
#define READ "read"
enum { QUESTIONS_SHOWN = 100, OPTIONS_SHOWN = 15000, TEXT_SHOWN = 1 << 20, ENDING_BYTES = 120 };

struct import {
    struct staff_work work;
    GArray *uploads;         /* the page's files */
    struct wf_bytes carried; /* the same */
    json_t *given;           /* copies of the examinees, the forms, and the answers */
    struct wf_encoding encoding;
    wf_date on;
    char *title, *kind;
    char *confirmed; /* the plan that the registrar saw, if they chose to import */

    struct wf_buffer packed;
    json_t *trial; /* NULL: there is no file */
    char *plan;    /* a hash of what is ready */
};

static void free_import(void *pointer)
{
    struct import *import = pointer;
    staff_work_close(&import->work);
    g_array_unref(import->uploads);
    json_decref(import->given);
    json_decref(import->trial);
    wf_buffer_fini(&import->packed);
    g_free(import->title);
    g_free(import->kind);
    g_free(import->confirmed);
    g_free(import->plan);
    g_free(import);
}

static size_t count_of(const json_t *trial, const char *list)
{
    return json_array_size(json_object_get(trial, list));
}

/* ---- on the thread ---- */

static char *plan_of(const json_t *trial)
{
    g_autoptr(GString) all = g_string_new(NULL);
    size_t scores = count_of(trial, "scores");
    for (size_t i = 0; i < scores + count_of(trial, "essays"); i++) {
        const json_t *ready = i < scores
                                  ? json_array_get(json_object_get(trial, "scores"), i)
                                  : json_array_get(json_object_get(trial, "essays"), i - scores);
        g_string_append_printf(all, "%s %d %d %s\n", wf_text_in(ready, "id"),
                               wf_flag_in(ready, "replaces"), (int)wf_number_in(ready, "correct"),
                               wf_text_in(ready, "mark"));
    }
    return g_compute_checksum_for_string(G_CHECKSUM_SHA256, all->str, -1);
}

static size_t open_questions(const json_t *trial)
{
    size_t count = 0;
    for (size_t i = 0; i < count_of(trial, "questions"); i++)
        count += wf_flag_in(json_array_get(json_object_get(trial, "questions"), i), "is_open");
    return count;
}

static json_t *read_files(struct import *import)
{
    if (!import->uploads->len)
        return exam_files_unpack(import->carried);
    struct exam_files files = {.list = json_array(), .unpacking.encoding = import->encoding};
    for (guint i = 0; i < import->uploads->len; i++) {
        const struct page_file *file = &g_array_index(import->uploads, struct page_file, i);
        exam_files_add(&files, file->name, file->bytes);
    }
    import->encoding = files.unpacking.encoding;
    exam_files_pack(files.list, &import->packed);
    import->carried = wf_buffer_bytes(&import->packed);
    return files.list;
}

static void work_on(struct page_work *thread, void *context)
{
    struct import *import = context;
    json_auto_t *files = read_files(import);
    if (!json_array_size(files))
        return;
    import->trial = exam_trial(
        files, &(struct exam_terms){import->on, json_object_get(import->given, "examinees"),
                                    json_object_get(import->given, "forms"),
                                    json_object_get(import->given, "answers")});
    import->plan = plan_of(import->trial);
    if (strcmp(import->plan, import->confirmed) != 0)
        return;
    struct wf_bulk *bulk = sitting_bulk_of(import->trial);
    (void)staff_work_port(&import->work, thread);
    staff_work_do(&import->work, bulk,
                  (struct wf_bulk_head){.kind = import->kind,
                                        .title = import->title,
                                        .unanswered = open_questions(import->trial) +
                                                      count_of(import->trial, "refused")});
    wf_bulk_free(&bulk);
    staff_work_end(&import->work);
}

/* ---- the pages ---- */

static void show_start(struct page *page, const struct sitting_roster *roster)
{
    const json_t *bulks = staff_bulks(page);
    json_t *model = sitting_roster_model(page, roster), *earlier = json_array();
    const char *kind = page_format(page, STAFF_EXAM_IMPORT "%s", page->id);
    for (size_t i = json_array_size(bulks); i-- > 0;) {
        const json_t *bulk = json_array_get(bulks, i);
        wf_time begun = wf_number_in(bulk, "begunAt");
        if (strcmp(wf_text_in(bulk, "kind"), kind) == 0 && !wf_text_in(bulk, "import")[0])
            wf_append(earlier, json_pack("{s:b s:s s:s s:s s:s}", "is_undone",
                                         json_array_size(sitting_undos_of(
                                             page, bulks, wf_text_in(bulk, "id"))) > 0,
                                         "id", wf_text_in(bulk, "id"), "date",
                                         staff_day(page, staff_date_of(page, begun)), "time",
                                         staff_clock(page, begun), "by",
                                         staff_actor_name(page, wf_text_in(bulk, "actor"))));
    }
    wf_put(model, "earlier", earlier);
    page_show(page, "sitting_import.html", TEXT_SITTING_IMPORT, model);
}

/* Divides the questions into "open" and "settled", and shows only as many open ones as the limits allow. A list of
 * all examinees for each of hundreds of questions would make the page unusable. */
static void sort_questions(json_t *model)
{
    json_t *open = json_array(), *settled = json_array();
    size_t options = 0;
    for (size_t i = 0; i < count_of(model, "questions"); i++) {
        json_t *question = json_array_get(json_object_get(model, "questions"), i);
        if (!wf_flag_in(question, "is_open")) {
            (void)json_array_append(settled, question);
        } else if (json_array_size(open) < QUESTIONS_SHOWN && options < OPTIONS_SHOWN) {
            options += wf_flag_in(question, "takes_anyone") ? count_of(model, "everyone") : 0;
            (void)json_array_append(open, question);
        } else {
            wf_put_flag(model, "has_more_questions", true);
        }
    }
    wf_put(model, "open", open);
    wf_put(model, "settled", settled);
}

/* Once the answers add up to TEXT_SHOWN bytes, gives each further long one an "ending" of about ENDING_BYTES. */
static void shorten_essays(const json_t *essays)
{
    size_t shown = 0;
    FOR_EACH_IN (essay, essays) {
        const json_t *answers = json_object_get(essay, "answers");
        FOR_EACH_IN (answer, answers) {
            const char *text = wf_text_in(answer, "text");
            size_t length = strlen(text);
            if ((shown += length) > TEXT_SHOWN && length > ENDING_BYTES)
                wf_put_text(answer, "ending", g_utf8_prev_char(text + length - ENDING_BYTES));
        }
    }
}

static void put_counted(json_t *model, const char *name, size_t count, const char *one,
                        const char *many)
{
    wf_put_text(model, name, count ? wf_counted(count, one, many) : "");
}

static void show_trial(struct page *page, const struct sitting_roster *roster,
                       const struct import *import)
{
    static const char *const lists[] = {"refused", "left_out", "remarks", "known", "missing"};
    json_t *model = sitting_roster_model(page, roster);
    (void)json_object_update(model, import->trial);
    if (!wf_flag_in(model, "is_held"))
        staff_put_mail_pace(page, model, "application-endorsed", count_of(model, "scores"));
    if (page_is_waiting(page)) {
        json_decref(model);
        return;
    }
    sort_questions(model);
    shorten_essays(json_object_get(model, "essays"));
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        put_counted(model, page_format(page, "%s_count", lists[i]), count_of(model, lists[i]), "",
                    "");
    put_counted(model, "open_count", open_questions(model), TEXT_SITTING_QUESTION,
                TEXT_SITTING_QUESTIONS);
    put_counted(model, "scores_count", count_of(model, "scores"), TEXT_SITTING_SCORE,
                TEXT_SITTING_SCORES);
    put_counted(model, "essays_count", count_of(model, "essays"), TEXT_SITTING_ESSAYS_OF_ONE,
                TEXT_SITTING_ESSAYS_OF_MANY);
    wf_put_flag(model, "has_settled", count_of(model, "settled") > 0);
    wf_put_flag(model, "is_ready", count_of(model, "scores") + count_of(model, "essays") > 0);
    wf_put_flag(model, "has_changed",
                import->confirmed[0] && strcmp(import->confirmed, import->plan) != 0);
    wf_put_text(model, "plan", import->plan);
    wf_put_text(model, "carried",
                page_carry_file(page, READ, (struct page_file){READ, import->carried}));
    page_show(page, "sitting_trial.html", TEXT_SITTING_TRIAL, model);
}

static void record(struct page *page, void *import)
{
    staff_record(page,
                 &(struct staff_record_entry){.what = ((const struct import *)import)->title});
}

/* NULL: not yet. */
static struct import *open_import(struct page *page, const struct sitting_roster *roster)
{
    const json_t *forms = staff_ask_list(page, WF_MESSAGE_ESSAYS_ASKED, "intake",
                                         json_pack("{s:s s:s}", "view", "sitting", "on", page->id));
    if (!forms)
        return NULL;
    struct import *import = g_new(struct import, 1);
    *import = (struct import){
        .uploads = page_uploads(page, FILES),
        .carried = page_upload(page, READ).bytes,
        .encoding = page_encoding(page, FILES),
        .given = json_pack("{s:o s:o s:o}", "examinees", json_deep_copy(roster->examinees), "forms",
                           json_deep_copy(json_object_get(forms, "rows")), "answers",
                           json_deep_copy(page->web.fields)),
        .on = roster->on,
        .title = g_strdup(
            page_format_text(page, TEXT_SITTING_IMPORTED, {"day", staff_day(page, roster->on)})),
        .kind = g_strconcat(STAFF_EXAM_IMPORT, page->id, NULL),
        .confirmed = g_strdup(page_field(page, "import"))};
    staff_work_open(&import->work, page);
    import->work.record = record;
    import->work.context = import;
    page_stash(page, import, free_import);
    return import;
}

/* Handles each POST: a trial run, or the import if the plan is confirmed. A form that has already begun an import
 * leads to its result. The page runs again for each part that the thread stores, so the roster is read only before
 * and after. */
static void take_files(struct page *page)
{
    struct sitting_roster roster;
    struct import *import = page_stashed(page);
    const char *result = staff_url(page, "/sittings/%s/import/%s", page->id, page->web.form_id);
    if (!import && staff_bulk_sent(page) != STAFF_UNSENT) {
        page_done(page, result, NULL);
        return;
    }
    if (!import && sitting_roster_read(page, ROSTER_WHOLE, NULL, &roster))
        import = open_import(page, &roster);
    page->web.stops_when_gone = !page_field(page, "import")[0];
    if (!import || !page_await_work(page, work_on, import) ||
        !staff_work_settle(page, &import->work) ||
        page_ask_encoding(page, FILES, &import->encoding))
        return;
    if (!import->trial)
        page_problem(page, "files", TEXT_SITTING_NO_FILE);
    if (import->work.begun)
        page_done(page, result, NULL);
    else if (!sitting_roster_read(page, ROSTER_FIRST, NULL, &roster))
        return;
    else if (import->trial)
        show_trial(page, &roster, import);
    else
        show_start(page, &roster);
}

static void choose_files(struct page *page)
{
    struct sitting_roster roster;
    if (json_array_size(page_fields(page, STAFF_TOO_LARGE)))
        page_problem(page, "files", TEXT_SITTING_TOO_LARGE);
    if (sitting_roster_read(page, ROSTER_FIRST, NULL, &roster))
        show_start(page, &roster);
}

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/sittings/{}/import", STAFF_REGISTRAR, choose_files},
    {STAFF_FILES, "/A/sittings/{}/import", STAFF_REGISTRAR, take_files},
    {STAFF_GET, "/A/sittings/{}/import/{}", STAFF_REGISTRAR, sitting_import_result},
    {STAFF_POST, "/A/sittings/{}/import/{}", STAFF_REGISTRAR, sitting_import_result},
    {0}};

/* A coordinator has these lines already. */
static void imports_today(struct page *page)
{
    if (!(staff_roles_here(page) & STAFF_COORDINATOR))
        progress_today(page);
}

const struct staff_area exam_import_area = {
    .routes = routes, .today = imports_today, .exam_roles = STAFF_REGISTRAR};
