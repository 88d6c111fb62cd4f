/* wf_sealed_text.h - the outside of a sealed free text (wf_personal.h), for those who only carry it. */
#ifndef WF_SEALED_TEXT_H
#define WF_SEALED_TEXT_H

#include "wf_address.h"

#define WF_SEALED_PREFIX "sealed:"
/* The most bytes that a text of `length` bytes has once it is sealed: three IDs, and base64 of nonce, text, and tag. */
#define WF_SEALED_MAX(length) (7 + 3 * (WF_ID_MAX + 1) + (((length) + 40) * 4 + 2) / 3)

#endif
