/* links: case_table_kit wf_intake PkgConfig::GLIB */
/* Plays branding.cases; each state goes through its stored form. */
#include "branding_codec.h"
#include "case_table.h"
#include "check_main.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

static struct case_table cases;
static union {
    struct wf_branding branding;
    struct wording_state wording;
} state, after;
static union {
    struct wf_event_meta meta;
    struct branding_event branding;
    struct wording_event wording;
} event;

static void make_branding_event(const char *verb, const char *value, bool is_stale)
{
    strcpy(event.meta.self.id, "MI-AIMH");
    event.branding.kind = strcmp(verb, "tick") == 0 ? BRANDING_EVENT_TICK : BRANDING_EVENT_SET;
    if (strcmp(verb, "list") == 0) {
        event.branding.kind = BRANDING_EVENT_LIST;
        event.branding.branding.inactive_list =
            strcmp(value, "shown") == 0 ? WF_INACTIVE_LIST_SHOWN : WF_INACTIVE_LIST_HIDDEN;
    }
    if (strcmp(verb, "pages") == 0) {
        event.branding.kind = BRANDING_EVENT_PAGES;
        event.branding.branding.has_own_pages = strcmp(value, "on") == 0;
    }
    event.branding.keeps_logo = strcmp(verb, "logo") != 0;
    event.branding.branding.version = state.branding.version - is_stale;
    (void)g_strlcpy(event.branding.keeps_logo ? event.branding.branding.name
                                              : event.branding.branding.logo,
                    value, WF_BRANDING_TAG);
}

static void make_wording_event(const char *verb, const char *value, bool is_stale)
{
    strcpy(event.meta.self.id, "MI-AIMH~en~rating-request");
#define WF_TRANSITIONS(name, ...)                                                                  \
    if (g_ascii_strcasecmp(verb, #name) == 0)                                                      \
        event.wording.kind = WORDING_EVENT_##name;
#include "wording_transitions.def"
#undef WF_TRANSITIONS
    event.wording.version = state.wording.version - is_stale;
    (void)g_strlcpy(event.wording.text, value, sizeof event.wording.text);
}

static struct wf_verdict play(const struct wf_machine *machine, const char *line)
{
    g_auto(GStrv) words = g_strsplit(line, " ", -1);
    const char *value = words[1] && strcmp(words[1], "-") != 0 ? words[1] : "", *broken;
    struct wf_fields fields = {0};
    memset(&event, 0, sizeof event);
    memset(&after, 0, sizeof after);
    strcpy(event.meta.actor, strstr(line, "foreign") ? "staff/MI/x" : "staff/MI-AIMH/x");
    (machine == &branding_machine ? make_branding_event : make_wording_event)(
        words[0], value, strstr(line, "stale") != NULL);
    struct wf_verdict verdict = machine->step(NULL, &state, &event, 1, &after, NULL);
    if (verdict.step != WF_APPLIED)
        return verdict;
    machine->write(&after, &fields);
    memset(&state, 0, sizeof state);
    ck_assert(machine->read(&fields, &state, NULL) == 0 && machine->is_valid(&state, &broken));
    wf_fields_fini(&fields);
    return verdict;
}

static const char *shown(const char *text)
{
    return text[0] ? text : "-";
}

static void tell(const struct wf_machine *machine, struct wf_verdict verdict, GString *out)
{
    if (verdict.step != WF_APPLIED) {
        g_string_append(out, verdict.reason ? machine->reasons[verdict.reason].code : "ignored");
    } else if (machine == &branding_machine) {
        g_string_printf(out, "name %s, logo %s", shown(state.branding.name),
                        shown(state.branding.logo));
        g_string_append(out, ((const char *[]){"", ", list shown",
                                               ", list hidden"})[state.branding.inactive_list]);
        g_string_append(out, state.branding.has_own_pages ? ", pages on" : "");
    } else {
        g_string_printf(out, "draft %s, texts", shown(state.wording.draft));
        for (int32_t i = 0; i < state.wording.count; i++)
            g_string_append_printf(out, " %s", shown(state.wording.texts[i].text));
    }
}

START_LOOP_TEST(the_case_holds, 0, cases.count)
{
    const struct case_row *row = &cases.rows[_i];
    const struct wf_machine *machine =
        strcmp(row->column[0], "branding") == 0 ? &branding_machine : &wording_machine;
    g_auto(GStrv) before = g_strsplit(row->column[1], "; ", -1);
    g_autoptr(GString) outcome = g_string_new("");
    memset(&state, 0, sizeof state);
    for (char **line = before; *line; line++)
        (void)play(machine, *line);
    tell(machine, play(machine, row->column[2]), outcome);
    ck_assert_msg(strcmp(outcome->str, row->column[3]) == 0, "branding.cases:%d: got %s", row->line,
                  outcome->str);
}
END_TEST

static void load(void)
{
    case_table_read(&cases, WF_SOURCE_DIR "/tests/table/branding.cases");
}

static void unload(void)
{
    case_table_free(&cases);
}

TEST_MAIN("rows", .load = load, .unload = unload);
