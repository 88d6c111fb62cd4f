/* desk.h - the running desk, shared by its pages (page.h). */
#ifndef DESK_H
#define DESK_H

#include "desk_view.h"
#include "page_site.h"
#include "wf_config.h"
#include "wf_link.h"

enum { DESK_SECRET = 32, DESK_SECRET_TEXT = 44 /* base64url and the NUL */ };

/* A visitor who has asked for sign-in links.  See SPEC.md, "Sign-in". */
enum { DESK_ASKERS = 4093 };
struct desk_asker {
    uint64_t client;
    wf_time paid_until; /* monotonic; each request moves it 3 seconds ahead */
};

struct desk {
    struct desk_service service; /* must be first: machines and handlers get its address */
    struct page_site site;
    const struct wf_config *config;
    uint8_t link_key[32];
    int64_t restored_ms; /* when the store was last restored; see wf_restored.h */
    struct desk_asker askers[DESK_ASKERS];
};

int desk_create(struct wf_worker *worker, void **service, struct wf_error *error) WF_MUST_CHECK;
/* Starts listening; call it once the store is open. */
int desk_start(void *service, struct wf_worker *worker, struct wf_error *error) WF_MUST_CHECK;
void desk_destroy(void **service);
int desk_reload(void *service, struct wf_error *error) WF_MUST_CHECK;

extern const struct wf_setting desk_settings[];
extern const size_t desk_setting_count;

enum desk_visitor {
    DESK_SIGNED_IN = 1,
    DESK_STRANGER, /* no session, or an expired one */
    DESK_UNKNOWN   /* the store did not answer */
};

struct page {
    struct page_base web;
    struct desk *desk;
    uint64_t client;
    const char *id;    /* in the path: a seat's code, a paper's handle, or a link's token */
    const char *actor; /* who the next call is made for */
    const struct page_answer *sent; /* the answer that desk_once() waits for */

    /* Who sent the request; desk_visit() sets these. */
    enum desk_visitor visitor; /* 0: not looked up */
    char reader[WF_ID_MAX + 1];
    char pass[WF_ID_MAX + 1]; /* of a redactor; else "" */
    uint8_t session_sha256[32];
    char csrf[DESK_SECRET_TEXT];
    struct desk_reader_state state;
    char new_session[WF_ID_MAX + 1 + DESK_SECRET_TEXT]; /* its cookie, during sign-in */

    bool is_wide, has_script, is_home, is_details; /* for the layout */
};

/* ---- desk_session.c: sessions ---- */

/* Identifies the visitor by their session cookie.  Only a page's first run reads the store. */
enum desk_visitor desk_visit(struct page *page);
/* The CSRF check: whether one of the desk's pages made this form for this session. */
bool desk_form_is_ours(struct page *page);
/* The CSRF check for a form that is posted before sign-in. */
bool desk_first_form_is_ours(struct page *page);

/* The name in a link or cookie is a reader's account, or a redactor's pass: "<account>~<proof>".
 * Only the account is ever stored.  See SPEC.md, "A redactor's check". */
void desk_account_of(const char *name, char account[static WF_ID_MAX + 1]);

/* Puts a new session cookie in page->new_session.  `sha256` gets the hash to be stored. */
void desk_session_make(struct page *page, const char *reader, uint8_t sha256[static 32]);
/* Sets the session's cookie; "" drops it. */
void desk_session_set(struct page *page, const char *cookie);
/* Whether the visitor brings a session from before the last restore. */
bool desk_session_was_restored(struct page *page);
/* Sets the CSRF cookie for a form that is shown before sign-in, and returns its token.  With
 * `keeps`, the request's cookie is reused, so that a form in another tab stays valid. */
const char *desk_first_form_make(struct page *page, bool keeps);

/* What is stored of a reader; an unknown one is a zeroed state.  -1: the store did not answer. */
int desk_reader_load(struct desk *desk, const char *reader, struct desk_reader_state *state,
                     struct wf_error *error) WF_MUST_CHECK;

/* ---- desk_answer.c ---- */
extern const struct page_style desk_style;

/* desk_act sends an act to one of the desk's machines.  desk_call_intake only builds a call: to a
 * paper in intake, or with a NULL handle to intake itself.  The page handles any failure. */
const struct page_answer *desk_act(struct page *page, const struct wf_machine *machine,
                                   const char *id, struct page_call call);
struct page_call desk_call_intake(struct page *page, enum wf_message message, const char *handle,
                                  const ProtobufCMessage *payload);
/* A page runs again when an answer arrives, but the code before an act must run only once, since
 * the act changes what that code read.  `begin` is that code: it responds or sets page->sent.
 * Returns the act's answer once it has arrived, else NULL. */
const struct page_answer *desk_once(struct page *page, page_f *begin);

/* A short page.  Its title names only the kind of page, never a paper. */
struct desk_message {
    const char *title;                    /* NULL: the heading */
    const char *heading, *first, *second; /* up to two paragraphs */
    bool shows_post;                      /* show what was posted, so that the reader can copy it */
};
void desk_show_message(struct page *page, unsigned status, struct desk_message message);
/* The same 404 for every code that is not on the reader's list.  See SPEC.md, "Pages". */
void desk_show_gone(struct page *page);
/* Responds with 503.  The page keeps a posted form, so that the reader can send it again. */
void desk_show_again(struct page *page);
/* 403 for a foreign form or an expired session; shows what was posted. */
void desk_show_denied(struct page *page);
void desk_send_plain(struct page *page, unsigned status, const char *text);

/* ---- desk_seat.c: a seat as it is stored ---- */
struct desk_seat {
    struct desk_seat_state state;
    const struct wf_exam_form *form;
    const Endorse__V1__PaperText *text;  /* NULL while the seat is paused */
    const Endorse__V1__SeatSheet *sheet; /* NULL: none; its feedback and note are opened */
    struct wf_buffer feedback, committee_note;
    uint8_t text_key[32];
    struct wf_arena arena;
};
/* Loads the seat that the URL names.  Returns false, after sending an error page, if the seat is
 * gone or cannot be read now.  Free `seat` in either case. */
bool desk_seat_load(struct page *page, struct desk_seat *seat);
void desk_seat_free(struct desk_seat *seat);
/* Reads the exam and length of each seat on the visitor's list into zeroed `summaries`.  A seat that
 * cannot be read keeps its line without them, and its own page says what is wrong. */
void desk_seats_summarize(struct page *page,
                          struct desk_summary summaries[static DESK_READER_SEATS_MAX]);
/* How to show a seat: with what was posted, and what is wrong with it. */
struct desk_shown {
    unsigned status;
    bool review; /* the page before locking */
    bool print;
    const struct desk_sheet *sheet;      /* NULL: the stored one */
    const char *problem, *problem_field; /* as in struct desk_view */
    const struct desk_findings *findings;
};
void desk_seat_page(struct page *page, const struct desk_seat *seat,
                    const struct desk_shown *shown);

/* ---- the pages of desk_routes.def, and a redactor's home page ---- */
page_f serve_front, serve_sign_in, serve_sign_in_post, serve_address_post, serve_link_post,
    serve_details, serve_copy, serve_sign_out, serve_seat, serve_seat_post, serve_print,
    serve_check, serve_checks;

#endif
