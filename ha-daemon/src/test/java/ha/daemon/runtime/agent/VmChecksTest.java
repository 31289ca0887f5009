package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.api.NodeNeeds.Need;
import ha.core.api.InlineVmSamples;
import ha.core.controller.event.CoreEvent;
import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.ledger.ToolEvidence;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.model.vm.HostReport;
import ha.model.vm.StartObstacle;
import ha.policy.Scheduler;
import ha.policy.whatif.WhatIf;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The regular check of the VMs that could fail over to a node. */
final class VmChecksTest {
  private static final String REPORT = "#cannot-run/web";
  private static final String EVIDENCE = ToolEvidence.VM_START.attribute();
  private static final String YAML = InlineVmSamples.yaml("libvirt");

  private final VirtualTasks daemon = new VirtualTasks();
  private final SpareHost host = new SpareHost();
  private final Map<String, String> attributes = new HashMap<>();
  private final VmChecks checks =
      new VmChecks(host, Path.of("/run"), _ -> Optional.of(InlineVmSamples.XML), this::sent);
  private final Prerequisites prerequisites =
      new Prerequisites(_ -> AgentResult.OK, checks, Runnable::run, this::sent, daemon.scheduler);

  private void sent(CoreEvent event) {
    CoreEvent.AttributeSet set = (CoreEvent.AttributeSet) event;
    set.value()
        .ifPresentOrElse(
            value -> attributes.put(set.attribute(), value),
            () -> attributes.remove(set.attribute()));
  }

  private void probe(String yaml, AgentResult result) {
    Definitions definitions = InlineVmSamples.read(yaml);
    prerequisites.use(definitions);
    for (PlannedAction action :
        Scheduler.decide(definitions, WhatIf.allUp(definitions), Instant.EPOCH).actions()) {
      if (action instanceof PlannedAction.Operation op && op.key().probes()) {
        prerequisites.ended(op, result, () -> {});
      }
    }
  }

  @Test
  void countsTheCacheOfZfsAsFreeMemory() {
    host.files.put(
        "/proc/spl/kstat/zfs/arcstats",
        """
        13 1 0x01 123 33456 4103245519 9911273301
        name                            type data
        c_min                           4    536870912
        size                            4    4831838208
        l2_size                         4    99999999999
        """);
    probe(YAML, AgentResult.NOT_RUNNING);
    assertThat(attributes).containsEntry(HostReport.MEMORY, "12288");
  }

  @ParameterizedTest
  @ValueSource(strings = {"libvirt", "xen"})
  void reportsWhatDisappearsLater(String agent) {
    probe(InlineVmSamples.yaml(agent), AgentResult.NOT_RUNNING);
    assertThat(attributes).doesNotContainKey(REPORT).containsEntry(HostReport.MEMORY, "8192");
    host.files.remove("/iso/a.iso");
    prerequisites.recheck();
    assertThat(attributes).containsEntry(REPORT, "the disk /iso/a.iso does not exist");
    host.files.put("/iso/a.iso", "");
    host.files.remove("/sys/class/net/br0");
    prerequisites.recheck();
    assertThat(attributes).containsEntry(REPORT, "the bridge br0 does not exist");
    host.files.put("/sys/class/net/br0", "");
    prerequisites.recheck();
    assertThat(attributes).doesNotContainKey(REPORT);
    assertThat(host.dryRuns).isOne();
    assertThat(host.list("/run")).isEmpty();
  }

  @Test
  void reportsAPassedThroughDeviceWhileTheVmNeedsIt() {
    String attribute = HostReport.hostDevice(new ResourceId("web"));
    String dongle =
        YAML.replace(
            "</devices>",
            "<hostdev mode='subsystem' type='usb'><source><vendor id='0x1234'/><product"
                + " id='0x0001'/></source></hostdev></devices>");
    probe(dongle, AgentResult.NOT_RUNNING);
    assertThat(attributes).containsKey(attribute).doesNotContainKey(REPORT);

    prerequisites.use(
        InlineVmSamples.read(dongle.replace("<source>", "<source startupPolicy='optional'>")));
    prerequisites.recheck();
    assertThat(attributes).doesNotContainKey(attribute);

    probe(InlineVmSamples.yaml("xen").replace("vif =", "pci = ['01:00.0']; vif ="), AgentResult.OK);
    assertThat(attributes).containsKey(attribute);
  }

  @Test
  void doesNotReportARunningVm() {
    host.files.remove("/iso/a.iso");
    probe(YAML, AgentResult.OK);
    prerequisites.recheck();
    prerequisites.use(InlineVmSamples.read(YAML.replace("<name>", " <name>")));
    assertThat(attributes).doesNotContainKey(REPORT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"filesystem, with: {device: /dev/drbd1, directory: /iso}", "'systemd:storage'"})
  void aDependencyMayProvideAFileButExcusesNoTypo(String agent) {
    host.files.remove("/iso/a.iso");
    String yaml = YAML + "    depends-on: store\n  store: {agent: " + agent + "}\n";
    probe(yaml, AgentResult.NOT_RUNNING);
    assertThat(attributes).doesNotContainKey(REPORT);
    prerequisites.use(InlineVmSamples.read(yaml.replace("virtio", "virtoi")));
    assertThat(attributes.get(REPORT)).startsWith("the hypervisor rejects").contains("virtoi");
  }

  @Test
  void findsWhatTheDryRunAccepts() {
    host.accelerator = "qemu";
    probe(
        YAML.replace(
            "type='bridge'><source bridge='br0'/>",
            "type='network'><source network='lan'/><model type='e100'/>"),
        AgentResult.NOT_RUNNING);
    assertThat(attributes.get(REPORT))
        .contains("KVM is not available", "network lan is not active", "write e1000");
  }

  @Test
  void aNodeIsUncheckedUntilItsHypervisorHasAnswered() {
    host.hung = true;
    probe(YAML, AgentResult.NOT_RUNNING);
    assertThat(attributes).containsKey(HostReport.UNCHECKED);

    host.hung = false;
    prerequisites.recheck();
    assertThat(attributes).doesNotContainKey(HostReport.UNCHECKED);
  }

  @Test
  void aHungHypervisorIsUnknown() {
    probe(YAML, AgentResult.NOT_RUNNING);
    host.hung = true;
    prerequisites.recheck();
    assertThat(attributes).doesNotContainKeys(REPORT, HostReport.MEMORY);
  }

  @Test
  void aHypervisorThatStaysHungIsReportedWithoutABan() {
    probe(YAML, AgentResult.NOT_RUNNING);
    daemon.pass(Duration.ofSeconds(1));
    host.hung = true;
    daemon.pass(Duration.ofSeconds(60));
    assertThat(attributes).containsKey(EVIDENCE).doesNotContainKey(HostReport.STALLED);
    daemon.pass(Duration.ofSeconds(60));
    assertThat(attributes).containsKey(HostReport.STALLED).doesNotContainKeys(EVIDENCE, REPORT);
    host.hung = false;
    daemon.pass(Duration.ofSeconds(30));
    assertThat(attributes).containsKey(EVIDENCE).doesNotContainKey(HostReport.STALLED);
  }

  @Test
  void aVmThatHasLeftIsCheckedBeforeTheEvidenceReturns() {
    host.files.remove("/iso/a.iso");
    probe(YAML, AgentResult.OK);
    daemon.pass(Duration.ofSeconds(1));
    assertThat(attributes).containsKey(EVIDENCE);

    Need web = need("web", "vm", "web");
    prerequisites.ended(
        new PlannedAction.Operation(
            web.resource(),
            web.resource(),
            web.agent(),
            "stop",
            new NodeName("alice"),
            Duration.ZERO,
            Duration.ofMinutes(1),
            false,
            OcfExitCode.OK,
            web.parameters(),
            new TreeMap<>(),
            web.environment(),
            Optional.empty(),
            Optional.empty(),
            0,
            false,
            Reason.of("test", "moved")),
        AgentResult.OK,
        () -> {});
    assertThat(attributes).doesNotContainKeys(EVIDENCE, REPORT);
    daemon.pass(Duration.ofSeconds(1));
    assertThat(attributes).containsKeys(EVIDENCE, REPORT);
  }

  @Test
  void findsAFileWithTheUuidOfATypedVm(@TempDir Path directory) throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("copy.xml"), InlineVmSamples.XML.replace("web", "copy"));
    VmChecks.CheckRound round = checks.round();
    assertThat(round.lacks(need("web", "vm", "web"))).isEmpty();
    assertThat(round.lacks(need("copy", "config", file.toString())))
        .singleElement()
        .matches(lack -> lack.is(StartObstacle.Cause.DUPLICATE));
  }

  private static Need need(String name, String key, String value) {
    return new Need(
        new ResourceId(name),
        AgentRef.builtIn("libvirt"),
        new TreeMap<>(Map.of(key, value)),
        new TreeMap<>());
  }
}
