#!/usr/bin/python3
"""One way for each repeated job: finds the other ways, in every file.  Usage: forms.py BUILD-FOLDER"""
import collections
import graphlib
import pathlib
import re
import subprocess
import sys

PRODUCT = r"(common|services)/.*\.(c|h|def)"
FOLDER_FILES_MOST = 40
TEMPLATE_COLUMNS_MOST = 160
# In which files, what must not stand there, and the way to take.
FORBIDDEN = [
    (r".*_transitions\.def", r"^(?!WF_TRANSITIONS\()[A-Z#]\w+", "a row of a grid is WF_TRANSITIONS(EVENT, rule, ...): wf_grid.h"),
    (r".*_transitions\.def", r",\s*[A-Z_]{2,}\s*[,)]", "cells name functions: wf_grid.h"),
    (PRODUCT, r"\btransitions\[\w*STATE\w*\]|\benum \w*action\b", "a grid has a row of functions for each event: wf_grid.h"),
    (r"services/(?!endorsectl/).*\.c", r"\bwf_policy_(open|read)\(|struct wf_rules \w", "the worker holds the book: wf_policy_rules"),
    (r"services/.*\.(c|h|def)", r'\*group, \*code\b|^\w+_(NAME|LABEL)\("[\w -]+", "|"(\w+/)*labels\.def"|\bSTATUS_UNDER_REVIEW\b',
     "the words for a code: a row in labels.def, and wf_label"),
    (r"(common|services)/(?!base/core/wf_undo\.h).*\.[ch]", r"\w*UNDO\w*[ =(]+\d+ \* WF_MINUTE", "the time for an Undo: WF_UNDO_WINDOW"),
    (PRODUCT, r"#define \w+_REASONS\(", "refusals stand in <machine>_reasons.def"),
    (r"(common|services)/.*\.c", r"\(const uint8_t \*\)([\w.>-]+),\s*(\.length = )?strlen\(\1\)\}", "text as bytes: wf_bytes_of"),
    (r"(common|services)/(?!base/wf_member|exam/recheck).*\.c",
     r"json_(integer_value|is_true)\(\s*json_object_get\(|\(void\)json_object_set_new\(", "members of JSON objects: wf_member.h"),
    (r"(common|services)/(?!base/hash/wf_fnv\.h).*\.(c|h|def)", r"(?i)16777619|1099511628211|0x0*1000193|0x0*100000001b3", "the hash FNV-1a: wf_fnv.h"),
    (r"(common|services)/(?!runtime/parts/wf_journal\.c).*\.[ch]", r"\bline\.data(\[[01]\]| \+ 2\b)|\[0\] [!=]= 0x0[aA]\b", "a look at a packed journal line: wf_journal.h"),
    (r"services/endorsectl/(?!main\.c).*", r"\barg[cv]\b|\bctl_option\b|\bCTL_FORM\b", "a command declares its options in ctl_commands.def"),
    (r"services/endorsectl/\w+/.*\.c", r"strcmp\(ctl->(command|words\[\d\]),", "each command has a row and a function: ctl_commands.def"),
    (r"(common/mail|services/courier|services/gateway/sandbox)/.*\.c", r'"(Content-Type|Content-Transfer-Encoding:?|boundary=)"',
     "reading email: wf_mime.h"),
    (r"services/gateway/(?!portal/api_publish).*\.c", r"\bwf_worker_ask\(", "a page of the gateway: page.h"),
    (r"services/gateway/(apply|rate|registry|renew|sandbox)/.*\.c", r"\b(wf_http_answer|gateway_page)\(", "a page of the gateway: page.h"),
    (r"services/desk/.*\.c", r"\b(wf_worker_(ask|submit)|wf_http_(open|answer)|http_cookie)\(", "a page of the desk: page.h"),
    (r"(common|services)/(?!seal/wf_link\.c).*\.c", r"\bwf_keyring_(of|newest)\([^}]*\bwf_link_(make|open)\(", "a link under a derived key: wf_link_kind"),
    (r"services/intake/(read/read_(?!requirements|own_data_person|own_copy|import_repeats)\w+|application/(briefs/\w+|decision/application_judged))\.c",
     r'json_object_del\(|wf_put\w*\(\w+, "\w+",[^;]*\b(state|application|registration|person|entry|rater|brief)->',
     "a record is shown by a row in application_members.def or person_members.def"),
    (r"services/renewal/(?!reports/standing_outcome_json).*\.c",
     r'\b(wf_put\w*\(\w+, "\w+",|json_pack\()[^;]*(\b(standing|one|cycle|designation|term)->|\bsummary\.)',
     "a standing is shown by a row in standing_members.def"),
    (r"services/renewal/reports/standing_outcome_json\.c", r'^(?!char \*standing_\w+_note\()\w.*\((?:(?!^}).|\n(?!}))*?\b(wf_put\w*\(\w+, "\w+",|json_pack\()[^;]*\b(standing|cycle|designation)->',
     "only an outcome's note is made by hand; a standing is shown by a row in standing_members.def"),
    (r"services/renewal/(?!cycle/standing_deadline|standing_fields).*\.(c|h|def)",
     r"deadline(\.|->)(times\b|time_count\s*([-+]?=(?!=)|\+\+|--))",
     "the list of a deadline is read and changed by a function of standing_deadline.h"),
    (r"services/staff/applications/.*\.c", r'g_str_has_suffix\(\w+, "_', "application_members.def names the words beside a member"),
    (r"services/.*\.c", r'\bwf_store_beats\(|wf_number_in\(\w+, "in_flight"\)|<polyline|"%lld min"',
     "heartbeats, their sums, durations, and plots: wf_health.h"),
    (r"services/staff/\w+/.*\.[ch]", r"\bstruct (act|acting|filling|bulk) \{", "a staff form or bulk act is a row of a *_forms.def: staff_form.h"),
    (r"services/staff/.*\.c", r"\bimport_topic_read\(", "hours from a form: wf_hours_form_read"),
    (r"(common|services)/(?!import/import_list\.h|intake/).*\.[ch]", r"\bstruct import_row(\)| \w+ =)\s*\{", "a row of an import: import_row_new"),
    (r"services/(endorsectl|staff)/.*\.c", r'"match"|"isReplaceable"', "what the owners say about an import's rows: import_ask.h"),
    (r"(common|services)/(?!typed/|import/columns/|import/cells/import_dates\.c).*", r"\bbare_(hundredths|duration|day|range|months?)\(|wf_bare\.h",
     "a value that someone typed: a reader of wf_typed.h"),
    (r"services/endorsectl/import/.*\.c", r"\b(json_dump_file|g_file_set_contents|fopen)\(", "renewal keeps the one list of imports"),
    (r"(common/(domain|import|runtime)|services/(staff|intake|renewal|endorsectl/(people|import)))/.*\.c",
     r'"offset"|wf_number_in\(\w+, "(next|mark)"\)|wf_number_in\((asked|arguments), "from"\)|json_object_get\(\w+, "next"\)',
     "a list in slices: wf_slice.h"),
    (r"services/(?!intake/.*/person_mixed_records).*\.c", r"\bg_tree_upper_bound\(|strcmp\([^;]*->after\) > 0", "a list in the store: wf_store_after.h"),
    (r"services/endorsectl/.*\.c", r"\bwhile \([\w.]*\b(after|cursor)\[0\]\)", "the terminal follows a cursor with ctl_query_slices"),
    (r"services/.*\.c", r'(?<!wf_slice_page\()\b(page_field|text_of)\(\w+, "page"\)', "?page= is read by wf_slice_page"),
    (r"services/intake/(?!main\.c|intake_service\.)[^/]*", r"\A", "a file of intake belongs to a tier: services/intake/SPEC.md"),
    (r"tests/table/.*_(table|transitions)_test\.c", r"\A(?![\s\S]*\.cases)", "the cells of a machine are tested by a .cases file"),
    (r"tests/(.*_test\.c|.*(?<!check_main)\.h)", r"\bmain\s*\(|\b(suite|srunner)_create\(", "a C test ends with TEST_MAIN: check_main.h"),
    (r"deploy/(backup|keys|machines|canary)/.*\.py", r"^(def|class) ", "an entry script only starts a part of services/admin"),
    (r"services/admin/.*\.py", r"\bsys\.path\b", "the parts of admin import each other as one package"),
    (r"services/admin/(?!command_line).*\.py", r"\bArgumentParser\(", "options of a Python program: admin/command_line.py"),
]
# Only tests and benchmarks call these, but they need what their file keeps private.
FOR_TESTS = {"pool_replay_event", "wf_http_port", "wf_worker_create", "zmq_portal_fd"}


def without_comments(code):
    return re.sub(r'("(?:[^"\\\n]|\\.)*"|\'\\?.\')|/\*.*?\*/', lambda m: m[1] or "\n" * m[0].count("\n"), code, flags=re.S)


def other_ways(files):
    for where, pattern, way in FORBIDDEN:
        for path, code in files.items():
            if re.fullmatch(where, path) and (found := re.search(pattern, code, re.M)):
                yield f"{path}:{code.count(chr(10), 0, found.start()) + 1}: {way}"


def unread_values(files):
    """A file that takes what people type may parse only stored members itself, so no variable can smuggle a field in."""
    typed = r"\b(page_(fields?|required)|staff_typed|ctl_value\w*|wf_table_cell|import_(cell|filled|amount_cell))\(|ctl->words\b"
    parsed = r"\b(wf_date_parse|wf_email_is_valid)\((?!\s*(wf_text_in|json_string_value)\()|\b(\w*strto[df]|atof)\("
    for path, code in files.items():
        # The import's columns/ only tells what a column holds.
        if re.fullmatch(PRODUCT, path) and not path.startswith("common/import/columns/") and re.search(typed, code):
            for found in re.finditer(parsed, code):
                # An exam's score is no kind of wf_typed.h.
                if found[1] or "/exam" not in path:
                    yield f"{path}:{code.count(chr(10), 0, found.start()) + 1}: a value that someone typed: a reader of wf_typed.h"


def lonely_headers(files):
    users = collections.Counter(name for code in files.values() for name in set(re.findall(r'#include "(?:\w+/)?(\w+\.h)"', code)))
    for path in files:
        if re.fullmatch(r"(common|services)/.*\.h", path) and users[pathlib.Path(path).name] < 2:
            yield f"{path}: a header with one user goes into it"


def crowded_folders(files):
    counts = collections.Counter(path.rpartition("/")[0] for path in files if re.fullmatch(PRODUCT, path))
    for folder, count in counts.items():
        if count > FOLDER_FILES_MOST:
            yield f"{folder}: {count} files of C source, and {FOLDER_FILES_MOST} is the most; give its subjects subfolders"


def namesakes(files):
    paths = collections.defaultdict(list)
    for path in files:
        if re.fullmatch(PRODUCT, path) and not path.endswith("/main.c"):
            paths[path.rpartition("/")[2]].append(path)
    for same in paths.values():
        if len(same) > 1:
            yield f"{' and '.join(same)} share a name; name each for what it holds"


def repeated_settings(files):
    first = {}
    for path, code in files.items():
        for name in re.findall(r'{"(\w+)",\s*WF_SETTING_', code) if re.fullmatch(PRODUCT, path) else ():
            if first.setdefault(name, path) != path:
                yield f"{path}: {first[name]} declares {name} too; a setting of several programs: wf_shared_settings.h"


def unnamed_waits(files):
    """A wait for an Undo would run out in an outage, unless its machine names it and its core asks whether it is over."""
    for path, code in files.items():
        for member in set(re.findall(r"[.>](\w+) = [^;]*\+ WF_UNDO_WINDOW", code)) if path.endswith("_core.c") else ():
            program = "".join(text for other, text in files.items() if other.split("/")[:2] == path.split("/")[:2])
            for function in ("wf_waits_add", r"wf_undo_is_(over|held)"):
                if not re.search(rf"\b{function}\([^;]*\b{member}\b", program):
                    yield f"{path}: {member} waits for an Undo, so it needs {function}: wf_undo.h"


def long_template_lines():
    """A line can be broken at a space or between two blocks, but not inside a tag, a text to translate, <pre>, or <textarea>."""
    whole = r"<(pre|textarea)\b.*?</\1>|\[\[.*?\]\]|{{.*?}}|<(?P<tag>/?\w+)(?:{{.*?}}|[^>])*>"
    block = r"</?(p|div|form|section|fieldset|details|h\d|[uod]l|li|d[td]|table|t[rhd])>"
    for path in sorted(path for top in ("common", "services") for path in pathlib.Path(top).rglob("*.html")):
        text = path.read_text()
        outline = re.sub(whole, lambda m: f"<{m['tag'] or ''}>" + "\n" * m[0].count("\n"), text, flags=re.S)
        for number, (line, rest) in enumerate(zip(text.split("\n"), outline.split("\n")), 1):
            if len(line) > TEMPLATE_COLUMNS_MOST and re.search(rf"\S +\S|{block}(<>)*{block}", rest):
                yield f"{path}:{number}: {len(line)} columns, and {TEMPLATE_COLUMNS_MOST} is the most; lay it out by its structure"


def symbols(build, files):
    """What each object of today's sources defines and uses."""
    defined, used = collections.defaultdict(set), collections.defaultdict(set)
    objects = [name for name in re.findall(r"^build (\S+\.c\.o):", (build / "build.ninja").read_text(), re.M)
               if (build / name).exists()]
    for line in subprocess.check_output(["nm", "-APg", *objects], cwd=build, text=True).splitlines():
        name, symbol, kind = line.split()[:3]
        source = re.sub(r"CMakeFiles/[^/]+/", "", name).removesuffix(".o:")
        if source in files and kind in "TU":
            (defined if kind == "T" else used)[source].add(symbol)
    return defined, used


def uncalled(files, defined, used):
    called = {"main"}.union(FOR_TESTS, *(names for path, names in used.items() if re.fullmatch(PRODUCT, path)))
    for path, functions in defined.items():
        for function in sorted(functions - called) if re.fullmatch(PRODUCT, path) else ():
            beside = [files.get(str(pathlib.Path(path).with_name(name)), "")
                      for name in re.findall(r'#include "(\w+\.def)"', files[path])]
            # A table may name it without its prefix.
            in_table = any(f"_{function}".endswith(f"_{word}") for word in re.findall(r"\w+", "".join(beside)))
            # A page's template often has the name of its function.
            if len(re.findall(rf"\b{function}\b(?!\.html)", files[path])) == 1 and not in_table:
                yield f"{path}: no program calls {function}"


def circles(defined, used):
    runtime = [path for path in defined if re.match(r"common/runtime/(?!port|adapter|record|mirror|health)", path)]
    try:
        graphlib.TopologicalSorter({one: [other for other in runtime if used[one] & defined[other]]
                                    for one in runtime}).prepare()
    except graphlib.CycleError as circle:
        yield "the runtime calls in a circle: " + ", ".join(circle.args[1])


def main():
    files = {str(path): without_comments(path.read_text()) for top in ("common", "services", "tests")
             for path in sorted(pathlib.Path(top).rglob("*")) if path.suffix in (".c", ".h", ".def")}
    files |= {str(path): path.read_text() for top in ("deploy", "services") for path in sorted(pathlib.Path(top).rglob("*.py"))}
    defined, used = symbols(pathlib.Path(sys.argv[1]), files)
    return "\n".join([*other_ways(files), *unread_values(files), *lonely_headers(files), *crowded_folders(files), *namesakes(files),
                      *repeated_settings(files), *unnamed_waits(files), *long_template_lines(), *uncalled(files, defined, used),
                      *circles(defined, used)]) or 0


if __name__ == "__main__":
    sys.exit(main())
