package ha.setup.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherManagersTest {
  private static final int KNOWN = 11;
  private static final String ABSENT =
      "LoadState=not-found\nActiveState=inactive\nUnitFileState=\nWantedBy=\n";
  private static final String ENABLED =
      "LoadState=loaded\nActiveState=inactive\nUnitFileState=enabled\nWantedBy=multi-user.target\n";
  private static final String RUNNING =
      "LoadState=loaded\nActiveState=active\nUnitFileState=enabled\nWantedBy=multi-user.target\n";

  /** The properties of the unit that systemd generates from /etc/init.d/drbd. */
  private static final String SCRIPT =
      """
      LoadState=loaded
      ActiveState=active
      UnitFileState=generated
      WantedBy=graphical.target multi-user.target
      """;

  private static final String NO_RESOURCES =
      """
      cluster: {name: shop}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      """;

  private static final String RESOURCES =
      NO_RESOURCES
          + """
          resources:
            disk: {agent: drbd, with: {resource: r0}, promotable: true}
            files: {agent: filesystem, with: {device: /dev/drbd0, directory: /srv/xen, type: ext4}}
            web: {agent: xen, with: {config: /srv/xen/web.cfg}}
          """;

  private final FakeMachine machine;

  OtherManagersTest(@TempDir Path root) {
    this.machine = FakeMachine.in(root);
    units(ABSENT, "");
  }

  /** Sets the systemctl output for the first known manager and the units of resources. */
  private void units(String first, String resources) {
    String others =
        Stream.generate(() -> ABSENT).limit(KNOWN - 1).collect(Collectors.joining("\n"));
    machine.says("systemctl show", first + "\n" + others + resources);
  }

  private List<PreflightIssue> found(String yaml) {
    return OtherManagers.of(
        machine.source(),
        new YamlReader().lenient().read("test", yaml).definitions().orElseThrow().primitives());
  }

  @Test
  void hostWithoutOtherManagersCausesNoFindings() {
    assertThat(found(NO_RESOURCES)).isEmpty();
  }

  @Test
  void runningPacemakerIsRefusedEvenWithoutResources() {
    units(RUNNING, "");

    assertThat(found(NO_RESOURCES))
        .singleElement()
        .satisfies(c -> {
          assertThat(c.gravity()).isEqualTo(PreflightIssue.Severity.REFUSES);
          assertThat(c.remedy()).startsWith("systemctl disable --now pacemaker (this stops");
        });
  }

  @Test
  void drbdServiceIsReportedOnlyIfEnabledAndTheClusterHasVolumes() {
    String drbd = Stream.generate(() -> ABSENT).limit(5).collect(Collectors.joining("\n"));
    String rest = Stream.generate(() -> ABSENT).limit(5).collect(Collectors.joining("\n"));
    machine.says("systemctl show", drbd + "\n" + SCRIPT + "\n" + rest);

    assertThat(found(RESOURCES))
        .extracting(PreflightIssue::remedy)
        .contains("systemctl disable drbd");
    machine.says(
        "systemctl show",
        drbd + "\n" + SCRIPT.replaceAll("WantedBy=.*", "WantedBy=") + "\n" + rest);
    assertThat(found(RESOURCES))
        .as("disabled, and up until the next boot")
        .extracting(PreflightIssue::remedy)
        .doesNotContain("systemctl disable drbd");
    machine.says("systemctl show", drbd + "\n" + SCRIPT + "\n" + rest);
    assertThat(
            found(
                """
                cluster: {name: shop}
                nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
                resources: {site: {agent: dummy}}
                """))
        .isEmpty();
  }

  @Test
  void unitOfAResourceIsNotToStartAtBoot() {
    units(ABSENT, "\n" + ENABLED);

    assertThat(
            found(
                """
                cluster: {name: shop}
                nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
                resources: {site: {agent: "lsb:nginx"}}
                """))
        .singleElement()
        .satisfies(c -> {
          assertThat(c.cause()).contains("nginx.service at boot").endsWith("as site");
          assertThat(c.remedy()).isEqualTo("systemctl disable nginx.service");
        });
    assertThat(
            found(
                """
                cluster: {name: shop}
                nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
                resources: {site: {agent: "systemd:nginx"}}
                """))
        .as("the daemon guards a systemd unit")
        .isEmpty();
  }

  @Test
  void withoutSystemdTheResultIsNotChecked() {
    machine.programs().clear();

    assertThat(found(NO_RESOURCES))
        .singleElement()
        .satisfies(c -> assertThat(c.gravity()).isEqualTo(PreflightIssue.Severity.UNSEEN));
  }

  @Test
  void autostartVmsAreReportedWithTheirFixes() throws IOException {
    machine
        .says("drbdadm dump r0", "resource r0 {\n    options {\n        auto-promote no;\n    }\n}")
        .link("/etc/xen/auto/10-web", "/srv/xen/web.cfg")
        .link("/etc/xen/auto/other.cfg", "/etc/xen/other.cfg")
        .link("/etc/libvirt/qemu/autostart/web.xml", "/etc/libvirt/qemu/web.xml");

    assertThat(found(RESOURCES))
        .extracting(PreflightIssue::remedy)
        .containsExactly(
            "rm /etc/xen/auto/10-web", "virsh -c qemu:///system autostart --disable web");
  }

  @Test
  void guestsManagedByProxmoxHaAreReported() throws IOException {
    machine.file(
        "/etc/pve/ha/resources.cfg", "vm: 501\n\tstate started\n\nct: 102\n\tstate stopped\n");

    assertThat(found(NO_RESOURCES))
        .extracting(PreflightIssue::remedy)
        .containsExactly(
            "ha-manager remove vm:501 (if this cluster should manage the guest)",
            "ha-manager remove ct:102 (if this cluster should manage the guest)");
  }

  @Test
  void fstabMountsAndBecomePrimaryOnAreReported() throws IOException {
    machine
        .file("/sys/module/drbd/version", "9.2.4\n")
        .says("drbdadm dump r0", "resource r0 {\n    startup {\n    become-primary-on both;\n}}")
        .file(
            "/etc/fstab",
            """
            # <file system> <mount point> <type> <options> <dump> <pass>
            UUID=0a3407de-014b-458b-b5c1-848e92a327a3 / ext4 errors=remount-ro 0 1
            /dev/drbd0 /mnt/data ext4 defaults 0 2
            /dev/drbd0 /srv/xen ext4 noauto 0 0
            """);

    assertThat(found(RESOURCES))
        .extracting(PreflightIssue::remedy)
        .containsExactly(
            "sed -i '3s/^/#/' /etc/fstab && systemctl daemon-reload",
            "remove 'become-primary-on' from the DRBD resource's configuration in /etc/drbd.d");
  }

  @Test
  void drbdSettingsInTheCommonSectionCount() throws IOException {
    String common = "common {\n options {\n auto-promote no;\n }\n}\n";
    machine.file("/sys/module/drbd/version", "9.2.4\n");

    machine.says("drbdadm dump r0 --verbose", common + "resource r0 {\n}");
    assertThat(found(RESOURCES)).isEmpty();

    machine.says("drbdadm dump r0 --verbose", common + "resource r0 {\n auto-promote yes;\n}");
    assertThat(found(RESOURCES))
        .singleElement()
        .satisfies(c -> assertThat(c.cause()).contains("when any program opens it"));
  }

  @Test
  void aJoiningServerNeedsOnlyTheDrbdFilesThatTheOwnerWrites() {
    String yaml =
        RESOURCES + "vms: {shop: {hypervisor: kvm, memory: 1GiB, disks: {root: {size: 1GiB}}}}\n";
    var definitions = new YamlReader().lenient().read("test", yaml).definitions().orElseThrow();

    assertThat(OtherManagers.beforeJoin(machine.source(), definitions))
        .extracting(PreflightIssue::cause)
        .singleElement()
        .asString()
        .startsWith("the DRBD configuration of r0 cannot be read");
  }

  @Test
  void missingUnitIsReported() throws IOException {
    machine.file("/proc/sys/kernel/hostname", "carol\n");
    units(ABSENT, "\n" + ABSENT);

    assertThat(found(NO_RESOURCES + "resources: {app: {agent: \"systemd:app\"}}\n"))
        .extracting(PreflightIssue::cause)
        .containsExactly("'app' cannot run on carol: there is no unit app.service");
  }
}
