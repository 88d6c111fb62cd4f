/* Decides whom an SMTP refusal blames: us as the sender, the recipient's address, this one letter, or no one, so that
 * it is worth trying later.  WF_MAIL_BLAME_EITHER means that the reply does not tell.
 *
 * wf_mail_reply_line reads a reply line by line, and keeps its codes and what its words suggest, by the tables in the
 * .def files.  The codes normally decide.  A "hint" from the words settles an unclear code, and a "doubt" is a phrase
 * that can overrule blaming the address.  A refusal is "wide" if its cause affects many letters, and "narrow" if it
 * affects only one recipient or message. */
#include "wf_mail_judge.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static const struct code_row {
    const char *reply, *enhanced, *why;
    enum wf_mail_blame blame;
} codes[] = {
#define WF_MAIL_CODE(reply, enhanced, blame, why, source)                                          \
    {reply, enhanced, why, WF_MAIL_BLAME_##blame},
#define WF_MAIL_WORDS(words, blame, source)
#include "wf_mail_codes.def"
#undef WF_MAIL_CODE
#undef WF_MAIL_WORDS
};

static const struct word_row {
    const char *words;
    enum wf_mail_blame blame;
} hints[] = {
#define WF_MAIL_CODE(reply, enhanced, blame, why, source)
#define WF_MAIL_WORDS(words, blame, source) {words, WF_MAIL_BLAME_##blame},
#include "wf_mail_codes.def"
#undef WF_MAIL_CODE
#undef WF_MAIL_WORDS
};

static const struct word_row doubts[] = {
#define WF_MAIL_DOUBT(words, blame, source) {words, WF_MAIL_BLAME_##blame},
#include "wf_mail_doubts.def"
#undef WF_MAIL_DOUBT
};

/* Whether a code matches a pattern, in which '*' stands for any digits, and a final '*' for all the rest. */
static bool fits(const char *pattern, const char *code)
{
    for (; *pattern; pattern++) {
        if (*pattern == '*' && !pattern[1])
            return true;
        if (*pattern == '*')
            code += strspn(code, "0123456789");
        else if (*pattern != *code++)
            return false;
    }
    return !*code;
}

/* The last row fits any reply. */
static const struct code_row *row_of(const struct wf_mail_reply *reply)
{
    const struct code_row *row = codes, *last = codes + sizeof codes / sizeof codes[0] - 1;
    char code[12];
    (void)snprintf(code, sizeof code, "%d", reply->code);
    while (row < last && !(fits(row->reply, code) && fits(row->enhanced, reply->enhanced)))
        row++;
    return row;
}

const char *wf_mail_why(const struct wf_mail_reply *reply)
{
    return row_of(reply)->why;
}

/* Whether the code leaves room for an unknown user, and no words speak against that. Servers give these codes for
 * one too: 5.2.0 ("other mailbox status"), 5.7.1 ("not authorized"), and Yahoo's bare 552. */
static bool is_vague(const struct wf_mail_reply *reply)
{
    return !reply->is_wide && !reply->doubt &&
           (strcmp(reply->enhanced, "5.2.0") == 0 || strcmp(reply->enhanced, "5.7.1") == 0 ||
            (reply->code == 552 && !reply->enhanced[0]));
}

/* A full mailbox is the recipient's, unless the words say that it is ours. */
static bool is_our_mailbox_full(const struct wf_mail_reply *reply)
{
    return reply->code == 554 && strcmp(reply->enhanced, "5.2.2") == 0 &&
           reply->hint == WF_MAIL_BLAME_US;
}

/* Takes the blame from the codes. The hint from the words replaces it in four cases: the words say to try later, the
 * codes do not tell, our own mailbox is full, or a vague code comes with words about the address. Last, a doubt
 * overrules ADDRESS and EITHER. reply->doubt is its index in `doubts` plus 1, or 0 for none. */
enum wf_mail_blame wf_mail_blame(const struct wf_mail_reply *reply)
{
    enum wf_mail_blame blame = row_of(reply)->blame;
    if (reply->hint == WF_MAIL_BLAME_LATER || blame == WF_MAIL_BLAME_EITHER ||
        is_our_mailbox_full(reply) || (reply->hint == WF_MAIL_BLAME_ADDRESS && is_vague(reply)))
        blame = reply->hint;
    bool yields_to_doubt = blame == WF_MAIL_BLAME_ADDRESS || blame == WF_MAIL_BLAME_EITHER;
    return yields_to_doubt && reply->doubt ? doubts[reply->doubt - 1].blame : blame;
}

bool wf_mail_may_be_narrow(const struct wf_mail_reply *reply)
{
    static const struct {
        const char *reply, *enhanced;
        bool may;
    } scopes[] = {
#define WF_MAIL_SCOPE(reply, enhanced, may) {reply, enhanced, may},
#define WF_MAIL_WIDE(words)
#include "wf_mail_scope.def"
#undef WF_MAIL_SCOPE
#undef WF_MAIL_WIDE
    };
    enum wf_mail_blame blame = wf_mail_blame(reply);
    char code[12];
    if (reply->is_wide || reply->limit != WF_MAIL_LIMIT_NONE)
        return false;
    if (blame != WF_MAIL_BLAME_US)
        return blame == WF_MAIL_BLAME_EITHER;
    (void)snprintf(code, sizeof code, "%d", reply->code);
    for (size_t i = 0; i < sizeof scopes / sizeof scopes[0]; i++) {
        if (fits(scopes[i].reply, code) && fits(scopes[i].enhanced, reply->enhanced))
            return scopes[i].may;
    }
    return false;
}

static bool has_wide_words(const char *text)
{
    static const char *const wide[] = {
#define WF_MAIL_SCOPE(reply, enhanced, may)
#define WF_MAIL_WIDE(words) words,
#include "wf_mail_scope.def"
#undef WF_MAIL_SCOPE
#undef WF_MAIL_WIDE
    };
    for (size_t i = 0; i < sizeof wide / sizeof wide[0]; i++) {
        if (strcasestr(text, wide[i]))
            return true;
    }
    return false;
}

/* Overwrites each word that contains an '@' with spaces. Servers echo addresses, and the "relay" in
 * "relay@mail.example" must not match. */
static void blank_addresses(char *text)
{
    for (char *at = strchr(text, '@'); at; at = strchr(at, '@')) {
        while (at > text && at[-1] != ' ')
            at--;
        while (*at && *at != ' ')
            *at++ = ' ';
    }
}

static enum wf_mail_limit limit_of(const char *text)
{
    static const struct {
        const char *words;
        enum wf_mail_limit limit;
    } limits[] = {
#define WF_MAIL_LIMIT(words, limit, source) {words, WF_MAIL_LIMIT_##limit},
#include "wf_mail_limits.def"
#undef WF_MAIL_LIMIT
    };
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        if (strcasestr(text, limits[i].words))
            return limits[i].limit;
    }
    return WF_MAIL_LIMIT_NONE;
}

static enum wf_mail_blame hint_of(const char *text)
{
    for (size_t i = 0; i < sizeof hints / sizeof hints[0]; i++) {
        if (strcasestr(text, hints[i].words))
            return hints[i].blame;
    }
    return WF_MAIL_BLAME_EITHER;
}

/* Whether `words` occurs in the text with no letter just before it. Servers echo domains, and the "temporar" in
 * "contemporary.example" must not match. */
static bool begins_a_word(const char *text, const char *words)
{
    for (const char *at = strcasestr(text, words); at; at = strcasestr(at + 1, words)) {
        if (at == text || !isalpha((unsigned char)at[-1]))
            return true;
    }
    return false;
}

/* Finds the row of wf_mail_doubts.def whose words are in the text. Across all lines of a reply, the
 * earliest row wins. */
static void take_doubt(const char *text, struct wf_mail_reply *reply)
{
    size_t count = reply->doubt ? reply->doubt - 1 : sizeof doubts / sizeof doubts[0];
    for (unsigned i = 0; i < count; i++) {
        if (begins_a_word(text, doubts[i].words)) {
            reply->doubt = i + 1;
            return;
        }
    }
}

/* Copies the enhanced code "class.subject.detail" from the start of a text such as "5.1.1 no such person". The class
 * must be the first digit of reply->code, and the other two parts have one to three digits. */
static void take_enhanced(const char *text, struct wf_mail_reply *reply)
{
    static const char digits[] = "0123456789";
    size_t subject = strspn(text + 2 * (text[0] != '\0' && text[1] == '.'), digits);
    if (text[0] != reply->code / 100 + '0' || text[1] != '.' || !subject || subject > 3 ||
        text[2 + subject] != '.')
        return;
    size_t detail = strspn(text + 3 + subject, digits);
    if (!detail || detail > 3)
        return;
    memcpy(reply->enhanced, text, 3 + subject + detail);
    reply->enhanced[3 + subject + detail] = '\0';
}

/* Adds the words of a line that has a code.  Each line of a reply repeats the codes, which are kept only once. */
static void append_text(const char *line, struct wf_mail_reply *reply)
{
    const char *words = line + 4;
    size_t used = strlen(reply->text), room = sizeof reply->text - used;
    if (used && reply->enhanced[0] && strncmp(words, reply->enhanced, strlen(reply->enhanced)) == 0)
        words += strlen(reply->enhanced);
    words += strspn(words, " ");
    (void)snprintf(reply->text + used, room, "%.*s %.*s", used ? 0 : 3, line,
                   (int)strcspn(words, "\r\n"), words);
}

void wf_mail_reply_line(struct wf_mail_reply *reply, const char *line, size_t length)
{
    char text[512];
    if (length >= sizeof text)
        length = sizeof text - 1;
    memcpy(text, line, length);
    text[length] = '\0';
    if (reply->is_whole)
        *reply = (struct wf_mail_reply){0};
    bool has_code = length >= 3 && isdigit((unsigned char)text[0]) &&
                    isdigit((unsigned char)text[1]) && isdigit((unsigned char)text[2]);
    reply->code =
        has_code ? (text[0] - '0') * 100 + (text[1] - '0') * 10 + (text[2] - '0') : reply->code;
    reply->is_whole = !has_code || text[3] != '-';
    /* If the lines of a reply disagree, the last one counts, so that a "try later" never marks an
     * address as dead. */
    if (reply->enhanced[0] != reply->code / 100 + '0')
        reply->enhanced[0] = '\0';
    if (!has_code || length <= 4)
        return;
    take_enhanced(text + 4, reply);
    append_text(text, reply);
    blank_addresses(text + 4);
    take_doubt(text + 4, reply);
    reply->is_wide |= has_wide_words(text + 4);
    if (reply->limit == WF_MAIL_LIMIT_NONE)
        reply->limit = limit_of(text + 4);
    if (reply->hint == WF_MAIL_BLAME_EITHER)
        reply->hint = hint_of(text + 4);
}

struct wf_mail_answer wf_mail_judge(enum wf_mail_stage stage, const struct wf_mail_reply *reply)
{
    static const enum wf_mail_result results[] = {[WF_MAIL_BLAME_EITHER] = WF_MAIL_REFUSED_US,
                                                  [WF_MAIL_BLAME_US] = WF_MAIL_REFUSED_US,
                                                  [WF_MAIL_BLAME_ADDRESS] = WF_MAIL_REJECTED,
                                                  [WF_MAIL_BLAME_LETTER] = WF_MAIL_REJECTED,
                                                  [WF_MAIL_BLAME_LATER] = WF_MAIL_FAILED};
    enum wf_mail_blame blame = wf_mail_blame(reply);
    /* No recipient was named yet, so the refusal is about us or the announced size. */
    if (stage == WF_MAIL_BEFORE_RECIPIENT && blame != WF_MAIL_BLAME_LETTER)
        blame = WF_MAIL_BLAME_US;
    if (blame == WF_MAIL_BLAME_EITHER && reply->is_wide)
        blame = WF_MAIL_BLAME_US;
    struct wf_mail_answer answer = {.result = results[blame],
                                    .is_unsure = blame == WF_MAIL_BLAME_EITHER,
                                    .is_unfit = blame == WF_MAIL_BLAME_LETTER};
    answer.may_be_narrow = stage == WF_MAIL_RECIPIENT_NAMED && wf_mail_may_be_narrow(reply);
    if (blame == WF_MAIL_BLAME_US)
        answer.limit = reply->limit;
    (void)snprintf(answer.detail, sizeof answer.detail, "%d%s%s", reply->code,
                   reply->enhanced[0] ? " " : "", reply->enhanced);
    memcpy(answer.text, reply->text, sizeof answer.text);
    return answer;
}
