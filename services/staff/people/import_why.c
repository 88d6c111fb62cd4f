/* Scripts compare the short reasons that the terminal gives, so those stay.  The workspace says them in sentences. */
#include "import_trial.h"

#include "import_row_texts.def"
#include "import_whose_texts.def"
#include "import_why_texts.def"

static const struct wf_value sentences[] = {
    {TEXT_OUT_DECEASED, TEXT_WHY_DECEASED},
    {TEXT_OUT_NO_MEMBER, TEXT_WHY_NO_MEMBER},
    {TEXT_OUT_NOTHING_PAID, TEXT_WHY_NOTHING_PAID},
    {TEXT_OUT_NEGATIVE, TEXT_WHY_NEGATIVE},
    {TEXT_OUT_PASSED, TEXT_WHY_PASSED},
    {TEXT_OUT_REPEATED, TEXT_WHY_REPEATED},
    {TEXT_OUT_ASKED, TEXT_WHY_ASKED},
    {TEXT_OUT_NAMELESS, TEXT_WHY_NAMELESS},
    {TEXT_OUT_BAD_NAME, TEXT_WHY_BAD_NAME},
    {TEXT_OUT_HERE, TEXT_WHY_HERE},
    {TEXT_OUT_OVER, TEXT_WHY_OVER},
    {TEXT_OUT_KNOWN, TEXT_WHY_KNOWN},
    {TEXT_OUT_STRANGER, TEXT_WHY_STRANGER},
    {TEXT_OUT_NOT_ENDORSED, TEXT_WHY_NOT_ENDORSED},
    {TEXT_OUT_NO_APPLICATION, TEXT_WHY_NO_APPLICATION},
    {TEXT_OUT_RETURN_APPLICATION, TEXT_WHY_RETURN_APPLICATION},
    {TEXT_OUT_OTHER_STATUS, TEXT_WHY_OTHER_STATUS},
    {TEXT_OUT_NO_EMERITUS, TEXT_WHY_NO_EMERITUS},
    {TEXT_OUT_TOO_OLD, TEXT_WHY_TOO_OLD},
    {TEXT_OUT_SUPERVISED, TEXT_WHY_SUPERVISED},
    {TEXT_OUT_CORRECTED, TEXT_WHY_CORRECTED},
    {TEXT_OUT_REMOVED, TEXT_WHY_REMOVED},
    {TEXT_OUT_CORRECTS_ENTRY, TEXT_WHY_CORRECTS_ENTRY},
    {TEXT_OUT_CORRECTION, TEXT_WHY_CORRECTION},
};

const char *trial_why(const struct trial *trial, const struct import_row *row)
{
    g_autoptr(GString) why = g_string_new(row->why);
    if (!g_str_has_suffix(why->str, "."))
        g_string_append_c(why, '.');
    for (size_t i = 0; i < G_N_ELEMENTS(sentences); i++) {
        size_t length = strlen(sentences[i].name);
        if (g_str_has_prefix(why->str, sentences[i].name) && why->str[length] == '.') {
            g_string_prepend(g_string_erase(why, 0, (gssize)length + 1), sentences[i].value);
            break;
        }
    }
    why->str[0] = g_ascii_toupper(why->str[0]); /* a reason that names another row is a sentence */
    return g_string_chunk_insert_const(trial->list.texts, why->str);
}
