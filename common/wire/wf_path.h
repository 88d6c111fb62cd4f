/* wf_path.h - the path of a field in a message: "answers[2].remark".  It is built backward as the
 * recursion unwinds from an error, so a valid message costs nothing. */
#ifndef WF_PATH_H
#define WF_PATH_H

#include "wf_validate.h"

#include <stddef.h>

/* A field name as JSON has it: "hours_hundredths" is "hoursHundredths". */
enum { WF_JSON_NAME_MAX = 48 };
void wf_json_name(const char *field, char name[static WF_JSON_NAME_MAX]);
/* The field with this name, as JSON or the .proto file spells it, or NULL. */
const ProtobufCFieldDescriptor *wf_json_field(const ProtobufCMessageDescriptor *descriptor,
                                              const char *member);

/* Prepend "<name>" or "[<index>]".  A path is only for people to read, so a long one is truncated. */
void wf_path_name(char path[static WF_PATH_MAX], const char *name);
void wf_path_index(char path[static WF_PATH_MAX], size_t index);

#endif
