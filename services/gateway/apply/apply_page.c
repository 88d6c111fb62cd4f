/* Helpers that all of the applicant's pages share, and that the renewal pages borrow.  apply_act() sends an event to
 * intake as a portal would, counts it against the limits on email, and turns a refusal into a sentence for the
 * applicant.  The others read common fields, and put dates, categories, and states into the visitor's language.
 * Most take the `struct visit` (apply.h), which holds what one run of a page knows, including the model for its
 * template. */
#include "apply.h"

#include "page_merge.h"
#include "wf_category_names.h"
#include "wf_labels.h"
#include "wf_locale.h"
#include "wf_log.h"

#include "apply_texts.def"

enum { ID_DIGITS = 12 };

const char *apply_in(const struct visit *visit, const char *english)
{
    return wf_in(visit->page->web.locale, english);
}

void apply_show(const struct visit *visit, const char *template_name, const char *title)
{
    apply_add_days(visit, visit->model);
    page_show(visit->page, template_name, title, json_incref(visit->model));
}

void apply_done(const struct visit *visit, const char *rest, const char *sentence)
{
    page_done(visit->page, page_format(visit->page, "%s%s", visit->url, rest),
              sentence ? apply_in(visit, sentence) : NULL);
}

/* ---- acting ---- */

/* Shows intake's refusal as a sentence from apply_refusals.def, or as a general one.  Intake's own text is never
 * shown, because it is written for portals and names fields and IDs that an applicant has never seen. */
static void report_refusal(struct visit *visit, const struct page_answer *answer)
{
    static const struct {
        const char *code, *field, *sentence;
    } refusals[] = {
#define REFUSAL(code, field, sentence) {code, field, sentence},
#include "apply_refusals.def"
#undef REFUSAL
    };
    for (size_t i = 0; i < G_N_ELEMENTS(refusals); i++) {
        if (strcmp(refusals[i].code, answer->reason) == 0) {
            page_problem(visit->page, refusals[i].field, refusals[i].sentence);
            return;
        }
    }
    if (answer->reply == WF_REPLY_INVALID)
        wf_log(WF_LOG_PAGE_BROKEN, "field=%s why=%s", answer->reason, answer->text);
    page_problem(visit->page, "send",
                 answer->reply == WF_REPLY_BUSY ? TEXT_MAYBE_SAVED : TEXT_NOT_TAKEN);
}

/* How many letters this act counts against the mail limit.  Only acts that an applicant can repeat
 * at will count.  A submission or an appeal cannot be repeated, and a limit must not make it miss
 * its deadline. */
static unsigned letters_of(const struct visit *visit, enum wf_message message)
{
    if (message == WF_MESSAGE_APPLICATION_WITHDRAWN)
        return 1 + (unsigned)json_array_size(json_object_get(visit->model, "raters"));
    if (message == WF_MESSAGE_APPLICATION_REGISTERED || message == WF_MESSAGE_RETAKE_REQUESTED)
        return 2;
    return message == WF_MESSAGE_RATER_REMINDED || message == WF_MESSAGE_CONFIRMATION_REQUESTED;
}

bool apply_act(struct visit *visit, struct page_call call)
{
    const char *own = visit->page->session->sign_in.email;
    unsigned letters = letters_of(visit, call.message);
    /* Reaching a limit adds a problem to the form, which keeps the act from being sent. */
    if (call.message == WF_MESSAGE_APPLICATION_REGISTERED)
        (void)gateway_allows(visit->page, LIMIT_STARTS, own, 1);
    if (letters)
        (void)gateway_allows(visit->page, LIMIT_LETTERS, own, letters);
    if (!call.to)
        call.to = page_format(visit->page, "intake/application/%s", wf_text_in(visit->model, "id"));
    call.is_optional = true;
    const struct page_answer *answer = page_act(visit->page, &call);
    if (answer->reply == WF_REPLY_CONFLICT) /* the same form, which was taken on an earlier day */
        return true;
    if (letters && answer->reply == WF_REPLY_REFUSED)
        gateway_give_back(visit->page);
    if (answer->has_come && !answer->is_ok)
        report_refusal(visit, answer);
    return answer->is_ok;
}

bool apply_add_person(struct visit *visit, const char *id, const char *name, const char *email)
{
    const char *to = page_format(visit->page, "intake/person/%s", id);
    return (!email[0] ||
            apply_act(visit, (struct page_call){.message = WF_MESSAGE_PERSON_ADDRESS_CHANGED,
                                                .to = to,
                                                .data = json_pack("{s:s}", "email", email)})) &&
           apply_act(visit, (struct page_call){.message = WF_MESSAGE_PERSON_NAME_CHANGED,
                                               .to = to,
                                               .data = json_pack("{s:s}", "displayName", name)});
}

const char *apply_id_for(const struct visit *visit, const char *name, const char *email)
{
    struct page *page = visit->page;
    char digits[PAGE_HEX + 1];
    page_mac(page,
             page_format(page, "person %s\n%s\n%s", wf_text_in(visit->model, "id"), name, email),
             digits);
    return page_format(page, "P-%.*s", ID_DIGITS, digits);
}

const json_t *apply_recognize(struct visit *visit, const char *name, const char *email,
                              int64_t replaces)
{
    return apply_part(visit, json_pack("{s:s s:s s:s s:I}", "part", "rater", "find", name, "email",
                                       email, "replaces", (json_int_t)replaces));
}

/* ---- fields ---- */

void apply_fill(struct page *page, const char *name, const char *value)
{
    if (!json_object_get(page->web.fields, name))
        wf_put(page->web.fields, name, json_pack("[s]", value));
}

void apply_merge(const struct visit *visit, json_t *stored)
{
    wf_put_text(visit->model, "seen_fields", page_merge(visit->page, stored));
}

json_t *apply_choices(const struct visit *visit, const char *group)
{
    json_t *choices = json_array();
    for (const struct wf_label *row = NULL; (row = wf_label_next(group, row));)
        wf_append(choices,
                  json_pack("{s:s s:s}", "value", row->code, "label", apply_in(visit, row->words)));
    return choices;
}

const char *apply_category_code(const struct visit *visit, const json_t *object)
{
    return page_format(visit->page, "%s-%s",
                       wf_category_code((int)wf_number_in(object, "category")),
                       wf_age_line_code((int)wf_number_in(object, "age_line")));
}

const char *apply_category_title(const struct visit *visit, const json_t *object)
{
    return wf_category_title(visit->edition, (int)wf_number_in(object, "category"),
                             (int)wf_number_in(object, "age_line"));
}

json_t *apply_categories(const struct visit *visit)
{
    json_t *choices = json_array();
    /* Visits every category of age line 1, and then of line 2.  `last` is the age line of the previous row. */
    for (int n = WF_CATEGORIES, last = 0; n < WF_CATEGORIES * WF_AGE_LINES; n++) {
        int category = n % WF_CATEGORIES, line = n / WF_CATEGORIES;
        if (!category || !wf_policy_offers(visit->edition, category, line))
            continue;
        json_t *row = json_pack("{s:i s:i}", "category", category, "age_line", line);
        wf_put_text(row, "value", apply_category_code(visit, row));
        wf_put_text(row, "label", apply_category_title(visit, row));
        wf_put_flag(row, "is_older", line == 2);
        wf_put_flag(row, "is_first", line != last);
        last = line;
        wf_append(choices, row);
    }
    return choices;
}

bool apply_read_category(const struct visit *visit, json_t *data)
{
    json_auto_t *offered = apply_categories(visit);
    const json_t *row = wf_array_find(offered, "value", page_field(visit->page, "category"));
    if (!row) {
        page_problem(visit->page, "category", TEXT_CHOOSE_CATEGORY);
        return false;
    }
    wf_put_text(data, "category", wf_category_code((int)wf_number_in(row, "category")));
    wf_put_text(data, "ageLine", wf_age_line_code((int)wf_number_in(row, "age_line")));
    return true;
}

/* ---- models ---- */

const char *apply_iso(const struct visit *visit, wf_date date)
{
    char text[WF_DATE_TEXT];
    wf_date_format(date, text);
    return page_format(visit->page, "%s", text);
}

void apply_add_days(const struct visit *visit, json_t *value)
{
    json_auto_t *days = json_object();
    const char *name = NULL;
    json_t *member = NULL;
    wf_date date = WF_NO_DATE;
    FOR_EACH_IN (element, value)
        apply_add_days(visit, element);
    json_object_foreach(value, name, member)
    {
        if (json_is_array(member) || json_is_object(member))
            apply_add_days(visit, member);
        else if (g_str_has_suffix(name, "On") && json_is_string(member) &&
                 wf_date_parse(json_string_value(member), &date))
            wf_put_text(days, page_format(visit->page, "%.*sDay", (int)strlen(name) - 2, name),
                        wf_flag_in(value, "monthOnly") ? wf_month(visit->page->web.locale, date)
                                                       : wf_day(visit->page->web.locale, date));
    }
    (void)json_object_update(value, days);
}

const char *apply_state_words(const struct visit *visit, const char *state)
{
    static const struct wf_value words[] = {
        {"registered", TEXT_STATE_DRAFT},    {"submitted", TEXT_STATE_SUBMITTED},
        {"under-review", TEXT_STATE_REVIEW}, {"more-information", TEXT_STATE_MORE},
        {"deferred", TEXT_STATE_DEFERRED},   {"emerging", TEXT_STATE_EMERGING},
        {"exam-eligible", TEXT_STATE_EXAM},  {"endorsed", TEXT_STATE_ENDORSED},
        {"withdrawn", TEXT_STATE_WITHDRAWN}, {"expired", TEXT_STATE_EXPIRED}};
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (strcmp(words[i].name, state) == 0)
            return apply_in(visit, words[i].value);
    }
    return "";
}
