/* The history on a person's page: notes, emails, and what was done, newest first.  It merges the logs of their record
 * at intake, of their standing at renewal, and of the standings of records that were joined into theirs.  A log is a
 * list of steps (wf_activity.h), and a step's "did" names its act.  A step that can still be undone gets a link to the
 * form for that, by the table `undos`.
 *
 * The file begins with the fields of the forms for notes and contact details. */
#include "people.h"

#include "applications/applications_unsent.h"
#include "mail_titles.h"
#include "people_form.h"

#include "person_story_texts.def"

enum { PHONE_MAX = 40, POSTAL_MAX = 200, NOTE_MAX = 2000 }; /* as in fields.def */

/* ---- the fields of their forms ---- */

static void read_phone(struct staff_form *form, const struct staff_row *row)
{
    const char *phone = staff_typed(form, row, PHONE_MAX);
    if (phone[0] && !strpbrk(phone, "0123456789"))
        page_problem(form->page, row->name, TEXT_ENTER_PHONE);
    wf_put_optional(form->data, row->name, phone);
}

static void read_note(struct staff_form *form, const struct staff_row *row)
{
    wf_put_text(form->data, row->name,
                applications_prose(form->page, row->name, NOTE_MAX, TEXT_WRITE_NOTE));
}

const struct staff_field phone_field = {read_phone, .input = "tel"};
const struct staff_field postal_field = {staff_read_text, "text", .max = POSTAL_MAX};
const struct staff_field note_field = {.read = read_note};

/* ---- the story ---- */

struct story {
    struct page *page;
    const json_t *model;
    json_t *lines;
    json_t *seen;      /* the acts that a newer step has done again or undone */
    const char *paper; /* the ID of the paper renewal that can be undone, or "" */
    bool is_ended;     /* of a record that ended in theirs, whose IDs a join may have changed */
};

/* The step `did` can be undone at `form` while the model has the member `needs`.  With a `list`, that member is one of
 * the entry whose `key` is the step's ID. */
static const struct undo {
    const char *did, *form, *what, *needs, *list, *key;
} undos[] = {
    {"payment", "undo-payment", TEXT_THE_PAYMENT, "entry", "payments", "entry"},
    {"returned", "undo-returned", TEXT_THE_RETURN, "returned", "payments", "entry"},
    {"refund", "undo-refund", TEXT_THE_REFUND, "refunded", "payments", "entry"},
    {"hours", "undo-hours", TEXT_THE_HOURS, "entry", "hours", "entry"},
    {"waiver", "undo-waiver", TEXT_THE_WAIVER, "entry", "exceptions", "entry"},
    {"form", "undo-renewal", TEXT_THE_FORM, "form_on", "endorsements", "kind"},
    {"gift", "undo-gift", TEXT_THE_GIFT, .needs = "has_gift"},
    {"credit", "undo-credit", TEXT_THE_CREDIT, .needs = "has_freed"},
    {"extension", "undo-extension", TEXT_THE_EXTENSION, .needs = "extended"},
    {"leave", "undo-leave", TEXT_THE_LEAVE, .needs = "has_leave"},
    {"sanction", "undo-sanction", TEXT_THE_SANCTION, .needs = "has_sanctions"},
    {"lift", "undo-lift", TEXT_THE_LIFT, .needs = "can_undo_lift"},
    {"retirement", "undo-retirement", TEXT_THE_RETIREMENT, .needs = "in_emeritus"},
    {"request", "undo-return", TEXT_THE_REQUEST, .needs = "in_returning"},
    {"request", "undo-return", TEXT_THE_REINSTATEMENT, .needs = "returned_on"},
    {"ending", "undo-end", TEXT_THE_ENDING, .needs = "can_undo_end"},
    {"ending", "undo-death", TEXT_THE_DEATH, .needs = "died"},
    {"death", "undo-death", TEXT_THE_DEATH, .needs = "died"},
    {"audit", "undo-audit", TEXT_THE_AUDIT, .needs = "can_undo_audit"},
    {"records", "undo-records", TEXT_THE_RECORDS, .needs = "can_undo_records"},
    {"audit-result", "undo-result", TEXT_THE_RESULT, .needs = "can_undo_result"},
};

static bool is_set(const json_t *member)
{
    return json_is_true(member) || json_string_length(member) > 0;
}

static void put_undo(struct page *page, json_t *line, const char *form, const char *id,
                     const char *what)
{
    wf_put_text(line, "undo_form", page_format(page, "%s%s%s", form, id[0] ? "?entry=" : "", id));
    wf_put_text(line, "undo_what", what);
}

/* The newest part of a paper renewal offers to remove all of it. */
static bool offer_paper_undo(const struct story *story, const json_t *step, json_t *line)
{
    const char *paper = wf_text_in(step, "paper");
    if (story->is_ended || !paper[0] || strcmp(paper, story->paper) != 0)
        return false;
    if (!wf_flag_in(story->seen, "paper"))
        put_undo(story->page, line, "undo-renewal", "", TEXT_THE_PAPER);
    wf_put_flag(story->seen, "paper", true);
    return json_object_get(line, "undo_form") != NULL;
}

/* Gives the line a link to the form that undoes its step, if this is the newest step of that act; steps come newest
 * first.  A form that names no entry undoes the latest act of its kind.  Once a newer Undo has been seen, we cannot
 * tell which step that is, so the line gets no link.  "More" still offers the form. */
static void offer_undo(const struct story *story, const json_t *step, json_t *line)
{
    const char *did = wf_text_in(step, "did"), *id = wf_text_in(step, "id");
    const char *act = page_format(story->page, "%s%s", did, id);
    bool is_unsure = json_object_get(story->seen, "undo") && (!id[0] || strcmp(did, "form") == 0);
    if (story->is_ended || is_unsure || wf_flag_in(story->seen, act))
        return;
    wf_put_flag(story->seen, act, true);
    for (const struct undo *undo = undos; undo < undos + G_N_ELEMENTS(undos); undo++) {
        if (strcmp(undo->did, did) != 0)
            continue;
        const json_t *subject = undo->list ? staff_find(json_object_get(story->model, undo->list),
                                                        undo->key, json_object_get(step, "id"))
                                           : story->model;
        const char *check = wf_text_in(subject, "check_name"), *by = wf_text_in(line, "by");
        if (check[0])
            wf_put_text(line, "by",
                        page_format(story->page, "%s%s%s", check, by[0] ? ". " : "", by));
        if (is_set(json_object_get(subject, undo->needs)) && !wf_flag_in(subject, "is_others"))
            put_undo(story->page, line, undo->form, id, undo->what);
    }
}

static const char *doer_of(struct page *page, const json_t *step)
{
    const char *actor = wf_text_in(step, "actor");
    if (wf_is_staff(actor))
        return wf_is_staff_of(actor, page->association) ? staff_actor_name(page, actor) : "";
    if (g_str_has_prefix(actor, "portal/"))
        return TEXT_BY_PORTAL;
    if (g_str_has_prefix(actor, "operator/"))
        return TEXT_BY_OPERATOR;
    return strcmp(actor, "self") == 0 ? TEXT_BY_SELF : "";
}

static const char *did_text(const char *did)
{
    static const struct wf_value texts[] = {{"name", TEXT_DID_NAME},
                                            {"email", TEXT_DID_EMAIL},
                                            {"contact", TEXT_DID_CONTACT},
                                            {"note-removed", TEXT_DID_REMOVE_NOTE},
                                            {"death", TEXT_DID_DEATH},
                                            {"death-undone", TEXT_DID_UNDO_DEATH},
                                            {"denial", TEXT_DID_DENIAL},
                                            {"denial-undone", TEXT_DID_UNDO_DENIAL},
                                            {"joined", TEXT_DID_JOIN},
                                            {"import-undone", TEXT_DID_UNDO_IMPORT},
                                            {NULL, ""}};
    return staff_look_up(texts, did);
}

static json_t *add_email(const struct story *story, wf_time at, const char *letter)
{
    json_t *line = applications_add_line(story->page, story->lines, at, mail_letter_title(letter));
    wf_put_flag(line, "is_email", true);
    return line;
}

static void add_step(const struct story *story, const json_t *step)
{
    struct page *page = story->page;
    const json_t *sentences = json_object_get(step, "said"),
                 *letters = json_object_get(step, "letters");
    const char *text = did_text(wf_text_in(step, "did")), *note = wf_text_in(step, "note");
    wf_time at = wf_number_in(step, "at");
    FOR_EACH_IN (sentence, sentences)
        text = page_format(page, "%s%s%s", text, text[0] ? " " : "", json_string_value(sentence));
    FOR_EACH_IN (one, letters) {
        const char *letter = json_string_value(one);
        json_t *email = add_email(story, at, letter);
        wf_put_text(email, "letter", letter);
        wf_time leaves_at =
            staff_undo_end(page, wf_number_in(step, "lettersAt"), WF_UNDO_UNTIL_SEEN);
        if (leaves_at == WF_NEVER)
            wf_put_flag(email, "awaits_list", true);
        else if (leaves_at > page->web.now)
            wf_put_text(email, "leaves_at", staff_clock(page, leaves_at));
    }
    if (json_object_get(step, "failed"))
        applications_mark_failed(add_email(story, at, wf_text_in(step, "failed")), step);
    if (!text[0] && !note[0])
        return;
    json_t *line = applications_add_line(page, story->lines, at, note[0] ? note : text);
    wf_put_text(line, "by", doer_of(page, step));
    wf_put_flag(line, "is_written", note[0]);
    if (note[0])
        put_undo(page, line, "undo-note", wf_text_in(step, "id"), TEXT_THE_NOTE);
    else if (!offer_paper_undo(story, step, line))
        offer_undo(story, step, line);
}

static void add_log(const struct story *story, enum wf_message message, const char *to,
                    json_t *asked)
{
    wf_put_text(asked, "view", "log");
    const json_t *steps = staff_ask_rows(story->page, message, to, asked);
    FOR_EACH_IN (step, steps)
        add_step(story, step);
}

/* A day of this year goes without its year, which is the last word of both "Jan 4, 2027" and "4 Jan 2027". */
static const char *format_day(struct page *page, wf_date on)
{
    if (on == page->today)
        return TEXT_WHEN_TODAY;
    const char *day = people_short_day(page, on);
    if (wf_date_to_civil(on).year != wf_date_to_civil(page->today).year)
        return day;
    const char *end = strrchr(day, ' ');
    if (end[-1] == ',')
        end--;
    return page_format(page, "%.*s", (int)(end - day), day);
}

/* The newest lines stay in sight, as far as they are few, short, and have few links. */
static void divide(struct page *page, json_t *model, const json_t *lines)
{
    enum { LINES_MAX = 6, UNDOS_MAX = 3, BYTES_MAX = 300 };
    json_t *recent = json_array(), *older = json_array();
    size_t links = 0, bytes = 0;
    for (size_t i = 0; i < json_array_size(lines); i++) {
        json_t *line = json_array_get(lines, i);
        wf_put_text(line, "when", format_day(page, staff_date_of(page, wf_number_in(line, "at"))));
        links += json_object_get(line, "undo_form") != NULL;
        bytes += strlen(wf_text_in(line, "text"));
        bool fits = i < LINES_MAX && links <= UNDOS_MAX && bytes <= BYTES_MAX;
        (void)json_array_append(i == 0 || fits ? recent : older, line);
    }
    wf_put_text(model, "story_count",
                json_array_size(older) ? wf_number((int64_t)json_array_size(lines)) : "");
    (void)json_object_update_new(model, json_pack("{s:o s:o s:b}", "story", recent, "older_story",
                                                  older, "is_stand_in", page->is_stand_in));
}

void person_add_story(struct page *page, json_t *model, const json_t *person)
{
    const json_t *ended = json_object_get(person, "endedRecords");
    struct story story = {page, model, page_keep(page, json_array()),
                          .seen = page_keep(page, json_object()),
                          .paper = wf_text_in(json_object_get(person, "paper"), "id")};
    for (size_t i = 0; i <= json_array_size(ended); i++) {
        const char *standing =
            page_format(page, "%s~%s", page->association,
                        wf_text_in(i == 0 ? person : json_array_get(ended, i - 1), "id"));
        if (!wf_id_is_valid(standing))
            continue;
        story.is_ended = i > 0;
        add_log(&story, WF_MESSAGE_RENEWAL_READ, page_format(page, "renewal/standing/%s", standing),
                json_object());
        applications_mark_unsent(page, model, story.lines, "standing", standing);
    }
    story.is_ended = false;
    add_log(&story, WF_MESSAGE_PEOPLE_READ, "intake",
            json_pack("{s:s}", "person", wf_text_in(person, "id")));
    applications_mark_unsent(page, model, story.lines, "person", wf_text_in(person, "id"));
    divide(page, model, story.lines);
}
