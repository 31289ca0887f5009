"""Sets up stock hosts as the owner's guide describes, with a NAS and a mail server on a third host."""

import shutil
from pathlib import Path

import tutorial

from nslab.system import run as run_program
from stack import failure_setups, installer_network, layout, stock, vm_tutorial, wire_bridges
from stack.failure_setups import EXPORT
from stack.lab import EMULATION
from stack.machine import LabError, Machine
from stack.scenarios import STOCK, scenario
from stack.stock import StockLab, StockMachine
from stack.volume_faults import PATIENCE
from stack.xen_tutorial import VM, Run

PAGE = layout.PROJECT / "docs/owner/install.md"
SCENARIOS = ("owner-guide", "blank-site")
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


def boot_site(lab: StockLab, with_dhcp: bool = False) -> None:
    """With DHCP, the servers have no bridge, and only the name server knows the mail server."""
    certificate, key = layout.LAB / "mail.crt", layout.LAB / "mail.key"
    subject = ("-subj", f"/CN={MAIL_SERVER}", "-addext", f"subjectAltName=DNS:{MAIL_SERVER}")
    request = ("req", "-x509", "-newkey", "rsa:2048", "-noenc", "-days", "30")
    run_program("openssl", *request, *subject, "-keyout", key, "-out", certificate)

    def install(node: StockMachine) -> None:
        public_key = Path(f"{layout.NODE_KEY}.pub").read_text()
        network = installer_network.INSTALL if with_dhcp else f"echo '{NAS} {MAIL_SERVER}' >>/etc/hosts"
        # The host image has libvirt-guests disabled, unlike a new installation.
        node.add_packages(
            HOST_PACKAGES,
            f"""systemctl enable libvirt-guests
            {network}
            echo '{certificate.read_text()}' >/usr/local/share/ca-certificates/lab.crt; update-ca-certificates
            install -d -m 700 ~root/.ssh; echo '{public_key}' >~root/.ssh/authorized_keys""",
        )

    if with_dhcp:
        wire_bridges.request_router({MAIL_SERVER: NAS})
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

    outputs: dict[str, str] = {}

    def act(words: list[str]) -> None:
        match words:
            case ["allow-slow-hosts"]:
                vm_tutorial.set_timing(lab, ", ".join(EMULATION))
            case ["await-fence-test"]:
                vm_tutorial.await_fence_test(lab)
            case ["paste-and-reboot", host]:
                installer_network.follow_advice(lab, lab.nodes[host], outputs[host])
            case _:
                raise LabError(f"unknown action: {' '.join(words)}")

    try:
        tutorial.run(page, tutorial.Lab(terminal, act, password, ["CODE"], outputs.__setitem__))
    except tutorial.TutorialError as error:
        raise LabError(str(error)) from None


def require_mail(run: Run, nas: Machine, text: str) -> None:
    run.lab.wait(f"a mail has '{text}'", lambda: nas.run(f"grep -qiE '{text}' {MAILBOX}")[0] == 0, PATIENCE, pause=2)
    run.say(f"the owner has a mail with '{text}'")


def owner_guide(run: Run) -> None:
    """The owner's guide: from blank hosts to a VM with a tie-breaker, a tested backup and a received mail."""
    lab = run.lab
    boot_site(lab, with_dhcp=True)
    follow_installation(lab)
    for node in lab.each():
        require_mail(run, lab.witness, f"test alert from {node.name}")
        installer_network.check(node)
        node.must("! systemctl is-enabled libvirt-guests")
    vm_tutorial.follow_first_vm(run, with_backups=True)
    require_mail(run, lab.witness, "bob.*fenced")
    lab.alice.must("lvmconfig devices/global_filter | grep drbd")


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
    failure_setups.create_vm(run.lab, VM, "tiny.qcow2", "--physical-disk /dev/vda")


scenario("first-look", hosts=STOCK)(first_look)
for name, action in zip(SCENARIOS, (owner_guide, blank_site), strict=True):
    scenario(name, hosts=STOCK)(action)
