/* The witness of endorse-courier. */
#include "effect_codec.h"
#include "endpoint_codec.h"
#include "witness.h"

WITNESS(effect, NULL, NULL);
WITNESS(endpoint, NULL, NULL);

enum wf_service witness_open(void)
{
    return WF_COURIER;
}
