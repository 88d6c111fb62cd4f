/* intake_paper_record.h - one person's sealed record, opened for as long as a job needs it.
 * See SPEC.md, "Redaction". */
#ifndef INTAKE_PAPER_RECORD_H
#define INTAKE_PAPER_RECORD_H

#include "intake.h"
#include "wf_arena.h"
#include "wf_people.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>

struct intake_paper_record {
    struct wf_person_card card;
    const Endorse__V1__PersonProfileChanged *profile; /* never NULL; may be empty */
    struct wf_arena arena;
    Endorse__V1__PersonProfileChanged whole; /* with the phones and addresses that staff entered */
    GPtrArray *phones, *addresses;
};

int intake_paper_record_open(const struct intake *intake, const char *person_id,
                             struct intake_paper_record *record,
                             struct wf_error *error) WF_MUST_CHECK;
/* Wipes the decrypted record. */
void intake_paper_record_close(struct intake_paper_record *record);

#endif
