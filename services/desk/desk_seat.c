/* Shows an exam reader one of their seats, which is their assignment to one paper.  The seat is read directly from the
 * store: first its state, and then its sealed text and sheet, which must match the hashes in the state.  Both are
 * opened only for this page, and desk_seat_free wipes them.  The state selects the template.  See SPEC.md, "Pages".
 *
 * The buffers of the connection and the bus are not wiped, only freed. */
#include "desk.h"

#include "page_merge.h"
#include "wf_seal.h"

#include <string.h>

enum { ARENA_SIZE = 256 * 1024 };

/* ---- reading ---- */

struct papers {
    struct wf_buffer text, sheet;
};

static void take_member(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct papers *papers = context;
    bool is_text = member.length == strlen(SEAT_INDEX_TEXT) &&
                   memcmp(member.data, SEAT_INDEX_TEXT, member.length) == 0;
    struct wf_buffer *to = is_text ? &papers->text : &papers->sheet;
    wf_buffer_clear(to);
    wf_buffer_append(to, value.data, value.length);
}

/* State and index are read separately; a different hash means a commit came in between. */
static int check_paper(const struct desk_seat_paper *wanted, const struct wf_buffer *found,
                       struct wf_error *error)
{
    uint8_t sha256[32];
    if (!wanted->length)
        return 0;
    wf_sha256(wf_buffer_bytes(found), sha256);
    if (found->length == wanted->length && memcmp(sha256, wanted->sha256, sizeof sha256) == 0)
        return 0;
    return wf_fail(error, WF_CONFLICT, "the text or sheet of this seat does not fit its state");
}

static int open_text(struct desk *desk, const char *code, const struct wf_buffer *sealed,
                     struct desk_seat *seat, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    int result = desk_seat_open_text(&desk->service, code, seat->state.text_version,
                                     wf_buffer_bytes(sealed), &plain, error);
    if (!result)
        seat->text = (const Endorse__V1__PaperText *)wf_unpack(
            &endorse__v1__paper_text__descriptor, wf_buffer_bytes(&plain), &seat->arena);
    wf_buffer_wipe(&plain);
    return result;
}

/* Replaces a sealed member of the sheet with its text, which `plain` owns. */
static bool open_words(const struct desk_seat *seat, const char *label, const char **member,
                       struct wf_buffer *plain)
{
    bool is_open = !**member || wf_unseal_text(seat->text_key, label, *member, plain);
    *member = wf_buffer_string(plain);
    return is_open;
}

static int open_sheet(struct desk *desk, const char *code, const struct wf_buffer *sealed,
                      struct desk_seat *seat, struct wf_error *error)
{
    struct wf_buffer plain = {0};
    int result = desk_seat_open_sheet(&desk->service, code, wf_buffer_bytes(sealed), &plain, error);
    Endorse__V1__SeatSheet *sheet =
        result ? NULL
               : (Endorse__V1__SeatSheet *)wf_unpack(&endorse__v1__seat_sheet__descriptor,
                                                     wf_buffer_bytes(&plain), &seat->arena);
    wf_buffer_wipe(&plain);
    if (sheet &&
        !(open_words(seat, WF_READER_FEEDBACK_LABEL, &sheet->feedback, &seat->feedback) &&
          open_words(seat, WF_COMMITTEE_NOTE_LABEL, &sheet->committee_note, &seat->committee_note)))
        return wf_fail(error, WF_BROKEN, "the feedback of this seat does not open");
    seat->sheet = sheet;
    return result;
}

static int read_papers(struct desk *desk, const char *code, struct desk_seat *seat,
                       struct wf_error *error)
{
    char name[SEAT_INDEX_MAX];
    struct papers papers = {0};
    desk_seat_index_name(code, name);
    int result =
        wf_store_hash(desk->service.store, wf_partition(code), name, take_member, &papers, error);
    if (!result && (check_paper(&seat->state.text, &papers.text, error) ||
                    check_paper(&seat->state.sheet, &papers.sheet, error)))
        result = -1;
    if (!result)
        result = desk_seat_text_key(&desk->service, code, seat->state.text_version, seat->text_key,
                                    error);
    if (!result && !seat->state.paused)
        result = open_text(desk, code, &papers.text, seat, error);
    if (!result && seat->state.sheet.length)
        result = open_sheet(desk, code, &papers.sheet, seat, error);
    wf_buffer_fini(&papers.text);
    wf_buffer_fini(&papers.sheet);
    return result;
}

static int read_state(struct desk *desk, const char *code, struct desk_seat_state *state,
                      struct wf_error *error)
{
    struct wf_load load = {.kind = desk_seat_machine.kind, .id = code};
    int result = wf_store_load(desk->service.store, &load, 1, error);
    wf_fields_sort(&load.fields);
    if (!result)
        result = desk_seat_read(&load.fields, state, error);
    wf_fields_fini(&load.fields);
    return result;
}

static int load(struct desk *desk, const char *code, struct desk_seat *seat, struct wf_error *error)
{
    memset(seat, 0, sizeof *seat);
    wf_arena_init(&seat->arena, ARENA_SIZE);
    if (read_state(desk, code, &seat->state, error))
        return -1;
    if (!desk_seat_is_there(&seat->state))
        return wf_fail(error, WF_NOT_FOUND, "this seat is gone");
    seat->form = wf_exam_form_named(desk->service.book, seat->state.form);
    if (!seat->form)
        return wf_fail(error, WF_CONFIG, "the form %s is gone", seat->state.form);
    return read_papers(desk, code, seat, error);
}

bool desk_seat_load(struct page *page, struct desk_seat *seat)
{
    struct wf_error error = {0};
    int result = load(page->desk, page->id, seat, &error);
    if (result && error.code == WF_CONFLICT) { /* A second reading tells a commit from damage. */
        desk_seat_free(seat);
        result = load(page->desk, page->id, seat, &error);
    }
    if (result == 0)
        return true;
    if (error.code == WF_NOT_FOUND) {
        desk_show_gone(page);
        return false;
    }
    if (error.code != WF_AGAIN && error.code != WF_UNKNOWN) /* Redis has answered. */
        page_report_failure(page, "why=%s", error.text);
    desk_show_again(page);
    return false;
}

void desk_seat_free(struct desk_seat *seat)
{
    explicit_bzero(&seat->state, sizeof seat->state);
    explicit_bzero(seat->text_key, sizeof seat->text_key);
    wf_buffer_wipe(&seat->feedback);
    wf_buffer_wipe(&seat->committee_note);
    explicit_bzero(seat->arena.memory, seat->arena.used);
    wf_arena_fini(&seat->arena);
}

void desk_seats_summarize(struct page *page,
                          struct desk_summary summaries[static DESK_READER_SEATS_MAX])
{
    for (size_t i = 0; i < DESK_READER_SEATS_MAX && page->state.seats[i].code[0]; i++) {
        struct desk_seat seat;
        struct wf_error error = {0};
        int result = load(page->desk, page->state.seats[i].code, &seat, &error);
        summaries[i] = (struct desk_summary){.form = seat.form, .has_text = seat.text != NULL};
        if (seat.text)
            summaries[i].length = desk_length_of(seat.form, seat.text);
        desk_seat_free(&seat);
        if (result && (error.code == WF_AGAIN || error.code == WF_UNKNOWN))
            return; /* Redis is silent, and each further seat would wait for it again. */
    }
}

/* ---- showing ---- */

static const char *template_of(const struct desk_seat_state *seat, const struct desk_shown *shown)
{
    if (shown->print && seat->state >= DESK_SEAT_OPENED)
        return "print.html";
    if (seat->state == DESK_SEAT_LOCKED)
        return "locked.html";
    if (seat->state == DESK_SEAT_OPENED)
        return shown->review ? "review.html" : "score.html";
    return "offer.html";
}

static const char *title_of(const struct desk_shown *shown)
{
    if (shown->findings && shown->findings->count)
        return TEXT_TITLE_FINDINGS;
    return shown->problem ? TEXT_TITLE_PROBLEM : TEXT_TITLE_SEAT;
}

void desk_seat_page(struct page *page, const struct desk_seat *seat, const struct desk_shown *shown)
{
    const struct desk_seat_state *state = &seat->state;
    /* After a merge conflict, the page must not autosave until the reader has resolved it. */
    struct desk_view view = {.code = page->id,
                             .csrf = page->csrf,
                             .form = seat->form,
                             .seat = state,
                             .text = seat->text,
                             .unsaved = shown->sheet && !page_has_problems(page),
                             .print = shown->print,
                             .problem = shown->problem,
                             .problem_field = shown->problem_field,
                             .findings = shown->findings};
    desk_sheet_from_message(seat->form, seat->sheet, &view.sheet);
    view.seen = page_seen(page, page_keep(page, desk_sheet_fields(seat->form, &view.sheet)));
    if (shown->sheet)
        view.sheet = *shown->sheet;
    json_t *model = desk_view_model(&view);
    wf_put_flag(model, "offered", state->state == DESK_SEAT_OFFERED);
    wf_put_flag(model, "accepted", state->state == DESK_SEAT_ACCEPTED);
    page->is_wide = state->state == DESK_SEAT_OPENED && !shown->review && !shown->print;
    page->has_script = state->state >= DESK_SEAT_OPENED;
    page_show_status(page, shown->status, template_of(state, shown), title_of(shown), model);
}

/* Checks the reader's list before reading the seat, so a foreign code looks like an unknown one. */
static void show_own(struct page *page, bool print)
{
    struct desk_seat seat;
    if (desk_visit(page) == DESK_UNKNOWN) {
        desk_show_again(page);
    } else if (page->visitor == DESK_STRANGER) {
        page_done(page, "/", NULL);
    } else if (!desk_reader_seat_find(&page->state, page->id)) {
        desk_show_gone(page);
    } else {
        if (desk_seat_load(page, &seat))
            desk_seat_page(page, &seat, &(struct desk_shown){.status = 200, .print = print});
        desk_seat_free(&seat);
    }
}

void serve_seat(struct page *page)
{
    show_own(page, false);
}

void serve_print(struct page *page)
{
    show_own(page, true);
}
