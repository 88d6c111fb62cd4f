/* endorsectl exam reader: exam staff change a reader's enrollment.  Intake SPEC 12.2. */
#include "command_exam.h"
#include "ctl_operator.h"
#include "ctl_portals.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <string.h>

#include "exam_reader_texts.def"

enum { CAPACITY_MOST = 1000 };

static bool read_change(int *argc, char **argv, Endorse__V1__ReaderChange *change)
{
    const char *active = ctl_option(argc, argv, "--active", true);
    const char *capacity = ctl_option(argc, argv, "--capacity", true);
    guint64 number = 0;
    if (capacity && !g_ascii_string_to_unsigned(capacity, 10, 0, CAPACITY_MOST, &number, NULL))
        return false;
    change->sets_capacity = capacity != NULL;
    change->capacity = (uint32_t)number;
    change->sets_active = active != NULL;
    change->active = active && strcmp(active, "yes") == 0;
    return !active || change->active || strcmp(active, "no") == 0;
}

int ctl_exam_amend_reader(struct ctl *ctl, int argc, char **argv)
{
    Endorse__V1__ReaderAmended act = ENDORSE__V1__READER_AMENDED__INIT;
    Endorse__V1__ReaderChange change = ENDORSE__V1__READER_CHANGE__INIT;
    struct ctl_operator who;
    struct wf_error error = {0};
    const char *portal = ctl_option(&argc, argv, "--portal", true);
    bool is_read = read_change(&argc, argv, &change);
    act.confirms_address = ctl_option(&argc, argv, "--confirm-address", false) != NULL;
    if (ctl_operator_option(ctl, &argc, argv, &who, &error) < 0)
        return ctl_complain(&error);
    if (!is_read || argc != 1 || !wf_id_is_valid(argv[0]) ||
        !(portal || act.confirms_address || change.sets_active || change.sets_capacity))
        return ctl_usage(ctl);
    json_auto_t *known = portal ? ctl_portal_row(ctl, portal, &error) : NULL;
    if (portal && !known)
        return ctl_complain(&error);
    act.portal = (char *)(uintptr_t)(portal ? portal : "");
    act.change = &change;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_READER_AMENDED,
                         ctl_address(WF_INTAKE, "person", argv[0]), &act.base, &error) < 0)
        return ctl_complain(&error);
    return ctl_done(ctl, change.sets_active || change.sets_capacity ? TEXT_TERMS_CHANGED
                                                                    : TEXT_ENROLLMENT_CHANGED);
}
