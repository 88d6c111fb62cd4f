/* Handles the forms that an exam reader posts on the page of a seat, their assignment to one paper.  The field "do"
 * names the button, here called a "deed".  serve_seat_post, at the end, checks the session and the form's token, and
 * sends the act to the seat's machine.  A sheet of scores is first merged with the stored draft and checked.  A page
 * function runs again when the answer arrives, so desk_once sends the act only on the first run.  See SPEC.md, "A seat"
 * and "Pages". */
#include "desk.h"

#include "page_merge.h"
#include "wf_json.h"
#include "wf_seal.h"

enum deed {
#define DEEDS(X)                                                                                   \
    X(ACCEPT, "accept", ACCEPT)                                                                    \
    X(DECLINE, "decline", DECLINE)                                                                 \
    X(OPEN, "open", OPEN)                                                                          \
    X(SAVE, "save", SAVE)                                                                          \
    X(AUTOSAVE, "autosave", SAVE)                                                                  \
    X(STRANGER, "stranger", SAVE)                                                                  \
    X(REVIEW, "review", SAVE)                                                                      \
    X(SUBMIT, "submit", SUBMIT)                                                                    \
    X(RECUSE, "recuse", RECUSE)                                                                    \
    X(QUESTION, "question", QUESTION)                                                              \
    X(KNOWN, "known", KNOWN)                                                                       \
    X(TIME, "time", TAKE_TIME)                                                                     \
    X(CORRECT, "correct", CORRECT)
#define WF_X(symbol, word, act) DEED_##symbol,
    DEEDS(WF_X)
#undef WF_X
        DEED_COUNT
};
static const struct {
    const char *word;
    Endorse__V1__SeatActKind kind;
} deeds[DEED_COUNT] = {
#define WF_X(symbol, word, act) {word, ENDORSE__V1__SEAT_ACT_KIND__SEAT_ACT_##act},
    DEEDS(WF_X)
#undef WF_X
};

/* DEED_COUNT: no button of ours was pressed. */
static enum deed deed_of(struct page *page)
{
    enum deed deed = 0;
    while (deed < DEED_COUNT && strcmp(deeds[deed].word, page_field(page, "do")) != 0)
        deed++;
    return deed;
}

static bool is_of_sheet(enum deed deed)
{
    return deed == DEED_SAVE || deed == DEED_AUTOSAVE || deed == DEED_REVIEW || deed == DEED_SUBMIT;
}

/* ---- answers ---- */

/* Returns 0 unless the text is a number of at most six digits. */
static uint32_t number_of(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    return digits && digits <= 6 && !text[digits] ? (uint32_t)strtoul(text, NULL, 10) : 0;
}

/* Returns why the review page cannot be shown: the seat is paused, or the post is for another version of the text or
 * sheet.  The review page carries the current versions, so without this check, a reader of an older text could lock
 * without seeing the new one. */
static enum desk_seat_reason why_no_review(struct page *page, const struct desk_seat_state *seat)
{
    if (seat->paused)
        return DESK_SEAT_PAUSED;
    if (number_of(page_field(page, "text_version")) != seat->text_version)
        return DESK_SEAT_TEXT_CHANGED;
    return number_of(page_field(page, "sheet_version")) == seat->sheet_version
               ? DESK_SEAT_NO_REASON
               : DESK_SEAT_SHEET_CHANGED;
}

/* Shows the seat's current page, with the sheet as it was posted. */
static void show_seat(struct page *page, struct desk_shown shown)
{
    struct desk_seat seat;
    struct desk_sheet sheet;
    struct desk_findings ignored = {0};
    if (desk_seat_load(page, &seat)) {
        if (is_of_sheet(deed_of(page)) && seat.state.state == DESK_SEAT_OPENED) {
            desk_sheet_from_post(seat.form, page->web.fields, &sheet, &ignored);
            desk_sheet_keep(seat.sheet, &sheet);
            shown.sheet = &sheet;
        }
        enum desk_seat_reason why =
            shown.review ? why_no_review(page, &seat.state) : DESK_SEAT_NO_REASON;
        if (why != DESK_SEAT_NO_REASON)
            shown = (struct desk_shown){.status = 422,
                                        .sheet = shown.sheet,
                                        .problem = desk_seat_machine.reasons[why].text};
        desk_seat_page(page, &seat, &shown);
    }
    desk_seat_free(&seat);
}

static void show_last(struct page *page, const char *title, const char *heading, const char *text)
{
    desk_show_message(page, 200,
                      (struct desk_message){.title = title, .heading = heading, .first = text});
}

/* Responds to an act that was accepted.  Declining, stepping back, and knowing the writer get a
 * final page instead of a redirect, because the seat is closed or may close at any moment. */
static void show_accepted(struct page *page)
{
    enum deed deed = deed_of(page);
    if (deed == DEED_AUTOSAVE && page_stashed(page))
        (void)page_send(page, 200, "application/json", wf_bytes_of(page_stashed(page)));
    else if (deed == DEED_AUTOSAVE)
        desk_send_plain(page, 204, "");
    else if (deed == DEED_REVIEW)
        show_seat(page, (struct desk_shown){.status = 200, .review = true});
    else if (deed == DEED_DECLINE)
        show_last(page, TEXT_TITLE_DECLINED, TEXT_DECLINED_HEADING, TEXT_LEFT);
    else if (deed == DEED_RECUSE)
        show_last(page, TEXT_TITLE_RECUSED, TEXT_RECUSED_HEADING, TEXT_LEFT);
    else if (deed == DEED_KNOWN && strcmp(page_field(page, "known"), "know") == 0)
        show_last(page, TEXT_TITLE_THANKS, TEXT_THANKS_HEADING, TEXT_THANKS);
    else
        page_done(page, page->web.path, NULL);
}

/* The field that lacks a choice; NULL if the refusal is not about one field. */
static const char *field_of(const char *reason)
{
    static const char *const rows[][2] = {
        {"reason-wanted", "reason"}, {"prompt-unknown", "prompt"}, {"known-wanted", "known"}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (strcmp(rows[i][0], reason) == 0)
            return rows[i][1];
    return NULL;
}

static void show_refused(struct page *page, const char *reason, const char *text)
{
    if (deed_of(page) == DEED_AUTOSAVE)
        desk_send_plain(page, 422, text);
    else if (strcmp(reason, "not-yours") == 0)
        desk_show_gone(page);
    else
        show_seat(page, (struct desk_shown){
                            .status = 422, .problem = text, .problem_field = field_of(reason)});
}

/* ---- acting ---- */

static Endorse__V1__WriterKnown known_of(const char *word)
{
    if (strcmp(word, "no") == 0)
        return ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_NO;
    if (strcmp(word, "suspect") == 0)
        return ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_SUSPECT;
    return strcmp(word, "know") == 0 ? ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_YES
                                     : ENDORSE__V1__WRITER_KNOWN__WRITER_KNOWN_UNSPECIFIED;
}

static bool is_word(const char *text)
{
    return strlen(text) <= DESK_SEAT_WORD_MAX &&
           text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789-")] == '\0';
}

static char *seal_words(struct page *page, const struct desk_seat *seat, const char *label,
                        const char *text)
{
    struct wf_buffer sealed = {0};
    if (text[0])
        wf_seal_text(seat->text_key, label, text, &sealed);
    return (char *)page_own_buffer(page, &sealed);
}

/* Sends the act of the pressed button to the seat.  `seat` and `sheet` are NULL for an act without a sheet.  These
 * forms lack the page kit's idempotency token, so each press of a button gets a new key: the core handles repeats,
 * and an act that was refused may be valid later. */
static void act(struct page *page, const struct desk_seat *seat, const struct desk_sheet *sheet)
{
    struct desk_sheet_message message;
    Endorse__V1__SeatAct payload = ENDORSE__V1__SEAT_ACT__INIT;
    payload.reader = page->reader;
    payload.kind = deeds[deed_of(page)].kind;
    if (!sheet && is_word(page_field(page, "reason")))
        payload.reason = page_field(page, "reason");
    if (is_word(page_field(page, "prompt")))
        payload.prompt = page_field(page, "prompt");
    payload.known = known_of(page_field(page, "known"));
    payload.text_version = number_of(page_field(page, "text_version"));
    payload.sheet_version = number_of(page_field(page, "sheet_version"));
    if (sheet) {
        desk_sheet_to_message(seat->form, sheet, &message);
        message.sheet.feedback = seal_words(page, seat, WF_READER_FEEDBACK_LABEL, sheet->feedback);
        message.sheet.committee_note =
            seal_words(page, seat, WF_COMMITTEE_NOTE_LABEL, sheet->committee_note);
        payload.sheet = &message.sheet;
    }
    page->sent =
        desk_act(page, &desk_seat_machine, page->id,
                 (struct page_call){.message = WF_MESSAGE_SEAT_ACTED, .payload = &payload.base});
}

/* ---- sheets are checked before they are sent, so that every mistake is shown at once ---- */

/* Prepares the reply to an autosave.  The browser keeps showing the fields that it sent, so the
 * reply makes those fields the base of its next merge. */
static void prepare_reply(struct page *page, const struct desk_seat *seat)
{
    struct desk_sheet sheet;
    desk_sheet_from_post(seat->form, page->web.fields, &sheet, &(struct desk_findings){0});
    json_auto_t *sent = desk_sheet_fields(seat->form, &sheet);
    json_auto_t *reply = json_pack("{s:{s:s}}", "fields", PAGE_SEEN_FIELD, page_seen(page, sent));
    struct wf_buffer text = {0};
    wf_json_dump(reply, &text);
    page_stash(page, (void *)wf_buffer_string(&text), page_wipe);
}

/* Merges the posted sheet with the stored draft, which another tab may have changed.  If the merge
 * changes a sheet that is being locked, the reader must review it again. */
static void merge(struct page *page, const struct desk_seat *seat, struct desk_findings *findings)
{
    struct desk_sheet stored;
    const char *name = NULL;
    json_t *value = NULL;
    void *next = NULL;
    if (seat->state.state != DESK_SEAT_OPENED || !page_field(page, PAGE_SEEN_FIELD)[0])
        return;
    prepare_reply(page, seat);
    desk_sheet_from_message(seat->form, seat->sheet, &stored);
    json_t *fields = desk_sheet_fields(seat->form, &stored);
    /* Notes and marks of paragraphs that the post does not mention stay out of the merge. */
    json_object_foreach_safe(fields, next, name, value)
    {
        if ((g_str_has_prefix(name, "passage:") || g_str_has_prefix(name, "mark:")) &&
            !json_object_get(page->web.fields, name))
            (void)json_object_del(fields, name);
    }
    json_auto_t *sent = json_copy(page->web.fields);
    (void)page_merge(page, fields);
    if (deed_of(page) == DEED_SUBMIT && !json_equal(sent, page->web.fields))
        page_problem(page, NULL, TEXT_DRAFT_CHANGED);
    /* Each problem of the merge becomes a finding, under the name that findings use: "score:trait1" becomes
     * "trait1", "passage:3" and "mark:3" become "passage-3", and "comment" has no field. */
    const json_t *problems = page->web.run.problems;
    for (size_t i = 0; i < MIN(json_array_size(problems), DESK_FINDINGS_MAX); i++) {
        name = wf_text_in(json_array_get(problems, i), "field");
        if (g_str_has_prefix(name, "score:") || g_str_has_prefix(name, "note:"))
            name = strchr(name, ':') + 1;
        else if (strchr(name, ':'))
            name = page_format(page, "passage-%s", strchr(name, ':') + 1);
        findings->rows[findings->count++] =
            (struct desk_finding){strcmp(name, "comment") == 0 ? "" : name,
                                  wf_text_in(json_array_get(problems, i), "sentence")};
    }
}

/* Mistakes in the sheet are shown only for an opened seat; otherwise the core refuses the act. */
static void act_on_sheet(struct page *page, const struct desk_seat *seat)
{
    struct desk_sheet sheet;
    struct desk_findings findings = {0};
    bool draft = deed_of(page) == DEED_SAVE || deed_of(page) == DEED_AUTOSAVE;
    merge(page, seat, &findings);
    desk_sheet_from_post(seat->form, page->web.fields, &sheet, &findings);
    desk_sheet_keep(seat->sheet, &sheet);
    desk_sheet_check(seat->form, &sheet, draft, &findings);
    if (!findings.count || seat->state.state != DESK_SEAT_OPENED)
        act(page, seat, &sheet);
    else if (deed_of(page) == DEED_AUTOSAVE)
        desk_send_plain(page, 422, findings.rows[0].text);
    else
        desk_seat_page(page, seat,
                       &(struct desk_shown){.status = 422, .sheet = &sheet, .findings = &findings});
}

/* Saves the reader's answer "I do not know the writer" in their draft. */
static void act_as_stranger(struct page *page, const struct desk_seat *seat)
{
    struct desk_sheet sheet;
    desk_sheet_from_message(seat->form, seat->sheet, &sheet);
    sheet.writer_unknown = true;
    act(page, seat, &sheet);
}

static void act_on_seat(struct page *page)
{
    struct desk_seat seat;
    enum deed deed = deed_of(page);
    if (!is_of_sheet(deed) && deed != DEED_STRANGER) {
        act(page, NULL, NULL);
        return;
    }
    if (desk_seat_load(page, &seat)) {
        if (deed == DEED_STRANGER)
            act_as_stranger(page, &seat);
        else
            act_on_sheet(page, &seat);
    }
    desk_seat_free(&seat);
}

static void admit(struct page *page)
{
    if (desk_visit(page) == DESK_UNKNOWN)
        desk_show_again(page);
    else if (page->visitor == DESK_STRANGER || !desk_form_is_ours(page))
        desk_show_denied(page);
    else if (!desk_reader_seat_find(&page->state, page->id))
        desk_show_gone(page);
    else if (deed_of(page) == DEED_COUNT)
        show_seat(page, (struct desk_shown){.status = 422, .problem = TEXT_USE_BUTTONS});
    else
        act_on_seat(page);
}

void serve_seat_post(struct page *page)
{
    const struct page_answer *answer = desk_once(page, admit);
    if (!answer)
        return;
    if (answer->is_ok)
        show_accepted(page);
    else if (answer->reply == WF_REPLY_BUSY)
        desk_show_again(page);
    else
        show_refused(page, answer->reason, answer->text);
}
