/* /ethics/<association>: the code that applicants are asked to sign.  See SPEC-registry.md, "Code of ethics". */
#include "renew_ethics.h"

#include "wf_say.h"

#include <string.h>

#include "gateway_texts.def"

/* An empty line separates paragraphs. */
static json_t *paragraphs_of(const char *text)
{
    json_t *array = json_array();
    while (*text) {
        const char *end = strstr(text, "\n\n");
        size_t length = end ? (size_t)(end - text) : strlen(text);
        while (length > 0 && text[length - 1] == '\n')
            length--;
        if (length)
            wf_append(array, json_stringn(text, length));
        text = end ? end + 2 : text + strlen(text);
    }
    return array;
}

json_t *gateway_ethics(const struct wf_ethics *code)
{
    return json_pack("{s:s s:s s:o}", "title", code->title, "version", code->version, "paragraphs",
                     paragraphs_of(code->text));
}

void serve_ethics(struct page *page)
{
    const struct wf_association *association =
        registry_association(page->gateway->policies, page->web.params.values[0]);
    gateway_page_in_english(page, NULL);
    if (!association) {
        gateway_show_message(page, 404, TEXT_NO_ASSOCIATION, TEXT_SEE_HOME_PAGE, NULL);
        return;
    }
    json_t *model = gateway_ethics(
        wf_ethics_of(gateway_materials(page->gateway), association->id, page->web.now));
    wf_put_text(model, "id", association->id);
    gateway_page_for(page, association);
    page_show(page, "ethics.html", TEXT_ETHICS, model);
}
