package ha.policy.vms;

import ha.policy.vms.VmProblem.Bond;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Step;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The result of {@link VmPlacer}: each VM's choice, the order of the steps, and the reasons. */
public final class VmPlan {
  private final Assignment result;
  private final List<Choice> wanted;

  /**
   * A VM enters its server only after a step of another VM.
   *
   * @param arrival true if the other VM must have arrived, false if it must have left its source
   */
  public record Wait(int vm, int other, boolean arrival) {}

  VmPlan(Assignment result, List<Choice> wanted) {
    this.result = result;
    this.wanted = wanted;
  }

  public VmProblem problem() {
    return result.problem;
  }

  public Choice of(int vm) {
    return result.of(vm);
  }

  /** The room after the plan. It is negative if the limit is exceeded. */
  public long free(int limit) {
    return result.free(limit);
  }

  public List<Rule> rulesOf(int vm) {
    return List.of(result.rulesOf(vm));
  }

  public boolean isViolated(Rule rule) {
    return result.isViolated(rule);
  }

  /** The server that a staying VM would migrate to, if the migrations had a possible order. */
  public Optional<Integer> unreachableServer(int vm) {
    return of(vm).step() == Step.STAY && wanted.get(vm).step() == Step.MIGRATE
        ? Optional.of(wanted.get(vm).server())
        : Optional.empty();
  }

  /** Why the VM has not got this other choice. */
  public Obstacle obstacle(int vm, Choice other) {
    Choice own = of(vm);
    long[] cost = result.cost();
    result.set(vm, other);
    Obstacle obstacle = obstacle(vm, cost);
    result.set(vm, own);
    return obstacle;
  }

  private Obstacle obstacle(int vm, long[] cost) {
    for (Rule rule : result.rulesOf(vm)) {
      if (rule.bond() != Bond.SCORED && result.isViolated(rule)) {
        return new Obstacle.Forbidden(rule);
      }
    }
    for (int limit : result.limitsOf(of(vm).server())) {
      long needed = result.need(vm, limit);
      boolean exceeded = problem().limits().get(limit).typed() && result.free(limit) < 0;
      if (needed > 0 && (exceeded || result.isBroken(limit))) {
        return new Obstacle.NoRoom(limit, needed, Math.max(0, result.free(limit) + needed));
      }
    }
    return result.isCheaperThan(cost)
        ? new Obstacle.NoOrder()
        : new Obstacle.Worse(result.drawbackAgainst(cost));
  }

  /** The waits that keep every limit and rule, even if all other steps run at the same time. */
  public Set<Wait> waits() {
    List<Integer> migrations = MigrationOrder.of(result).orElseThrow();
    List<Integer> leaving = vms(vm -> leaves(vm) && of(vm).step() != Step.MIGRATE);
    leaving.addAll(migrations);
    List<Integer> entering = new ArrayList<>(migrations);
    entering.addAll(vms(vm -> of(vm).step() == Step.START));
    Set<Wait> waits = new LinkedHashSet<>();
    for (int limit = 0; limit < problem().limits().size(); limit++) {
      addWaitsForRoom(limit, entering, leaving, waits);
    }
    for (int vm : entering) {
      for (Rule rule : result.rulesOf(vm)) {
        int other = rule.partnerOf(vm);
        if (rule.bond() == Bond.APART && source(other) == of(vm).server()) {
          waits.add(new Wait(vm, other, false));
        } else if (rule.bond() == Bond.TOGETHER && of(vm).step() == Step.START && migrates(other)) {
          waits.add(new Wait(vm, other, true));
        }
      }
    }
    return waits;
  }

  /** Each arrival waits for as many of the first departures as it needs. */
  private void addWaitsForRoom(
      int limit, List<Integer> entering, List<Integer> leaving, Set<Wait> waits) {
    int server = problem().limits().get(limit).server();
    List<Integer> in = entering.stream().filter(vm -> of(vm).server() == server).toList();
    List<Integer> out = leaving.stream().filter(vm -> source(vm) == server).toList();
    long free = result.free(limit) + total(in, limit) - total(out, limit);
    int gone = 0;
    for (int vm : in) {
      if (result.need(vm, limit) > 0) {
        free -= result.need(vm, limit);
        while (free < 0) {
          free += result.need(out.get(gone++), limit);
        }
        out.subList(0, gone).forEach(other -> waits.add(new Wait(vm, other, false)));
      }
    }
  }

  private long total(List<Integer> vms, int limit) {
    return vms.stream().mapToLong(vm -> result.need(vm, limit)).sum();
  }

  private List<Integer> vms(IntPredicate filter) {
    return new ArrayList<>(IntStream.range(0, result.size()).filter(filter).boxed().toList());
  }

  /** Whether the VM frees the memory that it uses now. */
  public boolean leaves(int vm) {
    return source(vm) != VmProblem.NONE && of(vm).step() != Step.STAY;
  }

  private boolean migrates(int vm) {
    return of(vm).step() == Step.MIGRATE || of(vm).step() == Step.ARRIVE;
  }

  private int source(int vm) {
    return problem().vms().get(vm).source();
  }
}
