package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.AttributeSink;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.command.Command;
import ha.agents.command.MonoClock;
import ha.agents.drbd.DrbdAgent;
import ha.agents.drbd.ManagedDrbdFile;
import ha.jobs.TestLeader;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Score;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.definition.MigrationVolumes;
import ha.model.ledger.OutdatedCause;
import ha.model.snapshot.Standing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Runs the real agent on an emulated host, and passes what it finds to the leader. */
record HostedDrbdAgent(TestLeader leader, EmulatedHost host, Path directory) {
  AgentResult run(ResourceId volume, Operation operation, boolean forMigration)
      throws InterruptedException {
    NodeName node = host.name;
    SortedMap<NodeName, Standing> members =
        new TreeMap<>(Map.of(ALICE, Standing.MEMBER, BOB, Standing.MEMBER));
    members.replaceAll(
        (name, standing) -> leader.members.contains(name) ? standing : Standing.FENCED);
    ClusterView cluster =
        new ClusterView() {
          @Override
          public Facts facts() {
            return new Facts(
                members, new TreeMap<>(), new TreeMap<>(Map.of(volume, members.keySet())));
          }

          /** After a power loss, the agent attaches the disk only if the cluster accepts a mark. */
          @Override
          public Optional<String> markOutdated(
              String device, NodeName replica, OutdatedCause cause) {
            return Optional.empty();
          }
        };
    DrbdAgent agent = new DrbdAgent(AgentSettings.nowhere().with(cluster), systemFiles(volume));
    SortedMap<String, String> environment =
        new TreeMap<>(
            Map.of(MigrationVolumes.ENABLED, "true", "OCF_RESKEY_CRM_meta_promoted_max", "1"));
    if (forMigration) {
      environment.put(MigrationVolumes.BESIDE_SOURCE, "alice");
    }
    Duration timeout = Duration.ofMinutes(2);
    String patience = operation == Operation.PROMOTE && !forMigration ? "1s" : "1min";
    AgentCall call =
        new AgentCall(
            volume,
            AgentRef.builtIn("drbd"),
            operation,
            Duration.ofSeconds(operation == Operation.MONITOR ? 10 : 0),
            new TreeMap<>(Map.of("resource", volume.value(), "connect-timeout", patience)),
            environment,
            timeout,
            MonoClock.SYSTEM.now().plus(timeout),
            new Term(1),
            node,
            Optional.empty(),
            Optional.empty(),
            attributes(leader, node),
            (Command command, MonoTime _) -> host.run(command, timeout),
            MonoClock.SYSTEM);
    return switch (operation) {
      case START -> agent.start(call);
      case STOP -> agent.stop(call);
      case PROMOTE -> agent.promote(call);
      case DEMOTE -> agent.demote(call);
      case Operation _ -> agent.monitor(call);
    };
  }

  /** Copies the files that the agent reads directly. They matter only with several disks. */
  private Path systemFiles(ResourceId volume) {
    boolean several =
        leader.record.volume(volume).filter(known -> !known.extraDisks().isEmpty()).isPresent();
    Path root = directory.resolve(host.name.value());
    try {
      Files.createDirectories(root.resolve("sys/module/drbd"));
      for (String path : List.of("/proc/drbd", ManagedDrbdFile.path(volume.value()))) {
        Path copy = root.resolve(path.substring(1));
        Files.createDirectories(copy.getParent());
        Files.writeString(copy, several ? host.read(path).orElse("") : "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return root;
  }

  static AttributeSink attributes(TestLeader leader, NodeName node) {
    return new AttributeSink() {
      @Override
      public void set(String name, Optional<String> value) {
        leader.agentReports(node, name, value);
      }

      @Override
      public void promotionScore(ResourceId resource, Optional<Score> score) {}
    };
  }
}
