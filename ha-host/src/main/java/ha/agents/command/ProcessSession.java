package ha.agents.command;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A program's session and process group, and their descendants. A daemon that has detached itself
 * is not included.
 *
 * @param leader the program's process ID
 */
public record ProcessSession(ProcFs processes, long leader) {
  /**
   * The live processes.
   *
   * @throws IOException if processes cannot be listed
   */
  public List<ProcessView> members() throws IOException {
    List<ProcessView> all = processes.alive();
    Set<Long> ours = new HashSet<>();
    List<ProcessView> members = new ArrayList<>();
    boolean grew = true;
    while (grew) {
      grew = false;
      for (ProcessView p : all) {
        boolean belongs =
            p.pid() == leader
                || p.session() == leader
                || p.group() == leader
                || ours.contains(p.parent());
        if (belongs && ours.add(p.pid())) {
          members.add(p);
          grew = true;
        }
      }
    }
    return List.copyOf(members);
  }

  /**
   * Signals all members. The group is signaled as a whole, so none can escape by forking.
   *
   * @throws IOException if processes cannot be listed
   */
  public List<ProcessView> signal(int number) throws IOException {
    List<ProcessView> members = members();
    if (members.stream().anyMatch(p -> p.group() == leader)) {
      Signals.toGroup(leader, number);
    }
    for (ProcessView p : members) {
      if (p.group() != leader) {
        Signals.toProcess(p.pid(), number);
      }
    }
    return members;
  }

  /**
   * Kills the members repeatedly until none is left or {@code timeout} has elapsed.
   *
   * @return the survivors, such as processes that are blocked on a failed disk
   * @throws IOException if processes cannot be listed
   */
  public List<ProcessView> kill(Duration timeout) throws IOException {
    long end = System.nanoTime() + timeout.toNanos();
    boolean interrupted = false;
    List<ProcessView> left = signal(Signals.KILL);
    while (!left.isEmpty() && System.nanoTime() - end < 0) {
      try {
        Thread.sleep(5);
      } catch (InterruptedException e) {
        // Finish killing first, and restore the interrupt flag afterward.
        interrupted = true;
      }
      left = signal(Signals.KILL);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return left;
  }
}
