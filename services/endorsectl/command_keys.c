/* endorsectl keys: a CURVE key pair, for a portal or for the door itself. */
#include "ctl.h"

#include "zmq_portal.h"

#include <stdio.h>
#include <string.h>

int ctl_keys(struct ctl *ctl, int argc, char **argv)
{
    char public_key[ZMQ_PORTAL_KEY];
    char secret_key[ZMQ_PORTAL_KEY];
    if (argc != 1 || strcmp(argv[0], "new") != 0)
        return ctl_usage(ctl);
    zmq_portal_new_keys(public_key, secret_key);
    if (ctl->json) {
        ctl_json_new(json_pack("{s:s,s:s}", "public", public_key, "secret", secret_key));
    } else {
        (void)printf("public %s\nsecret %s\n", public_key, secret_key);
    }
    return CTL_OK;
}
