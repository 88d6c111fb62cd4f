/* main.c - endorsectl.  ctl_commands.def lists what it can do. */
#include "ctl.h"

#include <locale.h>
#include <sodium.h>
#include <stdlib.h>

int main(int argc, char **argv)
{
    struct ctl ctl = {0};
    WF_ASSERT(argc > 0 && sodium_init() >= 0);
    (void)setlocale(LC_CTYPE, "");
    int code = ctl_run(&ctl, argv);
    ctl_client_close(&ctl.client);
    json_decref(ctl.installation);
    free(ctl.policies);
    return code;
}
