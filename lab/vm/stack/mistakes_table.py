"""An administrator's ordinary mistakes and harmless changes. All scripts run on bob, which runs the VM mail."""

from dataclasses import dataclass

from stack.backup_faults import REPOSITORY

REHEARSAL_FAILED = "rehearsal-failed"
SAVED = "saved.tar"
RESTORE = f"tar -xPf {SAVED}"
HANDLER = "/usr/share/ha/drbd/had-fence-peer"
DRBD_FILE = "/etc/drbd.d/web-disk.res"
GUEST_PORT = "$(virsh domiflist mail | grep -o 'vnet[0-9]*')"
GUEST_IS_ATTACHED = "ls /sys/class/net/br0/brif/vnet*"
NO_START = ("test-vm-failed", "failover-node-unsuitable")
# The kernel of the stock hosts lacks the IP tables of nftables.
IPTABLES = "iptables-legacy"


@dataclass(frozen=True)
class Change:
    apply: str
    undo: str


@dataclass(frozen=True)
class Mistake:
    """A mistake without codes and without a repair stays in place for the final migration and failover."""

    name: str
    change: Change
    codes: tuple[str, ...] = ()  # the problems that are relevant to it
    repaired: str = ""  # a script that succeeds after the cluster's repair

    @property
    def is_tolerated(self) -> bool:
        return not self.codes and not self.repaired


def edit(files: str, command: str, then: str = ":") -> Change:
    """The command gets the files as its last arguments."""
    return Change(f"tar -cPf {SAVED} {files}; {command} {files}; {then}", f"{RESTORE}; {then}")


def remove_package(name: str) -> Change:
    """The hosts reach no package server, so an archive replaces the reinstallation."""
    files = f"$(dpkg -L {name} | grep '^/[a-z]') /var/lib/dpkg/info/{name}[.:]* /var/lib/dpkg/status"
    return Change(f"tar --no-recursion -cPf {SAVED} {files}; dpkg --remove --force-depends {name}", RESTORE)


def block(rule: str) -> Change:
    """Like most firewalls, the rule keeps the established connections."""
    rule += " -m conntrack --ctstate NEW -j DROP"
    return Change(f"{IPTABLES} -I {rule}", f"{IPTABLES} -D {rule}")


def fill(directory: str, leave_kib: int = 0) -> Change:
    size = f"$(($(df -k --output=avail {directory} | tail -1) - {leave_kib}))K"
    return Change(f"fallocate -l {size} {directory}/dump", f"rm -f {directory}/dump")


KERNEL_WITHOUT_DRBD = Change(
    "cp -al /lib/modules/$(uname -r) /lib/modules/9.1.0; rm -r /lib/modules/9.1.0/kernel/{drivers,fs,net};"
    " depmod 9.1.0; touch /boot/vmlinuz-9.1.0",
    "rm -rf /boot/vmlinuz-9.1.0 /lib/modules/9.1.0",
)
MASK_VIRTLOGD = Change(
    "systemctl mask --now virtlogd.service virtlogd.socket virtlogd-admin.socket",
    "systemctl unmask virtlogd.service virtlogd.socket virtlogd-admin.socket; systemctl start virtlogd libvirtd",
)
NO_ROOT_LOGIN = edit("/etc/ssh/sshd_config", "sed -i '1i PermitRootLogin no'", "systemctl reload ssh")
DOCKER_FIREWALL = Change(
    f"modprobe br_netfilter; {IPTABLES} -P FORWARD DROP", f"{IPTABLES} -P FORWARD ACCEPT; rmmod br_netfilter"
)
HOSTS_ENTRY = Change("echo '10.0.0.77 alice' >>/etc/hosts", "sed -i /^10.0.0.77/d /etc/hosts")
PRIVATE_LIBVIRT = Change("chmod 700 /var/lib/libvirt", "chmod 755 /var/lib/libvirt")
ADDRESS = "192.168.9.2/24 dev vec1"

MISTAKES = (
    Mistake("packages/qemu-removed", remove_package("qemu-system-x86"), NO_START),
    Mistake("packages/bios-removed", remove_package("seabios"), NO_START),
    Mistake("packages/restic-removed", remove_package("restic"), ("backup-access-failed",)),
    Mistake("packages/kernel-without-drbd", KERNEL_WITHOUT_DRBD, ("next-boot-at-risk",)),
    Mistake("packages/virtlogd-masked", MASK_VIRTLOGD, NO_START),
    Mistake("files/drbd-typo", edit(DRBD_FILE, "sed -i 's/protocol C;/protocol C/'"), ("drbdadm-fails",)),
    Mistake("files/drbd-file-deleted", edit(DRBD_FILE, "rm"), repaired="drbdadm dump web-disk"),
    Mistake("files/daemon-typo", edit("/etc/had/had.yaml", "sed -i '$a metrics 9100'"), ("next-boot-at-risk",)),
    Mistake("files/handler-emptied", edit(HANDLER, "truncate -s 0"), (REHEARSAL_FAILED,)),
    Mistake("names/domain-added", Change("hostname bob.example.com", "hostname bob"), ("drbdadm-fails",)),
    Mistake("names/group-renamed", Change("vgrename ha vms", "vgrename vms ha"), ("logical-volume-not-found",)),
    Mistake(
        "names/backups-moved",
        Change(f"mv {REPOSITORY} {REPOSITORY}.old", f"mv {REPOSITORY}.old {REPOSITORY}"),
        ("backup-access-failed",),
    ),
    Mistake("names/stale-hosts-entry", HOSTS_ENTRY),
    Mistake(
        "networks/guest-port-detached",
        Change(f"brctl delif br0 {GUEST_PORT}", f"{GUEST_IS_ATTACHED} || brctl addif br0 {GUEST_PORT}"),
        repaired=GUEST_IS_ATTACHED,
    ),
    Mistake("networks/address-removed", Change(f"ip addr del {ADDRESS}", f"ip addr add {ADDRESS}"), ("link-down",)),
    Mistake(
        "networks/interfaces-typo",
        edit("/etc/network/interfaces", "sed -i 's/br0 inet static/br0 inet statc/'"),
        ("next-boot-at-risk",),
    ),
    Mistake("firewalls/docker", DOCKER_FIREWALL, ("guest-network-failed",)),
    Mistake("firewalls/drbd-blocked", block("INPUT -p tcp --syn --dport 7900:7999"), ("peer-port-blocked",)),
    Mistake("firewalls/ssh-blocked", block("INPUT -p tcp --syn --dport 22"), ("migration-login-failed",)),
    Mistake("firewalls/bmc-blocked", block("OUTPUT -p udp --dport 623"), ("fence-device-failed",)),
    Mistake("permissions/no-root-login", NO_ROOT_LOGIN, ("migration-login-failed",)),
    Mistake("permissions/handler-not-executable", edit(HANDLER, "chmod 644"), ("drbd-setup-broken",)),
    Mistake("permissions/libvirt-private", PRIVATE_LIBVIRT, NO_START),
    Mistake("space/root-nearly-full", fill("/var/log", leave_kib=20_000), ("state-disk-problem",)),
    Mistake("space/run-full", fill("/run"), ("system-directory-unwritable",)),
)

HARMLESS = {
    "editor-removed": remove_package("nano"),
    "user-added": Change("useradd carla", "userdel carla"),
    "drbd-tuned": Change(
        f"sed -i 's/max-buffers 80000;/max-buffers 40000;/' {DRBD_FILE}",
        f"sed -i 's/max-buffers 40000;/max-buffers 80000;/' {DRBD_FILE}",
    ),
    "ftp-blocked": block("INPUT -p tcp --dport 21"),
    "services-restarted": Change("systemctl restart ssh libvirtd", ":"),
}
