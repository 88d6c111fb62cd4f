#include "pool_loads.h"

#include "wf_json.h"
#include "wf_member.h"

#include "endorse/v1/staff.pb-c.h"

#include <glib.h>

enum { SILENT_MAX = 100 /* as many as intake names in one answer */ };

/* A calibration counts like any other paper.  Otherwise a chief reader who also scores papers could
 * tell which of their own is a calibration. */
static json_t *load_json(const struct pool *pool, int32_t who, wf_date today)
{
    const struct pool_reader *reader = &pool->readers[who];
    int holds = reader->lent.paper != 0;
    for (int32_t i = 0; i < pool->paper_count; i++)
        holds += pool->papers[i].handle[0] && pool_has_slot(&pool->papers[i], who);
    return json_pack("{s:i s:i s:b}", "given", pool_load(reader, today), "holds", holds, "isSilent",
                     pool_is_silent(pool, reader, today));
}

/* A chief reader who also scores papers knows their own points.  If they learned that those were within the
 * tolerance, they would know the paper's verdict.  So they get nothing of their own calibrations. */
static void add_practice(json_t *load, const struct exam_policy *policy,
                         const struct pool_reader *reader, const char *marks)
{
    bool is_on = policy->calibration_percent > 0;
    if (paper_is_marked(reader->id, marks)) {
        if (is_on)
            wf_put(load, "practice", json_pack("{s:b}", "isOwn", true));
        return;
    }
    wf_put_flag(load, "isRecalibrating", reader->recalibrating);
    if (is_on || reader->calibrations > 0)
        wf_put(load, "practice",
               json_pack("{s:b s:i s:i}", "hasScored", reader->calibrations > 0, "scored",
                         reader->calibrations, "within", reader->within));
}

/* The question names no paper, so the answer cannot depend on a conflict. */
static void add_shortage(json_t *answer, const struct pool *pool, const json_t *asked,
                         wf_date today)
{
    const ProtobufCEnumValue *category = protobuf_c_enum_descriptor_get_value_by_name(
        &endorse__v1__category__descriptor, wf_text_in(asked, "category"));
    if (!category)
        return;
    struct pool_paper paper = {.category = category->value};
    int scorers = 0, speakers = 0;
    (void)g_strlcpy(paper.form, wf_text_in(asked, "examForm"), sizeof paper.form);
    (void)g_strlcpy(paper.language, wf_text_in(asked, "language"), sizeof paper.language);
    for (int32_t i = 0; pool && i < pool->reader_count; i++) {
        scorers += pool_may_score(&pool->readers[i], &paper, today);
        speakers += pool_is_able(pool, &pool->readers[i], &paper, today);
    }
    wf_put_flag(answer, "lacksCategory", !scorers);
    wf_put_flag(answer, "lacksLanguage", scorers && !speakers);
    wf_put_flag(answer, "hasOnlyOne", speakers == 1);
}

/* The readers who let offers expire, except those who are paused or have left. */
static json_t *silent_readers(const struct pool *pool, wf_date today)
{
    json_t *silent = json_object();
    for (int32_t i = 0; pool && i < pool->reader_count && json_object_size(silent) < SILENT_MAX;
         i++)
        if (pool->readers[i].card.active && pool_is_silent(pool, &pool->readers[i], today))
            wf_put_number(silent, pool->readers[i].id, pool->readers[i].silent_until);
    return silent;
}

int pool_answer_loads(void *service, struct wf_worker *worker, const ProtobufCMessage *payload,
                      const char *id, const void *state, struct wf_buffer *reply,
                      struct wf_error *error)
{
    const struct pool *pool = state;
    json_auto_t *asked = json_loads(((const Endorse__V1__StaffQuestion *)payload)->json, 0, NULL);
    json_auto_t *loads = json_object();
    const json_t *readers = json_object_get(asked, "readers");
    wf_date today = wf_time_to_utc_date(wf_worker_now(worker));
    const struct exam_policy *policy = &((const struct exam_service *)service)->policy;
    (void)id, (void)error;
    for (size_t i = 0; json_is_string(json_array_get(readers, i)); i++)
        wf_put(loads, json_string_value(json_array_get(readers, i)),
               json_pack("{s:i s:i}", "given", 0, "holds", 0));
    for (int32_t i = 0; pool && i < pool->reader_count; i++) {
        const struct pool_reader *reader = &pool->readers[i];
        if (!json_object_get(loads, reader->id))
            continue;
        json_t *load = load_json(pool, i, today);
        add_practice(load, policy, reader, wf_text_in(asked, "marks"));
        wf_put(loads, reader->id, load);
    }
    add_shortage(loads, pool, asked, today);
    if (wf_flag_in(asked, "wantsSilent"))
        wf_put(loads, "silentUntil", silent_readers(pool, today));
    wf_json_dump(loads, reply);
    return 0;
}
