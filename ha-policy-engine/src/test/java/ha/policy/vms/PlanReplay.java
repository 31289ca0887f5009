package ha.policy.vms;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Standing;
import ha.policy.vms.VmSite.Guest;
import ha.policy.vms.VmSite.Link;
import ha.policy.vms.VmSite.Server;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Carries out a plan with random durations, and checks the memory and the rules at each arrival.
 */
final class PlanReplay {
  private final VmSite site;
  private final Map<String, Set<String>> present = new HashMap<>();

  private PlanReplay(VmSite site) {
    this.site = site;
    for (Guest guest : site.guests.values()) {
      if (guest.on != null && site.server(guest.on).standing == Standing.MEMBER) {
        on(guest.on).add(guest.name);
      }
    }
  }

  private Set<String> on(String server) {
    return present.computeIfAbsent(server, _ -> new HashSet<>());
  }

  static void check(VmSite site, Plan plan, long seed) {
    PlanReplay replay = new PlanReplay(site);
    SplittableRandom random = new SplittableRandom(seed);
    int[] waiting = new int[plan.actions().size()];
    plan.orders().forEach(order -> waiting[order.after()]++);
    List<Integer> running = new ArrayList<>();
    int finished = 0;
    while (finished < waiting.length) {
      for (int i = 0; i < waiting.length; i++) {
        if (waiting[i] == 0) {
          waiting[i] = -1;
          running.add(i);
          replay.begin(plan.actions().get(i));
        }
      }
      assertThat(running).as("the actions wait for each other").isNotEmpty();
      int done = running.remove(/* index */ random.nextInt(running.size()));
      replay.end(plan.actions().get(done));
      plan.orders().stream()
          .filter(order -> order.before() == done)
          .forEach(order -> waiting[order.after()]--);
      finished++;
    }
  }

  private void begin(PlannedAction action) {
    if (action instanceof PlannedAction.Operation op
        && site.guests.containsKey(op.base().value())) {
      switch (op.operation()) {
        case "start" -> enter(op.base().value(), site.server(op.node().value()));
        case "migrate_to" ->
            enter(op.base().value(), site.server(op.migrationTarget().orElseThrow().value()));
        default -> {}
      }
    }
  }

  private void end(PlannedAction action) {
    if (action instanceof PlannedAction.Operation op && op.operation().equals("stop")) {
      on(op.node().value()).remove(op.base().value());
    }
  }

  private void enter(String vm, Server server) {
    Set<String> there = on(server.name);
    there.add(vm);
    assertThat(there.stream().mapToLong(name -> VmSite.claim(site.vm(name), server)).sum())
        .as("the memory of %s with %s", server.name, there)
        .isLessThanOrEqualTo(server.memory * 1024L);
    for (Link link : site.links) {
      List<String> pair = List.of(link.first(), link.second());
      if (link.kind().equals("apart") && link.score() == 0 && pair.contains(vm)) {
        assertThat(there.containsAll(pair)).as("%s on %s", pair, server.name).isFalse();
      }
    }
  }
}
