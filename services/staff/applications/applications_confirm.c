/* One page with all that the coordinator must confirm on an application (a "file"): what the applicant reports, such as
 * a payment or a transcript, and whether raters and providers are endorsed.  Each matter is a "part" of the page, and
 * offers some of the small forms of applications_forms.def as choices.
 *
 * offer() copies such a form's rows and gives its fields names of their own, so that many forms fit on one page.
 * save() reads all chosen forms first, and then sends them in turn until one is refused. */
#include "applications.h"

#include "documents/documents_area.h"

#include "confirm_texts.def"

enum { ROWS_MAX = 12 };

static const struct staff_row official_rows[] = {
    // clang-format off
    FORM("official", "", "", "", "", "Entered a transcript", NULL)
        ACT(TRANSCRIPT_RECEIVED)
        GIVEN(fact, "entryId", "entry")
        GIVEN(fixed, "official", "true")
    {0}};
// clang-format on

struct choice {
    struct staff_form form;
    /* The form's rows, with field names that no other field of the page has. */
    struct staff_row rows[ROWS_MAX];
    json_t *part, *shown;
};

struct sheet {
    struct page *page;
    json_t *file, *part; /* the part that is being made */
    GPtrArray *choices, *chosen;
};

/* ---- the parts ---- */

static void add_part(struct sheet *sheet, const char *key, const char *title, json_t *about)
{
    sheet->part = json_pack("{s:s s:s s:[]}", "key", key, "part_title", title, "options");
    (void)json_object_update_missing(sheet->part, about);
    wf_append(json_object_get(sheet->file, "parts"), sheet->part);
}

/* Two transcripts, or two answers, are the same message to the same file, so each part has a number of its own. */
static const struct page_answer *send_part(struct staff_form *form, struct page_call call)
{
    json_t *part = ((struct choice *)form)->part;
    call.number += g_str_hash(wf_text_in(part, "key"));
    if (form->act->message == WF_MESSAGE_TRANSCRIPT_RECEIVED)
        wf_put_optional(call.data, "documentId", wf_text_in(form->facts, "documentId"));
    const struct page_answer *answer = applications_send_act(form, call);
    wf_put_more(part, "acts", answer->is_ok);
    return answer;
}

/* `own` has the facts that the form needs beside the file's and the part's. */
static void offer(struct sheet *sheet, const char *name, const char *label, json_t *own)
{
    struct page *page = sheet->page;
    struct choice *choice = g_new0(struct choice, 1);
    const char *key = wf_text_in(sheet->part, "key");
    const char *value = page_format(page, "%s%s", name, wf_text_in(own, "documentId"));
    json_t *facts = page_keep(page, json_copy(sheet->file));
    (void)json_object_update(facts, sheet->part);
    (void)json_object_update(facts, own);
    choice->form = (struct staff_form){page, facts, "application", page->id, .send = send_part};
    (void)staff_form_open(&choice->form,
                          strcmp(name, "official") ? applications_forms : official_rows, name);
    const struct staff_row *row = choice->form.row;
    for (size_t i = 0; i == 0 || row[i].kind > STAFF_FORM; i++) {
        WF_ASSERT(i + 1 < ROWS_MAX);
        choice->rows[i] = row[i];
        choice->rows[i].field =
            page_format(page, "%s-%s-%s", key, name, row[i].name ? row[i].name : "");
    }
    choice->form.row = choice->rows;
    choice->part = sheet->part;
    choice->shown = json_pack("{s:s s:s}", "value", value, "label", label);
    wf_append(json_object_get(sheet->part, "options"), choice->shown);
    g_ptr_array_add(sheet->choices, choice);
    if (page->web.is_post && strcmp(page_field(page, key), value) == 0)
        g_ptr_array_add(sheet->chosen, choice);
}

/* Adds a part for each degree that lacks an official transcript. It leaves `sheet->part` at the last that has a copy
 * to check, or else at the last of all. */
static void add_degrees(struct sheet *sheet)
{
    struct page *page = sheet->page;
    const json_t *entries = json_object_get(sheet->file, "entries"),
                 *documents = json_object_get(sheet->file, "documents");
    json_t *with_copy = NULL;
    FOR_EACH_IN (entry, entries) {
        const char *id = wf_text_in(entry, "entry");
        if (!wf_flag_in(entry, "is_degree") || wf_flag_in(entry, "dropped") ||
            wf_flag_in(entry, "official"))
            continue;
        add_part(sheet, page_format(page, "degree-%s", id), TEXT_PART_TRANSCRIPT, entry);
        json_t *copies = staff_put_list(sheet->part, "copies");
        FOR_EACH_IN (one, documents) {
            if (!staff_is(one, "entryId", id) || !wf_flag_in(one, "can_mark"))
                continue;
            (void)json_array_append(copies, one);
            offer(sheet, "official",
                  page_format_text(page, TEXT_CHOICE_DOCUMENT, {"name", wf_text_in(one, "name")}),
                  one);
        }
        offer(sheet, "official", TEXT_CHOICE_PAPER, NULL);
        with_copy = json_array_size(copies) > 0 ? sheet->part : with_copy;
    }
    sheet->part = with_copy ? with_copy : sheet->part;
}

/* Shows a notice in a part of its own, or one about transcripts in the part that add_degrees() leaves current. */
static void add_notice(struct sheet *sheet, json_t *notice)
{
    struct page *page = sheet->page;
    const char *topic = wf_text_in(notice, "topic"),
               *owed = applications_format_owed(page, sheet->file);
    static const char *const titles[][2] = {{"about_fees", TEXT_PART_FEES},
                                            {"about_membership", TEXT_PART_MEMBERSHIP},
                                            {"about_transcripts", TEXT_PART_TRANSCRIPT},
                                            {"about_supervision", TEXT_PART_SUPERVISION},
                                            {"about_raters", TEXT_PART_RATERS},
                                            {"about_exam", TEXT_PART_EXAM},
                                            {"about_shared", TEXT_PART_SHARED},
                                            {"about_private", TEXT_PART_PRIVATE}};
    sheet->part = NULL;
    if (wf_flag_in(notice, "about_transcripts"))
        add_degrees(sheet);
    for (size_t i = 0; !sheet->part && i < G_N_ELEMENTS(titles); i++) {
        if (wf_flag_in(notice, titles[i][0]))
            add_part(sheet, titles[i][0], titles[i][1], NULL);
    }
    wf_put_flag(notice, "has_several",
                strstr(wf_text_in(notice, "note"), "\n\n") &&
                    (wf_flag_in(notice, "about_shared") || wf_flag_in(notice, "about_private")));
    wf_put(sheet->part, "notice", json_incref(notice));
    wf_put_text(sheet->part, "item", topic);
    /* `owed` is a formatted amount, so it is above zero if it has a digit other than 0. */
    if (wf_flag_in(notice, "about_fees") && strpbrk(owed, "123456789"))
        offer(sheet, "confirm-fees", page_format_text(page, TEXT_CHOICE_PAID, {"owed", owed}),
              NULL);
    if (wf_flag_in(notice, "about_membership"))
        offer(sheet, "confirm-membership", TEXT_CHOICE_MEMBER, NULL);
    offer(sheet, "answer", TEXT_CHOICE_ANSWER, NULL);
}

/* Someone who is both a rater and a supervisor is asked about once. */
static void add_question(struct sheet *sheet, json_t *question)
{
    struct page *page = sheet->page;
    const char *person = wf_text_in(question, "named_id"),
               *key = page_format(page, "person-%s", person);
    json_t *facts = page_keep(page, json_copy(sheet->file));
    if (wf_array_find(json_object_get(sheet->file, "parts"), "key", key) ||
        !applications_add_named(page, facts, person, ""))
        return;
    json_t *named = json_object_get(facts, "about_named"),
           *suggested = json_object_get(named, "suggested");
    add_part(sheet, key,
             page_format_text(
                 page, wf_flag_in(question, "is_rater") ? TEXT_PART_RATER : TEXT_PART_PROVIDER,
                 {"name", wf_text_in(question, "named_name")}),
             question);
    wf_put(sheet->part, "about_named", json_incref(named));
    if (json_array_size(suggested) == 1) {
        wf_put(named, "chosen", json_incref(json_array_get(suggested, 0)));
        wf_put_text(json_object_get(facts, "as_entered"), "endorsedId",
                    wf_text_in(json_array_get(suggested, 0), "name"));
    }
    /* What the application says only fills the fields, and replaces nothing. */
    if (page->web.is_post)
        (void)json_object_del(facts, "as_entered");
    if (json_array_size(suggested) > 0)
        offer(sheet, "link", TEXT_CHOICE_LINK, facts);
    offer(sheet, "confirm", TEXT_CHOICE_ELSEWHERE, facts);
    offer(sheet, "deny", TEXT_CHOICE_DENY, facts);
}

/* ---- saving ---- */

static void save(struct sheet *sheet)
{
    struct page *page = sheet->page;
    const char *did = "", *saved = "", *reason = NULL;
    for (guint i = 0; i < sheet->chosen->len; i++) {
        struct staff_form *form = sheet->chosen->pdata[i];
        (void)staff_form_read(form);
        did = page_join(page, did, "; ", form->row->did);
        reason = form->reason ? form->reason : reason;
    }
    applications_log(page, (struct staff_record_entry){.what = did, .reason = reason});
    if (page_has_problems(page) || page_is_waiting(page))
        return;
    for (guint i = 0; i < sheet->chosen->len && !page_is_waiting(page); i++) {
        struct choice *choice = sheet->chosen->pdata[i];
        const char *title = wf_text_in(choice->part, "part_title");
        if (!staff_form_send(&choice->form)) {
            if (wf_number_in(choice->part, "acts"))
                saved = page_join(page, saved, "; ", TEXT_PART_BEGUN);
            saved = page_format_text(page, TEXT_PARTS_STOPPED, {"part", title}, {"parts", saved});
            page_problem(page, wf_text_in(choice->part, "key"), saved);
            staff_record_result(page, saved);
            return;
        }
        wf_put_flag(choice->part, "is_saved", true);
        saved = page_join(page, saved, "; ", title);
    }
    page_done(page, applications_url(page, ""),
              page_format_text(page, TEXT_PARTS_SAVED, {"parts", saved},
                               {"name", wf_flag_in(sheet->file, "by_applicant")
                                            ? wf_text_in(sheet->file, "applicant_name")
                                            : ""}));
}

void applications_confirm(struct page *page)
{
    json_t *file = applications_open(page);
    if (!file || !applications_add_evidence(page, file) || !documents_add_part(page, file))
        return;
    g_autoptr(GPtrArray) choices = g_ptr_array_new_with_free_func(g_free),
                         chosen = g_ptr_array_new();
    struct sheet sheet = {page, page_keep(page, json_copy(file)), NULL, choices, chosen};
    const json_t *notices = json_object_get(file, "notices"),
                 *questions = json_object_get(file, "questions");
    (void)staff_put_list(sheet.file, "parts");
    FOR_EACH_IN (notice, notices)
        add_notice(&sheet, notice);
    FOR_EACH_IN (question, questions)
        add_question(&sheet, question);
    if (page_is_waiting(page))
        return;
    if (chosen->len > 0)
        save(&sheet);
    else if (page->web.is_post && choices->len > 0)
        page_problem(page, NULL, TEXT_CHOOSE_A_PART);
    else if (page->web.is_post)
        page_done(page, applications_url(page, ""), TEXT_NO_PART_WAITS);
    for (guint i = 0; i < choices->len; i++) {
        struct choice *choice = choices->pdata[i];
        wf_put_flag(choice->form.facts, "shares_reason", true);
        staff_form_add_fields(&choice->form);
        applications_add_if_saved(&choice->form);
        wf_put_text(
            choice->shown, "fields_part",
            page_format(page, "%s%s", page_render(page, "fields.html", choice->form.facts),
                        page_render(page, "applications_waiting.html", choice->form.facts)));
    }
    wf_put_flag(sheet.file, "narrow", true);
    applications_show(page, "applications_confirm.html", TEXT_CONFIRM_TITLE, sheet.file);
}
