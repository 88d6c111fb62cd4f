/* main.c - endorsectl: the options that all commands share. */
#include "ctl_installation.h"

#include <locale.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>

int main(int argc, char **argv)
{
    char actor[64];
    const char *user = getenv("SUDO_USER");
    WF_ASSERT(sodium_init() >= 0);
    (void)setlocale(LC_CTYPE, "");
    user = user ? user : getenv("USER");
    (void)snprintf(actor, sizeof actor, "operator/%.40s", user ? user : "local");
    struct ctl ctl = {.actor = actor};
    argc--;
    argv++;
    ctl.json = ctl_option(&argc, argv, "--json", false) != NULL;
    ctl.state_dir = ctl_option(&argc, argv, "--state", true);
    ctl.state_dir = ctl.state_dir ? ctl.state_dir : getenv("ENDORSE_STATE");
    ctl.state_dir = ctl.state_dir ? ctl.state_dir : ctl_default_state();
    int code = ctl_run(&ctl, argc, argv);
    ctl_client_close(&ctl.client);
    json_decref(ctl.installation);
    free(ctl.policies);
    return code;
}
