"""Sets up stock hosts as the owner's guide describes, with a NAS and a mail server on a third host."""

import shutil
from pathlib import Path

import tutorial

from nslab.system import run as run_program
from stack import failure_setups, layout, records, stock, vm_tutorial, wire_bridges
from stack.failure_setups import EXPORT, VM_SIZE
from stack.lab import EMULATION
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, is_up_again, scenario, writes
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE, is_healthy
from stack.xen_tutorial import TIMEOUT, VM, Run, check_records

PAGE = layout.PROJECT / "docs/owner/install.md"
SCENARIOS = ("owner-guide", "no-bmc", "single-server", "blank-site")
NAS = f"10.0.0.{layout.number(layout.WITNESS)}"
MAIL_SERVER = "smtp.example.com"
OWNER = "anna@example.com"
MAILBOX = "/var/mail/owner"
HOST_PACKAGES = layout.LAB / "vm-host"

# It accepts only mail that comes with a login over TLS, and delivers all of it to one file.
EXIM = f"""\
primary_hostname = {MAIL_SERVER}
daemon_smtp_ports = 587
disable_ipv6 = true
keep_environment =
tls_certificate = /etc/exim4/server.crt
tls_privatekey = /etc/exim4/server.key
auth_advertise_hosts = ${{if def:tls_in_cipher{{*}}}}
acl_smtp_rcpt = accept authenticated = *
begin routers
all:
  driver = accept
  transport = mailbox
begin transports
mailbox:
  driver = appendfile
  file = {MAILBOX}
  user = mail
begin authenticators
PLAIN:
  driver = plaintext
  server_prompts = :
  server_condition = ${{if eq{{$auth2 $auth3}}{{{OWNER} {layout.BMC_PASSWORD}}}}}
"""


def download_packages(build: Path) -> None:
    """Collects ha-kvm and its dependencies. The lab's network namespace has no route to a package server."""
    package = stock.find_package(build, "ha-kvm")
    depends = run_program("dpkg-deb", "--field", package, "Depends").stdout.strip().split(", ")
    stock.download_packages("vm-host", *(name for name in depends if name not in ("ha", "ha-runtime")))
    stock.download_packages("nfs-server", "nfs-kernel-server")
    shutil.rmtree(HOST_PACKAGES, ignore_errors=True)
    HOST_PACKAGES.mkdir()
    for file in (package, *(stock.IMAGES / "vm-host").glob("*.deb")):
        shutil.copy(file, HOST_PACKAGES)


def boot_site(lab: StockLab) -> None:
    certificate, key = layout.LAB / "mail.crt", layout.LAB / "mail.key"
    subject = ("-subj", f"/CN={MAIL_SERVER}", "-addext", f"subjectAltName=DNS:{MAIL_SERVER}")
    request = ("req", "-x509", "-newkey", "rsa:2048", "-noenc", "-days", "30")
    run_program("openssl", *request, *subject, "-keyout", key, "-out", certificate)

    def install(node: StockMachine) -> None:
        public_key = Path(f"{layout.NODE_KEY}.pub").read_text()
        # The host image has libvirt-guests disabled, unlike a new installation.
        node.add_packages(
            HOST_PACKAGES,
            f"""systemctl enable libvirt-guests
            echo '{NAS} {MAIL_SERVER}' >>/etc/hosts
            echo '{certificate.read_text()}' >/usr/local/share/ca-certificates/lab.crt; update-ca-certificates
            install -d -m 700 ~root/.ssh; echo '{public_key}' >~root/.ssh/authorized_keys""",
        )

    lab.boot_fresh_hosts(before_boot=install)
    lab.witness.fresh_disks()
    lab.witness.add_packages(
        stock.IMAGES / "nfs-server",
        f"""install -d -o nobody {EXPORT}; echo '{EXPORT} 10.0.0.0/16(rw,no_subtree_check)' >/etc/exports
        echo '{certificate.read_text()}' >/etc/exim4/server.crt; echo '{key.read_text()}' >/etc/exim4/server.key
        echo '{EXIM}' >/etc/exim4/exim4.conf; systemctl unmask exim4; systemctl enable exim4""",
    )
    lab.boot([lab.witness])
    lab.witness.must("systemctl start nfs-server exim4", PATIENCE)
    lab.together(lambda node: node.must("systemctl start ssh", PATIENCE))


def terminal(host: str, script: str) -> list[str]:
    options = ("StrictHostKeyChecking=no", "UserKnownHostsFile=/dev/null", "LogLevel=ERROR", "BatchMode=yes")
    login = ["ssh", "-tt", "-F", "none", "-i", str(layout.NODE_KEY), *(f"-o{option}" for option in options)]
    return [*login, f"root@10.0.0.{layout.number(host)}", f"export LANG=C.UTF-8; {script}"]


def follow_installation(lab: StockLab) -> None:
    """Types the answers of the page."""
    text = PAGE.read_text(encoding="utf-8").replace("/dev/sdb", "/dev/vda").replace("10.0.0.9:", f"{NAS}:")
    page = layout.RUN / PAGE.name
    page.write_text(text, encoding="utf-8")

    def password(_: str) -> str:
        return str(layout.BMC_PASSWORD)

    def allow_slow_hosts(_: list[str]) -> None:
        vm_tutorial.set_timing(lab, ", ".join(EMULATION))

    try:
        tutorial.run(page, tutorial.Lab(terminal, allow_slow_hosts, password, ["CODE"]))
    except tutorial.TutorialError as error:
        raise LabError(str(error)) from None


def require_mail(run: Run, nas: Machine, text: str) -> None:
    run.lab.wait(f"a mail has '{text}'", lambda: nas.run(f"grep -qiE '{text}' {MAILBOX}")[0] == 0, PATIENCE, pause=2)
    run.say(f"the owner has a mail with '{text}'")


def owner_guide(run: Run) -> None:
    """The owner's guide: from blank hosts to a VM with a tie-breaker, a tested backup and a received mail."""
    lab = run.lab
    boot_site(lab)
    follow_installation(lab)
    for node in lab.each():
        require_mail(run, lab.witness, f"test alert from {node.name}")
        node.must("! systemctl is-enabled libvirt-guests && lvmconfig devices/global_filter | grep drbd")
    vm_tutorial.follow_first_vm(run, with_backups=True)
    require_mail(run, lab.witness, "bob.*fenced")


def write_answers(lab: StockLab, of_alice: str) -> None:
    lab.together(lambda node: node.must("echo 'data-disk: /dev/vda' >answers.yaml"))
    lab.alice.must(f"printf 'links: 10.0.0.1, 192.168.9.1\\nadmit: bob\\n{of_alice}' >>answers.yaml")


def create_vm(lab: StockLab) -> None:
    vm_tutorial.set_timing(lab, ", ".join(EMULATION))
    options = f"--image /mnt/tiny.qcow2 {VM_SIZE} --hypervisor qemu --no-cloud-init"
    lab.hactl(lab.alice, f"vm create {VM} {options}", PATIENCE)
    lab.wait(f"{VM} writes", lambda: writes(VM), PATIENCE)


def await_redundancy(lab: StockLab) -> None:
    """The cluster clears the mark of an outdated replica a moment after DRBD has finished."""

    def is_redundant() -> bool:
        status = lab.status() if is_healthy(lab, VM) else {}
        return status.get("overrides") == [] and bool(status["quorum"]["votes"] == status["quorum"]["total"])

    lab.wait(f"{VM} can fail over", is_redundant, PATIENCE, pause=2)


def lose_power(run: Run) -> None:
    """The VM's host loses its power, and nothing can read its power state."""
    lab = run.lab
    await_redundancy(lab)
    victim = records.latest(VM).node
    wire_bridges.set_bmc(victim, reachable=False)
    run.act(f"{victim} loses its power")
    lab.nodes[victim].lose_power()
    lab.wait(f"{VM} fails over", lambda: writes(VM, layout.other(victim)), PATIENCE)
    run.say(f"{VM} writes on {layout.other(victim)}")
    is_up_again(run, victim)
    await_redundancy(lab)
    check_records(run)


def no_bmc(run: Run) -> None:
    """A pair that only watchdogs and a NAS fence survives a power loss of each server."""
    lab = run.lab
    boot_site(lab)
    lab.alice.must(f"umask 077; echo {layout.BMC_PASSWORD} >password")
    mail = f"mail-to: {OWNER}\\nsmtp-server: {MAIL_SERVER}\\nsmtp-user: {OWNER}\\nsmtp-password-file: password\\n"
    write_answers(lab, f"fencing: watchdog\\nnas: {NAS}:{EXPORT}\\nbackup-password-file: password\\n{mail}")
    status, output = lab.alice.run("hactl init --vms --answers answers.yaml 2>&1", TIMEOUT)
    if status == 0 or "[softdog-only-fence]" not in output:
        raise LabError(f"softdog was not refused as the only fence: {output}")
    run.say(vm_tutorial.run_setup(lab, "--vms --allow-softdog"))
    create_vm(lab)
    if "softdog-only-fence" not in lab.ask(lab.alice, "doctor")[1]:
        raise LabError("hactl doctor does not report that softdog is the only fence")
    lose_power(run)
    lose_power(run)


def single_server(run: Run) -> None:
    """One server without a fence device runs a VM. A second one joins without a restart, and takes over."""
    lab = run.lab
    boot_site(lab)
    write_answers(lab, "")
    run.say(lab.alice.must("hactl init --vms --single --answers answers.yaml 2>&1", TIMEOUT))
    create_vm(lab)
    boot = records.latest(VM).boot
    run.say(vm_tutorial.run_setup(lab, f"--vms --fencing watchdog --allow-softdog --nas {NAS}:{EXPORT}"))
    lab.hactl(lab.alice, "volume replicate --yes", PATIENCE)
    if records.latest(VM).boot != boot:
        raise LabError(f"{VM} was restarted by the join")
    lose_power(run)


def blank_site(run: Run) -> None:
    """Boots two blank hosts with ha-kvm, and a third one with a NAS and a mail server. Use it with --keep."""
    boot_site(run.lab)


def first_look(run: Run) -> None:
    """A pair with one VM, for lab/try."""
    run.say("booting two servers")
    run.lab.boot_fresh_hosts()
    run.say("creating the cluster")
    vm_tutorial.init_and_join(run.lab)
    run.say(f"creating the VM {VM}")
    failure_setups.create_vm(run.lab, VM, "tiny.qcow2", "--disk /dev/vda")


scenario("first-look", hosts=STOCK)(first_look)
for name, action in zip(SCENARIOS, (owner_guide, no_bmc, single_server, blank_site), strict=True):
    scenario(name, hosts=STOCK)(action)
