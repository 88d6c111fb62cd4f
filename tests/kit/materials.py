"""Publishes materials through the workspace, as a coordinator, operations, or the chief reader would.

    version = materials.publish(robin, "MassAIMH", "ethics", file="code-of-ethics.docx")
    materials.publish(chris, "network", "exam", **materials.EXAM)
    materials.take_effect(system)
"""
import pathlib

DOCUMENTS = pathlib.Path(__file__).resolve().parent.parent / "materials"
FILES = {"ethics": {"file": "code-of-ethics.docx"}, "agreement": {"file": "agreement.docx"}, "competencies": {"file": "competencies.xlsx"},
         "rating": {"file": "rating-forms.xlsx"}, "exam": {"file": "exam-mentor-clinical.docx", "rubric_file": "exam-rubric.xlsx"}}
EXAM = {"title": "Part Two, spring", "categories": ["MHM_C"], "pass": "75%",
        "outline": "# Vignette 1: A first visit\n\nOttoline opens the door.\n\na) What do you notice?\nb) What would you do?\n\n"
                   "# Vignette 2: A last visit\n\nOttoline waves goodbye.\n\na) What do you feel?",
        "rubric": "Criterion | Look for | 1 | 2 | 3 | 4\nNoticing | Perspicacity | None | Little | Some | Much\n"
                  "Wondering | Curiosity | None | Little | Some | Much"}


def document(name):
    """A file of tests/materials, a path, or (name, bytes), as a form sends it."""
    return name if isinstance(name, tuple) else (pathlib.Path(name).name, (DOCUMENTS / name).read_bytes())


def id_of(page):
    return page.path.split("?")[0].split("/")[4]


def draft(member, scope, kind, **fields):
    """Returns the preview, or the editor if there are problems.  `kind` may be the ID of a version to start from.  The
    fields are file, rubric_file, spanish_file, and those of wf_outline.h, with lists for categories and ageLines."""
    files = {name: document(fields.pop(name)) for name in list(fields) if name.endswith("file")}
    page = member.get(f"/staff/{scope}/materials/{kind}/{'upload' if files else 'edit'}")
    return (page.submit("Read the file", **files) if files else page).submit("Save and preview", **fields)


def publish(member, scope, kind, **fields):
    """Returns the version's ID."""
    preview = draft(member, scope, kind, **fields)
    done = preview.follow("Continue to publish").submit("Publish")
    assert "The version is published." in done.text, done
    return id_of(preview)


def adopt(member, scope, kind):
    """Adopts each sample of that kind that is in use."""
    for link in member.get(f"/staff/{scope}/materials").all("a"):
        if link.text.startswith("Use this as ours") and f"/materials/{kind}-" in link.attributes["href"]:
            done = member.get(link.attributes["href"]).submit("Use this as ours")
            assert "published as your own" in done.text, done


def retire(member, scope, version):
    done = member.get(f"/staff/{scope}/materials/{version}/retire").submit("Retire this version")
    assert "The version is retired." in done.text, done


def take_effect(system):
    system.doors.ctl("clock", "advance", "2m")
