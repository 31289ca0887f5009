package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.command.Pause;
import ha.agents.command.Signals;
import ha.model.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Unmounts a directory, and removes whatever keeps it busy in escalating steps.
 *
 * @param endUsers whether to kill the processes that use the mount
 * @param force whether to also unmount nested mounts and kill the processes of other resources
 */
record Unmounter(
    AgentCall call,
    Path system,
    MountRemains leftovers,
    Path directory,
    boolean endUsers,
    boolean force) {
  /** The timeout is divided by this to get the delay between SIGTERM and SIGKILL. */
  private static final int KILL_SHARE = 3;

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  AgentResult run() throws InterruptedException {
    Pause pause = new Pause();
    String busy = "";
    while (true) {
      try {
        Mounts mounts = Mounts.seenBy(system.resolve("proc/self"));
        Optional<Mount> mount = mounts.at(directory);
        mount.ifPresent(leftovers::saw);
        Optional<String> left = mount.isPresent() ? Optional.empty() : leftovers.find(mounts);
        if (mount.isEmpty() && left.isEmpty()) {
          return AgentResult.OK;
        }
        Optional<Mount> next = next(mounts, mount);
        if (!call.remaining().isPositive()) {
          // On a busy host, the first check may have used up the timeout.
          return left.isPresent()
              ? AgentResult.failed(
                  "unmounted, but "
                      + left.get()
                      + (busy.isEmpty() ? usedBy(hiddenUsers(mounts)) : busy))
              : new TimedOut(
                  "still mounted after " + Durations.rounded(call.timeout()) + ": " + busy);
        } else if (next.isEmpty()) {
          List<MountUsers.User> users = hiddenUsers(mounts);
          end(users);
          busy = usedBy(users);
        } else {
          switch (unmount(mounts, next.get())) {
            case UmountResult.Failed failed -> {
              return withUsers(failed.why(), busy);
            }
            case UmountResult.Busy b -> busy = busyWith(mounts, next.get(), b);
            case UmountResult.Done done -> busy = "";
          }
        }
      } catch (IOException e) {
        return new Unknown("cannot list the mounts and the processes that use them: " + e);
      }
      pause.rest(call.remaining());
    }
  }

  /** The processes that still use the file system after it was unmounted here. */
  private List<MountUsers.User> hiddenUsers(Mounts mounts) throws IOException {
    return leftovers.users(mounts).find(call.resource(), force);
  }

  private static String usedBy(List<MountUsers.User> users) {
    return users.isEmpty() ? "" : "; used by " + MountRemains.words(users);
  }

  /** If the last attempt timed out, adds the reason that earlier attempts found. */
  private static AgentResult withUsers(AgentResult why, String busy) {
    return why instanceof TimedOut timedOut && !busy.isEmpty()
        ? new TimedOut(timedOut.reason() + "; " + busy)
        : why;
  }

  /** True during the grace period before SIGKILL. */
  private boolean patient() {
    Duration asking = call.share(KILL_SHARE, MAX_WAIT);
    return call.timeout().minus(call.remaining()).compareTo(asking) < 0;
  }

  /** True if so little time remains that the last resort must be used. */
  private boolean pressed() {
    return call.remaining().compareTo(call.timeout().dividedBy(KILL_SHARE)) < 0;
  }

  /** The next mount to unmount; empty if none is visible. */
  private Optional<Mount> next(Mounts mounts, Optional<Mount> mount) throws InterruptedException {
    if (!force) {
      return mount;
    }
    return (mount.isPresent() ? mount : leftovers.copies(mounts).stream().findFirst())
        .map(m -> last(mounts, m));
  }

  /** Nested mounts and mounted loop devices must be unmounted first. */
  private Mount last(Mounts mounts, Mount mount) {
    Mount leaf = mounts.leaf(mount);
    return new LoopsAndSwaps(call, system)
        .mounted(mounts, leaf)
        .map(m -> last(mounts, m))
        .orElse(leaf);
  }

  /** Forces only NFS unmounts, which an unreachable server could block indefinitely. */
  private UmountResult unmount(Mounts mounts, Mount mount)
      throws IOException, InterruptedException {
    Umount umount = new Umount(call, mount.point());
    if (!mount.isNfs()) {
      return umount.plainly();
    }
    if (patient()) {
      return umount.overNetwork();
    }
    if (pressed() && users(mounts, mount).isEmpty()) {
      if (mount.point().equals(directory)) {
        leftovers.detaching(mount);
      }
      return umount.outOfSight();
    }
    return umount.byForce();
  }

  private List<MountUsers.User> users(Mounts mounts, Mount mount) throws IOException {
    return new MountUsers(system.resolve("proc"), mounts, mount).find(call.resource(), force);
  }

  /** Sends SIGTERM to the processes that are not spared, or SIGKILL after the grace period. */
  private void end(List<MountUsers.User> users) {
    int signal = patient() ? Signals.TERM : Signals.KILL;
    users.stream()
        .filter(user -> endUsers && user.sparedBecause().isEmpty())
        .forEach(user -> Signals.toProcess(user.process().pid(), signal));
  }

  /** Signals the processes that are not spared, and describes why the mount is busy. */
  private String busyWith(Mounts mounts, Mount mount, UmountResult.Busy attempt)
      throws IOException, InterruptedException {
    if (force) {
      new LoopsAndSwaps(call, system).end(mounts, mount);
    }
    List<Mount> below = mounts.below(mount.point());
    List<MountUsers.User> users = users(mounts, mount);
    end(users);
    if (!below.isEmpty()) {
      return "other file systems are mounted below the mount point: " + MountRemains.words(below);
    }
    if (!users.isEmpty()) {
      return "used by " + MountRemains.words(users);
    }
    return attempt.why().isEmpty()
        ? "the file system is busy although no process uses it; check for an NFS export, a loop"
            + " device or a swap file on it"
        : attempt.why();
  }
}
