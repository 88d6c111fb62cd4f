/* The chief reader's forms about an exam reader: invite one, correct their name and address, change their terms, pause
 * or end their work, and erase them.  The "terms" say which categories a reader is qualified for, in which languages,
 * and how much they read.  Name and address belong to a person's record at intake, and can be changed here only for
 * readers who were invited here.  Everything else is an "order" to the reader. */
#include "readers.h"

#include "page_merge.h"
#include "wf_validate.h"

enum { USUAL_CAPACITY = 10, USUAL_WINDOW = 30 };

/* ---- qualifications ---- */

static void add_choices(struct page *page, json_t *choices, const json_t *rows)
{
    FOR_EACH_IN (row, rows) {
        const char *form = wf_text_in(row, "form");
        const char *key =
            page_format(page, "%s%s%s", wf_text_in(row, "category"), form[0] ? "." : "", form);
        const json_t *known = json_object_get(choices, key);
        if (!known || strcmp(wf_text_in(known, "untilOn"), wf_text_in(row, "untilOn")) < 0)
            wf_put(choices, key, json_incref(row));
    }
}

/* By the value of their box: the reader's own, and then the other categories.  NULL: not yet. */
static json_t *choices_of(struct page *page, const json_t *reader)
{
    const json_t *all =
        page_ask(page, WF_MESSAGE_READERS_READ, "intake", json_pack("{s:s}", "view", "categories"));
    json_t *choices = page_keep(page, json_object());
    add_choices(page, choices, json_object_get(reader, "qualifications"));
    add_choices(page, choices, json_object_get(all, "rows"));
    return all && reader ? choices : NULL;
}

static json_t *read_terms(struct page *page, const json_t *choices)
{
    const json_t *chosen = page_fields(page, "qualified");
    json_t *rows = json_array();
    FOR_EACH_IN (value, chosen) {
        const char *key = json_string_value(value);
        const char *field = page_format(page, "through-%s", key);
        const json_t *choice = json_object_get(choices, key);
        if (choice)
            wf_append(rows, json_pack("{s:s s:O* s:o*}", "category", wf_text_in(choice, "category"),
                                      "form", json_object_get(choice, "form"), "untilOn",
                                      page_field(page, field)[0]
                                          ? json_date(page_date_field(
                                                page, field, page_days(page, WF_MEMBERSHIP)))
                                          : json_string(READERS_NO_END)));
    }
    if (!json_array_size(rows))
        page_problem(page, "qualified", TEXT_NO_CATEGORY);
    json_t *terms = wf_reader_form_read(page);
    wf_put(terms, "qualifications", rows);
    wf_put_flag(terms, "active", true);
    return terms;
}

static void show_terms(struct page *page, const char *title, json_t *model, json_t *choices)
{
    json_t *rows = json_array();
    for (void *at = json_object_iter(choices); at; at = json_object_iter_next(choices, at)) {
        const json_t *choice = json_object_iter_value(at);
        const char *key = json_object_iter_key(at), *until = wf_text_in(choice, "untilOn");
        const char *field = page_format(page, "through-%s", key);
        const char *stored_until = strcmp(until, READERS_NO_END) == 0 ? "" : until;
        wf_append(rows,
                  json_pack("{s:s s:s s:b s:s s:s s:s}", "key", key, "label",
                            readers_qualification(page, choice), "is_chosen", until[0], "value",
                            page->web.is_post ? page_field(page, field) : stored_until, "error",
                            page_error_of(page, field), "invalid", page_invalid_of(page, field)));
    }
    wf_put(model, "choices", rows);
    wf_reader_form_draw(page, model);
    page_show(page, "readers_terms.html", title, json_incref(model));
}

/* ---- an invited reader's record ---- */

static json_t *read_who(struct page *page)
{
    const char *name = page_name_field(page, "name");
    return json_pack("{s:s s:s}", "name", name, "email", page_address_field(page, "email"));
}

static bool send_to_record(struct page *page, enum wf_message message, const char *record,
                           json_t *data)
{
    return page_act(page, &(struct page_call){.message = message,
                                              .to = page_format(page, "intake/person/%s", record),
                                              .data = data})
        ->is_ok;
}

void readers_invite(struct page *page)
{
    json_t *model = page_keep(page, json_pack("{s:b s:i s:i s:i s:[s]}", "narrow", true, "revision",
                                              0, "capacity", USUAL_CAPACITY, "windowDays",
                                              USUAL_WINDOW, "readsLanguages", "en"));
    json_t *choices = choices_of(page, model);
    if (!choices)
        return;
    if (page->web.is_post) {
        char record[PAGE_HEX + 1];
        json_t *data = read_who(page);
        wf_put(data, "terms", read_terms(page, choices));
        page_mac(page, page_format(page, "reader/%s", page->web.form_id), record);
        if (send_to_record(page, WF_MESSAGE_READER_INVITED, record, data))
            page_done(
                page, staff_url(page, "/readers"),
                page_format_text(page, TEXT_DONE_INVITED, {"name", page_field(page, "name")}));
    }
    show_terms(page, TEXT_INVITE, model, choices);
}

/* Only a portal changes the name and the address of its readers. */
static json_t *open_invited(struct page *page)
{
    json_t *reader = readers_open(page);
    if (wf_text_in(reader, "record")[0])
        return reader;
    if (reader)
        page_not_found(page);
    return NULL;
}

void readers_correct(struct page *page)
{
    json_t *reader = open_invited(page);
    if (!reader)
        return;
    wf_put_text(reader, "seen_fields",
                page_merge(page, json_pack("{s:s s:s}", "name", wf_text_in(reader, "name"), "email",
                                           wf_text_in(reader, "email"))));
    if (page->web.is_post && send_to_record(page, WF_MESSAGE_READER_INVITED,
                                            wf_text_in(reader, "record"), read_who(page)))
        page_done(page, wf_text_in(reader, "url"), TEXT_DONE_SAVED);
    wf_put_text(reader, "typed_name", wf_text_in(reader, "name"));
    wf_put_text(reader, "typed_email", wf_text_in(reader, "email"));
    page_show(page, "readers_address.html", TEXT_CORRECT, json_incref(reader));
}

/* A reader who still holds papers cannot be erased.  If invited again, they would be a new person
 * to the pool, and could be given a second place on a paper that they had already scored. */
void readers_erase(struct page *page)
{
    json_t *reader = open_invited(page);
    if (!reader)
        return;
    if (page->web.is_post && wf_number_in(json_object_get(reader, "load"), "holds"))
        page_problem(page, NULL, TEXT_STILL_HOLDS);
    if (page->web.is_post &&
        send_to_record(page, WF_MESSAGE_READER_ERASED, wf_text_in(reader, "record"), json_object()))
        page_done(page, staff_url(page, "/readers"), TEXT_DONE_ERASED);
    page_show(page, "readers_erase.html", TEXT_ERASE, json_incref(reader));
}

/* ---- any reader ---- */

static void order(struct page *page, json_t *data, const char *done)
{
    if (page_act(page, &(struct page_call){.message = WF_MESSAGE_READER_ORDERED,
                                           .to = page_format(page, "intake/reader/%s", page->id),
                                           .data = data})
            ->is_ok)
        page_done(page, staff_url(page, "/readers/%s", page->id), done);
}

void readers_change(struct page *page)
{
    json_t *reader = readers_open(page), *choices = choices_of(page, reader);
    if (!choices)
        return;
    if (page->web.is_post)
        order(page,
              json_pack("{s:s s:I s:o}", "kind", "READER_ORDER_TERMS", "revision",
                        wf_reader_form_revision(page), "terms", read_terms(page, choices)),
              TEXT_DONE_SAVED);
    show_terms(page, TEXT_CHANGE, reader, choices);
}

void readers_order(struct page *page)
{
    static const struct {
        const char *button, *kind, *done;
    } orders[] = {{"pause", "READER_ORDER_PAUSE", TEXT_DONE_PAUSED},
                  {"end", "READER_ORDER_END", TEXT_DONE_ENDED},
                  {"resume", "READER_ORDER_RESUME", TEXT_DONE_RESUMED},
                  {"write", "READER_ORDER_WRITE", TEXT_DONE_WRITTEN},
                  {"follow", "READER_ORDER_FOLLOW", TEXT_DONE_FOLLOWS}};
    bool agrees = page_field(page, "agree")[0];
    const char *association = page_field(page, agrees ? "agree" : "disagree");
    if (!(association[0] ? readers_open_any(page) : readers_open(page)))
        return;
    if (wf_id_is_valid(association))
        order(page,
              json_pack("{s:s s:{s:s s:b}}", "kind", "READER_ORDER_AGREEMENT", "agreement",
                        "association", association, "agrees", agrees),
              agrees ? TEXT_DONE_AGREED : TEXT_DONE_DISAGREED);
    for (size_t i = 0; !association[0] && i < G_N_ELEMENTS(orders); i++) {
        if (strcmp(orders[i].button, page_field(page, "do")) == 0)
            order(page, json_pack("{s:s}", "kind", orders[i].kind), orders[i].done);
    }
    readers_show(page);
}

void readers_end(struct page *page)
{
    json_t *reader = readers_open(page);
    if (reader)
        page_show(page, "readers_end.html", TEXT_END, json_incref(reader));
}
