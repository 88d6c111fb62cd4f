#include "gateway_labels.h"

#include "wf_say.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gateway_texts.def"
#include "rate_texts.def"

/* By the number of the proto enum AgeLine. */
static const char *const lines[GATEWAY_LINE_COUNT] = {"", "IMH", "ECMH"};

/* By the number of the proto enum RaterRole. */
static const char *const roles[] = {"",
                                    TEXT_ROLE_SUPERVISOR,
                                    TEXT_ROLE_PROVIDER,
                                    TEXT_ROLE_TEACHER,
                                    TEXT_ROLE_COLLEAGUE,
                                    TEXT_ROLE_SUPERVISEE,
                                    TEXT_ROLE_PARENT,
                                    TEXT_ROLE_OTHER};

static int in_range(int number, int count)
{
    return number > 0 && number < count ? number : 0;
}

const char *gateway_abbreviation(const struct wf_edition *edition, int category, int line)
{
    bool is_own =
        strcmp(wf_category_title(edition, category, line), wf_category_name(category, line)) != 0;
    return is_own ? "" : wf_category_short(category, line);
}

int gateway_category_find(const char *text)
{
    for (int i = 1; i < GATEWAY_CATEGORY_COUNT; i++) {
        if (strcasecmp(text, wf_category_code(i)) == 0 ||
            strcasecmp(text, wf_category_short(i, 1)) == 0 ||
            strcasecmp(text, wf_category_short(i, 2)) == 0)
            return i;
    }
    return 0;
}

const char *gateway_line_code(int line)
{
    return lines[in_range(line, GATEWAY_LINE_COUNT)];
}

int gateway_line_find(const char *text)
{
    for (int i = 1; i < GATEWAY_LINE_COUNT; i++) {
        if (strcasecmp(text, lines[i]) == 0)
            return i;
    }
    return 0;
}

const char *gateway_role_label(int role)
{
    return roles[in_range(role, (int)(sizeof roles / sizeof roles[0]))];
}
