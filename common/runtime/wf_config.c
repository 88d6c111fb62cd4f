/* Reads a program's settings and secrets at its start.  The table of settings is common_settings followed by the
 * service's own, and each value is checked against its row.  Later sources override earlier ones: the default, the one
 * flat file that all programs share, ENDORSE_* variables, and flags.  Secrets come separately, from the program's
 * "credential": lines of "name value" in a file or on a descriptor. */
#include "wf_config.h"

#include "wf_conf_file.h"
#include "wf_keyring.h"
#include "wf_log.h"
#include "wf_store.h"

#include <ctype.h>
#include <errno.h>
#include <glib.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WF_SECRETS_MAX = 72 }; /* the courier has a Stripe key for each association */

struct wf_config {
    const struct wf_domain *domain;
    char **values; /* by row of the table: common settings, then the service's */
    struct {
        char name[32];
        char value[WF_KEYRING_TEXT];
    } secrets[WF_SECRETS_MAX];
    unsigned secret_count;
};

enum { INSTANCES_MAX = 16 };

/* ---- instances ---- */

/* The number after "<service>=" in the list: 1 if it is absent, 0 if it is not between 1 and 16. */
static unsigned instances_in(const char *list, const char *service)
{
    size_t length = strlen(service);
    for (const char *at = list; at; at = strchr(at, ',') ? strchr(at, ',') + 1 : NULL) {
        if (strncmp(at, service, length) == 0 && at[length] == '=') {
            long count = strtol(at + length + 1, NULL, 10);
            return count >= 1 && count <= INSTANCES_MAX ? (unsigned)count : 0;
        }
    }
    return 1;
}

static int check_instances(const struct wf_config *config, struct wf_error *error)
{
    const char *list = wf_config_text(config, "instances");
    for (int service = 0; service < WF_SERVICE_COUNT; service++) {
        if (!instances_in(list, wf_service_name((enum wf_service)service)))
            return wf_fail(error, WF_CONFIG, "instances: %s takes a number from 1 to %d",
                           wf_service_name((enum wf_service)service), INSTANCES_MAX);
    }
    if (wf_config_number(config, "instance") >=
        wf_config_instances(config, config->domain->service))
        return wf_fail(error, WF_CONFIG, "instance is %lld, but instances says there are %u of %s",
                       (long long)wf_config_number(config, "instance"),
                       wf_config_instances(config, config->domain->service),
                       config->domain->program);
    return 0;
}

unsigned wf_config_instances(const struct wf_config *config, enum wf_service service)
{
    return instances_in(wf_config_text(config, "instances"), wf_service_name(service));
}

/* ---- secrets ---- */

static FILE *open_credential(const struct wf_config *config, char path[static 400],
                             struct wf_error *error)
{
    int64_t descriptor = wf_config_number(config, "secrets_fd");
    const char *file = wf_config_text(config, "secrets_file");
    FILE *in = NULL;
    if (descriptor >= 0) {
        (void)snprintf(path, 400, "descriptor %lld", (long long)descriptor);
        in = fdopen((int)descriptor, "r");
    } else {
        if (*file)
            (void)snprintf(path, 400, "%s", file);
        else
            (void)snprintf(path, 400, "%s/secrets/%s.secrets", wf_config_text(config, "state_dir"),
                           wf_service_name(config->domain->service));
        in = fopen(path, "re");
    }
    if (!in)
        (void)wf_fail(error, WF_CONFIG, "the credential of %s cannot be read from %s: %s",
                      config->domain->program, path, strerror(errno));
    return in;
}

static int read_secrets(struct wf_config *config, struct wf_error *error)
{
    char path[400];
    char line[WF_KEYRING_TEXT + 64];
    FILE *in = open_credential(config, path, error);
    if (!in)
        return -1;
    int line_number = 0;
    int bad = 0;
    while (!bad && fgets(line, sizeof line, in)) {
        line_number++;
        line[strcspn(line, "\r\n")] = '\0';
        size_t name_length = strcspn(line, " ");
        if (line[0] == '\0' || line[0] == '#')
            continue;
        bad = line[name_length] != ' ' || name_length >= sizeof config->secrets[0].name ||
              strlen(line + name_length + 1) >= sizeof config->secrets[0].value ||
              config->secret_count == WF_SECRETS_MAX;
        if (bad)
            break;
        memcpy(config->secrets[config->secret_count].name, line, name_length);
        memcpy(config->secrets[config->secret_count].value, line + name_length + 1,
               strlen(line + name_length + 1));
        config->secret_count++;
    }
    sodium_memzero(line, sizeof line);
    (void)fclose(in);
    return bad ? wf_fail(error, WF_CONFIG,
                         "%s, line %d: a secret is 'name value', at most %d of them", path,
                         line_number, WF_SECRETS_MAX)
               : 0;
}

const char *wf_config_secret(const struct wf_config *config, const char *name)
{
    /* For a mail password or a Stripe key, the last line counts, because operators append new ones.  For any other
     * secret, the first line counts, because stored data depends on it. */
    bool last_counts = g_str_has_prefix(name, "smtp-") || g_str_has_prefix(name, "imap-") ||
                       g_str_has_prefix(name, "stripe-");
    const char *value = NULL;
    for (unsigned i = 0; i < config->secret_count; i++) {
        if (strcmp(config->secrets[i].name, name) == 0 && (!value || last_counts))
            value = config->secrets[i].value;
    }
    return value;
}

static int learn_rings(const struct wf_config *config, const char *name, const uint8_t *first,
                       struct wf_error *error)
{
    for (enum wf_key_use use = 0; use < WF_KEY_USES; use++) {
        g_autofree char *ring = g_strconcat(name, ".", wf_key_uses[use], NULL);
        const char *text = wf_config_secret(config, ring);
        if (text && !wf_keyring_learn(first, use, text))
            return wf_fail(error, WF_CONFIG, "the credential of %s has a wrong '%s'",
                           config->domain->program, ring);
    }
    return 0;
}

int wf_config_key(const struct wf_config *config, const char *name, uint8_t key[static 32],
                  struct wf_error *error)
{
    const char *text = wf_config_secret(config, name);
    size_t length = 0;
    if (text && strlen(text) == 64 && sodium_hex2bin(key, 32, text, 64, NULL, &length, NULL) == 0 &&
        length == 32)
        return learn_rings(config, name, key, error);
    return wf_fail(error, WF_CONFIG, "the credential of %s %s '%s', 64 hexadecimal digits",
                   config->domain->program, text ? "has a wrong" : "lacks", name);
}

/* ---- settings ---- */

static const struct wf_setting common_settings[] = {
    {"config", WF_SETTING_TEXT, "", 0, 0, "Settings file; the environment and flags override it."},
    {"state_dir", WF_SETTING_TEXT, "var", 0, 0, "Folder of the installation."},
    {"run_dir", WF_SETTING_TEXT, "", 0, 0, "Folder of the sockets; empty: <state_dir>/run."},
    {"redis_socket", WF_SETTING_TEXT, "", 0, 0, "Socket of Redis; empty: <run_dir>/redis.sock."},
    {"instance", WF_SETTING_NUMBER, "0", 0, 15, "Number of this instance of the program."},
    {"instances", WF_SETTING_TEXT, "", 0, 0,
     "How many of each program run, as intake=1,reference=2; those not named run once."},
    {"secrets_fd", WF_SETTING_NUMBER, "-1", -1, 1023,
     "Descriptor with this program's credential; -1: secrets_file."},
    {"secrets_file", WF_SETTING_TEXT, "", 0, 0,
     "File with the credential; empty: <state_dir>/secrets/<program>.secrets."},
    {"sandbox", WF_SETTING_FLAG, "no", 0, 0, "The business clock may be advanced."},
    {"data_format", WF_SETTING_TEXT, WF_DATA_FORMAT, 0, 0,
     "Format of the stored data and the first release that reads it; deploy/run keeps this line."},
    {"restored_ms", WF_SETTING_NUMBER, "0", 0, INT64_MAX,
     "When the data was last restored from a backup; each start sets it."},
    {"own_policy_dir", WF_SETTING_TEXT, "", 0, 0,
     "The part of policy_dir that is not shipped; each start sets it."},
    {"hold_deadlines", WF_SETTING_FLAG, "no", 0, 0,
     "No deadline fires; a restore sets it for its copy."},
    {"group_sockets", WF_SETTING_FLAG, "no", 0, 0,
     "Sockets are open to the group: each program has its own OS user."},
    {"log_level", WF_SETTING_TEXT, "info", 0, 0,
     "Lowest level that is logged: debug, info, warn, error."},
    {"replicas_confirm", WF_SETTING_NUMBER, "0", 0, 1,
     "1: nothing counts until a second machine has it on disk; `endorsectl machines` sets it."},
    {"drain_ms", WF_SETTING_NUMBER, "5000", 0, 600000,
     "Milliseconds to finish current work when stopping."},
    {"ready_fd", WF_SETTING_NUMBER, "-1", -1, 1023,
     "Descriptor that gets a line when the program is ready; NOTIFY_SOCKET is honored too."},
    {"pulse_fd", WF_SETTING_NUMBER, "-1", -1, 1023,
     "Pipe that gets a line each second while the program's loop turns; WATCHDOG_USEC is honored "
     "too."},
    {"check_config", WF_SETTING_FLAG, "no", 0, 0, "Read and check the settings, then stop."},
    {"print_config", WF_SETTING_FLAG, "no", 0, 0,
     "Print every setting with its default, then stop."},
};
enum { CONFIG_ROW = 0 }; /* the row of "config"; loops that start at 1 skip it */
enum { COMMON_COUNT = sizeof common_settings / sizeof *common_settings };

static const char *const names_elsewhere[] = {
#define WF_SETTING_NAME(name) #name,
#include "wf_setting_names.def"
#undef WF_SETTING_NAME
};

/* ---- the table of this program ---- */

static size_t setting_count(const struct wf_config *config)
{
    return COMMON_COUNT + config->domain->setting_count;
}

static const struct wf_setting *setting_at(const struct wf_config *config, size_t index)
{
    return index < COMMON_COUNT ? &common_settings[index]
                                : &config->domain->settings[index - COMMON_COUNT];
}

/* Returns the row of a setting, or setting_count() if there is none. */
static size_t find(const struct wf_config *config, const char *name)
{
    size_t index = 0;
    while (index < setting_count(config) && strcmp(setting_at(config, index)->name, name) != 0)
        index++;
    return index;
}

static bool is_flag_word(const char *text, bool *value)
{
    static const char *const yes[] = {"yes", "true", "on", "1"};
    static const char *const no[] = {"no", "false", "off", "0"};
    for (size_t i = 0; i < 4; i++) {
        if (strcmp(text, yes[i]) == 0 || strcmp(text, no[i]) == 0) {
            *value = strcmp(text, yes[i]) == 0;
            return true;
        }
    }
    return false;
}

/* Checks a value and keeps a copy. */
static int store_value(struct wf_config *config, size_t index, const char *text,
                       struct wf_error *error)
{
    const struct wf_setting *setting = setting_at(config, index);
    char *end = NULL;
    bool flag = false;
    long long number = 0;
    switch (setting->type) {
    case WF_SETTING_TEXT:
        break;
    case WF_SETTING_FLAG:
        if (!is_flag_word(text, &flag))
            return wf_fail(error, WF_CONFIG, "%s takes yes or no, not '%.40s'", setting->name,
                           text);
        break;
    case WF_SETTING_NUMBER:
        number = strtoll(text, &end, 10);
        if (end == text || *end || number < setting->min || number > setting->max)
            return wf_fail(error, WF_CONFIG, "%s takes a number from %lld to %lld, not '%.40s'",
                           setting->name, (long long)setting->min, (long long)setting->max, text);
        break;
    }
    g_free(config->values[index]);
    config->values[index] = g_strdup(text);
    return 0;
}

/* `origin` says where the value came from: "ENDORSE_PORT", "--port". */
static int set_from(struct wf_config *config, size_t index, const char *text, const char *origin,
                    struct wf_error *error)
{
    struct wf_error reason = {0};
    if (store_value(config, index, text, &reason) == 0)
        return 0;
    return wf_fail(error, WF_CONFIG, "%s: %s", origin, reason.text);
}

/* ---- the file ---- */

static int judge_line(cfg_t *cfg, cfg_opt_t *option)
{
    const char *text = cfg_opt_getnstr(option, cfg_opt_size(option) - 1);
    struct wf_config *config = wf_conf_context();
    struct wf_error error = {0};
    size_t index = find(config, option->name);
    if (index == setting_count(config))
        return 0; /* another program's */
    if (store_value(config, index, text ? text : "", &error) == 0)
        return 0;
    cfg_error(cfg, "%s", error.text);
    return -1;
}

/* One text option for each name that any program knows. */
static cfg_opt_t *make_options(const struct wf_config *config)
{
    size_t elsewhere = sizeof names_elsewhere / sizeof *names_elsewhere;
    cfg_opt_t *options = g_new0(cfg_opt_t, setting_count(config) + elsewhere + 1);
    size_t count = 0;
    for (size_t i = 1; i < setting_count(config); i++) /* not `config` itself */
        options[count++] = (cfg_opt_t)CFG_STR(setting_at(config, i)->name, NULL, CFGF_NODEFAULT);
    for (size_t i = 0; i < elsewhere; i++) {
        if (find(config, names_elsewhere[i]) == setting_count(config))
            options[count++] = (cfg_opt_t)CFG_STR(names_elsewhere[i], NULL, CFGF_NODEFAULT);
    }
    for (size_t i = 0; i < count; i++)
        options[i].validcb = judge_line;
    options[count] = (cfg_opt_t)CFG_END();
    return options;
}

static int read_file(struct wf_config *config, const char *path, struct wf_error *error)
{
    g_autofree cfg_opt_t *options = make_options(config);
    struct wf_conf_kind kind = {.options = options};
    cfg_t *cfg = NULL;
    int result = wf_conf_file_read(path, path, &kind, config, &cfg, error);
    if (cfg)
        (void)cfg_free(cfg);
    return result;
}

static void take_anything(cfg_t *file)
{
    file->flags |= CFGF_KEYSTRVAL;
    for (cfg_opt_t *option = file->opts; option->name; option++)
        option->validcb = NULL;
}

/* What --print-file says, so that scripts need no parser: each name that the file sets and its value, both ended by NUL.
 * It judges neither, because a script also reads the file of another release. */
static int print_file(const struct wf_domain *domain, const char *path, struct wf_error *error)
{
    g_autofree cfg_opt_t *options = make_options(&(struct wf_config){.domain = domain});
    struct wf_conf_kind kind = {.options = options, .prepare = take_anything};
    cfg_t *file = NULL;
    if (wf_conf_file_read(path, path, &kind, NULL, &file, error))
        return -1;
    for (cfg_opt_t *option = file->opts; option->name; option++) {
        if (cfg_opt_getstr(option) && strcmp(option->name, WF_CONF_END_KEY) != 0)
            (void)printf("%s%c%s%c", option->name, '\0', cfg_opt_getstr(option), '\0');
    }
    (void)cfg_free(file);
    exit(0);
}

/* ---- the environment and flags ---- */

/* "smtp_url" -> "ENDORSE_SMTP_URL" */
static const char *from_environment(const char *name, char variable[static 80])
{
    (void)snprintf(variable, 80, "ENDORSE_%s", name);
    for (char *c = variable; *c; c++)
        *c = (char)toupper((unsigned char)*c);
    return getenv(variable);
}

/* The row that "--smtp-url" or "--smtp-url=x" names; setting_count if none. */
static size_t find_flag(const struct wf_config *config, const char *argument, const char **value)
{
    char name[80];
    if (strncmp(argument, "--", 2) != 0)
        return setting_count(config);
    size_t length = strcspn(argument + 2, "=");
    if (length >= sizeof name)
        return setting_count(config);
    (void)g_strlcpy(name, argument + 2, length + 1);
    (void)g_strdelimit(name, "-", '_');
    *value = argument[2 + length] == '=' ? argument + 3 + length : NULL;
    return find(config, name);
}

/* Applies the command line, in one of two passes.  With `only_config` it takes just --config, which is needed before
 * the file is read.  Without, it takes all other flags. */
static int read_flags(struct wf_config *config, int argc, char **argv, bool only_config,
                      struct wf_error *error)
{
    for (int i = 1; i < argc; i++) {
        const char *value = NULL;
        size_t index = find_flag(config, argv[i], &value);
        if (index == setting_count(config))
            return wf_fail(error, WF_CONFIG, "there is no flag '%.60s'; see --help", argv[i]);
        bool is_yes_no = setting_at(config, index)->type == WF_SETTING_FLAG;
        bool takes_next_argument =
            !value && i + 1 < argc && (!is_yes_no || strncmp(argv[i + 1], "--", 2) != 0);
        const char *written = argv[i];
        if (takes_next_argument)
            value = argv[++i];
        if (!value && !is_yes_no)
            return wf_fail(error, WF_CONFIG, "%s needs a value; see --help", argv[i]);
        if (only_config == (index == CONFIG_ROW) &&
            set_from(config, index, value ? value : "yes", written, error) < 0)
            return -1;
    }
    return 0;
}

/* ---- printing ---- */

static void print_help(const struct wf_config *config)
{
    (void)printf("%s - %s\n\nUsage: %s [--name value ...]\n", config->domain->program,
                 config->domain->summary, config->domain->program);
    for (size_t i = 0; i < setting_count(config); i++) {
        const struct wf_setting *setting = setting_at(config, i);
        char flag[80];
        (void)snprintf(flag, sizeof flag, "--%s", setting->name);
        (void)g_strdelimit(flag, "_", '-');
        (void)printf("  %-24s %s%s%s%s\n", flag, setting->sentence,
                     setting->fallback && *setting->fallback ? "  [" : "",
                     setting->fallback ? setting->fallback : "",
                     setting->fallback && *setting->fallback ? "]" : "");
    }
}

/* What --print-config says: a settings file in which every line is a comment.  deploy/run joins those of all
 * programs; the line that begins with "# ----" divides the common part from the program's own. */
static void print_config(const struct wf_config *config)
{
    (void)puts("# ---- every program");
    for (size_t i = 1; i < setting_count(config); i++) {
        const struct wf_setting *setting = setting_at(config, i);
        if (i == COMMON_COUNT)
            (void)printf("\n# ---- %s\n", config->domain->program);
        (void)printf("# %s\n# %s = \"%s\"\n", setting->sentence, setting->name,
                     setting->fallback ? setting->fallback : "");
    }
}

/* ---- reading ---- */

static int check_given(const struct wf_config *config, struct wf_error *error)
{
    for (size_t i = 0; i < setting_count(config); i++) {
        if (!config->values[i])
            return wf_fail(error, WF_CONFIG, "%s must be set: %s", setting_at(config, i)->name,
                           setting_at(config, i)->sentence);
    }
    return 0;
}

/* Empty paths get their defaults under the parent folder. */
static void fill_paths(struct wf_config *config)
{
    static const struct {
        const char *name, *base, *end;
    } paths[] = {{"run_dir", "state_dir", "/run"}, {"redis_socket", "run_dir", "/redis.sock"}};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
        size_t index = find(config, paths[i].name);
        WF_ASSERT(config->values[index]);
        if (config->values[index][0])
            continue;
        g_free(config->values[index]);
        config->values[index] =
            g_strconcat(wf_config_text(config, paths[i].base), paths[i].end, NULL);
    }
}

static int read_all(struct wf_config *config, int argc, char **argv, struct wf_error *error)
{
    for (size_t i = 0; i < setting_count(config); i++) {
        const char *fallback = setting_at(config, i)->fallback;
        if (fallback && set_from(config, i, fallback, "default", error) < 0)
            return -1;
    }
    char variable[80];
    const char *path = from_environment("config", variable);
    if ((path && set_from(config, CONFIG_ROW, path, variable, error) < 0) ||
        read_flags(config, argc, argv, true, error) < 0)
        return -1;
    if (config->values[CONFIG_ROW] && config->values[CONFIG_ROW][0] &&
        read_file(config, config->values[CONFIG_ROW], error) < 0)
        return -1;
    for (size_t i = 1; i < setting_count(config); i++) {
        const char *value = from_environment(setting_at(config, i)->name, variable);
        if (value && set_from(config, i, value, variable, error) < 0)
            return -1;
    }
    if (read_flags(config, argc, argv, false, error) < 0 || check_given(config, error) < 0)
        return -1;
    fill_paths(config);
    /* Only --print-config does without the credential.  --check-config needs it, as every start does. */
    if (wf_config_flag(config, "print_config"))
        return check_instances(config, error);
    return check_instances(config, error) < 0 ? -1 : read_secrets(config, error);
}

int wf_config_read(struct wf_config **result, const struct wf_domain *domain, int argc, char **argv,
                   struct wf_error *error)
{
    if (argc == 3 && strcmp(argv[1], "--print-file") == 0)
        return print_file(domain, argv[2], error);
    struct wf_config *config = g_new0(struct wf_config, 1);
    config->domain = domain;
    config->values = g_new0(char *, setting_count(config));
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0)
            print_help(config);
        else if (strcmp(argv[i], "--version") == 0)
            (void)printf("%s %s\n", domain->program, WF_VERSION);
        else
            continue;
        exit(0);
    }
    if (read_all(config, argc, argv, error) < 0) {
        wf_config_destroy(&config);
        return -1;
    }
    if (wf_config_flag(config, "print_config")) {
        print_config(config);
        exit(0);
    }
    *result = config;
    return 0;
}

const char *wf_config_text(const struct wf_config *config, const char *name)
{
    size_t index = find(config, name);
    WF_ASSERT(index < setting_count(config));
    return config->values[index];
}

int64_t wf_config_number(const struct wf_config *config, const char *name)
{
    return strtoll(wf_config_text(config, name), NULL, 10);
}

bool wf_config_flag(const struct wf_config *config, const char *name)
{
    bool value = false;
    (void)is_flag_word(wf_config_text(config, name), &value);
    return value;
}

void wf_config_destroy(struct wf_config **result)
{
    struct wf_config *config = *result;
    if (!config)
        return;
    *result = NULL;
    for (size_t i = 0; i < setting_count(config); i++)
        g_free(config->values[i]);
    g_free(config->values);
    sodium_memzero(config->secrets, sizeof config->secrets);
    g_free(config);
}
