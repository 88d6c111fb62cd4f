/* Draws and reads the small forms of files_forms.def. */
#include "files.h"

#include "people/people.h"

#include <glib.h>

#include "endorse/v1/staff.pb-c.h"

#include "files_texts.def"

enum {
    TEXT_MOST = 64,
    PERSON_NAME_MOST = 120,
    EMAIL_MOST = 254,
    NEW_ID_DIGITS = 12,
    FILE_DIGITS = 8
};

struct filling {
    struct page *page;
    json_t *facts;        /* the file, and the rater or entry that the form is about */
    json_t *data;         /* of the act being read */
    json_t *person;       /* {id, name, email} of someone to add first, or NULL */
    const char *namesake; /* an applicant who only has the asker's name, or NULL */
};
struct row;
typedef void read_f(struct filling *filling, const struct row *row);

/* A form, or one of the acts and fields that follow it. */
struct row {
    enum { ROW_END, ROW_FORM, ROW_ACT, ROW_FIELD } kind;
    enum wf_message message;
    const char *name, *label, *hint, *source;
    const char *button, *did, *undoes; /* of a form */
    const char *type;                  /* of a field; files_form.html draws it by that */
    read_f *read;
    bool is_optional;
};

/* ---- reading fields ---- */

static const char *typed(struct filling *filling, const struct row *row, const char *name,
                         size_t most)
{
    const char *if_empty = page_say(filling->page, TEXT_FILL_IN, {"field", row->label});
    return files_prose(filling->page, name, most, row->is_optional ? NULL : if_empty);
}

static void read_fixed(struct filling *filling, const struct row *row)
{
    wf_put(filling->data, row->name,
           strcmp(row->source, "true") == 0 ? json_true() : json_string(row->source));
}

static void read_fact(struct filling *filling, const struct row *row)
{
    wf_put(filling->data, row->name, json_incref(json_object_get(filling->facts, row->source)));
}

static void read_reason(struct filling *filling, const struct row *row)
{
    wf_put_text(filling->data, row->name, staff_reason(filling->page));
}

static void read_flag(struct filling *filling, const struct row *row)
{
    wf_put_flag(filling->data, row->name, page_field(filling->page, row->name)[0]);
}

static void read_text(struct filling *filling, const struct row *row)
{
    wf_put_optional(filling->data, row->name, typed(filling, row, row->name, EMAIL_MOST));
}

static void read_date(struct filling *filling, const struct row *row)
{
    if (typed(filling, row, row->name, TEXT_MOST)[0])
        wf_put_text(filling->data, row->name,
                    files_iso(filling->page, page_date_field(filling->page, row->name)));
}

/* "Early Childhood" as "early-childhood" */
static void read_words(struct filling *filling, const struct row *row)
{
    char *plain = g_str_to_ascii(typed(filling, row, row->name, TEXT_MOST), "C");
    GString *slug = g_string_new("");
    for (const char *at = plain; *at; at++) {
        if (!g_ascii_isalnum(*at))
            continue;
        if (slug->len > 0 && !g_ascii_isalnum(at[-1]))
            g_string_append_c(slug, '-');
        g_string_append_c(slug, g_ascii_tolower(*at));
    }
    if (plain[0] && slug->len == 0)
        page_problem(filling->page, row->name,
                     page_say(filling->page, TEXT_FILL_IN, {"field", row->label}));
    wf_put_optional(filling->data, row->name, slug->str);
    (void)g_string_free(slug, true);
    g_free(plain);
}

static void read_figure(struct filling *filling, const struct row *row, const char *pattern,
                        int scale)
{
    const char *text = typed(filling, row, row->name, TEXT_MOST);
    if (g_regex_match_simple(pattern, text, 0, 0))
        wf_put_number(filling->data, row->name,
                      (int64_t)(g_ascii_strtod(text + (text[0] == '$'), NULL) * scale * 2 + 1) / 2);
    else if (text[0])
        page_problem(filling->page, row->name,
                     page_say(filling->page, scale > 1 ? TEXT_ENTER_AMOUNT : TEXT_ENTER_NUMBER,
                              {"field", row->label}));
}

static void read_number(struct filling *filling, const struct row *row)
{
    read_figure(filling, row, "^[0-9]{1,6}$", 1);
}

/* Hours or money, in hundredths. */
static void read_amount(struct filling *filling, const struct row *row)
{
    read_figure(filling, row, "^\\$?[0-9]{1,6}(\\.[0-9]{1,2})?$", 100);
}

static void read_choice(struct filling *filling, const struct row *row)
{
    const char *value = typed(filling, row, row->name, TEXT_MOST);
    if (strcmp(value, "yes") == 0 || strcmp(value, "no") == 0)
        wf_put_flag(filling->data, row->name, strcmp(value, "yes") == 0);
    else
        wf_put_optional(filling->data, row->name, value);
}

/* "FS-IMH" */
static void read_endorsement(struct filling *filling, const struct row *row)
{
    const char *code = typed(filling, row, row->name, TEXT_MOST), *line = strchr(code, '-');
    if (!line)
        return;
    wf_put_text(filling->data, row->name,
                page_format(filling->page, "%.*s", (int)(line - code), code));
    if (row->source[0])
        wf_put_text(filling->data, row->source, line + 1);
    else
        wf_put_flag(filling->data, "endorsed", true);
}

/* "MI" or "US-MI" */
static void read_region(struct filling *filling, const struct row *row)
{
    char *region = g_ascii_strup(typed(filling, row, row->name, TEXT_MOST), -1);
    const char *home = filling->page->locale + strlen("en-");
    const char *code =
        strchr(region, '-') ? region : page_format(filling->page, "%s-%s", home, region);
    if (g_regex_match_simple("^[A-Z]{2}-[A-Z0-9]{1,3}$", code, 0, 0)) {
        wf_put_text(filling->data, row->name, code);
        wf_put_text(filling->data, "country", page_format(filling->page, "%.2s", code));
    } else if (region[0]) {
        page_problem(filling->page, row->name, row->hint);
    }
    g_free(region);
}

/* Someone whom the association knows keeps their record, since their endorsements count. */
static void read_person(struct filling *filling, const struct row *row)
{
    struct page *page = filling->page;
    const char *name = typed(filling, row, "name", PERSON_NAME_MOST);
    const char *email = files_prose(page, "email", EMAIL_MOST,
                                    strcmp(row->source, "emailed") == 0 ? TEXT_ENTER_EMAIL : NULL);
    if (!name[0] || page_has_problems(page))
        return;
    const json_t *known = files_ask_list(
        page, json_pack("{s:s s:s s:s s:b s:O*}", "view", "person", "find", name, "email", email,
                        "by_name", strcmp(row->source, "by name") == 0, "involved",
                        json_object_get(filling->facts, "involved")));
    const char *id = wf_text_in(known, "person");
    if (!id[0]) {
        id = page_format(page, "P-%s", wf_text_in(filling->facts, "new_id"));
        filling->person =
            page_keep(page, json_pack("{s:s s:s s:s}", "id", id, "name", name, "email", email));
    }
    wf_put_text(filling->data, row->name, id);
}

static const struct row rows[] = {
#define FORM(its_name, back, title, lead, its_button, its_did, its_undoes)                         \
    {.kind = ROW_FORM,                                                                             \
     .name = its_name,                                                                             \
     .source = back,                                                                               \
     .label = title,                                                                               \
     .hint = lead,                                                                                 \
     .button = its_button,                                                                         \
     .did = its_did,                                                                               \
     .undoes = its_undoes},
#define ACT(its_message, person)                                                                   \
    {.kind = ROW_ACT, .message = WF_MESSAGE_##its_message, .source = person},
#define FIELD(its_type, member, its_source, its_label, its_hint, optional)                         \
    {.kind = ROW_FIELD,                                                                            \
     .type = "is_" #its_type,                                                                      \
     .read = read_##its_type,                                                                      \
     .name = member,                                                                               \
     .source = its_source,                                                                         \
     .label = its_label,                                                                           \
     .hint = its_hint,                                                                             \
     .is_optional = optional},
#define GIVEN(type, member, source) FIELD(type, member, source, "", "", true)
#define ASK(...) FIELD(__VA_ARGS__, false)
#define OFFER(...) FIELD(__VA_ARGS__, true)
#include "files_forms.def"
    {.kind = ROW_END}};

static bool is_inside(const struct row *row)
{
    return row->kind == ROW_ACT || row->kind == ROW_FIELD;
}

/* ---- drawing ---- */

static json_t *choices_of(const struct filling *filling, const struct row *row)
{
    json_t *own = json_object_get(filling->facts, row->source);
    if (row->read == read_endorsement)
        return files_endorsements(filling->page, "");
    return json_is_array(own) ? json_incref(own) : files_choices(row->source, "");
}

static json_t *field_model(const struct filling *filling, const struct row *row)
{
    struct page *page = filling->page;
    bool is_select = row->read == read_choice || row->read == read_endorsement;
    bool is_input =
        row->label[0] && !is_select && row->read != read_flag && row->read != read_person;
    json_t *field = json_pack("{s:s s:s s:s s:b s:b s:b s:b}", "key", row->name, "label",
                              row->label, "hint", row->hint, row->type, true, "is_optional",
                              row->is_optional, "is_select", is_select, "is_input", is_input);
    wf_put_text(field, "entered",
                page->web.is_post ? page_field(page, row->name)
                                  : wf_text_in(filling->facts, row->source));
    wf_put_text(field, "problem", page_error_of(page, row->name));
    wf_put_text(field, "marks", page_invalid_of(page, row->name));
    wf_put_flag(field, "needs_email", strcmp(row->source, "emailed") == 0);
    if (is_select)
        wf_put(field, "choices", choices_of(filling, row));
    return field;
}

static void draw(const struct filling *filling, const struct row *form)
{
    json_t *model = filling->facts, *fields = json_array();
    for (const struct row *row = form + 1; is_inside(row); row++) {
        if (row->kind == ROW_FIELD)
            files_append(fields, field_model(filling, row));
    }
    wf_put(model, "fields", fields);
    wf_put_text(model, "heading", form->label);
    wf_put_said(model, "lead", form->hint, {"rater", wf_text_in(model, "rater_name")},
                {"item", wf_text_in(model, "text")}, {"date", wf_text_in(model, "last_day")},
                {"provider", wf_text_in(model, "provider_name")},
                {"claim", wf_text_in(model, "claim")},
                {"route", files_name("route", wf_text_in(model, "route"))});
    wf_put_text(model, "button", form->button);
    wf_put_text(model, "back", form->source);
    wf_put_flag(model, "narrow", true);
    files_show(filling->page, "files_form.html", form->label, model);
}

/* ---- acting ---- */

/* The address goes first: it is the likelier to be refused. */
static bool add_person(struct page *page, const json_t *person, bool *is_begun)
{
    const char *to = page_format(page, "intake/person/%s", wf_text_in(person, "id"));
    const char *email = wf_text_in(person, "email");
    if (email[0] &&
        !page_act(page, &(struct page_call){.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                            .to = to,
                                            .data = json_pack("{s:s}", "email", email),
                                            .field = "email"})
             ->is_ok)
        return false;
    *is_begun = email[0];
    return page_act(page, &(struct page_call){.message = WF_MESSAGE_PERSON_NAME_CHANGED,
                                              .to = to,
                                              .data = json_pack("{s:s}", "displayName",
                                                                wf_text_in(person, "name")),
                                              .field = "name"})
        ->is_ok;
}

static bool send_act(const struct filling *filling, const struct row *act, json_t *data,
                     bool is_dry)
{
    struct page *page = filling->page;
    const char *to =
        act->source ? page_format(page, "intake/person/%s", wf_text_in(filling->facts, act->source))
                    : files_address(page, wf_text_in(filling->facts, "id"));
    const struct page_answer *answer = page_act(page, &(struct page_call){.message = act->message,
                                                                          .to = to,
                                                                          .data = json_incref(data),
                                                                          .is_dry = is_dry,
                                                                          .is_optional = true});
    const struct row *field = act + 1;
    if (answer->is_ok || !answer->has_come)
        return answer->is_ok;
    while (field->kind == ROW_FIELD &&
           !(field->label[0] && g_str_has_suffix(answer->reason, field->name)))
        field++;
    if (answer->reply == WF_REPLY_INVALID && field->kind == ROW_FIELD)
        page_problem(page, field->name, page_say(page, TEXT_CHECK_FIELD, {"field", field->label}));
    else
        page_problem(page, NULL, answer->text[0] ? answer->text : TEXT_NO_ANSWER);
    return false;
}

/* The gate would refuse the asker's own address or name only after it has made a record.  A rater or a supervisor may have
 * their name, since that is no case of theirs. */
static bool is_someone_else(struct filling *filling, const char *applicant)
{
    struct page *page = filling->page;
    const char *id = filling->person ? wf_text_in(filling->person, "id") : applicant;
    const char *name = filling->person ? wf_text_in(filling->person, "name") : staff_name(page, id);
    const json_t *all =
        people_askers(page, json_pack("[{s:s s:s s:s}]", "id", id, "name", applicant[0] ? name : "",
                                      "email", wf_text_in(filling->person, "email")));
    const json_t *found = json_object_get(all, id);
    if (strcmp(wf_text_in(found, "reason"), STAFF_OWN_CASE) == 0) {
        page_problem(page, "email", applicant[0] ? wf_text_in(found, "text") : TEXT_YOUR_ADDRESS);
    } else if (found) {
        wf_put_flag(filling->facts, "asks_namesake", true);
        filling->namesake = id;
        if (!page_field(page, "namesake")[0])
            page_problem(page, "namesake", TEXT_YOUR_NAME);
    }
    return all && !page_has_problems(page) && !page_is_waiting(page);
}

/* No one is added for an act that would be refused. */
static bool may_begin(struct filling *filling, const struct row *act, json_t *data)
{
    const char *applicant =
        act->message == WF_MESSAGE_APPLICATION_REGISTERED ? wf_text_in(data, "personId") : "";
    if ((filling->person || applicant[0]) && !is_someone_else(filling, applicant))
        return false;
    return !filling->person || send_act(filling, act, data, true);
}

/* Stores the asker's word that the applicant only has their name, which someone else is then asked to confirm. */
static bool deny(struct page *page, const char *person)
{
    Endorse__V1__AccountAct act = ENDORSE__V1__ACCOUNT_ACT__INIT;
    act.kind = ENDORSE__V1__ACCOUNT_ACT_KIND__ACCOUNT_ACT_UNTIE;
    act.person = (char *)person;
    return page_act(page,
                    &(struct page_call){.message = WF_MESSAGE_ACCOUNT_ACT,
                                        .to = page_format(page, "intake/account/%s", page->account),
                                        .payload = &act.base})
        ->is_ok;
}

static bool send_all(const struct filling *filling, const struct row *form, const json_t *acts)
{
    struct page *page = filling->page;
    size_t sent = 0;
    bool is_added = false;
    bool is_ok = (!filling->person || add_person(page, filling->person, &is_added)) &&
                 (!filling->namesake || deny(page, filling->namesake));
    /* With its name, the new record is closed to the asker. */
    if (is_ok && filling->person && filling->namesake) {
        page_problem(page, NULL, TEXT_NAMESAKE_WAITS);
        return false;
    }
    is_added |= is_ok && filling->person;
    for (const struct row *row = form + 1; is_ok && is_inside(row); row++) {
        if (row->kind != ROW_ACT)
            continue;
        is_ok = send_act(filling, row, json_array_get(acts, sent++), false);
        is_added &= !is_ok;
    }
    if (is_added && page_has_problems(page))
        page_problem(page, NULL,
                     page_say(page, TEXT_PERSON_STAYS, {"id", wf_text_in(filling->person, "id")}));
    return is_ok;
}

/* Reads all fields, then sends the acts one after the other. */
static bool carry_out(struct filling *filling, const struct row *form)
{
    struct page *page = filling->page;
    json_t *acts = page_keep(page, json_array());
    for (const struct row *row = form + 1; is_inside(row); row++) {
        if (row->kind == ROW_FIELD) {
            row->read(filling, row);
        } else {
            filling->data = json_object();
            files_append(acts, filling->data);
        }
    }
    if (page_has_problems(page) || page_is_waiting(page) ||
        !may_begin(filling, form + 1, json_array_get(acts, 0)))
        return false;
    staff_record(
        page,
        &(struct staff_record_entry){
            .what = form->did,
            .about = page_format(page, "application/%s", wf_text_in(filling->facts, "id")),
            .reason = filling->namesake
                          ? page_say(page, TEXT_NAMESAKE_DENIED, {"number", filling->namesake})
                          : json_string_value(json_object_get(filling->data, "why")),
            .undoes = form->undoes});
    return send_all(filling, form, acts);
}

/* ---- the pages ---- */

/* NULL also if it needs a fact that is not there, such as a rater of this file. */
static const struct row *form_named(const char *name, const json_t *facts)
{
    const struct row *form = rows;
    while (form->kind != ROW_END && (form->kind != ROW_FORM || strcmp(form->name, name) != 0))
        form++;
    if (form->kind == ROW_END)
        return NULL;
    for (const struct row *row = form + 1; is_inside(row); row++) {
        if ((row->read == read_fact || (row->kind == ROW_ACT && row->source)) &&
            !json_object_get(facts, row->source))
            return NULL;
    }
    return form;
}

static void serve(struct page *page, const char *name, json_t *facts)
{
    struct filling filling = {.page = page, .facts = facts};
    wf_put_text(facts, "code", page->association);
    wf_put_text(facts, "today", files_iso(page, page->today));
    wf_put_text(
        facts, "new_id",
        page_format(page, "%.*s", NEW_ID_DIGITS, page->web.is_post ? page->web.form_id : ""));
    const struct row *form = form_named(name, facts);
    if (!form)
        page_not_found(page);
    else if (page->web.is_post && carry_out(&filling, form))
        page_done(page,
                  staff_url(page, "/applications/%s%s", wf_text_in(facts, "id"), form->source),
                  page_say(page, TEXT_DONE, {"what", form->did}));
    else
        draw(&filling, form);
}

/* The field `item` names a rater by their request, or an entry, payment, exception, or reviewer by ID. */
static void add_item(struct page *page, json_t *file)
{
    const char *id = page_field(page, "item");
    if (!wf_id_is_valid(id))
        return;
    json_t *item = json_string(id),
           *request = page_keep(page, json_integer(g_ascii_strtoll(id, NULL, 10)));
    wf_put(file, "item", item);
    (void)json_object_update_missing(
        file, files_find(json_object_get(file, "raters"), "request", request));
    if (strcmp(page->second_id, "drop-fee") == 0)
        (void)json_object_update_missing(
            file, files_find(json_object_get(file, "fees"), "payment", item));
    else
        (void)json_object_update_missing(
            file, files_find(json_object_get(file, "entries"), "entry", item));
    if (json_object_get(file, "rater_id"))
        wf_put_text(file, "rater_email", staff_email(page, wf_text_in(file, "rater_id")));
}

void files_form(struct page *page)
{
    json_t *file = files_open(page);
    if (!file || !files_add_evidence(page, file))
        return;
    add_item(page, file);
    wf_put_text(file, "judged", files_iso(page, (wf_date)wf_number_in(file, "judged_on")));
    if (g_str_has_prefix(page->second_id, "paper")) /* those make a file */
        page_not_found(page);
    else
        serve(page, page->second_id, file);
}

/* The new file's number comes from the form, so sending it twice makes one file. */
void files_paper(struct page *page)
{
    const char *person = page_field(page, "person");
    json_t *facts = NULL;
    if (wf_id_is_valid(person))
        facts = files_ask_list(page, json_pack("{s:s s:s}", "view", "person", "person", person));
    else
        facts = page_keep(page, json_object());
    if (!facts)
        return;
    wf_put_text(facts, "id",
                page_format(page, "%.4s-%.*s", files_iso(page, page->today), FILE_DIGITS,
                            page->web.is_post ? page->web.form_id : ""));
    if (json_object_get(facts, "person"))
        wf_put_text(facts, "text", staff_name(page, person));
    serve(page, person[0] ? "paper-known" : "paper", facts);
}
