/* undelivered_list.h - answers operators' questions about undelivered letters. */
#ifndef UNDELIVERED_LIST_H
#define UNDELIVERED_LIST_H

#include "wf_domain.h"

extern const struct wf_question effect_questions[];
extern const size_t effect_question_count;
extern const struct wf_watched effect_watched[];
extern const size_t effect_watched_count;

#endif
