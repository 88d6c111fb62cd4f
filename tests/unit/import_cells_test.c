/* links: import_witness wf_import */
/* Exports, headings, and cells as they really come: what is read, what is asked, what the answer does, and what is
 * named as not used.  The headings of exports are real, and their people are invented. */
#include "check_main.h"
#include "import_reading.h"

#include "wf_category_names.h"

#include <stdlib.h>
#include <string.h>

enum { TODAY = 20805 }; /* 2026-12-18 */

static struct wf_policy_book book;
static bool is_on_page;

static void add_day(GString *said, const char *before, wf_date day)
{
    char text[WF_DATE_TEXT];
    wf_date_format(day, text);
    if (day)
        g_string_append_printf(said, " %s%s", before, text);
}

static void add_row(GString *said, const struct import_row *row, enum import_kind kind)
{
    static const char *const standings[] = {"", "lapsed", "inactive", "emeritus", "on leave"};
    static const char *const purposes[] = {
        "", "renewal", "late", "reinstatement", "application", "registration", "processing"};
    const char *parts[] = {row->name,
                           row->email,
                           row->given_id,
                           wf_category_short(row->category, row->age_line),
                           standings[row->standing],
                           purposes[row->purpose],
                           import_topic_name(row->topic),
                           row->title,
                           row->phone,
                           row->postal};
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        g_string_append_printf(said, "%s%s", *parts[i] ? " " : "", parts[i]);
    add_day(said, "", row->endorsed);
    add_day(said, "", kind >= IMPORT_PAYMENTS ? row->on : row->until);
    add_day(said, "member ", row->member_until);
    add_day(said, "leave ", row->leave_until);
    add_day(said, "back ", row->reinstated);
    g_string_append(said, row->is_unlisted ? " unlisted" : "");
    if (row->hundredths)
        g_string_append_printf(said, " %d", row->hundredths);
}

/* "2 Blake IFS 2019-05-20 2026-12-31; 3 ? what the question is about; 4 - why it is left out # a remark" */
static GString *read_list(const char *association, enum import_kind kind, const char *csv,
                          const char *reading)
{
    g_autoptr(GPtrArray) readings = g_ptr_array_new();
    g_auto(GStrv) each = g_strsplit(reading ? reading : "", "|", 0);
    struct import_answers answers = {.kind = kind,
                                     .today = TODAY,
                                     .book = &book,
                                     .readings = readings,
                                     .is_on_page = is_on_page,
                                     .policy = wf_policy_association(&book, association)};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    GString *said = g_string_new(NULL);
    for (size_t i = 0; each[i]; i++)
        g_ptr_array_add(readings, each[i]);
    if (wf_table_read(wf_bytes_of(csv), NULL, &table, &error) ||
        import_list_read(table, &answers, &list, &error)) {
        wf_table_free(&table);
        return g_string_append(said, error.text);
    }
    for (guint i = 0; i < list.rows->len; i++) {
        const struct import_row *row = import_row_at(&list, i);
        g_string_append_printf(said, "%s%u", i ? "; " : "", row->number);
        if (row->is_left_out)
            g_string_append_printf(said, " - %s", row->why);
        else if (!row->questions)
            add_row(said, row, kind);
        for (guint q = 0; q < list.questions->len; q++) {
            const struct import_question *question =
                &g_array_index(list.questions, struct import_question, q);
            if (import_question_row(&list, question) == row)
                g_string_append_printf(said, " ? %s",
                                       question->about ? question->about : question->code);
        }
    }
    for (guint i = 0; i < list.remarks->len; i++)
        g_string_append_printf(said, " # %s", import_format_remark(&list, list.remarks->pdata[i]));
    import_list_free(&list);
    wf_table_free(&table);
    return said;
}

#define HEAD "Name,Endorsement,Since,Until"
#define DAYS ",2019-05-20,2026-12-31"
#define READ " 2019-05-20 2026-12-31"
#define PAYMENTS "Name,Date,Amount"
#define ZOOM "Name (Original Name),User Email,Total Duration (Minutes),Guest"
#define CEUS "Name,Kind,Date,CEUs\nB,Training,2026-12-01,0.3\nC,Training,2026-12-01,2 hours"
#define POINTS                                                                                     \
    "Name,Kind,Date,Hours\nB,RSC,2026-12-01,1.30\nC,RSC,2026-12-01,1.50\nD,RSC,2026-12-01,1.3"
#define MISC                                                                                       \
    HEAD ",Misc\nB,IFS" DAYS ",likes tea\nC,IFS" DAYS ",left the field\nD,IFS" DAYS                \
         ",n/a\nE,IFS" DAYS ",17\nF,IFS" DAYS ",RIP"
#define APRICOT                                                                                    \
    ",Group participation,Subscription source,Administration access,Updated by,Membership "        \
    "level,Details to show,Member role,Member renewal type"
#define APRICOT_ROW ",Board,Website form,Full,Ada Mock,Student,Email&&Anybody,Individual,Manual"
#define TITLES                                                                                     \
    "Name,Type,Title,Date,Hours\nB,Training,DEI workshop,2026-12-01,1\n"                           \
    "C,Training,Giving reflective supervision,2026-12-01,1\nD,RSC,Peer group,2026-12-01,1\n"       \
    "E,Training,Play,2026-12-01,1\nF,DEI,DEI workshop,2026-12-01,1\nG,RSC,RSC in May,2026-12-01,1"
#define RENEWED                                                                                    \
    "Name,Endorsement,Since,Last renewed\nB,IFS,2019-05-20,2026-11-15\n"                           \
    "C,IFS,2019-05-20,2026-01-10\nD,IFS,2019-05-20,2019-05-20"
#define RENEWED_BESIDE                                                                             \
    HEAD ",Last renewed\nB,IFS" DAYS ",2025-12-01\nC,IFS" DAYS ",2026-11-15\nD,IFS" DAYS           \
         ",\nE,IFS" DAYS ",2027-11-15"
#define PAID ",2026-12-01,25"
#define TAKEN " 2026-12-01 2500"
#define CHECKED(reference)                                                                         \
    PAYMENTS ",Reference,Status,Notes\nBo Sample" PAID "," reference ",Paid,\n"
#define MAY_BE_BACK "2 ? row 2 returned*"
#define STAYS "2 Bo Sample *"

static const struct {
    enum import_kind kind;
    const char *csv, *reading;
    const char *read; /* with * for any text */
} cases[] = {
    /* The day of the last renewal: on time, late, and before the endorsement */
    {IMPORT_ENDORSEMENTS, "Name,Endorsement,Since,Until\nB,IFS,1920-05-20,2027-12-31", NULL,
     "2 ? day-implausible"},
    {IMPORT_ENDORSEMENTS, RENEWED, NULL, "2 ? last renewed; 3 ? last renewed; 4 ? day-missing"},
    {IMPORT_ENDORSEMENTS, RENEWED, "last renewed=rules",
     "2 B IFS 2019-05-20 2027-12-31; 3 C IFS" READ "; 4 ? day-missing"},
    {IMPORT_ENDORSEMENTS, RENEWED_BESIDE, NULL,
     "2 B IFS" READ "; 3 ? renewed until 2026-12-31 or 2027-12-31; 4 D IFS" READ
     "; 5 ? day-implausible"},
    {IMPORT_ENDORSEMENTS, RENEWED_BESIDE, "renewed until 2026-12-31 or 2027-12-31=rules",
     "*; 3 C IFS 2019-05-20 2027-12-31; *"},
    {IMPORT_ENDORSEMENTS, RENEWED_BESIDE, "renewed until 2026-12-31 or 2027-12-31=listed",
     "*; 3 C IFS" READ "; *"},
    {IMPORT_ENDORSEMENTS, "Name,Endorsement,Since,Renewed to\nB,IFS" DAYS, NULL, "2 B IFS" READ},
    {IMPORT_MEMBERSHIPS, "Name,Renewed to\nB,2026-12-31", NULL, "2 B 2026-12-31"},
    /* Words in place of a code or an address */
    {IMPORT_PAYMENTS, PAYMENTS ",Check #\nB" PAID ",7 lost\nC" PAID ",none",
     "Check #: # lost=import", "2 B 7 lost" TAKEN "; 3 ? Check #: none"},
    {IMPORT_PAYMENTS, PAYMENTS ",Order ID\nB" PAID ",7-lost", NULL, "2 ? Order ID: *"},
    {IMPORT_ENDORSEMENTS, HEAD ",ID\nB,IFS" DAYS ",7\nC,IFS" DAYS ",8\nD,IFS" DAYS ",quit", NULL,
     "2 B 7 *; 4 ? ID: quit"},
    {IMPORT_ENDORSEMENTS, HEAD ",Address\nB,IFS" DAYS ",left the state", NULL,
     "2 ? Address: left the state"},
    /* A refund is a namesake's only if a payment has its email address */
    {IMPORT_PAYMENTS,
     PAYMENTS ",Email\nSam Lowe" PAID ",a@x.example\nSam Lowe" PAID
              ",b@x.example\nSam Lowe,2026-12-02,-25,A@x.example",
     NULL, "2 ? row 2 returned; 3 Sam Lowe b@x.example" TAKEN "; 4 - *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Email\nSam Lowe" PAID ",b@x.example\nSam Lowe,2026-12-02,-25,a@x.example", NULL,
     "2 ? row 2 returned; 3 - *"},
    /* The answer about a note leaves open whether the row is a total */
    {IMPORT_PAYMENTS, PAYMENTS ",Notes\nB" PAID ",total so far",
     "note-unclear/Notes: total so far=import", "2 ? Notes: total so far*"},
    /* This association has no emeritus status */
    {IMPORT_ENDORSEMENTS, HEAD ",Status\nB,IFS" DAYS ",Retired", "Status: Retired=emeritus",
     "2 ? Status: Retired"},
    /* A payment by card in Endorse is known by its description, with a whole order's ID */
    {IMPORT_PAYMENTS,
     PAYMENTS ",Description\nB" PAID ",Endorse order 0123456789abcdef0123456789abcdef\n" PAID
              ",Endorse order fedcba9876543210fedcba9876543210\nC" PAID ",Endorse order 17",
     NULL, "2 - Paid by card in Endorse*; 3 - Paid by card in Endorse*; 4 ? Description: *"},
    /* PayPal, Stripe, Wild Apricot, and MemberClicks */
    {IMPORT_PAYMENTS,
     "Date,Time,TimeZone,Name,Type,Status,Currency,Gross,Fee,Net,From Email Address,To Email "
     "Address,Transaction ID,"
     "Shipping Address,Address Status,Item Title,Reference Txn ID,Balance,Subject,Note\n"
     "11/30/2026,22:15:00,PST,Ada Mock,Website "
     "Payment,Completed,USD,25.00,-1.22,23.78,a@x.example,us@x.example,T1,,Non-Confirmed,Renewal,,"
     "23.78,,\n"
     "12/01/2026,09:00:00,PST,Ben Mock,Website "
     "Payment,Completed,USD,25.00,-1.22,23.78,b@x.example,us@x.example,T2,,,,,47.56,,\n"
     "12/02/2026,09:00:00,PST,Ben Mock,Payment "
     "Refund,Completed,USD,-25.00,0,-25.00,us@x.example,b@x.example,T3,,,,T2,22.56,,\n",
     NULL,
     "2 Ada Mock a@x.example renewal T1 2026-12-01 2500; 3 - Row 4 pays this payment back.; 4 - "
     "This is money that went "
     "out* # *\"Fee\", \"Net\", \"To Email*"},
    {IMPORT_PAYMENTS,
     "id,Created date (UTC),Amount,Amount Refunded,Currency,Captured,Converted Amount,Converted "
     "Amount Refunded,Fee,Status,Customer ID,Customer Email\n"
     "ch_1,2026-12-01 03:00:00,25.00,0.00,usd,true,25.00,0.00,1.03,Paid,cus_1,a@x.example\n"
     "ch_2,2026-12-01 15:00:00,25.00,25.00,usd,true,25.00,25.00,1.03,Paid,cus_2,b@x.example\n"
     "ch_3,2026-12-01 15:00:00,25.00,0.00,usd,false,25.00,0.00,0,Failed,cus_3,c@x.example\n",
     NULL,
     "2 a@x.example ch_1 2026-11-30 2500; 3 - Under \"Amount Refunded\"*; 4 - *\"Failed\". # *"},
    {IMPORT_MEMBERSHIPS,
     "User ID,First name,Last name,Email,Archived,Subscribed to emails,Created "
     "on,Balance,Membership enabled,Membership level,"
     "Membership status,Member since,Renewal due,Renewal date last changed,Member bundle ID or "
     "email\n"
     "1,Ada,Mock,a@x.example,no,yes,2019-07-02,0.00,yes,Member,Active,2019-08-16,2027-08-01,2026-"
     "07-02,\n"
     "2,Ben,Mock,b@x.example,no,yes,2019-07-02,0.00,yes,Member,Lapsed,2019-08-16,2025-08-01,2024-"
     "07-02,\n"
     "3,Cy,Mock,c@x.example,no,yes,2019-07-02,0.00,,,,,,,\n"
     "4,Di,Mock,d@x.example,yes,yes,2019-07-02,0.00,yes,Member,Active,2019-08-16,2027-08-01,2026-"
     "07-02,\n",
     NULL,
     "2 Ada Mock a@x.example 2027-08-01; 3 Ben Mock b@x.example 2025-08-01; 4 - *no last day of "
     "membership*; 5 ? Archived: yes # *"},
    {IMPORT_ENDORSEMENTS,
     "[Profile ID],[Name | First],[Name | Last],[Email | Primary],[Member Type],[Member "
     "Status],[Expiration Date],"
     "[Address | Primary | Line 1],[Address | Primary | City],[Address | Primary | State],[Address "
     "| Primary | Zip],"
     "[Phone | Primary],Endorsement,Date Endorsed,Renewed through\n"
     "7,Ada,Mock,a@x.example,Individual,Active,06/30/2027,1 Elm St,Salem,MA,1970,555-0100,IFS" DAYS
     "\n",
     NULL,
     "2 Ada Mock a@x.example IFS 555-0100 1 Elm St, Salem, MA 01970" READ " member 2027-06-30 # *"},
    /* A title is a question unless all of its words are harmless for that kind of list */
    {IMPORT_PAYMENTS, "Membership dues\n" PAYMENTS "\nB" PAID, NULL, "3 ? under Membership dues"},
    {IMPORT_PAYMENTS, "Gala,Table 4\nDoor\n" PAYMENTS "\nPaid\nB" PAID, NULL,
     "5 ? under Gala / Door #*"},
    {IMPORT_PAYMENTS, "Gala\n" PAYMENTS "\nB" PAID, "under Gala=import", "3 B" TAKEN},
    {IMPORT_PAYMENTS, "MassAIMH renewal fees,FY27 Q1\n" PAYMENTS "\nB" PAID, NULL,
     "3 B" TAKEN " #*"},
    {IMPORT_MEMBERSHIPS, "Membership dues\nName,Until\nB,2027-06-30", NULL, "3 B 2027-06-30 #*"},
    {IMPORT_PAYMENTS, PAYMENTS "\nB" PAID "\n*** GALA ***\nC" PAID, NULL,
     "2 B" TAKEN "; 4 ? under *** GALA *** #*"},
    /* Notes in cells that are stored */
    {0,
     HEAD "\nFay Mock - DO NOT CALL,IFS" DAYS "\nGia Mock/No Mail,IFS" DAYS
          "\nHal Mock; MSW — Private,IFS" DAYS "\nIvy Mock *Private,IFS" DAYS
          "\nJo (DNC) Mock,IFS" DAYS "\nKim Mock (Private) MSW,IFS" DAYS,
     NULL,
     "2 ? Name: DO NOT CALL; 3 ? Name: No Mail; 4 ? Name: Private; 5 ? Name: *Private; 6 ? Name: "
     "(DNC); 7 ? Name: (Private)"},
    {0,
     HEAD "\nFay Mock PRIVATE,IFS" DAYS "\nGia Mock ask first,IFS" DAYS
          "\n\"Hal Mock, DNC\",IFS" DAYS "\n\"Mock - Private, Ivy\",IFS" DAYS
          "\nJo Mock No Mail,IFS" DAYS,
     NULL,
     "2 ? Fay Mock PRIVATE; 3 ? Gia Mock ask first; 4 ? letters DNC; 5 ? Mock - Private, Ivy*; 6 ? "
     "Jo "
     "Mock No Mail"},
    {0,
     HEAD "\nFay Mock - NO MAIL,IFS" DAYS "\nGia Mock-Sample - MSW/MPH,IFS" DAYS
          "\nAna Luz de la Mock Sample III,IFS" DAYS,
     "Name: NO MAIL=import",
     "2 Fay Mock IFS" READ "; 3 Gia Mock-Sample - MSW/MPH IFS" READ
     "; 4 Ana Luz de la Mock Sample III IFS" READ},
    {0,
     HEAD ",Phone,Address\nB,IFS" DAYS ",555-0100 never call,\nC,IFS" DAYS
          ",,1 Elm St (old)\nD,IFS" DAYS ",(555) 555-0100 ext. 2,1 Elm St",
     NULL, "2 ? Phone: #-# never call; 3 ? Address: # Elm St (old); 4 D IFS*"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours,Sessions,Supervisor\nB,Training,2026-12-01,1.5,6,\n"
     "C,Training - signed up,2026-12-01,1,1,\nD,RSC,2026-12-01,1,,Ada Mock - Unconfirmed",
     NULL,
     "2 ? Sessions: 6; 3 ? Kind: Training - signed up; 4 ? Supervisor: Ada Mock - Unconfirmed #*"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",For\nB" PAID ",Renewal x2\nC" PAID ",2 renewals\nD" PAID ",Renewal gala2026\nE" PAID
              ",Renewal 12/1/2026",
     NULL, "2 ? For: Renewal x#; 3 ? For: # renewals; 4 ? For: Renewal gala#; 5 E renewal" TAKEN},
    /* Too late to renew */
    {0, HEAD "\nB,IFS,2019-05-20,2024-12-31", NULL, "2 ? too late to renew"},
    {0, HEAD "\nB,IFS,2019-05-20,2024-12-31", "too late to renew=lapsed", "2 B IFS lapsed *"},
    {0, HEAD "\nB,IFS,2019-05-20,2026-09-30\nC,IFS,2019-05-20,2024-12-31", NULL,
     "2 ? just passed; 3 ? too late to renew*"},
    {0, HEAD "\nB,IFS,2019-05-20,2026-09-30", "just passed=renewing",
     "2 B IFS 2019-05-20 2026-09-30*"},
    {0, HEAD "\nB,IFS,2019-05-20,2026-09-30", "just passed=lapsed", "2 B IFS lapsed *"},
    {0, HEAD "\nB,IFS,2019-05-20,2026-09-30", "too late to renew=lapsed", "2 B IFS lapsed *"},
    /* Columns */
    {0, "Name,Supervisor Email,Endorsement,Since,License expires\nB,s@x.example,IFS" DAYS, NULL,
     "2 ? day-missing # We do not use these columns: \"Supervisor Email\", \"License expires\"."},
    {0,
     "Name of Employer,Full Name,Last Name,Endorsement,Since,Until\nClinic,Ada Mock,Mock,IFS" DAYS,
     NULL, "2 Ada Mock IFS*"},
    {0, "Name,Surname,Endorsement,Since,Until\nAda,Mock,IFS" DAYS, NULL, "2 Ada Mock IFS" READ},
    {0, HEAD "\nB,IFS" DAYS ",died", NULL, "2 ? column E: died # *\"column E\"."},
    {IMPORT_PAYMENTS, "Name,Date,Amount,Amount\nB,2026-12-01,25,30", NULL,
     "Two columns could hold the amount.*"},
    {IMPORT_PAYMENTS, "Name,Date,Amount due\nB,2026-12-01,25", NULL,
     "The list needs a column for the amount.*"},
    {IMPORT_PAYMENTS, "Name,Date,Paid\nB,2026-12-01,25", NULL, "2 B 2026-12-01 2500"},
    {IMPORT_PAYMENTS,
     "Name,Date,Fee,Paid\nB,2026-12-01,25,x\nC,2026-12-01,25,\nD,2026-12-01,25,10\nE,2026-12-01,25,"
     "No",
     NULL, "2 B 2026-12-01 2500; 3 ? Paid: empty; 4 ? Paid: 10; 5 - *"},
    {0,
     "Name,IMH Category,IMH Date,ECMH Category,ECMH Date,Until\nB,Family "
     "Specialist,2019-05-20,Family Associate,2021-01-02,2026-12-31\nC,,,FS,2021-01-02,2026-12-31",
     NULL, "2 B IFS" READ "; 2 B ECFA 2021-01-02 2026-12-31; 3 C ECFS 2021-01-02 2026-12-31"},
    {IMPORT_PAYMENTS, "Name,Posting Date,Amount\nB" PAID, NULL, "2 B" TAKEN},
    /* Every date has two bounds */
    {0,
     HEAD "\nB,IFS,2019-05-20,2028-12-31\nC,IFS,2019-05-20,2029-01-01\nD,IFS,2019-05-20,12/31/62",
     NULL, "2 B IFS 2019-05-20 2028-12-31; 3 ? day-implausible; 4 ? day-implausible"},
    {0, HEAD "\nB,IFS,2019-05-20,2062\nC,IFS,2019-05-20,Lifetime",
     "Until: year=last-day|Until: Lifetime=2099-12-31", "2 ? day-implausible; 3 ? day-implausible"},
    {0, HEAD ",Member through\nB,IFS" DAYS ",2062-06-30\nC,IFS" DAYS ",1/1/70", NULL,
     "2 ? member through 2062-06-30; 3 ? day-implausible"},
    {IMPORT_MEMBERSHIPS,
     "Name,Until\nB,2062-06-30\nC,1927-06-30\nD,2099-12-31\nE,Life\nF,2036-06-30",
     "member through 2099-12-31=import|Until: Life=2100-01-01",
     "2 ? member through 2062-06-30; 3 ? day-implausible; 4 D 2099-12-31; 5 E 2100-01-01; 6 F "
     "2036-06-30"},
    {IMPORT_PAYMENTS, PAYMENTS "\nB,1926-12-01,25\nC,2062-12-01,25", NULL,
     "2 ? day-implausible; 3 ? day-implausible"},
    {IMPORT_HOURS,
     "Name,Kind,Hours,From,To\nB,RSC,2,1926-01-05,2026-12-01\nC,RSC,2,2026-01-05,2062-12-01", NULL,
     "2 ? day-implausible; 3 ? day-implausible"},
    /* What a form would ask about, and the answer to it */
    {IMPORT_HOURS,
     "Name,Kind,Hours,From,To\nB,Training,400,2026-12-01,\nC,RSC,3000,2016-01-05,2026-12-01\nD,"
     "Training,400,2026-01-05,2026-12-01\nE,RSC,900,2016-01-05,2026-12-01",
     "900 hours=import", "2 ? 400 hours; 3 ? 3000 hours; 4 D *40000*; 5 E *90000*"},
    {IMPORT_PAYMENTS, "Name,Date,Amount,Check number\nB,2026-12-01,1001,25.00", NULL,
     "2 ? check 25.00"},
    {0, HEAD ",Email\nB,IFS" DAYS ",b@example\nc@example.org,IFS" DAYS ",", NULL,
     "2 ? b@example; 3 ? c@example.org"},
    /* Endorsements */
    {0, HEAD "\nB,\"IMHM-C, IMHM-R/F\"" DAYS "\nC,IFS and ERS" DAYS, NULL,
     "2 B IMHM-C" READ "; 2 B IMHM-R/F" READ "; 3 C IFS" READ "; 3 C ERS" READ
     " # Rows 2–3: There are no separate dates*"},
    {0, HEAD "\nB,Infant Family Specialist (formerly Infant Family Associate)" DAYS, NULL,
     "2 B IFS" READ " # Row 2: *earlier endorsement*"},
    {0,
     HEAD "\nB,Infant/Early Childhood Family Specialist" DAYS "\nC,IFS working toward IMHS" DAYS
          "\nD,IFS (ECMH-E)" DAYS,
     NULL,
     "2 ? Infant/Early Childhood Family Specialist; 3 ? IFS working toward IMHS; 4 ? IFS (ECMH-E)"},
    {0, HEAD "\nB,I/ECMH-E FS" DAYS, "I/ECMH-E FS=IFS, ECFS",
     "2 B IFS" READ "; 2 B ECFS" READ " # *"},
    {0, HEAD "\nB,IFS; IMHM" DAYS, "row 2 mentor=MHM_P", "2 B IFS" READ "; 2 B IMHM-P" READ " # *"},
    {0, HEAD "\nEarly Childhood\nB,Level II" DAYS "\nInfant\nC,3" DAYS, NULL,
     "3 B ECFS" READ "; 5 C IMHS" READ " # *"},
    /* Status */
    {0,
     HEAD ",Status\nB,IFS" DAYS ",Active\nC,IFS" DAYS ",\nD,IFS (lapsed)" DAYS ",Active\nE,IFS" DAYS
          ",Retired\nF,IFS,2019-05-20,2022-12-31,Lapsed",
     "Status: Retired=inactive",
     "2 B IFS" READ "; 3 ? Status: empty; 4 ? Endorsement: lapsed; 5 E IFS inactive" READ
     "; 6 F IFS lapsed 2019-05-20 2022-12-31"},
    {0, HEAD "\nInactive members\nB,IFS" DAYS "\nRegion 2\nC,IFS" DAYS "\nActive\nD,IFS" DAYS, NULL,
     "3 B IFS inactive" READ "; 5 ? under Region 2; 7 D IFS" READ
     " # Row 2: \"Inactive members\" is a heading*"},
    {0, "Roster 2026\n" HEAD "\nInactive\nB,IFS" DAYS "\nRoster 2026\n" HEAD "\nC,IFS" DAYS, NULL,
     "4 B IFS inactive" READ "; 7 C IFS inactive" READ " #*"},
    {0, "Lapsed in 2025\n" HEAD "\nB,IFS" DAYS, "under Lapsed in 2025=leave-out",
     "3 - This row is left out, as you said."},
    {0,
     HEAD "\nAda Mock (deceased)"
          ",IFS" DAYS "\nBen Mock*,IFS" DAYS "\nCy Mock,IFS" DAYS " (lapsed)",
     NULL, "2 - *(deceased)*; 3 ? Name: *; 4 ? no-such-day"},
    /* Names and IDs */
    {0,
     HEAD "\nThe late Rue Mock,IFS" DAYS "\nEstate of Xan Mock,IFS" DAYS "\nLateefa Mock,IFS" DAYS,
     NULL, "2 ? The late Rue Mock; 3 ? Estate of Xan Mock; 4 Lateefa Mock*"},
    {0, HEAD "\nNed & Olga Mock,IFS" DAYS "\nAda and Ben Mock,IFS" DAYS "\nCy Anders,IFS" DAYS,
     NULL, "2 ? Ned & Olga Mock; 3 ? Ada and Ben Mock; 4 Cy Anders*"},
    {0, HEAD "\n\"Van Mock, Ada\",IFS" DAYS "\n\"Ben Mock, LCSW\",IFS" DAYS, NULL,
     "2 Ada Van Mock IFS" READ "; 3 Ben Mock, LCSW IFS" READ "*"},
    {0, HEAD "\n\"Sample Mock, Ada\",IFS" DAYS, NULL, "2 ? Sample Mock, Ada"},
    {0, HEAD "\n\"Sample Mock, Ada\",IFS" DAYS, "Sample Mock, Ada=last-first",
     "2 Ada Sample Mock IFS" READ},
    {0, "Endorsed Professional,Endorsement,Since,Until\nB,IFS" DAYS, NULL, "2 B IFS" READ},
    {0,
     "ID," HEAD "\nM1,Ida,IFS" DAYS "\nM1,Otto,IFS" DAYS "\nM2,\"Pia Mock, MSW\",IFS" DAYS
     "\nM2,Pia Mock,IFA" DAYS,
     NULL, "2 ? ID M1; 3 ? ID M1; 4 Pia Mock, MSW M2 IFS*; 5 Pia Mock* M2 IFA*"},
    {0, "ID," HEAD "\nM1,Ida,IFS" DAYS "\nM1,Otto,IFS" DAYS "\nn/a,Pia,IFS" DAYS, "ID M1=two",
     "2 Ida IFS" READ "; 3 Otto IFS" READ "; 4 Pia IFS" READ
     " # Row 4: \"n/a\" under \"ID\" counts as empty."},
    /* Days, amounts, and hours */
    {0, HEAD "\nB,IFS,2019,12/2026\nC,IFS,2020,Lifetime",
     "Since: year=first-day|Until: month=last-day",
     "2 B IFS 2019-01-01 2026-12-31; 3 ? Until: Lifetime"},
    {IMPORT_PAYMENTS,
     PAYMENTS "\nB,2026-12-01T00:00:00Z,25 USD\nC,2026-12-01T02:00:00.000Z,25\nD,\"Dec 1, 2026 "
              "11:30 PM PST\",25\nE,2026-12-01 10:00 IST,25\nF,2026-12-01,A$25",
     NULL,
     "2 B 2026-12-01 2500; 3 C 2026-11-30 2500; 4 D 2026-12-02 2500; 5 ? zone IST; 6 ? "
     "number-invalid"},
    {IMPORT_PAYMENTS,
     PAYMENTS
     ",Memo\nB,2026-12-01,25,Invoice 104\nC,2026-12-01,25,Invoice 2055\nD,2026-12-01,25,Conference",
     "Memo: Invoice #=late",
     "2 B late 2026-12-01 2500; 3 C late 2026-12-01 2500; 4 - This payment is for \"Conference\"*"},
    {IMPORT_PAYMENTS, PAYMENTS ",Event\nB,2026-12-01,25,Fall conference", NULL,
     "2 - This payment is for \"Fall conference\"*"},
    {IMPORT_PAYMENTS, PAYMENTS ",Memo,Notes\nB,2026-12-01,25,Renewal,conference ticket", NULL,
     "2 ? Notes: conference ticket*"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",For\nB" PAID ",Processing fee\nC" PAID ",Application registration fee\nD" PAID
              ",Conference registration\nE" PAID ",Renewal processing fee",
     NULL,
     "2 B processing" TAKEN "; 3 C registration" TAKEN
     "; 4 - This payment is for*; 5 ? For: Renewal processing fee"},
    {IMPORT_PAYMENTS, PAYMENTS ",For\nB" PAID ",pending",
     "For: pending=late|status For: pending=import", "2 B late" TAKEN},
    /* Columns that are not used */
    {IMPORT_PAYMENTS,
     PAYMENTS ",How,Item ID\nB" PAID ",No payment,\nC" PAID ",,Gala\nD" PAID ",25,\nE" PAID
              ",Check no. 104,prod_Nffr",
     NULL, "2 ? How: No payment; 3 ? Item ID: Gala; 4 ? How: 25; 5 E" TAKEN " # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Origin,Origin details\nB" PAID ",Member renewal,Individual\nC" PAID
              ",Member application,\nD" PAID ",Online store order,",
     NULL,
     "2 ? Origin: Member renewal ? Origin details: Individual; 3 ? Origin: Member application; 4 ? "
     "Origin: Online store order # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Line Item,Balance\nB" PAID ",Endorsement renewal,25.00\nC" PAID
              ",Annual dues,0\nD" PAID ",T-shirt,0\nE" PAID ",Renewal,$0.00",
     NULL,
     "2 ? Balance: #.#; 3 - This payment is for*; 4 - This payment is for*; 5 E renewal" TAKEN
     " # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Fund name\nB" PAID ",Gala\nC" PAID ",Family\nD" PAID ",Renewal\nE" PAID
              ",DUES-2027\nF" PAID ",TRUE\nG" PAID ",Check 104\nH" PAID ",A-17\nI" PAID
              ",\"Dec 2, 2026\"",
     NULL,
     "2 ? Fund name: Gala; 3 ? Fund name: Family; 4 ? Fund name: Renewal; 5 ? Fund name: DUES-#; 6 "
     "? Fund name: TRUE; 7 G" TAKEN "; 8 H" TAKEN "; 9 ? Fund name: date # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Fund,Owed\nB" PAID ",Gala,5\nC" PAID ",bounced,\nD" PAID ",Renewal for Ben Mock,",
     "Fund=import-all|Owed=import-all",
     "2 B" TAKEN "; 3 ? Fund: bounced; 4 ? whose Fund: Renewal for Ben Mock # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Amount due,Saldo,Dues,Cleared\nB" PAID ",25,,,\nC" PAID ",,25.00,,\nD" PAID
              ",,,25,\nE" PAID ",,,,0\nF" PAID ",0,0.00,0,1",
     NULL,
     "2 ? Amount due: 25; 3 ? Saldo: #.#; 4 ? Dues: amounts; 5 ? Cleared: 0; 6 F" TAKEN " # *"},
    {IMPORT_PAYMENTS, PAYMENTS ",Dues\nB" PAID ",10\nC" PAID ",bounced", "Dues: amounts=included",
     "2 B" TAKEN "; 3 ? Dues: bounced"},
    {IMPORT_PAYMENTS, "Name,Date,Amount paid,Amount due\nB" PAID ",25\nC" PAID ",50", NULL,
     "2 B" TAKEN "; 3 ? Amount due: 50 # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Customer ID,Card Brand,Card Address State,Seller Message,Statement "
              "Descriptor,Mode,Converted Currency,Payment Source Type,Town/City,Country,Balance "
              "Impact,Sales Tax\nB" PAID ",cus_NffrFeUf,Visa,Ohio,Payment complete.,EXAMPLE "
              "ORG,Live,usd,card,Salem,United States,Credit,1.50",
     NULL, "2 B" TAKEN " # *"},
    {IMPORT_PAYMENTS, "Name,Invoice date,Invoice Amount\nB" PAID "\nC" PAID, NULL,
     "2 ? invoices; 3 ? invoices"},
    {IMPORT_PAYMENTS, "Name,Invoice date,Invoice Amount\nB" PAID, "invoices=import", "2 B" TAKEN},
    {IMPORT_PAYMENTS, "Name,Invoice date,Amount,Balance\nB" PAID ",0.00\nC" PAID ",", NULL,
     "2 B" TAKEN "; 3 ? invoices # *"},
    {IMPORT_PAYMENTS, "Name,Date,Invoice Amount,Status\nB" PAID ",Paid", NULL, "2 B" TAKEN},
    {IMPORT_PAYMENTS, "Name,Paid,Amount,Invoice date\nB" PAID ",2026-11-01", NULL,
     "2 B" TAKEN " # *"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours,Employer,Came\nB,Training,2026-12-01,1,Clinic,Registered\nC,Training,"
     "2026-12-01,1,Clinic,No\nD,Training,2026-12-01,1,Clinic,0\nE,Training,2026-12-01,1,Clinic,"
     "Attended",
     NULL, "2 ? Came: Registered; 3 ? Came: No; 4 ? Came: 0; 5 E Training 2026-12-01 100 # *"},
    {IMPORT_MEMBERSHIPS,
     "Name,Until,Member "
     "type,Balance\nB,2027-08-01,Prospect,0\nC,2027-08-01,Student,60\nD,2027-08-01,"
     "Student,0",
     NULL, "2 ? Member type: Prospect; 3 ? Balance: 60; 4 D 2027-08-01 # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Saldo,Balance due\nB" PAID ",15,0\nC" PAID ",0,15\nD" PAID ",\"15,50\",\nE" PAID
              ",0,$0.00",
     NULL, "2 ? Saldo: 15; 3 ? Balance due: 15; 4 ? Saldo: #,#; 5 E" TAKEN " # *"},
    /* Words beside people and memberships */
    {0, MISC, NULL, "2 B *; 3 ? Misc: left the field; 4 D *; 5 E *; 6 ? Misc: RIP # *"},
    {0, MISC, "Misc: words=import", "2 B IFS" READ "; 3 C IFS" READ "; *; 6 ? Misc: RIP # *"},
    {0, MISC, "Misc=import-all", "2 B IFS" READ "; 3 C IFS" READ "; *; 6 ? Misc: RIP # *"},
    {0, MISC, "Misc: words=each|Misc: left the field=lapsed",
     "2 ? Misc: likes tea; 3 C IFS lapsed" READ "; 4 D *"},
    {IMPORT_MEMBERSHIPS,
     "Name,Until,Payment,Kind\nB,2027-08-01,to follow,\nC,2027-08-01,Check 104,\n"
     "D,2027-08-01,,Trial\nE,2027-08-01,,Prospect",
     "Kind: words=import",
     "2 ? Payment: words; 3 C 2027-08-01; 4 D 2027-08-01; 5 ? Kind: Prospect # *"},
    {0,
     HEAD ",Employer,Job title,Degree,Preferred language,Race/Ethnicity,Certificate number,Balance"
          "\nB,IFS" DAYS ",Clinic,Nurse,MSW,Spanish,Asian,MASS-1204,60",
     NULL, "2 B IFS" READ " # *"},
    {0, HEAD APRICOT "\nB,IFS" DAYS APRICOT_ROW, NULL, "2 B IFS" READ " # *"},
    {IMPORT_MEMBERSHIPS, "Name,Renewal due" APRICOT "\nB,2027-08-01" APRICOT_ROW, NULL,
     "2 B 2027-08-01 # *"},
    {IMPORT_MEMBERSHIPS,
     "[Contact Name],[Expiration Date],[Username],[Member Type],[Group],[Name | Prefix],"
     "[Organization],[Key Contact],[Auto Renew]\nB,2027-08-01,bmock,Individual,Board,Dr.,Clinic,"
     "false,true",
     NULL, "2 B 2027-08-01 # *"},
    /* A title that names a kind of hours */
    {IMPORT_HOURS, "Name,Type,Title,Date,Hours\nB,RSC,Clinical supervision,2026-12-01,1", NULL,
     "2 ? Reflective supervision titled Clinical supervision"},
    {IMPORT_HOURS, TITLES, NULL,
     "2 ? Training titled DEI workshop; 3 ? Training titled Giving reflective supervision; 4 ? "
     "Reflective supervision titled Peer group; 5 E Training Play *; 6 F Training on diversity*; "
     "7 G Reflective supervision RSC in May *"},
    {IMPORT_HOURS, TITLES,
     "Training titled DEI workshop=DEI|Training titled Giving reflective supervision=Training|"
     "Reflective supervision titled Peer group=leave-out",
     "2 B Training on diversity*; 3 C Training Giving *; 4 - This row is left out, as you said.; 5 "
     "E *"},
    {IMPORT_HOURS, "Name,Title,Date,Hours\nB,Racial equity,2026-12-01,1\nC,DEI,2026-12-01,1",
     "kind of hours=Training|DEI=Training",
     "2 ? Training titled Racial equity; 3 C Training DEI *"},
    /* Quantities, and the headings of other programs */
    {IMPORT_PAYMENTS, PAYMENTS ",Quantity\nB" PAID ",2\nC" PAID ",1\nD" PAID ",0\nE" PAID ",3",
     "Quantity: 3=import", "2 ? Quantity: 2; 3 C" TAKEN "; 4 D" TAKEN "; 5 E" TAKEN " # *"},
    {IMPORT_PAYMENTS, "Received From,Date,Amount,Num\nB" PAID ",1204", NULL, "2 B 1204" TAKEN},
    {IMPORT_PAYMENTS,
     "Customer Name,Date,Total Collected,Gross Sales,Fees,Net Total\nB" PAID
     ",$25.00,-$1.03,$23.97",
     NULL, "2 B" TAKEN " # *"},
    {IMPORT_HOURS, "Name,Kind,Date,Hours,Facilitator\nB,Training,2026-12-01,1,Ada Mock", NULL,
     "2 B Training 2026-12-01 100 # Row 2: The supervisor is used only*"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours,Facilitator,Supervisor\nB,RSC,2026-12-01,1,Ada Mock,Cy Mock", NULL,
     "2 B Reflective supervision 2026-12-01 100 # *: \"Facilitator\"."},
    /* A second date or address */
    {IMPORT_PAYMENTS,
     "Name,Check date,Amount,Deposit date,Date received\nB" PAID ",2026-12-08,2026-12-04", NULL,
     "2 B" TAKEN " # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Written,Available on\nB" PAID ",2026-11-20,2026-12-03\nC" PAID ",2026-12-01,", NULL,
     "2 ? Written: date; 3 C" TAKEN " # *"},
    {IMPORT_MEMBERSHIPS,
     "Name,Expiration date,New expiration date\nB,2027-03-01,2028-03-01\nC,2027-03-01,",
     "New expiration date: date=use", "2 B 2028-03-01; 3 C 2027-03-01"},
    {0, HEAD ",Old email,New email\nB,IFS" DAYS ",a@x.example,b@x.example", NULL,
     "2 ? Old email: email ? New email: email # *"},
    {0, HEAD ",Old email,New email\nB,IFS" DAYS ",a@x.example,b@x.example", "New email: email=use",
     "2 B b@x.example IFS" READ " # *: \"Old email\"."},
    {0, HEAD ",Email,Updated email\nB,IFS" DAYS ",a@x.example,b@x.example", NULL,
     "2 ? Updated email: email # *"},
    /* Marks, dates, and percentages */
    {0,
     HEAD ",Still endorsed?,Opt out of registry,DOD,Gender,Newsletter,Join date\nB,IFS" DAYS
          ",Yes,No,,X,No,2018-01-05\nC,IFS" DAYS ",No\nD,IFS" DAYS "\nE,IFS" DAYS
          ",Yes,Yes\nF,IFS" DAYS ",Yes,,2026-01-20",
     NULL,
     "2 B IFS" READ "; 3 ? Still endorsed?: No; 4 ? Still endorsed?: empty; 5 ? Opt out of "
     "registry: Yes; 6 ? DOD: #-#-# # *"},
    {IMPORT_MEMBERSHIPS,
     "Name,Until,Member?,Do not email,Date left,Visits\nB,2027-03-01,No,,,1\n"
     "C,2027-03-01,Yes,X,,0\nD,2027-03-01,Yes,,\"May 3, 2026\",7",
     NULL, "2 ? Member?: No; 3 ? Do not email: X; 4 ? Date left: date # *"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours,Withdrew,% complete\nB,RSC,2026-12-01,1,2026-11-20,\n"
     "C,RSC,2026-12-01,1,,40\nD,RSC,2026-12-01,1,,100",
     NULL, "2 ? Withdrew: date; 3 ? % complete: 40; 4 D * 100 # *"},
    {IMPORT_PAYMENTS, PAYMENTS ",Check no\nB" PAID ",300\n,2026-12-05,-25,0300", NULL,
     "2 ? row 2 returned; 3 - *"},
    /* A second fee, and a second kind of hours */
    {IMPORT_PAYMENTS,
     "Name,Date,Renewal fee,Late fee,Processing fee,Exam,Transaction fee,Renewal year\nB" PAID
     ",10,,,,\nC" PAID ",,1.50,,,\nD" PAID ",,,50,,\nE" PAID ",Paid,,,,\nF" PAID
     ",0,0.00,,1.03,2026",
     NULL,
     "2 ? without Late fee; 3 ? without Processing fee; 4 ? without Exam; 5 ? without Late fee; 6 "
     "F "
     "renewal" TAKEN " # *"},
    {IMPORT_PAYMENTS, PAYMENTS ",Late fee\nB" PAID ",10", "without Late fee=import",
     "2 B" TAKEN " # *"},
    {IMPORT_HOURS,
     "Name,Date,Training hours,Number of RSC hours,Diversity,Course ID\nB,2026-12-01,3,2,,\n"
     "C,2026-12-01,3,1:30,,\nD,2026-12-01,3,,3,\nE,2026-12-01,3,0,,17",
     "kind of hours=Training",
     "2 ? without Number of RSC hours; 3 ? without Number of RSC hours; 4 ? without Diversity; 5 E "
     "Training 2026-12-01 300 # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Second payment,Total,Renewal fee paid\nB" PAID ",15,,\nC" PAID ",,35,\nD" PAID
              ",,,0\nE" PAID ",,25,",
     NULL,
     "2 ? without Second payment; 3 ? without Total; 4 ? Renewal fee paid: 0; 5 E" TAKEN " # *"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours,Day 2,Individual,Hours attended\nB,RSC,2026-12-01,3,4,,\n"
     "C,RSC,2026-12-01,3,,1.5,\nD,RSC,2026-12-01,3,,,0\nE,RSC,2026-12-01,\"1,30\",,,",
     NULL,
     "2 ? without Day 2; 3 ? without Individual; 4 ? Hours attended: 0; 5 ? hours with a point # "
     "*"},
    /* Cells that can be read in two ways */
    {IMPORT_HOURS, POINTS, NULL, "2 ? hours with a point; 3 C * 150; 4 D * 130"},
    {IMPORT_HOURS, POINTS, "hours with a point=minutes", "2 B * 150; 3 C * 183; 4 D * 130"},
    {IMPORT_HOURS, POINTS, "hours with a point=decimal", "2 B * 130; 3 C * 150; 4 D * 130"},
    {0, HEAD "\nB,IFA (expired)" DAYS "\nOla RIP,IFS" DAYS "\nOla Rip,IFA" DAYS, NULL,
     "2 ? lapsed before its date; 3 ? Name: RIP; 4 Ola Rip IFA" READ},
    /* A bank's directions */
    {IMPORT_PAYMENTS,
     PAYMENTS ",Details\nB" PAID ",Credit\nB" PAID ",Debit\nC" PAID ",ACH_DEBIT\nD" PAID
              ",Debit card",
     NULL, "2 ? row 2 returned; 3 ? Details: Debit; 4 ? Details: ACH_DEBIT; 5 D" TAKEN "*"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",Credit Debit Indicator,Card Funding\nB" PAID ",Credit,debit\nC" PAID ",D,credit",
     NULL, "2 B" TAKEN "*; 3 ? Credit Debit Indicator: D*"},
    {IMPORT_PAYMENTS, "Name,Date,Debit,Credit\nB,2026-12-01,,25\nC,2026-12-01,25,", NULL,
     "2 B" TAKEN "; 3 - This is money that went out*"},
    /* PayPal's references and days */
    {IMPORT_PAYMENTS,
     PAYMENTS ",Type,Transaction ID,Reference Txn ID\nB" PAID ",Payment,T1,\nB" PAID
              ",Payment,T2,\nC" PAID ",Payment,T3,\nD" PAID
              ",Payment,T4,\nB,2026-12-02,-25,Payment Refund,R1,T1\n"
              "C,2026-12-02,-10,Payment Refund,R2,T3\nD,2026-12-02,-25,Payment Hold,R3,T4",
     NULL, "2 - Row 6 pays*; 3 B T2" TAKEN "; 4 ? row 4 returned; 5 ? row 5 returned; 6 - *"},
    {IMPORT_PAYMENTS, "Name,Date,Time,TimeZone,Gross\nB,12/01/2026,09:00:00,PST,25", NULL,
     "2 B" TAKEN},
    {IMPORT_PAYMENTS, "Name,Date,Time,TimeZone,Gross\nB,12/01/2026,09:00:00,GMT,25", NULL,
     "2 ? month-or-day-first"},
    {IMPORT_PAYMENTS, "Name,Date,TimeZone,Gross\nB,01/12/2026,PST,25\nC,13/11/2026,PST,25", NULL,
     "2 B" TAKEN "; 3 C*"},
    /* Zoom's reports, and CEUs */
    {IMPORT_HOURS, ZOOM "\nB,b@x.example,90,Yes", "kind of hours=Training",
     "2 ? day of the meeting # *"},
    {IMPORT_HOURS, ZOOM "\nB,b@x.example,90,Yes",
     "kind of hours=Training|day of the meeting=2026-12-01",
     "2 B b@x.example Training 2026-12-01 150 # *"},
    {IMPORT_HOURS,
     "Meeting ID,Topic,Start Time,End Time,User Email,Duration (Minutes),Participants\n"
     "123,Play,11/30/2026 09:00:00 AM,11/30/2026 10:30:00 AM,us@x.example,90,1\n\n" ZOOM
     "\nB,b@x.example,90,No",
     "Play=Training", "5 B b@x.example Training Play 2026-11-30 150 # *"},
    {IMPORT_HOURS,
     "Name (Original Name),User Email,Join Time,Leave Time,Duration (Minutes),Guest,In Waiting "
     "Room\n"
     "B,,11/30/2026 09:00:00 AM,11/30/2026 10:00:00 AM,60,Yes,No\n"
     "C,,11/30/2026 09:00:00 AM,11/30/2026 09:05:00 AM,5,Yes,Yes",
     "kind of hours=Training", "2 B Training 2026-11-30 100; 3 ? In Waiting Room: Yes # *"},
    {IMPORT_PAYMENTS,
     "Date,Name,Type,Gross,From Email Address,To Email Address,Item Title\n"
     "2026-12-01,B,Invoice Sent,40,us@x.example,b@x.example,Renewal",
     "Type: Invoice Sent=import", "2 B b@x.example renewal 2026-12-01 4000 # *"},
    {IMPORT_MEMBERSHIPS,
     "First name,Last name,Until\nBlake Jr.,Sample,2027-12-31\n\"Ada, III\",\"Sample, "
     "MSW\",2027-12-31\nIv,Sample,2027-12-31",
     NULL,
     "2 Blake Sample Jr. 2027-12-31; 3 Ada Sample, III, MSW 2027-12-31; 4 Iv Sample 2027-12-31"},
    {IMPORT_MEMBERSHIPS,
     "First name,Last name,Until\n\"Rita, LICSW, IMH-E\",Sample,2027-12-31\nAna "
     "PhD,Sample,2027-12-31\n"
     "\"Mary, Beth\",Sample,2027-12-31\nSue,\"Sample, formerly Mock\",2027-12-31\nJo "
     "MA,Sample,2027-12-31",
     NULL,
     "2 Rita Sample, LICSW, IMH-E 2027-12-31; 3 Ana Sample PhD 2027-12-31; 4 ? Mary, Beth Sample; "
     "5 ? Sue Sample, formerly Mock; 6 Jo MA Sample 2027-12-31"},
    {IMPORT_MEMBERSHIPS, "First name,Last name,Until\nRita - ask Robin,Sample,2027-12-31",
     "Name: ask Robin=import", "2 Rita Sample 2027-12-31"},
    {IMPORT_ENDORSEMENTS,
     "Name,Endorsement,Endorsed on,Renewed through,Status,Renewal,Still missing,Last reminder,Last "
     "day to renew\n"
     "B,IFS,2019-05-20,2026-12-31,Active,Something missing,\"the renewal form, 15 hours of "
     "training\",2026-12-01,2027-01-31",
     NULL, "2 B IFS 2019-05-20 2026-12-31 # *"},
    {IMPORT_HOURS, CEUS, NULL, "2 ? hours per unit; 3 C Training 2026-12-01 200"},
    {IMPORT_HOURS, CEUS, "hours per unit=10",
     "2 B Training 2026-12-01 300; 3 C Training 2026-12-01 200"},
    {IMPORT_HOURS, CEUS, "hours per unit=1", "2 B Training 2026-12-01 30; *"},
    /* Whose payment it is */
    {IMPORT_PAYMENTS,
     PAYMENTS ",For,Note\nAda Mock" PAID ",Renewal for Ben Mock,\nAda Mock" PAID
              ",,cy sample's renewal\nAda Mock" PAID ",Renewal - Di Sample,\nAda Mock" PAID
              ",MassAIMH IFS renewal 2027 for Ada Mock,Renewal\nAda Mock" PAID ",Renewal,for Eve",
     "Note=import-all|For=import-all",
     "2 ? whose For: Renewal for Ben Mock; 3 ? whose Note: cy sample's renewal; 4 ? whose For: "
     "Renewal - Di Sample; 5 Ada Mock renewal" TAKEN "; 6 ? whose Note: for Eve # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",For,Email\nAda Mock" PAID ",Renewal for Ben Mock,a@x.example\nAda Mock" PAID
              ",Late fee for Cy,a@x.example\n" PAID ",Renewal for Di Mock,a@x.example",
     "whose For: Renewal for Ben Mock=named|whose For: Late fee for Cy=payer",
     "2 Ben Mock renewal" TAKEN "; 3 Ada Mock a@x.example late" TAKEN
     "; 4 Di Mock a@x.example renewal" TAKEN},
    /* Notes */
    {0,
     HEAD ",Notes\nB,IFS" DAYS ",went to Ohio\nC (on sabbatical),IFS" DAYS
          "\nAda (Addie) Mock,IFS" DAYS ",n/a\nE,IFS" DAYS ",,ask Robin\nF - call first,IFS" DAYS,
     NULL,
     "2 ? all notes; 3 ? Name: (on sabbatical); 4 Ada (Addie) Mock IFS" READ
     "; 5 ? all notes; 6 ? Name: call first # *"},
    {0,
     HEAD ",Notes\nB,IFS" DAYS ",likes tea\nC,IFS" DAYS ",went to Ohio\nD,IFS" DAYS
          ",RIP\nE,IFS" DAYS ",in Iowa\n\"Mock (she/her), Fay\",IFS" DAYS,
     "Notes: likes tea=import-all|Notes: went to Ohio=lapsed|Name: (she/her)=import",
     "2 B IFS" READ "; 3 C IFS lapsed" READ "; 4 ? Notes: RIP; 5 E IFS" READ "; 6 Fay Mock IFS" READ
     " # *"},
    {IMPORT_PAYMENTS,
     PAYMENTS ",For\nB" PAID " (cash),\nC" PAID " (rest to come),\nD" PAID " (bounced),\nE" PAID
              ",Renewal first half",
     "Amount: (cash)=import",
     "2 B" TAKEN
     "; 3 ? Amount: (rest to come); 4 ? Amount: # (bounced); 5 ? For: Renewal first half"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours\nB,Training (slept),2026-12-01,1\nC,RSC (group),2026-12-01,1 (of 3)",
     NULL, "2 ? Kind: (slept); 3 ? Hours: (of #)"},
    {0, HEAD ",Notes\nB,IFS" DAYS ",RIP\nC,IFS" DAYS ",DO NOT LIST on website", NULL,
     "2 ? Notes: RIP; 3 ? Notes: DO NOT LIST*"},
    {IMPORT_HOURS,
     "Attendee,Session,Date,Hours\nB,Group,2026-12-01,1\nB,Clinical supervision,2026-12-02,1",
     "Group=RSC|kind of hours=RSC",
     "2 B Reflective supervision Group 2026-12-01 100; 3 ? Clinical supervision"},
    {IMPORT_HOURS,
     "Attendee,Title,Date,Duration (minutes)\nB,Play,2026-12-01,90\nC,Play,2026-12-01,45",
     "kind of hours=Training", "2 B Training Play 2026-12-01 150; 3 C Training Play 2026-12-01 75"},
    {IMPORT_HOURS,
     "Name,Kind,Date,Hours\nB,Clinical supervision,2026-12-01,1\nC,RSC,2026-12-01,1 "
     "1/2\nD,RSC,2026-12-01,1:75\nE,RSC,2026-12-01,2 CEUs",
     NULL,
     "2 ? Clinical supervision; 3 C Reflective supervision 2026-12-01 150; 4 ? number-invalid; 5 ? "
     "number-invalid"},
    /* A reference is a whole cell or one of its words, but never the amount or the date. */
    {IMPORT_PAYMENTS, CHECKED("check 300 301") "Cy Mock,2026-12-05,10,check 300 301,Returned,",
     NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Cy Mock,2026-12-05,10,,Returned,was #0300 (bank)", NULL,
     MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("check 300") "Cy Mock,2026-12-05,10,300,Returned,", NULL,
     MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("T300") "Cy Mock,2026-12-05,10,300,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "Cy Mock,2026-12-05,300,,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("2026-12-05") "Cy Mock,2026-12-05,10,,Returned,", NULL, STAYS},
    /* Only a later return with the same person, reference, and amount is certain. */
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-02,25,300,Returned,", NULL,
     "2 - Row 3 pays this payment back.*"},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-01,25,300,Returned,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-02,20,300,Returned,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Cy Mock,2026-12-02,25,300,Returned,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-02,25,300,Returned,reversed", NULL,
     MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("cash") "Bo Sample,2026-12-02,25,cash,Returned,", NULL, MAY_BE_BACK},
    /* A good payment often follows one that failed or went back. */
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-11-30,25,300,Failed,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-01,25,300,Failed,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-02,25,301,Failed,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-11-30,25,299,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "Bo Sample,2026-12-01,25,299,Returned,", NULL, MAY_BE_BACK},
    /* A bank shortens the name or leaves it out, and a treasurer adds a footnote. */
    {IMPORT_PAYMENTS, CHECKED("300") "B. Sample,2026-12-01,25,,Returned,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "B. Sample,2026-11-30,25,,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "B. Sample,2026-12-01,20,,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "C. Sample,2026-12-01,25,,Returned,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "Returned item,2026-12-05,25,,,", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Returned item,2026-12-05,20,,,", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "* Check 300 bounced", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "* The check from Sample bounced", NULL, MAY_BE_BACK},
    {IMPORT_PAYMENTS, CHECKED("300") "Cy" PAID ",301,Failed\nCheck 301 bounced", NULL, STAYS},
    {IMPORT_PAYMENTS, CHECKED("300") "* Check 301 bounced", NULL, "2 ? under * Check 301*"},
    /* A column of ages fills in what the endorsement leaves open, and must not contradict it. */
    {IMPORT_ENDORSEMENTS,
     HEAD ",Ages\nB,Family Specialist" DAYS ",0\nC,Family Specialist" DAYS ",3\nD,IFS" DAYS
          ",3-6\nE,Family Specialist" DAYS ",7",
     NULL, "2 B IFS" READ "; 3 C ECFS" READ "; 4 ? *; 5 ? *"},
};

START_LOOP_TEST(a_list_is_read_or_asks, 0, G_N_ELEMENTS(cases))
{
    g_autoptr(GString) said =
        read_list("MassAIMH", cases[_i].kind, cases[_i].csv, cases[_i].reading);
    ck_assert_msg(g_pattern_match_simple(cases[_i].read, said->str), "%s", said->str);
}
END_TEST

/* ---- what is assumed ---- */

#define NOTED(note) HEAD ",Notes\nB,IFS" DAYS "," note
#define LINE(text) HEAD "\nBo Mock,IFS" DAYS "\nCy Mock,IFS" DAYS "\n" text
#define SLIP "Giver,Given,Sum\nAda Mock,2026-12-01,$25\nBen Mock,2026-12-01,$25"
static const struct {
    enum import_kind kind;
    const char *csv, *reading, *read;
} on_page[] = {
    {0, "Robin's master list\n" HEAD "\nB,IFS" DAYS, NULL,
     "3 B IFS" READ " # \"Robin's master list\" is a title, so we skip it."},
    {0, "Roster\n" HEAD "\nB,IFS" DAYS, "whole-list/under Roster=ask", "3 ? under Roster"},
    {0, "Robin's\n" HEAD "\nB,IFS" DAYS, "under Robin's=leave-out",
     "3 - This row is left out, as you said."},
    {0, "Lapsed members\n" HEAD "\nB,IFS" DAYS, NULL, "3 ? under Lapsed members"},
    {0, "Not for the registry\n" HEAD "\nB,IFS" DAYS, NULL, "3 ? under Not for the registry"},
    {IMPORT_PAYMENTS, "Robin's\n" PAYMENTS "\nB" PAID, NULL, "3 ? under Robin's"},
    {IMPORT_PAYMENTS, PAYMENTS "\nB" PAID "\nTotal received,,25", NULL,
     "2 B" TAKEN " # Row 3: \"Total received\" is a total, so we skip it."},
    {IMPORT_PAYMENTS, PAYMENTS "\nTotal Care" PAID "\nTotal Care,,25",
     "skipped/skip Total Care=ask", "2 ? *; 3 ? *"},
    {0, HEAD "\n\"Mock, Ada\",IFS" DAYS, NULL,
     "2 Ada Mock IFS" READ " # *\"Mock, Ada\", the last*"},
    {0, HEAD "\n\"Mock, Ada\",IFS" DAYS, "name-order/all names=ask", "2 ? Mock, Ada"},
    {0, NOTED("likes tea") "\nC,IFS" DAYS ",likes tea\nD,IFS" DAYS ",new job", NULL,
     "2 B IFS" READ "; 3 C *; 4 D * under \"Notes\": \"likes tea\", \"new job\"."},
    {0, NOTED("likes tea"), "notes/Notes=ask", "2 ? Notes: likes tea #*"},
    {0, NOTED("likes tea"), "Notes: likes tea=lapsed", "2 B IFS lapsed*"},
    {0, NOTED("owes us $40"), NULL, "2 ? Notes: owes us $# #*"},
    {0, NOTED("keep her private"), NULL, "2 ? Notes: keep her private #*"},
    {0, NOTED("left the field"), NULL, "2 ? Notes: left the field #*"},
    {IMPORT_PAYMENTS, PAYMENTS ",Notes\nB" PAID ",mailed from work\nC" PAID ",T-shirt", NULL,
     "2 B" TAKEN "; 3 ? Notes: T-shirt #*"},
    {IMPORT_PAYMENTS, PAYMENTS ",District\nB" PAID ",Upstate", NULL,
     "2 B" TAKEN " # *\"Upstate\"."},
    {0, HEAD ",Picnic\nB,IFS" DAYS ",Yes", NULL, "2 B IFS" READ " # *\"Picnic\"*\"Yes\"."},
    {0, HEAD ",Misc\nB,IFS" DAYS ",tea", "column-unclear/Misc: words=ask", "2 ? Misc: words #*"},
    /* A column is known by its cells only if no other fits, and its heading says nothing else. */
    {IMPORT_PAYMENTS, SLIP, NULL,
     "2 Ada Mock" TAKEN "; 3 Ben Mock" TAKEN " # *\"Giver\" holds the name*"},
    {0, "Who,Reach,Holds,Got it,Until\nAda Mock,a@x.example,IFS" DAYS, NULL,
     "2 Ada Mock a@x.example IFS" READ " # *"},
    {0, "Name,Endorsement,Date of birth,Until\nB,IFS" DAYS, NULL, "The list needs a column*"},
    {0, "Name,Endorsement,One,Two\nB,IFS" DAYS, NULL, "The list needs a column*"},
    {IMPORT_PAYMENTS, "Ada Mock,2026-12-01,$25\nBen Mock,2026-12-01,$25", NULL, "The list needs*"},
    {IMPORT_PAYMENTS, "Checks\n" SLIP, "headings=2", "3 Ada Mock" TAKEN "; 4 Ben Mock*"},
    {IMPORT_PAYMENTS, PAYMENTS "\nCenter" PAID "\nCenter" PAID, "row 3 for=Jo 10, Lu",
     "2 Center" TAKEN "; 3 - This row is the same *; 3 - This row is the same *"},
    {IMPORT_PAYMENTS, PAYMENTS "\nCenter,2026-12-01,75",
     "row 2 for=Jo $25, and Al $25 AND Sandy $25", "2 Jo" TAKEN "; 2 Al" TAKEN "; 2 Sandy" TAKEN},
    {IMPORT_PAYMENTS, PAYMENTS ",For\nAda Mock,2026-12-01,50,\"Renewals for Jo Mock, Al Mock\"",
     NULL, "2 ? row 2 for"},
    {IMPORT_PAYMENTS, PAYMENTS ",For\nAda Mock,2026-12-01,50,Renewals for Jo and Al Mock",
     "row 2 for=Jo Mock, Al Mock", "2 Jo Mock renewal" TAKEN "; 2 Al Mock renewal" TAKEN},
    /* A weighty line that is no one's row */
    {0, LINE("Note: Bo Mock passed away in May"), NULL, "2 ? Bo Mock: Note: *; 3 Cy Mock IFS*"},
    {0, LINE("Bo Mock is deceased"), "Bo Mock: Bo Mock is deceased=deceased", "2 - *; 3 Cy Mock *"},
    {0, LINE("* Bo opted out"), NULL, "2 ? under * Bo opted out; 3 ? under *"},
    {0, LINE("Bo opted out"), "under Bo opted out=active", "2 Bo Mock *; 3 Cy Mock *"},
    {0, LINE("Bo Mock quit\nActive\nDi,IFS" DAYS), NULL, "2 ? Bo Mock: *; 3 Cy *; 6 Di *"},
    {0, LINE("Endorsed members list, by Robin"), NULL, "2 Bo Mock *; 3 Cy Mock *"},
    {IMPORT_PAYMENTS, SLIP, "headings=9", "That row is empty*"},
    {IMPORT_PAYMENTS, PAYMENTS "\nCenter,2026-12-01,90", "row 2 for=Jo Mock $40, k@x.example, Lu",
     "2 Jo Mock 2026-12-01 4000; 2 k@x.example" TAKEN "; 2 Lu" TAKEN},
};

START_LOOP_TEST(the_workspace_states_what_it_assumes, 0, G_N_ELEMENTS(on_page))
{
    is_on_page = true;
    g_autoptr(GString) said =
        read_list("MassAIMH", on_page[_i].kind, on_page[_i].csv, on_page[_i].reading);
    is_on_page = false;
    ck_assert_msg(g_pattern_match_simple(on_page[_i].read, said->str), "%s", said->str);
}
END_TEST

/* ---- an answer reaches only the question that it was given to ---- */

#define WORKERS                                                                                    \
    HEAD "\nAda,Infant Family Worker" DAYS "\nPia,Early Childhood Family Associate" DAYS           \
         "\nRo,Endorsed Reflective Supervisor ECMH-E" DAYS

struct trial {
    struct wf_table *table;
    struct import_list list;
};

static bool try_list(struct trial *trial, const char *association, enum import_kind kind,
                     const char *csv, const char *cell, const char *reading)
{
    g_autoptr(GPtrArray) cells = g_ptr_array_new_with_free_func(g_free),
                         readings = g_ptr_array_new_with_free_func(g_free);
    g_ptr_array_add(cells, g_strdup(cell));
    g_ptr_array_add(readings, g_strdup(reading));
    struct import_answers answers = {.kind = kind,
                                     .today = TODAY,
                                     .book = &book,
                                     .cells = cells,
                                     .readings = readings,
                                     .policy = wf_policy_association(&book, association)};
    struct wf_error error = {0};
    *trial = (struct trial){0};
    return !wf_table_read(wf_bytes_of(csv), NULL, &trial->table, &error) &&
           !import_list_read(trial->table, &answers, &trial->list, &error);
}

static void end_trial(struct trial *trial)
{
    import_list_free(&trial->list);
    wf_table_free(&trial->table);
}

static const struct import_question *question_at(const struct trial *trial, guint i)
{
    return &g_array_index(trial->list.questions, struct import_question, i);
}

static const char *key_at(const struct trial *trial, guint i)
{
    return question_at(trial, i)->about ? import_question_key(&trial->list, question_at(trial, i))
                                        : "";
}

/* A new text with all that became of a row. */
static char *fate_of(const struct trial *trial, unsigned number)
{
    GString *said = g_string_new(NULL);
    for (guint i = 0; i < trial->list.rows->len; i++) {
        const struct import_row *row = import_row_at(&trial->list, i);
        if (row->number == number)
            add_row(g_string_append(said, row->why), row, IMPORT_HOURS);
    }
    for (guint i = 0; i < trial->list.questions->len; i++) {
        if (question_at(trial, i)->row == number)
            g_string_append_printf(said, " ? %s", question_at(trial, i)->text);
    }
    return g_string_free(said, FALSE);
}

/* In each of these, all questions differ, though their texts are alike. */
static const struct {
    enum import_kind kind;
    const char *csv;
    unsigned questions;
} alike[] = {
    {IMPORT_ENDORSEMENTS, WORKERS "\nBo,Infant Family Associate" DAYS, 2},
    {IMPORT_ENDORSEMENTS, HEAD "\nAda & Ben Mock,IFS" DAYS "\nC,Ada & Ben Mock" DAYS, 2},
    {IMPORT_ENDORSEMENTS, HEAD ",Second endorsement\nB,Yes" DAYS ",\nC,IFS" DAYS ",Yes", 2},
    {IMPORT_ENDORSEMENTS, HEAD "\nB,\"IMHM, ECMHM\"" DAYS, 2},
    {IMPORT_ENDORSEMENTS, HEAD "\nB,IFS,2019-05-20,2027\nC,IFS,2019-05-20,Year", 2},
    {IMPORT_ENDORSEMENTS, HEAD ",Status\nB,IFS" DAYS ",Active\nC,IFS" DAYS ",\nD,IFS" DAYS ",Empty",
     2},
    {IMPORT_ENDORSEMENTS, HEAD ",Notes,Notes\nB,IFS" DAYS ",owes,\nC,IFS" DAYS ",,owes", 2},
    {IMPORT_ENDORSEMENTS, HEAD ",Notes,Notes: old\nB,IFS" DAYS ",owes,\nC,IFS" DAYS ",,quit", 2},
    {IMPORT_ENDORSEMENTS, HEAD ",Left,Left\nB,IFS" DAYS ",2026-01-05,\nC,IFS" DAYS ",,2026-01-06",
     2},
    {IMPORT_PAYMENTS, PAYMENTS ",Fund\nB" PAID ",2026-01-05\nC" PAID ",date", 2},
    {IMPORT_HOURS,
     "Name,Kind,Title,Date,Hours\nB,,Training,2026-12-01,1\nC,Training,,2026-12-01,1\nD,Play,,2026-"
     "12-01,1\nE,,Play,2026-12-01,1",
     3},
};

/* With the text of a question in a cell of the last row, only a question of that kind may have its key. */
static void plant(enum import_kind kind, const char *csv, const struct trial *open, guint asked,
                  enum import_column column)
{
    const struct import_question *question = question_at(open, asked);
    unsigned last = import_row_at(&open->list, open->list.rows->len - 1)->number;
    g_autofree char *cell =
        g_strdup_printf("%u %s=%s", last, import_column_meaning(column), question->about);
    struct trial planted;
    ck_assert(try_list(&planted, "MassAIMH", kind, csv, cell, ""));
    for (guint i = 0; i < planted.list.questions->len; i++) {
        const struct import_question *other = question_at(&planted, i);
        if (g_ascii_strcasecmp(key_at(&planted, i), key_at(open, asked)) == 0)
            ck_assert_msg(strcmp(other->code, question->code) == 0 &&
                              other->column == question->column,
                          "%s: %s and %s", cell, question->code, other->code);
    }
    end_trial(&planted);
}

static const char *const worded[] = {"scholarship",
                                     "to come",
                                     "1001 stop payment",
                                     "will pay",
                                     "TBD",
                                     "none",
                                     "n/a",
                                     "comp",
                                     "1001 lost",
                                     "1001 for Ned Sample",
                                     "1001-lost",
                                     "1001lost",
                                     "1001/bad",
                                     "COMP2027",
                                     "TBD-1",
                                     "1001?",
                                     "?",
                                     "no check",
                                     "to pay",
                                     "invoice",
                                     "credit",
                                     "will_pay",
                                     "ch_3MmlLrLkdIwHu7ix0snN0B15 lost"},
                         *const references[] = {"",
                                                "-",
                                                "1001",
                                                "#1001",
                                                "check 1001",
                                                "Check no. 1001",
                                                "ck1001",
                                                "1001 & 1002",
                                                "1001A",
                                                "INV-2026-0042",
                                                "cash",
                                                "credit card",
                                                "money order 77",
                                                "PayPal 8MC585209K746392H",
                                                "ch_3MmlLrLkdIwHu7ix0snN0B15",
                                                "pi_ABcdEFghIJklMN",
                                                "550e8400-e29b-41d4-abcd-446655440000",
                                                "Zelle JPM99abcdxyz"};

static bool asks_about_reference(const char *text)
{
    g_autofree char *csv = g_strconcat(PAYMENTS ",Check #\nBo Mock" PAID ",", text, NULL);
    g_autoptr(GString) said = read_list("MassAIMH", IMPORT_PAYMENTS, csv, NULL);
    return g_str_has_prefix(said->str, "2 ? ");
}

START_LOOP_TEST(words_in_a_reference_are_a_question, 0, G_N_ELEMENTS(worded))
{
    ck_assert_msg(asks_about_reference(worded[_i]), "%s", worded[_i]);
}
END_TEST

START_LOOP_TEST(a_real_reference_is_none, 0, G_N_ELEMENTS(references))
{
    ck_assert_msg(!asks_about_reference(references[_i]), "%s", references[_i]);
}
END_TEST

/* Names and supervisors are left to the comparison with the records. */
static const struct {
    enum import_kind kind;
    const char *headings, *cells;
} full_rows[] = {
    {IMPORT_ENDORSEMENTS,
     "Member ID,Endorsement,Age line,Since,Until,Member through,Last renewed,Status,Phone,Zip",
     "700,IFS,IMH" DAYS ",2026-12-31,2025-12-01,Active,555-0100,02139"},
    {IMPORT_MEMBERSHIPS, "Member ID,Member through,Status,Paid", "700,2026-12-31,Active,yes"},
    {IMPORT_PAYMENTS,
     "Member ID,Date,Time,Time zone,Amount,Reference,Status,Paid,Refund,Currency,Purpose",
     "700,2026-12-01,10:00:00,EST,25,1001,Paid,yes,0,USD,Renewal"},
    {IMPORT_HOURS, "Member ID,Date,End date,Hours,Kind,Title,Status",
     "700,2026-12-01,2026-12-01,1,Training,Play,Attended"}};

START_LOOP_TEST(no_used_column_swallows_words, 0, G_N_ELEMENTS(full_rows))
{
    g_auto(GStrv) cells = g_strsplit(full_rows[_i].cells, ",", 0);
    g_autoptr(GString) wrong = g_string_new(NULL);
    for (size_t place = 0; place <= g_strv_length(cells); place++) {
        g_autoptr(GString) csv = g_string_new(NULL);
        g_string_printf(csv, "Name,Address,%s\nBo Mock,1 Elm St", full_rows[_i].headings);
        for (size_t i = 0; cells[i]; i++)
            g_string_append_printf(csv, ",%s%s", cells[i], i == place ? " to come" : "");
        g_autoptr(GString) said = read_list("MassAIMH", full_rows[_i].kind, csv->str, NULL);
        if (g_str_has_prefix(said->str, "2 Bo Mock") != !cells[place])
            g_string_append_printf(wrong, " %zu", place);
    }
    ck_assert_msg(!wrong->len, "wrong at the places%s", wrong->str);
}
END_TEST

START_TEST(a_date_within_a_longer_cycle_is_asked_about)
{
    g_autoptr(GString) said = read_list(
        "NAIMH", IMPORT_ENDORSEMENTS,
        "Name,Endorsement,Since,Until\nB,IFS,2019-05-20,2026-12-31\nC,IFS,2019-05-20,2027-12-31",
        NULL);
    ck_assert_str_eq(said->str,
                     "2 ? due within a cycle, 2026-12-31; 3 C IFS 2019-05-20 2027-12-31");
}
END_TEST

START_TEST(an_own_name_is_only_for_the_age_lines_of_the_association)
{
    g_autoptr(GString) said = read_list("AAIMH-WA", IMPORT_ENDORSEMENTS, WORKERS, NULL);
    ck_assert_msg(g_pattern_match_simple("2 Ada IFA*; 3 ? Early Childhood Family Associate; 4 ? "
                                         "Endorsed Reflective Supervisor (ECMH-E) #*",
                                         said->str),
                  "%s", said->str);
}
END_TEST

START_LOOP_TEST(each_answer_changes_only_the_row_that_was_asked_about, 0, G_N_ELEMENTS(alike))
{
    struct trial open, answered;
    ck_assert(try_list(&open, "AAIMH-WA", alike[_i].kind, alike[_i].csv, "", ""));
    ck_assert_uint_eq(open.list.questions->len, alike[_i].questions);
    for (guint i = 0; i < open.list.questions->len; i++) {
        const struct import_question *question = question_at(&open, i);
        for (guint k = 0; k < i; k++)
            ck_assert_str_ne(key_at(&open, k), key_at(&open, i));
        for (size_t c = 0; c <= IMPORT_CHOICES_MAX; c++) {
            const char *answer = c ? question->choices[c - 1].name : IMPORT_LEAVE_OUT;
            if (!answer)
                break;
            g_autofree char *reading = g_strconcat(key_at(&open, i), "=", answer, NULL);
            ck_assert(try_list(&answered, "AAIMH-WA", alike[_i].kind, alike[_i].csv, "", reading));
            for (guint k = 0; k < open.list.rows->len; k++) {
                unsigned number = import_row_at(&open.list, k)->number;
                g_autofree char *before = fate_of(&open, number),
                                *after = fate_of(&answered, number);
                ck_assert_msg((strcmp(before, after) != 0) == (number == question->row),
                              "%s: row %u: %s", reading, number, after);
            }
            end_trial(&answered);
        }
    }
    end_trial(&open);
}
END_TEST

START_LOOP_TEST(no_cell_takes_the_key_of_another_question, 0, 5)
{
    static const enum import_column columns[] = {IMPORT_NAME, IMPORT_CATEGORY, IMPORT_CATEGORY_2,
                                                 IMPORT_TOPIC, IMPORT_TITLE};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        struct trial open;
        bool is_read = try_list(&open, "MassAIMH", cases[i].kind, cases[i].csv, "", "");
        for (guint q = 0; is_read && q < open.list.questions->len; q++) {
            if (question_at(&open, q)->about)
                plant(cases[i].kind, cases[i].csv, &open, q, columns[_i]);
        }
        end_trial(&open);
    }
}
END_TEST

START_TEST(a_question_writes_dates_as_the_association_does)
{
    struct trial trial;
    ck_assert(
        try_list(&trial, "AAIMH-WA", IMPORT_ENDORSEMENTS, RENEWED "\nE,IFS,03/04/2019,", "", ""));
    for (guint i = 0; i < trial.list.questions->len; i++)
        ck_assert_msg(!g_regex_match_simple("[a-z] [0-9]+, 20", question_at(&trial, i)->text, 0, 0),
                      "%s", question_at(&trial, i)->text);
    ck_assert_ptr_nonnull(strstr(question_at(&trial, 0)->text, "15 November 2026"));
    end_trial(&trial);
}
END_TEST

#define NAMED IMPORT_ENDORSEMENTS, HEAD "\n\"~\",IFS" DAYS
#define GIVEN IMPORT_MEMBERSHIPS, "First name,Last name,Until\n\"~\",Mock,2026-12-31"
#define DATED IMPORT_PAYMENTS, PAYMENTS "\nB,\"~\",25"
#define AMOUNT IMPORT_PAYMENTS, PAYMENTS "\nB,2026-12-01,\"~\""
#define LASTS IMPORT_HOURS, "Name,Kind,Date,Hours\nB,RSC,2026-12-01,~"
#define HOLDS IMPORT_ENDORSEMENTS, HEAD "\nB,\"~\"" DAYS
#define BY_PAYMENT(heading, cell) IMPORT_PAYMENTS, PAYMENTS "," heading "\nB" PAID "," cell
#define BY_HOURS(heading, cell)                                                                    \
    IMPORT_HOURS, "Name,Kind,Date,Hours," heading "\nB,RSC,2026-12-01,2," cell
#define BY_MEMBER(heading, cell) IMPORT_MEMBERSHIPS, "Name,Until," heading "\nB,2026-12-31," cell
#define BY_ENDORSED(heading, cell) IMPORT_ENDORSEMENTS, HEAD "," heading "\nB,IFS" DAYS "," cell

/* Each of the texts takes the place of the tilde, both in the list and in what is read. */
static const struct {
    enum import_kind kind;
    const char *csv, *texts, *read;
} variants[] = {
    {0, NOTED("~"),
     "passed|passed last spring|passed on|her passing|obituary in May|funeral was Friday|in "
     "hospice|falleció|opted out|opts out|DNR|DNL|needs more hours|nonrenewal|retires in May|"
     "resigning|quitting|relocated|discontinued|delisted|unpublished|hidden|wants privacy|"
     "wont be back|terminated|lapses soon|upgraded to IMHS|now IFS|pd ck|sent by mistake|will be "
     "missed|wrong email",
     "2 ? Notes: ~ #*"},
    {0, NOTED("~"),
     "board member|left voicemail|Left a message|noted|good listener|passionate|moved offices|off "
     "on Fridays|Mondays off",
     "2 ? all notes #*"},
    {0, NOTED("~"),
     "Keep her off the site|moved to Ohio|Consent: No|moved offices to Ohio|moved offices and "
     "retired|off on Fridays and off the list",
     "2 ? Notes: ~ #*"},
    {0, "~\n" HEAD "\nB,IFS" DAYS,
     "Non-renewals|Opted out|Waiting list|Resignations|Deaths|Removals", "3 ? under ~"},
    {0, "Name,Email,Endorsement,Since,Until\nB,,IFS" DAYS "\n~",
     "Total,150|Total endorsed:,150|Count,150|Total,150 people|Total,,,150",
     "2 B IFS" READ " # *is a total*"},
    {0, "Name,Endorsement,~,Until\nB,IFS" DAYS,
     "Bday|B-day|Applied|Application date|Exam|Graduated", "The list needs a column*"},
    {BY_ENDORSED("~", "a@x.example"), "Boss|Assistant|Spouse", "2 B IFS" READ " # We do not use*"},
    {NAMED,
     "Bo Mock, Lcsw|Bo, LCSW|Bo Mock; MA|BO MOCK, MA|Bo Mock MA|Bo Mock MSW/MPH|Bo Mock LPC-S|Bo "
     "Mock - MSW|Bo Mock, Jr.|Bo (AJ) Mock|Bo Mock A.J.|Bo Al Cy Di Mock|Bo No|Ola Rip|OLA RIP|bo "
     "cy mock|Bo van Mock|Bo Cy van Mock|BO CY MOCK",
     "2 ~ IFS" READ},
    {NAMED, "Bo Mock, XYZ|Bo Mock, ABCDEFGHIJ|Bo Mock, XYz", "2 ? letters *"},
    {NAMED,
     "Bo Mock, ABCDEFGHIJK|Bo Mock, XY|Bo Mock, XYzz|BO MOCK, XYZ|Bo Mock, Ma|Bo Mock XYZ|Bo & Cy "
     "Mock|Bo and Cy Mock|Bo / Cy Mock|Bo Cy Di Ed Mock|Bo Mock Not|Bo Mock ask|Bo - Mock|*Bo Mock",
     "2 ? ~*"},
    {NAMED, "#REF!", "2 ? name-invalid"},
    {NAMED, "Mock, Bo|Mock,Bo|Bo Mock -|Bo Mock –", "2 Bo Mock IFS" READ "*"},
    {NAMED, "Mock, Bo Jr.", "2 Bo Mock Jr. IFS" READ " # *"},
    {NAMED, "Bo Mock – ask|Bo Mock—ask|Bo Mock/ask|Bo Mock: ask|Bo - ask", "2 ? Name: ask"},
    {NAMED, "Bo deceased|bo deceased|Bo Mock deceased|Bo Mock, deceased|Bo – deceased",
     "2 - * says \"deceased\"."},
    {IMPORT_ENDORSEMENTS, HEAD "\nBo ~ Mock,IFS" DAYS, "(XYZ)|(ask)|[Al]|(Al B)", "2 ? Name: ~"},
    {GIVEN, "Bo MA|BO MSW|Bo Msw|MSW|Jr.|Bo XYZ", "2 ~ Mock 2026-12-31"},
    {GIVEN, "Bo, MA", "2 Bo Mock, MA 2026-12-31"},
    {GIVEN, "Bo MSW", "2 Bo Mock MSW 2026-12-31"},
    {IMPORT_MEMBERSHIPS, "~,Until\n\"Sample Mock, Bo\",2026-12-31", "Name (Last First)",
     "2 Bo Sample Mock *"},
    {IMPORT_MEMBERSHIPS, "Name,Until\n\"~\",2026-12-31\n\"Test, Cy\",2026-12-31", "Sample Mock, Bo",
     "2 ? ~; 3 Cy Test *"},
    {BY_ENDORSED("Email", "~"), "mailto:b@x.example|B <b@x.example>", "2 B b@x.example IFS" READ},
    {BY_ENDORSED("Email", "~"), "b@x.example old|b@", "2 ? *"},
    {BY_ENDORSED("Email", "~"), "?|none", "2 B IFS" READ " # *"},
    {BY_ENDORSED("Address,City", ",~"), "Elmton", "2 B IFS" READ " # *"},

    /* Midnight in Massachusetts is 5:00 in UTC. */
    {DATED,
     "2026-12-01T05:00Z|2026-12-01T00:00Z|2026-12-01 10:30+05:30|2026-12-01 10:30+0530|2026-12-01 "
     "10:30+530|2026-12-01 19:00+14|2026-12-01 13:00 GMT+0800 (Perth)|2026-12-01 8:59 p.m. "
     "PST|2026-11-30 9:00\u202fPM PST|2026-12-01 12:00 AM EST|2026-12-01 15:00 AEST|Tue, 1st of "
     "Dec 26|2026 Dec 1|2026.12.1|46357",
     "2 B" TAKEN},
    {DATED,
     "2026-12-01T04:59Z|2026-12-01 10:29+05:30|2026-12-01 10:29+0530|2026-12-01 0:00+01|2026-12-01 "
     "14:59 AEST",
     "2 B 2026-11-30 2500"},
    {IMPORT_PAYMENTS, PAYMENTS "\nB,2026-12-01 10:00 ~,25", "ABCDE|XT", "2 ? zone ~"},
    {IMPORT_PAYMENTS, PAYMENTS "\nB,2026-12-01 10:00 ~,25",
     "ABCDEF|late|+14:01|+00100|+|EST+1|+01:3|+01 x|+01.30", "2 ? no-such-day"},
    {DATED,
     "Nov Dec 1 2026|2026-12-01-5|2026-12-01?|19999|80000|Dec "
     "46357|46357.|0/2026|13/2026|12/26|:30|2026-12-01 1:5|Dec 1 2 2026",
     "2 ? no-such-day"},
    {DATED, "20000|1979-12-31|Jan 1 70", "2 ? day-implausible"},
    {DATED, "1980-01-01", "2 ? day 1980-01-01"},
    {DATED, "2002-01-01", "2 B ~ 2500"},
    {DATED, "12/2026|2026-12|Dec 2026", "2 ? *month*"},
    {DATED, "-|", "2 ? day-missing"},
    {IMPORT_MEMBERSHIPS, "Name,Until,ID\nB,~,7", "-", "2 ? day-missing"},

    {AMOUNT, "-25|(25)|−25|$-25|0.00", "2 - *"},
    {AMOUNT, "1,025|$1,025.00", "2 B 2026-12-01 102500"},
    {AMOUNT, "0,025|1,0250", "2 ? *"},
    {BY_PAYMENT("Currency", "~"), "|$|usd", "2 B" TAKEN},
    {BY_PAYMENT("Amount Refunded", "~"), "|-|0.00|no", "2 B" TAKEN},
    {BY_PAYMENT("Status", "~"), "✓|✔", "2 B" TAKEN},
    {BY_PAYMENT("Notes", "~"), "-|none", "2 B" TAKEN "*"},
    {BY_PAYMENT("Misc", "~"), "17|0|1.234|A-1204|ABC-1|10:30 AM|Check no. 104|cash",
     "2 B" TAKEN "*"},
    {BY_PAYMENT("Misc", "~"),
     "$17|17.50|25|ABCD-1|A 1204|due-1|No check|No check 104|check no|ask b@x.example", "2 ? *"},
    {BY_PAYMENT("~", "17.50"), "Batch ID|Transfer|Net|Net total", "2 B" TAKEN "*"},
    {BY_PAYMENT("~", "17"), "Balance|Open amount|Arrears|Exam|Extra", "2 ? *"},
    {BY_PAYMENT("~", "0"), "Total deposited|Deposited", "2 ? *"},
    {BY_PAYMENT("~", "0"), "Late fee deposited|Extra|Balance|Qty", "2 B" TAKEN "*"},
    {BY_PAYMENT("Penalty", "~"), "x|25", "2 ? without Penalty #*"},
    {BY_PAYMENT("Deposited", "~"), "25.00|17", "2 B" TAKEN "*"},
    {LASTS, "1:59|1:59:00|1 h 59 min", "2 B *2026-12-01 198"},
    {LASTS, "1:60|1:5|0001:30|1 h 2 h", "2 ? *"},
    {BY_HOURS("Total minutes", "~"), "120|0", "2 B *2026-12-01 200*"},
    {BY_HOURS("~", "3"), "Total minutes|DEI|Day 2", "2 ? without ~ #*"},
    {BY_HOURS("~", "2"), "Group hours", "2 ? without ~ #*"},
    {BY_HOURS("~", "0"), "Minutes attended|Sessions", "2 ? *"},
    {BY_HOURS("~", "3"), "Training no|Group code|Balance", "2 B *"},
    {BY_MEMBER("~", "$17"), "Balance|Arrears", "2 ? *"},
    {BY_MEMBER("~", "17"), "Misc|Arrears", "2 B 2026-12-31*"},
    {BY_MEMBER("~", "2026-01-15"), "Last payment|Last renewal", "2 B 2026-12-31*"},
    {BY_MEMBER("~", "tea"), "[Misc]|Username|Shirt size", "2 B 2026-12-31*"},
    {BY_MEMBER("~", "tea"), "[Misc|Misc]", "2 B *cells such as*"},
    {BY_MEMBER("Left", "~"), "1.2.2026|1/2/2026", "2 ? *date*"},
    {BY_MEMBER("Misc", "~"), "-|46357|1.5", "2 B 2026-12-31*"},
    {BY_MEMBER("Left", "~"), "1|✓|✔|x", "2 ? Left: ~ #*"},
    {HOLDS, "IFS?|IFS*|IFA > IFS|IFA → IFS|IFS Clinical|Clinical", "2 ? *"},
    {HOLDS, "Infant Family Specialists|IFS (Infant Family Specialist)|IFS Level 2|IFS Lvl 2",
     "2 B IFS" READ},
};

START_LOOP_TEST(cells_that_mean_the_same_are_read_alike, 0, G_N_ELEMENTS(variants))
{
    g_auto(GStrv) texts = g_strsplit(variants[_i].texts, "|", 0);
    g_autoptr(GString) wrong = g_string_new(NULL);
    for (char **text = texts; *text; text++) {
        g_autoptr(GString) csv = g_string_new(variants[_i].csv),
                           read = g_string_new(variants[_i].read);
        (void)g_string_replace(csv, "~", *text, 0);
        (void)g_string_replace(read, "~", *text, 0);
        g_autoptr(GString) said = read_list("MassAIMH", variants[_i].kind, csv->str, NULL);
        if (!g_pattern_match_simple(read->str, said->str))
            g_string_append_printf(wrong, "\n%s: %s", *text, said->str);
    }
    ck_assert_msg(!wrong->len, "not %s%s", variants[_i].read, wrong->str);
}
END_TEST

static const struct {
    const char *text;
    int32_t minutes;
    bool is_sure; /* of the half of the day */
} clocks[] = {{"9", 540, false},      {" 9 pm", 1260, true},    {"9:05 a.m.", 545, true},
              {"09:05", 545, true},   {"12:59", 779, false},    {"13", 780, true},
              {"24:00", 1440, true},  {"9:05 PST", 545, false}, {"24:01", -1, false},
              {"9 or so", -1, false}, {"905", -1, false},       {":05", -1, false},
              {"a:05", -1, false},    {"9:5", -1, false}};

START_LOOP_TEST(a_time_of_day_is_read, 0, G_N_ELEMENTS(clocks))
{
    bool is_sure = false;
    ck_assert_int_eq(import_clock_read(clocks[_i].text, &is_sure), clocks[_i].minutes);
    ck_assert_int_eq(is_sure, clocks[_i].is_sure);
}
END_TEST

#define UNLISTED READ " unlisted"
#define CONSENT(heading, first, second)                                                            \
    HEAD "," heading "\nB,IFS" DAYS "," first "\nC,IFS" DAYS "," second
#define WITH_STATUS(status, until, leave)                                                          \
    HEAD ",Status,Leave until\nB,IFS,2019-05-20," until "," status "," leave
static const struct {
    const char *association, *csv, *reading, *read;
} switches[] = {
    {"MassAIMH", CONSENT("OK to list on registry?", "Yes", "No"), NULL,
     "2 B IFS" READ "; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("List on website (yes/no)", "", "N"), NULL,
     "2 B IFS" READ "; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("Do not list", "", "x"), NULL, "2 B IFS" READ "; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("Registry opt-out", "FALSE", "TRUE"), NULL,
     "2 B IFS" READ "; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("Listed", "Y", ""), NULL, "2 B IFS" READ "; 3 ? Listed: empty"},
    {"MassAIMH", CONSENT("Listed", "Y", ""), "Listed: empty=unlisted", "*; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("Listed", "x", "first name only"), NULL,
     "2 ? Listed: x; 3 ? Listed: first name only"},
    {"MassAIMH", CONSENT("Do not list", "", "x"), "Do not list: x=leave-out", "*; 3 - *left out*"},
    {"MassAIMH", CONSENT("Mailing list", "Yes", "No"), NULL, "2 ? *; 3 ? *"},
    {"MassAIMH", CONSENT("Consent", "Yes", "No"), NULL, "2 B IFS" READ "; 3 ? Consent: No*"},
    {"MassAIMH", CONSENT("Notes", "Keep her off the site", "Consent: No"), NULL,
     "2 ? Notes: Keep*; 3 ? Notes: Consent*"},
    {"MassAIMH", CONSENT("Notes", "", "Do not list"), "Notes: Do not list=unlisted",
     "*; 3 C IFS" UNLISTED "*"},
    /* No answer for a whole column covers someone's safety. */
    {"MassAIMH", CONSENT("Notes", "needs a call", "Has a stalker"),
     "Notes: needs a call=import-all", "2 B IFS" READ "*; 3 ? Notes: Has a stalker*"},
    {"MassAIMH", CONSENT("Misc", "likes tea", "Do not publish"), "Misc: words=import",
     "2 B IFS" READ "*; 3 ? Misc: Do not publish*"},
    {"MassAIMH", CONSENT("Notes", "Works in public health", "Restraining order"), NULL,
     "2 ? all notes; 3 ? Notes: Restraining order*"},
    {"MassAIMH", CONSENT("Show on our website?", "Y", "no"), NULL,
     "2 B IFS" READ "; 3 C IFS" UNLISTED},
    {"MassAIMH", CONSENT("Online", "Yes", "No"), NULL, "2 B IFS" READ "; 3 ? Online: No*"},
    {"MassAIMH", CONSENT("Online", "Yes", "No"), "Online: No=unlisted", "*; 3 C IFS" UNLISTED "*"},
    /* One row speaks for all of a person's. */
    {"MassAIMH", HEAD ",Email,Listed\nB,IFS" DAYS ",b@x.example,Yes\nB,IFA" DAYS ",b@x.example,No",
     NULL, "2 *IFS" UNLISTED "; 3 *IFA" UNLISTED},
    {"MassAIMH",
     HEAD ",Email,Notes\nB,IFS" DAYS ",b@x.example,\nB,IFA" DAYS ",b@x.example,Keep private", NULL,
     "2 ? Notes: Keep private; 3 ? Notes: Keep private*"},
    /* No date is made up, and none is asked for that the coordinator may not know. */
    {"MassAIMH", HEAD "\nB,IFS,Unknown,2026-12-31", NULL, "2 B IFS 2024-01-01*"},
    {"MassAIMH", HEAD "\nB,IFS,2019,2026-12-31", "Since: year=unknown", "2 B IFS 2019-01-01*"},
    {"MassAIMH", WITH_STATUS("Lapsed", "", ""), NULL, "2 B IFS lapsed 2019-05-20"},
    {"MassAIMH", WITH_STATUS("Lapsed", "n/a", ""), NULL, "2 B IFS lapsed 2019-05-20"},
    {"MassAIMH", HEAD "\nB,IFS,2019-05-20,LAPSED", NULL, "2 B IFS lapsed 2019-05-20"},
    {"MassAIMH", WITH_STATUS("Active", "", ""), NULL, "2 ? day-missing"},
    {"MassAIMH", WITH_STATUS("On leave", "2026-12-31", ""), NULL, "2 ? Status: On leave"},
    {"VAIMH", WITH_STATUS("On leave", "2026-12-31", ""), NULL, "2 ? day-missing"},
    {"VAIMH", WITH_STATUS("LOA", "", "2027-06-30"), NULL,
     "2 B IFS on leave 2019-05-20 leave 2027-06-30"},
    {"VAIMH", WITH_STATUS("On leave", "", "2026-06-30"), NULL, "2 ? day-implausible"},
    {"VAIMH", WITH_STATUS("On leave", "", "2030-06-30"), NULL, "2 ? day-implausible"},
    {"VAIMH", WITH_STATUS("Active", "2026-12-31", "2027-06-30"), NULL, "2 ? Leave until: #-#-#"},
    {"VAIMH", WITH_STATUS("Active", "2026-12-31", "2025-06-30"), NULL, "2 B IFS" READ},
    {"VAIMH", CONSENT("Reinstated on", "2024-03-01", "2027-03-01"), NULL,
     "2 B IFS" READ " back 2024-03-01; 3 ? day-implausible"},
};

START_LOOP_TEST(a_list_says_who_is_unlisted_lapsed_or_on_leave, 0, G_N_ELEMENTS(switches))
{
    g_autoptr(GString) said = read_list(switches[_i].association, IMPORT_ENDORSEMENTS,
                                        switches[_i].csv, switches[_i].reading);
    ck_assert_msg(g_pattern_match_simple(switches[_i].read, said->str), "%s\n%s", switches[_i].csv,
                  said->str);
}
END_TEST

#define MARKED(heading, until, cell) HEAD "," heading "\nB,IFS,2019-05-20," until "," cell
#define THROUGH(until) "2 B IFS 2019-05-20 " until
#define MOVED(until) THROUGH(until) "*# *date moves from*"
static const struct {
    const char *association, *csv, *reading, *read;
} renewed[] = {
    /* A yes is a question only if it would move the date. */
    {"VAIMH", MARKED("Renewed for 2027?", "2026-12-31", "Yes"), NULL,
     "2 ? Renewed for 2027?: Yes*"},
    {"VAIMH", MARKED("Renewed for 2027?", "2026-12-31", "Yes"), "Renewed for 2027?: Yes=renewed",
     MOVED("2027-12-31")},
    {"VAIMH", MARKED("Renewed for 2027?", "2026-12-31", "Yes"), "Renewed for 2027?: Yes=import",
     THROUGH("2026-12-31*")},
    {"VAIMH", MARKED("Renewed for 2027?", "2026-12-31", ""), NULL, THROUGH("2026-12-31*")},
    {"VAIMH", MARKED("Renewed for 2027?", "2027-12-31", "Yes"), NULL, THROUGH("2027-12-31*")},
    {"VAIMH", MARKED("Renewed for 2026?", "2026-12-31", "x"), NULL, THROUGH("2026-12-31*")},
    {"VAIMH", MARKED("Renewed for 2026-27", "2026-12-31", "x"), NULL,
     "2 ? Renewed for 2026-27: x*"},
    {"VAIMH", MARKED("Renewed?", "2027-12-31", "Yes"), NULL, THROUGH("2027-12-31*")},
    {"VAIMH", MARKED("Membership renewed?", "2026-12-31", "Yes"), NULL, THROUGH("2026-12-31*")},
    {"VAIMH", MARKED("Status", "2026-12-31", "Renewed"), "Status: Renewed=renewed",
     MOVED("2027-12-31")},
    {"VAIMH", MARKED("Notes", "2026-12-31", "Renewed"), NULL, "2 ? Notes: Renewed*"},
    /* Any other cell that speaks of it has the answer, unless it says no or concerns the registry. */
    {"VAIMH", MARKED("Notes", "2026-12-31", "already renewed"), "Notes: already renewed=renewed",
     MOVED("2027-12-31")},
    {"VAIMH", MARKED("2027 renewal", "2026-12-31", "done"), "2027 renewal: done=renewed",
     MOVED("2027-12-31")},
    {"VAIMH", MARKED("Notes", "2027-12-31", "already renewed"), "Notes: already renewed=renewed",
     THROUGH("2027-12-31*already covers*")},
    {"VAIMH", MARKED("Notes", "2026-12-31", "renewed for 2026"), "Notes: renewed for #=renewed",
     THROUGH("2026-12-31*already covers*")},
    {"VAIMH", MARKED("Renewed?", "2026-12-31", "No"), "Renewed?: No=renewed", "2 ? Renewed?: No*"},
    {"VAIMH", MARKED("Notes", "2026-12-31", "renewed but hide her"),
     "Notes: renewed but hide her=renewed", "2 ? Notes: renewed but hide her*"},
    /* The date moves once, by the association's own cycle, and before it counts as passed. */
    {"VAIMH", MARKED("Renewed?,Notes", "2026-12-31", "Yes,already renewed"),
     "Notes: already renewed=renewed|Renewed?: Yes=renewed", MOVED("2027-12-31")},
    {"VAIMH", MARKED("Renewed?", "2025-12-31", "Yes"), "Renewed?: Yes=renewed",
     MOVED("2026-12-31")},
    {"NAIMH", MARKED("Renewed?", "2024-12-31", "Yes"), "Renewed?: Yes=renewed",
     MOVED("2027-12-31")},
    {"VAIMH", HEAD "\nBo Sample,IFS" DAYS "\nBo Sample has already renewed",
     "Bo Sample: Bo Sample has already renewed=renewed", "2 Bo Sample IFS 2019-05-20 2027-12-31*"},
};

START_LOOP_TEST(already_renewed_moves_the_date_by_one_cycle, 0, G_N_ELEMENTS(renewed))
{
    g_autoptr(GString) said = read_list(renewed[_i].association, IMPORT_ENDORSEMENTS,
                                        renewed[_i].csv, renewed[_i].reading);
    ck_assert_msg(g_pattern_match_simple(renewed[_i].read, said->str), "%s\n%s", renewed[_i].csv,
                  said->str);
}
END_TEST

static void load(void)
{
    if (wf_policy_read(WF_SOURCE_DIR "/deploy/policy", &book, NULL))
        exit(EXIT_FAILURE);
}

/* A fork costs more than a case. */
TEST_MAIN("lists", .load = load, .is_unforked = true);
