#!/usr/bin/python3
"""The package holds what the manual links to, so a deleted link would silently drop a document that a release installed."""
import pathlib
import runpy

RELEASED = """README.md container/README.md exam/README.md keys/README.md mail/README.md manual/audit.md manual/backup.md
    manual/cards.md manual/coordinators.md manual/exams.md manual/import.md manual/install.md manual/machines.md
    manual/mixed-records.md manual/personal-data.md manual/portals.md manual/public.md manual/repair.md manual/restore.md
    manual/rules.md manual/settings.md manual/space.md manual/staff.md manual/status.md manual/upgrade.md
    manual/rulebook/applications.md manual/rulebook/ratings.md
    reference/common/base/wf_log_ids.def reference/common/domain/import/SPEC.md reference/services/admin/canary/SPEC.md
    reference/services/courier/SPEC-mail.md manual/rulebook/exams.md reference/services/exam/SPEC.md
    reference/services/intake/account/SPEC.md reference/services/intake/bulk/SPEC.md
    reference/services/intake/person/SPEC-identity.md reference/services/intake/staff/branding/SPEC.md
    reference/services/renewal/SPEC.md reference/services/renewal/docs/account.md reference/services/renewal/docs/delays.md
    reference/services/renewal/docs/leaving.md reference/services/renewal/docs/transfers.md
    reference/services/renewal/docs/undo.md reference/tests/bench/README.md""".split()

generator = runpy.run_path(str(pathlib.Path(__file__).resolve().parents[2] / "deploy/install/generate.py"))
missing = set(RELEASED) - {name.removeprefix("share/doc/endorse/") for name, _ in generator["manual"]()}
assert not missing, f"the package no longer has {sorted(missing)}"
