/* Fields that make a form ask what an import would: whether a payment or hours are on record already, whether a
 * payment's year is right, whether a membership began in time, and whether a name or address is someone else's.  Most
 * are rows that follow those they check, and look at what they put into `form->data`.  A doubt is a problem of the form until
 * the form comes back with the answer. */
#include "people.h"

#include "applications/applications.h"
#include "import_entries_on_record.h"
#include "import_trial.h"
#include "people_form.h"
#include "person_payment.h"
#include "wf_email.h"
#include "wf_names.h"

#include "again_texts.def"

/* The kind of fee in the act's data.  An application's form gives it by name, and a person's form by number. */
static int64_t fee_in(const json_t *data)
{
    const ProtobufCEnumValue *named = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__fee_kind__descriptor, wf_text_in(data, "kind"));
    return named ? named->value : wf_number_in(data, "kind");
}

static const char *describe_payment(struct page *page, const struct import_row *row,
                                    const json_t *one)
{
    const char *application = wf_text_in(one, "application");
    int64_t amount = wf_required_number(one, "amount"), kind = wf_number_in(one, "kind");
    const char *description = page_format_text(
        page, application[0] ? TEXT_ALIKE_FEE : TEXT_ALIKE_PAYMENT,
        {"amount", staff_money(page, amount)}, {"date", people_day(page, one, "on")},
        {"fee", import_fee_name(kind)}, {"application", application});
    if (wf_flag_in(one, "isClose"))
        return page_format(page, "%s. %s", description, TEXT_ALIKE_CLOSE);
    if (amount != row->hundredths)
        return page_format(page, "%s. %s", description,
                           amount < row->hundredths ? TEXT_ALIKE_PART : TEXT_ALIKE_WHOLE);
    if (!kind || !row->whose.fee_kind || kind == row->whose.fee_kind)
        return description;
    return page_format(page, "%s. %s", description,
                       page_format_text(page, TEXT_ALIKE_OTHER_FEE, {"kept", import_fee_name(kind)},
                                        {"entered", import_fee_name(row->whose.fee_kind)}));
}

static const char *describe(struct page *page, bool is_payment, const struct import_row *row,
                            const json_t *one)
{
    const char *day = people_day(page, one, "on");
    int64_t amount = wf_required_number(one, "amount");
    if (is_payment)
        return describe_payment(page, row, one);
    return page_format_text(
        page, people_int(one, "until") > people_int(one, "on") ? TEXT_ALIKE_DAYS : TEXT_ALIKE_DAY,
        {"kind",
         import_topic_name(row->topic < IMPORT_SUPERVISION ? IMPORT_TRAINING : IMPORT_SUPERVISION)},
        {"hours", wf_hundredths(amount, TEXT_ALIKE_HOUR, TEXT_ALIKE_HOURS)}, {"date", day},
        {"until", people_day(page, one, "until")});
}

static bool is_other_check(const struct staff_form *form, const struct import_row *row,
                           const json_t *alike)
{
    const char *number = page_field(form->page, "reference");
    bool is_other = number[0] && row->hundredths <= payment_sum(person_of(form), "owedMinor");
    FOR_EACH_IN (other, alike)
        is_other &= payment_is_other_check(person_of(form), wf_text_in(other, "id"), number,
                                           row->hundredths);
    return is_other;
}

void people_ask_again(struct staff_form *form, bool is_payment, const struct import_row *row)
{
    struct page *page = form->page;
    struct import_source source = people_source(page);
    const json_t *found = page_keep(
                     page,
                     import_ask_alike(&source, is_payment ? IMPORT_PAYMENTS : IMPORT_HOURS, row)),
                 *alike = json_object_get(found, "alike");
    if (!alike || (is_payment && is_other_check(form, row, alike)))
        return;
    json_t *lines = json_array();
    FOR_EACH_IN (other, alike)
        wf_append(lines, json_string(describe(page, is_payment, row, other)));
    wf_put(form->facts, "again",
           json_pack("{s:o s:s}", "alike", lines, "answer", wf_text_in(found, "answer")));
    if (!import_is_another(found, page_field(page, "another")))
        page_problem(page, "another", is_payment ? TEXT_PAYMENT_AGAIN : TEXT_HOURS_AGAIN);
}

static void read_again(struct staff_form *form, const struct staff_row *field)
{
    const json_t *data = form->data;
    bool is_payment = json_object_get(data, "paidOn"), is_period = json_object_get(data, "fromOn");
    struct import_row row = import_row_new(0);
    row.on = staff_date_in(data, is_payment ? "paidOn" : is_period ? "fromOn" : "completedOn", 0);
    row.hundredths = people_int(data, is_payment ? "amountMinor" : "hoursHundredths");
    row.topic = is_period ? IMPORT_SUPERVISION : IMPORT_TRAINING;
    row.whose.fee_kind = is_payment ? (int32_t)fee_in(data) : 0;
    row.whose.application = strcmp(form->kind, "application") == 0 ? form->id : NULL;
    row.until = staff_date_in(data, "untilOn", row.on);
    (void)g_strlcpy(row.id, wf_text_in(form->facts, field->source), sizeof row.id);
    (void)g_strlcpy(row.whose.entry, wf_text_in(data, field->name), sizeof row.whose.entry);
    wf_date registered = people_int(form->facts, "registered_on");
    if (is_payment && row.on && row.whose.application && import_is_long_before(row.on, registered))
        page_check_day(
            form->page, "paidOn", row.on,
            (struct wf_plausible_days){
                .first = registered,
                .last = INT32_MAX,
                .if_early = page_format_text(form->page, TEXT_PAID_EARLY,
                                             {"date", staff_day(form->page, registered)})});
    if (!page_has_problems(form->page) && row.hundredths > 0)
        people_ask_again(form, is_payment, &row);
}

const struct staff_field again_field = {.read = read_again};

static void read_in_time(struct staff_form *form, const struct staff_row *field)
{
    struct page *page = form->page;
    const json_t *person = person_of(form);
    if (!person)
        person = people_one(page, wf_text_in(form->facts, field->source));
    struct import_missed missed = import_missed_of(person);
    if (!missed.member_by || staff_date_in(form->data, "untilOn", 0) < missed.through)
        return;
    const char *answer = page_field(page, "in_time"),
               *by = people_day(page, json_object_get(person, "missed"), "memberBy");
    /* The record says what is missing before this form, and a paper renewal may bring the rest. */
    wf_put(form->facts, "in_time",
           json_pack("{s:s s:b s:b}", "by", by, "ends_lapse", missed.lacks_no_more, "enters_more",
                     strcmp(form->row->name, "renewal") == 0));
    if (strcmp(answer, "no") == 0)
        wf_put_text(form->data, field->name, staff_iso(page, page->today));
    else if (strcmp(answer, "yes") != 0)
        page_problem(page, "in_time", TEXT_WAS_MEMBER);
}

const struct staff_field in_time_field = {.read = read_in_time};

/* An earlier day is not refused, since an endorsement can be granted before anyone hears of a death or a sanction. */
static void read_endorsed_day(struct staff_form *form, const struct staff_row *field)
{
    struct page *page = form->page;
    const json_t *endorsements = json_object_get(person_of(form), "endorsements");
    struct wf_plausible_days days = page_days(page, field->type->period);
    wf_date endorsed = (wf_date)MAX_IN(one, endorsements, people_endorsed_on(one));
    if (endorsed) {
        days.first = endorsed;
        days.if_early =
            page_format_text(page, TEXT_BEFORE_ENDORSED, {"date", staff_day(page, endorsed)});
    }
    staff_read_day_within(form, field, days);
}

const struct staff_field endorsed_day_field = STAFF_DAY(read_endorsed_day, WF_RECENT);

/* Asks before a record gets someone else's name or address, since links to the record go to that address. */
static void ask_someone_else(struct staff_form *form, const struct staff_row *field)
{
    struct page *page = form->page;
    const char *name = page_field(page, "name"), *email = page_field(page, "email");
    (void)field;
    if (page_has_problems(page))
        return;
    const json_t *known = applications_ask_list(
        page,
        json_pack("{s:s s:s s:s s:s}", "view", "person", "except", form->id, "find",
                  wf_names_are_same(name, wf_text_in(form->facts, "own_name")) ? "" : name, "email",
                  wf_email_is_same(email, wf_text_in(form->facts, "email")) ? "" : email));
    const char *named = wf_text_in(known, "named"), *addressed = wf_text_in(known, "addressed");
    if (named[0])
        page_ask_sure(page, "name", name,
                      page_format_text(page, TEXT_OTHERS_NAME, {"name", staff_name(page, named)}),
                      TEXT_KEEP_NAME);
    if (addressed[0])
        page_ask_sure(
            page, "email", email,
            page_format_text(page, TEXT_OTHERS_ADDRESS, {"name", staff_name(page, addressed)}),
            TEXT_KEEP_ADDRESS);
}

const struct staff_field someone_else_field = {.read = ask_someone_else};
