/* form_file.h - what the readers of rating forms and of competencies share. */
#ifndef FORM_FILE_H
#define FORM_FILE_H

#include "wf_conf_file.h"
#include "wf_material.h"

#include <protobuf-c/protobuf-c.h>

bool form_is_slug(const char *text);
/* A list of names of a proto enum as bits. */
int form_read_bits(cfg_t *cfg, const char *key, const ProtobufCEnumDescriptor *names,
                   unsigned *bits, struct wf_error *error) WF_MUST_CHECK;
/* The key `association`, which may be empty. */
int form_read_association(cfg_t *cfg, struct wf_material *material,
                          struct wf_error *error) WF_MUST_CHECK;

#endif
