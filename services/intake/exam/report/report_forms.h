/* report_forms.h - the exam forms as a registrar may know them. */
#ifndef REPORT_FORMS_H
#define REPORT_FORMS_H

#include "intake.h"
#include "wf_views.h"

/* The context of every view of ESSAYS_ASKED. */
struct report_viewing {
    struct intake *intake;
    const Endorse__V1__StaffQuestion *question;
};

/* "forms": rows of {name, title, criteria: {id: title}}, for every form of the asker's scope. */
json_t *report_view_forms(void *context, const json_t *asked, struct wf_error *error);
/* "offers" {association, categoryNumber, on}: rows of {name, label} to schedule with, and the name that is `proposed`. */
json_t *report_view_offers(void *context, const json_t *asked, struct wf_error *error);
/* "sitting" {on}: the forms that an import for that day may need, as exam_import.h describes them. */
json_t *report_view_sitting(void *context, const json_t *asked, struct wf_error *error);

/* A new text that tells the form apart from any other with its title. */
json_t *report_form_label(const struct intake *intake, const char *name);

#endif
