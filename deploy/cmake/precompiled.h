/* The large headers that most files include.  Only the target that precompiles them has this folder among its system
 * folders.  For all others this file is empty, so clang-tidy finds a file that lacks an include, and a file whose
 * options do not fit is compiled the slow way. */
#if __has_include(<precompiled.h>)
#include <glib.h>
#include <inttypes.h>
#include <jansson.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "endorse/v1/archive.pb-c.h"
#include "endorse/v1/door.pb-c.h"
#include "endorse/v1/envelope.pb-c.h"
#include "endorse/v1/events.pb-c.h"
#include "endorse/v1/exam.pb-c.h"
#include "endorse/v1/face.pb-c.h"
#include "endorse/v1/internal.pb-c.h"
#include "endorse/v1/journal.pb-c.h"
#include "endorse/v1/ops.pb-c.h"
#include "endorse/v1/staff.pb-c.h"
#endif
