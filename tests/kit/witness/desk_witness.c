/* The witness of endorse-desk. */
#include "desk_service.h"
#include "witness.h"

WITNESS(desk_seat, NULL, NULL);
WITNESS(desk_reader, NULL, NULL);

enum wf_service witness_open(void)
{
    return WF_DESK;
}
