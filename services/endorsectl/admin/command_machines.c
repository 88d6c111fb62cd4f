/* endorsectl machines: services/admin/machines does the work. */
#include "ctl_installation.h"

int ctl_machines(struct ctl *ctl)
{
    return ctl_run_shipped(ctl, "machines/commands.py");
}
