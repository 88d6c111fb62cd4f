/* conflict_tokens.h - what a paper and a reader must not have in common, as keyed tokens.
 * See SPEC.md, "Conflict tokens". */
#ifndef CONFLICT_TOKENS_H
#define CONFLICT_TOKENS_H

#include "intake_paper_core.h"
#include "intake_paper_record.h"

struct conflict_set {
    const uint8_t *key; /* 32 bytes, borrowed */
    int32_t count;
    struct intake_paper_token tokens[INTAKE_PAPER_TOKENS];
    /* The tokens of employers' short names wait here for conflict_add_short_names(). */
    int32_t waiting_count;
    struct intake_paper_token waiting[INTAKE_PAPER_TOKENS];
};

void conflict_of_writer(struct conflict_set *set, const struct intake_paper_record *writer);
/* Adds the writer's names with each nickname as the first name, as a reader may list them. */
void conflict_of_nicknames(struct conflict_set *set, const struct intake_paper_record *writer);
/* Adds the ID and names of someone connected with the writer. */
void conflict_of_companion(struct conflict_set *set, const struct intake_paper_record *person);
void conflict_of_id(struct conflict_set *set, const char *id);       /* of a person or an account */
void conflict_of_email(struct conflict_set *set, const char *email); /* without its domain */
/* A supervisor, school, or employer, as an entry of an application or a reader's list names it. */
void conflict_of_supervisor(struct conflict_set *set, const char *name);
void conflict_of_school(struct conflict_set *set, const char *name);
void conflict_of_employer(struct conflict_set *set, const char *name);
/* Drops a waiting short name that is only this town's name, which other employers there begin with too. */
void conflict_drop_town(struct conflict_set *set, const char *town);
/* Adds the short names of the set's employers until it has `max` tokens.  Call it last, so that they displace
 * nothing. */
void conflict_add_short_names(struct conflict_set *set, int32_t max);
void conflict_of_reader(struct conflict_set *set, const struct intake_paper_record *reader);
/* Adds the people whom a reader knows, one per line, until the set has `max` tokens.  These match
 * the papers that those people wrote, and not those on which they were a rater or supervisor. */
void conflict_of_acquaintances(struct conflict_set *set, const char *lines, int32_t max);
/* Adds the token that the staff of an association, or of STAFF_OPS, share with each paper that they
 * must not read. */
void conflict_of_staff(struct conflict_set *set, const char *scope);
/* Adds the token of the exams for this category that are the association's, or with "" everyone's. */
void conflict_of_exam(struct conflict_set *set, const char *association, int32_t category);

#endif
