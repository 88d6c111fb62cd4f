/* Chooses the list of competencies for an application (`file`) when an event registers it or changes its category.
 * The pure rules cannot read the lists, so the choice is made before them and journaled with the event.  A
 * registration gets a choice for its own category and for each held change of category, and the rules keep the one
 * that fits. */
#include "competency_lists.h"

#include "wf_competencies.h"

#include "endorse/v1/events.pb-c.h"

static void choose(const struct intake *intake, const char *id, int category, int age_line,
                   struct competency_lists *lists)
{
    const struct wf_association *association = wf_policy_association(intake->policy.book, id);
    wf_time now = wf_worker_now(intake->worker);
    if (!association || lists->count == APPLICATION_LISTS)
        return;
    for (size_t i = 0; i < lists->count; i++) {
        if ((int)lists->rows[i].category == category && (int)lists->rows[i].age_line == age_line)
            return;
    }
    struct wf_material_need need = {
        id, category, age_line, wf_policy_local_date(intake->policy.book, association, now), now};
    const struct wf_material *list =
        wf_material_choose(intake->materials, WF_MATERIAL_COMPETENCIES, &need);
    if (!list)
        return;
    Endorse__V1__ListChosen *row = &lists->rows[lists->count];
    endorse__v1__list_chosen__init(row);
    row->category = (Endorse__V1__Category)category;
    row->age_line = (Endorse__V1__AgeLine)age_line;
    row->id = list->name;
    lists->all[lists->count++] = row;
}

/* Entries name the codes of the stored list, so it stays if it has anything for the new category. */
static void choose_again(const struct intake *intake, const struct application_registration *known,
                         int category, int age_line, struct competency_lists *lists)
{
    if (!known->competencies[0] || (category == known->category && age_line == known->age_line))
        return;
    const struct wf_material *stored =
        wf_material_named(intake->materials, WF_MATERIAL_COMPETENCIES, known->competencies, 0);
    if (!stored || wf_competencies_count(stored, category, age_line) == 0)
        choose(intake, known->association, category, age_line, lists);
}

void competency_lists_choose(const struct intake *intake, const struct application_state *file,
                             const ProtobufCMessage *event, struct competency_lists *lists)
{
    const struct application_registration *known = &file->registration;
    if (event->descriptor == &endorse__v1__application_registered__descriptor) {
        const Endorse__V1__ApplicationRegistered *wish = (const void *)event;
        choose(intake, wish->association, (int)wish->category, (int)wish->age_line, lists);
        FOR_EACH (held, held, file) {
            if (held->kind == APPLICATION_EVENT_CATEGORY)
                choose(intake, wish->association, held->is.category_change.category,
                       held->is.category_change.age_line, lists);
        }
    } else if (event->descriptor == &endorse__v1__application_category_changed__descriptor) {
        const Endorse__V1__ApplicationCategoryChanged *wish = (const void *)event;
        choose_again(intake, known, (int)wish->category, (int)wish->age_line, lists);
    } else if (event->descriptor == &endorse__v1__file_act__descriptor) {
        const Endorse__V1__FileAct *act = (const void *)event;
        if (act->kind == ENDORSE__V1__FILE_ACT_KIND__FILE_CORRECT)
            choose_again(intake, known, (int)act->category, (int)act->age_line, lists);
    }
}
