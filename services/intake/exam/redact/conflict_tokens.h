/* conflict_tokens.h - what a paper and a reader must not have in common, as keyed tokens.  SPEC 13. */
#ifndef CONFLICT_TOKENS_H
#define CONFLICT_TOKENS_H

#include "paper_core.h"
#include "paper_record.h"

struct conflict_set {
    const uint8_t *key; /* 32 bytes, borrowed */
    int32_t count;
    struct paper_token tokens[PAPER_TOKENS];
};

void conflict_of_writer(struct conflict_set *set, const struct paper_record *writer);
/* Adds the ID and names of someone connected with the writer. */
void conflict_of_companion(struct conflict_set *set, const struct paper_record *person);
void conflict_of_id(struct conflict_set *set, const char *id);       /* of a person or an account */
void conflict_of_email(struct conflict_set *set, const char *email); /* without its domain */
/* The writer's, as an entry of their application names them. */
void conflict_of_supervisor(struct conflict_set *set, const char *name);
void conflict_of_employer(struct conflict_set *set, const char *name);
void conflict_of_reader(struct conflict_set *set, const struct paper_record *reader);
/* People whom a reader knows, one on each line, until the set has `most` tokens.
 * That matches their own papers, and not those that they only had a part in. */
void conflict_of_acquaintances(struct conflict_set *set, const char *lines, int32_t most);
/* What the staff of an association, or of STAFF_OPS, share with the papers they must not read. */
void conflict_of_staff(struct conflict_set *set, const char *place);

#endif
