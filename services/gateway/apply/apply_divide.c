/* The page that divides entries of supervision at the edges of the applicant's best period.  Where supervision
 * counts only within a window of months, intake reports the best such window.  For each entry that crosses an edge
 * of it, the applicant types how many hours fell inside.  The entry is cut down to those, and the other hours become
 * new entries before and after the period, in proportion to their days. */
#include "apply_trainings.h"
#include "wf_hours.h"

#include "apply_texts.def"

enum { FORM_DIGITS = 12 };

struct span {
    wf_date from, until;
};

static struct span span_of(const char *from, const char *until)
{
    struct span span = {wf_day_to_look_up(from), wf_day_to_look_up(until)};
    return span.from != WF_NO_DATE && span.until != WF_NO_DATE ? span : (struct span){0};
}

static struct span days_of(const json_t *entry)
{
    return span_of(wf_text_in(entry, "fromOn"), wf_text_in(entry, "untilOn"));
}

static bool crosses(struct span days, struct span period)
{
    return days.from <= period.until && days.until >= period.from &&
           (days.from < period.from || days.until > period.until);
}

static const char *field_of(struct page *page, const json_t *entry)
{
    return page_format(page, "within-%s", wf_text_in(entry, "entryId"));
}

/* 0 if they cannot be read.  A part raises no question that the whole has not raised. */
static int64_t typed_within(struct page *page, const json_t *entry)
{
    return wf_typed_hours(page_field(page, field_of(page, entry)), (struct wf_plausible_hours){0},
                          NULL)
        .hundredths;
}

/* Saves one part of an entry, unless it has no hours.  `side` is "a" for the new entry before the period and "b" for
 * the one after it, and ends their IDs.  With NULL, the part replaces the entry itself. */
static bool save_part(struct visit *visit, const json_t *entry, struct span days,
                      int64_t hundredths, const char *side)
{
    struct page *page = visit->page;
    const char *own = wf_text_in(entry, "entryId"),
               *id = side ? page_format(page, "%.*s-%x%s", FORM_DIGITS, page->web.form_id,
                                        g_str_hash(own), side)
                          : own;
    if (hundredths == 0)
        return true;
    json_t *data = apply_entry_data(entry);
    wf_put_text(data, "entryId", id);
    wf_put_text(data, "fromOn", apply_iso(visit, days.from));
    wf_put_text(data, "untilOn", apply_iso(visit, days.until));
    wf_put_number(data, "hoursHundredths", hundredths);
    wf_put_flag(data, "replaces", !side);
    return apply_act(visit, (struct page_call){.message = WF_MESSAGE_RSC_ADDED,
                                               .data = data,
                                               .number = g_str_hash(id)});
}

/* The entry is shortened last, so a failure loses no hours, and the same form can finish the work. */
static bool divide(struct visit *visit, const json_t *entry, struct span period)
{
    struct span days = days_of(entry);
    int64_t within = typed_within(visit->page, entry),
            rest = wf_number_in(entry, "hoursHundredths") - within,
            days_before = MAX(period.from - days.from, 0),
            days_after = MAX(days.until - period.until, 0),
            before = rest * days_before / MAX(days_before + days_after, 1);
    return save_part(visit, entry, (struct span){days.from, period.from - 1}, before, "a") &&
           save_part(visit, entry, (struct span){period.until + 1, days.until}, rest - before,
                     "b") &&
           save_part(visit, entry,
                     (struct span){MAX(days.from, period.from), MIN(days.until, period.until)},
                     within, NULL);
}

static bool divide_all(struct visit *visit, const json_t *entries, struct span period)
{
    struct page *page = visit->page;
    FOR_EACH_IN (entry, entries) {
        int64_t within = typed_within(page, entry);
        if (within <= 0 || within > wf_number_in(entry, "hoursHundredths"))
            page_problem(page, field_of(page, entry), TEXT_ENTER_PART);
    }
    return !page_has_problems(page) && !ANY_IN(entry, entries, !divide(visit, entry, period));
}

static void add_field(struct visit *visit, json_t *entry, struct span period)
{
    struct page *page = visit->page;
    struct span days = days_of(entry);
    const char *field = field_of(page, entry);
    int64_t even = wf_hours_within(wf_number_in(entry, "hoursHundredths"), days.from, days.until,
                                   period.from, period.until);
    wf_put_text(entry, "field", field);
    wf_put_text(entry, "within",
                page->web.has_form ? page_field(page, field)
                                   : page_format(page, "%g", (double)even / 100));
    wf_put_text(entry, "partFromOn", apply_iso(visit, MAX(days.from, period.from)));
    wf_put_text(entry, "partUntilOn", apply_iso(visit, MIN(days.until, period.until)));
    wf_put_text(entry, "problem", page_error_of(page, field));
    wf_put_text(entry, "marks", page_invalid_of(page, field));
}

/* A GET takes the best period from intake.  A POST takes the period and the entries from the form, because dividing
 * one entry can move the best period. */
void apply_divide(struct page *page)
{
    struct visit visit;
    const json_t *all =
        apply_open_draft(page, &visit) ? apply_some_entries(&visit, "rsc", "") : NULL;
    if (!all)
        return;
    const json_t *best = json_object_get(visit.model, "period");
    bool is_sent = page->web.has_form;
    struct span period = is_sent ? span_of(page_field(page, "first"), page_field(page, "last"))
                                 : span_of(wf_text_in(best, "firstOn"), wf_text_in(best, "lastOn"));
    json_t *entries =
        THOSE_IN(one, all,
                 !wf_flag_in(one, "dropped") && !wf_flag_in(one, "detailsLost") &&
                     crosses(days_of(one), period) &&
                     (is_sent ? json_array_size(page_fields(page, field_of(page, one))) > 0
                              : wf_flag_in(one, "crosses_period")));
    wf_put(visit.model, "crossing", entries);
    if (json_array_size(entries) == 0)
        apply_done(&visit, "/entries?of=rsc", NULL);
    else if (page->web.is_post && divide_all(&visit, entries, period))
        apply_done(&visit, "/entries?of=rsc", TEXT_ENTRIES_DIVIDED);
    FOR_EACH_IN (entry, entries)
        add_field(&visit, entry, period);
    wf_put_text(visit.model, "firstOn", apply_iso(&visit, period.from));
    wf_put_text(visit.model, "lastOn", apply_iso(&visit, period.until));
    wf_put_text(visit.model, "section", "rsc");
    apply_show(&visit, "apply_divide.html", TEXT_DIVIDE_ENTRIES);
}
