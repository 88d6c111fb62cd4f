/* main.c - endorsectl: the options that all commands share. */
#include "ctl_installation.h"

#include <locale.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "mend_texts.def"

enum { NAME_MOST = 40 };

int main(int argc, char **argv)
{
    char actor[64];
    const char *user = getenv("SUDO_USER");
    WF_ASSERT(sodium_init() >= 0);
    (void)setlocale(LC_CTYPE, "");
    user = user ? user : getenv("USER");
    struct ctl ctl = {.actor = actor};
    argc--;
    argv++;
    const char *by = ctl_option(&argc, argv, "--by", true);
    if (by && (!*by || strlen(by) > NAME_MOST))
        return ctl_refuse(CTL_USAGE, TEXT_BAD_NAME);
    user = by ? by : user;
    (void)snprintf(actor, sizeof actor, "operator/%.*s", NAME_MOST, user ? user : "local");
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
