#!/usr/bin/python3
"""The Materials page: each way to a published version, what it says beforehand, what it keeps, and who may use it."""
import contextlib
import json
import re
import types

import materials
from applications_house import MASS, VIRGINIA, applications_house
from materials import EXAM, document, draft, id_of, publish
from owners import Owners
from story import application
from vault import SCRIPT

import cast

HOME = f"/staff/{MASS}/materials"
RATING = {"outline": "# Listening\n- Listens to parents.\n- Keeps commitments.", "scale": "1 = Not yet\n2 = Often\n3 = Always"}
EXAM_WORDS = ("Ottoline", "Perspicacity")


def shows(page, *phrases, without=()):
    for phrase in phrases:
        assert phrase in page.text, (phrase, page)
    for phrase in without:
        assert phrase not in page.text, (phrase, page)
    return page


def in_use(member, kind, scope=MASS):
    section = re.search(rf'<section id="{kind}".*?</section>', member.get(f"/staff/{scope}/materials").html, re.S)[0]
    return [" ".join(re.sub("<.*?>", " ", row).split()) for row in re.findall("<li>.*?</li>", section, re.S) if "In use" in row]


def typed(page, field="outline"):
    return page.fields("Save and preview")[field][0]


def samples_are_marked_and_adopted(house):
    shows(house.robin.get(f"/staff/{MASS}/more").follow("Materials"), "Only the chief reader (Chris Markwell)")
    exams = house.chris.get(f"/staff/{MASS}/today").follow("Materials")
    shows(shows(exams, without=["Code of Ethics"]).follow("Use this as ours"), "This sample exam is public.")
    adoption = house.workspace.add("coordinator", "CoAIMH").get("/staff/CoAIMH/materials").follow("Use this as ours")
    shows(adoption.submit("Use this as ours"), "published as your own")
    shows(adoption.submit("Use this as ours"), "We did nothing twice.", without=["would replace"])
    scope = "MI-AIMH"
    coordinator, chief = house.workspace.add("coordinator", scope), house.workspace.add("chief-reader", scope)
    for kind in "ethics", "agreement", "competencies", "rating", "exam":
        member = chief if kind == "exam" else coordinator
        before = in_use(member, kind, scope)
        assert before and all("Invented sample" in row for row in before), before
        materials.adopt(member, scope, kind)
        after = in_use(member, kind, scope)
        assert len(after) == len(before) and not any("Invented sample" in row for row in after), after
        for source in re.findall(rf'/materials/({kind}-[\w-]+)"', member.get(f"/staff/{scope}/materials").html):
            shows(member.get(f"/staff/{scope}/materials/{source}"), "see it")
            shows(draft(member, scope, source, **({"pass": "75%"} if kind == "exam" else {})), "Continue to publish")


def every_document_is_previewed(house):
    for kind, name in (("ethics", "code-of-ethics.docx"), ("ethics", "code-of-ethics-pasted.txt"), ("agreement", "agreement.docx"),
                       ("rating", "rating-form-ifs.docx"), ("rating", "rating-forms.xlsx"), ("competencies", "competencies.xlsx")):
        page = shows(draft(house.robin, MASS, kind, file=name), "We found", "Continue to publish")
        if name.endswith(".xlsx"):
            assert len(page.submit("Show", **{"for": "MHM_C-IMH"}).text) > len(page.text), page
    shows(draft(house.chris, MASS, "exam", file="exam-mentor-clinical.docx", rubric_file="exam-rubric.xlsx"), "15 of 20", "Continue to publish")
    spanish = EXAM | {"outline": EXAM["outline"].replace("Vignette", "Viñeta"), "answer": "1", "language": "es"}
    shows(draft(house.chris, MASS, "exam", **spanish), "Viñeta 1: A first visit", without=["Vignette 1"])
    page = draft(house.robin, MASS, "ethics", title="Ours", outline="We <b>listen</b>.", spanishTitle="Nuestro", spanish="Escuchamos.")
    shows(shows(page, "We <b>listen</b>.").submit("Show", lang="es"), "Escuchamos.", without=["listen"])


def a_box_keeps_the_rubric_out_of_letters(house):
    quotes, kept_out = "results letter quotes the sentence", "kept out of results letters"
    fresh = materials.id_of(shows(draft(house.chris, MASS, "exam", **EXAM), quotes, without=[kept_out]))
    shows(draft(house.chris, MASS, fresh), quotes)
    shows(draft(house.chris, MASS, fresh, keepsRubricOut="yes"), kept_out, without=[quotes])
    shows(draft(house.chris, MASS, fresh), kept_out)
    shows(draft(house.chris, MASS, fresh, keepsRubricOut=[]), quotes)


def the_editors_examples_work(house):
    for kind, fields in ("ethics", {}), ("competencies", {}), ("rating", RATING), ("exam", EXAM):
        member = house.chris if kind == "exam" else house.robin
        examples = re.findall('<p class="letter">(.*?)</p>', member.get(f"{HOME}/{kind}/edit").html, re.S)
        assert examples, kind
        for example in examples:
            shows(draft(member, MASS, kind, **fields | {"outline": example}), "Continue to publish", without=["did not use"])


def every_field_survives_another_save(house):
    rating = RATING | {"title": "Form", "categories": ["FA", "FS"], "ageLines": ["ECMH"], "spanishTitle": "Formulario",
                       "spanish": "# Escuchar\n- Escucha.\n- Cumple.", "spanishScale": "1 = Aún no\n2 = A menudo\n3 = Siempre"}
    exam = EXAM | {"language": "es", "answer": "2", "required": "1", "names": "Ottoline", "keepsRubricOut": "yes", "minimums": "Noticing: 2"}
    for member, kind, fields in (house.robin, "rating", rating), (house.chris, "exam", exam):
        sent = draft(member, MASS, id_of(draft(member, MASS, kind, **fields))).follow("Edit the draft").fields("Save and preview")
        assert set(sent) == {*fields, "revision", "form-token"}, sent
        for name, value in fields.items():
            assert "".join(sent[name]).split() == "".join(value).split(), (name, sent[name])


def publishing_and_retiring_say_what_changes(house):
    robin = house.robin
    adoption = robin.get(re.search(r'"([^"]*/rating-file-\w+/publish)', robin.get(HOME).html)[1])
    page = draft(robin, MASS, "rating", title="First form", categories=["FS"], **RATING).follow("Continue to publish")
    shows(page, "It is for IFS and ECFS.", "What it replaces", "only an invented sample for IFA, ECFA, ", "under copyright",
          "after one minute", "keep the form").submit("Publish")
    first = id_of(page)
    own, sample = in_use(robin, "rating")
    assert own.startswith("First form In use within a minute For IFS and ECFS.") and "IFS" not in sample, (own, sample)
    assert "Use this as ours" not in sample and "Use this as ours" in in_use(robin, "competencies")[0], sample
    for refused in robin.get(adoption.path), adoption.submit("Use this as ours"):
        shows(refused, "would replace a text of your own", "check only the categories", without=["Use this as ours"])
    assert in_use(robin, "rating") == [own, sample]
    materials.take_effect(house.system)
    assert in_use(robin, "rating")[0].startswith("First form In use For")

    second = publish(robin, MASS, first, title="Second form")
    assert second != first and in_use(robin, "rating")[0].startswith("Second form")
    shows(robin.get(f"{HOME}/{first}"), "First form Not in use")
    shows(robin.get(f"{HOME}/{second}").follow("Retire"), "What is then in use First form").submit("Retire")
    assert in_use(robin, "rating")[0].startswith("First form")
    shows(robin.get(f"/staff/{MASS}/record"), "Published a version: Second form", "Retired a version: Second form")

    discarded = draft(robin, MASS, first, title="Third form").follow("Discard").submit("Discard")
    shows(robin.get(HOME), without=["Third form"])
    assert typed(discarded.follow("Start a new version"), "title") == "Third form"


def a_change_in_one_language_is_questioned(house):
    val = house.workspace.add("coordinator", VIRGINIA, name="Vic Specimen")
    english, spanish = "The English has changed, but the Spanish has not.", "The Spanish has changed, but the English has not."

    def last_page(source, **fields):
        return draft(val, VIRGINIA, source, **fields).follow("Continue to publish")

    for kind in "ethics", "agreement", "competencies", "rating":
        both = {"title": "Ours", "spanishTitle": "Nuestro", "outline": "# Gifts\n- Takes small gifts.", "spanish": "# Regalos\n- Acepta regalos."}
        if kind == "rating":
            both |= {"scale": "1 = Not yet\n2 = Always", "spanishScale": "1 = Aún no\n2 = Siempre"}
        new = {"outline": "# Gifts\n- Takes no gifts.", "spanish": "# Regalos\n- No acepta regalos."}
        first = publish(val, VIRGINIA, kind, **both)
        for fields in new, {"outline": both["outline"].replace("\n", "\n\n")}, new | {"spanish": "", "spanishTitle": ""} | (
                {"spanishScale": ""} if kind == "rating" else {}):
            shows(last_page(first, **fields), without=["has changed"])
        shows(last_page(first, spanish=new["spanish"]), spanish, without=[english, "no Spanish text"])
        shows(draft(val, VIRGINIA, first).submit("Show", lang="es"), "Acepta regalos.")
        shows(last_page(kind, **both | {"outline": new["outline"]}), english)
        if kind == "rating":
            shows(last_page(first, scale="1 = Never\n2 = Always"), english)
            shows(last_page(first, categories=["FS"]), without=["has changed"])
        asked = shows(last_page(id_of(draft(val, VIRGINIA, first, outline=new["outline"]))), english, without=[spanish])
        refused = shows(asked.submit("Publish"), "Please compare the two languages", without=["is published"])
        shows(refused.submit("Publish", compared="yes"), "The version is published.")
        for version in id_of(asked), first:
            materials.retire(val, VIRGINIA, version)
        shows(last_page(first, outline=new["outline"]), english)
    for kind in "agreement", "competencies", "rating":  # These samples have Spanish.
        sample = re.search(rf"/({kind}-file-\w+)/publish", val.get(f"/staff/{VIRGINIA}/materials").html)[1]
        editor = val.get(f"/staff/{VIRGINIA}/materials/{sample}/edit")
        shows(last_page(sample), without=["has changed"])
        shows(last_page(sample, outline=typed(editor).replace(" and ", " or ", 1)), english)


def problems_and_bad_files_lose_nothing(house):
    page = draft(house.robin, MASS, "rating", title="é" * 200, outline="# Listening\n- " + "Long. " * 100, categories=["FA"])
    linked = {link.attributes["href"] for link in page.all("a")}
    assert {"#title", "#outline", "#scale"} <= linked and typed(page, "title") == "é" * 200 and typed(page, "categories") == "FA", page
    shows(house.robin.post(f"{HOME}/{id_of(page)}/publish", revision=1), "To correct before publishing", without=["Continue to publish"])
    upload = page.submit("Save and upload a file", outline="Keep these words.")
    shows(upload.submit("Read the file"), "Please choose a file")
    assert upload.submit("Read the file", file=("form.docx", b"PK\3\4 torn")).status == 422
    shows(upload.submit("Read the file", file=("form.docx", bytes(9 << 20))), "at most 8 MB")
    assert "Keep these words." in typed(upload.follow("Paste or type"))

    huge = ("Far too many words.\n\n" * 30000).strip()
    assert typed(shows(draft(house.robin, MASS, "ethics", outline=huge), "This is not saved")) == huge
    page = house.chris.get(f"{HOME}/exam/upload").submit("Read the file", file=document("exam-mentor-clinical.docx"),
                                                         rubric_file=("rubric.pdf", b"%PDF-1.4\0"))
    page = shows(page, "We kept exam-mentor-clinical.docx").submit("Read the file", rubric_file=document("exam-rubric.xlsx"))
    assert typed(page) and typed(page, "rubric"), page


def colleagues_do_not_overwrite_each_other(house):
    kai = house.workspace.add("coordinator", MASS, name="Kai Template")
    preview = draft(house.robin, MASS, "agreement", title="Agreement", outline="First words.")
    mine, check, discard = preview.follow("Edit the draft"), preview.follow("Continue to publish"), preview.follow("Discard")
    draft(kai, MASS, id_of(preview), outline="Words of Kai.")
    for stale in preview.follow("Continue to publish"), check.submit("Publish"), discard.submit("Discard"):
        shows(stale, "so we did nothing", "Words of Kai.", "Edit the draft")
    mine = shows(mine.submit("Save and preview", outline="Words of Robin."), "What was saved meanwhile", "Words of Kai.")
    mine = shows(mine.submit("Save and preview"), "Words of Robin.", without=["Kai"]).follow("Edit the draft")
    publish(kai, MASS, id_of(preview))
    late = shows(mine.submit("Save and preview", outline="Late words."), "saved yours as a new draft", "Late words.")
    assert id_of(mine.submit("Save and preview", outline="Late words.")) == id_of(late)
    shows(kai.get(preview.path), "Words of Robin.", without=["Late words."])


def the_largest_versions_come_back_whole(house):
    """Quotation marks double in size each time that they are put into JSON."""
    text = "\n\n".join(f"Rule {number} is " + "é" * 480 + "." for number in range(24))
    page = house.robin.get(f"{HOME}/{publish(house.robin, MASS, 'ethics', title='Long', outline=text, spanishTitle='Largo', spanish=text)}/edit")
    assert typed(page).strip() == typed(page, "spanish").strip() == text
    quotes = "a" + '"' * 48000
    assert typed(shows(draft(house.robin, MASS, "ethics", title="Quotes", outline=quotes), "Your draft is saved.")).strip() == quotes


def a_corrected_exam_can_retire_the_old_one(house):
    first = publish(house.chris, MASS, "exam", **EXAM)
    page = draft(house.chris, MASS, first, title="Part Two, fall", outline=EXAM["outline"].replace("the door", "the door of Mass AIMH"))
    page = shows(page, "names your association").follow("Continue to publish")
    shows(page, "names your association", "6 of 8", "third", "Retire “Part Two, spring”").submit("Publish")
    assert sum("Part Two, " in row for row in in_use(house.robin, "exam")) == 2
    page = draft(house.chris, MASS, first, title="Part Two, corrected", names="Ottoline").follow("Continue to publish")
    shows(page, without=["names your association"]).submit("Publish", retires="yes")
    assert re.findall(r"Part Two, (\w+)", str(in_use(house.robin, "exam"))) == ["corrected", "fall"]


def an_exam_that_no_one_takes_says_so(house):
    for categories in ["FS"], ["FS", "MHM_C"]:
        preview = house.chris.post(f"{HOME}/exam/edit", revision=0, **EXAM | {"categories": categories})
        for page in preview, preview.follow("Continue to publish"):
            shows(page, "There is no exam for IFS and ECFS.")
    shows(draft(house.chris, MASS, "exam", **EXAM), without=["There is no exam"])


def exams_stay_secret(house):
    ada = house.workspace.add("chief-reader", "network", name="Ada Applicant", email="applicant10@home.example")
    needed, other = (publish(ada, "network", "exam", **EXAM | {"categories": [category]}) for category in ("MHM_P", "MHM_C"))
    shows(house.chris.get(f"{HOME}/{needed}"), *EXAM_WORDS, without=["Retire"])
    for member in house.robin, house.workspace.add("auditor", MASS, name="Ash Prototype"):
        shows(member.get(f"{HOME}/{needed}"), "The chief reader looks after exams", without=EXAM_WORDS)
        shows(member.get(f"/staff/{MASS}/record"), "Published a version: Exam", without=[*EXAM_WORDS, "Part Two"])

    cast.TODAY = house.office.today()
    case = application(10, "portal", "mentor")
    house.office.tell(*case.opening())
    house.system.wait_quiet()
    for step in "", "/edit", "/publish":
        shows(ada.get(f"/staff/network/materials/{needed}{step}"), "Your own open application", without=EXAM_WORDS)
    copy = ada.get(f"/staff/network/materials/{needed}/upload").submit("Read the file", rubric_file=document("exam-rubric.xlsx"))
    shows(copy, "Your draft is saved.", without=EXAM_WORDS)
    shows(ada.get(f"/staff/network/materials/{other}"), *EXAM_WORDS)

    mine = draft(ada, "network", "exam", **EXAM | {"categories": ["MHM_C", "MHM_P"], "title": "Written for myself"})
    asked = shows(mine.follow("Continue to publish"), "Examinees answer every vignette.")
    shows(asked.submit("Publish"), "another chief reader must publish or retire it")
    shows(ada.get(f"/staff/network/materials/{needed}"), without=["Retire"])
    shows(ada.get(f"/staff/network/materials/{needed}/retire").submit("Retire this version"), "another chief reader must")
    shows(mine.follow("Discard this draft").submit("Discard"), "Discarded draft")
    materials.retire(ada, "network", other)

    stored = b"".join(bytes.fromhex(value) for _, values in json.loads(house.system.redis("EVAL", SCRIPT, "0")) for value in values)
    assert b"Listens to parents." in stored and not any(word.encode() in stored for word in EXAM_WORDS)


def each_keeps_to_their_own(house):
    val, sam = house.workspace.add("coordinator", VIRGINIA), house.workspace.add("operations")
    ours = publish(house.robin, MASS, "ethics", title="Bay State code", outline="We listen.")
    unpublished = id_of(draft(house.robin, MASS, ours))
    shared = publish(sam, "ops", "ethics", title="Shared code", outline="We all listen.")
    assert in_use(val, "ethics", VIRGINIA)[0].startswith("Shared code") and in_use(house.robin, "ethics")[0].startswith("Bay State")
    shows(val.get(f"/staff/{VIRGINIA}/materials/{shared}"), "Published for all associations", without=["Retire"])
    for member, scope in (val, VIRGINIA), (sam, "ops"):
        shows(member.get(f"/staff/{scope}/materials"), without=["Bay State", "Part Two, fall"])
        for step in "", "/edit", "/upload", "/publish", "/retire":
            assert {member.get(f"/staff/{scope}/materials/{version}{step}").status for version in (ours, unpublished)} == {404}
    ash = house.workspace.add("auditor", MASS, name="Ash Prototype")
    shows(ash.get(HOME), without=["Upload a file", "Use this as ours"])
    shows(ash.get(f"{HOME}/{unpublished}"), "We listen.", without=["Continue to publish"])
    for path in "exam/edit", "unknown/edit", "ethics-0", "ethics-file-0/publish":
        assert house.robin.get(f"{HOME}/{path}").status == 404, path

    exam = id_of(draft(house.chris, MASS, "exam", **EXAM))
    with contextlib.closing(Owners(house.system)) as owners:
        def retires(member, scope, version, revision):
            sender = types.SimpleNamespace(association=scope, account=member.account)
            return owners.send(sender, "MATERIAL_RETIRED", f"intake/material/{version}", {"version": revision}, True).word == "ok"

        for attempt in (val, VIRGINIA, ours, 2), (val, VIRGINIA, shared, 2), (sam, "ops", ours, 2), (ash, MASS, ours, 2), \
                (house.chris, MASS, ours, 2), (house.robin, MASS, exam, 1):
            assert not retires(*attempt), attempt
        assert retires(house.robin, MASS, ours, 2)


def a_long_list_is_folded(house):
    for number in range(110):
        publish(house.robin, MASS, "agreement", title=f"Edition {number}.", outline="We agree.")
    page = house.robin.get(HOME)
    assert page.text.count("Edition ") == 110
    assert re.findall(r"Edition \d+", re.sub("<details>.*?</details>", "", page.html, flags=re.S)) == ["Edition 109"]


def main():
    with applications_house() as house:
        house.robin = house.workspace.add("coordinator", MASS)
        house.chris = house.workspace.add("chief-reader", MASS, name="Chris Markwell")
        for check in (samples_are_marked_and_adopted, every_document_is_previewed, the_editors_examples_work,
                      a_box_keeps_the_rubric_out_of_letters,
                      every_field_survives_another_save, publishing_and_retiring_say_what_changes, a_change_in_one_language_is_questioned,
                      problems_and_bad_files_lose_nothing, colleagues_do_not_overwrite_each_other, the_largest_versions_come_back_whole,
                      a_corrected_exam_can_retire_the_old_one, an_exam_that_no_one_takes_says_so, exams_stay_secret,
                      each_keeps_to_their_own, a_long_list_is_folded):
            check(house)
            print("ok", check.__name__, flush=True)


if __name__ == "__main__":
    main()
