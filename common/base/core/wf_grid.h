/* wf_grid.h - the one way to write which rule handles an event in a state.
 *
 * <machine>_transitions.def has a row for each event and a column for each state, in the order of
 * <machine>_states.def.  A cell is the name of a function, without the prefix that all of them share:
 *
 *     WF_TRANSITIONS(REVOKE, refuse_unknown, revoke, nothing)
 *
 * The rows are also the machine's list of events, so no event can lack one.  The core makes its table so:
 *
 *     static rule_f *const transitions[OPERATOR_EVENT_COUNT][OPERATOR_STATE_COUNT] = {
 *     #define WF_TRANSITIONS(event, ...) WF_ROW(OPERATOR_STATE_COUNT, rule_, __VA_ARGS__),
 *     #include "operator_transitions.def"
 *     #undef WF_TRANSITIONS
 *     };
 *
 * A row with too few or too many cells does not compile. */
#ifndef WF_GRID_H
#define WF_GRID_H

/* clang-format off */
#define WF_ROW(states, prefix, ...) WF_ROW_OF(WF_CELL_COUNT(__VA_ARGS__), states, prefix, __VA_ARGS__)

#define WF_ROW_OF(count, ...) WF_ROW_COUNTED(count, __VA_ARGS__)
#define WF_ROW_COUNTED(count, states, prefix, ...) \
    {[0 * sizeof(struct { char one; static_assert(count == states, "one cell for each state"); })] = \
         WF_CELL_##count(prefix, __VA_ARGS__)}
#define WF_CELL_COUNT(...) WF_CELL_PICK(__VA_ARGS__, 16, 15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0)
#define WF_CELL_PICK(a, b, c, d, e, f, g, h, i, j, k, l, m, n, o, p, count, ...) count
#define WF_CELL_1(prefix, cell) prefix##cell
#define WF_CELL_2(prefix, cell, ...) prefix##cell, WF_CELL_1(prefix, __VA_ARGS__)
#define WF_CELL_3(prefix, cell, ...) prefix##cell, WF_CELL_2(prefix, __VA_ARGS__)
#define WF_CELL_4(prefix, cell, ...) prefix##cell, WF_CELL_3(prefix, __VA_ARGS__)
#define WF_CELL_5(prefix, cell, ...) prefix##cell, WF_CELL_4(prefix, __VA_ARGS__)
#define WF_CELL_6(prefix, cell, ...) prefix##cell, WF_CELL_5(prefix, __VA_ARGS__)
#define WF_CELL_7(prefix, cell, ...) prefix##cell, WF_CELL_6(prefix, __VA_ARGS__)
#define WF_CELL_8(prefix, cell, ...) prefix##cell, WF_CELL_7(prefix, __VA_ARGS__)
#define WF_CELL_9(prefix, cell, ...) prefix##cell, WF_CELL_8(prefix, __VA_ARGS__)
#define WF_CELL_10(prefix, cell, ...) prefix##cell, WF_CELL_9(prefix, __VA_ARGS__)
#define WF_CELL_11(prefix, cell, ...) prefix##cell, WF_CELL_10(prefix, __VA_ARGS__)
#define WF_CELL_12(prefix, cell, ...) prefix##cell, WF_CELL_11(prefix, __VA_ARGS__)
#define WF_CELL_13(prefix, cell, ...) prefix##cell, WF_CELL_12(prefix, __VA_ARGS__)
#define WF_CELL_14(prefix, cell, ...) prefix##cell, WF_CELL_13(prefix, __VA_ARGS__)
#define WF_CELL_15(prefix, cell, ...) prefix##cell, WF_CELL_14(prefix, __VA_ARGS__)
#define WF_CELL_16(prefix, cell, ...) prefix##cell, WF_CELL_15(prefix, __VA_ARGS__)
/* clang-format on */

#endif
