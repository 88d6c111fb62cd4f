/* Keeps a secret exam from readers and redactors who may have to take it.  A paper gets a conflict token for each
 * category that its form examines, and a person gets one for the category of each open application, so a shared token
 * means that they must not see the paper.  The exam program compares the tokens for readers, and this file does so for
 * redactors. */
#include "reader_examinees.h"

#include "application_briefs.h"
#include "application_codec.h"
#include "exam_tier.h"
#include "operator_seal.h"
#include "person_core.h"
#include "person_directory.h"
#include "reader_roll.h"
#include "reader_staff.h"
#include "wf_format_text.h"
#include "wf_staff.h"

#include <string.h>

#include "reader_texts.def"

enum { TOKENS_MAX = 24 }; /* The rest of a reader's tokens is for the people whom they know. */

static bool is_secret(const struct wf_material *exam)
{
    return exam->origin == WF_MATERIAL_FILE || exam->origin == WF_MATERIAL_PUBLISHED;
}

static bool has_secret_exam(const struct intake *intake)
{
    FOR_EACH_MATERIAL (exam, intake->materials, WF_MATERIAL_EXAM) {
        if (is_secret(exam))
            return true;
    }
    return false;
}

void examinee_form_tokens(const struct wf_exam_form *form, struct conflict_set *set)
{
    for (int32_t category = 1; form && category < WF_CATEGORIES; category++)
        if (is_secret(form->material) && form->categories >> category & 1)
            conflict_of_exam(set, form->material->association, category);
}

static int add_applications(const struct intake *intake, const char *person,
                            struct conflict_set *set, struct wf_error *error)
{
    g_autofree struct person_state *record = g_new0(struct person_state, 1);
    const struct person_link *open = NULL;
    char id[WF_ID_MAX + 1];
    (void)g_strlcpy(id, person, sizeof id);
    if (operator_load_record(intake, id, record, error))
        return -1;
    for (int32_t at = 0;
         set->count < TOKENS_MAX && (open = person_next_application(record, &at));) {
        g_autofree struct application_state *state = g_new0(struct application_state, 1);
        if (intake_load(intake, &application_machine, open->application, state, error))
            return -1;
        if (application_state_is_final(state->state))
            continue;
        conflict_of_exam(set, state->registration.association, state->registration.category);
        conflict_of_exam(set, "", state->registration.category);
    }
    return 0;
}

int examinee_person_tokens(struct intake *intake, const char *person, const char *email,
                           struct conflict_set *set, struct wf_error *error)
{
    if (!person[0] || !has_secret_exam(intake))
        return 0;
    if (add_applications(intake, person, set, error) || person_directory_refresh(intake, error))
        return -1;
    for (const GSList *at = person_directory_ever_at(intake, email); at; at = at->next)
        if (add_applications(intake, ((const struct person_entry *)at->data)->id, set, error))
            return -1;
    return 0;
}

/* ---- redactors ---- */

int examinee_check_redactor(struct intake *intake, const char *operator_id, const char *form,
                            struct wf_error *error)
{
    struct conflict_set examinee_tokens = {.key = intake->exam->conflict_key},
                        form_tokens = examinee_tokens;
    struct operator_state redactor;
    struct intake_paper_signer signer;
    examinee_form_tokens(wf_exam_form_named(intake->materials, form), &form_tokens);
    if (form_tokens.count == 0)
        return 0;
    if (operator_load(intake, operator_id, &redactor, &signer, error) ||
        person_directory_refresh(intake, error))
        return -1;
    g_autofree char *email = g_strdup(person_directory_get(intake, redactor.person)->email);
    if (examinee_person_tokens(intake, redactor.person, email, &examinee_tokens, error))
        return -1;
    for (int32_t i = 0; i < examinee_tokens.count; i++)
        for (int32_t j = 0; j < form_tokens.count; j++)
            if (memcmp(examinee_tokens.tokens[i].bytes, form_tokens.tokens[j].bytes,
                       INTAKE_PAPER_TOKEN) == 0)
                return wf_fail(error, WF_DENIED, "%s", TEXT_REDACTOR_IS_EXAMINEE);
    return 0;
}

/* ---- readers ---- */

struct search {
    const struct intake *intake;
    GHashTable *records; /* the IDs of readers' records, and of those at their addresses */
    uint64_t checksum;   /* of their open applications */
};

static void add_record(struct search *search, const char *id)
{
    g_hash_table_add(search->records, g_strdup(person_directory_continued(search->intake, id)));
}

static void count_application(void *context, const char *id, const struct read_brief *brief)
{
    struct search *search = context;
    if (!application_state_is_final(brief->state) &&
        g_hash_table_contains(search->records,
                              person_directory_continued(search->intake, brief->applicant)))
        search->checksum += (uint64_t)g_str_hash(id) * (uint64_t)brief->category;
}

/* Rechecks all readers' tokens if their open applications have changed.  This has to be polled, because an invited
 * reader applies under another record, which sends no message to the reader.  A recheck is slow, so a checksum over
 * the lists in memory first says whether it is needed.  The first look after a start always rechecks, since the
 * rules for tokens may have changed. */
int examinee_recheck_readers(struct intake *intake, struct wf_error *error)
{
    bool has_secret = has_secret_exam(intake);
    if (!has_secret && intake->exam->examinee_checksum)
        return 0;
    const GPtrArray *roll = reader_roll(intake, error);
    if (!roll || person_directory_refresh(intake, error))
        return -1;
    g_autoptr(GHashTable) records = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct search search = {intake, records, .checksum = 1};
    for (guint i = 0; i < roll->len; i++) {
        const struct reader_entry *reader = roll->pdata[i];
        add_record(&search, reader->state.person);
        for (const GSList *at = person_directory_ever_at(intake, reader->card.email); at;
             at = at->next)
            add_record(&search, ((const struct person_entry *)at->data)->id);
    }
    if (has_secret && read_files_each(intake, STAFF_NETWORK, count_application, &search, error))
        return -1;
    if (search.checksum != intake->exam->examinee_checksum)
        reader_recheck(intake, NULL);
    intake->exam->examinee_checksum = search.checksum;
    return 0;
}
