/* links: wf_intake wf_intake_core wf_people wf_runtime wf_base wf_port */
/* The conflict tokens of employers (redaction SPEC 13).  The employers are invented. */
#include "check_main.h"
#include "conflict_tokens.h"

#include "endorse/v1/exam.pb-c.h"

#include <sodium.h>
#include <string.h>

static const uint8_t key[32] = {7};

static void assert_token(const struct paper_token *token, const char *expected)
{
    char hex[2 * PAPER_TOKEN + 1];
    ck_assert_int_eq(token->kind, ENDORSE__V1__TOKEN_KIND__TOKEN_EMPLOYER);
    ck_assert_str_eq(sodium_bin2hex(hex, sizeof hex, token->bytes, PAPER_TOKEN), expected);
}

/* Stored papers and readers hold these tokens.  The values come from Python's hmac. */
START_TEST(the_token_of_a_whole_name_never_changes)
{
    static const char *const rows[][2] = {
        {"Bright Harbor Children and Families, Inc.", "56f52b4c27784910fce2791643ca23cd"},
        {"Bright Harbor Children & Families", "a5b8bb4679f4a68fb721ea05d707324b"},
        {"The Bright-Harbor Co.", "d97b9fff00e153908c70c92bb4df4c3c"},
        {"Family Services", "feb97706058e53aae41fe8295c837d11"},
        {"Clínica St. Odile's, Gloucester", "edda23d1485bbbe42286543b9585f2aa"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        struct conflict_set set = {.key = key};
        conflict_of_employer(&set, rows[i][0]);
        ck_assert_int_eq(set.count, 1);
        assert_token(&set.tokens[0], rows[i][1]);
    }
}
END_TEST

TEST_MAIN("employers", .is_unforked = true);
