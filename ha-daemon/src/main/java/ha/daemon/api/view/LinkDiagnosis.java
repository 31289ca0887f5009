package ha.daemon.api.view;

import ha.api.NodeStatus.KeyOwner;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.api.NodeStatus.OneWay;
import ha.api.NodeStatus.OtherKey;
import ha.api.StatusProblem;
import ha.membership.links.Links;
import ha.model.Durations;
import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.plan.Answer;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Place;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What this node's links tell of the others: who lives although it takes no part, and which links
 * do not do what they should. A node whose datagrams arrive is on, whatever else is known of it.
 *
 * @param links by node
 */
public record LinkDiagnosis(SortedMap<NodeName, List<LinkStatus>> links) {
  public LinkDiagnosis {
    links = FixedMap.copyOf(links);
  }

  private List<LinkStatus> of(NodeName node) {
    return links.getOrDefault(node, List.of());
  }

  /** Whether packets of the node's daemon arrive and ours reach it, so that it certainly runs. */
  public boolean isRunning(NodeName node) {
    return of(node).stream().anyMatch(link -> link.state() == LinkState.UP);
  }

  /** Why a node that lives and this one cannot talk; empty if they can, or nothing is heard. */
  public Optional<String> oneWay(NodeName node) {
    return unwelcome(node)
        .map(StatusProblem::text)
        .or(() -> direction(node).map(way -> oneWay(node.value(), way, words(port(node)))));
  }

  private Optional<OtherKey> otherKey(NodeName node) {
    return of(node).stream().flatMap(link -> link.otherKey().stream()).findFirst();
  }

  /** The node lives, and does not hear this one because of its key. */
  private Optional<StatusProblem> unwelcome(NodeName node) {
    return otherKey(node)
        .filter(key -> key.owner() == KeyOwner.THIS_NODE)
        .map(key -> problem(node, key));
  }

  private static StatusProblem problem(NodeName node, OtherKey other) {
    String somebody =
        "somebody at " + other.at() + " has the cluster's key and says that it is " + node;
    String thief = "hactl key renew, with --without for a node that others may have got at";
    return switch (other.owner()) {
      case THIS_NODE ->
          problem(
              Severity.ERROR,
              node,
              node + " knows " + other.at() + " by another key, and does not hear it",
              "",
              "on another node: hactl key accept " + other.at() + " " + other.key().orElse(""));
      case IMPOSTOR ->
          problem(Severity.ERROR, node, somebody + ", which it is not", "it is not heard", thief);
      case THAT_NODE ->
          other
              .key()
              .map(key ->
                  problem(
                      Severity.ERROR,
                      node,
                      somebody + ", but has another key of its own",
                      "it is not heard",
                      "only if "
                          + node
                          + " was set up anew, and hactl key show there says the same: hactl key"
                          + " accept "
                          + node
                          + " "
                          + key))
              .orElseGet(() ->
                  problem(
                      Severity.ERROR,
                      node,
                      somebody + ", but has no key of its own",
                      "it is not heard",
                      "if had on "
                          + node
                          + " is too old, install the version of the others; else: "
                          + thief));
    };
  }

  /** What to do about {@link #oneWay}. */
  public String wayOut(NodeName node) {
    Optional<StatusProblem> unwelcome = unwelcome(node);
    if (unwelcome.isPresent()) {
      return unwelcome.get().remedy();
    }
    boolean there = direction(node).equals(Optional.of(OneWay.ONLY_FROM_IT));
    return "let UDP port "
        + words(port(node))
        + " through "
        + (there ? "on " + node : "on this node");
  }

  /** The direction that all links have in common that carry anything. */
  private Optional<OneWay> direction(NodeName node) {
    List<LinkStatus> all = of(node);
    boolean up = all.stream().anyMatch(link -> link.state() == LinkState.UP);
    List<OneWay> ways = all.stream().flatMap(link -> link.oneWay().stream()).distinct().toList();
    return !up && ways.size() == 1 ? Optional.of(ways.getFirst()) : Optional.empty();
  }

  /** Where the node listens, or should; empty if there is no link to it. */
  public Optional<Integer> port(NodeName node) {
    return of(node).stream().flatMap(link -> link.port().stream()).findFirst();
  }

  private static String words(Optional<Integer> port) {
    return port.map(String::valueOf).orElse("of the cluster");
  }

  private static String oneWay(String node, OneWay way, String port) {
    return switch (way) {
      case ONLY_FROM_IT ->
          node + "'s datagrams arrive, ours do not reach it: is UDP port " + port + " open there?";
      case ONLY_TO_IT ->
          "ours reach "
              + node
              + ", its own datagrams do not arrive: is UDP port "
              + port
              + " open on this node?";
    };
  }

  /** What is wrong with links that carry something: by link, in words. */
  public SortedMap<String, String> troubles() {
    TreeMap<String, String> troubles = new TreeMap<>();
    links.forEach((node, all) ->
        all.forEach(link ->
            unwelcome(node)
                .map(p -> p.text() + "; " + p.remedy())
                .or(() -> trouble(node, link))
                .ifPresent(trouble -> troubles.put(name(node, link), trouble))));
    return troubles;
  }

  private static String name(NodeName node, LinkStatus link) {
    return "link " + link.number() + " to " + node + " (" + link.address() + ")";
  }

  private static Optional<String> trouble(NodeName node, LinkStatus link) {
    String port = words(link.port());
    return link.oneWay()
        .map(way -> oneWay(node.value(), way, port))
        .or(() ->
            link.longestPacket()
                .map(bytes -> "packets of more than " + bytes + " bytes get lost on the way"))
        .or(() -> link.lostPercent().map(share -> share + " % of the datagrams get lost"));
  }

  /** The same answer, where it advises to declare a node off that lives with what helps instead. */
  public Answer withoutLivingOff(Answer answer) {
    List<Place> places =
        answer.places().stream()
            .map(p -> new Place(p.name(), p.verdict(), withoutLivingOff(p.causes())))
            .toList();
    return new Answer(
        answer.subject(),
        answer.mood(),
        answer.headline(),
        withoutLivingOff(answer.causes()),
        places);
  }

  private List<Cause> withoutLivingOff(List<Cause> causes) {
    return causes.stream()
        .map(c ->
            new Cause(c.text(), c.position(), c.remedies().stream().map(this::orWayOut).toList()))
        .toList();
  }

  private Remedy orWayOut(Remedy remedy) {
    return links.keySet().stream()
        .filter(node ->
            remedy.text().contains("hactl fence confirm " + node + " ")
                || remedy.text().contains("if " + node + " is off"))
        .filter(node -> oneWay(node).isPresent())
        .findFirst()
        .map(node -> Remedy.act(wayOut(node) + ": " + oneWay(node).orElse("")))
        .orElse(remedy);
  }

  public List<StatusProblem> problems() {
    List<StatusProblem> found = new ArrayList<>();
    links.values().stream()
        .flatMap(List::stream)
        .flatMap(link -> link.duplicate().stream())
        .distinct()
        .forEach(node -> found.add(duplicate(node)));
    links.forEach((node, all) -> {
      Optional<OtherKey> key = otherKey(node);
      if (key.isPresent()) {
        found.add(problem(node, key.get()));
      } else if (direction(node).isPresent()) {
        found.add(problem(Severity.ERROR, node, oneWay(node).orElse(""), "", wayOut(node)));
      } else {
        boolean reached = all.stream().anyMatch(link -> link.state() == LinkState.UP);
        all.stream().flatMap(link -> problem(node, link, reached)).forEach(found::add);
      }
    });
    return found;
  }

  private static StatusProblem duplicate(NodeName node) {
    return problem(
        Severity.ERROR,
        node,
        "duplicate node: a second host uses the name, keys and addresses of " + node,
        "the second daemon is refused; this message stays for "
            + Durations.text(Links.DUPLICATE_REPORTED_FOR)
            + " after its last packet",
        "power off the clone of " + node + ", or disconnect it from the cluster's networks");
  }

  private static Stream<StatusProblem> problem(NodeName node, LinkStatus link, boolean reached) {
    String others = "the other links carry on";
    Optional<String> trouble = trouble(node, link);
    if (link.state() == LinkState.DOWN) {
      return reached || trouble.isPresent()
          ? Stream.of(
              problem(
                  Severity.WARNING,
                  node,
                  name(node, link) + " is down" + trouble.map(t -> ": " + t).orElse(""),
                  others,
                  trouble.isPresent()
                      ? "look at firewalls, routes and the address"
                      : "look at cable, port and address"))
          : Stream.empty();
    }
    boolean narrow = link.longestPacket().isPresent();
    return trouble.stream()
        .map(text ->
            problem(
                Severity.WARNING,
                node,
                name(node, link) + ": " + text,
                narrow ? "goes on with smaller ones" : "what gets lost is sent again",
                narrow
                    ? "set the same MTU at both ends and on all between, tunnels included"
                    : "look at cable, port and load"));
  }

  private static StatusProblem problem(
      Severity severity, NodeName node, String text, String next, String remedy) {
    return new StatusProblem(
        severity,
        Optional.empty(),
        Optional.of(node),
        text,
        Optional.empty(),
        next,
        Optional.empty(),
        remedy);
  }
}
