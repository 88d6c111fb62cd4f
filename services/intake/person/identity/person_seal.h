/* person_seal.h - seals personal data in messages.  Sealed text fields are hexadecimal. */
#ifndef PERSON_SEAL_H
#define PERSON_SEAL_H

#include "intake.h"
#include "person_core.h"

/* wf_handler.seal of a new name and of a new address. */
intake_seal_f person_seal_name, person_seal_address, person_seal_invited;

bool person_from_hex(const char *hex, struct person_sealed *sealed);
/* wf_handler.seal for messages from a joined record. */
intake_seal_f person_seal_from_joined, person_seal_forwarded;
/* wf_handler.seal: replaces the whole profile with its sealed form. */
intake_seal_f person_seal_profile;

#endif
