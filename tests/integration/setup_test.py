#!/usr/bin/python3
"""What deploy/common.sh does on a fresh machine: it counts packages right, and deploy/bench builds after deploy/run."""
import os
import pathlib
import shutil
import subprocess
import tempfile

from system import ROOT

# Like the real one, it has the benchmark only if the test library was there when it was configured.
PROJECT = """cmake_minimum_required(VERSION 3.22)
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


if __name__ == "__main__":
    check_count()
    with tempfile.TemporaryDirectory() as folder:
        check_bench_after_run(pathlib.Path(folder))
