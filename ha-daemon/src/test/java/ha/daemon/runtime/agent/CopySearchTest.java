package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.Following;
import ha.api.NodeNeeds.Need;
import ha.core.api.InlineVmSamples;
import ha.host.schedule.CoreSnapshot;
import ha.host.schedule.VirtualTasks;
import ha.host.view.HostView;
import ha.membership.agreement.Build;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The resources that a node probes outside any plan, and the cost of that. */
final class CopySearchTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Definitions DEFINITIONS =
      read(
          """
            web: {agent: libvirt, with: {config: /etc/had/web.xml}}
            mail: {agent: libvirt, with: {config: /etc/had/mail.xml}}
            app: {agent: dummy}
            observed: {agent: dummy, managed: false}
            everywhere: {agent: dummy, clone: {}}
          """);

  private final VirtualTasks time = new VirtualTasks();
  private final Hypervisor hypervisor = new Hypervisor();
  private final List<String> probed = new ArrayList<>();
  private final CopySearch search =
      new CopySearch(
          new CopySearch.SearchedNode(
              BOB,
              new HostView(time.tasks::now),
              hypervisor,
              CopySearchTest::need,
              probe -> probed.add(probe.resource().value())),
          time.tasks);

  static Definitions read(String resources) {
    return InlineVmSamples.read(
        """
        cluster: {name: test, fencing: false}
        nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
        resources:
        """
            + resources);
  }

  private static Optional<Need> need(ResourceId id) {
    return DEFINITIONS.primitives().stream()
        .filter(one -> one.id().equals(id))
        .map(one -> new Need(id, one.agent(), new TreeMap<>(), new TreeMap<>()))
        .findFirst();
  }

  private void allAreStopped(ClusterRecord record, int format) {
    for (Primitive one : DEFINITIONS.primitives()) {
      search.ended(CopySearch.probeOf(need(one.id()).orElseThrow(), BOB), AgentResult.NOT_RUNNING);
    }
    time.tasks.publish(
        new CoreSnapshot(
            record,
            Optional.of(DEFINITIONS),
            Term.NONE,
            format,
            true,
            true,
            false,
            false,
            false,
            List.of()));
    time.pass(Duration.ofSeconds(1));
    probed.clear();
    hypervisor.queries = 0;
  }

  @Test
  void anIdleMinuteCostsOneListAndOneProbeOfEachExclusiveService() {
    allAreStopped(ClusterRecord.EMPTY, Build.NEWEST);
    time.pass(MINUTE);
    assertThat(probed).containsExactly("app");
    assertThat(hypervisor.queries).isOne();
  }

  @Test
  void aDomainIsFoundAtItsStartAndAlsoWithoutAnEvent() {
    allAreStopped(ClusterRecord.EMPTY, Build.NEWEST);
    hypervisor.domains = "mail\nforeign\n";
    hypervisor.events.forEach(one -> one.accept("event 'lifecycle' for domain 'mail': Started"));
    time.pass(Duration.ofSeconds(1));
    assertThat(probed).containsExactly("mail");

    hypervisor.domains = "web\n";
    time.pass(MINUTE);
    assertThat(probed).containsExactlyInAnyOrder("mail", "web", "app");
    search.close();
    assertThat(hypervisor.events).isEmpty();
  }

  @Test
  void anIncomingMigrationIsNotProbed() {
    allAreStopped(ClusterRecord.EMPTY, Build.NEWEST);
    search.mayRun(new ResourceId("web"));
    hypervisor.domains = "web\n";
    time.pass(MINUTE);
    assertThat(probed).containsExactly("app");
  }

  @Test
  void nothingIsProbedInMaintenanceMode() {
    var maintenance = new OperatorOverride.NodeMaintenance(BOB, Optional.empty());
    allAreStopped(
        ClusterRecord.EMPTY.apply(
            new Position(Term.NONE, 1),
            new LedgerEntry.OverrideSet(Instant.EPOCH, maintenance, "anna", "")),
        Build.NEWEST);
    hypervisor.domains = "web\n";
    time.pass(MINUTE);
    assertThat(probed).isEmpty();
  }

  @Test
  void theSearchWaitsUntilEveryLeaderCanReadItsFindings() {
    allAreStopped(ClusterRecord.EMPTY, Build.OLDEST);
    time.pass(MINUTE);
    assertThat(probed).isEmpty();
    assertThat(hypervisor.queries).isZero();
  }

  private static final class Hypervisor implements Commands {
    final List<Consumer<String>> events = new ArrayList<>();
    String domains = "";
    int queries;

    @Override
    public CommandOutcome run(Command command, MonoTime deadline) {
      queries++;
      return new CommandOutcome.Exited(0, domains, Duration.ZERO);
    }

    @Override
    public Following follow(Command command, Consumer<String> lines) {
      events.add(lines);
      return () -> events.remove(lines);
    }
  }
}
