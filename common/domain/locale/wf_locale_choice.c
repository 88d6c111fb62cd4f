#include "wf_locale_choice.h"

#include "wf_language.h"
#include "wf_policy.h"

#include <glib.h>
#include <string.h>

const char *wf_locale_choose(const char *person, const struct wf_association *association,
                             const char *browser)
{
    static const char *const tags[] = {[WF_LANGUAGE_ENGLISH] = "en", [WF_LANGUAGE_SPANISH] = "es"};
    const char *language = wf_language_known(person);
    if (!language && association)
        language = tags[association->language];
    if (g_strcmp0(language ? language : wf_language_known(browser), "es") == 0)
        return "es-US";
    return association && strcmp(association->locale, "en-AU") == 0 ? "en-AU" : "en-US";
}
