#!/usr/bin/env python3
"""Runs the services of docker-compose.yml without a container engine. It requires root.

usage: run-services.py FOLDER up COMMAND...         starts the services, runs the command, and stops them
       run-services.py FOLDER run SERVICE ARG...    runs one service to its end, like "docker compose run"

FOLDER has the images of build-images.sh, and compose.json, the output of "docker-compose config --format json". It
receives the volumes and a log for each service.

Each service has its own namespaces, and the addresses, user, read-only root, mounts, environment, dependencies and
health check that the file gives it. The command finds the published ports on 127.0.0.1 of a private network.

This is not Docker. It has no cgroups, seccomp filter or DNS server. .NET is told its limits, and the peaks are compared
with them. Health checks have no deadline, and a service that exits fails the test instead of being restarted.
"""
import contextlib
import ctypes
import graphlib
import ipaddress
import json
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

PR_CAPBSET_DROP = 24
PR_SET_NO_NEW_PRIVS = 38
HANG_SECONDS = 600

folder = Path(sys.argv[1]).resolve()
project = json.loads((folder / "compose.json").read_text())
services = project["services"]


def run(*command):
    subprocess.run([str(word) for word in command], check=True)


def call_self(action, *arguments):
    return [sys.executable, __file__, str(folder), action, *arguments]


def get_image(name):
    """Returns the root file system and the configuration of a service's image."""
    image = folder / ("redis" if services[name]["image"].startswith("redis:") else "silo")
    return (image / "root").resolve(), json.loads((image / "config.json").read_text())


def get_environment(name):
    service = services[name]
    # In a container, .NET limits its heap to 75 % of the memory limit.
    limits = {"DOTNET_PROCESSOR_COUNT": str(service["cpus"]),
              "DOTNET_GCHeapHardLimit": f"{int(service['mem_limit']) * 3 // 4:x}"}
    return dict(entry.split("=", 1) for entry in get_image(name)[1]["Env"]) | limits | service.get("environment", {})


def bind(source, target, is_read_only=False):
    target.parent.mkdir(parents=True, exist_ok=True)
    if Path(source).is_dir():
        target.mkdir(exist_ok=True)
    elif not target.exists():
        target.touch()
    run("mount", "-o", "bind,ro" if is_read_only else "bind", source, target)


def get_volume(name, mount_point):
    """A new volume takes the owner of its mount point in the image, and otherwise belongs to root."""
    volume = folder / "volumes" / name
    if not volume.exists():
        volume.mkdir(parents=True)
        volume.chmod(0o755)
        if mount_point.exists():
            os.chown(volume, mount_point.stat().st_uid, mount_point.stat().st_gid)
    return volume


def mount_file_systems(service, root):
    run("mount", "--bind", root, root)
    run("mount", "-t", "proc", "proc", root / "proc")
    for device in ("null", "zero", "random", "urandom"):
        bind(f"/dev/{device}", root / "dev" / device)
    if service.get("network_mode") != "none":
        bind(folder / "hosts", root / "etc/hosts", is_read_only=True)
    for target, options in (entry.split(":") for entry in service.get("tmpfs", [])):
        run("mount", "-t", "tmpfs", "-o", options, "tmpfs", root / target.lstrip("/"))
    for volume in service.get("volumes", []):
        target = root / volume["target"].lstrip("/")
        source = volume["source"] if volume["type"] == "bind" else get_volume(volume["source"], target)
        bind(source, target, volume.get("read_only", False))
    if service.get("read_only"):
        run("mount", "-o", "remount,bind,ro", root)


def drop_privileges(service):
    libc = ctypes.CDLL(None)
    for capability in range(64):
        libc.prctl(PR_CAPBSET_DROP, capability, 0, 0, 0)
    libc.prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0)
    user, group = map(int, service["user"].split(":"))
    os.setgroups([])
    os.setgid(group)
    os.setuid(user)


def become(name, *arguments):
    """Replaces this process, which is the first of its namespaces, with a service."""
    service = services[name]
    root, image = get_image(name)
    command = (service.get("entrypoint") or image["Entrypoint"]) + (list(arguments) or service.get("command") or [])
    environment = get_environment(name)
    mount_file_systems(service, root)
    socket.sethostname(name)
    os.chroot(root)
    os.chdir(service.get("working_dir") or image["WorkingDir"])
    drop_privileges(service)
    os.execvpe(command[0], command, environment)


def isolate(name, *arguments):
    """Returns the command line that runs a service in its own namespaces."""
    network = ["unshare", "--net"] if services[name].get("network_mode") == "none" \
        else ["nsenter", f"--net=/run/netns/{name}"]
    return [*network, "unshare", "--mount", "--uts", "--ipc", "--pid", "--fork", *call_self("become", name, *arguments)]


def start_thread(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def copy_stream(source, sink):
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)


def forward(listener, target):
    while True:
        client, _ = listener.accept()
        try:
            server = socket.create_connection(target)
        except OSError:
            client.close()
            continue
        start_thread(copy_stream, client, server)
        start_thread(copy_stream, server, client)


def create_network(index, network):
    """Creates a bridge, connects its services, and returns their lines for /etc/hosts."""
    settings = project["networks"][network]
    subnet = ipaddress.ip_network(settings.get("ipam", {}).get("config", [{}])[0].get("subnet", f"172.18.{index}.0/24"))
    run("ip", "link", "add", network, "up", "type", "bridge")
    run("ip", "address", "add", f"{subnet[1]}/{subnet.prefixlen}", "dev", network)
    hosts = []
    for number, (name, service) in enumerate(services.items()):
        if network not in service.get("networks", {}):
            continue
        address = (service["networks"][network] or {}).get("ipv4_address") or str(subnet[2 + number])
        run("ip", "link", "add", f"v{index}-{number}", "up", "master", network, "type", "veth", "peer", network,
            "netns", name)
        run("ip", "-n", name, "address", "add", f"{address}/{subnet.prefixlen}", "dev", network)
        run("ip", "-n", name, "link", "set", network, "up")
        hosts.append(f"{address} {name}")
        for port in [] if settings.get("internal") else service.get("ports", []):
            listener = socket.create_server((port["host_ip"], int(port["published"])))
            start_thread(forward, listener, (address, port["target"]))
    return hosts


def create_networks():
    run("mount", "-t", "tmpfs", "tmpfs", "/run")
    run("ip", "link", "set", "lo", "up")
    for name in services:
        run("ip", "netns", "add", name)
        run("ip", "-n", name, "link", "set", "lo", "up")
    hosts = ["127.0.0.1 localhost"]
    for index, network in enumerate(project["networks"]):
        hosts += create_network(index, network)
    (folder / "hosts").write_text("\n".join(hosts) + "\n")
    (folder / "hosts").chmod(0o644)


class Container:
    """A started service."""

    def __init__(self, name):
        self.name = name
        self.service = services[name]
        with open(folder / f"{name}.log", "a") as log:
            self.process = subprocess.Popen(isolate(name), stdout=log, stderr=log)

    def find_pid(self):
        return subprocess.run(["pgrep", "-P", str(self.process.pid)], capture_output=True, text=True).stdout.strip()

    def is_healthy(self):
        user, group = self.service["user"].split(":")
        command = ["/usr/bin/nsenter", "-t", self.find_pid(), "-m", "-n", "-p", "-r", "-w", "-S", user, "-G", group,
                   *self.service["healthcheck"]["test"][1:]]
        return subprocess.run(command, env=get_environment(self.name), capture_output=True).returncode == 0

    def wait_until_ready(self):
        """Waits until the service is healthy or, if it has no health check, has completed."""
        if "healthcheck" not in self.service:
            return self.expect_success()
        deadline = time.monotonic() + HANG_SECONDS
        while not self.is_healthy():
            if self.process.poll() is not None or time.monotonic() > deadline:
                sys.exit(f"{self.name} did not become healthy")
            time.sleep(2)

    def expect_success(self):
        if self.process.wait(HANG_SECONDS) != 0:
            sys.exit(f"{self.name} exited with {self.process.returncode}")

    def stop(self):
        if self.process.poll() is not None:
            sys.exit(f"{self.name} had exited with {self.process.returncode}")
        pid = self.find_pid()
        status = dict(re.findall(r"(\w+):\s+(\d+)", Path(f"/proc/{pid}/status").read_text()))
        peak, threads = int(status["VmHWM"]) << 10, int(status["Threads"])
        written = sum(file.stat().st_size for file in Path(f"/proc/{pid}/root/tmp").rglob("*"))
        print(f"{self.name} used {peak >> 20} MiB, {threads} threads and {written >> 10} KiB of /tmp", flush=True)
        if peak > int(self.service["mem_limit"]) or threads > self.service["pids_limit"]:
            sys.exit(f"{self.name} exceeded its limits")
        if written >= 1 << 20:
            sys.exit(f"{self.name} must not fill the temporary space, which all owners share")
        os.kill(int(pid), signal.SIGTERM)


def run_cluster(command):
    create_networks()
    order = graphlib.TopologicalSorter({name: service.get("depends_on", {}) for name, service in services.items()})
    order.prepare()
    stages = []
    while names := order.get_ready():
        containers = [Container(name) for name in names]
        for container in containers:
            container.wait_until_ready()
        order.done(*names)
        stages.append([container for container in containers if "healthcheck" in container.service])

    if code := subprocess.call(command):
        sys.exit(code)

    for containers in reversed(stages):
        for container in containers:
            container.stop()
        for container in containers:
            container.expect_success()


match sys.argv[2:]:
    case ["up", *command]:
        # Every process, mount and link ends with these namespaces.
        os.execvp("unshare", ["unshare", "--net", "--pid", "--mount-proc", "--kill-child",
                              *call_self("supervise", *command)])
    case ["supervise", *command]:
        run_cluster(command)
    case ["run", name, *arguments]:
        sys.exit(subprocess.call(isolate(name, *arguments)))
    case ["become", name, *arguments]:
        become(name, *arguments)
    case _:
        sys.exit(__doc__)
