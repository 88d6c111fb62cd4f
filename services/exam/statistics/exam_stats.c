/* Computes the exam's statistics for operators: readers' agreement and severity, how often they knew the writer, and
 * how anonymous writers are.  exam_stats loads each paper, groups them by form, category, language, and scale, and
 * returns a JSON row for each group.  Most figures are left out below STATS_FEW readings.  Only released papers count,
 * so no figure reveals that one sheet has come in. */
#include "exam_service.h"

#include "exam_anonymity.h"
#include "exam_stored_fields.h"
#include "stats_blind.h"
#include "stats_pairs.h"
#include "wf_config.h"
#include "wf_member.h"

#include <glib.h>
#include <jansson.h>
#include <string.h>

enum { PAPERS_MAX = 4096, READERS_MAX = POOL_READERS_MAX, SCORES = WF_EXAM_CRITERIA_MAX + 1 };

/* Double readings of one form on one scale; score 0 is the total, the others are its criteria. */
struct form_stats {
    char form[EXAM_NAME_MAX + 1];
    char language[EXAM_LANGUAGE_MAX + 1];
    int32_t category;
    struct adjudicate_pack pack;
    size_t papers, pairs, third, committee, passed;
    size_t known[4]; /* by WriterKnown */
    int32_t *first[SCORES], *second[SCORES];
    struct stats_observation *seen;
    size_t seen_count;
};
struct gathering {
    struct exam_service *service;
    struct form_stats *forms;
    size_t form_count;
    struct paper *paper;
    struct pool *pool;
    struct exam_anonymity *anonymity;
    struct stats_gauge *gauges; /* one per form */
    char (*readers)[EXAM_ID_MAX + 1];
    uint32_t reader_count;
    struct wf_error error;
    bool failed;
};

static bool has_same_scale(const struct adjudicate_pack *one, const struct adjudicate_pack *other)
{
    return one->criteria_count == other->criteria_count && one->total_min == other->total_min &&
           one->total_max == other->total_max;
}

static struct form_stats *form_of(struct gathering *gathering, const struct paper *paper)
{
    for (size_t i = 0; i < gathering->form_count; i++) {
        struct form_stats *form = &gathering->forms[i];
        if (strcmp(form->form, paper->form) == 0 && form->category == paper->category &&
            strcmp(form->language, paper->language) == 0 &&
            has_same_scale(&form->pack, &paper->pack))
            return form;
    }
    gathering->forms = g_renew(struct form_stats, gathering->forms, gathering->form_count + 1);
    struct form_stats *form = &gathering->forms[gathering->form_count++];
    memset(form, 0, sizeof *form);
    memcpy(form->form, paper->form, sizeof form->form);
    memcpy(form->language, paper->language, sizeof form->language);
    form->category = paper->category;
    form->pack = paper->pack;
    return form;
}

static void add_room(struct form_stats *form)
{
    for (size_t i = 0; i < SCORES; i++) {
        form->first[i] = g_renew(int32_t, form->first[i], form->papers);
        form->second[i] = g_renew(int32_t, form->second[i], form->papers);
    }
    form->seen = g_renew(struct stats_observation, form->seen, form->seen_count + PAPER_SEATS_MAX);
}

/* The reader's index in `readers`, where a new one is added.  Returns READERS_MAX if the table is full. */
static uint32_t reader_index(struct gathering *gathering, const char *id)
{
    for (uint32_t i = 0; i < gathering->reader_count; i++)
        if (strcmp(gathering->readers[i], id) == 0)
            return i;
    if (gathering->reader_count == READERS_MAX)
        return READERS_MAX;
    memcpy(gathering->readers[gathering->reader_count], id, strlen(id) + 1);
    return gathering->reader_count++;
}

/* Forms of the same category and language can share readers, so they share the first one's number. */
static uint32_t pool_of(const struct gathering *gathering, const struct form_stats *form)
{
    uint32_t first = 0;
    while (gathering->forms[first].category != form->category ||
           strcmp(gathering->forms[first].language, form->language) != 0)
        first++;
    return first;
}

static void observe(struct gathering *gathering, struct form_stats *form,
                    const struct paper_seat *seat)
{
    uint32_t reader = reader_index(gathering, seat->reader);
    if (seat->known >= 0 && seat->known < 4)
        form->known[seat->known]++;
    if (reader < READERS_MAX)
        form->seen[form->seen_count++] =
            (struct stats_observation){.exam = (uint32_t)(form->papers - 1),
                                       .reader = reader,
                                       .score = adjudicate_total(&form->pack, seat->sheet.points)};
}

static void add_paper(struct gathering *gathering, const struct paper *paper)
{
    struct form_stats *form = form_of(gathering, paper);
    int32_t a = paper_seat_at(paper, 1), b = paper_seat_at(paper, 2);
    if (form->papers == PAPERS_MAX)
        return;
    form->papers++;
    add_room(form);
    exam_anonymity_add(gathering->anonymity, paper, (uint32_t)(form - gathering->forms),
                       pool_of(gathering, form));
    form->third += paper->result.path == ADJUDICATE_PATH_THIRD;
    form->committee += paper->result.by_committee;
    form->passed += paper->result.passed;
    for (int32_t i = 0; i < paper->seat_count; i++)
        if (paper->seats[i].round == paper->round && paper->seats[i].state == PAPER_SEAT_LOCKED &&
            !paper_leaves_out(&paper->seats[i]))
            observe(gathering, form, &paper->seats[i]);
    if (a < 0 || b < 0 || paper->pack.version != form->pack.version)
        return;
    const int32_t *one = paper->seats[a].sheet.points, *two = paper->seats[b].sheet.points;
    form->first[0][form->pairs] = adjudicate_total(&paper->pack, one);
    form->second[0][form->pairs] = adjudicate_total(&paper->pack, two);
    for (int32_t i = 0; i < paper->pack.criteria_count; i++) {
        form->first[i + 1][form->pairs] = one[i];
        form->second[i + 1][form->pairs] = two[i];
    }
    form->pairs++;
}

static void take_paper(void *context, struct wf_bytes member, struct wf_bytes value)
{
    struct gathering *gathering = context;
    struct wf_load load = {.kind = "paper"};
    char handle[WF_ID_MAX + 1];
    (void)value;
    if (gathering->failed || member.length > WF_ID_MAX)
        return;
    memcpy(handle, member.data, member.length);
    handle[member.length] = '\0';
    load.id = handle;
    memset(gathering->paper, 0, sizeof *gathering->paper);
    gathering->failed = wf_store_load(gathering->service->store, &load, 1, &gathering->error) ||
                        paper_read(&load.fields, gathering->paper, &gathering->error);
    wf_fields_fini(&load.fields);
    if (!gathering->failed && gathering->paper->state == PAPER_RELEASED)
        add_paper(gathering, gathering->paper);
}

/* ---- the answer ---- */

/* Puts null for NaN, the only value that differs from itself. */
static void put_figure(json_t *object, const char *key, double value)
{
    wf_put(object, key, value == value ? json_real(value) : json_null());
}

static json_t *agreement_json(const struct form_stats *form, size_t score)
{
    struct stats_agreement seen;
    stats_agreement(form->first[score], form->second[score], form->pairs, &seen);
    json_t *line =
        json_pack("{s:s s:I s:I s:I s:b}", "score",
                  score == 0 ? "total" : form->pack.criteria[score - 1].name, "n",
                  (json_int_t)seen.n, "exact_count", (json_int_t)seen.exact, "adjacent_count",
                  (json_int_t)seen.adjacent, "few", seen.n < STATS_FEW);
    if (seen.n < STATS_FEW)
        return line;
    put_figure(line, "exact", (double)seen.exact / (double)seen.n);
    put_figure(line, "adjacent", (double)seen.adjacent / (double)seen.n);
    put_figure(line, "kappa_linear", seen.kappa_linear);
    put_figure(line, "kappa_quadratic", seen.kappa_quadratic);
    put_figure(line, "icc_1_1", seen.icc_1_1);
    put_figure(line, "icc_1_1_least", seen.icc_1_1_within.min);
    put_figure(line, "icc_1_1_most", seen.icc_1_1_within.max);
    put_figure(line, "icc_1_2", seen.icc_1_2);
    put_figure(line, "icc_1_2_least", seen.icc_1_2_within.min);
    put_figure(line, "icc_1_2_most", seen.icc_1_2_within.max);
    put_figure(line, "smd", seen.smd);
    return line;
}

/* Lists only readers with enough readings, by their random names. */
static json_t *severity_json(const struct gathering *gathering, const struct form_stats *form)
{
    json_t *rows = json_array();
    struct stats_severity *readers = g_malloc0_n(READERS_MAX, sizeof *readers);
    if (form->pairs >= STATS_FEW)
        stats_severity(form->seen, form->seen_count, (uint32_t)form->papers,
                       gathering->reader_count, readers);
    for (uint32_t i = 0; i < gathering->reader_count && form->pairs >= STATS_FEW; i++) {
        if (readers[i].n < STATS_FEW)
            continue;
        json_t *row =
            json_pack("{s:s s:I}", "reader", gathering->readers[i], "n", (json_int_t)readers[i].n);
        put_figure(row, "severity", readers[i].shrunk);
        put_figure(row, "least", readers[i].min);
        put_figure(row, "most", readers[i].max);
        wf_append(rows, row);
    }
    g_free(readers);
    return rows;
}

static json_t *form_json(const struct gathering *gathering, const struct form_stats *form)
{
    const struct stats_gauge *gauge = &gathering->gauges[form - gathering->forms];
    struct stats_blindness blind;
    json_t *agreements = json_array();
    /* The answers 1 to 3 are no, suspect, and yes. */
    stats_blindness(form->known[1], form->known[2], form->known[3], &blind);
    for (size_t score = 0; score <= (size_t)form->pack.criteria_count; score++)
        wf_append(agreements, agreement_json(form, score));
    json_t *value =
        json_pack("{s:s s:i s:s s:I s:I s:I s:I s:o s:o s:{s:I s:I s:I} s:{s:I s:I s:b}}", "form",
                  form->form, "category", form->category, "language", form->language, "papers",
                  (json_int_t)form->papers, "third_read", (json_int_t)form->third, "committees",
                  (json_int_t)form->committee, "passed", (json_int_t)form->passed, "agreement",
                  agreements, "severity", severity_json(gathering, form), "blindness", "no",
                  (json_int_t)blind.no, "suspect", (json_int_t)blind.suspect, "yes",
                  (json_int_t)blind.yes, "anonymity", "k", (json_int_t)gauge->alone, "k_pooled",
                  (json_int_t)gauge->pooled, "few", gauge->pooled < STATS_ANONYMOUS);
    json_t *blindness = json_object_get(value, "blindness");
    if (blind.no + blind.suspect + blind.yes >= STATS_FEW) {
        put_figure(blindness, "index", blind.index);
        put_figure(blindness, "known_least", blind.known.min);
        put_figure(blindness, "known_most", blind.known.max);
    }
    return value;
}

static void free_gathering(struct gathering *gathering)
{
    for (size_t i = 0; i < gathering->form_count; i++) {
        for (size_t score = 0; score < SCORES; score++) {
            g_free(gathering->forms[i].first[score]);
            g_free(gathering->forms[i].second[score]);
        }
        g_free(gathering->forms[i].seen);
    }
    exam_anonymity_free(&gathering->anonymity);
    g_free(gathering->gauges);
    g_free(gathering->pool);
    g_free(gathering->forms);
    g_free(gathering->paper);
    g_free(gathering->readers);
}

/* The readers' cards, which say whom each may read. */
static void load_pool(struct gathering *gathering, wf_date today)
{
    struct wf_load load = {.kind = "pool", .id = EXAM_POOL};
    gathering->failed = wf_store_load(gathering->service->store, &load, 1, &gathering->error) ||
                        pool_read(&load.fields, gathering->pool, &gathering->error);
    wf_fields_fini(&load.fields);
    gathering->anonymity = exam_anonymity_new(gathering->pool, today);
}

json_t *exam_stats(struct exam_service *service, struct wf_worker *worker, struct wf_error *error)
{
    const struct wf_config *config = wf_worker_config(worker);
    unsigned instances = wf_config_instances(config, WF_EXAM);
    struct gathering gathering = {.service = service,
                                  .paper = g_malloc0_n(1, sizeof *gathering.paper),
                                  .pool = g_malloc0_n(1, sizeof *gathering.pool),
                                  .readers = g_malloc0_n(READERS_MAX, sizeof *gathering.readers)};
    json_t *rows = NULL;
    load_pool(&gathering, (wf_date)(wf_worker_now(worker) / WF_DAY));
    for (unsigned partition = (unsigned)wf_config_number(config, "instance");
         partition < WF_PARTITIONS && !gathering.failed; partition += instances)
        gathering.failed = wf_store_hash(service->store, partition, "papers", take_paper,
                                         &gathering, &gathering.error) < 0 ||
                           gathering.failed;
    if (gathering.failed) {
        *error = gathering.error;
    } else {
        rows = json_array();
        gathering.gauges = g_new0(struct stats_gauge, gathering.form_count + 1);
        exam_anonymity_gauge(gathering.anonymity, (uint32_t)gathering.form_count, gathering.gauges);
    }
    for (size_t i = 0; rows && i < gathering.form_count; i++)
        wf_append(rows, form_json(&gathering, &gathering.forms[i]));
    free_gathering(&gathering);
    return rows;
}
