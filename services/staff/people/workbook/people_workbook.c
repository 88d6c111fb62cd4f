/* "Download everything": a workbook of the association's records.  Its questions pass the same gate as those of the pages,
 * so the owners keep back what they keep back there.  A thread has the page ask about one batch of records at a time, so
 * that other pages come between. */
#include "workbook.h"

#include "applications/applications.h"
#include "book/book.h"
#include "wf_category_names.h"
#include "wf_labels.h"
#include "wf_slice.h"
#include "wf_validate.h"

#include "workbook_texts.def"

enum { PEOPLE_AT_ONCE = 100, LOGS_AT_ONCE = 400, FILES_AT_ONCE = 20 };

/* ---- people ---- */

/* An address that the association may not see is shown as a sentence. */
static const char *email_of(const json_t *person)
{
    return wf_email_is_valid(wf_text_in(person, "email")) ? wf_text_in(person, "email") : "";
}

static json_t *endorsed_cell(const json_t *one)
{
    return wf_flag_in(one, "isStartAssumed") ? json_string(IMPORT_UNKNOWN_DAY)
                                             : json_integer(people_int(one, "endorsedOn"));
}

/* The category has the network's name, which every installation knows.  `one` is NULL if they hold nothing. */
static void add_importable(struct workbook *book, const json_t *person, const json_t *one)
{
    int32_t line = people_int(one, "ageLine"), since = people_int(one, "since");
    bool is_on_leave = people_int(one, "status") == PEOPLE_STATUS(INACTIVE_VOLUNTARY);
    bool had_break = people_is_active(one) && since > people_int(one, "endorsedOn");
    const char *status = !one ? TEXT_CELL_NOT_ENDORSED : people_status(one);
    ADD_ROW(book, PEOPLE, "[ss s ss s oi ii s i ss]", WHO(person), email_of(person),
            one ? wf_category_name(people_int(one, "category"), line) : "",
            one ? wf_age_line_code(line) : "", status, endorsed_cell(one), people_due(one),
            had_break ? since : 0, is_on_leave ? people_int(one, "leaveEndsOn") : 0,
            wf_flag_in(person, "unlisted") ? TEXT_CELL_NO : TEXT_CELL_YES,
            people_int(person, "memberUntil"), wf_text_in(person, "phone"),
            wf_text_in(person, "postal"));
}

/* The sheet of people leaves out what has ended for good, since no import brings that in. */
static void add_endorsements(struct page *page, struct workbook *book, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    size_t before = json_array_size(book->rows[PEOPLE]);
    FOR_EACH_IN (one, held) {
        if (people_int(one, "status") != PEOPLE_STATUS(ARCHIVED))
            add_importable(book, person, one);
        ADD_ROW(book, ENDORSEMENTS, "[ss ss ioii s]", WHO(person), people_title(page, one),
                people_status(one), wf_flag_in(one, "isUndated") ? 0 : people_int(one, "since"),
                endorsed_cell(one), people_due(one), people_int(one, "formOn"),
                people_still_missing(page, person));
    }
    if (json_array_size(book->rows[PEOPLE]) == before)
        add_importable(book, person, NULL);
}

/* A refusal leaves a record's rows out, but a busy owner fails the download. */
static json_t *ask(void *page, enum wf_message message, const char *to, json_t *arguments)
{
    const struct page_answer *answer =
        page_query(page, &(struct page_call){message, to, .data = arguments, .is_optional = true});
    if (answer->reply == WF_REPLY_BUSY)
        ((struct page *)page)->web.run.failure = PAGE_UNAVAILABLE;
    return answer->json;
}

static json_t *ask_rows(struct page *page, enum wf_message message, const char *to,
                        json_t *arguments)
{
    return json_object_get(page_keep(page, wf_slices_ask(ask, page, message, to, arguments)),
                           "rows");
}

static enum import_topic training_topic(const json_t *entry)
{
    if (wf_flag_in(entry, "reviewing"))
        return IMPORT_REVIEWING;
    if (staff_is(entry, "topic", "diversity-and-inclusion"))
        return IMPORT_DIVERSITY;
    return staff_is(entry, "topic", "providing-reflective-supervision") ? IMPORT_PROVIDING
                                                                        : IMPORT_TRAINING;
}

/* Intake refuses the older hours of someone whose record is not open to the association. */
static void add_hours(struct page *page, struct workbook *book, const json_t *person,
                      const char *view)
{
    const json_t *rows =
        ask_rows(page, WF_MESSAGE_PEOPLE_READ, "intake",
                 json_pack("{s:s s:s}", "view", view, "person", wf_text_in(person, "id")));
    FOR_EACH_IN (one, rows) {
        const struct {
            const char *kind;
            int64_t hundredths;
        } parts[] = {
            {import_topic_name(training_topic(one)), wf_number_in(one, "trainingHundredths")},
            {import_topic_name(wf_flag_in(one, "peer") ? IMPORT_PEER : IMPORT_SUPERVISION),
             wf_number_in(one, "supervisionHundredths")}};
        for (size_t i = 0; i < G_N_ELEMENTS(parts); i++) {
            if (parts[i].hundredths > 0)
                ADD_ROW(
                    book, HOURS, "[ss sf ii sss]", WHO(person), parts[i].kind,
                    in_units(parts[i].hundredths), staff_date_in(one, "fromOn", 0),
                    staff_date_in(one, "untilOn", 0),
                    wf_text_in(one, json_object_get(one, "provider") ? "provider" : "providerName"),
                    wf_text_in(one, "title"), wf_text_in(one, "presenter"));
        }
    }
}

/* The batch's part of these IDs, as a list that lasts for the run. */
static json_t *batch_of(struct page *page, const struct workbook *book, const json_t *ids)
{
    json_t *some = page_keep(page, json_array());
    for (size_t i = book->next; i < book->end; i++)
        (void)json_array_append(some, json_array_get(ids, i));
    return some;
}

/* Asks about several people at once.  Intake would refuse all of them if one were the asker's own case. */
static json_t *about_cases(const struct workbook *book, const char *view, const json_t *ids)
{
    return json_pack("{s:s s:o}", "view", view, "cases",
                     THOSE_IN(id, ids, !json_object_get(book->barred, json_string_value(id))));
}

/* Someone else's rater or supervisor. */
static bool is_only_named(const json_t *listed)
{
    return wf_flag_in(listed, "isOnlyNamed") &&
           !json_array_size(json_object_get(listed, "endorsements"));
}

static void add_person(struct page *page, struct workbook *book, const json_t *person)
{
    add_endorsements(page, book, person);
    if (people_int(person, "memberUntil"))
        ADD_ROW(book, MEMBERSHIPS, "[ss s i]", WHO(person), email_of(person),
                people_int(person, "memberUntil"));
    if (wf_flag_in(person, "hasHours"))
        add_hours(page, book, person, "held-hours");
    if (wf_flag_in(person, "hasArchive"))
        add_hours(page, book, person, "held-archive");
}

static void add_people(struct page *page, struct workbook *book)
{
    const json_t *ids = batch_of(page, book, book->people);
    g_autoptr(GPtrArray) texts = g_ptr_array_new();
    FOR_EACH_IN (id, ids)
        g_ptr_array_add(texts, (char *)json_string_value(id));
    const char *standings = page_format(page, "renewal/standing/%s~", page->association);
    const json_t *rows = people_rows(page, texts, 0, texts->len),
                 *records = page_ask(page, WF_MESSAGE_PEOPLE_READ, "intake",
                                     about_cases(book, "workbook", ids)),
                 *lines = staff_ask_rows(page, WF_MESSAGE_RENEWAL_READ, standings,
                                         about_cases(book, "accounts", ids));
    if (!rows || !records || !lines)
        return;
    (void)book_open_numbers(page, lines);
    json_t *people = page_keep(page, json_object());
    FOR_EACH_IN (person, rows) {
        if (is_only_named(person))
            continue;
        (void)json_object_update(person, json_object_get(records, wf_text_in(person, "id")));
        (void)json_object_set(people, wf_text_in(person, "id"), person);
        add_person(page, book, person);
    }
    workbook_add_accounts(book, people, lines);
}

static void add_people_notes(struct page *page, struct workbook *book)
{
    const json_t *logged = page_ask(page, WF_MESSAGE_PEOPLE_READ, "intake",
                                    about_cases(book, "logged", batch_of(page, book, book->known)));
    FOR_EACH_IN (one, json_object_get(logged, "rows")) {
        const char *id = json_string_value(one);
        workbook_add_person_notes(page, book, id,
                                  ask_rows(page, WF_MESSAGE_PEOPLE_READ, "intake",
                                           json_pack("{s:s s:s}", "view", "log", "person", id)));
    }
}

/* ---- applications ---- */

/* An application's row in the list, and its parts.  The asker's own has no parts, since intake refuses them. */
struct contents {
    const json_t *listed, *head, *evidence, *log, *entries, *competencies;
};

struct begun {
    struct page *page;
    json_t *first_slice; /* NULL: it must be asked for */
};

static json_t *ask_on(void *context, enum wf_message message, const char *to, json_t *arguments)
{
    struct begun *begun = context;
    if (!begun->first_slice)
        return ask(begun->page, message, to, arguments);
    json_decref(arguments);
    return g_steal_pointer(&begun->first_slice);
}

/* One answer has the parts of most applications.  What it lacks of a part is asked for with these arguments. */
static json_t *part_of(struct page *page, const char *address, const json_t *whole,
                       const char *name, json_t *arguments)
{
    struct begun begun = {page, json_object_get(whole, name)};
    return page_keep(page,
                     wf_slices_ask(ask_on, &begun, WF_MESSAGE_FILE_ASKED, address, arguments));
}

/* The texts of the application's competencies, by code.  Intake gives each list a name, so it is asked for once. */
static const json_t *competencies_of(struct page *page, struct workbook *book, const char *address,
                                     const json_t *whole)
{
    const char *name = json_string_value(json_object_get(whole, "competencies"));
    json_t *texts = json_object_get(book->competencies, name);
    if (texts)
        return texts;
    const json_t *list =
        ask(page, WF_MESSAGE_FILE_ASKED, address, json_pack("{s:s}", "part", "competencies"));
    texts = page_keep(page, json_object());
    FOR_EACH_IN (item, json_object_get(list, "items"))
        wf_put_text(texts, wf_text_in(item, "code"), wf_text_in(item, "text"));
    if (list && name)
        wf_put(book->competencies, name, json_incref(texts));
    return texts;
}

static struct contents ask_contents(struct page *page, struct workbook *book, json_t *file)
{
    const char *address = applications_address(page, wf_text_in(file, "id"));
    wf_put_text(file, "applicant_name",
                applications_person(page, wf_text_in(file, "applicant_id")));
    const json_t *whole =
        ask(page, WF_MESSAGE_FILE_ASKED, address,
            json_pack("{s:s s:b s:b}", "part", "workbook", "as_rows", true, "all_as_sent", true));
    if (!whole)
        return (struct contents){.listed = file};
    return (struct contents){
        .listed = file,
        .head = part_of(page, address, whole, "head", json_object()),
        .evidence =
            part_of(page, address, whole, "evidence", json_pack("{s:s}", "part", "evidence")),
        .log = part_of(page, address, whole, "log",
                       json_pack("{s:s s:b}", "part", "log", "as_rows", true)),
        .entries = part_of(page, address, whole, "entries",
                           json_pack("{s:s s:b}", "part", "entries", "all_as_sent", true)),
        .competencies = competencies_of(page, book, address, whole)};
}

static void add_file(struct page *page, struct workbook *book, const struct contents *contents)
{
    const json_t *file = contents->listed, *head = contents->head,
                 *log = json_object_get(contents->log, "rows");
    ADD_ROW(book, APPLICATIONS, "[s ss ss iiii o ss]", wf_text_in(file, "id"), APPLICANT(file),
            wf_text_in(file, "endorsement"), applications_stage_name(file),
            people_int(file, "registered_on"), people_int(file, "submitted_on"),
            people_int(head, "decided_on"), people_int(head, "endorsed_on"),
            workbook_owed(contents->evidence), wf_text_in(file, "sector"),
            wf_text_in(file, "discipline"));
    workbook_add_decisions(page, book, file, head, log);
    workbook_add_entries(page, book, file, json_object_get(contents->entries, "rows"),
                         contents->competencies);
    workbook_add_file_notes(page, book, file, log);
    workbook_add_fees(page, book, file, contents->evidence);
}

static void add_files(struct page *page, struct workbook *book)
{
    struct contents contents[FILES_AT_ONCE];
    size_t count = book->end - book->next;
    for (size_t i = 0; i < count; i++)
        contents[i] = ask_contents(page, book, json_array_get(book->files, book->next + i));
    /* The rows are most of the work, so they wait for the run that has all answers. */
    if (page_is_waiting(page))
        return;
    for (size_t i = 0; i < count; i++)
        add_file(page, book, &contents[i]);
}

/* ---- the thread ---- */

static void list_records(struct page *page, void *argument)
{
    struct workbook *book = argument;
    g_autoptr(GPtrArray) ids = people_ids(page, WF_MESSAGE_PEOPLE_READ, NULL);
    const json_t *others =
        people_view_list(page, WF_MESSAGE_PEOPLE_READ, "ids", json_pack("{s:b}", "onNoList", true));
    json_t *files = applications_ask_bare_list(page, json_pack("{s:s}", "stage", "any")),
           *barred = people_barred(page);
    if (page_is_waiting(page) || !ids || !others || !files || !barred)
        return;
    book->people = json_array();
    for (guint i = 0; i < ids->len; i++)
        wf_append(book->people, json_string(ids->pdata[i]));
    book->known = json_copy(book->people);
    (void)json_array_extend(book->known, json_object_get(others, "rows"));
    book->files = json_incref(json_object_get(files, "rows"));
    book->barred = json_incref(barred);
}

struct batch {
    struct workbook *book;
    void (*add)(struct page *page, struct workbook *book);
    size_t size;
};

/* The page runs this again whenever answers have come, so each run begins the rows anew. */
static void add_batch(struct page *page, void *argument)
{
    const struct batch *batch = argument;
    for (enum sheet sheet = 0; sheet < SHEETS; sheet++)
        (void)json_array_clear(batch->book->rows[sheet]);
    batch->add(page, batch->book);
}

static void write_rows(const json_t *rows, struct wf_sheet *sheet)
{
    FOR_EACH_IN (row, rows) {
        FOR_EACH_IN (cell, row) {
            char day[WF_DATE_TEXT];
            wf_date date = (wf_date)json_integer_value(cell);
            wf_date_format(date ? date : WF_NO_DATE, day);
            if (json_is_real(cell))
                wf_sheet_number(sheet, json_real_value(cell));
            else if (json_is_string(cell))
                wf_sheet_text(sheet, json_string_value(cell));
            else
                wf_sheet_date(sheet, day);
        }
        wf_sheet_end_row(sheet);
    }
}

static bool add_all(struct page_work *thread, const char *step, struct batch batch, size_t count)
{
    struct workbook *book = batch.book;
    for (book->next = 0; book->next < count; book->next = book->end) {
        book->end = MIN(book->next + batch.size, count);
        page_work_report(thread, step, book->next, count);
        if (!page_work_call(thread, add_batch, &batch))
            return false;
        for (enum sheet sheet = 0; sheet < SHEETS; sheet++)
            write_rows(book->rows[sheet], book->sheets[sheet]);
    }
    return true;
}

static void write_workbook(struct page_work *thread, void *context)
{
    struct workbook *book = context;
    if (!page_work_call(thread, list_records, book) ||
        !add_all(thread, TEXT_STEP_PEOPLE, (struct batch){book, add_people, PEOPLE_AT_ONCE},
                 json_array_size(book->people)) ||
        !add_all(thread, TEXT_STEP_NOTES, (struct batch){book, add_people_notes, LOGS_AT_ONCE},
                 json_array_size(book->known)) ||
        !add_all(thread, TEXT_STEP_FILES, (struct batch){book, add_files, FILES_AT_ONCE},
                 json_array_size(book->files)))
        return;
    page_work_report(thread, TEXT_STEP_WRITING, 0, 0);
    /* An empty file tells the page of a failure. */
    if (wf_sheet_write_book((const struct wf_sheet *const *)book->sheets, SHEETS, &book->file,
                            &(struct wf_error){0}))
        wf_buffer_clear(&book->file);
}

static void free_workbook(void *thing)
{
    struct workbook *book = thing;
    for (enum sheet sheet = 0; sheet < SHEETS; sheet++) {
        json_decref(book->rows[sheet]);
        wf_sheet_free(&book->sheets[sheet]);
    }
    json_decref(book->people);
    json_decref(book->known);
    json_decref(book->files);
    json_decref(book->barred);
    json_decref(book->competencies);
    wf_buffer_fini(&book->file);
    g_free(book);
}

json_t *workbook_left_out(void)
{
    g_auto(GStrv) texts = g_strsplit(TEXT_LEFT_OUT, "|", 0);
    json_t *list = json_array();
    for (char **text = texts; *text; text++)
        wf_append(list, json_pack("{s:s}", "text", *text));
    return list;
}

static struct workbook *open_workbook(struct page *page)
{
    static const struct wf_value sheets[SHEETS] = {
        {TEXT_SHEET_PEOPLE, TEXT_PEOPLE_COLUMNS},
        {TEXT_SHEET_ENDORSEMENTS, TEXT_ENDORSEMENTS_COLUMNS},
        {TEXT_SHEET_MEMBERSHIPS, TEXT_MEMBERSHIPS_COLUMNS},
        {TEXT_SHEET_HOURS, TEXT_HOURS_COLUMNS},
        {TEXT_SHEET_APPLICATIONS, TEXT_APPLICATIONS_COLUMNS},
        {TEXT_SHEET_DECISIONS, TEXT_DECISIONS_COLUMNS},
        {TEXT_SHEET_ACCOUNTS, TEXT_ACCOUNTS_COLUMNS},
        {TEXT_SHEET_ENTRIES, TEXT_ENTRIES_COLUMNS},
        {TEXT_SHEET_NOTES, TEXT_NOTES_COLUMNS},
        {TEXT_SHEET_LEFT_OUT, TEXT_LEFT_OUT_COLUMNS}};
    struct workbook *book = g_new0(struct workbook, 1);
    book->competencies = json_object();
    for (enum sheet sheet = 0; sheet < SHEETS; sheet++) {
        book->rows[sheet] = json_array();
        book->sheets[sheet] = wf_sheet_create(sheets[sheet].name);
        people_sheet_row(book->sheets[sheet], sheets[sheet].value);
    }
    json_auto_t *left_out = workbook_left_out();
    FOR_EACH_IN (one, left_out)
        people_sheet_row(book->sheets[LEFT_OUT], wf_text_in(one, "text"));
    page_stash(page, book, free_workbook);
    return book;
}

void workbook_download(struct page *page)
{
    struct workbook *book = page_stashed(page) ? page_stashed(page) : open_workbook(page);
    if (!page_await_work(page, write_workbook, book))
        return;
    staff_record(page, &(struct staff_record_entry){.what = TEXT_RECORD_EVERYTHING});
    people_download_file(page, "everything", WF_SHEET_XLSX, wf_buffer_bytes(&book->file));
}
