"""What makes the demo's files worth reading: more entries, a transcript, the real fees, and the raters' remarks."""
import cast

# Dollars for the registration and the processing, as deploy/policy has them.
FEES = {"FA": (15, 25), "FS": (15, 100), "MHM_P": (25, 400),
        ("SCIMHA", "FA"): (20, 50), ("SCIMHA", "FS"): (20, 75), ("VAIMH", "FA"): (50, 25), ("VAIMH", "FS"): (50, 100)}

JOBS = [cast.JOB,
        {"title": "Toddler room lead teacher", "role": "child-care", "employer": "Little Specimens Child Care", "town": "Mockford",
         "agesServed": "15 months to 3 years", "competencies": ["watching-first", "earning-trust", "plain-talk", "fair-notes"],
         "description": "I lead a room of eight toddlers, and meet each family at home before the first day."},
        {"title": "Early intervention coordinator", "employer": "Placeholder County Early Steps", "town": "Instance Falls",
         "agesServed": "Birth to 3", "competencies": ["local-help", "checking-progress", "earning-trust", "plain-talk"],
         "description": "I plan services with about thirty families, and go with them to their first appointments."}]

# Title, presenter, hours, competencies.
TRAININGS = [("When to report, and how to stay", "Example State Children's Office", 3, ["keeping-confidence", "rules-of-the-job", "safe-visits"]),
             ("The year before the first birthday", "Sampletown Hospital", 6, ["before-birth"]),
             ("Play, friends, and falling out", "Example Training Institute", 4, ["preschool-years"]),
             ("Fathers, grandparents, and everyone else", "Example State AIMH", 2.5, ["whole-household", "building-on-strengths"]),
             ("One family, five agencies", "Placeholder County Early Steps", 1.5, ["between-agencies", "first-things-first"])]
ONLY_FOR = {"before-birth": "IMH", "preschool-years": "ECMH"} | dict.fromkeys(
    ["whole-household", "building-on-strengths", "between-agencies", "first-things-first", "fair-notes"], "FS")

REMARKS = ["{} notices small things between a parent and a baby, and waits before saying them. Families ask for {} by name.",
           "{} comes prepared, and brings the visits that went badly as readily as the good ones.",
           "In my course, {} asked the questions that others were afraid to ask, and came back with what they had tried."]
DOUBT = "I have seen {} with families only twice, and both times the advice came before the listening. I would wait a year."

COURSES = ["CD 501  Development from birth to five        A", "CD 514  Observing infants and toddlers        A-",
           "CD 530  Families, culture, and community      A", "CD 562  Stress and recovery in early life     B+",
           "CD 590  Supervised practice                   Pass"]


def fitting(application, codes):
    return [code for code in codes if ONLY_FOR.get(code, application.category) in (application.category, application.age_line)]


def fill_out(application):
    first_name = application.name.split()[0]
    job = JOBS[application.number % len(JOBS)]
    application.job = job | {"competencies": fitting(application, job["competencies"])}
    application.fees = FEES.get((application.association, application.category), FEES[application.category])
    application.more_trainings = [
        {"entryId": f"train-{10 + place}", "topic": "TRAINING_IMH", "title": title, "presenter": presenter, "format": "TRAINING_SINGLE",
         "hoursHundredths": round(100 * hours), "completedOn": cast.day(380 + 67 * place), "competencies": fitting(application, codes)}
        for place, (title, presenter, hours, codes) in enumerate(TRAININGS) if fitting(application, codes)]
    for one, remark in zip(application.raters, REMARKS):
        one.says = {"remarks": (remark if one.recommends else DOUBT).replace("{}", first_name)}
    return application


def transcript(name):
    """As a file to upload: a PDF of one page."""
    lines = ["EXAMPLE STATE COLLEGE", "An invented transcript, for the demo", "", name, "Master of Arts in Child Development", "", *COURSES]
    text = "BT /F 12 Tf 18 TL 72 720 Td " + " ".join(f"({line}) '" for line in lines) + " ET"
    objects = ["<< /Type /Catalog /Pages 2 0 R >>", "<< /Type /Pages /Kids [3 0 R] /Count 1 >>",
               "<< /Type /Page /Parent 2 0 R /MediaBox [0 0 612 792] /Contents 4 0 R /Resources << /Font << /F 5 0 R >> >> >>",
               f"<< /Length {len(text)} >>\nstream\n{text}\nendstream", "<< /Type /Font /Subtype /Type1 /BaseFont /Courier >>"]
    body, places = "%PDF-1.4\n", ""
    for number, one in enumerate(objects, 1):
        places += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n{one}\nendobj\n"
    body += f"xref\n0 6\n0000000000 65535 f \n{places}trailer\n<< /Size 6 /Root 1 0 R >>\nstartxref\n{len(body)}\n%%EOF\n"
    return f"Transcript, {name}.pdf", body.encode()
