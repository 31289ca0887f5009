package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.StartForecast;
import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.NodeLacks;
import ha.api.NodeLacks.Lack;
import ha.core.call.ApiEffect;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.CannotRun;
import ha.model.snapshot.NodeState;
import ha.model.snapshot.Snapshot;
import ha.model.vm.StartObstacle;
import ha.policy.Scheduler;
import ha.policy.whatif.LookAhead;
import ha.policy.whatif.WhatIf;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of a running VM whose definition is a parameter. */
final class InlineVmEditsTest extends HandlerScene {
  private static final String LIBVIRT = InlineVmSamples.yaml("libvirt");

  private static Snapshot running(String yaml) {
    Definitions definitions = InlineVmSamples.read(yaml);
    return new LookAhead(definitions, AT, _ -> new TreeMap<>()).settled(WhatIf.allUp(definitions));
  }

  private static List<String> operations(Snapshot snapshot, String yaml) {
    return Scheduler.decide(InlineVmSamples.read(yaml), snapshot, AT).actions().stream()
        .flatMap(a ->
            a instanceof PlannedAction.Operation op
                ? Stream.of(op.operation())
                : Stream.<String>empty())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          libvirt | </uuid> | </uuid> <!-- a --><description>b</description><metadata/> | false
          libvirt | dev='vda' bus='virtio'/> | bus='virtio'  dev='vda'></target> | false
          libvirt | with: \\{ | with: {hang-timeout: 1min, name: web, | false
          libvirt | definition: ".*" | config: /etc/web.xml | true
          libvirt | 4096 | 4097 | true
          libvirt | (<disk>.*?</disk>)(<disk>.*?</disk>) | $2$1 | true
          xen | (name = 'web'); memory = 4096 | memory='4096' ;; $1 | false
          xen | br0'] | br0', ] # memory = 1 | false
          xen | ,xvda,w | , xvda, w | false
          xen | with: \\{ | with: {migration-hosts: bob=b, | false
          xen | br0'] | br0']; vif += [''] | true
          xen | a.iso | a.iso#2 | true
          """)
  void onlyVisibleChangesRestart(
      String agent, String pattern, String replacement, boolean restarts) {
    String yaml = InlineVmSamples.yaml(agent);
    List<String> planned = operations(running(yaml), yaml.replaceFirst(pattern, replacement));
    assertThat(planned).contains("monitor");
    assertThat(planned.contains("stop")).isEqualTo(restarts);
  }

  @Test
  void aConversionRestartsNothing() {
    String volume = "  data: {agent: drbd, with: {resource: data}, promotable: {notify: true}}\n";
    Definitions before = InlineVmSamples.read(LIBVIRT + "    depends-on: data\n" + volume);
    Snapshot snapshot =
        new LookAhead(before, AT, StartForecast.usual()::attributes).settled(WhatIf.allUp(before));
    String typed =
        LIBVIRT.substring(0, LIBVIRT.indexOf("  web:"))
            + volume
            + "vms: {web: {memory: 4G, volume: data, disks: {root: {size: 1G}}}}\n";
    assertThat(operations(snapshot, typed)).containsExactly("monitor");
  }

  @Test
  void aReportDoesNotMoveARunningVm() {
    Snapshot snapshot = running(LIBVIRT);
    SortedMap<NodeName, NodeState> nodes = new TreeMap<>(snapshot.nodes());
    nodes.computeIfPresent(
        ALICE,
        (_, n) ->
            new NodeState(
                ALICE,
                n.standing(),
                new TreeMap<>(Map.of(CannotRun.attribute(WEB), "no ISO")),
                n.history(),
                n.failures(),
                false));
    assertThat(operations(snapshot.withNodes(nodes), LIBVIRT)).isEmpty();
  }

  @Test
  void refusesOnlyARestartThatWouldFail() {
    activeConfig = read(LIBVIRT);
    String typo = LIBVIRT.replace("virtio", "virtoi");
    StartObstacle rejected = StartObstacle.rejected("no such bus");
    assertThat(isValid(typo, ALICE, rejected)).isFalse();
    assertThat(isValid(typo, ALICE, StartObstacle.unchecked("timeout"))).isFalse();
    assertThat(isValid(typo, BOB, rejected)).isTrue();
    assertThat(isValid(LIBVIRT.replace("<name>", " <name>"), ALICE, rejected)).isTrue();
  }

  private boolean isValid(String yaml, NodeName node, StartObstacle obstacle) {
    ApplyRequest request = new ApplyRequest("new.yaml", yaml, true, Optional.empty(), "");
    var asking =
        (ApiEffect.AskNodes) call(Endpoints.APPLY, "", Json.text(request), leading()).getFirst();
    NodeLacks answer =
        Json.read(Json.text(new NodeLacks(node, List.of(Lack.of(WEB, obstacle)))), NodeLacks.class);
    return ((ApplyAnswer) asking.what().answer().apply(List.of(answer))).valid();
  }
}
