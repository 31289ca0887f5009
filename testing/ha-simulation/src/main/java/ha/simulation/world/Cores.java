package ha.simulation.world;

import ha.core.NodeCore;
import ha.core.TakeoverVolumes;
import ha.core.api.ApiHandler;
import ha.core.api.config.ApplyHandler;
import ha.membership.agreement.AgreementConfig;
import ha.membership.agreement.Build;
import ha.membership.ledger.Electorate;
import ha.membership.ledger.LedgerStore;
import ha.membership.ledger.LogEntry;
import ha.membership.ledger.PersistentState;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.Revision;
import ha.simulation.cluster.Blueprint;
import java.util.Optional;
import java.util.TreeMap;

/** Creates a {@link NodeCore} as the daemon does at startup. */
final class Cores {
  private Cores() {}

  static NodeCore make(World world, Machine machine, LedgerStore store, Incarnation incarnation) {
    Blueprint.Library library = world.library();
    Optional<String> recorded = recorded(store.durable());
    String yaml = recorded.orElse(world.blueprint().yaml());
    Definitions definitions = definitions(world, store);
    AgreementConfig config =
        new AgreementConfig(
            machine.name(),
            Build.of("simulated").limitedTo(world.format()),
            definitions.cluster(),
            electorate(world, machine, definitions),
            text -> library.definitions(text).map(d -> electorate(world, machine, d)),
            text -> library.definitions(text).map(d -> d.cluster().lease()),
            world.unsafe());
    NodeCore core =
        new NodeCore(
            config,
            incarnation,
            store.durable(),
            world.decider(),
            library::definitions,
            new ApiHandler(world.decider(), new ApplyHandler((label, text) -> library.read(text))),
            new NodeCore.Seed(recorded.isPresent() ? "" : yaml, "root@" + machine),
            machine.mono(),
            machine.wall());
    if (world.has(Weakness.TAKEOVER_NEVER_EXPIRES)) {
      var sound = new TakeoverVolumes(machine.name(), core.controller(), library::definitions);
      core.agreement().setTakeoverVolumes(new EndlessTakeover(sound));
    }
    return core;
  }

  /** The configuration with which a daemon starts. */
  static Definitions definitions(World world, LedgerStore store) {
    String yaml = recorded(store.durable()).orElse(world.blueprint().yaml());
    return world.library().definitions(yaml).orElseThrow();
  }

  private static Electorate electorate(World world, Machine machine, Definitions definitions) {
    TreeMap<NodeName, Electorate.Voter> nodes = new TreeMap<>(Electorate.of(definitions).nodes());
    if (world.has(Weakness.COUNTS_ONLY_ITSELF)) {
      nodes.replaceAll(
          (node, voter) -> node.equals(machine.name()) ? voter : new Electorate.Voter(0, 0));
    }
    return new Electorate(nodes);
  }

  private static Optional<String> recorded(PersistentState stored) {
    for (LogEntry entry : stored.entries().reversed()) {
      if (entry.entry() instanceof LedgerEntry.DefinitionsApplied applied) {
        return Optional.of(applied.yaml());
      }
    }
    String state = stored.snapshot().state();
    return state.isEmpty()
        ? Optional.empty()
        : Json.read(state, ClusterRecord.class).revision().map(Revision::yaml);
  }
}
