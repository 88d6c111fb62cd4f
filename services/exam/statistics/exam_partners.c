/* Compares each reader with their partners, for the chief reader's page "How readers agree".  Only the differences
 * between a paper's first two sheets leave this file's take_paper(), so no figure depends on how high a paper scored.
 * See exam/SPEC.md, "How readers agree". */
#include "exam_agreement.h"

#include "stats_pairs.h"
#include "wf_member.h"
#include "wf_staff.h"

#include <glib.h>
#include <math.h>

enum {
    PAPERS_FOR_A_FIGURE = 3,
    PAPERS_FOR_A_JUDGMENT = 5,
    GAP_PARTS = 4 /* a paper's gap counts as at most a quarter of the scale */
};

/* The papers of one rubric. */
struct tally {
    const json_t *asked;
    json_t *rubric;
    json_t *group;   /* the one that is not full yet */
    json_t *readers; /* random name -> number */
    GArray *seen;    /* of struct stats_observation, two a paper */
    guint counted;   /* how many of those belong to full groups */
};

/* Whether the asker wrote the paper, or scored it in its first round.  Later readings are not considered, because they
 * would change a full group, and their points say nothing of the first two sheets. */
static bool is_askers(const struct paper *paper, const json_t *asked)
{
    bool is_theirs = false;
    for (const struct paper_seat *seat = paper->seats; seat < paper->seats + paper->seat_count;
         seat++)
        is_theirs |= seat->round == 1 && seat->sheet.version &&
                     paper_is_marked(seat->reader, wf_text_in(asked, "marks"));
    for (int32_t i = 0; i < paper->token_count; i++)
        is_theirs |= paper->tokens[i].kind == EXAM_TOKEN_AUTHOR &&
                     paper_token_is_marked(&paper->tokens[i], wf_text_in(asked, "own"));
    return is_theirs;
}

static void observe(struct tally *tally, const char *reader, int32_t score)
{
    if (!json_object_get(tally->readers, reader))
        wf_put_number(tally->readers, reader, (int64_t)json_object_size(tally->readers));
    struct stats_observation seen = {.exam = tally->seen->len / 2,
                                     .reader = (uint32_t)wf_number_in(tally->readers, reader),
                                     .score = score};
    g_array_append_val(tally->seen, seen);
}

static void take_paper(void *context, const struct paper *paper)
{
    struct tally *tally = context;
    const struct adjudicate_pack *pack = &paper->pack;
    const struct paper_seat *one = agreement_first_seat(paper, 1),
                            *other = agreement_first_seat(paper, 2);
    if (!one || !other || is_askers(paper, tally->asked))
        return;
    int32_t gap = adjudicate_total(pack, one->sheet.points) -
                  adjudicate_total(pack, other->sheet.points),
            widest = (pack->total_max - pack->total_min + GAP_PARTS - 1) / GAP_PARTS;
    for (int32_t i = 0; i < pack->criteria_count; i++)
        agreement_count(tally->group, pack->criteria[i].name,
                        one->sheet.points[i] - other->sheet.points[i],
                        pack->unit_criterion ? pack->criterion_tolerance : INT32_MAX);
    agreement_count(tally->group, "", gap,
                    pack->unit_total ? pack->total_tolerance / 100 : INT32_MAX);
    wf_put_flag(agreement_member(tally->group, "forms"), paper->form, true);
    observe(tally, one->reader, CLAMP(gap, -widest, widest));
    observe(tally, other->reader, 0);
    if (tally->seen->len - tally->counted < 2 * STAFF_REPORT_GROUP)
        return;
    agreement_add_group(tally->rubric, tally->group);
    wf_put_number(tally->rubric, "widest", MAX(widest, wf_number_in(tally->rubric, "widest")));
    (void)json_object_clear(tally->group);
    tally->counted = tally->seen->len;
}

/* The gap is rounded to half points, which blurs what one more paper adds. */
static json_t *reader_json(const char *reader, const struct stats_severity *severity)
{
    json_t *row = json_pack("{s:s s:I}", "reader", reader, "papers", (json_int_t)severity->n);
    long halves = lround(2 * severity->gap);
    if (severity->n >= PAPERS_FOR_A_FIGURE)
        wf_put_number(row, "halves", halves);
    wf_put_text(row, "certainty",
                severity->n < PAPERS_FOR_A_JUDGMENT || isnan(severity->chance) ? "early"
                : !halves                                                      ? "level"
                : fabs(severity->gap) <= severity->chance                      ? "chance"
                : severity->n < STATS_FEW                                      ? "likely"
                                                                               : "sure");
    return row;
}

static void add_readers(const struct tally *tally)
{
    uint32_t count = (uint32_t)json_object_size(tally->readers);
    g_autofree struct stats_severity *all = g_new(struct stats_severity, count);
    json_t *rows = json_array(), *number = NULL;
    const char *reader = NULL;
    stats_severity((const void *)tally->seen->data, tally->counted, tally->counted / 2, count, all);
    json_object_foreach(tally->readers, reader, number)
    {
        if (all[json_integer_value(number)].n)
            wf_append(rows, reader_json(reader, &all[json_integer_value(number)]));
    }
    wf_put(tally->rubric, "readers", rows);
    wf_put_number(tally->rubric, "papers", tally->counted / 2);
}

/* Answers {runs: {key: [[handle]]}, marks, own} with {rubrics: [{forms, criteria, papers, widest, readers}]}.  The
 * criterion "" is the total.  No group spans two runs, so that intake can drop the oldest run. */
json_t *exam_partners(const struct exam_service *service, const json_t *asked,
                      struct wf_error *error)
{
    json_auto_t *rubrics = json_array();
    const json_t *runs = NULL;
    const char *key = NULL;
    json_object_foreach(json_object_get(asked, "runs"), key, runs)
    {
        json_auto_t *rubric = json_object(), *group = json_object(), *readers = json_object();
        g_autoptr(GArray) seen = g_array_new(false, false, sizeof(struct stats_observation));
        struct tally tally = {asked, rubric, group, readers, seen, 0};
        FOR_EACH_IN (run, runs) {
            if (agreement_each_paper(service, run, take_paper, &tally, error))
                return NULL;
            g_array_set_size(seen, tally.counted);
            (void)json_object_clear(group);
        }
        if (!tally.counted)
            continue;
        add_readers(&tally);
        wf_append(rubrics, json_incref(rubric));
    }
    return json_pack("{s:O}", "rubrics", rubrics);
}
