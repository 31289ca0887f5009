package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import org.openqa.selenium.Keys;

/**
 * The page of a VM from the section {@code vms}. The cluster has no DRBD, so the browser gets
 * prepared facts about the VM "guest". Only the refusals of its requests come from a daemon.
 */
record TypedVmPage(Browser browser) {
  static final String FACTS =
      """
      window.realFetch = fetch;
      const at = new Date();
      const subject = { kind: "VM", name: "guest", source: "0123456789abcdef" };
      const disk = (name, target, minor, gib) =>
        ({ name, target, source: `/dev/drbd${minor}`, bytes: gib * 2 ** 30, detached: false });
      const setting = (key, value, standard, meaning, choices = []) => ({ key, value, standard, meaning, choices });
      const server = (node) => ({ node, hypervisor: "KVM", bridges: ["br0", "br1"],
        volumeGroups: [{ name: "vg0", freeBytes: 2 ** 39 }] });
      const answers = {
        "vms/details": { typed: true, applied: true, memoryBytes: 2 ** 32, cpus: 2, volumes: ["guest-disk"],
          disks: [disk("root", "vda", 100, 40), disk("data", "vdb", 101, 200)],
          networks: [{ name: "lan", mac: "52:54:00:12:34:56", bridge: "br0", vlan: 20 }],
          settings: [setting("memory", "4G", "2GiB", "memory of the guest"), setting("cpus", null, "2", "CPUs"),
            setting("discard", null, "false", "pass TRIM", ["true", "false"]), setting("iso", "debian.iso", "", "")],
          pending: ["memory: 2G -> 4G"] },
        "vms/choices": { servers: [server("alice"), server("bob")], fileSystems: ["images-fs"] },
        "managed-volumes": { vms: [{ name: "guest", spec: { values: { "cloud-init.address": "192.0.2.50/24" } } }],
          volumes: [{ name: "guest-disk", id: subject.source, replicas: [{ node: "alice" }, { node: "bob" }],
            snapshots: [{ spec: { id: "1", name: "before-upgrade", nodes: ["alice", "bob"] }, created: at, consistency: "FROZEN" }] }] },
        volumes: { volumes: [{ resource: "guest-disk", nodes: ["alice", "bob"], current: ["alice", "bob"] }] },
        images: { maxBytes: 2 ** 36, images: [{ name: "debian.iso", format: "iso", bytes: 2 ** 29 },
          { name: "debian.qcow2", format: "qcow2", bytes: 2 ** 28 }] },
      };
      window.fetch = async (path, how) => {
        window.sent = how?.body ?? window.sent;
        const answer = answers[path.replace("/v1/", "").split("?")[0]];
        return answer ? Response.json(answer) : realFetch(path, how);
      };
      """;

  void check() {
    browser.go("vms");
    browser.run(FACTS);
    fillInNewVm();
    browser.awaitText("dialog select", "vg0 (512 GiB free)");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-vm-create");
    expectRefusal();
    assertSent("\"networks.lan.vlan\":\"20\"");

    fillInNewVm();
    browser.choose("Storage", "Files on images-fs");
    browser.await(
        "no volume group is offered",
        "!document.querySelector('dialog').textContent.includes('vg0')");
    expectRefusal();
    browser.await("the request names the file system", "window.sent.includes('images-fs')");

    browser.go("resource/guest");
    browser.awaitText("dd", "4 GiB memory · 2 CPUs · 240 GiB disk");
    browser.awaitText("dd", "192.0.2.50/24");
    browser.awaitText("main li", "memory: 2G -> 4G");
    browser.awaitText("dd", "%");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-vm-typed");

    browser.click("Resize");
    browser.fill("memory", "8G");
    assertThat(browser.barriers()).isEmpty();
    browser.photograph("console-resize");
    expectRefusal();
    assertSent("\"type\":\"ChangeVm\"");
    assertSent("\"set\":{\"memory\":\"8G\"}");
    assertSent("\"restart\":false");
    submit("Settings", "cpus", "4");
    submit("Add disk", "Name", "logs", "Size", "10");
    submit("Grow", "New total size", "50");
    submit("Detach");
    submit("Delete");
    submit("Eject");
    submit("Add network", "Name", "backup", "VLAN", "30", "MAC", "52:54:00:00:00:07");
    assertSent("backup.vlan\":\"30\",\"networks.backup.mac\":\"52:54:00:00:00:07");
    inspect("Change", "console-network", "VLAN", Keys.DELETE.toString());
    assertSent("{\"networks.lan.bridge\":\"br0\"},\"unset\":[\"networks.lan.vlan\"]");
    inspect("Clone", "console-clone", "Name", "copy");
    inspect("Rename", "console-rename", "New name", "shop");
    submit("Take snapshot", "Name", "second");
    submit("Roll back");
    submit("Set up SSH");
    browser.run("window.fetch = realFetch");
    browser.go("vms");
  }

  private void fillInNewVm() {
    browser.click("Create");
    browser.fill("Name", "guest");
    browser.choose("Image or ISO", "debian.qcow2");
    browser.fill("Public SSH keys", "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43));
    browser.fill("IP address", "192.0.2.50");
    browser.fill("VLAN", "20");
  }

  private void inspect(String button, String picture, String label, String text) {
    browser.click(button);
    browser.fill(label, text);
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths(picture);
    expectRefusal();
  }

  private void assertSent(String part) {
    assertThat(String.valueOf(browser.run("return window.sent"))).contains(part);
  }

  private void submit(String button, String... labelsAndTexts) {
    browser.click(button);
    for (int i = 0; i < labelsAndTexts.length; i += 2) {
      browser.fill(labelsAndTexts[i], labelsAndTexts[i + 1]);
    }
    expectRefusal();
  }

  /** Only a daemon's refusal has a code. */
  void expectRefusal() {
    browser.click("Preview");
    browser.awaitText("dialog .refusal", "[");
    assertThat(browser.texts("dialog .refusal").getFirst())
        .doesNotContain("malformed-request", "internal-error", " --");
    browser.press(Keys.ESCAPE);
    browser.await("the dialog is closed", "!document.querySelector('dialog')");
  }
}
