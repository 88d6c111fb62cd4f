/* association_pages.h - the pages on which a coordinator sets the association's branding, email texts, and fees. */
#ifndef ASSOCIATION_PAGES_H
#define ASSOCIATION_PAGES_H

#include "staff_page.h"

page_f branding_show, branding_save, branding_send_logo, branding_name_scope, branding_today;
page_f own_pages_form;
page_f emails_list, emails_show, emails_save, privacy_form;
page_f fees_show, fees_form;

/* The version of the branding or text that the form was drawn from. */
uint32_t association_version_sent(struct page *page);

/* Intake's answer about the fees, whose changes are added to `fees`.  NULL: not yet. */
json_t *fees_ask(struct page *page, struct wf_fees *fees);

#endif
