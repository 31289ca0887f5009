package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.command.MonoClock;
import ha.api.NodeLacks.Lack;
import ha.api.NodeNeeds;
import ha.api.NodeNeeds.Need;
import ha.core.controller.event.CoreEvent;
import ha.host.schedule.TaskScheduler;
import ha.model.definition.Definitions;
import ha.model.plan.PlannedAction.Operation;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.policy.whatif.WhatIf;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A node reports the resources that it cannot run. */
class PrerequisitesTest {
  private static final String REPORT = "#cannot-run/app: no /bin/app";
  private static final String WITHDRAWN = "#cannot-run/app: -";

  private final Set<String> installed = new TreeSet<>();
  private final List<String> events = new ArrayList<>();
  private final Prerequisites prerequisites =
      new Prerequisites(
          this::validate,
          new VmChecks(new SpareHost(), Path.of("/run"), _ -> Optional.empty(), this::sent),
          Runnable::run,
          this::sent,
          new TaskScheduler(MonoClock.SYSTEM, Runnable::run));

  private AgentResult validate(Need need) {
    String program = need.parameters().getOrDefault("command", "");
    return installed.contains(program)
        ? AgentResult.OK
        : new AgentResult.Failed(AgentResult.Kind.NOT_INSTALLED, "no " + program);
  }

  private void sent(CoreEvent event) {
    CoreEvent.AttributeSet set = (CoreEvent.AttributeSet) event;
    events.add(set.attribute() + ": " + set.value().orElse("-"));
  }

  private static Definitions running(String program) {
    String yaml =
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [127.0.0.1]}}
        resources:
          app: {agent: process, with: {command: %s}}
          files: {agent: filesystem, with: {device: /dev/drbd0, directory: /srv}}
        """
            .formatted(program);
    return YamlReader.definitionsIn("test", yaml).orElseThrow();
  }

  private Operation probe(String program) {
    Definitions definitions = running(program);
    prerequisites.use(definitions);
    Operation probe =
        Scheduler.decide(definitions, WhatIf.allUp(definitions), Instant.EPOCH).actions().stream()
            .filter(Operation.class::isInstance)
            .map(Operation.class::cast)
            .filter(o -> o.key().probes() && o.base().value().equals("app"))
            .findFirst()
            .orElseThrow();
    prerequisites.ended(probe, AgentResult.NOT_RUNNING, () -> events.add("probed"));
    return probe;
  }

  @Test
  void reportComesBeforeTheProbeResultAndEndsWithTheRepair() {
    probe("/bin/app");
    prerequisites.recheck();
    assertThat(events).containsExactly(REPORT, "probed");

    installed.add("/bin/app");
    prerequisites.recheck();
    assertThat(events).containsExactly(REPORT, "probed", WITHDRAWN);
  }

  @Test
  void programOnAClusterFileSystemIsNotReported() {
    probe("/srv/app");

    assertThat(events).containsExactly("probed");
  }

  @Test
  void changedParametersAreValidatedAgain() {
    probe("/bin/app");
    prerequisites.use(running("/bin/other"));

    assertThat(events)
        .containsExactly(REPORT, "probed", WITHDRAWN, "#cannot-run/app: no /bin/other");
  }

  @Test
  void previewCountsOnlyForTheActiveParameters() {
    installed.add("/bin/app");
    Operation probe = probe("/bin/app");
    for (String program : List.of("/bin/planned", "/bin/app")) {
      var parameters = new TreeMap<>(Map.of("command", program));
      prerequisites.previewed(
          new NodeNeeds(
              List.of(new Need(probe.base(), probe.agent(), parameters, new TreeMap<>()))),
          List.of(new Lack(probe.base(), true, "no " + program)));
    }

    assertThat(events).containsExactly("probed", REPORT);
  }
}
