/* registry_visit.h - what the pages about a registry entry share.  GATEWAY 4. */
#ifndef REGISTRY_VISIT_H
#define REGISTRY_VISIT_H

#include "gateway.h"
#include "registry_model.h"

/* A page in the making.  Each function that answers it frees its model. */
struct visit {
    struct gateway *gateway;
    uint64_t ticket;
    struct gateway_frame frame;
    const char *template_name;
    json_t *model;
};

struct visit visit_begin(struct gateway *gateway, const struct wf_http_request *request,
                         const char *template_name, const char *title);
/* Gives the page the branding of the entry's association, and the entry's model. */
void visit_about(struct visit *visit, const struct registry_entry *entry);
/* Does so for the entry in the address.  If there is none, answers and returns NULL. */
const struct registry_entry *visit_entry(struct visit *visit, const struct http_params *params);
/* A registry that is still being read would deny endorsed people.  If so, answers and returns false. */
bool visit_is_ready(struct visit *visit);

/* These answer, and translate their texts.  `problem` may be NULL. */
void visit_show(struct visit *visit, unsigned status, const char *problem);
void visit_message(struct visit *visit, unsigned status, const char *heading, const char *text);
/* Answers when intake has: with "done" in the model, and a flag named as a BadgeText says, or with a problem. */
void visit_ask(struct visit *visit, enum wf_message message, const char *id,
               const ProtobufCMessage *payload);

/* Sends a message to the aggregate with this ID, under a new idempotency key. */
void gateway_ask_intake(struct gateway *gateway, enum wf_message message, const char *id,
                        const ProtobufCMessage *payload, wf_act_done_f *done, void *context);
/* The members that describe an association now, borrowed for this turn. */
struct registry_page gateway_registry_page(struct gateway *gateway,
                                           const struct wf_association *association,
                                           const char *locale);
/* The entry of any association by its handle or the digits of its number, or NULL. */
const struct registry_entry *gateway_find_entry(struct gateway *gateway, const char *digits);

#endif
