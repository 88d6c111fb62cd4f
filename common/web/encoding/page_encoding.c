/* Asks which reading of an uploaded text file is right. */
#include "page_encoding.h"

#include "page_site.h"
#include "wf_json_array.h"

#include "page_encoding_texts.def"

struct wf_encoding page_encoding(struct page *page, const char *field)
{
    const char *choice = page_format(page, PAGE_ENCODING "%s", field);
    /* In another language, the page stays at the question. */
    if (!page_base(page)->is_post && page_field(page, "asks-spelling")[0])
        (void)json_object_del(page_base(page)->fields, choice);
    return (struct wf_encoding){.name = page_field(page, choice)};
}

bool page_ask_encoding(struct page *page, const char *field, const struct wf_encoding *encoding)
{
    static const char *const systems[WF_ENCODINGS] = {"Windows", "Mac"};
    json_t *choices = page_keep(page, json_array());
    for (size_t i = 0; i < WF_ENCODINGS; i++) {
        if (encoding->words[i][0])
            wf_append(choices, json_pack("{s:s s:s s:s}", "value", wf_encodings[i], "words",
                                         encoding->words[i], "system", systems[i]));
    }
    if (!json_array_size(choices))
        return false;
    g_autoptr(GArray) files = page_uploads(page, field);
    page_show(page, "encoding.html", TEXT_WHICH_SPELLING,
              json_pack("{s:O s:s s:s s:s s:b}", "choices", choices, "choice",
                        page_format(page, PAGE_ENCODING "%s", field), "file",
                        files->len == 1 ? page_upload(page, field).name : "", "carried",
                        page_carry_form(page), "narrow", true));
    return true;
}
