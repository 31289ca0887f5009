package ha.policy.vms;

import java.util.List;

/**
 * The input of {@link VmPlacer}.
 *
 * @param limits begins with the memory of each server, in the order of the servers
 * @param spreads whether even memory is preferred
 */
public record VmProblem(
    int servers, List<Limit> limits, List<Vm> vms, List<Rule> rules, boolean spreads) {
  /** No server. */
  public static final int NONE = -1;

  public VmProblem {
    limits = List.copyOf(limits);
    vms = List.copyOf(vms);
    rules = List.copyOf(rules);
  }

  public VmProblem withVms(List<Vm> others) {
    return new VmProblem(servers, limits, others, rules, spreads);
  }

  /**
   * One capacity of one server.
   *
   * @param used by resources that are not in the problem
   * @param typed true if VMs migrate when it is exceeded; a measured capacity only refuses arrivals
   */
  public record Limit(int server, long capacity, long used, boolean typed) {
    public static final long UNKNOWN = Long.MAX_VALUE / 4;
  }

  /**
   * A VM.
   *
   * @param source the server whose memory it uses now, or {@link #NONE}
   * @param needs by limit
   * @param choices begins with the one that needs no room: to stay, to arrive, or else to be off
   */
  public record Vm(int priority, int source, List<Long> needs, List<Choice> choices) {
    public Vm {
      needs = List.copyOf(needs);
      choices = List.copyOf(choices);
    }

    public Vm withChoices(List<Choice> others) {
      return new Vm(priority, source, needs, others);
    }
  }

  /** How a VM gets to its server. */
  public enum Step {
    STAY,
    /** Its live migration is running, and cannot be refused any more. */
    ARRIVE,
    MIGRATE,
    /** If it has a source, it stops there first. */
    START,
    OFF
  }

  /** Decides between VMs of the same priority. The first is the most important. */
  public enum Claim {
    /** It runs, and may stay on its server. */
    RESIDENT,
    /** It runs, but must leave its server. */
    EVICTED,
    STOPPED
  }

  /**
   * One thing that can happen to a VM.
   *
   * @param moves the cost of leaving its present or last server
   * @param promotes true if its volume has to be promoted there first
   */
  public record Choice(
      Step step, int server, Claim claim, long score, int moves, boolean promotes) {
    public static final Choice OFF = off(0);

    public static Choice off(int moves) {
      return new Choice(Step.OFF, NONE, Claim.STOPPED, 0, moves, false);
    }

    /** For a VM that the placement may not change. */
    public static Choice fixed(Step step, int server) {
      return new Choice(step, server, Claim.RESIDENT, 0, 0, false);
    }

    public boolean runs() {
      return step != Step.OFF;
    }

    /** Whether capacities and mandatory rules can refuse it. */
    public boolean enters() {
      return step == Step.MIGRATE || step == Step.START;
    }
  }

  /** The kinds of rules. The first three apply only while both VMs run. */
  public enum Bond {
    TOGETHER,
    APART,
    /** The score counts if both are on one server. */
    SCORED,
    /** The VM runs only if the other one does. */
    NEEDS
  }

  /** A rule between two VMs. */
  public record Rule(Bond bond, int vm, int other, int score) {
    public int partnerOf(int one) {
      return one == vm ? other : vm;
    }
  }
}
