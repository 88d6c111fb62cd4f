#include "exam_parts.h"

static const char alphabet[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

static int32_t index_of(const struct adjudicate_pack *pack, const char *criterion)
{
    for (int32_t i = 0; i < pack->criteria_count; i++)
        if (strcmp(pack->criteria[i].name, criterion) == 0)
            return i;
    return -1;
}

enum exam_scores_problem exam_scores_take(const struct adjudicate_pack *pack,
                                          const struct exam_scores *scores,
                                          int32_t points[static WF_EXAM_CRITERIA_MAX])
{
    bool given[WF_EXAM_CRITERIA_MAX] = {false};
    for (int32_t i = 0; i < scores->count; i++) {
        int32_t place = index_of(pack, scores->criterion[i]);
        if (place < 0 || given[place])
            return EXAM_SCORES_UNKNOWN;
        if (scores->points[i] < pack->criteria[place].min ||
            scores->points[i] > pack->criteria[place].max)
            return EXAM_SCORES_RANGE;
        given[place] = true;
        points[place] = scores->points[i];
    }
    return scores->count == pack->criteria_count ? EXAM_SCORES_OK : EXAM_SCORES_MISSING;
}

wf_time exam_end_of_day(wf_time now, int32_t days)
{
    return (now / WF_DAY + days + 1) * WF_DAY;
}

/* Odd weights: every single wrong character changes the sum modulo 32. */
static char check_of(const char *code)
{
    uint32_t sum = 0;
    for (uint32_t i = 0; i < EXAM_CODE - 1; i++) {
        const char *at = strchr(alphabet, code[i]);
        sum += at && *at ? (2 * i + 1) * (uint32_t)(at - alphabet) : 0;
    }
    return alphabet[sum % 32];
}

void exam_code(const uint8_t random[static 8], char code[static EXAM_CODE + 1])
{
    uint64_t bits = 0;
    for (int i = 0; i < 8; i++)
        bits = bits << 8 | random[i];
    for (int i = 0; i < EXAM_CODE - 1; i++)
        code[i] = alphabet[bits >> (59 - 5 * i) & 31];
    code[EXAM_CODE - 1] = check_of(code);
    code[EXAM_CODE] = '\0';
}
