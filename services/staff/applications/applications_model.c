/* What all pages of applications ("files") share: asking intake, and turning its answers into models for templates.  A
 * page begins with applications_open(), which gives the file's head, and asks for more with applications_part().  Both return NULL
 * until the answer has come, and the page is then run again (page.h).
 *
 * Answers are "dressed": applications_dress() walks a copy and adds words beside each member that holds a date or a person's
 * ID. */
#include "applications.h"

#include "wf_category_names.h"
#include "wf_labels.h"

#include "applications_texts.def"

/* ---- words ---- */

const char *applications_name(const char *group, const char *code)
{
    return wf_label(group, code, "");
}

json_t *applications_choices(const char *group, const char *chosen)
{
    json_t *list = json_array();
    for (const struct wf_label *row = NULL; (row = wf_label_next(group, row));)
        wf_put_flag(staff_add_choice(list, row->code, row->words), "chosen",
                    strcmp(row->code, chosen) == 0);
    return list;
}

/* The endorsement's title, followed by its ages if both age lines have the same title. */
const char *applications_title(struct page *page, int category, int line)
{
    const struct wf_edition *edition = staff_edition(page);
    const char *title = wf_category_title(edition, category, line);
    if (strcmp(wf_category_title(edition, category, 1), wf_category_title(edition, category, 2)) !=
        0)
        return title;
    return page_format(page, "%s, %s", title, applications_name("ages", wf_age_line_code(line)));
}

json_t *applications_endorsements(struct page *page, const char *chosen)
{
    json_t *list = json_array();
    for (int line = 1; line < WF_AGE_LINES; line++) {
        for (int category = 1; category < WF_CATEGORIES; category++) {
            const char *code =
                page_format(page, "%s-%s", wf_category_code(category), wf_age_line_code(line));
            if (wf_policy_offers(staff_edition(page), category, line))
                wf_put_flag(staff_add_choice(list, code, applications_title(page, category, line)),
                            "chosen", strcmp(code, chosen) == 0);
        }
    }
    return list;
}

const char *applications_stage_name(const json_t *row)
{
    /* Downloads hold these words, so a request for more information keeps the name of its stage. */
    bool by_state =
        staff_is(row, "stage", "closed") ||
        (staff_is(row, "stage", "information") && !staff_is(row, "state", "more-information"));
    return by_state ? applications_name("state", wf_text_in(row, "state"))
                    : applications_name("stage", wf_text_in(row, "stage"));
}

const char *applications_format_wait(struct page *page, const json_t *row)
{
    return page_format_text(
        page, applications_name("wait", wf_text_in(row, "wait")),
        {"coordinator", page->role == STAFF_AUDITOR ? TEXT_THE_COORDINATOR : TEXT_YOU},
        {"person", wf_text_in(row, "awaited_name")}, {"date", wf_text_in(row, "due_day")});
}

const char *applications_person(struct page *page, const char *person)
{
    const char *name = staff_name(page, person);
    if (!name[0] && wf_is_staff_account(person))
        return TEXT_ERASED_ACCOUNT;
    return name[0] ? name : page_format_text(page, TEXT_NAMELESS, {"id", person});
}

/* The members that get words beside them.  Of intake's table, this takes only their names. */
static const struct worded {
    enum { WORDED_DAY, WORDED_TIME, WORDED_PERSON } kind;
    const char *name, *words;
} worded[] = {
    {WORDED_PERSON, "person_id", "person_name"}, /* for a page's own models */
#define VIEW(...)
#define VIEW_END
#define ONLY(...)
#define SHOW(...)
#define SHOW_IF(...)
#define SHOW_FACT(...)
#define SHOW_DAY(name, words, ...) {WORDED_DAY, name, words},
#define SHOW_TIME(name, words, ...) {WORDED_TIME, name, words},
#define SHOW_PERSON(name, words, ...) {WORDED_PERSON, name, words},
#include "../../intake/read/application_members.def"
};

static const struct worded *worded_as(const char *name)
{
    static GHashTable *rows;
    if (!rows) {
        rows = g_hash_table_new(g_str_hash, g_str_equal);
        for (size_t i = 0; i < G_N_ELEMENTS(worded); i++)
            (void)g_hash_table_insert(rows, (char *)worded[i].name, (void *)&worded[i]);
    }
    return g_hash_table_lookup(rows, name);
}

void applications_dress(struct page *page, json_t *value)
{
    const char *key;
    json_t *member;
    FOR_EACH_IN (element, value)
        applications_dress(page, element);
    if (!json_is_object(value))
        return;
    const struct worded *found[G_N_ELEMENTS(worded)];
    size_t count = 0;
    json_object_foreach(value, key, member)
    {
        applications_dress(page, member);
        if (worded_as(key))
            found[count++] = worded_as(key);
    }
    for (size_t i = 0; i < count; i++) {
        const struct worded *row = found[i];
        int64_t when = wf_number_in(value, row->name);
        if (row->kind == WORDED_PERSON)
            wf_put_text(value, row->words, applications_person(page, wf_text_in(value, row->name)));
        else if (when)
            wf_put_text(value, row->words,
                        staff_day(page, row->kind == WORDED_TIME ? staff_date_of(page, when)
                                                                 : (wf_date)when));
    }
    if (json_object_get(value, "decision")) {
        wf_put_text(value, "verdict",
                    applications_name("decision", wf_number(wf_number_in(value, "decision"))));
        wf_put_text(value, "tone",
                    applications_name("tone", wf_number(wf_number_in(value, "decision"))));
    }
}

/* ---- asking ---- */

const char *applications_address(struct page *page, const char *id)
{
    return page_format(page, "intake/application/%s", id);
}

const char *applications_url(struct page *page, const char *rest)
{
    const char *area = page->role == STAFF_REVIEWER  ? "reviews"
                       : page->role == STAFF_ADVISOR ? "advising"
                                                     : "applications";
    return staff_url(page, "/%s/%s%s", area, page->id, rest);
}

/* Answers are kept from run to run, so a page gets a copy. */
json_t *applications_dressed(struct page *page, const json_t *answer)
{
    if (!answer)
        return NULL;
    json_t *copy = page_keep(page, json_deep_copy(answer));
    applications_dress(page, copy);
    return copy;
}

/* Tells intake who may review here, so that it finds the files of a reviewer whose role has ended.  False: not yet. */
static bool add_reviewers(struct page *page, json_t *arguments)
{
    if (page->role & (STAFF_REVIEWER | STAFF_ADVISOR))
        return true;
    const json_t *colleagues = staff_colleagues(page, STAFF_REVIEWER);
    json_t *reviewers = json_object();
    FOR_EACH_IN (colleague, colleagues)
        wf_put_flag(reviewers, wf_text_in(colleague, "person"), true);
    wf_put(arguments, "reviewers", reviewers);
    return colleagues != NULL;
}

json_t *applications_ask_bare_list(struct page *page, json_t *arguments)
{
    if (!add_reviewers(page, page_keep(page, arguments)))
        return NULL;
    return staff_ask_list(page, WF_MESSAGE_FILES_ASKED, "intake", json_incref(arguments));
}

json_t *applications_ask_list(struct page *page, json_t *arguments)
{
    return applications_dressed(page, applications_ask_bare_list(page, arguments));
}

json_t *applications_part(struct page *page, json_t *arguments)
{
    return applications_dressed(page, page_ask(page, WF_MESSAGE_FILE_ASKED,
                                               applications_address(page, page->id), arguments));
}

const struct page_answer *applications_try(struct page *page, const char *id, const char *part,
                                           unsigned number)
{
    return page_query(page,
                      &(struct page_call){.message = WF_MESSAGE_FILE_ASKED,
                                          .to = applications_address(page, id),
                                          .data = part ? json_pack("{s:s}", "part", part) : NULL,
                                          .number = number,
                                          .is_optional = true});
}

json_t *applications_entries(struct page *page)
{
    bool edits = page->second_id && g_str_has_prefix(page->second_id, "edit-");
    json_t *asked =
        json_pack("{s:s s:s}", "part", "entries", "edited", edits ? page_field(page, "item") : "");
    const json_t *all =
        staff_ask_list(page, WF_MESSAGE_FILE_ASKED, applications_address(page, page->id), asked);
    /* Dress the entries only when no answer is outstanding. Each answer runs the page again, and dressing a hundred
     * entries is most of its work. */
    return page_is_waiting(page) ? NULL : json_object_get(applications_dressed(page, all), "rows");
}

json_t *applications_open(struct page *page)
{
    json_t *arguments = page_keep(page, json_object());
    json_t *file =
        add_reviewers(page, arguments) ? applications_part(page, json_incref(arguments)) : NULL;
    if (!file || page_is_waiting(page))
        return NULL;
    if (json_object_get(file, "removed_on")) {
        wf_put_text(file, "stage_name", applications_stage_name(file));
        wf_put_flag(file, "narrow", true);
        applications_show(page, "applications_removed.html", wf_text_in(file, "applicant_name"),
                          file);
        return NULL;
    }
    json_t *pending = json_object_get(file, "pending");
    if (pending)
        wf_put_text(pending, "clock",
                    staff_undo_clock(page, wf_number_in(pending, "until"),
                                     wf_flag_in(pending, "is_resumption") ? WF_UNDO_UNTIL_SEEN
                                                                          : WF_UNDO_PLAIN));
    wf_put_text(file, "file_url", applications_url(page, ""));
    wf_put_flag(file, "is_open", wf_flag_in(file, "is_draft") || wf_flag_in(file, "is_in_review"));
    wf_put_flag(file, "has_against",
                wf_number_in(file, "against") > 0 ||
                    json_array_size(json_object_get(file, "opposed")) > 0);
    return file;
}

/* ---- acting and answering ---- */

void applications_show(struct page *page, const char *template_name, const char *title,
                       json_t *model)
{
    page_show(page, template_name, title, json_incref(model));
}

void applications_log(struct page *page, struct staff_record_entry logged)
{
    logged.about = page_format(page, "application/%s", page->id);
    staff_record(page, &logged);
}

bool applications_act(struct page *page, json_t *data)
{
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_FILE_ACT,
                                              .to = applications_address(page, page->id),
                                              .data = data})
        ->is_ok;
}

const char *applications_prose(struct page *page, const char *name, size_t max,
                               const char *if_empty)
{
    return if_empty || page_field(page, name)[0] ? page_required(page, name, max, if_empty) : "";
}
