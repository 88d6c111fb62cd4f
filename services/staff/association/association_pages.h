/* association_pages.h - the pages on which a coordinator sets the association's branding and email texts. */
#ifndef ASSOCIATION_PAGES_H
#define ASSOCIATION_PAGES_H

#include "staff_page.h"

page_f branding_show, branding_save, branding_send_logo, branding_name_place;
page_f emails_list, emails_show, emails_save;

#endif
