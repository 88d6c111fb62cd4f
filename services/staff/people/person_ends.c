/* The fields and facts of the forms that end, transfer, or correct a person's endorsement, or record one that is held
 * elsewhere.  people_ends_facts() gives those forms what they start from; the link to such a form names its endorsement
 * in the field "held", as a code like "FS-IMH".  people_add_ends() gives the person's page the lists and flags that
 * decide which of these forms, and which for audits, it offers. */
#include "people.h"

#include "applications/applications.h"
#include "people_form.h"
#include "wf_branding.h"
#include "wf_category_names.h"
#include "wf_labels.h"

#include "ends_texts.def"

enum { CODE_MAX = 64 };

/* ---- fields ---- */

/* Splits a code such as "FS-IMH" into the members of `data` that `category` and `age_line` name. */
static void put_kind(json_t *data, const char *code, const char *category, const char *age_line)
{
    const char *line = strchr(code, '-');
    if (!line)
        return;
    wf_put(data, category, json_stringn(code, (size_t)(line - code)));
    wf_put_text(data, age_line, line + 1);
}

/* Reads a code such as "FS-IMH".  The row's `name` is the member for the category, and its `source` that for the age
 * line. */
static void read_category(struct staff_form *form, const struct staff_row *row)
{
    put_kind(form->data, staff_typed(form, row, CODE_MAX), row->name, row->source);
}

/* The link that leads to the form says which endorsement it is about. */
static void read_designation(struct staff_form *form, const struct staff_row *row)
{
    (void)row;
    put_kind(form->data, page_field(form->page, "held"), "category", "ageLine");
}

/* The form may have been opened while the transfer could still be undone. */
static void read_origin(struct staff_form *form, const struct staff_row *row)
{
    const char *from = wf_text_in(form->facts, row->source);
    if (!from[0])
        page_problem(form->page, NULL, TEXT_NO_TRANSFER_UNDO);
    wf_put_text(form->data, row->name, from);
}

static json_t *causes(const struct staff_form *form, const struct staff_row *row)
{
    json_t *choices = json_array();
    (void)form, (void)row;
    staff_add_choice(choices, "ENDING_RESIGNATION", TEXT_THEY_RESIGNED);
    staff_add_choice(choices, "ENDING_RETIREMENT", TEXT_THEY_RETIRED);
    staff_add_choice(choices, "ENDING_MOVE", TEXT_THEY_MOVED);
    return choices;
}

static json_t *languages(const struct staff_form *form, const struct staff_row *row)
{
    json_t *choices = json_array();
    (void)form, (void)row;
    for (const struct wf_label *one = NULL; (one = wf_label_next("language", one));)
        staff_add_choice(choices, one->code, one->words);
    return choices;
}

/* A transfer publishes a registry and sends letters in the new association's name, so that must have
 * staff or a portal here. */
static json_t *transfer_targets(struct page *page)
{
    const json_t *served = page_ask(page, WF_MESSAGE_SERVED_ASKED, "intake", json_object());
    json_t *choices = json_array();
    for (int32_t i = 0; i < page->book->count; i++) {
        const struct wf_association *one = &page->book->associations[i];
        if (wf_flag_in(served, one->id) && strcmp(one->id, page->association) != 0)
            staff_add_choice(choices, one->id, one->name);
    }
    return choices;
}

static json_t *associations(const struct staff_form *form, const struct staff_row *row)
{
    (void)row;
    return json_deep_copy(json_object_get(form->facts, "targets"));
}

static json_t *offered(const struct staff_form *form, const struct staff_row *row)
{
    (void)row;
    return applications_endorsements(form->page, "");
}

/* Another association may have granted what this one does not offer. */
static json_t *all_endorsements(const struct staff_form *form, const struct staff_row *row)
{
    json_t *choices = json_array();
    (void)row;
    for (int32_t line = 1; line < WF_AGE_LINES; line++) {
        for (int32_t category = 1; category < WF_CATEGORIES; category++)
            staff_add_choice(choices, people_kind(form->page, category, line),
                             applications_title(form->page, category, line));
    }
    return choices;
}

const struct staff_field cause_field = {staff_read_text, .choices = causes, .max = CODE_MAX};
const struct staff_field language_field = {staff_read_text, .choices = languages, .max = CODE_MAX};
const struct staff_field association_field = {staff_read_text, .choices = associations,
                                              .max = CODE_MAX};
const struct staff_field offered_field = {read_category, .choices = offered};
const struct staff_field elsewhere_field = {read_category, .choices = all_endorsements};
const struct staff_field designation_field = {.read = read_designation};
const struct staff_field origin_field = {.read = read_origin};

/* ---- pages ---- */

/* Where an active endorsement just came from, or "". */
static const char *moved_from(const json_t *held)
{
    return wf_text_in(FIRST_IN(one, held, people_is_active(one) && wf_text_in(one, "movedFrom")[0]),
                      "movedFrom");
}

static const char *association_name(const struct page *page, const char *id)
{
    const struct wf_association *association = wf_policy_association(page->book, id);
    return association ? association->name : "";
}

/* Sets the model's member `name` to the name, email address, and phone number of the association `id`.  A
 * transferred endorsement is that association's, so only its staff can send it back. */
static void add_contact(struct page *page, json_t *model, const char *name, const char *id)
{
    const struct wf_association *association = wf_policy_association(page->book, id);
    struct wf_branding branding;
    if (association &&
        wf_branding_read(page->intake, association, &branding, &(struct wf_error){0}) == 0)
        wf_put(model, name,
               json_pack("{s:s s:s s:s}", "association_name", branding.name, "their_email",
                         branding.contact.email, "their_phone", branding.contact.phone));
}

static void add_unsettled(struct page *page, json_t *model, const json_t *renewal)
{
    int64_t amount = wf_number_in(renewal, "amount");
    if (!renewal ||
        amount < wf_number_in(model, "unsettled_minor")) /* Two categories pay the higher fee. */
        return;
    wf_put_number(model, "unsettled_minor", amount);
    wf_put_text(model, "unsettled_due", people_day(page, renewal, "due"));
    wf_put_text(model, "unsettled_amount", amount ? staff_money(page, amount) : "");
    add_contact(page, model, "unsettled_at", wf_text_in(renewal, "association"));
}

/* Adds a change that was entered ahead of its day, with the form that undoes it. */
static void add_planned(struct page *page, json_t *model, const json_t *person)
{
    static const struct wf_value forms[] = {
        {"leave", "undo-leave"}, {"emeritus", "undo-retirement"}, {NULL, "undo-end"}};
    const json_t *planned = json_object_get(person, "planned");
    const char *form = staff_look_up(forms, wf_text_in(planned, "change"));
    wf_put_flag(model, "undoes_plan", planned && g_strcmp0(page->second_id, form) == 0);
    if (planned)
        wf_put(model, "planned",
               json_pack("{s:s s:s s:b s:b}", "words", wf_text_in(planned, "words"), "undo_form",
                         form, "is_refused", wf_flag_in(planned, "isRefused"), "spares_renewal",
                         wf_flag_in(planned, "sparesRenewal")));
}

void people_ends_facts(struct page *page, json_t *facts, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    if (g_strcmp0(page->second_id, "transfer") == 0)
        wf_put(facts, "targets", transfer_targets(page));
    add_planned(page, facts, person);
    wf_put_text(facts, "held", page_field(page, "held"));
    wf_put_text(facts, "held_from", page_field(page, "from"));
    wf_put_flag(facts, "has_moved",
                staff_find(held, "hasMoved", json_true()) && people_int(person, "due") == 0);
    wf_put_text(facts, "moved_from", moved_from(held));
    wf_put_text(facts, "moved_from_name", association_name(page, moved_from(held)));
    const struct wf_edition *edition = staff_edition(page);
    wf_put_flag(facts, "offers_emeritus", edition->emeritus);
    wf_put_flag(facts, "audit_lapses", edition->audit_lapses);
    FOR_EACH_IN (one, held) {
        if (strcmp(people_kind_of(page, one), page_field(page, "held")) != 0)
            continue;
        wf_put_text(facts, "held_title", people_title(page, one));
        wf_put_flag(facts, "is_removable", wf_flag_in(one, "isRemovable"));
        wf_put_flag(facts, "is_held_overdue", wf_flag_in(one, "isOverdue"));
        wf_put_flag(facts, "has_others", json_array_size(held) > 1);
        wf_put_text(facts, "endorsed", people_day(page, one, "endorsedOn"));
        wf_put_flag(facts, "is_start_assumed", wf_flag_in(one, "isStartAssumed"));
        wf_put_text(facts, "held_due", people_day(page, one, "dueOn"));
        const json_t *first = json_object_get(one, "granted");
        if (first == NULL)
            continue;
        wf_put_text(facts, "first_title", people_title(page, first));
        wf_put_text(facts, "first_endorsed", people_day(page, first, "endorsedOn"));
        wf_put_text(facts, "first_due", people_day(page, first, "dueOn"));
    }
}

const char *people_ending(const json_t *endorsement)
{
    static const char *const endings[] = {NULL, TEXT_ENDED_BY_DEATH, TEXT_RESIGNED, TEXT_RETIRED,
                                          TEXT_MOVED_AWAY};
    size_t cause = (size_t)people_int(endorsement, "endedBy");
    return cause < G_N_ELEMENTS(endings) ? endings[cause] : NULL;
}

static json_t *elsewhere_model(struct page *page, const json_t *span)
{
    int32_t category = people_int(span, "category"), line = people_int(span, "ageLine");
    return json_pack("{s:s s:s s:s s:s s:s}", "title",
                     category ? applications_title(page, category, line) : "", "kind",
                     category ? people_kind(page, category, line) : "", "from_iso",
                     staff_iso(page, people_int(span, "from")), "from",
                     people_day(page, span, "from"), "until", people_day(page, span, "until"));
}

static json_t *link_model(struct page *page, const json_t *one)
{
    return json_pack("{s:s s:s s:s s:b s:b}", "title", people_title(page, one), "kind",
                     people_kind_of(page, one), "day", people_day(page, one, "on"), "is_corrected",
                     wf_flag_in(one, "isCorrected"), "is_removed", wf_flag_in(one, "isRemoved"));
}

void people_add_ends(struct page *page, json_t *model, const json_t *person)
{
    const json_t *held = json_object_get(person, "endorsements");
    json_t *removable = staff_put_list(model, "removable"),
           *active = staff_put_list(model, "active"),
           *overdue = staff_put_list(model, "lapsed_by_date");
    bool has_died = people_int(person, "diedOn") != 0, can_end = false, has_ending = false;
    FOR_EACH_IN (one, held) {
        can_end |= people_int(one, "status") != PEOPLE_STATUS(ARCHIVED);
        has_ending |= people_ending(one) != NULL;
        add_contact(page, model, "moved_to", wf_text_in(one, "movedTo"));
        add_unsettled(page, model, json_object_get(one, "unsettled"));
        if (wf_flag_in(one, "isOverdue"))
            wf_append(overdue, link_model(page, one));
        if (people_is_active(one))
            wf_append(active, link_model(page, one));
        if (people_is_active(one) || wf_flag_in(one, "isRemovable"))
            wf_append(removable, link_model(page, one));
    }
    wf_put(model, "taken_out", staff_models(page, json_object_get(person, "takenOut"), link_model));
    wf_put(model, "elsewhere",
           staff_models(page, json_object_get(person, "verified"), elsewhere_model));
    add_planned(page, model, person);
    wf_put_text(model, "died", people_day(page, person, "diedOn"));
    wf_put_flag(model, "died_elsewhere", !has_died && wf_flag_in(person, "hasDied"));
    wf_put_flag(model, "can_end", can_end && !has_died);
    wf_put_flag(model, "can_undo_end", has_ending && !has_died);
    wf_put_flag(model, "can_audit", json_array_size(active) && !wf_flag_in(person, "isAudited"));
    wf_put_flag(model, "can_undo_audit", wf_flag_in(person, "isAuditOrdered"));
    wf_put_flag(model, "awaits_records", wf_flag_in(person, "awaitsRecords"));
    wf_put_flag(model, "can_undo_records", wf_flag_in(person, "canUndoRecords"));
    wf_put_flag(model, "can_undo_result", wf_flag_in(person, "canUndoResult"));
    wf_put_flag(model, "has_several", json_array_size(held) > 1);
    wf_put_flag(model, "can_give_up", json_array_size(active) > 1);
    wf_put_flag(model, "keeps_one", json_array_size(active) > 0);
    wf_put_text(model, "moved_from", association_name(page, moved_from(held)));
}
