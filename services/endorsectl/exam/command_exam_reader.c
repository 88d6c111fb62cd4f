/* endorsectl exam reader and exam addresses: the people who work at the exam desk. */
#include "command_exam.h"
#include "ctl_operator.h"
#include "ctl_portals.h"
#include "wf_own_data.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <string.h>

#include "exam_reader_texts.def"

enum { CAPACITY_MAX = 1000 };

json_t *ctl_desk_people(struct ctl *ctl, const char *person, struct wf_error *error)
{
    Endorse__V1__DeskPeopleAsked question = ENDORSE__V1__DESK_PEOPLE_ASKED__INIT;
    question.person_id = person;
    return ctl_ask_json(ctl, WF_MESSAGE_DESK_PEOPLE_ASKED, "intake", 0, NULL, &question.base,
                        error);
}

static bool is_redactor(const json_t *row)
{
    return json_object_get(row, "operator") != NULL;
}

static bool has_access(const json_t *row, const char *access)
{
    return strcmp(wf_text_in(row, "access"), access) == 0;
}

int ctl_desk_warn_of_erasure(struct ctl *ctl, const char *person, struct wf_error *error)
{
    json_auto_t *rows = ctl_desk_people(ctl, person, error);
    FOR_EACH_IN (row, rows) {
        const char *text = is_redactor(row) ? ctl_fill(TEXT_ERASES_REDACTOR,
                                                       {"operator", wf_text_in(row, "operator")})
                                            : TEXT_ERASES_READER;
        ctl_prose(stderr, 0, ctl_format("%s %s", text, TEXT_KEEP_SECRET));
    }
    return rows ? 0 : -1;
}

int ctl_desk_add_to_copy(struct ctl *ctl, const char *person, json_t *data, struct wf_error *error)
{
    json_auto_t *rows = ctl_desk_people(ctl, person, error);
    if (json_array_size(rows) == 0)
        return rows ? 0 : -1;
    json_auto_t *work = json_pack("{s:[]}", "operators");
    FOR_EACH_IN (row, rows) {
        if (is_redactor(row))
            (void)json_array_append(json_object_get(work, "operators"),
                                    json_object_get(row, "operator"));
        else
            (void)json_object_update(work, json_object_get(row, "examWork"));
    }
    wf_own_data_add_exam_work(data, work);
    ctl_prose(stderr, 0, TEXT_COPY_IS_SECRET);
    return 0;
}

int ctl_exam_addresses(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"person", "person", "role",        "role", "name",
                                          "name",   "email",  "new address", NULL};
    json_auto_t *rows = ctl_desk_people(ctl, "", error);
    if (!rows)
        return -1;
    json_auto_t *waiting = json_array();
    for (size_t i = 0; i < json_array_size(rows); i++) {
        if (has_access(json_array_get(rows, i), "unconfirmed"))
            (void)json_array_append(waiting, json_array_get(rows, i));
    }
    ctl_table(ctl, waiting, TEXT_NO_ADDRESS_WAITS, columns);
    if (json_array_size(waiting) > 0 && !ctl->json)
        ctl_line(0, TEXT_ADDRESSES_NEXT);
    return CTL_OK;
}

/* Confirms the address if the person is a redactor, and sets `result_text`. For anyone else, it leaves
 * `result_text` alone. */
static int confirm_redactor(struct ctl *ctl, const struct ctl_operator *who, const char *person,
                            const char **result_text, struct wf_error *error)
{
    json_auto_t *rows = ctl_desk_people(ctl, person, error);
    for (size_t i = 0; i < json_array_size(rows); i++) {
        Endorse__V1__RedactorConfirmed act = ENDORSE__V1__REDACTOR_CONFIRMED__INIT;
        const json_t *row = json_array_get(rows, i);
        if (is_redactor(row) && has_access(row, "ok") && !*result_text)
            *result_text = TEXT_REDACTOR_FINE;
        if (!is_redactor(row) || !has_access(row, "unconfirmed"))
            continue;
        act.person_id = wf_text_in(row, "person");
        if (ctl_operator_act(ctl, who, WF_MESSAGE_REDACTOR_CONFIRMED,
                             ctl_address(WF_INTAKE, "operator", wf_text_in(row, "operator")),
                             &act.base, error) < 0)
            return -1;
        *result_text = TEXT_REDACTOR_CONFIRMED;
    }
    return rows ? 0 : -1;
}

/* Prints the result. It first asks intake for the desk's people, which makes intake recheck them,
 * so that `status` stops asking for the confirmation that was just given. */
static int recheck_desk_and_finish(struct ctl *ctl, const char *result_text)
{
    json_decref(ctl_desk_people(ctl, "", &(struct wf_error){0}));
    return ctl_done(ctl, result_text);
}

static bool read_change(const struct ctl *ctl, Endorse__V1__ReaderChange *change)
{
    const char *active = ctl_value(ctl, "--active");
    const char *capacity = ctl_value(ctl, "--capacity");
    guint64 number = 0;
    if (capacity && !g_ascii_string_to_unsigned(capacity, 10, 0, CAPACITY_MAX, &number, NULL))
        return false;
    change->sets_capacity = capacity != NULL;
    change->capacity = (uint32_t)number;
    change->sets_active = active != NULL;
    change->active = active && strcmp(active, "yes") == 0;
    return !active || change->active || strcmp(active, "no") == 0;
}

/* Fails if both options are given, or if one has no code. */
static bool read_agreement(const struct ctl *ctl, Endorse__V1__ReaderAgreement *agreement)
{
    const char *agreed = ctl_value(ctl, "--agree"), *disagreed = ctl_value(ctl, "--disagree");
    if (!agreed && !disagreed)
        return true;
    agreement->association = agreed ? agreed : disagreed;
    agreement->agrees = agreed != NULL;
    return !(agreed && disagreed) && agreement->association[0];
}

int ctl_exam_amend_reader(struct ctl *ctl, struct wf_error *error)
{
    Endorse__V1__ReaderAmended act = ENDORSE__V1__READER_AMENDED__INIT;
    Endorse__V1__ReaderChange change = ENDORSE__V1__READER_CHANGE__INIT;
    Endorse__V1__ReaderAgreement agreement = ENDORSE__V1__READER_AGREEMENT__INIT;
    struct ctl_operator who;
    const char *portal = ctl_value(ctl, "--portal");
    bool is_read = read_change(ctl, &change) && read_agreement(ctl, &agreement);
    change.agreement = agreement.association[0] ? &agreement : NULL;
    act.confirms_address = ctl_flag(ctl, "--confirm-address");
    if (ctl_operator_option(ctl, &who, error) < 0)
        return -1;
    if (!is_read || !wf_id_is_valid(ctl->words[0]) ||
        !(portal || act.confirms_address || change.agreement || change.sets_active ||
          change.sets_capacity))
        return ctl_usage(ctl);
    json_auto_t *known = portal ? ctl_portal_row(ctl, portal, error) : NULL;
    if (portal && !known)
        return -1;
    bool changes_terms = change.sets_active || change.sets_capacity;
    bool only_confirms = !portal && !changes_terms && !change.agreement;
    const char *result_text = NULL;
    if (only_confirms && confirm_redactor(ctl, &who, ctl->words[0], &result_text, error) < 0)
        return -1;
    if (result_text)
        return recheck_desk_and_finish(ctl, result_text);
    act.portal = portal ? portal : "";
    act.change = &change;
    if (ctl_operator_act(ctl, &who, WF_MESSAGE_READER_AMENDED,
                         ctl_address(WF_INTAKE, "person", ctl->words[0]), &act.base, error) < 0)
        return -1;
    if (change.agreement && !changes_terms)
        return recheck_desk_and_finish(ctl, agreement.agrees ? TEXT_AGREED : TEXT_DISAGREED);
    return recheck_desk_and_finish(ctl, only_confirms   ? TEXT_READER_CONFIRMED
                                        : changes_terms ? TEXT_TERMS_CHANGED
                                                        : TEXT_ENROLLMENT_CHANGED);
}
