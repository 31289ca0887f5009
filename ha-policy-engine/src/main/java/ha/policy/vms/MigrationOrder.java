package ha.policy.vms;

import ha.policy.vms.VmProblem.Bond;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Step;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds an order in which every migration of a legal assignment fits. A migrating VM counts on both
 * servers. Stops come before all migrations and starts after them, which is never worse.
 */
final class MigrationOrder {
  /** Enough for every order of ten migrations. */
  private static final int MAX_DEAD_ENDS = 1024;

  private final Assignment target;
  private final BitSet open = new BitSet();
  private final List<Integer> done = new ArrayList<>();
  private final Set<BitSet> deadEnds = new HashSet<>();

  /** By limit: the room now, and the room that the open migrations still need. */
  private final long[] free;

  private final long[] wanted;

  private MigrationOrder(Assignment target) {
    this.target = target;
    free = new long[target.problem.limits().size()];
    wanted = new long[free.length];
    for (int limit = 0; limit < free.length; limit++) {
      free[limit] = target.free(limit);
    }
    for (int vm = 0; vm < target.size(); vm++) {
      if (target.of(vm).step() == Step.MIGRATE) {
        move(vm, -1);
      } else if (target.of(vm).step() == Step.START) {
        for (int limit : target.limitsOf(target.of(vm).server())) {
          free[limit] += target.need(vm, limit);
        }
      }
    }
  }

  /** The migrating VMs in a possible order. */
  static Optional<List<Integer>> of(Assignment target) {
    MigrationOrder order = new MigrationOrder(target);
    return order.completes() ? Optional.of(order.done) : Optional.empty();
  }

  private boolean completes() {
    int before = done.size();
    takeHarmless();
    if (open.isEmpty()) {
      return true;
    }
    if (deadEnds.size() < MAX_DEAD_ENDS && deadEnds.add((BitSet) open.clone())) {
      for (int vm = open.nextSetBit(0); vm >= 0; vm = open.nextSetBit(vm + 1)) {
        if (mayEnter(vm, false)) {
          take(vm);
          if (completes()) {
            return true;
          }
          move(done.removeLast(), -1);
        }
      }
    }
    while (done.size() > before) {
      move(done.removeLast(), -1);
    }
    return false;
  }

  /** A migration to a server with room for all its arrivals cannot block another one. */
  private void takeHarmless() {
    int before;
    do {
      before = done.size();
      for (int vm = open.nextSetBit(0); vm >= 0; vm = open.nextSetBit(vm + 1)) {
        if (mayEnter(vm, true)) {
          take(vm);
        }
      }
    } while (done.size() > before);
  }

  private void take(int vm) {
    move(vm, 1);
    done.add(vm);
  }

  private boolean mayEnter(int vm, boolean withAllOthers) {
    int server = target.of(vm).server();
    for (int limit : target.limitsOf(server)) {
      long need = target.need(vm, limit);
      if (need > 0 && (withAllOthers ? wanted[limit] : need) > free[limit]) {
        return false;
      }
    }
    for (Rule rule : target.rulesOf(vm)) {
      int partner = rule.partnerOf(vm);
      if (rule.bond() == Bond.APART && open.get(partner) && source(partner) == server) {
        return false;
      }
    }
    return true;
  }

  /** Carries out a migration, or with a negative sign takes it back. */
  private void move(int vm, int sign) {
    open.set(vm, sign < 0);
    for (int limit : target.limitsOf(target.of(vm).server())) {
      free[limit] -= sign * target.need(vm, limit);
      wanted[limit] -= sign * target.need(vm, limit);
    }
    for (int limit : target.limitsOf(source(vm))) {
      free[limit] += sign * target.need(vm, limit);
    }
  }

  private int source(int vm) {
    return target.problem.vms().get(vm).source();
  }
}
