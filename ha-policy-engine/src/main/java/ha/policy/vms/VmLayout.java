package ha.policy.vms;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.policy.vms.VmProblem.Bond;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Claim;
import ha.policy.vms.VmProblem.Limit;
import ha.policy.vms.VmProblem.Rule;
import ha.policy.vms.VmProblem.Step;
import ha.policy.vms.VmProblem.Vm;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntBinaryOperator;

/** The places of the typed VMs after a plan, and the live migrations that are possible then. */
public final class VmLayout {
  /** The layout of a cluster without typed VMs. */
  public static final VmLayout EMPTY =
      new VmLayout(
          new Names(List.of(), List.of(), List.of()),
          new VmProblem(0, List.of(), List.of(), List.of(), true));

  private final Names names;
  private final Assignment current;

  /**
   * The meaning of the indexes.
   *
   * @param available the servers that may run VMs
   */
  public record Names(List<ResourceId> vms, List<NodeName> nodes, List<NodeName> available) {}

  /** The live migration of one VM with its {@code together} partners. */
  public record Move(List<ResourceId> vms, NodeName from, NodeName to) {}

  private VmLayout(Names names, VmProblem problem) {
    this.names = names;
    this.current = new Assignment(problem);
  }

  /**
   * The layout after the plan.
   *
   * @param stickiness the part of a VM's score on a server that only keeps it there
   */
  public static VmLayout of(VmPlan plan, Names names, IntBinaryOperator stickiness) {
    List<Vm> vms = new ArrayList<>();
    for (Vm vm : plan.problem().vms()) {
      int index = vms.size();
      Choice own = plan.of(index);
      List<Choice> live =
          vm.choices().stream()
              .filter(c -> c.equals(own) || c.step() == Step.STAY || c.step() == Step.MIGRATE)
              .filter(c -> own.runs())
              .map(c ->
                  on(c.server(), c.step(), c.score() - stickiness.applyAsInt(index, c.server())))
              .toList();
      vms.add(runningOn(own.server(), vm.withChoices(live)));
    }
    return new VmLayout(names, plan.problem().withVms(vms));
  }

  private static Vm runningOn(int server, Vm vm) {
    List<Choice> choices = new ArrayList<>();
    for (Choice choice : vm.choices()) {
      if (choice.server() == server) {
        choices.addFirst(on(server, Step.STAY, choice.score()));
      } else {
        choices.add(on(choice.server(), Step.MIGRATE, choice.score()));
      }
    }
    return new Vm(
        vm.priority(), server, vm.needs(), choices.isEmpty() ? List.of(Choice.OFF) : choices);
  }

  private static Choice on(int server, Step step, long score) {
    return new Choice(step, server, Claim.RESIDENT, score, 0, false);
  }

  /** The servers that may run VMs. */
  public List<NodeName> servers() {
    return names.available();
  }

  /** In bytes. Empty if it is unknown. */
  public OptionalLong capacity(NodeName server) {
    long capacity = memory(server).capacity();
    return capacity == Limit.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(capacity);
  }

  /** In bytes, including the reserves and the VMs that are not typed. */
  public long used(NodeName server) {
    return memory(server).capacity() - current.free(names.nodes().indexOf(server));
  }

  private Limit memory(NodeName server) {
    return current.problem.limits().get(names.nodes().indexOf(server));
  }

  public SortedMap<ResourceId, NodeName> running() {
    SortedMap<ResourceId, NodeName> running = new TreeMap<>();
    for (int vm = 0; vm < current.size(); vm++) {
      if (current.of(vm).runs()) {
        running.put(names.vms().get(vm), names.nodes().get(current.of(vm).server()));
      }
    }
    return running;
  }

  /** The moves that fit, break no rule and lower no score, so that no plan undoes them. */
  public List<Move> moves() {
    List<Move> moves = new ArrayList<>();
    for (int vm = 0; vm < current.size(); vm++) {
      SortedSet<Integer> group = new TreeSet<>();
      addWithPartners(vm, group);
      for (Choice choice : current.choicesOf(vm)) {
        if (choice.enters() && group.first() == vm && mayMove(group, choice.server())) {
          moves.add(
              new Move(
                  group.stream().map(names.vms()::get).toList(),
                  names.nodes().get(current.of(vm).server()),
                  names.nodes().get(choice.server())));
        }
      }
    }
    return moves;
  }

  private void addWithPartners(int vm, SortedSet<Integer> group) {
    if (group.add(vm)) {
      for (Rule rule : current.rulesOf(vm)) {
        int partner = rule.partnerOf(vm);
        if (rule.bond() == Bond.TOGETHER
            && current.of(partner).server() == current.of(vm).server()) {
          addWithPartners(partner, group);
        }
      }
    }
  }

  private boolean mayMove(SortedSet<Integer> group, int server) {
    long score = current.score();
    boolean possible = true;
    for (int vm : group) {
      Optional<Choice> migration =
          current.choicesOf(vm).stream().filter(choice -> choice.server() == server).findFirst();
      migration.ifPresent(choice -> current.set(vm, choice));
      possible &= migration.isPresent();
    }
    possible &= current.isLegal() && current.score() >= score;
    group.forEach(vm -> current.set(vm, current.choicesOf(vm).getFirst()));
    return possible;
  }

  public VmLayout after(Move move) {
    List<Vm> vms = new ArrayList<>(current.problem.vms());
    for (ResourceId moved : move.vms()) {
      int vm = names.vms().indexOf(moved);
      vms.set(vm, runningOn(names.nodes().indexOf(move.to()), vms.get(vm)));
    }
    return new VmLayout(names, current.problem.withVms(vms));
  }
}
