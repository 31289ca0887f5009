package ha.policy.vms;

import ha.model.plan.Decision;
import ha.model.plan.Plan;
import ha.model.snapshot.Standing;
import ha.policy.vms.VmSite.Guest;
import ha.policy.vms.VmSite.Link;
import ha.policy.vms.VmSite.Server;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The oracle: rates placements as ADR 15 describes, and tries all of them with all orders of their
 * migrations. It shares no code with the scheduler.
 */
final class BruteForce {
  private static final int OFF = -1;

  /** The position in a rating of the first term after those that count running VMs. */
  static final int AFTER_RUNNING = 9;

  private final VmSite site;
  private final List<Guest> guests;
  private final List<Server> servers;
  private final List<Link> links;
  private final int[] from;
  private final int[] to;
  private final int[][] ends;

  /** True if the VM gets to its server without a stop that it could have been spared. */
  private final boolean[] kept;

  private long[] best = {Long.MAX_VALUE};

  BruteForce(VmSite site) {
    this.site = site;
    guests = List.copyOf(site.guests.values());
    servers = List.copyOf(site.servers.values());
    from =
        guests.stream()
            .mapToInt(g ->
                g.on == null || site.server(g.on).standing != Standing.MEMBER ? OFF : server(g.on))
            .toArray();
    to = new int[guests.size()];
    kept = new boolean[guests.size()];
    links = transitive(site.links);
    ends =
        links.stream()
            .map(l ->
                new int[] {guests.indexOf(site.vm(l.first())), guests.indexOf(site.vm(l.second()))})
            .toArray(int[][]::new);
  }

  /** A mandatory {@code together} also binds the partners of a partner. */
  private List<Link> transitive(List<Link> written) {
    List<Link> all = new ArrayList<>(written);
    List<Set<String>> groups = new ArrayList<>();
    for (Link link : written) {
      if (link.kind().equals("together") && link.score() == 0) {
        all.remove(link);
        Set<String> group = new HashSet<>(List.of(link.first(), link.second()));
        List<Set<String>> touched =
            groups.stream().filter(g -> !Collections.disjoint(g, group)).toList();
        touched.forEach(group::addAll);
        groups.removeAll(touched);
        groups.add(group);
      }
    }
    for (Set<String> group : groups) {
      group.forEach(a ->
          group.stream()
              .filter(b -> a.compareTo(b) < 0)
              .forEach(b -> all.add(new Link("together", a, b, 0))));
    }
    return all;
  }

  private int server(String name) {
    return servers.indexOf(site.server(name));
  }

  /** The rating of the best reachable placement. Less is better. */
  long[] best() {
    tryAll(0);
    return best;
  }

  /** The rating of the plan's placement, which must be permitted and reachable. */
  long[] rate(Plan plan) {
    for (int v = 0; v < guests.size(); v++) {
      Decision d = VmSite.decision(plan, guests.get(v).name);
      to[v] = d.to().map(node -> server(node.value())).orElse(OFF);
      boolean displaced = d.reasons().stream().anyMatch(r -> r.rule().equals(Decision.DISPLACED));
      kept[v] =
          from[v] != OFF
              && to[v] != OFF
              && (d.kind() == Decision.Kind.STAY
                  || d.kind() == Decision.Kind.MIGRATE
                  || (!guests.get(v).live && !displaced));
      if (!isPermitted(v)) {
        throw new AssertionError("not permitted: " + d);
      }
    }
    if (!isLegal() || !isReachable(0, new HashSet<>())) {
      throw new AssertionError("breaks a rule or a capacity: " + site.changes(plan));
    }
    return rating();
  }

  private void tryAll(int v) {
    if (v == guests.size()) {
      if (isLegal() && Arrays.compare(rating(), best) < 0 && isReachable(0, new HashSet<>())) {
        best = rating();
      }
      return;
    }
    for (int s = servers.size() - 1; s >= OFF; s--) {
      for (boolean keep : new boolean[] {true, false}) {
        to[v] = s;
        kept[v] = keep;
        if (isPermitted(v)) {
          tryAll(v + 1);
        }
      }
    }
  }

  private boolean canRun(int v, int s) {
    Guest g = guests.get(v);
    Server server = servers.get(s);
    return g.wanted
        && server.isAvailable()
        && g.replicas.getOrDefault(server.name, 0) > 0
        && !server.name.equals(g.banned);
  }

  private boolean isResident(int v) {
    return from[v] != OFF && canRun(v, from[v]);
  }

  private boolean isPermitted(int v) {
    if (to[v] != OFF && !canRun(v, to[v])) {
      return false;
    } else if (!kept[v]) {
      boolean fence = servers.stream().anyMatch(s -> s.standing != Standing.MEMBER);
      return !isResident(v) || ((site.confirmed || fence) && to[v] != from[v]);
    }
    return from[v] != OFF
        && to[v] != OFF
        && (to[v] == from[v]
            || guests.get(v).live
            || !isResident(v)
            || score(v, to[v]) > score(v, from[v]));
  }

  private long score(int v, int s) {
    Guest g = guests.get(v);
    String name = servers.get(s).name;
    long own = (long) g.prefers.getOrDefault(name, 0) + (s == from[v] ? g.stickiness : 0);
    return (name.equals(g.movedTo) ? 1_000_000 : own) + g.replicas.getOrDefault(name, 0);
  }

  private boolean enters(int v) {
    return to[v] != OFF && to[v] != from[v];
  }

  private boolean migrates(int v) {
    return enters(v) && kept[v] && guests.get(v).live;
  }

  private long used(int s) {
    long used = 0;
    for (int v = 0; v < to.length; v++) {
      used += to[v] == s ? VmSite.claim(guests.get(v), servers.get(s)) : 0;
    }
    return used;
  }

  private boolean isViolated(int link) {
    int a = to[ends[link][0]];
    int b = to[ends[link][1]];
    return switch (links.get(link).kind()) {
      case "apart" -> a != OFF && a == b;
      case "together" -> a != OFF && b != OFF && a != b;
      default -> a == OFF && b != OFF;
    };
  }

  private boolean isLegal() {
    for (int l = 0; l < ends.length; l++) {
      if (links.get(l).score() == 0
          && isViolated(l)
          && (enters(ends[l][0]) || enters(ends[l][1]))) {
        return false;
      }
    }
    for (int v = 0; v < to.length; v++) {
      if (enters(v) && used(to[v]) > servers.get(to[v]).memory * 1024L) {
        return false;
      }
    }
    return true;
  }

  /** Stops come first and starts last. {@code done} has a bit for each finished migration. */
  private boolean isReachable(int done, Set<Integer> seen) {
    boolean finished = true;
    for (int v = 0; v < to.length; v++) {
      if (migrates(v) && (done & (1 << v)) == 0) {
        finished = false;
        if (fitsNow(v, done) && seen.add(done | (1 << v)) && isReachable(done | (1 << v), seen)) {
          return true;
        }
      }
    }
    return finished;
  }

  private int placeNow(int v, int done) {
    if (migrates(v)) {
      return (done & (1 << v)) == 0 ? from[v] : to[v];
    }
    return enters(v) ? OFF : to[v];
  }

  private boolean fitsNow(int v, int done) {
    Server target = servers.get(to[v]);
    long used = VmSite.claim(guests.get(v), target);
    for (int w = 0; w < to.length; w++) {
      used += placeNow(w, done) == to[v] ? VmSite.claim(guests.get(w), target) : 0;
    }
    for (int l = 0; l < ends.length; l++) {
      Link link = links.get(l);
      int partner = ends[l][0] == v ? ends[l][1] : ends[l][1] == v ? ends[l][0] : OFF;
      if (partner != OFF
          && link.kind().equals("apart")
          && link.score() == 0
          && placeNow(partner, done) == to[v]) {
        return false;
      }
    }
    return used <= target.memory * 1024L;
  }

  private long[] rating() {
    List<Long> terms = new ArrayList<>();
    for (int priority : new int[] {10, 0, -10}) {
      long[] counts = new long[3];
      for (int v = 0; v < to.length; v++) {
        if (guests.get(v).priority == priority && to[v] != OFF) {
          counts[!kept[v] ? 2 : isResident(v) ? 0 : 1]--;
        }
      }
      Arrays.stream(counts).forEach(terms::add);
    }
    long violations = 0;
    long score = 0;
    for (int l = 0; l < ends.length; l++) {
      Link link = links.get(l);
      violations += link.score() == 0 && isViolated(l) ? 1 : 0;
      boolean together = to[ends[l][0]] != OFF && to[ends[l][0]] == to[ends[l][1]];
      score += together ? (link.kind().equals("apart") ? -link.score() : link.score()) : 0;
    }
    long moves = 0;
    for (int v = 0; v < to.length; v++) {
      score += to[v] == OFF ? 0 : score(v, to[v]);
      moves += from[v] != OFF && to[v] != from[v] ? 1 : 0;
    }
    long excess = 0;
    long unevenness = 0;
    for (int s = 0; s < servers.size(); s++) {
      Server server = servers.get(s);
      excess += server.typed ? Math.max(0, used(s) - server.memory * 1024L) : 0;
      unevenness += (long) ((double) used(s) * used(s) * (1024.0 / (server.memory * 1024L)));
    }
    terms.addAll(List.of(violations, excess, -score, moves, unevenness));
    return terms.stream().mapToLong(Long::longValue).toArray();
  }
}
