#!/usr/bin/python3
"""After a plain `cmake -B`, ctest leaves out the long tests and says what it did not run.  Nothing is built here."""
import json
import pathlib
import subprocess
import tempfile

from system import PATIENCE, ROOT

WITHOUT_CHECK = """#!/bin/sh
case " $* " in *" check "*) exit 1 ;; esac
exec pkg-config "$@"
"""


def run(*command):
    """The exit code, and the output on one line, because CMake wraps its messages."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=3 * PATIENCE, check=False)
    return done.returncode, " ".join(done.stdout.split())


def listed(build, *options):
    """The properties of each test that ctest chooses."""
    rows = json.loads(subprocess.check_output(["ctest", "--test-dir", build, "--show-only=json-v1", *options]))["tests"]
    return {row["name"]: {item["name"]: item["value"] for item in row["properties"]} for row in rows}


def check_without_check(build, pkg_config):
    pkg_config.write_text(WITHOUT_CHECK)
    pkg_config.chmod(0o755)
    code, said = run("cmake", "-S", ROOT, "-B", build, f"-DPKG_CONFIG_EXECUTABLE={pkg_config}")
    assert code == 0 and "the library Check is missing" in said, said
    code, said = run("ctest", "--test-dir", build)
    assert code != 0 and "the library Check is missing" in said, said


def check_with_check(build, pkg_config):
    pkg_config.write_text('#!/bin/sh\nexec pkg-config "$@"\n')
    code, said = run("cmake", "-S", ROOT, "-B", build)
    assert code == 0 and "Check is missing" not in said, said


def check_long_tests(build):
    disabled = {name for name, test in listed(build).items() if test.get("DISABLED")}
    assert disabled == set(listed(build, "-L", "^long$")) and {"keys_test", "package_test"} <= disabled, disabled
    for options in ("-L", "^long$"), ("-R", "^keys_test$"):
        assert not listed(build, *options)["keys_test"].get("DISABLED"), options


def check_basic_tests(build):
    rows = [row.split()[0] for row in pathlib.Path(ROOT, "tests/basic.txt").read_text().splitlines() if not row.startswith("#")]
    assert set(listed(build, "-L", "^basic$")) == {row.split("/")[1] for row in rows}


def check_no_test_builds(build):
    for name, test in listed(build).items():
        environment = test.get("ENVIRONMENT", [])
        assert (f"ENDORSE_BUILD={build}" in environment) == (f"ENDORSE_BUILT={build}/bin" in environment), name


def check_summary(build):
    number = list(listed(build)).index("npm_clients_test") + 1
    code, said = run("ctest", "--test-dir", build, "-I", f"{number},{number}")
    assert code == 0 and "deploy/test --all fetches them with npm): npm_clients_test" in said, said
    assert "`deploy/test --long` runs them" in said, said


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name).resolve()
        check_without_check(folder / "build", folder / "pkg-config")
        check_with_check(folder / "build", folder / "pkg-config")
        check_long_tests(folder / "build")
        check_basic_tests(folder / "build")
        check_no_test_builds(folder / "build")
        check_summary(folder / "build")
