/* endorsectl people mixed, confirm, and separate: one ID, and perhaps two people. See
 * intake/SPEC.md, "One ID, two people". */
#include "ctl.h"
#include "ctl_record.h"
#include "wf_staff.h"

#include "endorse/v1/internal.pb-c.h"

#include <string.h>

#include "mixed_texts.def"

static const char *take_slice(void *rows, const void *answer)
{
    (void)json_array_extend(rows, json_object_get(answer, "rows"));
    return wf_text_in(answer, "next");
}

static const char *finding_text(const json_t *row)
{
    const char *finding = wf_text_in(row, "finding");
    if (strcmp(finding, "refused") == 0)
        return TEXT_MIXED_REFUSED;
    if (strcmp(finding, "left") == 0)
        return TEXT_MIXED_LEFT;
    return wf_flag_in(row, "lettersHeld") ? TEXT_MIXED_HELD : TEXT_MIXED_UNPROVEN;
}

int ctl_people_mixed(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {
        "person", "person",       "association",       "association", "portal",
        "portal", "applications", "open applications", "finding",     "finding",
        NULL};
    json_auto_t *rows = json_array();
    Endorse__V1__DoubtsAsked question = ENDORSE__V1__DOUBTS_ASKED__INIT;
    const struct ctl_slices list = {
        WF_MESSAGE_DOUBTS_ASKED, &question.base, &question.after, NULL, take_slice, rows};
    if (ctl_query_slices(ctl, &list, "intake", 0, error))
        return -1;
    for (size_t i = 0; i < json_array_size(rows) && !ctl->json; i++) {
        json_t *row = json_array_get(rows, i);
        wf_put_text(row, "finding", finding_text(row));
        wf_put_text(row, "applications", ctl_list(json_object_get(row, "applications")));
    }
    ctl_table(ctl, rows, TEXT_MIXED_NONE, columns);
    if (json_array_size(rows) > 0 && !ctl->json)
        ctl_line(0, TEXT_MIXED_NEXT);
    return CTL_OK;
}

/* Sends the operator's ruling on whether one portal or association means the same person by this ID (confirm) or
 * someone else (separate). */
static int send_ruling(struct ctl *ctl, bool is_same, struct wf_error *error)
{
    Endorse__V1__PersonRuled act = ENDORSE__V1__PERSON_RULED__INIT;
    const char *portal = ctl_value(ctl, "--portal");
    const char *association = ctl_value(ctl, "--association");
    const char *reason = ctl_value(ctl, "--reason");
    const char *party = portal ? portal : association;
    /* It takes exactly one of --portal and --association, and a reason. */
    if (!portal == !association || !party[0] || !reason || !reason[0])
        return ctl_usage(ctl);
    /* The ID may be given as "person/ID", which is how `status` prints it. */
    const char *person =
        strncmp(ctl->words[0], "person/", 7) == 0 ? ctl->words[0] + 7 : ctl->words[0];
    if (!wf_id_is_valid(person))
        return ctl_usage(ctl);
    *(portal ? &act.portal : &act.association) = party;
    act.is_same = is_same;
    if (ctl_send(ctl, WF_MESSAGE_PERSON_RULED, ctl_address(WF_INTAKE, "person", person), &act.base,
                 error))
        return -1;
    ctl_record(
        ctl, STAFF_OPS,
        ctl_fill(is_same ? TEXT_RECORD_SAME_PERSON : TEXT_RECORD_OTHER_PERSON, {"party", party}),
        ctl_format("person/%s", person), reason);
    return ctl_done(ctl, ctl_fill(is_same ? TEXT_MIXED_CONFIRMED : TEXT_MIXED_SEPARATED,
                                  {"party", party}, {"person", person}));
}

int ctl_people_confirm(struct ctl *ctl, struct wf_error *error)
{
    return send_ruling(ctl, true, error);
}

int ctl_people_separate(struct ctl *ctl, struct wf_error *error)
{
    return send_ruling(ctl, false, error);
}
