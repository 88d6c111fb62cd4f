/* links: wf_intake wf_intake_core wf_people wf_runtime wf_base wf_port */
/* The conflict tokens of employers (redaction SPEC 13).  The employers are invented. */
#include "check_main.h"
#include "conflict_tokens.h"

#include "endorse/v1/exam.pb-c.h"

#include <sodium.h>
#include <string.h>

static const uint8_t key[32] = {7};

static void assert_token(const struct intake_paper_token *token, const char *expected)
{
    char hex[2 * INTAKE_PAPER_TOKEN + 1];
    ck_assert_int_eq(token->kind, ENDORSE__V1__TOKEN_KIND__TOKEN_EMPLOYER);
    ck_assert_str_eq(sodium_bin2hex(hex, sizeof hex, token->bytes, INTAKE_PAPER_TOKEN), expected);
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

static struct conflict_set set_of(const char *employer, const char *town)
{
    struct conflict_set set = {.key = key};
    conflict_of_employer(&set, employer);
    conflict_drop_town(&set, town);
    conflict_add_short_names(&set, INTAKE_PAPER_TOKENS);
    ck_assert_int_le(set.count, 2);
    return set;
}

static bool meets(struct conflict_set one, struct conflict_set other)
{
    for (int32_t i = 0; i < one.count; i++) {
        for (int32_t k = 0; k < other.count; k++) {
            if (memcmp(&one.tokens[i], &other.tokens[k], sizeof one.tokens[i]) == 0)
                return true;
        }
    }
    return false;
}

enum { SPELLINGS = 8 };
/* Each row is one employer. */
static const char *const employers[][SPELLINGS] = {
    {"Bright Harbor Children and Families, Inc.", "Bright Harbor Children & Families",
     "Bright Harbor", "Bright Harbor Children and Families, Gloucester",
     "bright harbor (Gloucester)", "The Bright-Harbor Children + Families of Gloucester",
     "BRIGHT HARBOR GLOUCESTER"},
    {"Bright Beginnings Preschool", "Bright Beginnings"},
    {"Bright Family Services", "Bright Family Services of Gloucester"},
    {"Little Quills Child Care", "Little Quills, Mockford"},
    {"Little Specimens Child Care", "Little Specimens LLC - Mockford"},
    {"Mockford Family Services", "Mockford Family Services, Inc., Mockford, MA"},
    {"Mockford Family Clinic"},
    {"Mockford Pediatrics", "Mockford Pediatrics in Sampletown", "Mockford Pediatrics, P.C."},
    {"Mockford Public Schools", "Mockford Public Schools / Sampletown"},
    {"Mockford Public Library"},
    {"Mockford Department of Public Health", "Mockford Dept. of Public Health"},
    {"Mockford Department of Children and Families", "Mockford Department of Children & Families"},
    {"Larkmoor Visitors", "Larkmoor Visitors of Finchley", "Larkmoor Visitors New Mockford"},
    {"Larkmoor Clinic", "Larkmoor Clinic of Finchley"},
    {"Mockford School District", "Mockford School District 12"},
    {"Mockford School of Music"},
    {"Mockford Center for Families"},
    {"Mockford Center for the Arts"},
    {"Mockford Child and Family Guidance Center", "Mockford Child & Family"},
    {"Mockford Children's Hospital", "Mockford Children\u2019s", "Mockford Childrens, Sampletown"},
    {"Mockford Hospital", "Mockford Hospital Sampletown"},
    {"Mockford County Health Department", "Mockford County Health Dept."},
    {"Mockford County Head Start", "Mockford County Head Start \u2013 Sampletown"},
    {"New Mockford Pediatrics", "New Mockford Pediatrics (Sampletown)"},
    {"New Mockford Community Health Center", "New Mockford Community Health"},
    {"New Lanterns Family Center", "New Lanterns"},
    {"Family Services of Mockford", "Family Services, Mockford, MA", "Family Services in Mockford"},
    {"Family Services of Sampletown"},
    {"Family Services"},
    {"Child Guidance Clinic of Mockford"},
    {"Child Guidance Clinic of Sampletown"},
    {"Early Head Start, Mockford"},
    {"Early Head Start, Sampletown"},
    {"University of Mockford", "The University of Mockford Medical School"},
    {"University of Sampletown"},
    {"St. Odile's Hospital", "Saint Odile's", "St Odile's Hospital, Mockford"},
    {"St. Ansgar's Hospital, Mockford"},
    {"Quill and Vantrell Counseling", "Quill & Vantrell"},
    {"O'Quill Counseling"},
    {"O'Quill Pediatrics"},
    {"Tenfold", "Tenfold, Inc., Mockford", "Tenfold at Mockford"},
    {"Centro Ni\u00f1os y Familias Girasol", "Centro Ninos & Familias Girasol, Mockford"},
    {"Centro Ni\u00f1os y Familias Arco\u00edris"},
};

START_TEST(each_spelling_meets_those_of_its_employer_and_no_others)
{
    size_t count = G_N_ELEMENTS(employers) * SPELLINGS;
    for (size_t i = 0; i < count; i++) {
        const char *one = employers[i / SPELLINGS][i % SPELLINGS];
        for (size_t k = 0; one && k < i; k++) {
            const char *other = employers[k / SPELLINGS][k % SPELLINGS];
            bool is_same = i / SPELLINGS == k / SPELLINGS;
            ck_assert_msg(!other || meets(set_of(one, ""), set_of(other, "")) == is_same,
                          "\"%s\" must %smeet \"%s\"", one, is_same ? "" : "not ", other);
        }
    }
}
END_TEST

START_TEST(common_words_alone_add_no_token)
{
    static const char *const names[] = {"Family Services",
                                        "Children's Services, Inc.",
                                        "Child & Family Counseling Center",
                                        "Community Mental Health",
                                        "Early Head Start",
                                        "County Public Schools",
                                        "Private practice",
                                        "Self-employed",
                                        "Centro de Salud",
                                        "N/A",
                                        "The",
                                        " , ",
                                        ""};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++)
        ck_assert_msg(set_of(names[i], "").waiting_count == 0, "\"%s\" has one", names[i]);
    ck_assert_int_eq(set_of("Mockford Family Services", "").waiting_count, 1);
}
END_TEST

START_TEST(the_name_of_the_writers_town_is_no_short_name)
{
    struct conflict_set stranger = set_of("Instance Falls Public Schools", "");
    ck_assert(meets(set_of("Instance Falls Pediatrics", "Mockford"), stranger));
    ck_assert(!meets(set_of("Instance Falls Pediatrics", "Instance Falls, MA"), stranger));
    ck_assert(meets(set_of("Mockford Hospital", "Mockford"), set_of("Mockford Hospital, MA", "")));
}
END_TEST

START_TEST(a_short_name_meets_no_token_of_an_earlier_release)
{
    struct conflict_set stored = {.key = key}, reader = set_of("Bright Harbor Clinic", "");
    conflict_of_employer(&stored, "Bright Harbor");
    ck_assert(!meets(stored, reader));
    assert_token(&reader.tokens[1], "c7d8cf7256b6b48e2356662f00de5b19");
}
END_TEST

START_TEST(short_names_get_only_the_room_that_people_leave)
{
    enum { MAX_TOKENS = 5 };
    struct conflict_set set = {.key = key};
    conflict_of_employer(&set, "Bright Harbor Clinic");
    conflict_of_employer(&set, "Little Quills Child Care");
    conflict_of_acquaintances(&set, "Odile Ilvarez\nHugo Quill", MAX_TOKENS);
    struct conflict_set before = set;
    ck_assert_int_eq(before.count, 4);
    conflict_add_short_names(&set, MAX_TOKENS);
    ck_assert_int_eq(set.count, MAX_TOKENS);
    ck_assert_mem_eq(set.tokens, before.tokens, 4 * sizeof set.tokens[0]);
}
END_TEST

TEST_MAIN("employers", .is_unforked = true);
