#include "association_pages.h"

#include "association_texts.def"
#include "privacy_texts.def"

enum { READERS = STAFF_COORDINATOR | STAFF_AUDITOR };

static const struct staff_route routes[] = {
    {STAFF_GET, "/A/more/association", READERS, branding_show},
    {STAFF_UPLOAD, "/A/more/association", STAFF_COORDINATOR, branding_save},
    {STAFF_GET, "/A/more/association/logo", READERS, branding_send_logo},
    {STAFF_GET, "/A/more/emails", READERS, emails_list},
    {STAFF_GET, "/A/more/emails/{}/{}", READERS, emails_show},
    {STAFF_POST, "/A/more/emails/{}/{}", STAFF_COORDINATOR, emails_save},
    {STAFF_GET, "/A/more/privacy/{}", READERS, privacy_form},
    {STAFF_POST, "/A/more/privacy/{}", STAFF_COORDINATOR, privacy_form},
    {STAFF_GET, "/A/more/own-pages", READERS, own_pages_form},
    {STAFF_POST, "/A/more/own-pages", STAFF_COORDINATOR, own_pages_form},
    {STAFF_GET, "/A/more/fees", READERS, fees_show},
    STAFF_GET_AND_POST("/A/more/fees/{}", STAFF_COORDINATOR, fees_form),
    {0},
};

static const struct staff_link links[] = {
    {STAFF_MORE_ASSOCIATION, 10, "/A/more/association", TEXT_BRANDING, TEXT_BRANDING_HINT},
    {STAFF_MORE_ASSOCIATION, 20, "/A/more/emails", TEXT_EMAILS, TEXT_EMAILS_HINT},
    {STAFF_MORE_ASSOCIATION, 25, "/A/more/fees", TEXT_FEES, TEXT_FEES_HINT},
    {STAFF_MORE_ASSOCIATION, 26, "/A/more/own-pages", TEXT_OWN_PAGES, TEXT_OWN_PAGES_HINT},
    {STAFF_MORE_ASSOCIATION, 27, "/A/more/privacy/en", TEXT_PRIVACY, TEXT_PRIVACY_HINT},
    {0},
};

const struct staff_area association_area = {
    .routes = routes, .links = links, .frame = branding_name_scope, .today = branding_today};
