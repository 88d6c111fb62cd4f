/* The registrar's forms about one examinee, such as scheduling, entering a score, a retake, or an appeal.  Each form is
 * a run of rows in sittings_forms.def, which staff_form.c draws, reads, and sends.  This file has the readers of their
 * fields, the acts that need more than sending, and the page.  `form->facts` is intake's row for the attempt, and the
 * acts go to the examinee's application. */
#include "sittings.h"

#include "wf_labels.h"

#include "sittings_texts.def"

enum { WORD_MAX = 64 };

const char *sittings_refusal(struct page *page, const char *text)
{
    GString *sentence = g_string_new(text);
    (void)g_string_replace(sentence, "`sittingOn`", TEXT_THE_SITTING, 0);
    (void)g_string_replace(sentence, "`requestedOn`", TEXT_THE_REQUEST, 0);
    g_auto(GStrv) words = g_strsplit_set(text, " .,;()", 0);
    for (char **word = words; *word; word++) {
        if (sittings_date(*word))
            (void)g_string_replace(sentence, *word, staff_day(page, sittings_date(*word)), 0);
    }
    return page_own(page, g_string_free(sentence, false));
}

const struct page_answer *sittings_send(struct staff_form *form, struct page_call call)
{
    call.to = page_format(form->page, "intake/application/%s", form->id);
    call.is_optional = true;
    const struct page_answer *answer = page_act(form->page, &call);
    if (answer->has_come && !answer->is_ok)
        page_problem(form->page, NULL,
                     answer->text[0] ? sittings_refusal(form->page, answer->text)
                                     : TEXT_UNANSWERED);
    return answer;
}

/* ---- fields ---- */

/* Whoever joins a sitting whose results are held is held too. */
static void read_sitting(struct staff_form *form, const struct staff_row *row)
{
    staff_read_day(form, row);
    const char *on = wf_text_in(form->data, row->name);
    if (!sittings_date(on))
        return;
    const json_t *sitting =
        sittings_ask(form->page, "sitting", json_pack("{s:s s:i}", "on", on, "limit", 1));
    wf_put_text(form->data, "examId", page_format(form->page, "sitting-%s", on));
    wf_put_flag(form->data, "holdResults",
                wf_number_in(sitting, "holds") > 0 || page_field(form->page, "hold")[0]);
}
const struct staff_field sitting_field = STAFF_DAY(read_sitting, WF_COMING);
const struct staff_field venue_field = {staff_read_text, .input = "text"};

/* The reason also goes into the form's entry in the Record. */
static void read_early_reason(struct staff_form *form, const struct staff_row *row)
{
    staff_read_text(form, row);
    if (page_field(form->page, row->name)[0])
        form->reason = page_field(form->page, row->name);
}
static const struct staff_field early_reason_field = {read_early_reason, .input = "text"};

static void read_score(struct staff_form *form, const struct staff_row *row)
{
    const char *typed = staff_typed(form, row, WORD_MAX);
    int64_t max = wf_number_in(form->facts, "questions");
    gint64 score = 0;
    if (typed[0] && !g_ascii_string_to_signed(typed, 10, 0, max, &score, NULL))
        page_problem(form->page, row->name,
                     page_format_text(form->page, TEXT_NO_SCORE, {"most", wf_number(max)}));
    wf_put_number(form->data, row->name, score);
    wf_put_number(form->facts, "new_score", score);
}
static const struct staff_field score_field = {read_score, "text", .is_short = true,
                                               .is_decimal = true};

static void read_part(struct staff_form *form, const struct staff_row *row)
{
    wf_put_number(form->data, row->name, g_ascii_digit_value(row->source[0]));
}
static const struct staff_field part_field = {.read = read_part};

static bool is_used(const struct staff_form *form, const char *code)
{
    return (strcmp(code, "APPEAL_CLERICAL") == 0 && wf_flag_in(form->facts, "askedClerical")) ||
           (strcmp(code, "APPEAL_RESCORE") == 0 && wf_flag_in(form->facts, "askedRescore"));
}

static json_t *labels_of(const struct staff_form *form, const struct staff_row *row)
{
    json_t *choices = json_array();
    for (const struct wf_label *label = NULL; (label = wf_label_next(row->source, label));)
        if (!is_used(form, label->code))
            wf_append(choices, json_pack("{s:s s:s}", "value", label->code, "label", label->words));
    return choices;
}

static void read_label(struct staff_form *form, const struct staff_row *row)
{
    const char *code = staff_typed(form, row, WORD_MAX);
    if (code[0] && !wf_label(row->source, code, NULL))
        page_problem(form->page, row->name, TEXT_NO_CHOICE);
    wf_put_text(form->data, row->name, code);
}
static const struct staff_field label_field = {read_label, .choices = labels_of};

/* ---- acts that take more than sending ---- */

static bool changes_verdict(const struct staff_form *form)
{
    return wf_flag_in(form->facts, "hasOne") &&
           (wf_number_in(form->facts, "new_score") >= wf_number_in(form->facts, "passMark")) !=
               (strcmp(wf_text_in(form->facts, "partOne"), "passed") == 0);
}

/* Sends the score, but refuses it if one is on record by now and the verdict would change.  A form that was left
 * open must not change a verdict without a warning and a reason. */
static bool enter_first_score(struct staff_form *form, struct page_call call)
{
    if (!changes_verdict(form))
        return staff_form_act(form, call)->is_ok;
    json_decref(call.data);
    page_problem(form->page, NULL, TEXT_HAS_SCORE);
    return false;
}

/* The old score is withdrawn first only if the new one changes the verdict of the current attempt.
 * Otherwise a mere correction would revoke the endorsement for a moment. */
static bool withdraw_other_score(struct staff_form *form, struct page_call call)
{
    if (changes_verdict(form) && !wf_flag_in(form->facts, "isEarlier"))
        return staff_form_act(form, call)->is_ok;
    json_decref(call.data);
    return true;
}

/* Sends one act for each part that is not passed, or for part 2 if both are.  `call.number` is the part. */
static bool retake_failed_parts(struct staff_form *form, struct page_call call)
{
    json_t *data = page_keep(form->page, call.data);
    bool owes_one = strcmp(wf_text_in(form->facts, "partOne"), "passed") != 0;
    bool owes_two = strcmp(wf_text_in(form->facts, "partTwo"), "passed") != 0;
    for (call.number = owes_one ? 1 : 2; call.number <= (owes_one && !owes_two ? 1 : 2);
         call.number++) {
        call.data = json_copy(data);
        wf_put_number(call.data, "part", call.number);
        if (!staff_form_act(form, call)->is_ok)
            return false;
    }
    return true;
}

static const struct staff_row forms[] = {
#include "sittings_forms.def"
    {0}};

/* A form is about the current attempt, unless it names an earlier one by its day. */
static json_t *open_attempt(struct page *page)
{
    json_t *examinee = sittings_open_examinee(page);
    const char *on = page_field(page, "of");
    if (!examinee || !on[0] || strcmp(on, wf_text_in(examinee, "on")) == 0)
        return examinee;
    const json_t *earlier = json_object_get(examinee, "earlier");
    FOR_EACH_IN (attempt, earlier) {
        if (strcmp(on, wf_text_in(attempt, "on")) == 0) {
            wf_put_text(attempt, "url", wf_text_in(examinee, "url"));
            return attempt;
        }
    }
    page_done(page, wf_text_in(examinee, "url"), TEXT_MOVED_ON);
    return NULL;
}

void sittings_form(struct page *page)
{
    json_t *examinee = open_attempt(page);
    struct staff_form form = {page, examinee, "application", page->id, .send = sittings_send};
    if (!examinee)
        return;
    if (!staff_form_open(&form, forms, page->second_id) ||
        (staff_form_is(&form, "choose") && !wf_flag_in(examinee, "canChooseForm"))) {
        if (form.row)
            page_done(page, wf_text_in(examinee, "url"), TEXT_MOVED_ON);
        else
            page_not_found(page);
        return;
    }
    sittings_offer_forms(&form, examinee,
                         wf_text_in(examinee, staff_form_is(&form, "choose") ? "on" : "retakeOn"));
    if (staff_form_read(&form)) {
        staff_form_record(&form);
        if (staff_form_send(&form)) {
            if (!page->policy)
                staff_record_also(page, wf_text_in(examinee, "association"));
            page_done(page, wf_text_in(examinee, "url"),
                      form.has_changed ? form.done : TEXT_UNCHANGED);
            return;
        }
    }
    wf_put_formatted(examinee, "lead", form.row->hint,
                     {"questions", wf_number(wf_number_in(examinee, "questions"))},
                     {"earliest", wf_text_in(examinee, "earliest_day")},
                     {"last", wf_text_in(examinee, "last_day")});
    staff_form_show(&form, "sittings_form");
}
