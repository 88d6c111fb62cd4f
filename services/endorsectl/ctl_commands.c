/* Finds the command that the arguments name, and prints the help. */
#include "ctl_record.h"

#include <stdio.h>
#include <string.h>

#include "help_texts.def"

static const struct command {
    const char *words;
    int (*run)(struct ctl *ctl, int argc, char **argv);
    const char *arguments, *text;
    bool is_note;
} commands[] = {{"", NULL, "", "", false}, /* endorsectl itself */
#define CTL_COMMAND(words, function, arguments, text) {words, function, arguments, text, false},
#define CTL_FORM(words, arguments, text) {words, NULL, arguments, text, false},
#define CTL_NOTE(words, option, text) {words, NULL, option, text, true},
#include "ctl_commands.def"
                {0}};

static const struct command *find(const char *words)
{
    for (const struct command *each = commands; each->words; each++)
        if (strcmp(each->words, words) == 0)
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

static void print_entry(FILE *out, const char *heading, const char *text)
{
    (void)fprintf(out, "%s%s\n", *heading ? "  " : "", heading);
    ctl_prose(out, *heading ? 6 : 0, text);
}

static void print_help(FILE *out, const struct command *command)
{
    bool is_group = *children_of(command);
    const char *family = ctl_format("%.*s", (int)strcspn(command->words, " "), command->words);
    (void)fprintf(out, "Usage: endorsectl %s\n",
                  joined(command->words, is_group ? "COMMAND ..." : command->arguments));
    ctl_prose(out, 0, command->text);
    if (is_group)
        (void)fputs("\n", out);
    for (const struct command *each = commands; each->words; each++) {
        if (is_child(each, command))
            print_entry(out, joined(last_word(each), joined(each->arguments, children_of(each))),
                        each->text);
        else if (each->is_note && strcmp(each->words, family) == 0)
            print_entry(out, each->arguments, each->text);
    }
}

int ctl_usage(const struct ctl *ctl)
{
    print_help(stderr, find(ctl->command));
    return CTL_USAGE;
}

int ctl_run(struct ctl *ctl, int argc, char **argv)
{
    const struct command *named = commands, *runner = commands;
    bool wants_help = ctl_option(&argc, argv, "--help", false) != NULL;
    int taken = 0;
    for (int i = 0; i < argc && *children_of(named); i++) {
        const struct command *child = find(joined(named->words, argv[i]));
        if (strcmp(argv[i], "help") == 0) {
            wants_help = true;
            continue;
        }
        if (!child)
            break;
        named = child;
        if (child->run) {
            runner = child;
            taken = i + 1;
        }
    }
    ctl->command = named->words;
    if (wants_help) {
        print_help(stdout, named);
        return CTL_OK;
    }
    if (runner->run)
        return ctl_run_recorded(ctl, runner->run, argc - taken, argv + taken);
    return argc && named == commands
               ? ctl_refuse(CTL_USAGE, ctl_fill(TEXT_NO_COMMAND, {"name", argv[0]}))
               : ctl_usage(ctl);
}
