package ha.core.controller;

import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerEvent.FenceProgress;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.InterruptedOperation;
import ha.core.controller.state.OrphanedResource;
import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Term;
import ha.model.definition.AgentRef;
import ha.model.job.Job;
import ha.model.json.Json;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Removal;
import ha.model.outage.Elapsed;
import ha.model.outage.Outage;
import ha.model.outage.OutageLog;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.vm.VmOperation.JobLock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Drives controllers with one command per line, and returns their actions.
 *
 * <p>The configuration comes first: {@code resource web: {agent: dummy}}, {@code constraint order:
 * [db, web]}, {@code cluster fencing: false}. {@code nodes alice bob} creates the cluster. Later
 * commands include {@code lead alice bob} (a term of both, led by alice), {@code alone alice} (she
 * is in no term and may not act), {@code leave alice}, {@code run 2s} and {@code show}. The other
 * commands are documented at their methods.
 */
final class Scenario {
  private final List<String> resources = new ArrayList<>();
  private final List<String> constraints = new ArrayList<>();
  private String settings = "";
  private List<NodeName> names = List.of();
  private ConnectedControllers cluster = new ConnectedControllers("", List.of());
  private long began;

  /** Executes one line. Every line of the output ends with a line break. */
  String command(String line) {
    cluster.story.clear();
    began = cluster.nanos();
    carryOut(line);
    cluster.settle();
    return cluster.story.stream().map(this::shown).collect(Collectors.joining());
  }

  private void carryOut(String line) {
    String[] words = line.split("\\s+");
    String rest = line.substring(words[0].length()).strip();
    switch (words[0]) {
      case "resource" -> redefine(resources, "  " + rest);
      case "constraint" -> constraints.add("  - " + rest);
      case "cluster" -> settings = ", " + rest;
      case "nodes" -> nodes(names(words, 1));
      case "apply" -> commit(new LedgerEntry.DefinitionsApplied(wall(), yaml(), "root", ""));

      case "dies" -> dies(new ResourceId(words[1]), new NodeName(words[3]));
      case "missed" -> missed(new ResourceId(words[1]), new NodeName(words[3]));
      case "lost" -> lost(new NodeName(words[1]));
      case "job" -> job(Long.parseLong(words[1]), words[2], new ResourceId(words[3]));
      case "problems" -> problems();
      case "rename" -> rename(words[1], words[2]);
      case "remove" -> remove(Arrays.asList(words).subList(1, words.length));
      case "swap" -> swap(words[1], words[2]);
      case "restart" -> restart(words);
      case "reboot" -> reboot(new NodeName(words[1]));
      case "holding" -> names.forEach(n -> say(n + ": " + cluster.node(n).activity()));
      case "lead" -> lead(names(words, 1));
      case "alone" -> step(words[1], new AgreementEffect.Suspended("the others are not heard"));
      case "promised" -> cluster.pledged = rest.equals("yes");
      case "disowned" -> disowned(words[1]);
      case "reborn" ->
          step(
              words[1],
              new AgreementEffect.NewIncarnation(
                  cluster.incarnation(new NodeName(words[1])), "lost"));
      case "leave" -> leave(words[1]);
      case "run" -> cluster.pass(time(rest));
      case "clock" -> cluster.setClock(time(rest)); // clock -1h
      case "order" -> order(words);
      case "lift" -> commit(new LedgerEntry.OverrideLifted(wall(), rest, "root", ""));
      case "cleanup" -> cleanup(new ResourceId(words[1]));
      case "exits" -> exits(words);
      case "timeout" ->
          cluster.exits.put(rest, ConnectedControllers.TIMES_OUT); // timeout stop web on bob
      case "mended" -> cluster.exits.clear();
      case "during" -> during(rest.split(": ", 2));
      case "ahead" -> cluster.ahead.put(new NodeName(words[1]), time(words[2]));
      case "runs" -> cluster.on(new NodeName(words[2])).add(new ResourceId(words[1]));
      case "ends" -> cluster.on(new NodeName(words[2])).remove(new ResourceId(words[1]));
      case "says" -> says(words[1], words[2].split("=", 2));
      case "former" -> former(names(words, 1));
      case "added" -> // to a cluster that runs without it
          commit(new LedgerEntry.NodeLeft(wall(), new NodeName(words[1]), Incarnation.UNKNOWN));
      case "left", "off" -> gone(new NodeName(words[1]), words[0].equals("off"));
      case "fencing" -> fenceEnded(words[1], new FenceProgress.Failed("pdu", "no answer"));
      case "withdrawn" -> fenceEnded(words[1], new FenceProgress.Withdrawn("nothing was sent"));
      case "show" -> show();
      case "outages" -> outages();
      default -> throw new IllegalArgumentException("unknown command: " + line);
    }
  }

  /** Replaces an existing resource. {@code apply} activates the change. */
  private static void redefine(List<String> lines, String line) {
    String name = line.substring(0, line.indexOf(':') + 1);
    lines.removeIf(l -> l.startsWith(name));
    lines.add(line);
  }

  private void nodes(List<NodeName> all) {
    names = all;
    cluster = new ConnectedControllers(yaml(), all);
  }

  private String yaml() {
    String ordered =
        constraints.isEmpty() ? "" : "constraints:\n" + String.join("\n", constraints) + "\n";
    return Samples.yaml(names, "resources:\n" + String.join("\n", resources) + "\n" + ordered)
        .replace("{name: test}", "{name: test" + settings + "}");
  }

  /** {@code swap web www}: the two have exchanged their services, as the API records it. */
  private void swap(String one, String two) {
    List<ResourceId> first = List.of(new ResourceId(one));
    List<ResourceId> second = List.of(new ResourceId(two));
    List<Removal> removals = List.of(new Removal(first, second), new Removal(second, first));
    commit(new LedgerEntry.DefinitionsApplied(wall(), yaml(), "root", "", removals));
  }

  /** {@code remove web disk}: applies the configuration without these, and without constraints. */
  private void remove(List<String> removed) {
    removed.forEach(name -> resources.removeIf(line -> line.startsWith("  " + name + ":")));
    constraints.clear();
    carryOut("apply");
  }

  /** {@code rename web www}: applies that change as the API does. */
  private void rename(String from, String to) {
    resources.replaceAll(line -> line.replace("  " + from + ":", "  " + to + ":"));
    Removal removal = new Removal(List.of(new ResourceId(from)), List.of(new ResourceId(to)));
    commit(new LedgerEntry.DefinitionsApplied(wall(), yaml(), "root", "", List.of(removal)));
  }

  /**
   * {@code restart bob}: a new daemon there. With {@code during start web}, the old one died in
   * that operation.
   */
  private void restart(String[] words) {
    NodeName node = new NodeName(words[1]);
    AgentRef agent = AgentRef.builtIn("dummy");
    List<InterruptedOperation> interrupted =
        words.length > 2
            ? List.of(new InterruptedOperation(new ResourceId(words[4]), agent, words[3]))
            : List.of();
    Map<ResourceId, AgentRef> agents = new HashMap<>();
    cluster.node(node).report().history().forEach(op -> agents.put(op.resource(), op.agent()));
    cluster.restart(node);
    step(
        words[1],
        new CoreEvent.Inherited(
            interrupted,
            cluster.on(node).stream()
                .map(id -> new OrphanedResource(id, agents.getOrDefault(id, agent)))
                .toList()));
  }

  /** {@code reboot bob}: a new daemon, and nothing runs there. */
  private void reboot(NodeName node) {
    cluster.on(node).clear();
    cluster.promoted.removeIf(copy -> copy.endsWith("@" + node));
    cluster.restart(node);
  }

  /** {@code dies web on alice}: its monitor reports that, if the resource runs there. */
  private void dies(ResourceId resource, NodeName node) {
    if (!cluster.on(node).remove(resource)) {
      say(resource + " does not run on " + node);
      return;
    }
    missed(resource, node);
  }

  /** {@code missed web on bob}: a recurring monitor reports that it does not run there. */
  private void missed(ResourceId resource, NodeName node) {
    OperationRecord monitor =
        Stream.concat(Stream.of(node), names.stream())
            .flatMap(name -> cluster.node(name).report().history().stream())
            .filter(op -> op.resource().equals(resource) && op.key().recurs())
            .findFirst()
            .orElseThrow();
    OperationRecord.Answer gone =
        new OperationRecord.Answer(
            OperationRecord.Status.DONE, OcfExitCode.NOT_RUNNING, OcfExitCode.OK, "it has died");
    cluster.step(node, new CoreEvent.OperationEnded(Optional.empty(), monitor.answered(gone)));
  }

  /** {@code job 1 running web}, {@code job 1 done web}: a job that locks the VM. */
  private void job(long id, String state, ResourceId vm) {
    String job =
        """
        {"id": %d, "plan": {"kind": "GROW", "pointOfNoReturn": 0}, "author": "root", "state": "%s",
         "started": "%s", "changed": "%s", "position": 0, "result": {}}
        """
            .formatted(id, state.toUpperCase(Locale.ROOT), wall(), wall());
    commit(new LedgerEntry.JobChanged(wall(), Json.read(job, Job.class), ""));
    commit(new LedgerEntry.VmOperationChanged(wall(), new JobLock(vm, id)));
    if (cluster.record().waitsForLock(id)) {
      say("job " + id + " waits for the lock");
    }
  }

  /** {@code problems}: those of the leader's plan. */
  private void problems() {
    cluster.problems().forEach(p -> say(p.text() + " | " + p.next() + " | " + p.remedy()));
  }

  private void lead(List<NodeName> members) {
    cluster.lead(members.getFirst(), members.subList(1, members.size()).toArray(NodeName[]::new));
  }

  /** {@code disowned alice}: the other nodes treat alice as confirmed off. */
  private void disowned(String node) {
    step(node, new AgreementEffect.Evicted("confirmed off"));
    step(node, new AgreementEffect.Suspended("this life is confirmed off"));
  }

  private void leave(String node) {
    step(node, new CoreEvent.LeaveRequested());
    cluster.settle();
  }

  /**
   * {@code order standby alice}, {@code order maintenance} (of all, or {@code alice}), {@code order
   * unmanaged web}, {@code order stopped web}, {@code order restart web}, {@code order move web
   * alice bob}, {@code order behind disk bob 7} (a replica), {@code order fence alice}. With {@code
   * for 5s} it expires. With {@code dated 2h}, its author's clock was two hours behind.
   */
  private void order(String[] words) {
    Optional<Instant> end = option(words, "for").map(wall()::plus);
    Instant at = wall().minus(option(words, "dated").orElse(Duration.ZERO));
    OperatorOverride order =
        switch (words[1]) {
          case "standby" -> new OperatorOverride.Standby(new NodeName(words[2]), end);
          case "maintenance" ->
              words.length % 2 == 0
                  ? new OperatorOverride.ClusterMaintenance(end)
                  : new OperatorOverride.NodeMaintenance(new NodeName(words[2]), end);
          case "unmanaged" -> new OperatorOverride.Unmanaged(new ResourceId(words[2]), end);
          case "stopped" ->
              new OperatorOverride.TargetRole(new ResourceId(words[2]), Role.STOPPED, end);
          case "restart" -> new OperatorOverride.Restart(new ResourceId(words[2]), end);
          case "move" ->
              new OperatorOverride.Move(
                  new ResourceId(words[2]),
                  Optional.of(new NodeName(words[3])),
                  Optional.of(new NodeName(words[4])),
                  end);
          case "behind" ->
              new OperatorOverride.ReplicaBehind(
                  new ResourceId(words[2]), new NodeName(words[3]), Long.parseLong(words[4]));
          case "fence" ->
              new OperatorOverride.FenceWanted(
                  new NodeName(words[2]), Optional.of(new Incarnation(1)), FenceMode.REBOOT, end);
          default -> throw new IllegalArgumentException(words[1]);
        };
    commit(new LedgerEntry.OverrideSet(at, order, "root", "test"));
  }

  private static Optional<Duration> option(String[] words, String name) {
    int at = Arrays.asList(words).indexOf(name);
    return at < 0 ? Optional.empty() : Optional.of(time(words[at + 1]));
  }

  /** {@code cleanup web}: clears its failures. */
  private void cleanup(ResourceId resource) {
    commit(new LedgerEntry.FailuresCleared(wall(), resource, Optional.empty(), "root", ""));
  }

  /** {@code exits 1 start web on alice}: sets the exit code, until {@code mended} resets all. */
  private void exits(String[] words) {
    String what = String.join(" ", Arrays.copyOfRange(words, 2, words.length));
    cluster.exits.put(what, Integer.parseInt(words[1]));
  }

  /** {@code during migrate_to web on alice: leave bob}: runs once, during that operation. */
  private void during(String[] what) {
    cluster.during.merge(
        what[0],
        () -> carryOut(what[1]),
        (first, second) ->
            () -> {
              first.run();
              second.run();
            });
  }

  /** {@code says alice promotion-disk=10}: an agent there sets an attribute. */
  private void says(String node, String[] attribute) {
    step(node, new CoreEvent.AttributeSet(attribute[0], Optional.of(attribute[1])));
  }

  /** {@code former alice bob}: in earlier incarnations, alice led both, and bob was fenced. */
  private void former(List<NodeName> both) {
    Incarnation incarnation = new Incarnation(0);
    TreeMap<NodeName, Incarnation> lives = new TreeMap<>();
    both.forEach(node -> lives.put(node, incarnation));
    commit(new LedgerEntry.TermBegan(wall(), new Term(1), both.getFirst(), lives));
    commit(
        new LedgerEntry.FenceConfirmed(
            wall(), both.getLast(), incarnation, "pdu", "cluster", "read back"));
  }

  /** Records the node as lost. */
  private void lost(NodeName node) {
    commit(new LedgerEntry.NodeLost(wall(), node, cluster.incarnation(node), "not heard"));
  }

  private void gone(NodeName node, boolean off) {
    Incarnation incarnation = cluster.incarnation(node);
    commit(
        off
            ? new LedgerEntry.FenceConfirmed(
                wall(), node, incarnation, "pdu", "cluster", "read back")
            : new LedgerEntry.NodeLeft(wall(), node, incarnation));
  }

  /** {@code fencing bob fails}: ends the current fence attempt of the leader bob. */
  private void fenceEnded(String leader, FenceProgress end) {
    long request = Stage.of(CoreEffect.Fence.class, cluster.effects).getLast().request();
    cluster.step(new NodeName(leader), new CoreEvent.FenceProgressed(request, end));
  }

  /** {@code show}: the placement, the resources kept by nodes that left, and the overrides. */
  private void show() {
    for (NodeName name : names) {
      var keeps = cluster.record().node(name).keeps();
      say(name + ": " + cluster.on(name) + (keeps.isEmpty() ? "" : ", keeps " + keeps));
    }
    cluster.record().overrides().forEach(order -> say("in force: " + order.override().key()));
    cluster.heldBack().forEach(this::say);
  }

  /** {@code outages}: the recorded placement of each service, and all outages. */
  private void outages() {
    OutageLog log = cluster.record().outages();
    log.services().forEach((name, service) -> say(name + " is recorded on " + service.nodes()));
    for (Outage outage : log.since(Instant.MIN)) {
      String state =
          outage.ongoing()
              ? "ongoing"
              : outage.resumedOn().map(node -> "resumed on " + node).orElse("ended");
      String length = Elapsed.text(outage.duration(wall()));
      say(
          "%s: %s, %s, %s: %s"
              .formatted(outage.service(), outage.cause(), length, state, outage.why()));
    }
  }

  private void say(String text) {
    cluster.story.add(new ConnectedControllers.Happening(-1, text));
  }

  private String shown(ConnectedControllers.Happening one) {
    double seconds = (one.nanos() - began) / 1e9;
    return (one.nanos() < 0 ? "" : "%-8s".formatted("%.1fs".formatted(seconds)))
        + one.text()
        + "\n";
  }

  private void step(String node, AgreementEffect.Notification news) {
    step(node, new ControllerEvent.Agreed(news));
  }

  private void step(String node, ControllerEvent event) {
    cluster.step(new NodeName(node), event);
  }

  private void commit(LedgerEntry entry) {
    cluster.commit(entry);
  }

  private Instant wall() {
    return cluster.wall();
  }

  private static List<NodeName> names(String[] words, int from) {
    return Arrays.stream(words).skip(from).map(NodeName::new).toList();
  }

  private static Duration time(String text) {
    return text.endsWith("ms")
        ? Duration.ofMillis(Long.parseLong(text.replace("ms", "")))
        : Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }
}
