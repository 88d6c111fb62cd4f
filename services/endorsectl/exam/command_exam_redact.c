/* endorsectl exam redact: a person decides the passages of an exam paper that the automatic redaction was unsure of.
 * `list` names the papers that wait, and `show` prints one with its flagged passages ("hits"), numbered.  `check`
 * sends intake the "spans" to remove: the hits that --accept names, and the byte ranges that --add gives.  Both
 * `show` and `check` need an operator's signature.  See services/intake/SPEC.md, "Redaction". */
#include "ctl_operator.h"

#include "endorse/v1/exam.pb-c.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { SPANS = 200 };

static void add_rows(json_t *rows, const void *answer)
{
    const Endorse__V1__RedactionPage *page = answer;
    for (size_t i = 0; i < page->n_papers; i++)
        wf_append(rows, json_pack("{s:s,s:s}", "handle", page->papers[i]->handle, "since",
                                  ctl_moment(page->papers[i]->since_ms)));
}

int ctl_exam_redact_list(struct ctl *ctl, struct wf_error *error)
{
    static const char *const columns[] = {"handle", "paper", "since", "since", NULL};
    Endorse__V1__RedactionList question = ENDORSE__V1__REDACTION_LIST__INIT;
    json_auto_t *rows = json_array();
    int result = ctl_query_each(ctl, WF_MESSAGE_REDACTION_LIST, WF_INTAKE, &question.base,
                                &endorse__v1__redaction_page__descriptor, add_rows, rows, error);
    if (result == 0)
        ctl_table(ctl, rows, "No paper is waiting for a redactor.", columns);
    return result;
}

/* The paper and its flagged passages, valid until the next request. */
static const Endorse__V1__RedactionShown *look(struct ctl *ctl, const struct ctl_operator *who,
                                               const char *handle, struct wf_error *error)
{
    Endorse__V1__RedactionView question = ENDORSE__V1__REDACTION_VIEW__INIT;
    const char *to = ctl_address(WF_INTAKE, "paper", handle);
    return ctl_operator_ask(ctl, who, WF_MESSAGE_REDACTION_VIEW, to, &question.base,
                            &endorse__v1__redaction_shown__descriptor, error);
}

static const char *answer_text(const Endorse__V1__RedactionShown *shown, const char *prompt)
{
    for (size_t i = 0; i < shown->n_answers; i++) {
        if (strcmp(shown->answers[i]->prompt, prompt) == 0)
            return shown->answers[i]->text;
    }
    return "";
}

static json_t *hit_json(const Endorse__V1__RedactionShown *shown, size_t index)
{
    const Endorse__V1__RedactionHit *hit = shown->hits[index];
    const char *text = answer_text(shown, hit->prompt);
    size_t length = strlen(text);
    size_t begin = hit->begin < length ? hit->begin : length;
    size_t end = hit->end < length ? hit->end : length;
    return json_pack("{s:i,s:s,s:i,s:i,s:s%,s:s,s:s,s:b}", "number", (int)index + 1, "prompt",
                     hit->prompt, "begin", (int)hit->begin, "end", (int)hit->end, "text",
                     text + begin, end > begin ? end - begin : 0, "kind", hit->kind, "rule",
                     hit->rule, "certain", hit->certain || hit->removed);
}

static void print_shown(const struct ctl *ctl, const Endorse__V1__RedactionShown *shown)
{
    static const char *const columns[] = {"number", "no",   "prompt",  "prompt",  "begin", "begin",
                                          "end",    "end",  "text",    "text",    "kind",  "kind",
                                          "rule",   "rule", "certain", "certain", NULL};
    json_auto_t *hits = json_array();
    json_auto_t *answers = json_object();
    for (size_t i = 0; i < shown->n_hits; i++)
        wf_append(hits, hit_json(shown, i));
    for (size_t i = 0; i < shown->n_answers; i++)
        wf_put(answers, shown->answers[i]->prompt, json_string(shown->answers[i]->text));
    if (ctl->json) {
        ctl_json_new(json_pack("{s:i,s:s,s:O,s:O}", "text_version", (int)shown->text_version,
                               "questioned", shown->questioned, "answers", answers, "spans", hits));
    } else {
        for (size_t i = 0; i < shown->n_answers; i++)
            (void)printf("--- %s\n%s\n\n", shown->answers[i]->prompt, shown->answers[i]->text);
        if (shown->questioned[0])
            (void)printf("A reader asked about: %s\n\n", shown->questioned);
        ctl_table(ctl, hits, "No passage was flagged.", columns);
    }
}

static int show(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                struct wf_error *error)
{
    const Endorse__V1__RedactionShown *shown = look(ctl, who, handle, error);
    if (!shown)
        return -1;
    print_shown(ctl, shown);
    return CTL_OK;
}

/* ---- check ---- */

struct spans {
    Endorse__V1__RedactionSpan rows[SPANS], *list[SPANS];
    size_t count;
};

static int put_span(struct spans *spans, const char *prompt, unsigned begin, unsigned end,
                    const char *placeholder, struct wf_error *error)
{
    if (spans->count == SPANS)
        return wf_fail(error, WF_CONFIG, "You can remove at most %d passages at once.", SPANS);
    size_t index = spans->count++;
    endorse__v1__redaction_span__init(&spans->rows[index]);
    spans->rows[index].prompt = ctl_format("%s", prompt);
    spans->rows[index].begin = begin;
    spans->rows[index].end = end;
    spans->rows[index].placeholder = ctl_format("%s", placeholder);
    spans->list[index] = &spans->rows[index];
    return 0;
}

/* "1,3" refers to the numbers that `redact show` prints. */
static int accept_numbers(const Endorse__V1__RedactionShown *shown, const char *numbers,
                          struct spans *spans, struct wf_error *error)
{
    g_autofree char *text = g_strdup(numbers);
    char *rest = NULL;
    for (char *one = strtok_r(text, ",", &rest); one; one = strtok_r(NULL, ",", &rest)) {
        char *end = NULL;
        unsigned long number = strtoul(one, &end, 10);
        if (*end || number == 0 || number > shown->n_hits)
            return wf_fail(error, WF_CONFIG, "There is no passage %s to accept.", one);
        const Endorse__V1__RedactionHit *hit = shown->hits[number - 1];
        if (put_span(spans, hit->prompt, hit->begin, hit->end, hit->placeholder, error) < 0)
            return -1;
    }
    return 0;
}

/* "vignette-1:10-14:[NAME]" gives byte offsets in an answer.  Without a placeholder, the passage is simply
 * deleted. */
static int add_span(const char *wish, struct spans *spans, struct wf_error *error)
{
    char prompt[64] = "";
    char placeholder[48] = "";
    unsigned begin = 0;
    unsigned end = 0;
    int read = sscanf(wish, "%63[^:]:%u-%u:%47s", prompt, &begin, &end, placeholder);
    if (read < 3)
        return wf_fail(error, WF_CONFIG, "Write --add PROMPT:BEGIN-END[:PLACEHOLDER], not \"%s\".",
                       wish);
    return put_span(spans, prompt, begin, end, placeholder, error);
}

static int check(struct ctl *ctl, const struct ctl_operator *who, const char *handle,
                 struct wf_error *error)
{
    Endorse__V1__RedactionChecked act = ENDORSE__V1__REDACTION_CHECKED__INIT;
    struct spans *spans = calloc(1, sizeof *spans);
    const char *numbers = ctl_value(ctl, "--accept");
    WF_ASSERT(spans);
    const Endorse__V1__RedactionShown *shown = look(ctl, who, handle, error);
    int result = shown ? 0 : -1;
    if (result == 0 && numbers)
        result = accept_numbers(shown, numbers, spans, error);
    for (unsigned i = 0; result == 0 && ctl_value_at(ctl, "--add", i); i++)
        result = add_span(ctl_value_at(ctl, "--add", i), spans, error);
    if (result == 0) {
        const char *to = ctl_address(WF_INTAKE, "paper", handle);
        act.text_version = shown->text_version;
        act.n_accepted = spans->count;
        act.accepted = spans->list;
        result = ctl_operator_act(ctl, who, WF_MESSAGE_REDACTION_CHECKED, to, &act.base, error);
    }
    if (result == 0)
        result = ctl_done(
            ctl, ctl_format("You removed %s. Any other uncertain passages stay in the paper.",
                            wf_counted(spans->count, "passage", "passages")));
    free(spans);
    return result;
}

int ctl_exam_redact_show(struct ctl *ctl, struct wf_error *error)
{
    return ctl_on_paper(ctl, show, error);
}

int ctl_exam_redact_check(struct ctl *ctl, struct wf_error *error)
{
    return ctl_on_paper(ctl, check, error);
}
