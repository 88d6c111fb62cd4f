/* endorsectl confirm: emails a proof of registration. */
#include "ctl.h"

#include "endorse/v1/events.pb-c.h"

#include <glib.h>
#include <stdio.h>

int ctl_confirm(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__ConfirmationRequested message = ENDORSE__V1__CONFIRMATION_REQUESTED__INIT;
    if (!wf_id_is_valid(ctl->words[0]))
        return ctl_usage(ctl);
    if (ctl_send(ctl, WF_MESSAGE_CONFIRMATION_ORDERED,
                 ctl_address(WF_INTAKE, "application", ctl->words[0]), &message.base, error))
        return g_str_has_suffix(error->text, "(never-registered)")
                   ? ctl_refuse(CTL_NO,
                                "No application has this ID. See `endorsectl applications list`.")
                   : -1;
    if (ctl->json)
        ctl_json_new(json_pack("{s:s, s:b}", "application", ctl->words[0], "confirmed", 1));
    else
        (void)printf("The proof of registration for %s is on its way to the applicant.\n",
                     ctl->words[0]);
    return CTL_OK;
}
