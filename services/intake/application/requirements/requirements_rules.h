/* requirements_rules.h - private to the files that judge requirements. */
#ifndef REQUIREMENTS_RULES_H
#define REQUIREMENTS_RULES_H

#include "requirements_core.h"
#include "wf_hours.h"

/* The context of one judgement: the rules, the application, and the list of results. */
struct judging {
    const struct requirement_case *rules;
    const struct application_state *state;
    struct requirement_list *list;
};

static inline const struct wf_category_policy *judging_category(const struct judging *judging)
{
    return &judging->rules->edition->categories[judging->rules->category];
}

static inline void requirement_set_add(struct requirement_set *set, int32_t index)
{
    set->bits[index / 8] = (uint8_t)(set->bits[index / 8] | 1u << index % 8);
}

/* Appends a result with no items yet; `met` follows from the figures. */
struct requirement_result *judging_add(struct judging *judging, enum requirement_id id,
                                       int64_t needed, int64_t have);
/* Credits an item to the result, at most once. */
void judging_count(struct requirement_result *result, int32_t index);
/* Records why an item does not count; the first reason wins.  `edition` set the rule; NULL: the judging one. */
void judging_doubt(struct judging *judging, enum requirement_of of, int32_t index,
                   enum requirement_doubt_id why, const struct wf_edition *edition);
/* The same for an entry of hours, with what would count. */
void judging_doubt_hours(struct judging *judging, struct requirement_doubt doubt,
                         const struct wf_edition *edition);
/* Whether the entry is of this kind, not withdrawn, and not dated after the judged day. */
bool judging_takes(const struct judging *judging, const struct application_entry *entry,
                   enum application_entry_kind kind);

/* Whether an exception lets the entry count. */
bool judging_excepts(const struct judging *judging, const struct application_entry *entry);

/* The day of the first degree that the category accepts; WF_NO_DATE: none is shown. */
wf_date judging_degree(const struct judging *judging);

/* Adds up the payments of one kind through the judged day.  Adds no result if there is no such fee. */
void judge_fee(struct judging *judging, enum requirement_id id, enum wf_fee_kind kind);
void judge_new_ratings(struct judging *judging, int32_t needed);
/* Whether a reinstatement's applicant had not lapsed yet on that day. */
bool judging_is_before_lapse(const struct judging *judging, wf_date day);
void judge_return(struct judging *judging);
void judge_sanction(struct judging *judging);
void judge_background(struct judging *judging);
void judge_rsc(struct judging *judging);
void judge_ratings(struct judging *judging);

#endif
