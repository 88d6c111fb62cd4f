/* standing_migrations.h - reads what earlier releases stored.  It adds to standing_rules.h. */
#ifndef STANDING_MIGRATIONS_H
#define STANDING_MIGRATIONS_H

#include "standing_history.h"
#include "standing_rules.h"

struct record_collection;
struct record_table;
struct wf_fields;

/* `head` and `lists` are today's tables. The lists begin with designations, payments, and activities. */
int standing_read_format_1(struct record_table head, const struct record_collection *lists,
                           const struct wf_fields *fields, struct standing *standing,
                           struct wf_error *error);
/* Converts the deadlines and the money of a record that was just read. */
int standing_convert(const struct wf_fields *fields, struct standing *standing,
                     struct wf_error *error);
void standing_convert_money(struct standing *standing);
/* A converted charge `is_unpriced` until the policy is at hand. These price one, and all of a step's. */
void standing_price_old_charge(const struct standing_work *work, struct standing_charge *charge);
void standing_price_stored(struct standing_work *work);
/* Rebuilds the one entry of a list of sanctions that was not stored. */
void standing_list_old_sanction(struct standing *standing);
/* The point of a lapse in a yearly index, which stored only its first day. */
struct standing_point standing_old_lapse(const struct wf_association *association,
                                         const struct standing_point *present, wf_date since);

#endif
