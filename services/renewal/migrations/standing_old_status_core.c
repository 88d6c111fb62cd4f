/* Works out what earlier releases did not store of sanctions and lapses. */
#include "standing_migrations.h"

void standing_list_old_sanction(struct standing *standing)
{
    bool is_in_force = standing->phase == STANDING_SANCTIONED;
    if (standing->sanction_count != 0)
        return;
    wf_date on = 0;
    FOR_EACH (one, designations, standing) {
        if (one->status != STANDING_IS_ARCHIVED)
            on = (wf_date)wf_earlier(on, one->sanctioned_on);
    }
    wf_date lifted_on = standing->lifted_on != 0 ? standing->lifted_on : on;
    if (is_in_force || lifted_on != 0)
        standing->sanctions[standing->sanction_count++] =
            (struct standing_sanction){.on = on, .lifted_on = is_in_force ? 0 : lifted_on};
}

/* The missed due date is taken to be the one before that day. Those releases indexed no leave or sanction, so a return
 * from one of that time counts as a reinstatement, without the time before it. */
struct standing_point standing_old_lapse(const struct wf_association *association,
                                         const struct standing_point *present, wf_date since)
{
    wf_date due = standing_due_after(association, wf_date_add_months(since, -12));
    return (struct standing_point){
        STANDING_IS_LAPSED, since, STANDING_FIGURE_LAPSED, due < since ? due : since - 1,
        present->began,     0,     present->imported_on};
}
