#!/usr/bin/python3
"""The README's first command in a bare Debian 13: deploy/run installs its packages, builds, and plays the demo."""
from roots import bare_archive, call, inside, need_roots, root_from
from system import ROOT, free_ports

if __name__ == "__main__":
    need_roots()
    with root_from(bare_archive("trixie")) as root:
        checkout = root / "src/endorse"
        checkout.mkdir(parents=True)
        call("xargs", "-0", "cp", "-a", "--parents", "-t", checkout, input=call("git", "ls-files", "-z", cwd=ROOT), cwd=ROOT)
        call(f"{ROOT}/deploy/toolchain", root / "opt/toolchain")
        said = inside(root, f"cd /src/endorse; PATH=/opt/toolchain/bin:$PATH HOME=/root deploy/run --exit-after-demo --port {free_ports()}")
        assert "were endorsed" in said and "not supported" not in said, said
        assert (root / "usr/share/zoneinfo/US/Eastern").exists(), "a policy that Debian 12 accepts would be refused"
