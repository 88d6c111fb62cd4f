/* Draws, reads, and sends the forms that areas declare as tables of struct staff_row.  A form is a FORM row followed by
 * ACT rows, and each ACT row is followed by the rows of its fields.  A page calls staff_form_open() to find the form,
 * staff_form_read() to fill one JSON object for each act, and staff_form_send() to send them in order.  If the form was
 * not sent or has a problem, staff_form_show() draws it.  `form->facts` is both what the fields start from and the
 * template's model.
 *
 * The last section sends a form's one act to many records.  More than one go as a bulk act, which intake stores whole
 * and then finishes by itself. */
#include "staff_form.h"

#include "page_merge.h"
#include "staff_assets.h"
#include "staff_work.h"
#include "wf_fields.h"
#include "wf_path.h"

#include "staff_texts.def"

enum { NEW_ID_DIGITS = 12 };

/* True for a row that belongs to the FORM row before it. */
static bool is_inside(const struct staff_row *row)
{
    return row->kind == STAFF_ACT || row->kind == STAFF_FIELD;
}

static const char *field_of(const struct staff_row *row)
{
    return row->field ? row->field : row->name;
}

/* ---- fields ---- */

const char *staff_typed(const struct staff_form *form, const struct staff_row *row, size_t max)
{
    struct page *page = form->page;
    if (row->is_optional && !page_field(page, field_of(row))[0])
        return "";
    return page_required(page, field_of(row), max,
                         row->if_empty
                             ? row->if_empty
                             : page_format_text(page, TEXT_FILL_IN, {"field", row->label}));
}

/* False if the field is empty.  Its reader judges its length. */
static bool is_filled(const struct staff_form *form, const struct staff_row *row)
{
    return staff_typed(form, row, SIZE_MAX)[0] != '\0';
}

void staff_read_text(struct staff_form *form, const struct staff_row *row)
{
    size_t max = row->type->max ? row->type->max : row->max;
    wf_put_optional(form->data, row->name, staff_typed(form, row, max));
}

static void read_fixed(struct staff_form *form, const struct staff_row *row)
{
    wf_put(form->data, row->name,
           strcmp(row->source, "true") == 0 ? json_true() : json_string(row->source));
}

static void read_fact(struct staff_form *form, const struct staff_row *row)
{
    wf_put(form->data, row->name, json_incref(json_object_get(form->facts, row->source)));
}

static void read_reason(struct staff_form *form, const struct staff_row *row)
{
    form->reason = staff_reason(form->page);
    if (row->name[0])
        wf_put_text(form->data, row->name, form->reason);
}

static void read_flag(struct staff_form *form, const struct staff_row *row)
{
    wf_put_flag(form->data, row->name, page_field(form->page, field_of(row))[0]);
}

/* The row of fields.def for a field's member, or NULL. */
static const struct wf_field_row *limits_of(const struct staff_row *row)
{
    const struct staff_row *act = row;
    while (act->kind == STAFF_FIELD)
        act--;
    const ProtobufCMessageDescriptor *message = wf_message_row(act->message)->descriptor;
    const struct wf_field_row *const *rows = message ? wf_field_rows(message) : NULL;
    const ProtobufCFieldDescriptor *member = rows ? wf_json_field(message, row->name) : NULL;
    return member ? rows[member - message->fields] : NULL;
}

void staff_read_day_within(struct staff_form *form, const struct staff_row *row,
                           struct wf_plausible_days days)
{
    char text[WF_DATE_TEXT];
    if (!is_filled(form, row))
        return;
    /* A question about a year that the act cannot take would lead nowhere. */
    const struct wf_field_row *limits = limits_of(row);
    if (limits) {
        days.first_year = (int)limits->min;
        days.first = MAX(days.first, wf_date_from_civil((struct wf_civil){days.first_year, 1, 1}));
    }
    wf_date_format(page_date_field(form->page, field_of(row), days), text);
    wf_put_text(form->data, row->name, text);
}

/* The day near which the field's value is expected, or 0. */
static wf_date expected_day(const struct staff_form *form, const struct staff_row *row)
{
    if (row->type->period == WF_MEMBERSHIP)
        return (wf_date)wf_number_in(form->facts, "member_on");
    if (row->type->period != WF_RECENT && g_strcmp0(row->source, "today") != 0)
        return 0;
    wf_date proposed = wf_day_to_look_up(wf_text_in(form->facts, row->source));
    return proposed == WF_NO_DATE ? form->page->today : proposed;
}

void staff_read_day(struct staff_form *form, const struct staff_row *row)
{
    /* A day is seldom a year before the expected one, unless last year was typed for this one. */
    enum { ALMOST_A_YEAR = 360 };
    struct wf_plausible_days days = page_days(form->page, row->type->period);
    wf_date expected = expected_day(form, row);
    if (expected > 0)
        days.first = MAX(days.first, expected - ALMOST_A_YEAR);
    if (expected > 0 && row->type->period == WF_MEMBERSHIP)
        days.if_early = page_format_text(form->page, TEXT_MEMBER_ON_RECORD,
                                         {"date", staff_day(form->page, expected)});
    staff_read_day_within(form, row, days);
}

void staff_read_money(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    struct wf_plausible_amount plausible = {
        staff_edition(page)->currency, .due = row->due ? wf_number_in(form->facts, row->due) : 0};
    if (!is_filled(form, row))
        return;
    struct wf_typed typed = wf_typed_amount(page_field(page, field_of(row)), plausible, NULL);
    if (row->is_refund && plausible.due && typed.hundredths > plausible.due)
        page_problem(page, field_of(row),
                     page_format_text(page, TEXT_ABOVE_PAYMENT,
                                      {"amount", staff_money(page, plausible.due)}));
    else
        wf_put_number(form->data, row->name, page_typed(page, field_of(row), typed).hundredths);
}

/* The day's own row reports what is wrong with it. */
static struct wf_range days_in(struct page *page, const char *field)
{
    return wf_typed_written_days(page_field(page, field), WF_MONTH_FIRST,
                                 page_days(page, WF_ANY_DAY), NULL)
        .days;
}

void staff_read_hours(struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    struct wf_plausible_hours plausible = {
        .of = row->type->hours_of,
        .days = {days_in(page, row->from ? row->from : "fromOn").first,
                 days_in(page, row->until ? row->until : "untilOn").last},
        .has_all_days = row->type->hours_of == WF_HOURS_SUPERVISION};
    if (is_filled(form, row))
        wf_put_number(form->data, row->name, page_hours_field(page, field_of(row), plausible));
}

void staff_read_address(struct staff_form *form, const struct staff_row *row)
{
    if (is_filled(form, row))
        wf_put_text(form->data, row->name, page_address_field(form->page, field_of(row)));
}

void staff_read_name(struct staff_form *form, const struct staff_row *row)
{
    if (is_filled(form, row))
        wf_put_text(form->data, row->name, page_name_field(form->page, field_of(row)));
}

static void read_check_number(struct staff_form *form, const struct staff_row *row)
{
    if (is_filled(form, row))
        wf_put_text(form->data, row->name, page_check_number_field(form->page, field_of(row)));
}

const struct staff_field fixed_field = {.read = read_fixed};
const struct staff_field fact_field = {.read = read_fact};
const struct staff_field reason_field = {read_reason, .section = "is_reason"};
const struct staff_field flag_field = {read_flag, .section = "is_flag"};
const struct staff_field recent_day_field = STAFF_DAY(staff_read_day, WF_RECENT);
const struct staff_field career_day_field = STAFF_DAY(staff_read_day, WF_CAREER);
const struct staff_field term_day_field = STAFF_DAY(staff_read_day, WF_TERM);
const struct staff_field coming_day_field = STAFF_DAY(staff_read_day, WF_COMING);
const struct staff_field membership_day_field = STAFF_DAY(staff_read_day, WF_MEMBERSHIP);
const struct staff_field money_field = {staff_read_money, "text", true, .is_decimal = true};
const struct staff_field training_hours_field = {staff_read_hours, "text", true, .is_decimal = true,
                                                 .hours_of = WF_HOURS_TRAINING};
const struct staff_field supervision_hours_field = {
    staff_read_hours, "text", true, .is_decimal = true, .hours_of = WF_HOURS_SUPERVISION};
const struct staff_field address_field = {staff_read_address, .input = "email"};
const struct staff_field person_name_field = {staff_read_name, .input = "text"};
const struct staff_field check_number_field = {read_check_number, "text", .is_short = true};

/* ---- a form ---- */

bool staff_form_open(struct staff_form *form, const struct staff_row *rows, const char *name)
{
    struct page *page = form->page;
    const char *form_id = page->web.is_post ? page->web.form_id : "";
    while (rows->kind != STAFF_END && (rows->kind != STAFF_FORM || strcmp(rows->name, name) != 0))
        rows++;
    if (rows->kind == STAFF_END)
        return false;
    form->row = rows;
    form->act = rows + 1;
    form->done = rows->done;
    (void)json_object_update_new(
        form->facts, json_pack("{s:s s:s s:s s:s s:s s:s s:b}", "code", page->association,
                               "account", page->account, "form_id", form_id, "new_id",
                               page_format(page, "%.*s", NEW_ID_DIGITS, form_id), "heading",
                               rows->label, "button", rows->button, "narrow", true));
    wf_put_text(form->facts, "today", staff_iso(page, page->today));
    for (const struct staff_row *row = rows + 1; is_inside(row); row++) {
        if ((row->type == &fact_field || (row->kind == STAFF_ACT && row->source)) &&
            !json_object_get(form->facts, row->source))
            return false;
    }
    return true;
}

bool staff_form_is(const struct staff_form *form, const char *name)
{
    return strcmp(form->row->name, name) == 0;
}

/* A member for page_merge(), or NULL if the field replaces nothing. */
static json_t *stored_of(const struct staff_form *form, const struct staff_row *row)
{
    json_t *entered = json_object_get(json_object_get(form->facts, "as_entered"), row->name);
    if (row->replaces && strcmp(row->replaces, row->source) == 0)
        return json_string(wf_text_in(form->facts, row->replaces));
    if (row->replaces)
        return json_pack("{s:s}", "words", wf_text_in(form->facts, row->replaces));
    if (!row->label[0] && !row->is_only_drawn)
        return NULL;
    return json_is_string(entered) && row->type->choices ? json_pack("[O]", entered)
                                                         : json_incref(entered);
}

static void merge(const struct staff_form *form)
{
    json_t *stored = json_object();
    for (const struct staff_row *row = form->row + 1; is_inside(row); row++) {
        if (row->kind == STAFF_FIELD)
            wf_put(stored, g_strcmp0(row->type->section, "is_person") == 0 ? "name" : field_of(row),
                   stored_of(form, row));
    }
    if (json_object_size(stored) == 0) {
        json_decref(stored);
        return;
    }
    wf_put_text(form->facts, "seen_fields", page_merge(form->page, stored));
    if (page_has_problems(form->page)) /* If staff made the change, the Record says who. */
        staff_form_record(form);
}

bool staff_form_read(struct staff_form *form)
{
    struct page *page = form->page;
    merge(form);
    form->acts = page_keep(page, json_array());
    for (const struct staff_row *row = form->row + 1; page->web.is_post && is_inside(row); row++) {
        if (row->kind == STAFF_ACT)
            wf_append(form->acts, form->data = json_object());
        else if (!row->is_only_drawn)
            row->type->read(form, row);
    }
    form->act = form->row + 1;
    return page->web.is_post && !page_has_problems(page) && !page_is_waiting(page);
}

static void record(const struct staff_form *form, const json_t *people)
{
    const char *about = people ? NULL : page_format(form->page, "%s/%s", form->kind, form->id);
    staff_record(form->page, &(struct staff_record_entry){.what = form->row->did,
                                                          .about = about,
                                                          .people = people,
                                                          .reason = form->reason,
                                                          .undoes = form->row->undoes});
}

void staff_form_record(const struct staff_form *form)
{
    record(form, NULL);
}

const struct page_answer *staff_form_act(struct staff_form *form, struct page_call call)
{
    const struct page_answer *answer = form->send(form, call);
    form->has_changed |= !answer->is_unchanged;
    return answer;
}

bool staff_form_send(struct staff_form *form)
{
    size_t count = 0;
    for (const struct staff_row *row = form->row + 1; is_inside(row); row++) {
        json_t *data = row->kind == STAFF_ACT ? json_array_get(form->acts, count++) : NULL;
        if (!data || (row->when && !page_field(form->page, row->when)[0]))
            continue;
        struct page_call call = {.message = row->message, .data = json_copy(data)};
        form->act = row;
        if (!(row->send ? row->send(form, call) : staff_form_act(form, call)->is_ok))
            return false;
    }
    return true;
}

/* Marks `value` as chosen, and adds it if it is not among the choices.  What a portal sent may be none of ours, and
 * an edit must not lose it. */
static void select_stored_choice(json_t *choices, const char *value)
{
    json_t *chosen = wf_array_find(choices, "value", value);
    wf_put_flag(chosen ? chosen : staff_add_choice(choices, value, TEXT_AS_IT_IS), "is_as_entered",
                true);
}

static json_t *field_model(const struct staff_form *form, const struct staff_row *row)
{
    struct page *page = form->page;
    const struct staff_field *type = row->type;
    const char *key = field_of(row);
    json_t *field =
        json_pack("{s:s s:s s:s s:s s:b s:b s:b}", "key", key, "label", row->label, "hint",
                  row->hint, "input", type->input ? type->input : "", "is_optional",
                  row->is_optional, "is_short", type->is_short, "is_decimal", type->is_decimal);
    const json_t *edited = json_object_get(form->facts, "as_entered");
    json_t *choices = type->choices ? type->choices(form, row) : NULL;
    wf_put_text(field, "entered",
                page->web.is_post ? page_field(page, key)
                : edited          ? wf_text_in(edited, row->name)
                                  : wf_text_in(form->facts, row->source));
    if (choices && !type->section && wf_text_in(edited, row->name)[0])
        select_stored_choice(choices, wf_text_in(edited, row->name));
    wf_put_text(field, "html", type->draw ? type->draw(form, row) : "");
    wf_put_text(field, "problem", page_error_of(page, key));
    wf_put_text(field, "marks", page_invalid_of(page, key));
    wf_put_flag(field, "needs_email", strcmp(row->source, "emailed") == 0);
    wf_put_flag(field, type->section ? type->section : "is_select", type->section || type->choices);
    wf_put(field, "choices", choices);
    wf_put_flag(field, "has_choices", json_array_size(choices) > 0);
    return field;
}

void staff_form_add_fields(const struct staff_form *form)
{
    json_t *fields = staff_put_list(form->facts, "fields");
    for (const struct staff_row *row = form->row + 1; is_inside(row); row++) {
        if (row->if_number && wf_number_in(form->facts, row->if_number) == 0)
            continue;
        if (row->kind == STAFF_FIELD && (row->label[0] || row->type == &reason_field))
            wf_append(fields, field_model(form, row));
    }
}

void staff_form_show_step(const struct staff_form *form, const char *template_name)
{
    staff_form_add_fields(form);
    page_show(form->page, template_name, form->row->label, json_incref(form->facts));
}

void staff_form_show(const struct staff_form *form, const char *stem)
{
    g_autofree char *own = g_strdup_printf("%s_%s.html", stem, form->row->name);
    (void)g_strdelimit(own, "-", '_');
    const struct wf_asset *asset = staff_assets;
    while (asset->name && strcmp(asset->name, own) != 0)
        asset++;
    staff_form_show_step(form,
                         asset->name ? asset->name : page_format(form->page, "%s.html", stem));
}

/* ---- a form for many ---- */

void staff_bulk_add(struct staff_bulk *bulk, json_t *row, const char *refusal)
{
    if (!bulk->chosen) {
        bulk->chosen = page_keep(bulk->form.page, json_object());
        bulk->in = page_keep(bulk->form.page, json_array());
    }
    if (json_object_get(bulk->chosen, wf_text_in(row, "id")))
        return;
    json_t *copy = json_copy(row);
    wf_put_optional(copy, "refusal", refusal);
    if (!refusal[0])
        (void)json_array_append(bulk->in, copy);
    wf_put(bulk->chosen, wf_text_in(row, "id"), copy);
}

static json_t *data_for(const struct staff_form *form, const json_t *row)
{
    json_t *data = json_copy(form->data);
    (void)json_object_update(data, json_object_get(row, "act_data"));
    return data;
}

/* False: the form has a problem. */
static bool pack_for(const struct staff_form *form, const json_t *row, struct wf_buffer *packed)
{
    struct page_call call = {.message = form->act->message, .data = data_for(form, row)};
    if (protobuf_c_message_descriptor_get_field_by_name(wf_message_row(call.message)->descriptor,
                                                        "association"))
        wf_put_text(call.data, "association", form->page->association);
    return page_pack(form->page, &call, packed);
}

/* NULL: the form has a problem. */
static struct staff_sending *open_sending(const struct staff_bulk *bulk)
{
    const struct staff_form *form = &bulk->form;
    if (page_stashed(form->page))
        return page_stashed(form->page);
    size_t count = json_array_size(bulk->in), ready = 0;
    g_autofree struct wf_buffer *packed = g_new0(struct wf_buffer, count);
    while (ready < count && pack_for(form, json_array_get(bulk->in, ready), &packed[ready]))
        ready++;
    struct staff_sending *sending =
        ready == count ? staff_sending_create(form->page, form->row->did) : NULL;
    for (size_t i = 0; i < count; i++) {
        if (sending) {
            wf_bulk_add_item(sending->bulk, wf_text_in(json_array_get(bulk->in, i), "id"), 0);
            wf_bulk_add_step(
                sending->bulk,
                &(struct wf_bulk_step){form->act->message, .packed = wf_buffer_bytes(&packed[i])});
        }
        wf_buffer_fini(&packed[i]);
    }
    return sending;
}

static void send_as_bulk(struct staff_bulk *bulk, json_t *done)
{
    struct page *page = bulk->form.page;
    struct staff_sending *sending = open_sending(bulk);
    if (!sending || !staff_sending_await(page, sending) || !staff_work_settle(page, &sending->work))
        return;
    FOR_EACH_IN (result, sending->work.results) {
        json_t *row = json_object_get(bulk->chosen, wf_text_in(result, "id"));
        bool is_done = !wf_flag_in(result, "isRefused") && !wf_bulk_is_pending(result);
        wf_put_flag(row, "is_done", is_done);
        if (is_done)
            (void)json_array_append(done, row);
        else
            wf_put_text(row, "refusal",
                        wf_text_in(result, "text")[0] ? wf_text_in(result, "text")
                                                      : TEXT_TRY_LATER);
    }
}

json_t *staff_bulk_send(struct staff_bulk *bulk, bool is_dry)
{
    struct staff_form *form = &bulk->form;
    bool is_alone = bulk->is_alone_a_form && json_array_size(bulk->in) == 1;
    json_t *done = page_keep(form->page, json_array());
    if (!bulk->in || !staff_form_read(form))
        return done;
    form->id = wf_text_in(json_array_get(bulk->in, 0), "id");
    if (!is_dry)
        record(form, is_alone ? NULL : bulk->in);
    /* Several real acts go as one bulk act.  A single act, and all dry runs, are sent one by one below. */
    if (!is_dry && json_array_size(bulk->in) > 1) {
        send_as_bulk(bulk, done);
        return done;
    }
    FOR_EACH_IN (row, bulk->in) {
        form->id = wf_text_in(row, "id");
        const struct page_answer *answer =
            form->send(form, (struct page_call){.message = form->act->message,
                                                .data = data_for(form, row),
                                                .is_dry = is_dry,
                                                .is_optional = !is_alone});
        wf_put_flag(row, "is_done", answer->is_ok);
        if (answer->is_ok)
            (void)json_array_append(done, row);
        else if (answer->has_come && !is_alone)
            wf_put_text(row, "refusal", answer->text[0] ? answer->text : TEXT_TRY_LATER);
    }
    return done;
}

size_t staff_bulk_count(struct staff_bulk *bulk)
{
    json_t *rows = staff_put_list(bulk->form.facts, "rows"),
           *out = staff_put_list(bulk->form.facts, "out"), *row;
    const char *id;
    json_object_foreach(bulk->chosen, id, row)
    {
        (void)json_array_append(rows, row);
        if (json_object_get(row, "refusal"))
            (void)json_array_append(out, row);
    }
    wf_put(bulk->form.facts, "in", json_incref(bulk->in));
    return json_array_size(rows) - json_array_size(out);
}
