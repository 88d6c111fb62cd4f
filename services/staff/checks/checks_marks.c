/* The marks that a form carries from one try to the next. */
#include "checks.h"

const char *checks_mark(struct page *page, const json_t *seen)
{
    char mac[PAGE_HEX + 1];
    char *text = json_dumps(seen, JSON_COMPACT);
    page_mac(page, page_format(page, "checks %s", text ? text : ""), mac);
    free(text);
    return page_format(page, "%.*s", CHECKS_KEY_DIGITS, mac);
}

const char *checks_key(struct page *page, const char *field)
{
    const char *key = page_field(page, field);
    if (strlen(key) == CHECKS_KEY_DIGITS && wf_id_is_valid(key))
        return key;
    return checks_mark(page, page_keep(page, json_pack("[s s]", page->web.form_id, field)));
}
