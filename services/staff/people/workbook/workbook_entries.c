/* The sheet "Entries": a row for each degree, job, training, and period of supervision in an application.  The
 * competencies that an entry shows are in its row, since a row for each link could pass the most that a sheet holds. */
#include "workbook.h"

#include "applications/applications.h"

#include "workbook_texts.def"

/* The details that the applicant typed, in the order of the last columns. */
static const char *const details[] = {
    "school",        "fieldOfStudy", "licenseState",   "licenseNumber", "employer",
    "town",          "agesServed",   "supervisorName", "presenter",     "providerName",
    "providerEmail", "frequency",    "description"};

static const char *yes_if(const json_t *entry, const char *mark)
{
    return wf_flag_in(entry, mark) ? TEXT_CELL_YES : "";
}

static json_t *hours_cell(const json_t *entry, bool is_wanted)
{
    int64_t hundredths = is_wanted ? wf_number_in(entry, "hundredths") : 0;
    return hundredths ? json_real(in_units(hundredths)) : json_string("");
}

/* A line for each.  A code that is not on the application's list stands alone. */
static json_t *competencies_cell(const json_t *sent, const json_t *texts)
{
    g_autoptr(GString) lines = g_string_new("");
    FOR_EACH_IN (one, json_object_get(sent, "competencies")) {
        const char *code = json_string_value(one), *text = wf_text_in(texts, code);
        g_string_append_printf(lines, "%s%s%s%s", lines->len ? "\n" : "", code, text[0] ? ": " : "",
                               text);
    }
    return json_string(lines->str);
}

static const char *transcript_of(const json_t *entry)
{
    if (wf_flag_in(entry, "official"))
        return TEXT_CELL_OFFICIAL;
    return wf_flag_in(entry, "unofficial") ? TEXT_CELL_UNOFFICIAL : "";
}

static json_t *row_of(struct page *page, const json_t *file, const json_t *entry,
                      const json_t *texts)
{
    const json_t *sent = json_object_get(entry, "as_sent");
    bool is_work = staff_is(entry, "section", "work");
    json_t *row = json_pack(
        "[s ss s s ss ii oo o ss ss ss s]", wf_text_in(file, "id"), APPLICANT(file),
        wf_text_in(entry, "entry"), applications_name("section", wf_text_in(entry, "section")),
        wf_text_in(sent, "title"),
        page_join(page, wf_text_in(entry, "text"), " ",
                  wf_flag_in(entry, "detailsLost") ? TEXT_CELL_DETAILS_LOST : ""),
        people_int(entry, "dated"), people_int(entry, "ended"), hours_cell(entry, !is_work),
        hours_cell(entry, is_work), competencies_cell(sent, texts), yes_if(entry, "dropped"),
        transcript_of(entry), staff_name(page, wf_text_in(entry, "provider_id")),
        wf_text_in(entry, "provided_as"), yes_if(entry, "is_of_group"),
        yes_if(sent, "aboutGivenRsc"), applications_name("format", wf_text_in(sent, "format")));
    for (size_t i = 0; i < G_N_ELEMENTS(details); i++)
        wf_append(row, json_string(wf_text_in(sent, details[i])));
    return row;
}

void workbook_add_entries(struct page *page, struct workbook *book, const json_t *file,
                          const json_t *entries, const json_t *texts)
{
    FOR_EACH_IN (entry, entries)
        wf_append(book->rows[ENTRIES], row_of(page, file, entry, texts));
}
