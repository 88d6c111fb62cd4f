/* The sheet "Notes": what staff wrote as a note on a person's page or on an application's, oldest first. */
#include "workbook.h"

#include "applications/applications.h"

void workbook_add_person_notes(struct page *page, struct workbook *book, const char *person,
                               const json_t *log)
{
    for (size_t i = json_array_size(log); i-- > 0;) {
        const json_t *step = json_array_get(log, i);
        if (wf_text_in(step, "note")[0])
            ADD_ROW(book, NOTES, "[ss s i ss]", person, staff_name(page, person), "",
                    staff_date_of(page, wf_number_in(step, "at")),
                    staff_actor_name(page, wf_text_in(step, "actor")), wf_text_in(step, "note"));
    }
}

/* An application's log keeps a note as the reason of the act "noted", which the form for a withdrawal also sends.
 * The reasons of other acts stay out, and so does a step's "note", which is a question of the applicant's or its answer. */
void workbook_add_file_notes(struct page *page, struct workbook *book, const json_t *file,
                             const json_t *log)
{
    for (size_t i = json_array_size(log); i-- > 0;) {
        const json_t *step = json_array_get(log, i);
        if (staff_is(step, "did", "noted") && wf_text_in(step, "why")[0])
            ADD_ROW(book, NOTES, "[ss s i ss]", APPLICANT(file), wf_text_in(file, "id"),
                    staff_date_of(page, wf_number_in(step, "at")),
                    applications_person(page, wf_text_in(step, "by")), wf_text_in(step, "why"));
    }
}
