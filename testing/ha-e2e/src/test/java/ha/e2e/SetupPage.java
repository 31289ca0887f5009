package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.vm.LibraryImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.openqa.selenium.Keys;

/** The overview of a cluster of two servers without resources, and the dialogs that it offers. */
record SetupPage(Browser browser, TestCluster cluster) {
  void check() throws IOException {
    configure("");
    browser.go("");
    browser.awaitText("h1", "Setup is not finished");
    assertThat(browser.texts(".next-steps .code"))
        .containsExactly(
            "[fencing-not-tested]",
            "[fencing-not-tested]",
            "[fence-shares-power]",
            "[alert-recipient-missing]",
            "[vm-not-backed-up]",
            "[cluster-empty]");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-next-steps");
    testAlerts();
    importOva();
  }

  private void configure(String alerts) throws IOException {
    String yaml = cluster.site().definitions("").replaceFirst("(?s)\nresources:.*", "\n") + alerts;
    Path file = Files.writeString(cluster.site().root().resolve("empty.yaml"), yaml);
    assertThat(cluster.hactl("alice", "apply", file.toString(), "--yes").exitCode()).isZero();
  }

  private void testAlerts() throws IOException {
    configure(
        "alerts: {team: {agent: /bin/true, kinds: [error, warning]}, pager: {agent:"
            + " /bin/false}}\n");
    browser.go("node/alice");
    browser.click("Test alerts");
    browser.click("Send the test alerts");
    browser.await(
        "both nodes have answered", "document.querySelectorAll('dialog li').length === 4");
    assertThat(browser.texts("dialog li:has(.ok)")).hasSize(2).allMatch(t -> t.startsWith("team"));
    assertThat(browser.texts("dialog li:has(.bad)"))
        .hasSize(2)
        .allMatch(t -> t.startsWith("pager"));
    assertThat(browser.texts("dialog").getFirst()).doesNotContain("delivered");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-alert-test");
    browser.press(Keys.ESCAPE);
    browser.go("");
    browser.await(
        "the step is done",
        "!document.querySelector('.next-steps').textContent.includes('alert-')");
  }

  /** The servers have no LVM, so the daemon refuses the VM after it has planned the request. */
  private void importOva() throws IOException {
    Path export = Files.createDirectory(cluster.site().root().resolve("export"));
    Files.copy(
        Path.of("../../ha-vm/src/test/resources/ova/vmware.ovf"), export.resolve("shop.ovf"));
    Files.write(export.resolve("disk1.vmdk"), new byte[700]);
    Files.write(export.resolve("shop.nvram"), new byte[1]);
    Path ova = export.resolveSibling("shop.ova");
    Tool.mustRun("", "tar", "-cf", ova.toString(), "-C", export.toString(), ".");
    browser.run(TypedVmPage.FACTS);

    browser.click("Create a VM");
    browser.click("Import an OVA");
    browser.chooseFile("OVA file", export.resolve("shop.ovf"));
    browser.awaitText("dialog .refusal", "not an uncompressed tar archive");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-import-refused");

    browser.chooseFile("OVA file", ova);
    browser.awaitText("dialog", "'Web Shop' with 4 CPUs, 8 GiB of memory, UEFI with Secure Boot");
    assertThat(uploads()).hasSize(1);
    browser.click("Preview");
    browser.awaitText("dialog .refusal", "Choose a bridge for each");
    browser.choose("Bridge of lan (VM Network)", "br0");
    browser.choose("Bridge of lan2 (DMZ)", "br1");
    browser.fill("VLAN of lan2", "20");
    assertThat(browser.barriers()).isEmpty();
    browser.photographAtBothWidths("console-import");
    new TypedVmPage(browser).expectRefusal();
    browser.await("the request has the VLAN", "window.sent.includes('lan2.vlan\":\"20')");

    browser.awaitText(".truth", "Import of shop.ova: Ready");
    browser.checkRequests();
    browser.run("dispatchEvent(new Event('pagehide'))");
    TestCluster.await("the upload is deleted", () -> uploads().isEmpty());
  }

  /** Each daemon has its own /var/lib. */
  private List<String> uploads() {
    return cluster.nodes().stream()
        .flatMap(node -> ProcessHandle.of(node.daemonPid()).stream())
        .flatMap(launcher -> launcher.children().limit(1))
        .map(process ->
            new File("/proc/" + process.pid() + "/root" + LibraryImage.DIRECTORY, ".imports")
                .list())
        .flatMap(names -> names == null ? Stream.empty() : Stream.of(names))
        .toList();
  }
}
