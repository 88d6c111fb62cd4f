/* The witness of endorse-desk. */
#include "desk_service.h"
#include "witness.h"

WITNESS(seat, NULL, NULL);
WITNESS(reader, NULL, NULL);

enum wf_service witness_open(void)
{
    return WF_DESK;
}
