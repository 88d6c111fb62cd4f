/* endorsectl machines: deploy/machines does the work. */
#include "ctl_installation.h"

#include <string.h>

int ctl_machines(struct ctl *ctl, int argc, char **argv)
{
    if (strcmp(ctl->command, "machines") == 0)
        return ctl_usage(ctl);
    return ctl_run_shipped(ctl, "machines/commands.py", argc, argv);
}
