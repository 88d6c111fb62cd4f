/* Acts for one person or many: choose, check who is in, do, and count each result. */
#include "people.h"

#include "wf_json.h"

#include "endorse/v1/face.pb-c.h"

#include "people_texts.def"

enum { USUAL_EXTENSION_DAYS = 30, LETTER_ARENA = 64 * 1024, NAMES_IN_VIEW = 5 };

struct bulk {
    const char *section; /* of the template */
    const char *title, *logged, *undoes;
    const char *done;                             /* with {{people}} */
    const char *(*why_not)(const json_t *person); /* "" if they are in; NULL: all are */
    enum wf_message message;
    const char *reason;
    json_t *data;     /* of each act, or NULL */
    const char *url;  /* to go back to */
    json_t *in, *out; /* the rows of those who are in; the models of those who are not */
};

/* ---- who is in ---- */

static GPtrArray *chosen_ids(struct page *page)
{
    const json_t *ticked = page_fields(page, "person");
    if (!page->web.is_post && people_list_title(page, page_field(page, "list")))
        return people_list(page, page_field(page, "list"));
    GPtrArray *ids = g_ptr_array_new();
    for (size_t i = 0; i < json_array_size(ticked); i++)
        people_split(page, json_string_value(json_array_get(ticked, i)), ids);
    if (ids->len > PEOPLE_BULK_MAX) {
        page_problem(page, NULL, TEXT_TOO_MANY);
        g_ptr_array_set_size(ids, PEOPLE_BULK_MAX);
    }
    return ids;
}

static void leave_out(struct page *page, struct bulk *bulk, const json_t *person, const char *why)
{
    (void)json_array_append_new(bulk->out,
                                json_pack("{s:s s:s s:s}", "id", wf_text_in(person, "id"), "name",
                                          people_name(page, person), "why", why));
}

/* The check page says beforehand whom intake would refuse. */
static const char *why_not_theirs(struct page *page, const json_t *person)
{
    const json_t *own = staff_own_view(page, page->account, "records", NULL);
    const json_t *records = json_object_get(own, "records");
    for (size_t i = 0; i < json_array_size(records); i++) {
        const json_t *record = json_array_get(records, i);
        if (strcmp(wf_text_in(record, "continues"), wf_text_in(person, "id")) == 0 &&
            wf_text_in(record, "refusal")[0])
            return wf_text_in(record, "refusal");
    }
    return "";
}

/* Takes the IDs.  A sent form means those whom its check page showed; from then on, renewal judges them. */
static bool choose(struct page *page, struct bulk *bulk, GPtrArray *chosen)
{
    g_autoptr(GPtrArray) ids = chosen;
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    const json_t *rows = people_rows(page, ids, 0, ids ? ids->len : 0);
    bulk->in = page_keep(page, json_array());
    bulk->out = page_keep(page, json_array());
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *person = json_array_get(rows, i);
        const char *why = bulk->why_not && !page->web.is_post ? bulk->why_not(person) : "";
        if (!page->web.is_post && why_not_theirs(page, person)[0])
            why = why_not_theirs(page, person);
        if (!g_hash_table_add(seen, (char *)wf_text_in(person, "id")))
            continue;
        if (why[0] || json_array_size(bulk->in) == PEOPLE_BULK_MAX)
            leave_out(page, bulk, person, why[0] ? why : TEXT_TOO_MANY);
        else
            (void)json_array_append(bulk->in, person);
    }
    if (!bulk->url)
        bulk->url = json_array_size(rows) == 1
                        ? staff_url(page, "/people/%s", wf_text_in(json_array_get(rows, 0), "id"))
                        : staff_url(page, "/renewals");
    return rows != NULL;
}

static const char *whom(struct page *page, const json_t *people)
{
    size_t count = json_array_size(people);
    return count == 1 ? people_name(page, json_array_get(people, 0))
                      : people_counted(page, (int64_t)count);
}

static void show(struct page *page, const struct bulk *bulk, json_t *model)
{
    size_t in = json_array_size(bulk->in), out = json_array_size(bulk->out);
    json_t *names = json_array();
    for (size_t i = 0; i < in; i++) {
        const json_t *person = json_array_get(bulk->in, i);
        (void)json_array_append_new(names, json_pack("{s:s s:s}", "id", wf_text_in(person, "id"),
                                                     "name", people_name(page, person)));
    }
    (void)json_object_update_new(model, json_pack("{s:o s:O s:s s:s s:b s:b}", "in", names, "out",
                                                  bulk->out, "heading", bulk->title, "back",
                                                  bulk->url, "narrow", true, bulk->section, true));
    wf_put_text(model, "whom", in > 0 ? whom(page, bulk->in) : "");
    wf_put_text(model, "left_out", out > 0 ? people_counted(page, (int64_t)out) : "");
    wf_put_flag(model, "are_many", in > 1);
    wf_put_flag(model, "few_out", out <= NAMES_IN_VIEW);
    page_show(page, "people_bulk.html", bulk->title, model);
}

/* ---- doing it ---- */

/* Returns those for whom it went through.  With only one person, a refusal is a problem of the form. */
static json_t *act_on_all(struct page *page, struct bulk *bulk)
{
    bool is_single = json_array_size(bulk->in) == 1;
    json_t *done = page_keep(page, json_array());
    const char *about =
        page_format(page, "person/%s", wf_text_in(json_array_get(bulk->in, 0), "id"));
    staff_record(page, &(struct staff_record_entry){.what = bulk->logged,
                                                    .about = is_single ? about : NULL,
                                                    .people = is_single ? NULL : bulk->in,
                                                    .reason = bulk->reason,
                                                    .undoes = bulk->undoes});
    for (size_t i = 0; i < json_array_size(bulk->in); i++) {
        json_t *person = json_array_get(bulk->in, i);
        const struct page_answer *answer =
            people_act(page, wf_text_in(person, "id"),
                       (struct page_call){.message = bulk->message,
                                          .data = json_copy(bulk->data),
                                          .is_optional = !is_single});
        if (answer->is_ok)
            (void)json_array_append(done, person);
        else if (answer->has_come && !is_single)
            leave_out(page, bulk, person, answer->text);
    }
    return done;
}

/* False: nothing went through, so the form is to be shown. */
static bool carry_out(struct page *page, struct bulk *bulk)
{
    if (!page->web.is_post || json_array_size(bulk->in) == 0)
        return false;
    const json_t *done = act_on_all(page, bulk);
    if (page_is_waiting(page))
        return true;
    if (json_array_size(done) == 0) {
        if (!page_has_problems(page))
            page_problem(page, NULL, TEXT_NONE_WENT);
        return false;
    }
    const char *result = page_say(page, bulk->done, {"people", whom(page, done)});
    if (json_array_size(bulk->out) == 0)
        page_done(page, bulk->url,
                  bulk->message == WF_MESSAGE_RENEWAL_REMINDED &&
                          !wf_flag_in(json_array_get(done, 0), "isUrgent")
                      ? NULL
                      : result);
    else
        show(page, bulk, json_pack("{s:s}", "result", result));
    return true;
}

/* ---- reminders ---- */

static const char *why_no_reminder(const json_t *person)
{
    const char *why =
        json_object_get(person, "stage") ? wf_text_in(person, "whyNoReminder") : TEXT_NOT_ENDORSED;
    return why[0] ? why : people_unreachable(person);
}

/* The reminder can be sent while the courier is away, so the page does without the letter then. */
static json_t *letter_model(struct page *page, const json_t *person)
{
    Endorse__V1__LetterPreview preview = ENDORSE__V1__LETTER_PREVIEW__INIT;
    struct wf_buffer packed = {0};
    struct wf_error error = {0};
    struct wf_arena arena;
    char path[WF_PATH_MAX];
    if (!json_object_get(person, "reminder"))
        return NULL;
    wf_arena_init(&arena, LETTER_ARENA);
    const ProtobufCMessage *mail =
        wf_json_read(json_object_get(person, "reminder"), &endorse__v1__mail_requested__descriptor,
                     &arena, path, &error);
    if (mail)
        wf_pack(mail, &packed);
    preview.mail = (ProtobufCBinaryData){.data = packed.data, .len = packed.length};
    preview.name = (char *)wf_text_in(person, "name");
    struct page_call call = {.message = WF_MESSAGE_LETTER_PREVIEW,
                             .to = "courier",
                             .payload = &preview.base,
                             .is_optional = true};
    const Endorse__V1__LetterShown *shown =
        page_unpack(page_query(page, &call), &endorse__v1__letter_shown__descriptor);
    wf_buffer_fini(&packed);
    wf_arena_fini(&arena);
    return shown ? json_pack("{s:s s:s s:s}", "subject", shown->subject, "body", shown->body,
                             "name", people_name(page, person))
                 : NULL;
}

void renewals_remind(struct page *page)
{
    struct bulk bulk = {"remind",
                        TEXT_REMIND_TITLE,
                        TEXT_RECORD_REMIND,
                        .done = TEXT_REMINDED,
                        .why_not = why_no_reminder,
                        .message = WF_MESSAGE_RENEWAL_REMINDED};
    bool is_urgent = false;
    if (!choose(page, &bulk, chosen_ids(page)) || carry_out(page, &bulk))
        return;
    size_t count = json_array_size(bulk.in);
    const json_t *first =
        count > 0 ? people_one(page, wf_text_in(json_array_get(bulk.in, 0), "id")) : NULL;
    for (size_t i = 0; i < count; i++)
        is_urgent |= wf_flag_in(json_array_get(bulk.in, i), "isUrgent");
    show(page, &bulk,
         json_pack("{s:o* s:b s:s}", "letter", letter_model(page, first), "is_urgent", is_urgent,
                   "reminders", wf_counted(count, TEXT_ONE_REMINDER, TEXT_REMINDERS)));
}

void renewals_unremind(struct page *page)
{
    struct bulk bulk = {"unremind",           TEXT_UNREMIND_TITLE,
                        TEXT_RECORD_UNREMIND, TEXT_RECORD_REMIND,
                        TEXT_UNREMINDED,      .message = WF_MESSAGE_RENEWAL_REMINDER_WITHDRAWN};
    GPtrArray *ids = page_field(page, "person")[0] ? chosen_ids(page) : people_list(page, "held");
    if (choose(page, &bulk, ids) && !carry_out(page, &bulk))
        show(page, &bulk, json_object());
}

/* ---- more time and waivers ---- */

static const char *why_no_renewal(const json_t *person)
{
    return people_int(person, "due") != 0 || wf_text_in(person, "missing")[0] ? ""
                                                                              : TEXT_NO_RENEWAL;
}

static const char *why_not_back(const json_t *person)
{
    const json_t *endorsements = json_object_get(person, "endorsements");
    for (size_t i = 0; i < json_array_size(endorsements); i++) {
        if (wf_flag_in(json_array_get(endorsements, i), "isOverdue"))
            return "";
    }
    return TEXT_NOT_OVERDUE;
}

static void give_time(struct page *page, struct bulk *bulk)
{
    wf_date ends = page->today;
    bulk->message = WF_MESSAGE_STANDING_EXTENDED;
    if (page->web.is_post) {
        const char *until = people_iso(page, page_date_field(page, "until"));
        bulk->reason = staff_reason(page);
        bulk->data = page_keep(page, json_pack("{s:s s:s s:s}", "untilOn", until, "reason",
                                               TEXT_SEE_RECORD, "decidedBy", page->account));
    }
    if (!choose(page, bulk, chosen_ids(page)) || carry_out(page, bulk))
        return;
    for (size_t i = 0; i < json_array_size(bulk->in); i++) {
        const json_t *person = json_array_get(bulk->in, i);
        wf_date own =
            people_int(person, people_int(person, "due") < page->today ? "lastDay" : "due");
        ends = MAX(ends, own);
    }
    show(page, bulk,
         json_pack("{s:b s:s}", "needs_date", true, "typed_until",
                   people_iso(page, ends + USUAL_EXTENSION_DAYS)));
}

void renewals_extend(struct page *page)
{
    give_time(page, &(struct bulk){"extend", TEXT_EXTEND_TITLE, TEXT_RECORD_EXTEND,
                                   .done = TEXT_EXTENDED, .why_not = why_no_renewal});
}

void renewals_bring_back(struct page *page)
{
    give_time(page, &(struct bulk){"bring_back", TEXT_BRING_BACK_TITLE, TEXT_RECORD_BRING_BACK,
                                   .done = TEXT_BROUGHT_BACK, .why_not = why_not_back});
}

void renewals_waive(struct page *page)
{
    const char *requirement =
        page_field(page, "requirement")[0] ? page_field(page, "requirement") : "renewal-fee";
    struct bulk bulk = {"waive",
                        TEXT_WAIVE_TITLE,
                        TEXT_RECORD_WAIVE,
                        .done = TEXT_WAIVED,
                        .why_not = why_no_renewal,
                        .message = WF_MESSAGE_STANDING_EXCEPTION_GRANTED};
    if (page->web.is_post) {
        bulk.reason = staff_reason(page);
        bulk.data = page_keep(page, json_pack("{s:s s:s s:s s:s}", "exceptionId", page->web.form_id,
                                              "requirement", requirement, "reason", bulk.reason,
                                              "decidedBy", page->account));
    }
    if (choose(page, &bulk, chosen_ids(page)) && !carry_out(page, &bulk))
        show(page, &bulk,
             json_pack("{s:s s:s}", "requirement", requirement, "need", people_need(requirement)));
}

/* ---- the people of an import ---- */

static void act_on_import(struct page *page, struct bulk *bulk)
{
    json_t *asked = json_pack("{s:s s:b}", "import", page->id, "onlyUnreleased",
                              bulk->message == WF_MESSAGE_IMPORT_RELEASED);
    bulk->url = staff_url(page, "/import");
    bulk->data = page_keep(page, json_pack("{s:s s:s*}", "importId", page->id, "reason",
                                           bulk->reason ? TEXT_SEE_RECORD : NULL));
    if (choose(page, bulk, people_ids(page, WF_MESSAGE_RENEWALS_READ, asked)) &&
        !carry_out(page, bulk))
        show(page, bulk, json_object());
}

void import_release(struct page *page)
{
    act_on_import(page,
                  &(struct bulk){"release", TEXT_RELEASE_TITLE, TEXT_RECORD_RELEASE,
                                 .done = TEXT_RELEASED, .message = WF_MESSAGE_IMPORT_RELEASED});
}

void import_undo(struct page *page)
{
    act_on_import(page, &(struct bulk){"unimport", TEXT_UNIMPORT_TITLE, TEXT_RECORD_UNIMPORT,
                                       TEXT_RECORD_IMPORT, TEXT_UNIMPORTED,
                                       .message = WF_MESSAGE_IMPORT_WITHDRAWN,
                                       .reason = page->web.is_post ? staff_reason(page) : NULL});
}
