/* Fields that make a form ask what an import would: whether hours are on record already, whether a membership began
 * in time, and whether a name or address is someone else's.  Most are rows that follow those they check, and look at
 * what they put into `form->data`.  A doubt is a problem of the form until the form comes back with the answer. */
#include "people.h"

#include "applications/applications.h"
#include "import_entries_on_record.h"
#include "import_trial.h"
#include "people_form.h"
#include "wf_email.h"
#include "wf_names.h"

#include "again_texts.def"

const char *people_describe_hours(struct page *page, const struct import_row *row,
                                  const json_t *one)
{
    const char *day = people_day(page, one, "on");
    int64_t amount = wf_required_number(one, "amount");
    const char *figures = page_format_text(
        page, people_int(one, "until") > people_int(one, "on") ? TEXT_ALIKE_DAYS : TEXT_ALIKE_DAY,
        {"kind",
         import_topic_name(row->topic < IMPORT_SUPERVISION ? IMPORT_TRAINING : IMPORT_SUPERVISION)},
        {"hours", wf_hundredths(amount, TEXT_ALIKE_HOUR, TEXT_ALIKE_HOURS)}, {"date", day},
        {"until", people_day(page, one, "until")});
    return page_join(page, wf_text_in(one, "title"), ": ", figures);
}

void people_ask_again(struct staff_form *form, const struct import_row *row)
{
    struct page *page = form->page;
    struct import_source source = people_source(page);
    struct import_row titled = *row;
    titled.title = page_field(page, "title");
    const json_t *found = page_keep(page, import_ask_alike(&source, IMPORT_HOURS, &titled)),
                 *alike = json_object_get(found, "alike");
    if (!alike)
        return;
    json_t *lines = json_array();
    FOR_EACH_IN (other, alike)
        wf_append(lines, json_string(people_describe_hours(page, row, other)));
    wf_put(form->facts, "again",
           json_pack("{s:o s:s}", "alike", lines, "answer", wf_text_in(found, "answer")));
    if (!import_is_another(found, page_field(page, "another")))
        page_problem(page, "another", TEXT_HOURS_AGAIN);
}

static void read_again(struct staff_form *form, const struct staff_row *field)
{
    const json_t *data = form->data;
    bool is_period = json_object_get(data, "fromOn");
    struct import_row row = import_row_new(0);
    row.on = staff_date_in(data, is_period ? "fromOn" : "completedOn", 0);
    row.hundredths = people_int(data, "hoursHundredths");
    row.topic = is_period ? IMPORT_SUPERVISION : IMPORT_TRAINING;
    row.whose.application = strcmp(form->kind, "application") == 0 ? form->id : NULL;
    row.until = staff_date_in(data, "untilOn", row.on);
    (void)g_strlcpy(row.id, wf_text_in(form->facts, field->source), sizeof row.id);
    (void)g_strlcpy(row.whose.entry, wf_text_in(data, field->name), sizeof row.whose.entry);
    if (!page_has_problems(form->page) && row.hundredths > 0)
        people_ask_again(form, &row);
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
const struct staff_field leaving_day_field = STAFF_DAY(read_endorsed_day, WF_COMING);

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
