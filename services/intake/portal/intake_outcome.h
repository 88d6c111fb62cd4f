/* intake_outcome.h - the kinds of outcomes that portals are told.  Pure.  See
 * intake/SPEC.md, "Outcomes". */
#ifndef INTAKE_OUTCOME_H
#define INTAKE_OUTCOME_H

enum intake_outcome {
#define INTAKE_OUTCOME(symbol, type, members) INTAKE_OUTCOME_##symbol,
#include "outcomes.def"
#undef INTAKE_OUTCOME
    INTAKE_OUTCOME_COUNT
};

#endif
