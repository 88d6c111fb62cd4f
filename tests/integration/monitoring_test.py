#!/usr/bin/python3
"""Alert rules fire and clear as promtool sees them, a real Prometheus answers every query of the dashboard, and log
lines say program, portal, and cause."""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import urllib.parse

from portals import HttpPortal, fetch, registration
from system import BUILD, ROOT, System, free_ports, skip, wait_until
NOTES = ("mails-misaddressed", "raters-silent", "reviewer-missing")


def tool(name):
    return shutil.which(name, path=f"{BUILD}/tools/monitoring/usr/bin:{os.environ['PATH']}") or skip(f"deploy/test --all fetches {name}")


def made_by(script):
    return subprocess.check_output([os.path.join(ROOT, "deploy", script)], text=True)


def promtool(*arguments):
    done = subprocess.run([tool("promtool"), *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def rule_test(series, values, alert, firing_by_minute):
    """One sample a minute; `alert` selects among the alerts that fire."""
    query = f'count(ALERTS{{alertstate="firing",{alert}}})'
    return {"name": alert, "interval": "1m", "input_series": [{"series": series, "values": values}],
            "promql_expr_test": [{"expr": query, "eval_time": f"{minute}m", "exp_samples": [{"value": 1}] * fires}
                                 for minute, fires in firing_by_minute.items()]}


def check_rules(system, folder):
    """Each condition that the programs export has its alert."""
    exported = re.findall(r'(endorse_condition{id="(.*?)",kind="(.*?)"})', system.doors.operations("/metrics").decode())
    assert len(exported) > 25, exported
    tests = [rule_test(series, "0 1+0x16 0", f'id="{name}",severity="{"critical" if kind == "trouble" else "info" if name in NOTES else "warning"}"',
                       {1: False, 3: kind == "trouble", 17: True, 18: False}) for series, name, kind in exported]
    tests.append(rule_test(exported[0][0], "0 0 stale", 'alertname="EndorseUnseen"', {1: False, 5: True}))
    tests.append(rule_test('endorse_queue_oldest_timestamp_seconds{program="intake"}', "0+0x30 1860",
                           'alertname="EndorseQueueBehind"', {10: False, 25: True, 31: False}))
    (folder / "tests.yml").write_text(json.dumps({"rule_files": ["alerts.yml"], "tests": tests}))
    promtool("check", "rules", folder / "alerts.yml")
    promtool("test", "rules", folder / "tests.yml")


@contextlib.contextmanager
def prometheus(system, folder):
    """Yields a function that runs a query."""
    secrets = pathlib.Path(system.state, "secrets", "gateway.secrets").read_text()
    (folder / "token").write_text(re.search(r"^ops-token (.*)", secrets, re.M)[1])
    job = {"job_name": "endorse", "scrape_interval": "500ms", "authorization": {"credentials_file": "token"},
           "static_configs": [{"targets": [f"127.0.0.1:{system.port}"]}]}
    (folder / "prometheus.yml").write_text(json.dumps({"global": {"evaluation_interval": "500ms"},
                                                      "rule_files": ["alerts.yml"], "scrape_configs": [job]}))
    address = f"127.0.0.1:{free_ports()}"

    def query(expression):
        try:
            answer = fetch(f"http://{address}/api/v1/query?" + urllib.parse.urlencode({"query": expression}))
        except OSError:
            return []
        assert answer.status in (200, 503), f"{expression}: {answer}"
        return answer.json["data"]["result"] if answer.status == 200 else []

    with subprocess.Popen([tool("prometheus"), f"--config.file={folder}/prometheus.yml", "--log.level=error",
                           f"--storage.tsdb.path={folder}/data", f"--web.listen-address={address}"]) as server:
        try:
            yield query
        finally:
            server.kill()


def check_dashboard(query):
    for panel in json.loads(made_by("grafana/make-dashboard"))["panels"]:
        for target in panel["targets"]:
            expression = target["expr"].replace("$__rate_interval", "1m")
            series = wait_until(f"data for {expression}", lambda: query(expression))
            assert set(re.findall(r"{{(\w+)}}", target["legendFormat"])) <= set(series[0]["metric"]), (target, series)
            assert series[0]["value"][1] not in ("NaN", "+Inf"), (target, series)
    wait_until("the pause's alert", lambda: query('ALERTS{alertname="EndorsePaused"}'))


def check_logs(system):
    def said(service, line_id):
        lines = [json.loads(line) for line in re.findall(rf'{{"time".*"id":"{line_id}".*}}', system.log(service))]
        return [line for line in lines if line.get("portal") == "watched" and line["program"] == f"endorse-{service}"]

    system.doors.ctl("portals", "add", "watched", "--associations", "MassAIMH", "--webhook", f"{system.http}/nowhere")
    portal, foreign = HttpPortal(system, "watched"), registration("e1", "A-1", association="VAIMH")
    assert portal.post(foreign).status == 403
    system.doors.ctl("publish", "--portal", "watched", "-", text=json.dumps(foreign), may_fail=True)
    assert portal.post(registration("e2", "A-1")).status == 202
    assert portal.post(registration("e3", "A-1", person="P-2")).status == 202
    for service, line_id in (("gateway.0", "TURNED-AWAY"), ("intake.0", "DENIED"), ("intake.0", "REFUSED"),
                             ("courier.0", "EFFECT-FAILED")):
        line = wait_until(f"{line_id} of {service}", lambda: said(service, line_id))[0]
        assert (line.get("cause") or line["reason"]) and (line["level"] == "info" or line["meaning"]), line


def main():
    with System(settings="sandbox = true\n") as system, tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)
        (folder / "alerts.yml").write_text(made_by("prometheus/make-alerts"))
        with prometheus(system, folder) as query:
            system.doors.ctl("queues", "pause", "renewal", "--reason", "so that a condition holds")
            check_logs(system)
            check_rules(system, folder)
            check_dashboard(query)


if __name__ == "__main__":
    main()
