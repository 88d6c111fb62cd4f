/* Reads endorsectl's command line, finds the command that it names, and runs it or prints its help.  The table in
 * ctl_commands.def has commands, groups (which may have a `usual` command for when none is named), and notes for the
 * help.  A row's usage text is also its grammar: "--name" is a flag, "--name VALUE" takes a value, and
 * "--name VALUE ..." may be repeated.  ctl_run() parses with the options of all commands, and then checks the line
 * against the one named. */
#include "ctl_installation.h"
#include "ctl_record.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "ctl_help_texts.def"

enum { CTL_MANY = INT_MAX, NAME_LENGTH_MAX = 40 };

static const struct command {
    const char *words, *usage, *text, *usual;
    ctl_command_f *run;
    int min, max;
    bool is_note;
} commands[] = {{"", "", "", "", NULL, 0, 0, false}, /* endorsectl itself */
#define CTL_COMMAND(words, function, min, max, usage, text)                                        \
    {words, usage, text, "", function, min, max, false},
#define CTL_GROUP(words, usual, text) {words, "", text, usual, NULL, 0, 0, false},
#define CTL_NOTE(words, heading, text) {words, heading, text, "", NULL, 0, 0, true},
#include "ctl_commands.def"
                {0}};

static const struct command *find_command(const char *words)
{
    for (const struct command *each = commands; each->words; each++)
        if (!each->is_note && strcmp(each->words, words) == 0)
            return each;
    return NULL;
}

static const char *joined(const char *first, const char *second)
{
    return ctl_format("%s%s%s", first, *first && *second ? " " : "", second);
}

static const char *last_word(const struct command *command)
{
    const char *space = strrchr(command->words, ' ');
    return space ? space + 1 : command->words;
}

static bool is_child(const struct command *child, const struct command *parent)
{
    return child != parent && !child->is_note &&
           strcmp(child->words, joined(parent->words, last_word(child))) == 0;
}

/* "list|show|retry", or "" for a command without subcommands. */
static const char *children_of(const struct command *parent)
{
    const char *names = "";
    for (const struct command *each = commands; each->words; each++)
        if (is_child(each, parent))
            names = ctl_format("%s%s%s", names, *names ? "|" : "", last_word(each));
    return names;
}

/* ---- help ---- */

/* A group shows the notes of its commands, and a command those of its group that concern it. */
static bool shows_note(const struct command *command, const struct command *note)
{
    if (strcmp(note->words, command->words) == 0)
        return true;
    if (g_str_has_prefix(command->words, ctl_format("%s ", note->words)))
        return strstr(command->usage, note->usage) != NULL;
    return g_str_has_prefix(note->words, ctl_format("%s ", command->words));
}

static void print_entry(FILE *out, const char *heading, const char *text)
{
    (void)fprintf(out, "%s%s\n", *heading ? "  " : "", heading);
    ctl_prose(out, *heading ? 6 : 0, text);
}

static void print_help(FILE *out, const struct command *command)
{
    bool is_group = *children_of(command);
    (void)fprintf(out, "Usage: endorsectl %s\n",
                  joined(command->words, is_group ? "COMMAND ..." : command->usage));
    ctl_prose(out, 0, command->text);
    if (is_group)
        (void)fputs("\n", out);
    for (const struct command *each = commands; each->words; each++) {
        if (is_child(each, command))
            print_entry(out, joined(last_word(each), joined(each->usage, children_of(each))),
                        each->text);
        else if (each->is_note && shows_note(command, each))
            print_entry(out, each->usage, each->text);
    }
}

int ctl_usage(const struct ctl *ctl)
{
    print_help(stderr, find_command(ctl->command));
    return CTL_USAGE;
}

/* ---- options ---- */

enum option_kind { OPTION_UNKNOWN, OPTION_FLAG, OPTION_ONCE, OPTION_REPEATED };

static int name_length(const char *option)
{
    return (int)strspn(option, "-abcdefghijklmnopqrstuvwxyz0123456789");
}

/* `option` points to its dashes in a usage. */
static enum option_kind kind_in_usage(const char *option)
{
    const char *rest = option + name_length(option);
    if (rest[0] != ' ' || !g_ascii_isalnum(rest[1]))
        return OPTION_FLAG;
    rest += 1 + strcspn(rest + 1, " ");
    return g_str_has_prefix(rest, " ...") ? OPTION_REPEATED : OPTION_ONCE;
}

/* Looks up the option `name` in the usage texts that apply to `command`: its own, those of its notes, and those of
 * endorsectl itself (empty `words`), which has the global options such as --json.  If `command` is NULL, all rows
 * apply, and the first that has the option decides. */
static enum option_kind kind_of(const struct command *command, const char *name)
{
    for (const struct command *each = commands; each->words; each++) {
        if (command && *each->words && strcmp(each->words, command->words) != 0)
            continue;
        for (const char *at = each->usage; (at = strstr(at, "--")); at += 2)
            if (name_length(at) == (int)strlen(name) && g_str_has_prefix(at, name))
                return kind_in_usage(at);
    }
    return OPTION_UNKNOWN;
}

char *ctl_value_at(const struct ctl *ctl, const char *name, unsigned index)
{
    for (const struct ctl_given *each = ctl->options; each->name; each++)
        if (strcmp(each->name, name) == 0 && index-- == 0)
            return (char *)(each->value ? each->value : "");
    return NULL;
}

char *ctl_value(const struct ctl *ctl, const char *name)
{
    return ctl_value_at(ctl, name, 0);
}

char *ctl_value_or(const struct ctl *ctl, const char *name, const char *otherwise)
{
    return ctl_flag(ctl, name) ? ctl_value(ctl, name) : (char *)otherwise;
}

bool ctl_flag(const struct ctl *ctl, const char *name)
{
    return ctl_value(ctl, name) != NULL;
}

int ctl_typed(struct wf_typed typed, bool is_sure, struct wf_error *error)
{
    if (typed.verdict == WF_TYPED_PROBLEM)
        return wf_fail(error, WF_INVALID, "%s", typed.sentence);
    if (typed.verdict == WF_TYPED_QUESTION && !is_sure)
        return wf_fail(error, WF_INVALID, "%s %s", typed.sentence, TEXT_CORRECT_OR_YES);
    return 0;
}

/* ---- the command line ---- */

struct parser {
    struct ctl *ctl;
    char **arguments;
    size_t option_count;
    const char *fault; /* the first one; parsing goes on, to learn whose usage to show */
    bool wants_help;
};

static void note_fault(struct parser *parser, const char *text, const char *name)
{
    if (!parser->fault)
        parser->fault = ctl_fill(text, {"name", name});
}

static bool is_help(const char *word)
{
    return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0;
}

/* Takes one option or word. It rechecks the raw arguments, because GOption would read "--yes=no" as
 * "--yes", and the "--dry-run" in "--reason --dry-run" as the reason. */
static gboolean take_argument(const char *name, const char *value, gpointer data, GError **error)
{
    struct parser *parser = data;
    struct ctl *ctl = parser->ctl;
    (void)error;
    /* GOption passes a word that is no option with an empty name (G_OPTION_REMAINING). */
    if (!*name) {
        ctl->words[ctl->word_count++] = (char *)g_intern_string(value);
        return TRUE;
    }
    for (char **word = parser->arguments; *word; word++) {
        if (!value && g_str_has_prefix(*word, name) && (*word)[strlen(name)] == '=')
            note_fault(parser, TEXT_TAKES_NO_VALUE, name);
        if (value && strcmp(*word, value) == 0 && (is_help(value) || kind_of(NULL, value))) {
            note_fault(parser, TEXT_NEEDS_VALUE, name);
            parser->wants_help |= is_help(value);
        }
    }
    ctl->options[parser->option_count++] =
        (struct ctl_given){g_intern_string(name), g_intern_string(value)};
    return TRUE;
}

/* Values are read as file names, which GOption passes on byte for byte in any locale. */
static void declare_option(GOptionGroup *group, const char *name, bool is_flag)
{
    GOptionEntry entries[] = {{.long_name = name,
                               .flags = is_flag ? G_OPTION_FLAG_NO_ARG : G_OPTION_FLAG_FILENAME,
                               .arg = G_OPTION_ARG_CALLBACK,
                               .arg_data = G_GNUC_EXTENSION(gpointer) take_argument},
                              {0}};
    g_option_group_add_entries(group, entries);
}

/* Options may stand before the words that name their command, so this knows the options of all commands. */
static void parse_line(struct parser *parser)
{
    g_autoptr(GOptionContext) context = g_option_context_new(NULL);
    g_autoptr(GHashTable) known = g_hash_table_new(g_str_hash, g_str_equal);
    g_auto(GStrv) unknown = g_strdupv(parser->arguments);
    GOptionGroup *group = g_option_group_new("", "", "", parser, NULL);
    for (const struct command *each = commands; each->words; each++) {
        for (const char *at = each->usage; (at = strstr(at, "--")); at += 2) {
            const char *name = ctl_format("%.*s", name_length(at + 2), at + 2);
            if (g_hash_table_add(known, (gpointer)name))
                declare_option(group, name, kind_in_usage(at) == OPTION_FLAG);
        }
    }
    declare_option(group, G_OPTION_REMAINING, false);
    g_option_context_set_main_group(context, group);
    g_option_context_set_help_enabled(context, FALSE);
    g_option_context_set_ignore_unknown_options(context, TRUE);
    if (!g_option_context_parse_strv(context, &unknown, NULL))
        note_fault(parser, TEXT_NEEDS_VALUE, unknown[g_strv_length(unknown) - 1]);
    for (char **word = unknown + 1; *word; word++) {
        note_fault(parser, TEXT_NO_OPTION, *word);
        parser->wants_help |= is_help(*word);
    }
    parser->wants_help |= ctl_flag(parser->ctl, "--help");
}

/* Removes the leading words that name a command from ctl->words, and returns that command.  A group that is named
 * with no further word stands for its `usual` command, unless help is wanted. */
static const struct command *take_command(struct parser *parser)
{
    struct ctl *ctl = parser->ctl;
    const struct command *named = commands;
    for (; ctl->word_count && *children_of(named); ctl->words++, ctl->word_count--) {
        const struct command *child = find_command(joined(named->words, ctl->words[0]));
        if (strcmp(ctl->words[0], "help") == 0)
            parser->wants_help = true;
        else if (child && child != named)
            named = child;
        else
            break;
    }
    return ctl->word_count || parser->wants_help ? named
                                                 : find_command(joined(named->words, named->usual));
}

static void check_line(struct parser *parser, const struct command *command)
{
    const struct ctl *ctl = parser->ctl;
    if (!command->run && ctl->word_count)
        note_fault(parser, TEXT_EXTRA_WORD, ctl->words[0]);
    for (const struct ctl_given *each = ctl->options; each->name; each++) {
        enum option_kind kind = kind_of(command, each->name);
        if (kind == OPTION_UNKNOWN)
            note_fault(parser, TEXT_NO_OPTION, each->name);
        if (kind == OPTION_ONCE && ctl_value_at(ctl, each->name, 1))
            note_fault(parser, TEXT_ONLY_ONCE, each->name);
    }
    if (ctl->word_count > command->max)
        note_fault(parser, TEXT_EXTRA_WORD, ctl->words[command->max]);
}

static int run(struct ctl *ctl, const struct command *command)
{
    const char *by = ctl_value(ctl, "--by");
    const char *user = by ? by : g_getenv(g_getenv("SUDO_USER") ? "SUDO_USER" : "USER");
    if (by && (!*by || strlen(by) > NAME_LENGTH_MAX))
        return ctl_refuse(CTL_USAGE, TEXT_BAD_NAME);
    ctl->actor = ctl_format("operator/%.*s", NAME_LENGTH_MAX, user ? user : "local");
    ctl->json = ctl_flag(ctl, "--json");
    ctl->state_dir = ctl_value_or(ctl, "--state", g_getenv("ENDORSE_STATE"));
    ctl->state_dir = ctl->state_dir ? ctl->state_dir : ctl_default_state();
    return ctl_run_recorded(ctl, command->run);
}

int ctl_run(struct ctl *ctl, char **arguments)
{
    struct parser parser = {.ctl = ctl, .arguments = arguments};
    g_autofree char **words = ctl->words = g_new0(char *, g_strv_length(arguments));
    g_autofree struct ctl_given *options = ctl->options =
        g_new0(struct ctl_given, g_strv_length(arguments));
    parse_line(&parser);
    const struct command *command = take_command(&parser);
    ctl->command = command->words;
    if (parser.wants_help) {
        print_help(stdout, command);
        return CTL_OK;
    }
    if (ctl_flag(ctl, "--version")) {
        (void)puts("endorsectl " WF_VERSION);
        return CTL_OK;
    }
    /* The first row of `commands` is endorsectl itself, so here the first word named no command. */
    if (command == commands && ctl->word_count)
        return ctl_refuse(CTL_USAGE, ctl_fill(TEXT_NO_COMMAND, {"name", ctl->words[0]}));
    check_line(&parser, command);
    if (parser.fault)
        (void)ctl_refuse(CTL_USAGE, parser.fault);
    /* The usage is shown after a fault, for a group (which has no `run`), and if there are too few words. */
    return parser.fault || !command->run || ctl->word_count < command->min ? ctl_usage(ctl)
                                                                           : run(ctl, command);
}
