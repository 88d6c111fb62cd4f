/* links: wf_intake wf_intake_core wf_base wf_port */
/* The redactor: what is found, what is sure, what is left alone.  intake SPEC 10. */
#include "check_main.h"
#include "redact_fold.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct redact_dictionary *dictionary;
static struct redact_allowed *allowed;

static void open_dictionary(void)
{
    dictionary = calloc(1, sizeof *dictionary);
    allowed = calloc(1, sizeof *allowed);
    ck_assert(dictionary && allowed);
    ck_assert(redact_learn(dictionary, REDACT_NAME, "Avery Zoë Example-Quillington", true));
    ck_assert(redact_learn(dictionary, REDACT_NAME, "Avie", true));
    ck_assert(redact_learn(dictionary, REDACT_CONTACT, "avery.q", false));
    ck_assert(redact_learn(dictionary, REDACT_PERSON, "Dr. Jordan O'Sample", true));
    ck_assert(redact_learn(dictionary, REDACT_PERSON, "Marisol Invented", true));
    ck_assert(redact_learn(dictionary, REDACT_EMPLOYER, "Bright Start Family Center", false));
    ck_assert(redact_learn(dictionary, REDACT_PLACE, "Nowhereville", false));
    ck_assert(redact_learn(dictionary, REDACT_NAME, "May", true));
    ck_assert(redact_learn(dictionary, REDACT_PERSON, "Selma Pawl", true));
    ck_assert(redact_learn(dictionary, REDACT_EMPLOYER, "Head Start", false));
    ck_assert(redact_learn(dictionary, REDACT_PERSON, "Robert Li-Madeup", true));
    ck_assert(redact_learn_phone(dictionary, "+1 (555) 010-4477"));
    redact_allow(allowed, "Marisol and her son Teo");
}
static void close_dictionary(void)
{
    free(dictionary);
    free(allowed);
}

/* The text with what is sure replaced, and what is not in angle brackets with its rule. */
static const char *seen(const char *text)
{
    static char told[2000];
    struct redact_tokens cut = {0};
    size_t used = 0;
    uint32_t at = 0;
    redact_cut((struct wf_bytes){.data = (const uint8_t *)text, .length = strlen(text)}, &cut);
    redact_look_up(wf_bytes_of(text), "(Zelda) Quorrin, Tiny Lanterns", &cut);
    struct redact_span *spans = calloc(cut.count + 1, sizeof *spans);
    struct redact_text words = {.tokens = cut.tokens, .count = cut.count};
    ck_assert_ptr_nonnull(spans);
    uint32_t count = redact(dictionary, allowed, &words, spans);
    for (uint32_t i = 0; i <= count; i++) {
        uint32_t to = i < count ? spans[i].begin : (uint32_t)strlen(text);
        ck_assert_uint_ge(to, at);
        used +=
            (size_t)snprintf(told + used, sizeof told - used, "%.*s", (int)(to - at), text + at);
        if (i == count)
            break;
        at = spans[i].end;
        if (spans[i].certain)
            used += (size_t)snprintf(told + used, sizeof told - used, "%s",
                                     redact_placeholder((enum redact_kind)spans[i].kind));
        else
            used += (size_t)snprintf(told + used, sizeof told - used, "<%.*s:%s>", (int)(at - to),
                                     text + to, redact_rule_name((enum redact_rule)spans[i].rule));
    }
    free(spans);
    redact_tokens_fini(&cut);
    return told;
}

static const struct {
    const char *text, *then;
} cases[] = {
    /* names */
    {"I am Avery Zoë Example-Quillington.", "I am [NAME]."},
    {"Avery, EXAMPLE-QUILLINGTON and Avie", "[NAME], [NAME] and [NAME]"},
    {"Quillington's work, the Quillingtons'", "[NAME]'s work, the [NAME]'"},
    {"ExampleQuillington; Example Quillington", "[NAME]; [NAME]"},
    {"Example-\nQuillington", "[NAME]"},
    {"Zoe", "[NAME]"},
    {"ZOË", "[NAME]"},
    {"MsAvery", "Ms[NAME]"},
    {"Av\xc2\xad"
     "ery",
     "[NAME]"},
    {"A. Quillington wrote", "[NAME] wrote"},
    {"A. Z. E. Q.", "[NAME]."},
    {"A. Z. E. Q. Quillington wrote", "[NAME]. [NAME] wrote"},
    {"avery", "<avery:lower-case>"},
    /* slips */
    {"Quilington", "<Quilington:near>"},
    {"Quilligntons", "Quilligntons"},
    {"Quilligton", "<Quilligton:near>"},
    {"Aevry", "<Aevry:near>"},
    {"Av", "Av"},
    /* short forms */
    {"Avi, or Lington", "<Avi:short-form>, or <Lington:short-form>"},
    {"A.Q. or AQ or JS, not QA or AQA",
     "<A.Q:short-form>. or <AQ:short-form> or <JS:short-form>, not QA or AQA"},
    {"Bob said so, and I ask Li.", "<Bob:short-form> said so, and I ask <Li:short-form>."},
    {"they rob us of a quill, the two Bobs", "they rob us of a quill, the two Bobs"},
    /* what only begins like a name is none */
    {"Averyville, Averys and an Averyman", "Averyville, [NAME] and an Averyman"},
    {"Zoellen", "Zoellen"},
    {"Jordanian food in Nowherevilles", "Jordanian food in [PLACE]"},
    {"Brightness Starts Familyhood", "Brightness Starts Familyhood"},
    /* others */
    {"Dr. O'Sample and OSample and O’Sample", "Dr. [PERSON] and [PERSON] and [PERSON]"},
    {"Jordan", "[PERSON]"},
    {"doctor", "doctor"},
    /* work and places */
    {"at Bright Start Family Center", "at [EMPLOYER]"},
    {"at bright-start family center", "at [EMPLOYER]"},
    {"the BSFC team, B.S.F.C. too", "the [EMPLOYER] team, [EMPLOYER]. too"},
    {"Bright Start was new", "<Bright Start:beginning> was new"},
    {"a family center", "a family center"},
    {"in Nowhereville", "in [PLACE]"},
    /* contacts */
    {"write to a.q+x@mail.example or avery.q", "write to [CONTACT] or [CONTACT]"},
    {"call 010-4477 or 555.010.4477 or 1 555 010 4477", "call [CONTACT] or [CONTACT] or [CONTACT]"},
    {"order 123 456 7890", "order <123 456 7890:digits>"},
    {"in 2024 and 60 of 90", "in 2024 and 60 of 90"},
    {"see www.bright.example/team", "see <www.bright.example/team:link>"},
    /* a question's letter is no initial */
    {"A.\nQuillington is tired.", "A.\n[NAME] is tired."},
    {"M. I would ask.\nM)\nI would wait.\n(M) I'd see.",
     "M. I would ask.\nM)\nI would wait.\n(M) I'd see."},
    {"Yours,\nM. I.", "Yours,\n[PERSON]."},
    {"Yours,\nM. I\nThanks", "Yours,\n[PERSON]\nThanks"},
    {"(555) 010-4477", "([CONTACT]"},
    /* the vignette's people stay */
    {"Marisol held Teo", "Marisol held Teo"},
    {"Marisol Invented", "[PERSON]"},
    {"with Invented", "with [PERSON]"},
    /* a name that is a word too */
    {"Invented", "<Invented:also-a-word>"},
    {"May I ask? Not in May, I may say.",
     "<May:used-as-a-word> I ask? Not in <May:also-a-word>, I may say."},
    {"May is what we wait for. May brings rain.",
     "<May:used-as-a-word> is what we wait for. <May:used-as-a-word> brings rain."},
    {"May is what they call me. May here.",
     "<May:also-a-word> is what they call me. <May:also-a-word> here."},
    {"they call me may.", "they call me <may:lower-case>."},
    {"Ms. May has every example.", "Ms. [NAME] has every example."},
    /* the field's terms */
    {"Selma Fraiberg, Head Start, and Selma", "Selma Fraiberg, Head Start, and [PERSON]"},
    {"as Pawl says", "as <Pawl:also-a-term> says"},
    {"Supercalifragilisticexpialidociousness",
     "<Supercalifragilisticexpialidociousness:long-word>"},
    {"", ""},
};

START_LOOP_TEST(spec_10_2_each_rule_finds_what_it_is_for, 0, sizeof cases / sizeof cases[0])
{
    ck_assert_str_eq(seen(cases[_i].text), cases[_i].then);
}
END_TEST

START_TEST(own_name_misspelt_surname_nickname_and_agency_go_the_client_stays)
{
    ck_assert_str_eq(seen("I, Avery Quillington (Avie), of Bright Start Family Center, met "
                          "Marisol. Quillinton is how they spelt me."),
                     "I, [NAME] [NAME] ([NAME]), of [EMPLOYER], met Marisol. "
                     "<Quillinton:near> is how they spelt me.");
}
END_TEST

/* Positive control: without the dictionary nothing of it is found, so the cases above are no
 * accident. */
START_TEST(without_a_dictionary_nothing_is_found)
{
    dictionary->count = dictionary->short_count = 0;
    ck_assert_str_eq(seen("Avery Quillington of Bright Start Family Center"),
                     "Avery Quillington of Bright Start Family Center");
}
END_TEST

START_TEST(spec_10_2_the_writers_own_name_in_the_vignette_is_for_a_person)
{
    redact_allow(allowed, "Avery");
    ck_assert_str_eq(seen("Avery"), "<Avery:also-in-the-vignette>");
    ck_assert_str_eq(seen("Avery Zoe Example-Quillington"), "[NAME]");
}
END_TEST

static const struct {
    const char *writer, *text, *then;
} signatures[] = {
    {"Beth Ives", "Thank you. Beth I.", "Thank you. [NAME]."},
    {"Beth Ives", "Yours, Beth I\nThanks", "Yours, [NAME]\nThanks"},
    {"Beth Ann Ives", "Yours, Beth A. I. I would ask.", "Yours, [NAME]. I would ask."},
    {"Beth Ives", "I am Beth. I would ask.", "I am [NAME]. I would ask."},
    {"Beth Ives", "As Beth I would, and as Beth I'd ask.",
     "As [NAME] I would, and as [NAME] I'd ask."},
    {"Beth Ives", "I am Beth\nI.\nWe ask.", "I am [NAME]\nI.\nWe ask."},
    {"Beth Ives", "I gave Beth D.", "I gave [NAME] D."},
    {"Will Abernathy", "Thanks.\nWill A.", "Thanks.\n<Will A:part>."},
    {"Will Ives", "Will I? Will I ask?", "<Will:used-as-a-word> I? <Will:used-as-a-word> I ask?"},
    /* Wren and Marisol are in the vignette. */
    {"Alice Wren", "I would wait.\nA. Wren", "I would wait.\n<A. Wren:part>"},
    {"Alice Wren", "Yours,\nA Wren, LICSW\nThanks", "Yours,\nA <Wren:part>, LICSW\nThanks"},
    {"Alice Wren", "A. Wren, Director of Care", "<A. Wren:part>, Director of Care"},
    {"Alice Wren", "So says A. Wren today.", "So says <A. Wren:part> today."},
    {"Alice Wren", "I would wait.\nWren", "I would wait.\n<Wren:part>"},
    {"Marisol Quintero", "Yours, Marisol Q.", "Yours, <Marisol Q:part>."},
    {"Alice Wren", "A. Wren is afraid.", "<A. Wren:also-in-the-vignette> is afraid."},
    {"Alice Wren", "It is plan A. Wren cries.", "It is plan A. <Wren:also-in-the-vignette> cries."},
    {"Beth Ives", "We made a plan B. I would ask.", "We made a plan B. I would ask."},
    {"Alice Wren", "Yours,\nB. Wren", "Yours,\n<B. Wren:also-in-the-vignette>"},
    {"Alice Wren", "Wren\nI would ask Wren.",
     "<Wren:also-in-the-vignette>\nI would ask <Wren:also-in-the-vignette>."},
};

START_LOOP_TEST(a_signature_goes_with_its_initials, 0, sizeof signatures / sizeof signatures[0])
{
    dictionary->count = dictionary->short_count = 0;
    ck_assert(redact_learn(dictionary, REDACT_NAME, signatures[_i].writer, true));
    redact_allow(allowed, "Wren");
    ck_assert_str_eq(seen(signatures[_i].text), signatures[_i].then);
}
END_TEST

static const struct {
    enum redact_kind kind;
    const char *name, *text, *then;
} phrases[] = {
    /* Ordinary words are a question, whose answer starts as no. */
    {REDACT_EMPLOYER, "Private Practice", "She is in private practice.",
     "She is in <private practice:used-as-a-word>."},
    {REDACT_EMPLOYER, "Private Practice", "Private practice is lonely.",
     "<Private practice:used-as-a-word> is lonely."},
    {REDACT_EMPLOYER, "Private Practice", "two private practices",
     "two <private practices:used-as-a-word>"},
    {REDACT_EMPLOYER, "Bridges", "Bridges take time.", "<Bridges:used-as-a-word> take time."},
    {REDACT_EMPLOYER, "Bright Morning Center", "It is a bright morning.",
     "It is a <bright morning:used-as-a-word>."},
    {REDACT_PROGRAMME, "Home Visiting", "I like home-visiting.",
     "I like <home-visiting:used-as-a-word>."},
    {REDACT_PROGRAMME, "Dyadic Therapy", "I offer dyadic therapy.",
     "I offer <dyadic therapy:used-as-a-word>."},
    {REDACT_CONTACT, "home.visiting", "I like home visiting.",
     "I like <home visiting:used-as-a-word>."},
    {REDACT_PLACE, "Long Beach", "It is a long beach.", "It is a <long beach:lower-case>."},
    {REDACT_EMPLOYER, "Little Acorns", "Look at little acorns.",
     "Look at <little acorns:used-as-a-word>."},
    {REDACT_EMPLOYER, "Home Visiting", "She is at home visiting him.",
     "She is at <home visiting:used-as-a-word> him."},
    /* Names are not. */
    {REDACT_PROGRAMME, "Home Visiting", "I studied Home Visiting.", "I studied [PROGRAM]."},
    {REDACT_EMPLOYER, "Private Practice", "Private Practice is mine.", "[EMPLOYER] is mine."},
    {REDACT_EMPLOYER, "Larkspindle Services", "in larkspindle services", "in [EMPLOYER]"},
    {REDACT_EMPLOYER, "Little Acorns", "We sing at little acorns.", "We sing at [EMPLOYER]."},
    {REDACT_EMPLOYER, "Family Services", "I worked at family services.", "I worked at [EMPLOYER]."},
    {REDACT_EMPLOYER, "Bridges", "Bridges hired me.", "<Bridges:also-a-word> hired me."},
    {REDACT_CONTACT, "home.visiting", "I am home.visiting there.", "I am [CONTACT] there."},
    {REDACT_PLACE, "12 High Street", "I live at 12 high street.", "I live at 12 [PLACE]."},
    {REDACT_NAME, "Hope Baker", "I am hope baker.", "I am [NAME]."},
    {REDACT_PERSON, "Grace Field", "I asked grace field.", "I asked [PERSON]."},
    /* No match crosses the end of a sentence. */
    {REDACT_PROGRAMME, "Home Visiting", "I was home. Visiting is hard.",
     "I was home. Visiting is hard."},
    {REDACT_PROGRAMME, "Home Visiting", "I was home.Visiting is hard.",
     "I was home.Visiting is hard."},
    {REDACT_PROGRAMME, "Home Visiting", "(at home).\nVisiting is hard.",
     "(at home).\nVisiting is hard."},
    {REDACT_PROGRAMME, "Home Visiting", "I was home. Visitng is hard.",
     "I was home. Visitng is hard."},
    {REDACT_PERSON, "Grace Field", "It took grace. Field notes help.",
     "It took grace. Field notes help."},
    {REDACT_PERSON, "Mary", "I asked Mary. Main ideas help.", "I asked [PERSON]. Main ideas help."},
    {REDACT_NAME, "Avie", "It cost 5010. 4477 babies came.", "It cost 5010. 4477 babies came."},
    /* Initials, abbreviations, and the end of a line end no sentence. */
    {REDACT_NAME, "Avery J. Baker", "I am Avery J. Baker.", "I am [NAME]."},
    {REDACT_NAME, "Avie", "Call 555. 010. 4477", "Call [CONTACT]"},
    {REDACT_EMPLOYER, "St Odile Clinic", "At St. Odile Clinic", "At [EMPLOYER]"},
    {REDACT_EMPLOYER, "Fable Co Family Care", "At Fable Co. Family Care", "At [EMPLOYER]"},
    {REDACT_EMPLOYER, "Fable Behav. Health", "At Fable Behav. Health", "At [EMPLOYER]"},
    {REDACT_EMPLOYER, "Private Practice", "At Private\nPractice", "At [EMPLOYER]"},
};

START_LOOP_TEST(ordinary_words_are_asked_about_and_no_match_leaves_its_sentence, 0,
                sizeof phrases / sizeof phrases[0])
{
    dictionary->count = dictionary->short_count = 0;
    ck_assert(redact_learn(dictionary, phrases[_i].kind, phrases[_i].name, false));
    ck_assert(redact_learn_phone(dictionary, "555 010 4477"));
    ck_assert_str_eq(seen(phrases[_i].text), phrases[_i].then);
}
END_TEST

START_TEST(an_ordinary_phrase_shelters_no_name)
{
    ck_assert(redact_learn(dictionary, REDACT_EMPLOYER, "Hope Baker Counseling", false));
    ck_assert(redact_learn(dictionary, REDACT_NAME, "Hope Baker", true));
    ck_assert_str_eq(seen("in hope baker counseling"), "in [NAME] counseling");
}
END_TEST

static const struct {
    const char *text, *proposed;
} proposals[] = {
    {"Will said that the visit went well.", "Will[REMOVED]"},
    {"Will, my supervisor, disagreed.", "Will[REMOVED]"},
    {"Will the family come back?", ""},
    {"I asked Hope, my supervisor at the clinic.", "Hope[REMOVED]"},
    {"A home visitor (HV) came. The HV stayed.", ""},
    {"I worked at Velmora Kids Network (VKN) for years.",
     "Velmora Kids Network[REMOVED]VKN[REMOVED]"},
    {"I trained at Resilience before that.", "Resilience[REMOVED]"},
    {"I wrote about Resilience before that.", ""},
    {"I told my supervisor Perry about it.", "Perry[PERSON]"},
    {"I told my supervisor, Dr. Perry, about it.", "Dr. Perry[PERSON]"},
    {"It went well.\nSee Dr. Kettle.\nShe knows.", "See Dr. Kettle[REMOVED]"},
    {"Thanks to Professor Kettle.\nShe knows.", "Professor Kettle[REMOVED]"},
    {"Doctor Visits and Sleep\nShe knows.", ""},
    {"We met on Main Street that day.", "Main Street[PLACE]"},
    {"I worked at Family Services then.", "Family Services[EMPLOYER]"},
    {"Then brindlewick said that she was tired.", "brindlewick[REMOVED]"},
    {"The children knew me as zorvella back then.", "zorvella[REMOVED]"},
    {"Hablé con Paloma sobre la familia.", "Paloma[REMOVED]"},
    {"Sunny is what the children call me.", "Sunny[REMOVED]"},
    {"My Work With Families\nIt began slowly.", ""},
    {"It was hard in May for the family.", ""},
    {"Zeanah and Velmorin describe this.", ""},
    {"As the only Portuguese-speaking mentor in Fall River, I see it.",
     "the only Portuguese-speaking mentor in Fall River[REMOVED]"},
    {"I was the first nurse here. We were first in the state",
     "the first nurse here[REMOVED]first in the state[REMOVED]"},
    {"Soy la única doula del pueblo.", "la única doula del pueblo[REMOVED]"},
    {"I founded our clinic; it grew.", "I founded our clinic[REMOVED]"},
    {"At St. Odile's Hospital in Fable Falls. Then home.",
     "St. Odile's Hospital[EMPLOYER]Fable Falls[PLACE]"},
    {"my supervisor Émile van der Quorp and Dr. J. Fable",
     "Émile van der Quorp[PERSON]Dr. J. Fable[PERSON]"},
    {"Odile, my supervisor, left. Wren said so. Fable came.\nI like Fable.",
     "Odile[REMOVED]Wren[REMOVED]Fable[REMOVED]Fable[REMOVED]"},
    {"near Avery Fable at QCAP", "Fable[REMOVED]QCAP[REMOVED]"},
    {"Listening helps. Holding Teo, I asked Ms. Marisol on Monday: \"Why?\" It's hard. Let's try.",
     ""},
    {"The only way is to wait in the first year.", ""},
    {"Peggy is patient. Patience is rare. Seperation hurts.", "Peggy[REMOVED]"},
    {"my mentor, lavinia crake, was definately dysregulated in upper thaxted",
     "lavinia crake[PERSON]upper thaxted[PLACE]"},
    {"la relacion con mi jefa maricela. Acompañarla es lo primero.", "maricela[PERSON]"},
    {"I asked J.K. and Dr. B about T. and Plan B, e.g. at 9 a.m.", "J.K[REMOVED]Dr. B[PERSON]"},
    {"a.\nI would ask.\n\nb.\nA toddler's voice.\nC.\nI'd wait.\n1d.\nA lot.\nii.\nI see.", ""},
    {"a.\nb.\nI would ask.\nc. I would wait.\nD. A toddler.", ""},
    {"We made a plan B.\nI would ask about vitamin D.\nA visit helps.", ""},
    {"It helps.\nj. k. told me so.\nJ.K.", "j. k[REMOVED]J.K[REMOVED]"},
    {"see @holds, ann_reads, or lullaby.org",
     "@holds[CONTACT]ann_reads[CONTACT]lullaby.org[CONTACT]"},
    {"call 555-0142, ext. 204, license LC-40771", "555-0142[REMOVED]204[REMOVED]LC-40771[REMOVED]"},
    {"At 24-36 months, DC:0-5 and the PHQ-9 apply (2016-2021).", ""},
    {"After six years as head of the state board, I know.", "head of the state board[REMOVED]"},
    {"She is the only adult there. I am the only one she told.", ""},
    {"I think of Mary Ainsworth, Circle of Security, Quorrin, Tiny Lanterns, and Vantrell (1999).",
     ""},
    {"I think of Karen Ainsworth.", "Karen Ainsworth[REMOVED]"},
    {"", ""},
};

START_LOOP_TEST(spec_10_5_names_and_telling_phrases_are_proposed_without_a_record, 0,
                sizeof proposals / sizeof proposals[0])
{
    const char *text = proposals[_i].text;
    struct redact_tokens cut = {0};
    struct redact_span spans[40];
    struct wf_buffer said = {0};
    redact_cut((struct wf_bytes){(const uint8_t *)text, strlen(text)}, &cut);
    redact_look_up(wf_bytes_of(text), "(Zelda) Quorrin, Tiny Lanterns", &cut);
    struct redact_text words = {.tokens = cut.tokens, .count = cut.count};
    uint32_t found = redact(dictionary, allowed, &words, spans);
    uint32_t count = redact_propose(allowed, &words, spans, found);
    for (uint32_t i = found; i < count; i++) {
        ck_assert(!spans[i].certain);
        wf_buffer_append(&said, text + spans[i].begin, spans[i].end - spans[i].begin);
        wf_buffer_text(&said, redact_placeholder((enum redact_kind)spans[i].kind));
    }
    ck_assert_str_eq(wf_buffer_string(&said), proposals[_i].proposed);
    wf_buffer_fini(&said);
    redact_tokens_fini(&cut);
}
END_TEST

/* In one process, the spellers are loaded only once. */
TEST_MAIN("redactor", .before_each = open_dictionary, .after_each = close_dictionary,
          .is_unforked = true);
