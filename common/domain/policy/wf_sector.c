#include "wf_sector.h"

#include "wf_format_text.h"

#include "endorse/v1/events.pb-c.h"

#include "sector_texts.def"

#define SECTOR(symbol, option)                                                                     \
    [ENDORSE__V1__SECTOR__SECTOR_##symbol] = {"SECTOR_" #symbol, option, TEXT_SECTOR_##symbol}

const struct wf_sector *wf_sector(int number)
{
    static const struct wf_sector sectors[WF_SECTORS] = {
        SECTOR(UNSPECIFIED, "none"),
        SECTOR(EARLY_CARE, "early-care"),
        SECTOR(HOME_VISITING, "home-visiting"),
        SECTOR(EARLY_INTERVENTION, "early-intervention"),
        SECTOR(MENTAL_HEALTH, "mental-health"),
        SECTOR(HEALTH, "health"),
        SECTOR(CHILD_WELFARE, "child-welfare"),
        SECTOR(HIGHER_EDUCATION, "higher-education"),
        SECTOR(POLICY, "policy"),
        SECTOR(OTHER, "other"),
    };
    return &sectors[number > 0 && number < WF_SECTORS ? number : 0];
}
