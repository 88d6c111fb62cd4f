/* registry_pages.h - what the registry's pages share.  Models belong to the page. */
#ifndef REGISTRY_PAGES_H
#define REGISTRY_PAGES_H

#include "gateway.h"
#include "registry_model.h"

/* A registry that is still being read would deny endorsed people.  If so, answers and returns false. */
bool registry_is_ready(struct page *page);
/* The entry in the address.  If there is none, answers and returns NULL. */
const struct registry_entry *registry_entry_wanted(struct page *page);
/* The entry of any association by its handle or number, or NULL.  If it cannot be known, this answers 503, so check
 * page_may_answer() next. */
const struct registry_entry *registry_entry_named(struct page *page, const char *digits);
/* The entry of a person's endorsement at the page's association, or NULL. */
const struct registry_entry *registry_entry_held(struct page *page, const char *person,
                                                 int category, int line);
/* The entry's model, which is empty for NULL.  Gives the page the branding of the entry's association. */
json_t *registry_about(struct page *page, const struct registry_entry *entry);
/* A field of one line, in which a pasted tab or line break is a space. */
const char *registry_line(struct page *page, const char *field);

/* Notes a problem of the form, and returns `status`. */
unsigned registry_refuse(struct page *page, unsigned status, const char *sentence);
/* Sends a message to intake's aggregate with this ID, and returns the status of the page.  Once intake has
 * answered, the model has "done", and a flag named as a BadgeText says, or the form has a problem. */
unsigned registry_send(struct page *page, json_t *model, enum wf_message message, const char *id,
                       const ProtobufCMessage *payload);
/* Counts the page's question to intake once.  False: the public has asked too much in this second. */
bool registry_may_ask(struct page *page);
/* The members that describe an association now, borrowed for this turn. */
struct registry_page gateway_registry_page(struct gateway *gateway,
                                           const struct wf_association *association,
                                           const char *locale);
/* The entry of any association by its handle or the digits of its number.  NULL may also mean that it cannot be read. */
const struct registry_entry *gateway_find_entry(struct gateway *gateway, const char *digits);
/* registry_list_gather() over all associations.  The status "" includes the inactive registries that are shown. */
void gateway_gather(struct gateway *gateway, const struct registry_query *query,
                    struct registry_result *result);
/* Other sites may read it, since it is public and needs no credentials. */
void registry_send_public(struct page *page, const char *type, const char *text,
                          const char *cache_control);
/* Sends intake's answer with the holder's copy of a credential, unless that is NULL. */
void registry_send_holders_copy(struct page *page, const json_t *copy);

/* Adds a QR code as "qr", the path of an SVG, and "qr_side". */
void registry_add_qr_code(json_t *model, const char *url);

#endif
