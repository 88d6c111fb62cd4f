/* links: import_witness wf_import */
/* Whose a row is and what it brings, given what the owners answer.  Only an exact match goes through unasked. */
#include "check_main.h"
#include "import_bulk.h"
#include "import_entries_on_record.h"

#include <stdlib.h>
#include <string.h>

enum { TODAY = 20805 }; /* 2026-12-18 */

#define PAYMENTS(rows) IMPORT_PAYMENTS, "Name,Email,Amount,Date\n" rows
#define PAYMENT PAYMENTS("Ana Sample,,25,2026-12-10")
#define HOURS(rows) IMPORT_HOURS, "Name,Kind,Hours,Date\n" rows
#define MEMBERSHIPS(rows) IMPORT_MEMBERSHIPS, "Name,Member through\n" rows
#define ENDORSED(email)                                                                            \
    IMPORT_ENDORSEMENTS, "Name,Email,Endorsement,Endorsed on,Renewed through\n"                    \
                         "Ana Sample," email ",IFA,2019-05-20,2026-12-31"

/* The owners' answers, with ' for ".  Day 20797 is December 10, and 21183 is the last day of 2027. */
#define ANA "'p1':{'name':'Ana Sample','email':'ana@home.example','isAlike':true}"
#define ANA_AT "'p1':{'name':'Ana Sample','email':'ana@home.example','hasEmail':true}"
#define DANA "'p2':{'name':'Dana Sample','email':'','isAlike':true}"
#define HOLDS(more) "{'endorsements':[{'category':1,'ageLine':1," more "}]}"
#define RETURNS(more) "{'lastDay':20500,'wayBack':{'since':20400" more "}}"
#define OWES                                                                                       \
    "{'fees':[{'application':'A1','kind':1,'owed':1500},{'application':'A1','kind':2,'owed':2500}" \
    "]}"
#define CLOSED(owed, is_given_up)                                                                  \
    "{'fees':[{'application':'A1','kind':2,'isClosed':true,'owed':" owed                           \
    ",'isGivenUp':" is_given_up "}]}"
#define OTHER_FEE                                                                                  \
    "{'alike':[{'id':'x','on':20797,'amount':2500,'application':'A1','kind':1}],"                  \
    "'fees':[{'application':'A1','kind':2,'owed':2500,'isReturn':true}]}"
#define PAID(id, on, amount) "{'id':'" #id "','on':" #on ",'amount':" #amount "}"
#define FOR(purpose) IMPORT_PAYMENTS, "Name,Amount,Date,Purpose\nAna Sample,25,2026-12-10," purpose
#define DUE(more) "{'due':20818" more "}" /* 2026-12-31 */
/* The last late day was January 16, 2026. */
#define MISSED(more) "{'missed':{'through':20453" more "}}"
#define LAPSED MISSED(",'memberBy':20469,'lacksNoMore':true")
#define MEMBER(headings, cells)                                                                    \
    IMPORT_MEMBERSHIPS, "Name,Member through," headings "\nAna Sample,2027-05-19," cells
#define PAID_FOR(until, paid)                                                                      \
    IMPORT_MEMBERSHIPS, "Name,Member through,Paid on\nAna Sample," until "," paid
#define APPLIED(on) "{'fees':[{'application':'A1','kind':2,'owed':2500,'registeredOn':" #on "}]}"
#define PAID_BEFORE "{'isTaken':true,'paysTwice':true,'credit':2500}"
#define TIMED(first, second)                                                                       \
    IMPORT_HOURS, "Name,Kind,Date,Time in,Time out,Hours\nAna Sample,Training,2026-12-10," first   \
                  "\nAna Sample,Training,2026-12-10," second
#define TITLED(first, second)                                                                      \
    IMPORT_HOURS, "Name,Date,Kind,Title,Hours\nAna Sample,2026-12-10," first                       \
                  "\nAna Sample,2026-12-10," second
#define ADDED "p1 renewal.activity.added"
#define ASKED "? on-record skip take skip-rest"

static const struct test {
    const char *what;
    enum import_kind kind;
    const char *csv, *outcome;
    const char *matches, *standing, *entries, *payments, *provider, *fees;
    const char *person, *on_record, *fee, *reading; /* answers */
    struct import_row row;                          /* what the cells above do not say */
} tests[] = {
    {"an exact name", PAYMENT, "p1 renewal.fee.paid 3", .matches = DANA "," ANA},
    {"a similar name", PAYMENT, "? person-known p2 new", .matches = DANA},
    {"and its answer", PAYMENT, "p2 renewal.fee.paid 3", .matches = DANA, .person = "2=p2"},
    {"no one", PAYMENT,
     "- No such person is on record here. Check the name and the email address, or import the "
     "person first.",
     .matches = ""},
    {"two of a name", PAYMENT, "? person-known p1 p3 new",
     .matches = ANA ",'p3':{'name':'Ana Sample'}"},
    {"the same words in another order", PAYMENT, "? person-known p3 new",
     .matches = "'p3':{'name':'Sample Ana'}"},
    {"letters on record", PAYMENT, "p3 renewal.fee.paid 3",
     .matches = "'p3':{'name':'Aña SAMPLE, MSW, IMH-E®'}"},
    {"letters in the row", PAYMENTS("Ana Sample LCSW,,25,2026-12-10"), "p1 renewal.fee.paid 3",
     .matches = ANA},
    {"the name of a joined record", PAYMENT, "p3 renewal.fee.paid 3",
     .matches = "'p3':{'name':'Ana Married','hadName':true}"},
    {"a junior", PAYMENT, "? person-known p3 new", .matches = "'p3':{'name':'Ana Sample, Jr.'}"},
    {"an address alone", PAYMENTS("Ana Sample,ana@home.example,25,2026-12-10"),
     "p1 renewal.fee.paid 3", .matches = ANA_AT, .row.name = ""},
    {"a title on record", PAYMENTS("Ana Sample,ana@home.example,25,2026-12-10"),
     "p1 renewal.fee.paid 3",
     .matches = "'p1':{'name':'Dr. Ana Sample, PhD, IMH-E®','hasEmail':true}"},
    {"titles in the row", PAYMENTS("Prof. Dr Ana Sample,ana@home.example,25,2026-12-10"),
     "p1 renewal.fee.paid 3", .matches = ANA_AT},
    {"a title without the address", PAYMENT, "? person-known p1 new",
     .matches = "'p1':{'name':'Dr. Ana Sample','isAlike':true}"},
    {"a couple with one address", PAYMENTS("Mrs. Kim Sample,ana@home.example,25,2026-12-10"),
     "? person-known p1 new",
     .matches = "'p1':{'name':'Mr. Kim Sample','email':'ana@home.example','hasEmail':true}"},
    {"an address with another name", PAYMENTS("Kim Sample,ana@home.example,25,2026-12-10"),
     "? person-known p1 new", .matches = ANA_AT},

    {"another address", ENDORSED("new@home.example"), "? person-known p1 p1+address new",
     .matches = ANA},
    {"is not taken", ENDORSED("new@home.example"), "p1 standing.imported", .standing = "{}",
     .person = "2=p1"},
    {"unless someone says so", ENDORSED("new@home.example"),
     "p1 person.address.changed standing.imported", .standing = "{}", .person = "2=p1+address"},
    {"a similar name in a list of people", ENDORSED(""), "? person-known p2 new", .matches = DANA},
    {"lapsed, with a membership", ENDORSED("ana@home.example"),
     "p1 membership.verified standing.imported 1", .matches = ANA_AT, .standing = "{}",
     .row = {.standing = IMPORT_INACTIVE, .member_until = 21183}},
    {"a new phone number", ENDORSED("ana@home.example"),
     "p1 person.contact.changed standing.imported", .matches = ANA_AT, .standing = "{}",
     .entries = "{'phone':'555-0100'}", .row.phone = "555-0101"},
    {"the one on record", ENDORSED("ana@home.example"), "p1 standing.imported", .matches = ANA_AT,
     .standing = "{}", .entries = "{'phone':'555-0100'}", .row.phone = "555-0100"},
    {"such a list shortens no membership", ENDORSED("ana@home.example"), "p1 standing.imported",
     .matches = ANA_AT, .standing = "{}", .entries = "{'memberUntil':21184}",
     .row.member_until = 21183},
    {"and ends no endorsement", ENDORSED("ana@home.example"),
     "- This endorsement is on record already, with another status. You can change that on their "
     "page.",
     .matches = ANA_AT, .row.standing = IMPORT_LAPSED},

    {"a status of death", IMPORT_MEMBERSHIPS, "Name,Until,Status\nAna Sample,2027-12-31,Deceased",
     "- Under \"Status\", the list says \"Deceased\". † p1", .matches = ANA},
    {"a note of one", IMPORT_ENDORSEMENTS,
     "Name,Endorsement,Since,Until,Notes\nAna Sample,IFA,2019-05-20,2026-12-31,passed away",
     "? person-known p1 p2 new † p1", .matches = ANA "," DANA},
    {"a mark for one", IMPORT_PAYMENTS,
     "Name,Amount,Date,Date of death\nAna Sample,25,2026-12-10,2026-12-11", "? status-unclear † p1",
     .matches = ANA},
    {"a heading for one", HOURS("Deceased\nAna Sample,Training,8,2026-12-10"),
     "? status-unclear † p1", .matches = ANA},
    {"one that is recorded", HOURS("Ana Sample (deceased),Training,8,2026-12-10"),
     "? status-unclear (died)", .matches = "'p1':{'name':'Ana Sample','hasDied':true}"},
    {"one that the list does not know of", MEMBERSHIPS("Ana Sample,2027-12-31"),
     "p1 membership.verified (died)", .matches = "'p1':{'name':'Ana Sample','hasDied':true}"},
    {"a training about death", IMPORT_HOURS,
     "Name,Kind,Hours,Date,Title\nAna Sample,Training,8,2026-12-10,Death and grief",
     "p1 renewal.activity.added", .matches = ANA},

    {"the latest membership", MEMBERSHIPS("Ana Sample,2025-12-31\nAna Sample,2027-12-31"),
     "- Row 3 has this person's latest date.; p1 membership.verified", .matches = ANA},
    {"one that is on record", MEMBERSHIPS("Ana Sample,2027-12-31"), "- This is already on record.",
     .entries = "{'memberUntil':21183}"},
    {"an earlier one", MEMBERSHIPS("Ana Sample,2027-06-30"), "? on-record skip take skip-rest",
     .entries = "{'memberUntil':21183}"},
    {"that corrects it", MEMBERSHIPS("Ana Sample,2027-06-30"), "p1 membership.expired",
     .entries = "{'memberUntil':21183}", .on_record = "2=take"},
    {"a former member", PAID_FOR("2025-12-31", "2025-12-31"), "p1 membership.verified",
     .matches = ANA},
    {"whose last payment was for something else", PAID_FOR("2023-12-31", "2026-01-05"),
     "p1 membership.verified", .matches = ANA},
    {"a slip of the year", PAID_FOR("2025-12-31", "2026-01-05"), "? day-implausible",
     .matches = ANA},
    {"that repeats the day on record", PAID_FOR("2025-12-31", "2026-01-05"), "? day-implausible",
     .entries = "{'memberUntil':20453}"},
    {"that would shorten it", PAID_FOR("2025-12-31", "2026-01-05"),
     "? on-record skip take skip-rest", .entries = "{'memberUntil':21183}"},
    {"or no slip", PAID_FOR("2025-12-31", "2026-01-05"), "p1 membership.verified",
     .reading = "member through 2025-12-31=import"},

    {"a membership after a lapse", MEMBERSHIPS("Ana Sample,2027-05-19"), "? member-in-time",
     .standing = LAPSED},
    {"that ran in time", MEMBERSHIPS("Ana Sample,2027-05-19"),
     "p1 membership.verified (ends lapse)", .standing = LAPSED,
     .reading = "row 2 member by 2026-01-16=yes"},
    {"or did not", MEMBERSHIPS("Ana Sample,2027-05-19"), "p1 membership.verified 2026-12-18",
     .standing = LAPSED, .reading = "row 2 member by 2026-01-16=no"},
    {"one that was bought late", MEMBER("Member since,Paid on", "5/20/2026,5/20/2026"),
     "p1 membership.verified 2026-05-20", .standing = LAPSED},
    {"on the last day", MEMBER("Paid on", "1/16/2026"), "p1 membership.verified (ends lapse)",
     .standing = LAPSED},
    {"dates that disagree", MEMBER("Start date,Paid on", "2026-01-01,2026-05-20"),
     "? member-in-time", .standing = LAPSED},
    {"a last payment may have had one before it", MEMBER("Last payment", "2026-11-20"),
     "? member-in-time", .standing = LAPSED},
    {"a payment of years ago was for another term", MEMBER("Paid on", "2019-03-21"),
     "? member-in-time", .standing = LAPSED},
    {"a first day long ago allows a gap", MEMBER("Member since", "2015-05-20"), "? member-in-time",
     .standing = LAPSED},
    {"a renewal that lacks more", MEMBER("Paid on", "2026-01-16"), "p1 membership.verified",
     .standing = MISSED(",'memberBy':20469")},
    {"is asked about too", MEMBERSHIPS("Ana Sample,2027-05-19"), "? member-in-time",
     .standing = MISSED(",'memberBy':20469")},
    {"a membership too short for it", MEMBERSHIPS("Ana Sample,2025-12-30"),
     "p1 membership.verified", .standing = LAPSED},
    {"in a list of people, a payment may be for anything", IMPORT_ENDORSEMENTS,
     "Name,Email,Endorsement,Since,Until,Paid on\n"
     "Ana Sample,ana@home.example,IFA,2019-05-20,2026-12-31,2026-01-02",
     "? member-in-time", .matches = ANA_AT, .standing = LAPSED, .row.member_until = 21183},

    {"a total with a name and a date", IMPORT_HOURS,
     "Name,Kind,Title,Hours,Date\nAna Sample,Training,Total,8,2026-12-10", "? total-unclear",
     .matches = ANA},
    {"and its answer", IMPORT_HOURS,
     "Name,Kind,Title,Hours,Date\nAna Sample,Training,Total care,8,2026-12-10",
     "p1 renewal.activity.added", .reading = "Title: Total care=import"},
    {"a total of payments", IMPORT_PAYMENTS,
     "Name,Amount,Date,Reference\nAna Sample,25,2026-12-10,Sub-total", "? total-unclear",
     .matches = ANA},
    {"paid long before the application", PAYMENT, "? paid-early", .standing = "{}",
     .entries = APPLIED(20888)},
    {"90 days before it", PAYMENT, "A1 application.fee.paid 2", .standing = "{}",
     .entries = APPLIED(20887)},
    {"hours of a cycle that is over", HOURS("Ana Sample,Training,8,2026-12-10"),
     "p1 renewal.activity.added (too old)", .standing = HOLDS("'status':1,'hoursFrom':20798")},
    {"of its first day", HOURS("Ana Sample,Training,8,2026-12-10"), "p1 renewal.activity.added",
     .standing = HOLDS("'status':1,'hoursFrom':20797")},

    {"a check that was typed in", PAYMENT, "? on-record skip take skip-rest",
     .payments = "{'alike':[{'id':'x','on':20790,'amount':2500}]}"},
    {"is another", PAYMENT, "p1 renewal.fee.paid 3", .on_record = "2=take",
     .payments = "{'alike':[{'id':'x','on':20790,'amount':2500}]}"},
    {"or the same, as all others", PAYMENT, "- This is already on record.",
     .on_record = "7=skip-rest", .payments = "{'alike':[{'id':'x','on':20790,'amount':2500}]}"},
    {"one that an application has", PAYMENT, "? on-record skip take skip-rest",
     .entries = "{'alike':[{'id':'x','on':20797,'amount':2500}]}"},
    {"also for another fee", PAYMENT, ASKED, .row.purpose = IMPORT_FOR_PROCESSING,
     .entries = OTHER_FEE},
    {"and after the fee is chosen", PAYMENT, ASKED, .row.purpose = IMPORT_FOR_REINSTATEMENT,
     .entries = OTHER_FEE, .fee = "2=A1:processing"},
    {"two fees that cost the same", PAYMENT, "A1 application.fee.paid 2", .on_record = "2=take",
     .row.purpose = IMPORT_FOR_PROCESSING, .entries = OTHER_FEE},
    {"a check that was typed in parts", PAYMENT, ASKED,
     .entries = "{'alike':[" PAID(x, 20790, 1500) "," PAID(y, 20790, 700) "]}",
     .payments = "{'alike':[" PAID(z, 20790, 1000) "]}"},
    {"parts are of one day", PAYMENT, "p1 renewal.fee.paid 3",
     .entries = "{'alike':[" PAID(x, 20790, 1500) "," PAID(y, 20791, 1000) "]}"},
    {"a check that the list has in parts",
     PAYMENTS("Ana Sample,,15,2026-12-10\nAna Sample,,10,2026-12-10\nAna Sample,,7,2026-12-10"),
     ASKED "; " ASKED "; p1 renewal.fee.paid 3", .entries = "{'alike':[" PAID(x, 20790, 2500) "]}"},
    {"a card payment less its fee", PAYMENTS("Ana Sample,,23.64,2026-12-10"), ASKED,
     .payments = "{'alike':[" PAID(x, 20795, 2500) "]}"},
    {"or with a surcharge", PAYMENTS("Ana Sample,,26.05,2026-12-10"), ASKED,
     .payments = "{'alike':[" PAID(x, 20795, 2500) "]}"},
    {"no card costs a fifth", PAYMENTS("Ana Sample,,20,2026-12-10"), "p1 renewal.fee.paid 3",
     .payments = "{'alike':[" PAID(x, 20795, 2500) "]}"},
    {"but not last year's", PAYMENT, "p1 renewal.fee.paid 3",
     .entries = "{'alike':[{'id':'x','on':20400,'amount':2500}]}"},
    {"hours of that day", HOURS("Ana Sample,Training,8,2026-12-10"),
     "? on-record skip take skip-rest",
     .entries = "{'alike':[{'id':'x','on':20797,'amount':750}]}"},
    {"two rows alike", HOURS("Ana Sample,Training,3,2026-12-10\nAna Sample,Training,3,2026-12-10"),
     "p1 renewal.activity.added; ? on-record skip take skip-rest", .matches = ANA},

    {"two devices", IMPORT_HOURS,
     "Name (Original Name),Join Time,Leave Time,Duration (Minutes),Kind\n"
     "Ana Sample,11/30/2026 09:05:00 AM,11/30/2026 10:55:00 AM,110,Training\n"
     "Ana Sample,11/30/2026 09:00:00 AM,11/30/2026 11:00:00 AM,120,Training",
     "? times-overlap; " ADDED, .matches = ANA},
    {"count once", TIMED("9:00,11:00,2", "9:05,10:55,1.75"),
     ADDED "; - Row 2 already counts this time.", .reading = "overlapping times=once"},
    {"or each", TIMED("9:00,11:00,2", "9:00,11:00,2"), ADDED "; " ADDED,
     .reading = "overlapping times=each"},
    {"only the rest of a row counts", TIMED("1:00,3:00,2", "11am,1:30 PM,2.5"),
     ADDED " (150); " ADDED, .reading = "overlapping times=once"},
    {"dropped and rejoined", TIMED("9:00,10:00,1", "10:00,11:00,1"), ADDED "; " ADDED,
     .matches = ANA},
    {"one row without times", TIMED("9:00,10:00,1", ",,2"), ADDED "; " ASKED, .matches = ANA},
    {"more hours than time", TIMED("11:00,1:00,2", "9:00,10:00,6"), ADDED "; ? hours-above-times",
     .matches = ANA},
    {"and its answer", TIMED("9:00,10:00,6", "22:00,00:30,2.5"), ADDED " (100); " ADDED,
     .reading = "360 minutes in 60=times"},
    {"both times in one cell", IMPORT_HOURS,
     "Name,Kind,Date,Time,Hours\nAna Sample,Training,2026-12-10,1:00-2:00pm,6",
     "? hours-above-times", .matches = ANA},
    {"one title with two amounts", TITLED("Training,Sleep,3", "Training,sleep,2.5"),
     ADDED "; " ASKED, .matches = ANA},
    {"two titles", TITLED("Training,Sleep,3", "Training,Play,3"), ADDED "; " ADDED, .matches = ANA},
    {"two kinds without a title", TITLED("Training,,3", "DEI,,1"), ADDED "; " ADDED,
     .matches = ANA},

    {"hours of an applicant", HOURS("Ana Sample,Training,8,2026-12-10"), "? hours-of-applicant",
     .standing = "{}", .entries = "{'isApplying':true}"},
    {"hours that would be refused", HOURS("Ana Sample,Training,30,2026-12-10"), "- Too many.",
     .entries = "{'refusal':'Too many.'}"},
    {"far more than an application's fee", PAYMENTS("Ana Sample,,250,2026-12-10"), "? amount-high",
     .standing = "{}", .entries = OWES, .fee = "2=A1:processing"},
    {"or far less", PAYMENTS("Ana Sample,,0.25,2026-12-10"), "? amount-low", .standing = "{}",
     .entries = OWES, .fee = "2=A1:processing"},
    {"but not for both fees of a return", PAYMENTS("Ana Sample,,220,2026-12-10"),
     "A1 application.fee.paid 5", .standing = "{}",
     .entries = "{'fees':[{'application':'A1','kind':5,'owed':2000,'isReturn':true},{'application':"
                "'A1','kind':2,'owed':20000,'isReturn':true}]}",
     .fee = "2=A1:reinstatement"},
    {"its fee in cents", PAYMENTS("Ana Sample,,2500,2026-12-10"), "? unit-unclear",
     .standing = "{}", .entries = OWES},

    {"an applicant pays what is owed", PAYMENT, "A1 application.fee.paid 2", .standing = "{}",
     .entries = OWES},
    {"once", PAYMENTS("Ana Sample,,25,2026-12-10\nAna Sample,,25,2026-12-11"),
     "A1 application.fee.paid 2; ? which-fee A1:registration A1:processing skip", .standing = "{}",
     .entries = OWES},
    {"someone endorsed applies too", PAYMENT,
     "? which-fee A1:registration A1:processing renewal skip", .entries = OWES},
    {"and its answer", PAYMENT, "A1 application.fee.paid 1", .entries = OWES,
     .fee = "2=A1:registration"},
    {"or the list says it", PAYMENT, "p1 renewal.fee.paid 3", .entries = OWES,
     .row.purpose = IMPORT_FOR_RENEWAL},
    {"a waived fee comes after the approval", PAYMENT, "A1 application.fee.paid 2",
     .entries = CLOSED("9900", "false"), .row.purpose = IMPORT_FOR_PROCESSING},
    {"it does not take a renewal fee", PAYMENT, "p1 renewal.fee.paid 3",
     .entries = CLOSED("9900", "false")},
    {"a fee comes after a withdrawal", PAYMENT, "? which-fee A1:processing skip",
     .entries = CLOSED("9900", "true"), .row.purpose = IMPORT_FOR_PROCESSING},
    {"for an application that is not there", PAYMENT,
     "- This person has no application here that asks for a fee. Enter the application first, or "
     "check what the payment is for.",
     .row.purpose = IMPORT_FOR_APPLICATION},
    {"a fee of an application by its name, whatever the amount", PAYMENT,
     "A1 application.fee.paid 1", .entries = OWES, .row.purpose = IMPORT_FOR_REGISTRATION},
    {"someone lapsed pays", PAYMENT, "p1 renewal.fee.paid 3", .payments = RETURNS("")},
    {"whose way back is an application", PAYMENT, "p1 renewal.fee.paid 3",
     .payments = RETURNS(",'isByApplication':true")},
    {"that is open", PAYMENT, "A1 application.fee.paid 2", .entries = OWES,
     .payments = RETURNS(",'isByApplication':true")},
    {"while they can still renew late", PAYMENT,
     "? which-fee A1:registration A1:processing renewal skip", .entries = OWES,
     .payments = "{'lastDay':20797,'wayBack':{'isByApplication':true}}"},
    {"whose fee the row names", PAYMENT,
     "- Their endorsement is not active, and a reinstatement takes an application. Enter one "
     "first, marked as a reinstatement.",
     .payments = RETURNS(",'isByApplication':true"), .row.purpose = IMPORT_FOR_REINSTATEMENT},
    {"for a reinstatement", PAYMENT, "p1 renewal.fee.paid 5", .payments = RETURNS(""),
     .row.purpose = IMPORT_FOR_REINSTATEMENT},

    {"in the season of a renewal that was made elsewhere", PAYMENT, "? which-renewal",
     .payments = DUE(",'earlierUntil':20797")},
    {"after it", PAYMENT, "p1 renewal.fee.paid 3", .payments = DUE(",'earlierUntil':20796")},
    {"a late fee with a check of its own", PAYMENT, "p1 renewal.fee.paid 4",
     .row = {.purpose = IMPORT_FOR_LATE, .title = "302"},
     .payments = "{'alike':[{'id':'list-x','on':20790,'amount':2500,'kind':3}]}"},
    {"but a typed payment has no number", PAYMENT, ASKED,
     .row = {.purpose = IMPORT_FOR_LATE, .title = "302"},
     .payments = "{'alike':[{'id':'x','on':20790,'amount':2500,'kind':3}]}"},
    {"a late fee of that season", FOR("Late fee"), "? which-renewal",
     .payments = DUE(",'earlierUntil':20797")},
    {"that is for this one all the same", PAYMENT, "p1 renewal.fee.paid 3",
     .payments = DUE(",'earlierUntil':20797"), .reading = "paid in 2026-12, due 2026-12-31=import"},
    {"a purpose with a year", FOR("2025-2026 renewal"), "p1 renewal.fee.paid 3",
     .payments = DUE("")},
    {"a year in a column", IMPORT_PAYMENTS,
     "Name,Amount,Date,Renewal year\nAna Sample,25,2026-12-10,2025", "p1 renewal.fee.paid 3",
     .payments = DUE("")},
    {"a fee that was paid before", PAYMENT, "? paid-twice", .fees = PAID_BEFORE},
    {"and its answer", PAYMENT, "p1 renewal.fee.paid 3 (credit)", .fees = PAID_BEFORE,
     .reading = "row 2 paid twice=import"},
    {"a little more for it", PAYMENTS("Ana Sample,,5,2026-12-10"), "p1 renewal.fee.paid 3 (credit)",
     .fees = "{'isTaken':true,'paysTwice':false,'credit':500}"},
};

static json_t *lent;
static char last_question[400];
static char first_note[1024], last_remark[1024];

static json_t *parsed(const char *text)
{
    g_autofree char *quoted = g_strdelimit(g_strdup(text), "'", '"');
    json_t *json = json_loads(quoted, 0, NULL);
    ck_assert_msg(json, "%s", text);
    (void)json_array_append_new(lent, json);
    return json;
}

/* The ID of a payment of December 10 that Cora Sample has, or NULL. */
static const char *coras;

static json_t *answer_for_cora(const json_t *asked, const json_t *row)
{
    return coras && strcmp(wf_text_in(asked, "of"), "payers") == 0 &&
                   strcmp(wf_text_in(row, "id"), coras) == 0
               ? parsed("{'payers':[{'person':'p7','name':'Cora Sample'}]}")
               : NULL;
}

/* The question with this number, counted from 1, gets no answer. */
static unsigned questions, unanswered;

/* Every row gets the same answer, unless it is about Cora. */
static json_t *ask(void *context, enum wf_message owner, const char *view, json_t *arguments)
{
    const struct test *test = context;
    json_auto_t *asked = arguments;
    if (++questions == unanswered)
        return NULL;
    const char *standing = test->standing ? test->standing : HOLDS("'status':1");
    g_autofree char *match =
        g_strdup_printf("{'id':'e-1','matches':{%s}}", test->matches ? test->matches : ANA);
    const char *each = strcmp(view, "match") == 0      ? match
                       : strcmp(view, "entries") == 0  ? test->entries
                       : strcmp(view, "payments") == 0 ? test->payments
                       : test->fees                    ? test->fees
                                                       : "{'isTaken':true}";
    if (strcmp(view, "provider") == 0 && test->provider)
        return parsed(test->provider);
    json_t *answer = parsed("{'rows':[]}");
    (void)owner;
    for (size_t i = 0; i < json_array_size(json_object_get(asked, "rows")); i++) {
        json_t *hers = answer_for_cora(asked, json_array_get(json_object_get(asked, "rows"), i));
        (void)json_array_append(json_object_get(answer, "rows"),
                                hers ? hers : parsed(each ? each : "{}"));
    }
    for (const char *const *id = (const char *[]){"p1", "p2", "p3", NULL}; *id; id++)
        (void)json_object_set(answer, *id, parsed(standing));
    return answer;
}

static void say_row(GString *said, const struct import_list *list, const struct import_row *row,
                    enum import_kind kind)
{
    if (row->is_left_out) {
        g_string_append_printf(said, "- %s", row->why);
        if (row->whose.account)
            g_string_append_printf(said, " @%s", row->whose.account);
    } else if (row->questions) {
        g_auto(GStrv) choices = g_strsplit(row->whose.choices ? row->whose.choices : "", "\n", 0);
        const struct import_question *question =
            &g_array_index(list->questions, struct import_question, list->questions->len - 1);
        g_string_append_printf(said, "? %s", question->code);
        (void)g_strlcpy(last_question, question->text, sizeof last_question);
        for (char **choice = choices; *choice; choice++)
            g_string_append_printf(said, " %.*s", (int)strcspn(*choice, "\t"), *choice);
    } else {
        g_string_append(said, row->whose.application ? row->whose.application : row->id);
    }
    for (enum import_part part = 0; part < IMPORT_PARTS; part++) {
        struct import_act act;
        if (!import_has_part(row, part))
            continue;
        import_act_fill(&act, row, part, &(struct import_terms){kind, "A", "i1", "USD", false});
        const char *type =
            strstr(wf_message_row(act.message)->type, "endorse.") + strlen("endorse.");
        g_string_append_printf(said, " %.*s", (int)(strlen(type) - strlen(".v1")), type);
        if (kind == IMPORT_PAYMENTS && part == IMPORT_PART_FACT)
            g_string_append_printf(said, " %d", act.payload.fee.kind);
        if (act.message == WF_MESSAGE_MEMBERSHIP_VERIFIED && act.payload.membership.bought_on[0])
            g_string_append_printf(said, " %s", act.payload.membership.bought_on);
        if (act.message == WF_MESSAGE_STANDING_IMPORTED && act.payload.standing.status)
            g_string_append_printf(said, " %d", act.payload.standing.status);
    }
}

static GPtrArray *words(const char *text)
{
    GPtrArray *list = g_ptr_array_new();
    if (text)
        g_ptr_array_add(list, (void *)(uintptr_t)text);
    return list;
}

/* Returns the outcome, and gives the ID of the last row's entry. */
static char *judged(const struct test *test, char entry[static WF_ID_MAX + 1])
{
    g_autoptr(GPtrArray) people = words(test->person), on_record = words(test->on_record),
                         fees = words(test->fee), readings = words(test->reading);
    g_autoptr(GHashTable) by_row = import_answers_index(people);
    struct import_answers answers = {.kind = test->kind,
                                     .today = TODAY,
                                     .people = by_row,
                                     .on_record = on_record,
                                     .fees = fees,
                                     .readings = readings};
    struct wf_table *table = NULL;
    struct import_list list;
    struct wf_error error = {0};
    GString *said = g_string_new(NULL);
    lent = json_array();
    ck_assert_msg(!wf_table_read(wf_bytes_of(test->csv), NULL, &table, &error) &&
                      !import_list_read(table, &answers, &list, &error),
                  "%s: %s", test->what, error.text);
    struct import_row *first = import_row_at(&list, 0);
    first->name = test->row.name ? test->row.name : first->name;
    first->title = test->row.title ? test->row.title : first->title;
    first->phone = test->row.phone ? test->row.phone : "";
    first->standing = test->row.standing;
    first->member_until = test->row.member_until;
    first->purpose = test->row.purpose;
    struct import_source source = {ask, (void *)(uintptr_t)test, NULL, "USD", .table = table};
    questions = 0;
    last_remark[0] = '\0';
    bool is_judged = import_judge_people(&source, &answers, &list) &&
                     import_judge_standings(&source, &answers, &list) &&
                     import_judge_entries(&source, &answers, &list) &&
                     import_judge_fees(&source, &answers, &list);
    ck_assert_msg(is_judged == !unanswered, "%s, question %u", test->what, unanswered);
    import_judge_overlaps(&list);
    import_ask_corrections(&list);
    for (guint i = 0; is_judged && i < list.rows->len; i++) {
        g_string_append(said, i ? "; " : "");
        const struct import_row *row = import_row_at(&list, i);
        say_row(said, &list, row, test->kind);
        if (row->note && strstr(row->note, "We count only"))
            g_string_append_printf(said, " (%d)", (int)row->hundredths);
        memcpy(entry, import_row_at(&list, i)->whose.entry, WF_ID_MAX + 1);
    }
    (void)g_strlcpy(first_note, first->note ? first->note : "", sizeof first_note);
    if (first->is_on_record)
        g_string_append(said, first->is_outdated ? " (outdated)" : " (held)");
    if (first->whose.replaces.import)
        g_string_append_printf(said, " (replaces %d %d %d)", first->whose.replaces.endorsed,
                               first->whose.replaces.until, (int)first->whose.replaces.standing);
    if (first->note && strstr(first->note, "death is on record"))
        g_string_append(said, " (died)");
    if (first->note && strstr(first->note, "This ends their lapse"))
        g_string_append(said, " (ends lapse)");
    if (first->note && strstr(first->note, "count for no open renewal"))
        g_string_append(said, " (too old)");
    if (first->note && strstr(first->note, "leaves them a credit"))
        g_string_append(said, " (credit)");
    for (guint i = 0; i < list.remarks->len; i++) {
        const struct import_remark *remark = list.remarks->pdata[i];
        (void)g_strlcpy(last_remark, import_format_remark(&list, remark), sizeof last_remark);
        if (remark->died)
            g_string_append_printf(said, " † %s", remark->died);
    }
    import_list_free(&list);
    wf_table_free(&table);
    json_decref(lent);
    return g_string_free(said, FALSE);
}

START_LOOP_TEST(a_row_is_right_or_asked_about, 0, G_N_ELEMENTS(tests))
{
    char entry[WF_ID_MAX + 1];
    g_autofree char *said = judged(&tests[_i], entry);
    ck_assert_msg(strcmp(said, tests[_i].outcome) == 0, "%s: %s", tests[_i].what, said);
}
END_TEST

/* The first file is imported, and then the second is tried. */
START_TEST(only_the_same_file_or_the_same_title_is_surely_on_record)
{
#define ROW "Ana Sample,Training,3,2026-12-10"
    static const struct {
        const char *first_title, *csv, *title, *outcome;
    } pairs[] = {{"", ROW, "", "- This is already on record."},
                 {"", ROW "\n,,,x", "", "? on-record"},
                 {"Morning", ROW "\n,,,x", "morning", "- This is already on record."},
                 {"Morning", ROW, "Afternoon", "? on-record"}};
    char entry[WF_ID_MAX + 1];
    for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
        g_free(judged(&(struct test){"", HOURS(ROW), .row.title = pairs[i].first_title}, entry));
        g_autofree char *csv = g_strconcat("Name,Kind,Hours,Date\n", pairs[i].csv, NULL);
        g_autofree char *entries = g_strdup_printf("{'alike':[{'id':'%s','on':20797}]}", entry);
        g_autofree char *said = judged(
            &(struct test){"", IMPORT_HOURS, csv, .entries = entries, .row.title = pairs[i].title},
            entry);
        ck_assert_msg(g_str_has_prefix(said, pairs[i].outcome), "%zu: %s", i, said);
    }
}
END_TEST

/* Both rows were imported, each for its own record, and a join of the two kept only the entry of the last. */
START_LOOP_TEST(a_row_that_a_join_counted_once_is_asked_about, 0, 5)
{
#define TWO "Ana Sample,,25,2026-12-10\nAna Sample,,25,2026-12-10"
#define CHECKS(first)                                                                              \
    IMPORT_PAYMENTS,                                                                               \
        "Name,Amount,Date,Check\nAna Sample,25,2026-12-10," first "\nAna Sample,25,2026-12-10,502"
    static const struct {
        enum import_kind kind;
        const char *csv, *member, *outcome;
    } lists[] = {{PAYMENTS(TWO), "alike", ASKED "; - This is already on record."},
                 {PAYMENTS(TWO), "removed", ASKED "; " ASKED},
                 {CHECKS(""), "alike", ASKED "; - This is already on record."},
                 {CHECKS("501"), "alike", ASKED "; - This is already on record."},
                 {HOURS("Ana Sample,Training,25,2026-12-10\nAna Sample,Training,25,2026-12-10"),
                  "alike", ASKED "; - This is already on record."}};
    char entry[WF_ID_MAX + 1];
    struct test test = {"", lists[_i].kind, lists[_i].csv, .matches = ANA};
    g_free(judged(&test, entry));
    g_autofree char *entries =
        g_strdup_printf("{'%s':[{'id':'%s','on':20797,'amount':2500}]}", lists[_i].member, entry);
    test.entries = entries;
    g_autofree char *said = judged(&test, entry);
    ck_assert_str_eq(said, lists[_i].outcome);
}
END_TEST

START_LOOP_TEST(corrected_hours_name_the_entry_on_record, 0, 2)
{
    static const char *const rows[] = {"Ana Sample,Training,4,2026-12-10",
                                       "Ana Sample,Training,3,2026-12-11"};
    char entry[WF_ID_MAX + 1];
    g_free(judged(&(struct test){"", HOURS(ROW), .row.title = "Sleep"}, entry));
    g_autofree char *csv = g_strconcat("Name,Kind,Hours,Date\n", rows[_i], NULL),
                    *entries =
                        g_strdup_printf("{'alike':[{'id':'%s','on':20797,'amount':300}]}", entry);
    g_free(judged(&(struct test){"", IMPORT_HOURS, csv, .entries = entries, .row.title = "Sleep"},
                  entry));
    ck_assert_msg(strstr(last_question, "remove it on their page"), "%s", last_question);
}
END_TEST

START_LOOP_TEST(a_payment_for_another_fee_is_named_as_that, 0, 2)
{
    char entry[WF_ID_MAX + 1];
    struct test test = {"", PAYMENT, .entries = OTHER_FEE,
                        .row.purpose = _i ? IMPORT_FOR_RENEWAL : IMPORT_FOR_APPLICATION};
    g_free(judged(&test, entry));
    ck_assert_msg(!strstr(last_question, "The fees differ") == !_i, "%s", last_question);
    ck_assert_str_eq(import_fee_name(_i ? 4 : 3), _i ? "Late fee" : "Renewal fee");
}
END_TEST

START_LOOP_TEST(more_than_is_owed_is_measured_against_all_that_a_payment_serves, 0, 4)
{
#define FORTY PAYMENTS("Ana Sample,,40,2026-12-10")
    static const struct test payments[] = {
        {"an application's fee", FORTY, "$15 more", .entries = OWES,
         .row.purpose = IMPORT_FOR_PROCESSING},
        {"a reinstatement and its processing", FORTY, "$5 more",
         .entries = "{'fees':[{'application':'A1','kind':5,'owed':1000},{'application':'A1','kind':"
                    "2,'owed':2500}]}",
         .row.purpose = IMPORT_FOR_REINSTATEMENT, .fee = "2=A1:reinstatement"},
        {"too little", FORTY, "$15 owed", .fees = "{'isTaken':true,'owed':1500}"},
        {"a renewal", FORTY, "a credit of $10", .fees = "{'isTaken':true,'credit':1000}"}};
    char entry[WF_ID_MAX + 1];
    g_free(judged(&payments[_i], entry));
    ck_assert_msg(strstr(first_note, payments[_i].outcome), "%s: %s", payments[_i].what,
                  first_note);
    ck_assert_msg(g_str_has_prefix(last_remark, "Row 2: Ana Sample paid $40. ") &&
                      strstr(last_remark, payments[_i].outcome),
                  "%s", last_remark);
}
END_TEST

/* The entry's ID says nothing of the supervisor or the fee. */
START_LOOP_TEST(an_entry_with_other_details_is_not_surely_this_row, 0, 9)
{
#define RSC HOURS("Ana Sample,Reflective supervision,6,2026-12-10")
#define JOY ",'provider':'p9','providerName':'Joy Sample'"
#define DIFFERS "? on-record take correct skip"
    static const struct {
        enum import_kind kind;
        const char *csv, *more, *answer, *outcome, *question;
    } lists[] = {{RSC, "", NULL, "- This is already on record.", ""},
                 {RSC, JOY, NULL, DIFFERS, "supervisor is Joy Sample"},
                 {RSC, JOY, "rest=skip", DIFFERS, ""},
                 {RSC, JOY, "2=skip", "- This is already on record.", ""},
                 {RSC, JOY, "2=correct", "- *is a correction*", ""},
                 {RSC, JOY, "2=take", "p1 renewal.activity.added", ""},
                 {PAYMENT, ",'kind':4", NULL, "- This is already on record.", ""},
                 {PAYMENT, ",'kind':3,'refunded':500", NULL, DIFFERS, "refund of $5"},
                 {PAYMENT, ",'kind':3", "2=take", "p1 renewal.fee.paid 4", ""}};
    char entry[WF_ID_MAX + 1], second[WF_ID_MAX + 1];
    struct test test = {"", lists[_i].kind, lists[_i].csv,
                        .row = {.title = "301",
                                .purpose = lists[_i].kind == IMPORT_PAYMENTS ? IMPORT_FOR_LATE
                                                                             : IMPORT_FOR_UNSAID}};
    g_free(judged(&test, entry));
    g_autofree char *entries = g_strdup_printf("{'alike':[{'id':'%s','on':20797,'amount':2500%s}]}",
                                               entry, lists[_i].more);
    test.entries = entries;
    test.on_record = lists[_i].answer;
    g_autofree char *said = judged(&test, second);
    ck_assert_msg(g_pattern_match_simple(lists[_i].outcome, said), "%s", said);
    ck_assert_msg(strstr(last_question, lists[_i].question), "%s", last_question);
    if (said[0] != 'p')
        return;
    ck_assert_str_ne(entry, second);
    g_autofree char *both =
        g_strdup_printf("{'alike':[{'id':'%s','on':20797%s},{'id':'%s','on':20797}]}", entry,
                        lists[_i].more, second);
    test.entries = both;
    g_autofree char *again = judged(&test, second);
    ck_assert_str_eq(again, "- This is already on record.");
}
END_TEST

#define HEAD "Name,Amount,Date,Transaction ID,Status,Reference Txn ID,Note\n"
#define BACK(id, original) "Ana Sample,-25,2026-12-15," id ",Completed," original "\n"

/* Ana paid T1 for Cora, and a later file says that money went back. */
START_LOOP_TEST(money_that_went_back_leads_to_an_account, 0, 6)
{
    static const struct {
        const char *row, *outcome;
    } later[] = {{BACK("R1", ""), "- This is money that went out* @p1"},
                 {"Ana Sample,25,2026-12-11,,Bounced,", "- *\"Bounced\". @p1"},
                 {"Ana Sample,25,2026-12-10,T1,Refunded,", "- * @p7"},
                 {"Ana Sample,25,2026-12-10,T1,Failed,", "- * @p7"},
                 {"Ana Sample,25,2026-12-10,T2,Failed,", "- *\"Failed\"."},
                 {"Kim Other,-25,2026-12-15,,Paid,", "- *such as a refund*"}};
    char entry[WF_ID_MAX + 1], other[WF_ID_MAX + 1];
    g_free(
        judged(&(struct test){"", IMPORT_PAYMENTS, .csv = HEAD "Ana Sample,25,2026-12-10,T1,Paid,"},
               entry));
    g_autofree char *csv = g_strconcat(HEAD, later[_i].row, NULL);
    coras = entry;
    g_autofree char *said = judged(&(struct test){"", IMPORT_PAYMENTS, .csv = csv}, other);
    coras = NULL;
    ck_assert_msg(g_pattern_match_simple(later[_i].outcome, said), "%s", said);
}
END_TEST

START_TEST(a_transaction_on_record_says_who_paid)
{
    struct test test = {"", IMPORT_PAYMENTS, .person = "2=p1",
                        .csv = "Name,Email,Amount,Date,Transaction ID\n"
                               "Ana Sample,ana@work.example,25,2026-12-10,T1"};
    char entry[WF_ID_MAX + 1];
    g_free(judged(&test, entry));
    test.person = NULL;
    g_autofree char *payments = g_strdup_printf("{'alike':[{'id':'%s','on':20797}]}", entry),
                    *before = judged(&test, entry);
    test.payments = payments;
    g_autofree char *after = judged(&test, entry);
    ck_assert(g_str_has_prefix(before, "? person-known"));
    ck_assert_str_eq(after, "- This is already on record.");
}
END_TEST

/* Many people have a check 300. */
START_LOOP_TEST(a_transaction_that_was_given_to_someone_is_on_record, 0, 2)
{
    g_autofree char *csv = g_strdup_printf("Name,Amount,Date,%s\nExample Center,25,2026-12-10,300",
                                           _i ? "Check" : "Transaction ID");
    struct test test = {"", IMPORT_PAYMENTS, csv, .reading = "row 2 for=Ana Sample"};
    char entry[WF_ID_MAX + 1], other[WF_ID_MAX + 1];
    g_free(judged(&test, entry));
    g_autofree char *payments = g_strdup_printf("{'alike':[{'id':'%s','on':20797}]}", entry);
    test.reading = NULL;
    test.payments = payments;
    test.matches = "";
    coras = entry;
    g_autofree char *said = judged(&test, other);
    coras = NULL;
    ck_assert_msg((strcmp(said, "- This is already on record.") == 0) == !_i, "%s", said);
}
END_TEST

START_TEST(a_sanction_or_a_death_has_a_true_answer)
{
#define NOTED "Name,Endorsement,Since,Until,Notes\nAna Sample,IFA,2019-05-20,2026-12-31,"
    char entry[WF_ID_MAX + 1];
    struct test test = {"", IMPORT_ENDORSEMENTS, NOTED "license suspended", .matches = ""};
    g_free(judged(&test, entry));
    ck_assert_msg(strstr(last_question, "record the sanction"), "%s", last_question);
    test.csv =
        "Name,Endorsement,Since,Until,Status\nAna Sample,IFA,2019-05-20,2026-12-31,Suspended";
    g_autofree char *out = judged(&test, entry);
    ck_assert_msg(out[0] == '-' && strstr(out, "then record the sanction"), "%s", out);
    test.csv = NOTED "passed away";
    test.reading = "Notes: passed away=deceased";
    g_autofree char *said = judged(&test, entry);
    ck_assert_msg(g_str_has_prefix(said, "- You said that this person has died"), "%s", said);
}
END_TEST

/* Returns the answer that a form's payment of December 10 needs, or "". */
static char *answer_needed(const char *payments, const char *id)
{
    struct test test = {.payments = payments};
    struct import_row row = {.id = "p1", .on = 20797, .until = 20797, .hundredths = 2500};
    (void)g_strlcpy(row.whose.entry, id, sizeof row.whose.entry);
    lent = json_array();
    json_auto_t *found = import_ask_alike(&(struct import_source){.ask = ask, .context = &test},
                                          IMPORT_PAYMENTS, &row);
    json_decref(lent);
    ck_assert(found && import_is_another(found, wf_text_in(found, "answer")));
    return g_strdup(import_is_another(found, "") ? "" : wf_text_in(found, "answer"));
}

START_TEST(a_form_is_asked_about_unless_it_is_the_one_on_record)
{
#define ONE PAID(x, 20790, 2500)
    g_autofree char *one = answer_needed("{'alike':[" ONE "]}", "f"),
                    *two = answer_needed("{'alike':[" ONE "," PAID(y, 20797, 2500) "]}", "f"),
                    *resent = answer_needed("{'alike':[" ONE "," PAID(y, 20797, 2500) "]}", "y"),
                    *old = answer_needed("{'alike':[" PAID(x, 20400, 2500) "]}", "f");
    ck_assert(*one && *two && strcmp(one, two) != 0 && !*resent && !*old);
}
END_TEST

START_TEST(a_form_may_be_the_sum_of_payments_or_the_last_part_of_one)
{
#define PART "{'alike':[" PAID(x, 20797, 1500)
    g_autofree char *sum = answer_needed(PART "," PAID(y, 20797, 1000) "]}", "f"),
                    *last = answer_needed(PART "," PAID(y, 20790, 4000) "]}", "f"),
                    *other = answer_needed(PART "," PAID(y, 20797, 3000) "]}", "f");
    ck_assert(*sum && *last && !*other);
}
END_TEST

START_TEST(the_question_says_how_one_check_pays_two_fees)
{
#define BOTH(more)                                                                                 \
    "{'fees':[{'application':'A1','kind':2,'owed':1500" more "},"                                  \
    "{'application':'A1','kind':5,'owed':1000" more "}]}"
    static const struct test checks[] = {
        {"*enter one payment for each*", PAYMENT, .entries = BOTH("")},
        {"*Choose the reinstatement fee*", PAYMENT, .entries = BOTH(",'isReturn':true")},
        {"*Which fee is that for?", PAYMENT, .entries = OWES}};
    char entry[WF_ID_MAX + 1];
    for (size_t i = 0; i < G_N_ELEMENTS(checks); i++) {
        g_free(judged(&checks[i], entry));
        ck_assert_msg(g_pattern_match_simple(checks[i].what, last_question), "%s", last_question);
    }
}
END_TEST

/* The row was endorsed on day 18036, and is renewed through day 20818. */
#define HERS_AGAIN ENDORSED("ana@home.example"), .matches = ANA_AT
#define HELD_AS(on, until, more)                                                                   \
    .standing = HOLDS("'endorsedOn':" #on ",'heldUntil':" #until "," more)
#define BESIDE(more) .standing = "{'endorsements':[{'category':2,'ageLine':1," more "}]}"
#define GRANTED(category, line, on)                                                                \
    BESIDE("'status':1,'granted':{'category':" #category ",'ageLine':" #line ",'endorsedOn':" #on  \
           "}")
#define AS_LAPSED .row.standing = IMPORT_LAPSED
#define COMES "p1 standing.imported*"
#define SUPERVISED(second)                                                                         \
    IMPORT_HOURS,                                                                                  \
        "Name,Kind,Hours,From,Until,Supervisor\nAna Sample,RSC,2,2026-11-10,2026-11-20,Sue "       \
        "Mock\nAna Sample,RSC,3," second ",Sue Mock"
#define SUE .provider = "{'count':1,'id':'p9'}"
#define RENEWS "p1 renewal.fee.paid 3 |*"
#define ALIKE(entries) .payments = "{'alike':[" entries "]}"
#define LATE_AFTER(entry)                                                                          \
    PAYMENT, .row = {.purpose = IMPORT_FOR_LATE, .title = "302"}, ALIKE("{'id':'list-x'," entry "}")
#define PAYS(amount, owed)                                                                         \
    PAYMENTS("Ana Sample,," #amount ",2026-12-10"), .payments = DUE(",'owed':" #owed)
#define CAME_BACK "{'id':'x','on':20797,'amount':2500,'returnedOn':20800}"
#define EMPLOYER(answer)                                                                           \
    IMPORT_PAYMENTS, "Name,Amount,Date,Transaction ID\nExample Center,75,2026-12-10,T1",           \
        .matches = ANA "," DANA, .reading = "row 2 for=" answer
#define UNPLACED "? payment-for; ? payment-for | "

/* Here `what` is a pattern for "outcome | question | note". */
static const struct test against_records[] = {
    {"p1 *(held)*", HERS_AGAIN, HELD_AS(18036, 20818, "'status':1")},
    {"p1 *(outdated)*", HERS_AGAIN, HELD_AS(18036, 20819, "'status':1")},
    {"- *with other days*", HERS_AGAIN, HELD_AS(18036, 20817, "'status':1")},
    {"- *with other days*", HERS_AGAIN, HELD_AS(18035, 20818, "'status':1")},
    {"- *with other days*", HERS_AGAIN, HELD_AS(18035, 20819, "'status':1")},
    {"- *another status*", HERS_AGAIN, HELD_AS(18036, 20817, "'status':2")},
    {"- *another status*", HERS_AGAIN, HELD_AS(18036, 20819, "'status':1"), AS_LAPSED},
    {COMES "(replaces 18035 20817 0)*", HERS_AGAIN,
     HELD_AS(18035, 20817, "'status':1,'isReplaceable':true")},
    {COMES "(replaces 18036 20818 1)*", HERS_AGAIN,
     HELD_AS(18036, 20818, "'status':2,'isReplaceable':true")},
    {COMES "(replaces 18036 20818 3)*", HERS_AGAIN,
     HELD_AS(18036, 20818, "'status':6,'isReplaceable':true")},
    {"- *a list does not change it*", HERS_AGAIN, GRANTED(1, 1, 18036)},
    {COMES "the others stay.", HERS_AGAIN, GRANTED(1, 1, 18035)},
    {COMES, HERS_AGAIN, GRANTED(1, 2, 18036)},
    {COMES, HERS_AGAIN, GRANTED(3, 1, 18036)},
    /* Another category may be a correction. */
    {"? on-record skip take |*", HERS_AGAIN, BESIDE("'status':1,'endorsedOn':18036")},
    {"? on-record skip take |*", HERS_AGAIN, BESIDE("'status':1,'isReplaceable':true")},
    {"- *is a correction*", HERS_AGAIN, BESIDE("'status':1,'endorsedOn':18036"),
     .on_record = "2=skip"},
    {COMES, HERS_AGAIN, BESIDE("'status':1,'endorsedOn':18036"), .on_record = "2=take"},
    /* These follow the table of endings in the SPEC. */
    {"*| *resigned*", HERS_AGAIN, BESIDE("'status':5,'endedBy':2,'since':18035")},
    {"*| *retired*", HERS_AGAIN, BESIDE("'status':5,'endedBy':3,'since':18036"), AS_LAPSED},
    {COMES, HERS_AGAIN, BESIDE("'status':5,'endedBy':3,'since':18035"), AS_LAPSED},
    {"*| *moved away*", HERS_AGAIN, BESIDE("'status':5,'endedBy':4,'since':18035")},
    {"*| *transferred*", HERS_AGAIN, BESIDE("'status':5,'hasMoved':true,'since':18035")},
    {"*| *went on leave*", HERS_AGAIN, BESIDE("'status':3,'since':18035")},
    {COMES, HERS_AGAIN, BESIDE("'status':3,'since':18036"), AS_LAPSED},
    {COMES, HERS_AGAIN, BESIDE("'status':3},{'category':5,'ageLine':1,'status':1")},
    {"*| *became emeritus*", HERS_AGAIN, BESIDE("'status':6,'since':18035")},
    {"*| * lapsed *", HERS_AGAIN, BESIDE("'status':2,'since':18036")},
    {COMES, HERS_AGAIN, BESIDE("'status':2,'since':18035")},
    {COMES, HERS_AGAIN, BESIDE("'status':2,'since':18036,'isReplaceable':true"),
     .on_record = "2=take"},
    {"*| *that ended*", HERS_AGAIN, BESIDE("'status':5,'since':18036")},
    {COMES, HERS_AGAIN, BESIDE("'status':5,'since':18035")},
    {"*| *went on leave*", HERS_AGAIN,
     BESIDE("'status':3,'since':19001},{'category':5,'ageLine':1,'status':2,'since':19000")},
    {COMES, HERS_AGAIN, BESIDE("'status':3"), .reading = "row 2 after an ending=import"},
    /* A list is no way around a reinstatement. */
    {COMES "inactive*", HERS_AGAIN, BESIDE("'status':3"), .entries = "{'isSanctioned':true}"},
    {"? status-unclear*", HERS_AGAIN, BESIDE("'status':4"), .entries = "{'sanctionEnded':18036}"},
    {COMES, HERS_AGAIN, BESIDE("'status':4"), .entries = "{'sanctionEnded':18035}"},
    {"p1 standing.imported 1 |*", HERS_AGAIN, BESIDE("'status':4"),
     .entries = "{'sanctionEnded':18036}", .reading = "row 2 after a sanction=lapsed"},
    {"p1 standing.imported |*", HERS_AGAIN, BESIDE("'status':4"),
     .entries = "{'sanctionEnded':18036}", .reading = "row 2 after a sanction=active"},
    /* Hours with one supervisor cannot share a day. */
    {ADDED "; " ADDED "*", SUPERVISED("2026-11-21,2026-11-30"), SUE},
    {ADDED "; - Row 2 has hours*", SUPERVISED("2026-11-20,2026-11-30"), SUE},
    {ADDED "; - Row 2 has hours*", SUPERVISED("2026-11-01,2026-11-10"), SUE},
    {ADDED "; " ADDED "*", SUPERVISED("2026-11-01,2026-11-09"), SUE},
    {"*| Several endorsed*", SUPERVISED("2026-12-01,"), .provider = "{'count':2,'id':'p9'}"},
    {"*| *If you mean Su Mock,*", SUPERVISED("2026-12-01,"), .provider = "{'similar':'Su Mock'}"},
    {"*| No endorsed person has this*", SUPERVISED("2026-12-01,"), .provider = "{}"},
    {"- *supervis*", SUPERVISED("2026-12-01,"), SUE,
     .entries = "{'alike':[{'id':'x','on':20788,'amount':1800,'isSameProvider':true}]}"},
    {"? on-record take correct skip |*Joy*", HOURS("Ana Sample,RSC,6,2026-12-10"),
     .entries = "{'alike':[{'id':'x','on':20797,'amount':600" JOY "}]}"},
    /* A check that came back is not paid again. */
    {ASKED "*was returned*", PAYMENT, ALIKE(CAME_BACK)},
    {ASKED "*", LATE_AFTER("'on':20797,'amount':2500,'kind':3")},
    {ASKED "*", LATE_AFTER("'on':20796,'amount':2500,'kind':4")},
    {ASKED "*", LATE_AFTER("'on':20796,'amount':2450,'kind':3")},
    {ASKED "*December 9*", PAYMENT,
     ALIKE(PAID(x, 20796, 2500) "," PAID(y, 20798, 2450) "," PAID(z, 20795, 2500))},
    /* Far too much is over three times the debt, and at least $100 more. */
    {RENEWS, PAYS(124.99, 2500)},
    {"? amount-high*$25*", PAYS(125, 2500)},
    {RENEWS, PAYS(180, 6000)},
    {"? amount-high*", PAYS(180.01, 6000)},
    {RENEWS, PAYS(249, 0)},
    {"? amount-high*", PAYS(249.01, 0)},
    {"? unit-unclear*", PAYMENTS("Ana Sample,,4000,2026-12-10"), .standing = "{}", .entries = OWES},
    {RENEWS, PAYMENT, .payments = DUE(""),
     .entries = "{'fees':[{'application':'A1','kind':2,'owed':0}]}"},
    /* A payment can be given to others.  If one part is unclear, all wait. */
    {"p1 renewal.fee.paid 3 |*from Example Center.", EMPLOYER("Ana Sample")},
    {"p1 renewal.fee.paid 3; p2 renewal.fee.paid 3 |*", EMPLOYER("Ana Sample $50, Dana Sample")},
    {"? payment-for | *add up to 75.*", EMPLOYER("Ana Sample 50; Dana Sample 50")},
    {"? payment-for | *add up to 75.*", EMPLOYER("Ana Sample 75, Dana Sample")},
    {UNPLACED "\"Dana\" is not the whole name*On record: *Dana Sample*",
     EMPLOYER("Ana Sample, Dana")},
    {UNPLACED "Ana Sample is named twice.*", EMPLOYER("Ana Sample, Ana Sample")},
    {RENEWS "It leaves $15 owed.", PAYMENT, .fees = "{'isTaken':true,'owed':1500}"},
    {"A1 *It leaves $74 owed.", PAYMENT, .entries = CLOSED("9900", "false"),
     .row.purpose = IMPORT_FOR_PROCESSING},
    {"*† p1 † p2 |*",
     MEMBERSHIPS("Ana Sample (deceased),2027-12-31\nDana Sample (deceased),2027-12-31"),
     .matches = ANA "," DANA},
    /* Renewal has the last word on a payment. */
    {"- We cannot record this payment. Too late. |*", PAYMENT, .fees = "{'text':'Too late.'}"},
    {"- This is already on record. |*", PAYMENT, .fees = "{}"},
};

START_LOOP_TEST(a_row_is_compared_with_what_is_on_record, 0,
                sizeof against_records / sizeof against_records[0])
{
    char entry[WF_ID_MAX + 1];
    last_question[0] = '\0';
    g_autofree char *said = judged(&against_records[_i], entry),
                    *all = g_strjoin(" | ", said, last_question, first_note, NULL);
    ck_assert_msg(g_pattern_match_simple(against_records[_i].what, all), "%s", all);
}
END_TEST

/* The members are described at import_histories().  Runs that began before time 100 are too old for an Undo. */
#define BULK(id, kind, at, more)                                                                   \
    "{'import':'i1','id':'" #id "','kind':'" #kind "','begunAt':" #at ",'isDone':true" more "}"
#define RUN BULK(a, hours, 100, ",'done':5,'refused':1,'unanswered':2")
#define RUN_AGAIN BULK(b, hours, 300, ",'done':2")
#define UNDONE_IN_PART BULK(u, undo, 200, ",'refused':1")
static const struct {
    const char *bulks, *has;
    bool can_undo;
} histories[] = {
    {RUN, "{'kind':'hours','rows':4,'unanswered':2,'isRunning':false,'isUndone':false}", true},
    {BULK(a, hours, 99, ""), "{'runs':[],'last':'a'}", false},
    {RUN "," RUN_AGAIN, "{'runs':['a','b'],'at':100,'lastAt':300,'rows':6,'unanswered':0}", true},
    {RUN "," BULK(r, release, 200, ""), "{'isReleased':true,'runs':['a'],'last':'r'}", true},
    {RUN "," BULK(r, release, 200, "") "," RUN_AGAIN, "{'isReleased':false}", true},
    {RUN "," BULK(u, undo, 200, ""), "{'isUndone':true,'undos':[{'id':'u','at':200}]}", false},
    {RUN "," UNDONE_IN_PART, "{'rest':'u','runs':[],'unanswered':0}", true},
    {RUN "," UNDONE_IN_PART "," BULK(v, undo, 250, ""), "{'last':'v'}", false},
    {BULK(a, hours, 99, "") "," UNDONE_IN_PART, "{'isUndone':true}", false},
    {RUN "," UNDONE_IN_PART "," RUN_AGAIN, "{'isUndone':false,'at':300,'rows':2}", true},
    {"{'import':'i1','id':'a','kind':'hours','done':3,'items':9}," RUN_AGAIN,
     "{'isRunning':true,'last':'a','done':3,'items':9}", true},
};

START_LOOP_TEST(an_import_s_history_says_what_is_left_to_undo, 0,
                sizeof histories / sizeof histories[0])
{
    json_auto_t *kept = json_array();
    lent = kept;
    g_autofree char *bulks = g_strdup_printf("[{'id':'no-import'},%s]", histories[_i].bulks);
    json_auto_t *all = import_histories(parsed(bulks), 100);
    json_t *history = json_object_get(all, "i1"), *has = parsed(histories[_i].has);
    ck_assert_uint_eq(json_object_size(all), 1);
    ck_assert_int_eq(import_can_undo(history), histories[_i].can_undo);
    for (void *at = json_object_iter(has); at; at = json_object_iter_next(has, at)) {
        const char *name = json_object_iter_key(at);
        ck_assert_msg(json_equal(json_object_get(history, name), json_object_iter_value(at)), "%s",
                      name);
    }
}
END_TEST

START_TEST(renewal_lags_without_the_newest_hours_or_an_edit)
{
    json_auto_t *kept = json_array();
    lent = kept;
    const json_t *hours = parsed("[{'id':'new'},{'id':'old','isEdited':true,'training':10000,'rsc':"
                                 "2000,'from':300,'until':40,'topic':5}]");
    ck_assert(!import_hours_lag(hours, parsed("{'new':7,'old':12345}")));
    ck_assert(!import_hours_lag(hours, parsed("{'new':7}")));
    ck_assert(import_hours_lag(hours, parsed("{'old':12345}")));
    ck_assert(import_hours_lag(hours, parsed("{'new':7,'old':12344}")));
}
END_TEST

START_TEST(an_entry_of_one_kind_fills_the_form_for_hours)
{
    json_auto_t *kept = json_array();
    lent = kept;
    json_auto_t *day =
        import_hours_typed(parsed("{'topic':1,'training':125,'from':20797,'until':20797}"));
    json_auto_t *days =
        import_hours_typed(parsed("{'peer':true,'rsc':200,'from':20797,'until':20798}"));
    ck_assert_str_eq(wf_text_in(day, "topic"), import_topic_name(IMPORT_TRAINING));
    ck_assert_str_eq(wf_text_in(day, "amount"), "1.25");
    ck_assert_str_eq(wf_text_in(day, "until"), "");
    ck_assert_str_eq(wf_text_in(days, "topic"), import_topic_name(IMPORT_PEER));
    ck_assert_str_eq(wf_text_in(days, "amount"), "2");
    ck_assert_str_eq(wf_text_in(days, "until"), "2026-12-11");
    ck_assert_ptr_null(import_hours_typed(parsed("{'training':1,'rsc':1}")));
}
END_TEST

static const struct test much_asked[] = {
    {"a refund", IMPORT_PAYMENTS,
     HEAD "Ana Sample,25,2026-12-10,T3,Paid,\nKim Other,25,2026-12-10,T4,Paid,\n" BACK("R1", "T1"),
     .matches = ANA},
    {"a check", CHECKS("501"), .matches = ANA},
    {"supervision", SUPERVISED("2026-12-01,"), SUE},
    {"titles", TITLED("Training,Sleep,3", "Training,Play,3"), .matches = ANA},
    {"a death", MEMBERSHIPS("Ana Sample (deceased),2027-12-31\nAna Sample,2027-12-31"),
     .matches = ANA},
    {"an endorsement", HERS_AGAIN, .row.phone = "555-0101"},
    {"namesakes", ENDORSED(""), .matches = ANA ",'p3':{'name':'Ana Sample','hasName':true}"},
    {"someone new", ENDORSED(""), .person = "2=new"},
};

START_LOOP_TEST(no_trial_ends_while_any_answer_is_missing, 0, G_N_ELEMENTS(much_asked))
{
    char entry[WF_ID_MAX + 1];
    unanswered = 0;
    g_free(judged(&much_asked[_i], entry));
    for (unanswered = questions; unanswered > 0; unanswered--)
        g_free(judged(&much_asked[_i], entry));
}
END_TEST

/* A fork costs more than a case. */
TEST_MAIN("all", .is_unforked = true);
