/* The fields of the forms for entries, driven by the table apply_fields.def.  Its rows serve three jobs: reading and
 * checking a sent form into an event's data, filling a form from a stored entry, and making the model that draws the
 * fields.  A renewal's form for hours is drawn from the same rows, under their `renewal_name`.  The order of enum
 * type matters: types up to EMAIL are free text, and those from CHOICE on are chosen. */
#include "apply.h"

#include "import_typed.h"
#include "renew.h"
#include "wf_category_names.h"
#include "wf_labels.h"
#include "wf_locale_choice.h"

#include "apply_texts.def"

enum type {
    HINT_ROW,
    TEXT,
    PROSE,
    NAME,
    EMAIL,
    DATE,
    DAY_OR_MONTH,
    HOURS,
    WEEK,
    NUMBER,
    CHOICE,
    ENDORSEMENT,
    SUPERVISOR,
    YES_NO,
    FLAG,
    LISTED
};

static const struct field {
    const char *kind;
    const char *name, *renewal_name; /* "" if that form lacks the field */
    const char *group, *words;
    enum type type;
    bool is_needed;
    size_t max;
} fields[] = {
#define FIELD(kind, type, name, is_needed, max, group, label)                                      \
    {#kind, #name, "", group, label, type, is_needed, max},
#define SHARED(kind, type, name, renewal_name, is_needed, max, group, label)                       \
    {#kind, #name, #renewal_name, group, label, type, is_needed, max},
#define RENEWAL(kind, type, name, is_needed, label)                                                \
    {#kind, "", #name, "", label, type, is_needed, 0},
#define HINT(name, sentence) {"", #name, "", "", sentence, HINT_ROW, false, 0},
#include "apply_fields.def"
    {0}};

static const char *key_of(const struct visit *visit, const struct field *field)
{
    return visit->renewal ? field->renewal_name : field->name;
}

static const struct field *next_of(const struct visit *visit, const char *kind,
                                   const struct field *after)
{
    for (const struct field *field = after ? after + 1 : fields; field->name; field++) {
        if (strcmp(field->kind, kind) == 0 && key_of(visit, field)[0])
            return field;
    }
    return NULL;
}

/* A supervisor may hold a category that this association does not offer. */
static json_t *all_endorsements(const struct visit *visit)
{
    json_t *choices = json_array();
    /* Visits each pair of category and age line, where 0 is neither.  A name that both lines share gets its ages. */
    for (int n = WF_AGE_LINES; n < WF_CATEGORIES * WF_AGE_LINES; n++) {
        int category = n / WF_AGE_LINES, line = n % WF_AGE_LINES;
        const char *name = wf_category_name(category, line), *ages = wf_age_line_code(line);
        const char *code = page_format(visit->page, "%s-%s", wf_category_code(category), ages);
        if (name[0] && strcmp(name, wf_category_name(category, WF_AGE_LINES - line)) == 0)
            name = page_format(visit->page, "%s (%s)", name, line == 1 ? "0–3" : "3–6");
        if (name[0] && line)
            wf_append(choices, json_pack("{s:s s:s}", "value", code, "label", name));
    }
    return choices;
}

static json_t *choices_of(const struct visit *visit, const struct field *field)
{
    if (field->type == YES_NO)
        return json_pack("[{s:s s:s} {s:s s:s}]", "value", "yes", "label",
                         apply_in(visit, TEXT_YES), "value", "no", "label",
                         apply_in(visit, TEXT_NO));
    if (field->type == ENDORSEMENT)
        return all_endorsements(visit);
    if (field->type == SUPERVISOR)
        return json_copy(json_object_get(visit->model, "supervisors"));
    if (visit->renewal && strcmp(field->renewal_name, "topic") == 0)
        return renew_topics(visit->renewal, field->kind);
    return field->type == CHOICE ? apply_choices(visit, field->group) : NULL;
}

/* Whether the field must be filled in.  The table decides, with two exceptions: a renewal's hours need no title,
 * because no reviewer reads them, and a supervisor whom the form hides needs no name. */
static bool is_required(const struct visit *visit, const struct field *field)
{
    if (visit->renewal && strcmp(field->name, "title") == 0)
        return false;
    return field->is_needed && !(strcmp(field->name, "providerName") == 0 &&
                                 wf_flag_in(visit->model, "hides_supervisor"));
}

/* ---- reading ---- */

static void complain(struct visit *visit, const struct field *field, const char *sentence)
{
    page_problem(visit->page, field->name,
                 page_format(visit->page, "%s: %s", apply_in(visit, field->words),
                             apply_in(visit, sentence)));
}

/* Widens `days`, which are those of the entry so far. */
static void read_date(struct visit *visit, const struct field *field, struct wf_range *days,
                      json_t *data)
{
    struct page *page = visit->page;
    struct wf_plausible_days plausible = page_days(page, WF_CAREER);
    plausible.last = visit->today;
    struct wf_typed typed =
        field->type == DATE
            ? page_typed(page, field->name,
                         wf_typed_day(page_field(page, field->name), plausible, page->web.locale))
            : page_written_days_field(page, field->name, plausible, page->web.locale);
    *days = (struct wf_range){days->first ? days->first : typed.days.first, typed.days.last};
    wf_put_text(data, field->name, apply_iso(visit, days->last));
    if (typed.is_month)
        wf_put_flag(data, "monthOnly", true);
}

static void read_hours(struct page *page, const struct field *field, struct wf_range days,
                       json_t *data)
{
    struct wf_plausible_hours plausible = {.of = field->type == WEEK ? WF_HOURS_WORK_WEEK
                                                 : strcmp(field->kind, "rsc") == 0
                                                     ? WF_HOURS_SUPERVISION
                                                     : WF_HOURS_TRAINING,
                                           .days = days};
    plausible.has_all_days = plausible.of == WF_HOURS_SUPERVISION;
    int32_t hundredths = page_hours_field(page, field->name, plausible);
    if (field->type == WEEK)
        import_put_week(data, hundredths);
    else
        wf_put_number(data, field->name, hundredths);
}

static void read_number(struct visit *visit, const struct field *field, const char *typed,
                        json_t *data)
{
    int64_t figure = g_ascii_strtoll(typed, NULL, 10);
    if (!g_regex_match_simple("^[0-9]{1,5}$", typed, 0, 0))
        complain(visit, field, TEXT_ENTER_WHOLE);
    else if (figure > (int64_t)field->max)
        complain(visit, field, TEXT_TOO_HIGH);
    wf_put_number(data, field->name, figure);
}

static void read_choice(struct visit *visit, const struct field *field, const char *typed,
                        json_t *data)
{
    json_auto_t *choices = choices_of(visit, field);
    const char *line = strchr(typed, '-');
    if (!wf_array_find(choices, "value", typed)) {
        complain(visit, field, TEXT_CHOOSE_ONE);
    } else if (field->type == YES_NO) {
        wf_put_flag(data, field->name, strcmp(typed, "yes") == 0);
    } else if (field->type == ENDORSEMENT && line) {
        wf_put(data, field->name, json_stringn(typed, (size_t)(line - typed)));
        wf_put_text(data, "providerAgeLine", line + 1);
    } else {
        wf_put_text(data, field->name, typed);
    }
}

void apply_read_fields(struct visit *visit, const char *kind, json_t *data)
{
    struct page *page = visit->page;
    struct wf_range days = {0};
    for (const struct field *field = NULL; (field = next_of(visit, kind, field));) {
        const char *typed = page_field(page, field->name);
        bool is_choice = field->type >= CHOICE;
        if (field->type == LISTED)
            continue;
        if (field->type == FLAG)
            wf_put_flag(data, field->name, typed[0]);
        else if (!typed[0] && is_required(visit, field))
            complain(visit, field, is_choice ? TEXT_CHOOSE_ONE : TEXT_FILL_THIS);
        else if (!typed[0])
            continue;
        else if (is_choice)
            read_choice(visit, field, typed, data);
        else if (field->type == DATE || field->type == DAY_OR_MONTH)
            read_date(visit, field, &days, data);
        else if (field->type == HOURS || field->type == WEEK)
            read_hours(page, field, days, data);
        else if (field->type == NUMBER)
            read_number(visit, field, typed, data);
        else if (field->type == NAME)
            wf_put_text(data, field->name, page_name_field(page, field->name));
        else if (field->type == EMAIL)
            wf_put_text(data, field->name, page_address_field(page, field->name));
        else
            wf_put_text(data, field->name,
                        page_required(page, field->name, field->max, TEXT_FILL_THIS));
    }
}

/* ---- showing ---- */

void apply_fill_fields(struct visit *visit, const char *kind, const json_t *entry)
{
    struct page *page = visit->page;
    /* The entry is worded as the form first showed it, or a change of language would look like someone's edit. */
    const char *language = wf_language_known(page->web.locale), *locale = page->web.locale;
    apply_fill(page, "seen_in", language);
    const char *first = wf_language_known(page_field(page, "seen_in"));
    if (first && strcmp(first, language) != 0)
        locale = wf_locale_choose(first, page->frame.policy, page->frame.browser);
    json_t *stored = json_pack("{s:{s:s}}", "removed", "words",
                               wf_flag_in(entry, "dropped") ? wf_in(locale, TEXT_IS_REMOVED) : "");
    for (const struct field *field = NULL; (field = next_of(visit, kind, field));) {
        if (field->type == LISTED)
            continue;
        bool is_cleared = field->type == FLAG && !wf_flag_in(entry, field->name);
        const char *text =
            is_cleared ? "" : page_own(page, import_as_typed(entry, field->name, locale));
        wf_put(stored, field->name, json_pack(field->type >= CHOICE ? "[s]" : "s", text));
        if (!page->web.has_form)
            apply_fill(page, field->name, text);
    }
    json_t *codes = json_object_get(entry, "competencies");
    wf_put(stored, "competencies", codes ? json_copy(codes) : json_array());
    if (!page->web.has_form)
        wf_put(page->web.fields, "competencies", json_copy(codes));
    apply_merge(visit, stored);
}

/* NULL: there is no supervisor to pick from. */
static json_t *field_model(struct visit *visit, const struct field *field, const char *suffix)
{
    static const char *const shapes[] = {
        [TEXT] = "is_text",     [PROSE] = "is_prose",        [NAME] = "is_text",
        [EMAIL] = "is_email",   [DATE] = "is_date",          [DAY_OR_MONTH] = "is_text",
        [HOURS] = "is_text",    [WEEK] = "is_figure",        [NUMBER] = "is_figure",
        [CHOICE] = "is_select", [ENDORSEMENT] = "is_select", [SUPERVISOR] = "is_select",
        [YES_NO] = "is_select", [FLAG] = "is_box",           [LISTED] = "is_listed"};
    struct page *page = visit->page;
    const char *key = page_format(page, "%s%s", key_of(visit, field), suffix);
    json_auto_t *choices = choices_of(visit, field);
    /* While the list cannot be had, the form must still keep what was picked. */
    if (field->type == SUPERVISOR && !choices && page_field(page, key)[0])
        choices = json_pack("[{s:s s:s}]", "value", page_field(page, key), "label",
                            apply_in(visit, TEXT_PICKED));
    json_t *asked = field->type == LISTED ? json_object_get(visit->model, key) : NULL;
    bool can_find = !suffix[0] && strcmp(field->kind, "rsc") == 0;
    if ((field->type == SUPERVISOR && json_array_size(choices) == 0) ||
        (field->type == LISTED && !asked && !can_find))
        return NULL;
    bool has_hint = field[1].name && field[1].type == HINT_ROW;
    return json_pack("{s:s s:s s:s s:s s:s s:s s:b s:b s:b s:O* s:O*}", "key", key, "label",
                     apply_in(visit, field->words), "hint",
                     has_hint ? apply_in(visit, field[1].words) : "", "value",
                     page_field(page, key), "problem", page_error_of(page, key), "marks",
                     page_invalid_of(page, key), "is_optional", !is_required(visit, field),
                     "is_pick", field->type == SUPERVISOR, shapes[field->type], true, "choices",
                     choices, "from_registry", asked);
}

json_t *apply_fields(struct visit *visit, const char *kind)
{
    json_t *list = json_array();
    for (const struct field *field = NULL; (field = next_of(visit, kind, field));)
        wf_append(list, field_model(visit, field, ""));
    return list;
}

json_t *apply_supervisor_fields(struct visit *visit, const char *suffix)
{
    json_t *list = json_array();
    for (const struct field *field = NULL; (field = next_of(visit, "rsc", field));) {
        if (g_str_has_prefix(key_of(visit, field), "supervisor"))
            wf_append(list, field_model(visit, field, suffix));
    }
    return list;
}

json_t *apply_facts(struct visit *visit, const json_t *entry)
{
    json_t *facts = json_array();
    for (const struct field *field = NULL;
         (field = next_of(visit, wf_text_in(entry, "kind_of_entry"), field));) {
        const char *text = wf_text_in(entry, field->name);
        bool is_heading =
            strcmp(field->name, "title") == 0 || strcmp(field->name, "providerName") == 0;
        bool is_format = strcmp(field->name, "format") == 0;
        if (is_format && text[0])
            text = apply_in(visit, wf_label(field->group, text, ""));
        if (text[0] && (field->type <= EMAIL || is_format) && !is_heading)
            wf_append(facts, json_pack("{s:s s:s}", "label", apply_in(visit, field->words), "words",
                                       text));
    }
    return facts;
}
