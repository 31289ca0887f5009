package ha.daemon.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentsCatalog;
import ha.core.api.InlineVmSamples;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.plan.PlannedAction;
import ha.model.plan.PlannedAction.Operation;
import ha.policy.Scheduler;
import ha.policy.whatif.WhatIf;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the default timeouts of operations. */
class ConfigLoaderTest {
  private static final NodeName ALICE = new NodeName("alice");

  /** A plus sign marks a timeout that the executing node may extend. */
  private static Map<String, String> timeouts(String ofMachine, String defaults) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}}
        resources:
          vm: {agent: xen, with: {config: /srv/vm.cfg}%s}
          unit: {agent: 'systemd:nginx'}
          script: {agent: 'ocf:heartbeat:Dummy'}
        defaults: {%s}
        """
            .formatted(ofMachine, defaults);
    Definitions definitions = ConfigLoader.recorded(yaml).orElseThrow();
    Map<String, String> found = new TreeMap<>();
    for (PlannedAction action :
        Scheduler.decide(definitions, WhatIf.allUp(definitions), Instant.EPOCH).actions()) {
      if (action instanceof Operation o
          && o.node().equals(ALICE)
          && o.operation().equals("start")) {
        found.put(o.resource().value(), Durations.text(o.timeout()) + (o.timeOpen() ? "+" : ""));
      }
    }
    return found;
  }

  @Test
  void agentsSayWhatTheyNeed() {
    assertThat(timeouts("", ""))
        .containsEntry("vm", "1min")
        .containsEntry("unit", "100s")
        .containsEntry("script", "20s+");
  }

  @Test
  void configuredTimeoutTakesPrecedence() {
    assertThat(timeouts(", operations: {start: {timeout: 5min}}", "")).containsEntry("vm", "5min");
    assertThat(timeouts("", "operations: {timeout: 30s}")).containsEntry("unit", "30s");
  }

  @Test
  void refusesInvalidDefinitionsButLoadsStoredOnes() {
    String libvirt = InlineVmSamples.yaml("libvirt");
    String copy =
        libvirt
            .substring(libvirt.indexOf("  web:"))
            .replace("web", "copy")
            .replace("0b5f6c1e-", "0B5F6C1E");
    AgentsCatalog agents = new AgentsCatalog();
    assertThat(ConfigLoader.read("f", libvirt, agents).definitions()).isPresent();
    for (String yaml :
        List.of(
            libvirt + copy,
            libvirt.replace("</domain>", ""),
            libvirt.replace("uuid", "title"),
            InlineVmSamples.yaml("xen").replace("br0']", "br0'"))) {
      assertThat(ConfigLoader.read("f", yaml, agents).definitions()).as(yaml).isEmpty();
      assertThat(ConfigLoader.recorded(yaml)).isPresent();
    }
  }
}
