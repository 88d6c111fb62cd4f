#!/usr/bin/python3
"""What deploy/common.sh does on a fresh machine: it counts packages right, deploy/bench builds after deploy/run,
and a system that is not supported gets a warning and a build."""
import os
import pathlib
import shutil
import subprocess
import tempfile

from system import ROOT

# Like the real one, it has the benchmark only if the test library was there when it was configured.
PROJECT = """cmake_minimum_required(VERSION 4.4)
project(fresh NONE)
add_custom_target(programs)
if(EXISTS ${CMAKE_SOURCE_DIR}/test-library)
  add_custom_target(endorse-bench COMMAND install -D /bin/echo bin/endorse-bench)
endif()
"""


def check_count():
    """apt also sets up the packages that it upgrades or finds half installed."""
    log = "20 upgraded, 103 newly installed, 0 to remove and 7 not upgraded.\n2 not fully installed or removed.\n"
    done = subprocess.run(["bash", "-c", ". deploy/common.sh; show_installation"], input=log + "Setting up x ...\n" * 125,
                          cwd=ROOT, capture_output=True, text=True, check=True)
    assert done.stderr.endswith(" 125 of 125 set up\n"), done.stderr


def check_bench_after_run(root):
    shutil.copytree(os.path.join(ROOT, "deploy"), root / "deploy")
    (root / "deploy" / "packages").write_text("build bash\n")
    (root / "CMakeLists.txt").write_text(PROJECT)
    environment = dict(os.environ, ENDORSE_BUILD=str(root / "build"))
    subprocess.run([root / "deploy" / "run", "--build-only"], env=environment, check=True)
    (root / "test-library").touch()
    assert subprocess.check_output([root / "deploy" / "bench", "path"], env=environment) == b"path\n"


def check_run_after_cmake(root):
    """A plain `cmake -B` has chosen Make for the folder."""
    subprocess.run(["cmake", "-S", root, "-B", root / "plain", "-G", "Unix Makefiles"], check=True)
    subprocess.run([root / "deploy" / "run", "--build-only"], env=dict(os.environ, ENDORSE_BUILD=str(root / "plain")), check=True)


def run_on(root, os_release, has_apt=True):
    """deploy/run on a pretended system without dpkg, whose apt knows no package."""
    tools = pathlib.Path(tempfile.mkdtemp(dir=root))
    for name in "bash env dirname realpath sed tr awk sort id mkdir mktemp tail tee rm uname cmake ninja".split():
        (tools / name).symlink_to(shutil.which(name))
    for name in ("apt-get", "sudo") if has_apt else ():
        (tools / name).symlink_to(shutil.which("false"))
    if os_release:
        (tools / "os-release").write_text(os_release)
    environment = {"PATH": tools, "TMPDIR": tools, "ENDORSE_OS_RELEASE": tools / "os-release", "ENDORSE_BUILD": tools / "build"}
    done = subprocess.run([root / "deploy/run", "--build-only"], env=environment, capture_output=True, text=True, check=False)
    return done.returncode, done.stderr, tools / "build/CMakeCache.txt"


def check_systems(root):
    (root / "deploy/packages").write_text("build all\nrun!debian12 newer\nrun!ubuntu24.04 debian\ntest never\n")
    for name, version, packages in (("debian", 12, "all debian"), ("debian", 13, "all debian newer"), ("ubuntu", "24.04", "all newer")):
        code, said, _ = run_on(root, f'ID={name}\nVERSION_ID="{version}"\n')
        assert code == 75 and f"packages: {packages}\n" in said and "warning" not in said, said
    for os_release, name, has_apt in (('ID=debian\nVERSION_ID="11"\nPRETTY_NAME="Debian 11"\n', "Debian 11", True),
                                      ("ID=other\nPRETTY_NAME='Other Linux'\n", "Other Linux", False), (None, "this system", False)):
        code, said, cache = run_on(root, os_release, has_apt)
        assert said.startswith(f"endorse: warning: {name} is not supported. Debian 12 and 13"), said
        assert code == 0 and said.count("deploy/container/README.md") == 1 and "deploy/packages: build run" in said, said
        assert "WF_WERROR:UNINITIALIZED=OFF" in cache.read_text()


def check_mac(root):
    """The script is alone and has no tools, so it can have read nothing that needs a newer bash."""
    alone = shutil.copy(root / "deploy/run", root / "run-alone")
    done = subprocess.run([shutil.which("bash"), alone, "--demo"], env={"OSTYPE": "darwin24", "PATH": ""},
                          capture_output=True, text=True, check=False)
    assert done.returncode == 78 and done.stderr.count("\n") == 1 and "deploy/container/README.md" in done.stderr, done


if __name__ == "__main__":
    check_count()
    with tempfile.TemporaryDirectory() as folder:
        check_bench_after_run(pathlib.Path(folder))
        check_run_after_cmake(pathlib.Path(folder))
        check_systems(pathlib.Path(folder))
        check_mac(pathlib.Path(folder))
