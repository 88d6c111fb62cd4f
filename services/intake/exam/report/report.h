/* report.h - what the registrar's imports and report need to know of essays.  No reply contains a
 * paper's handle. */
#ifndef REPORT_H
#define REPORT_H

#include "application_briefs.h"
#include "application_scored_papers.h"

/* report_essays.c: answers ESSAYS_ASKED. */
intake_answer_f report_essays_answer;

#endif
