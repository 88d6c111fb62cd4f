/* exam_report.h - what the chief reader's page of agreement shares with the registrar's report. */
#ifndef EXAM_REPORT_H
#define EXAM_REPORT_H

#include "staff_page.h"

/* A new model for exam_report_range.html, from a criterion's count "same" or "near". */
json_t *exam_report_range(struct page *page, const json_t *criterion, const char *name);

#endif
