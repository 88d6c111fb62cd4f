"""The settings of Redis, Sentinel, HAProxy, and the programs on one machine of a group, and their certificates."""
import hashlib
import re
import tempfile
from pathlib import Path

from ..disk import put
from ..installation import SHARE, call
from .members import Machine, Members, Port

CERTIFICATES = ("store", "proxy", "agent")  # apart, so that HAProxy cannot ask for data, nor Redis for secrets
DOORS = ("pages", "desk", "door", "staff")
BEHIND_PROXY = 100  # the programs listen this far above the usual ports


def fill(template: str, **values: object) -> str:
    return re.sub(r"@([A-Z_]+)@", lambda mark: str(values[mark[1].lower()]), (SHARE / "machines" / template).read_text())


def make_certificate(name: str) -> str:
    """With its key.  It is valid at any time, so that neither a wrong clock nor an expiry parts the machines."""
    with tempfile.TemporaryDirectory() as work:
        Path(work, "index").touch()
        call("openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-subj", f"/CN=endorse-{name}",
             "-keyout", "key", "-out", "request", cwd=work)
        certificate = call("openssl", "ca", "-batch", "-selfsign", "-notext", "-config", SHARE / "machines/openssl.cnf",
                           "-keyfile", "key", "-in", "request", cwd=work)
        return f"{certificate}\n{Path(work, 'key').read_text()}"


def servers(here: Machine, memory_mib: int) -> None:
    """Completes the settings of Redis that state.sh has written, and writes Sentinel's."""
    address, port = here.address(), here.members().port

    def network(offset: Port) -> str:
        return fill("network.conf", address=address, port=port + offset, certificate=here.folder / "store.pem")

    put(here.run / "redis.conf", (here.run / "redis.conf").read_text() + network(Port.STORE)
        + fill("redis.conf", password=here.redis_password("replica"), backlog=min(256, memory_mib // 8)))
    put(here.run / "sentinel.conf", network(Port.SENTINEL)
        + fill("sentinel.conf", password=here.redis_password("sentinel"), address=address, run_dir=here.run,
               id=hashlib.sha256(address.encode()).hexdigest()[:40]))


def first_roles(here: Machine, port: int, primary: str, follows: str) -> None:
    """From here on, Redis and Sentinel keep these files themselves (see `resume`)."""
    folder, store_port = here.state / "redis", port + Port.STORE
    folder.mkdir(mode=0o700, exist_ok=True)
    put(folder / "redis.conf", f"replicaof {follows} {store_port}\n" if follows else "")
    put(folder / "sentinel.conf", f"sentinel monitor endorse {primary} {store_port} 2\n")


def was_primary(here: Machine) -> bool:
    """By the file, since Redis may be unable to start."""
    kept = here.state / "redis/redis.conf"
    return kept.exists() and not re.search(r"^replicaof ", kept.read_text(), re.M)


def inner_ports(members: Members) -> dict[str, int]:
    return {door: members.port + BEHIND_PROXY + place for place, door in enumerate(DOORS)}


def environment(members: Members) -> str:
    ports = inner_ports(members)
    settings = {"http_address": "127.0.0.1", "http_port": ports["pages"], "desk_port": ports["desk"], "staff_port": ports["staff"],
                "door_endpoint": f"tcp://127.0.0.1:{ports['door']}", "replicas_confirm": int(members.must_confirm)}
    return "".join(f'ENDORSE_{name.upper()}="{value}"\n' for name, value in settings.items())


def proxy(here: Machine, members: Members, binds: list[str]) -> str:
    """`binds` says where the programs of a single machine would listen, in the order of DOORS."""
    port = members.port + Port.PROXY
    values: dict[str, object] = {"address": here.address(), "port": port, "away": SHARE / "machines/away.http"}
    for (door, inner), bind in zip(inner_ports(members).items(), binds):
        servers = (f"server {address} {address}:{port} ssl verify required crt proxy.pem ca-file proxy.pem sni str({door}) "
                   + ("check check-sni pages" if door == "pages" else f"track pages/{address}") for address in members.addresses)
        values |= {f"{door}_bind": bind, f"{door}_port": inner, f"{door}_servers": "\n    ".join(servers)}
    return fill("haproxy.cfg", **values)
