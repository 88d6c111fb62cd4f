"""`endorsectl exam stats`, `adjudicate` and `assign` on files as people save them.  No installation runs."""
import itertools
import json
import os
import pathlib
import random
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
RULES = ROOT / "deploy" / "exam" / "rules"
CTL = pathlib.Path(os.environ.get("ENDORSE_BUILD", ROOT / "build")) / "bin" / "endorsectl"
HEADER = "essay_id,essay_set,rater1_domain1,rater2_domain1\n"
PLAIN = HEADER + "1,1,4,4\n2,1,5,4\n3,1,,2\n"
CROSSED = [[i, 1 + i % 4, 1 + (i + i // 7) % 4, 2 + i % 3] for i in range(1, 31)]


def run(content, *words):
    """Runs `endorsectl exam WORDS FILE`."""
    with tempfile.NamedTemporaryFile() as file:
        file.write(content if isinstance(content, bytes) else content.encode())
        file.flush()
        return subprocess.run([CTL, "exam", *words, file.name], capture_output=True, text=True, timeout=120)


def ask(content, *words):
    done = run(content, "--json", *words)
    if not done.stdout:
        raise AssertionError(done.stderr)
    return json.loads(done.stdout)


def csv(rows):
    return "".join(",".join(map(str, row)) + "\n" for row in rows)


def stats(content):
    return ask(content, "stats", "--scores")


class Scores(unittest.TestCase):
    def test_as_excel_notepad_and_r_save_them(self):
        quoted = ['"' + name + '"' for name in HEADER.strip().split(",")]
        for name, content in {
            "semicolons": PLAIN.replace(",", ";"),
            "decimal commas": PLAIN.replace(",", ";").replace("4", "4,0"),
            "capitals and spaces": PLAIN.title().replace("_", " ").replace(",", " , "),
            "cleared rows": PLAIN + ",,,\n,,,\n",
            "a title": "Scores of May\n\n" + PLAIN,
            "tabs": PLAIN.replace(",", "\t").replace("\n", "\r\n").encode("utf-8-sig"),
            "write.csv": '"",' + ",".join(quoted) + '\n"1",1,1,4,4\n"2",2,1,5,4\n"3",3,1,NA,2\n',
            "write.table": " ".join(quoted) + "\n1 1 4 4\n2 1 5 4\n3 1 NA 2\n",
        }.items():
            with self.subTest(name):
                self.assertEqual(stats(content), stats(PLAIN))

    def test_twelve_traits_and_no_more(self):
        def adjudicate(*numbers):
            columns = [f"rater{reader}_trait{number}" for reader in (1, 2) for number in range(1, 13)]
            with tempfile.NamedTemporaryFile("w", suffix=".conf") as pack:
                pack.write('name = "long" version = 1 set = 0 within = "mean" combine = "none"\n'
                           f'total {{ column = "weighted" least = 0 most = {20 * len(numbers)} }}\n'
                           + "".join(f'criterion "trait{number}" {{ least = 0 most = 20 weight = 1 }}\n' for number in numbers))
                pack.flush()
                return run(csv([[HEADER.strip(), *columns], [1, 1, "", "", *range(1, 13), *range(1, 13)]]),
                           "adjudicate", "--json", "--rules", pack.name, "--scores")
        result, = json.loads(adjudicate(*range(1, 13)).stdout)["results"]
        self.assertEqual(result["criteria"], {f"trait{number}": number for number in range(1, 13)})
        for numbers, words in (range(1, 14), "at most 12 criteria"), ([13], "use trait1 to trait12"):
            refused = adjudicate(*numbers)
            self.assertIn(words, refused.stdout + refused.stderr)

    def test_more_rows_than_a_list_of_people_may_have(self):
        self.assertEqual(stats(HEADER + csv([i, 1, i % 5, i % 4] for i in range(50100)))["rows"], 50100)

    def test_a_total_row_is_named_and_not_counted(self):
        plain = "exam,rater_1,rater_2,rater_3\n" + csv(CROSSED)
        sums = [sum(column) for column in zip(*CROSSED)][1:]
        for row in (["Total", *sums], ["", *sums], ["Gesamt", *sums], ["Average:", 2.5, 2.4, 3.1]):
            with self.subTest(row[0]):
                value = stats(plain + csv([row]))
                self.assertEqual(value["exams"], 30)
                self.assertIn(":32: ", value.pop("warnings")[0])
                self.assertEqual(value, stats(plain))

    def test_a_crossed_table_gives_json_unless_text_is_asked_for(self):
        table = "exam,rater_1,rater_2,rater_3\n" + csv(CROSSED)
        self.assertEqual(json.loads(run(table, "stats", "--scores").stdout), stats(table))
        self.assertIn("ICC(2,1)", run(table, "stats", "--text", "--scores").stdout)

    def test_readers_in_another_order(self):
        self.assertEqual(stats("rater_3,rater_2,rater_1,exam\n" + csv(row[::-1] for row in CROSSED)),
                         stats("exam,rater_1,rater_2,rater_3\n" + csv(CROSSED)))
        self.assertIn("rater_3", run("exam,rater_1,rater_2,rater_4\n1,1,1,1\n", "stats", "--scores").stderr)

    def test_an_essay_twice_is_named_with_both_rows(self):
        for words in (["stats"], ["adjudicate", "--rules", RULES / "asap-1.conf"]):
            done = run(PLAIN + "1,1,3,3\n", *words, "--scores")
            self.assertEqual(done.returncode, 0)
            self.assertIn(":5: Exam 1 is also in row 2.", done.stderr)

    def test_a_short_row_is_named(self):
        self.assertIn(":5: This row has fewer cells", run(PLAIN + "4,1,3\n", "stats", "--scores").stderr)

    def test_few_exams_give_counts_and_the_reason(self):
        said = run(PLAIN, "stats", "--scores").stdout
        self.assertRegex(said, "1 of 2 +2 of 2")
        self.assertIn("at least 30 exams", said)
        self.assertNotIn(" - ", said)
        self.assertIn("at least 30 exams", run("exam,rater_1,rater_2\n1,2,3\n", "stats", "--text", "--scores").stdout)

    def test_set_8_follows_its_published_formula(self):
        """Each trait in turn is one point higher for the first reader."""
        header = [HEADER.strip(), *(f"rater{r}_trait{t}" for r in (1, 2) for t in range(1, 7))]
        rows = [[high, 8, 10, 10, *(2 + (t == high) for t in range(1, 7)), *[2] * 6] for high in range(1, 7)]
        value = ask(csv([header, *rows]), "adjudicate", "--rules", RULES / "asap-8.conf", "--scores")
        self.assertEqual([line["score"] - 20 for line in value["results"]], [1, 1, 0, 0, 1, 2])

    def test_traits_decide_and_an_odd_total_is_a_warning(self):
        header = [HEADER.strip(), "rater3_domain1", *(f"rater{r}_trait{t}" for r in (1, 2, 3) for t in range(1, 7))]
        rows = [[1, 8, 10, 20, 40, *[2] * 6, *[4] * 6, *[4] * 6],  # the third total is doubled, beyond the rubric
                [2, 8, 10, 20, 30, *[2] * 6, *[4] * 6, *[3] * 6],  # doubled, but within it
                [3, 8, 10, 20, 15, *[2] * 6, *[4] * 6, *[""] * 6]]  # no traits: the total decides
        value = ask(csv([header, *rows]), "adjudicate", "--rules", RULES / "asap-8.conf", "--scores")
        self.assertEqual([line["score"] for line in value["results"]], [40, 30, 30])
        self.assertEqual(len(value["warnings"]), 2)
        self.assertIn(":2: The total of reader 3 is 40, but their traits add up to 20.", value["warnings"][0])
        value = ask(HEADER + "1,7,8,9\n", "adjudicate", "--rules", RULES / "asap-7.conf", "--scores")
        self.assertEqual(value["results"][0]["score"], 17)


HALL = json.dumps({
    "seed": "s",
    "reviewers": [{"id": "ann", "capacity": 2, "tokens": ["Harbor Café"]}, {"id": "ben", "capacity": 2.0},
                  {"id": "cleo", "capacity": 2}],
    "exams": [{"id": "e1", "tokens": ["HARBOR CAFÉ"]}, {"id": "e2", "tokens": ["Harbor  Café "]}]}, ensure_ascii=False)


def readers(content):
    return [sorted(line["readers"]) for line in ask(content, "assign", "--problem")["assignment"]]


def problem(capacities, eligible):
    return json.dumps({"seed": "s", "reviewers": [{"id": name, "capacity": n} for name, n in capacities.items()],
                       "exams": [{"id": f"e{i}", "eligible": list(names)} for i, names in enumerate(eligible)]})


class Assign(unittest.TestCase):
    def test_a_conflict_holds_however_it_is_typed_and_saved(self):
        for encoding in ("utf-8", "utf-8-sig", "utf-16"):
            with self.subTest(encoding):
                self.assertEqual(readers(HALL.encode(encoding)), [["ben", "cleo"]] * 2)
        self.assertIn("add --encoding WINDOWS-1252", run(HALL.encode("cp1252"), "assign", "--problem").stderr)

    def test_a_table_says_who_reads_which_exam(self):
        self.assertRegex(run(HALL, "assign", "--problem").stdout, r"\ne2 +(ben and cleo|cleo and ben)\n")

    def test_a_half_assigned_paper_is_filled_up(self):
        self.assertEqual(readers(problem({"a": 1, "b": 1}, ["a", "ab"])), [[], ["a", "b"]])

    def test_no_plan_gives_more_readings_or_completes_a_further_exam(self):
        draw = random.Random(1)
        for _ in range(60):
            capacities = {name: draw.randint(1, 2) for name in "abcd"}
            eligible = [draw.sample("abcd", draw.randint(1, 3)) for _ in range(4)]
            ours = readers(problem(capacities, eligible))
            complete = {i for i, names in enumerate(ours) if len(names) == 2}
            choices = [[c for n in range(3) for c in itertools.combinations(names, n)] for names in eligible]
            for plan in itertools.product(*choices):
                given = sum(plan, ())
                if all(given.count(name) <= n for name, n in capacities.items()):
                    self.assertLessEqual(len(given), sum(map(len, ours)))
                    self.assertFalse({i for i, names in enumerate(plan) if len(names) == 2} > complete, eligible)


if __name__ == "__main__":
    unittest.main()
