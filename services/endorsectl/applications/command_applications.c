/* endorsectl applications: lists applications, or counts them by sector and state.  Both commands read every
 * partition from intake, slice by slice, and apply the options as a filter here.  They differ only in how they print
 * the rows. */
#include "ctl.h"

#include "wf_category_names.h"
#include "wf_labels.h"
#include "wf_sector.h"

#include "endorse/v1/internal.pb-c.h"

#include <glib.h>
#include <string.h>

#include "ctl_applications_texts.def"

/* Under which figure a state is counted, besides the total.  NULL for a damaged record or an unknown state. */
static const char *figure_of(const char *state)
{
    static const char *const own[] = {"emerging", "endorsed", "withdrawn", "expired", NULL};
    if (!wf_label("state", state, NULL) || strcmp(state, "damaged") == 0)
        return NULL;
    return g_strv_contains(own, state) ? state : "open";
}

/* ---- asking ---- */

struct filter {
    const char *association, *sector, *discipline, *status; /* NULL: any */
    GSList *found;
};

/* Prints the choices if `given` is none of them, and releases them. */
static bool is_choice(const char *option, const char *given, json_t *choices)
{
    bool found = !given || wf_array_has(choices, given);
    if (!found)
        (void)ctl_refuse(CTL_USAGE, ctl_fill(TEXT_NO_SUCH_CHOICE, {"option", option},
                                             {"choices", ctl_list(choices)}));
    json_decref(choices);
    return found;
}

static int read_filter(const struct ctl *ctl, struct filter *filter)
{
    filter->association = ctl_value(ctl, "--association");
    filter->sector = ctl_value(ctl, "--sector");
    filter->discipline = ctl_value(ctl, "--discipline");
    filter->status = ctl_value(ctl, "--status");
    json_t *sectors = json_array(), *codes = json_array();
    for (int i = 1; i <= WF_SECTORS; i++)
        wf_append(sectors, json_string(wf_sector(i % WF_SECTORS)->option));
    for (const struct wf_label *state = NULL; (state = wf_label_next("state", state));)
        wf_append(codes, json_string(state->code));
    bool has_sector = is_choice("--sector", filter->sector, sectors);
    return is_choice("--status", filter->status, codes) && has_sector ? CTL_OK : CTL_USAGE;
}

static bool matches(const char *wanted, const char *value)
{
    return !wanted || g_ascii_strcasecmp(wanted, value) == 0;
}

static json_t *row_json(const Endorse__V1__ApplicationRow *row)
{
    const struct wf_sector *sector = wf_sector((int)row->sector);
    const ProtobufCEnumValue *line = protobuf_c_enum_descriptor_get_value(
        &endorse__v1__age_line__descriptor, (int)row->age_line);
    json_t *object = json_object();
    wf_put_text(object, "id", row->id);
    wf_put_text(object, "association", row->association);
    wf_put_text(object, "personId", row->person_id);
    wf_put_text(object, "category", wf_category_code((int)row->category));
    wf_put_text(object, "ageLine", line ? line->name : "");
    wf_put_text(object, "categoryName", wf_category_name((int)row->category, (int)row->age_line));
    wf_put_text(object, "state", row->state);
    wf_put_text(object, "stateName", wf_label("state", row->state, row->state));
    wf_put_text(object, "registeredOn", row->registered_on);
    wf_put_text(object, "sector", sector->code);
    wf_put_text(object, "sectorName", sector->name);
    wf_put_text(object, "discipline", row->discipline);
    return object;
}

static const char *take_slice(void *context, const void *answer)
{
    struct filter *filter = context;
    const Endorse__V1__ApplicationPage *page = answer;
    for (size_t i = 0; i < page->n_rows; i++) {
        const Endorse__V1__ApplicationRow *row = page->rows[i];
        if (matches(filter->association, row->association) &&
            matches(filter->sector, wf_sector((int)row->sector)->option) &&
            matches(filter->discipline, row->discipline) && matches(filter->status, row->state))
            filter->found = g_slist_prepend(filter->found, row_json(row));
    }
    return page->next;
}

static int by_association_and_id(const void *left, const void *right)
{
    int order = strcmp(wf_text_in(left, "association"), wf_text_in(right, "association"));
    return order ? order : strcmp(wf_text_in(left, "id"), wf_text_in(right, "id"));
}

/* Prints nothing unless every partition has answered: a part of the list would pass for the whole. */
static int run(struct ctl *ctl, void (*print)(const struct ctl *ctl, const json_t *rows),
               struct wf_error *error)
{
    struct filter filter = {0};
    Endorse__V1__ApplicationList question = ENDORSE__V1__APPLICATION_LIST__INIT;
    const struct ctl_slices list = {WF_MESSAGE_APPLICATION_LIST,
                                    &question.base,
                                    &question.after,
                                    &endorse__v1__application_page__descriptor,
                                    take_slice,
                                    &filter};
    json_auto_t *rows = json_array();
    int code = read_filter(ctl, &filter);
    for (; code == CTL_OK && question.partition < WF_PARTITIONS; question.partition++) {
        code = ctl_query_slices(ctl, &list, "intake", question.partition, error);
    }
    g_autoptr(GSList) found = g_slist_sort(filter.found, by_association_and_id);
    for (const GSList *at = found; at; at = at->next)
        wf_append(rows, at->data);
    if (code == CTL_OK)
        print(ctl, rows);
    return code;
}

/* ---- printing ---- */

static void print_list(const struct ctl *ctl, const json_t *rows)
{
    static const char *const columns[] = {
        "association", "association", "id",     "application", "categoryName",
        "category",    "stateName",   "status", "sectorName",  "sector",
        "discipline",  "discipline",  NULL};
    ctl_table(ctl, rows, TEXT_NO_APPLICATIONS, columns);
}

/* `code`: of the sector, or NULL for all. */
static void add_figures(json_t *table, const json_t *rows, const char *code, const char *name)
{
    json_auto_t *figures =
        json_pack("{s:s?,s:s,s:i,s:i,s:i,s:i,s:i,s:i}", "sector", code, "sectorName", name, "total",
                  0, "open", 0, "emerging", 0, "endorsed", 0, "withdrawn", 0, "expired", 0);
    FOR_EACH_IN (row, rows) {
        const char *counted[] = {"total", figure_of(wf_text_in(row, "state")), NULL};
        if (!matches(code, wf_text_in(row, "sector")))
            continue;
        for (const char **figure = counted; *figure; figure++)
            wf_put_more(figures, *figure, 1);
    }
    if (wf_number_in(figures, "total") > 0)
        (void)json_array_append(table, figures);
}

static void print_figures(const struct ctl *ctl, const json_t *rows)
{
    static const char *const columns[] = {"sectorName", "sector",   "total",     "applications",
                                          "open",       "open",     "emerging",  "emerging",
                                          "endorsed",   "endorsed", "withdrawn", "withdrawn",
                                          "expired",    "expired",  NULL};
    json_auto_t *table = json_array();
    for (int i = 1; i <= WF_SECTORS; i++) {
        const struct wf_sector *sector = wf_sector(i % WF_SECTORS); /* "Not given" comes last */
        add_figures(table, rows, sector->code, sector->name);
    }
    if (!ctl->json)
        add_figures(table, rows, NULL, TEXT_ALL_SECTORS);
    ctl_table(ctl, table, TEXT_NO_APPLICATIONS, columns);
}

int ctl_applications_list(struct ctl *ctl, struct wf_error *error)
{
    return run(ctl, print_list, error);
}

int ctl_applications_figures(struct ctl *ctl, struct wf_error *error)
{
    return run(ctl, print_figures, error);
}
