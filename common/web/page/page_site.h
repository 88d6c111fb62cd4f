/* page_site.h - what a program does to serve pages (page.h): it fills in a site, and starts a page for each request. */
#ifndef PAGE_SITE_H
#define PAGE_SITE_H

#include "page.h"
#include "wf_asset.h"

#include "endorse/v1/staff.pb-c.h"

/* How one program's pages differ from another's.  All but the first three may be NULL or false. */
struct page_style {
    size_t size; /* of its struct page */
    const struct wf_asset *assets;
    /* Answers a run that has failed or has sent nothing. */
    void (*show_failure)(struct page *page, enum page_failure failure);

    page_f *begin_run, *end_run;        /* around each run; both may ask */
    bool (*may_act)(struct page *page); /* before an act leaves; it may make the act wait */
    page_f *before_answer;              /* once, with the response that is about to be sent */
    page_f *release;                    /* frees what its struct page owns */
    /* Adds to the model of layout.html. */
    void (*frame)(struct page *page, json_t *frame, const json_t *model);
    /* Sets a name that a template has and its model lacks, if it is one of the program's own. */
    void (*add_name)(struct page *page, json_t *model, const char *name);
    /* These say who asks: to any owner, and in a StaffQuestion. */
    const char *(*actor)(struct page *page);
    void (*sign)(const struct page *page, Endorse__V1__StaffQuestion *question);

    const char *cookie_prefix, *cookie_path; /* the path is that without TLS */
    bool restores_choices; /* boxes, radio buttons, and options are checked as they were sent */
    bool retries; /* a busy owner is asked again, and so is one who has only stored an act */
};

struct page_site {
    const struct page_style *style;
    struct wf_worker *worker;
    struct wf_http *http;
    uint8_t key[32]; /* of form tokens and of the sentence after an act */
    bool is_secure;  /* behind TLS */
    GQueue pages;
    json_t *failed; /* when each route last failed; a site that borrows a server borrows this too */
};

static inline struct page_base *page_base(const struct page *page)
{
    return (struct page_base *)page;
}

/* For what must happen once however often the page runs, such as counting it against a limit. */
static inline bool page_is_first_run(const struct page *page)
{
    return page_base(page)->runs == 1;
}

/* Fills in the front's address, port, and proxies from the settings, and listens.  Unless the front has its own
 * `refuse`, what the server refuses gets a bare page with the sentence of page_site_why_refused(). */
int page_site_listen(struct page_site *site, const char *port_setting, struct wf_http_front front,
                     struct wf_error *error) WF_MUST_CHECK;
const char *page_site_why_refused(unsigned status);
wf_http_refuse_f page_site_refuse;
/* Call it once a turn.  Returns the latest time for the next call. */
wf_time page_site_turn(struct page_site *site, wf_time monotonic);
/* The same for a site that borrows the server of another. */
wf_time page_site_turn_pages(struct page_site *site, wf_time monotonic);
void page_site_close(struct page_site *site);
void page_site_send_plain(struct page_site *site, uint64_t ticket, unsigned status,
                          const char *text);
/* Answers /livez, /readyz, and a /robots.txt that keeps search engines out.  False for any other request. */
bool page_site_serve_plain(struct page_site *site, const struct wf_http_request *request);

/* A zeroed page.  Without page_read() it is the program's own work, which answers no one. */
struct page *page_create(struct page_site *site, page_f *serve);
/* Takes what the request says.  Values lose the spaces around them if `trims`.  False: the form is cut off or has
 * too many fields. */
bool page_read(struct page *page, const struct wf_http_request *request, bool trims);
/* Runs the page.  Unless it then waits, this answers and frees it. */
void page_run(struct page *page);
/* Frees a page that still waits, and tells its visitor to try again. */
void page_give_up(struct page *page);
/* True if the page only reads, and its visitor has gone. */
bool page_is_unwanted(const struct page *page);
void page_free(struct page *page);
/* A second click on a button waits for the answer to the first.  True: free this page. */
bool page_joins_its_twin(struct page *page);

/* A detached page (page_work.c) has led its visitor to its own address, with this field at the end of the query. */
#define PAGE_WAITING "waiting"
struct page_progress {
    char step[80];
    size_t done, all;
    bool is_over;
};
/* Finds the page that this field names, if it has the same owner and path, and keeps it working.  NULL: there is none. */
struct page *page_visit_detached(struct page *page, const char *id);
struct page_progress page_work_progress(const struct page *page);
/* The detached page, whose work must be over, answers this page's request. */
void page_hand_over(struct page *page, struct page *detached);

/* Zeroes and frees what malloc gave, or NULL.  A page, its texts, and its answers end this way. */
void page_wipe(void *memory);

/* Without a page: appends a template, with {{>other.html}} and [[text]] as in page_show(). */
int page_template(const struct wf_asset *assets, const char *name, const char *locale,
                  const json_t *model, struct wf_buffer *html,
                  struct wf_error *error) WF_MUST_CHECK;
/* Without a page: finds the form that the language switch must send, and gives it an id.  That is the one with
 * something to type or choose, or else the last that takes a file or `carries_form`.  The layout gets {{#kept_form}},
 * with "id", "action", "is_get", "has_file", and the "button_name" and "button_value" of its first button, all
 * escaped already.  WF_BROKEN: there are two to type in, and the switch is left a link. */
int page_find_kept_form(GString *html, bool carries_form, json_t *layout,
                        struct wf_error *error) WF_MUST_CHECK;
/* Without a page: as page_cookie(), from a Cookie header, which may be NULL. */
bool page_site_cookie(const struct page_site *site, const char *header, const char *name,
                      char *value, size_t size);
/* Without a page: adds the pairs of a query or an encoded form to `fields`, as in page_read().  Returns their number. */
size_t page_fields_read(json_t *fields, struct wf_bytes text, bool trims);

/* ---- between the kit's files ---- */
void page_calls_open(struct page *page);
wf_time page_calls_send(struct page *page); /* returns when the next call is due */
void page_forget_work(struct page *page);   /* drops the answers to page_work_call() */
void page_end_work(struct page *page);
wf_time page_work_turn(struct page *page, wf_time monotonic); /* returns when the next is due */
bool page_work_is_forgotten(const struct page *page); /* detached, and not visited for minutes */
bool page_is_awaited(const struct page_base *web);
void page_answer_tickets(struct page_base *web, const struct wf_http_response *response);
#define PAGE_URL_MARKS "/?&=%#+:," /* what stays unescaped in a redirect's address */
const char *page_add_boxes(struct page *page, const char *html); /* see page_ask_sure() */
const char *page_restore_form(struct page *page, const char *html);

#endif
