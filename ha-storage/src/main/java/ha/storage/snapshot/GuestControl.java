package ha.storage.snapshot;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hypervisor commands that freeze and pause a guest. They use the domain ID, so that a late
 * command cannot resume another run of the VM, such as the target of a migration.
 */
record GuestControl(StorageTools tools, boolean xen) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Pattern COUNT = Pattern.compile("(?:Froze|Thawed) ([0-9]{1,9}) ");

  /** A domain on this node. It is not {@code running} if it is paused or is shutting down. */
  record ListedGuest(int id, boolean running) {}

  Optional<ListedGuest> find(String name) throws IOException, InterruptedException {
    List<String> list = xen ? List.of("xl", "list") : virsh("--quiet", "list");
    return tools
        .output(Command.of(list, Tools.environment()), TIMEOUT)
        .lines()
        .map(line -> line.strip().split("\\s+", -1))
        .filter(words ->
            words.length >= (xen ? 5 : 3)
                && words[xen ? 0 : 1].equals(name)
                && words[xen ? 1 : 0].matches("[0-9]{1,9}"))
        .map(words ->
            xen
                ? new ListedGuest(Integer.parseInt(words[1]), words[4].matches("[r-][b-]----"))
                : new ListedGuest(Integer.parseInt(words[0]), words[2].equals("running")))
        .findFirst();
  }

  /** Xen has no agent that could freeze a guest. */
  boolean hasAgent(int id) throws InterruptedException {
    if (xen) {
      return false;
    }
    try {
      run(virsh("qemu-agent-command", "--timeout=5", "" + id, "{\"execute\":\"guest-ping\"}"));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  void freeze(int id) throws IOException, InterruptedException {
    run(virsh("domfsfreeze", "" + id));
  }

  /** True if the guest was still frozen. */
  boolean thaw(int id) throws IOException, InterruptedException {
    return COUNT.matcher(run(thawCommand(id))).results().anyMatch(n -> !n.group(1).equals("0"));
  }

  void pause(int id) throws IOException, InterruptedException {
    run(xen ? List.of("xl", "pause", "" + id) : virsh("suspend", "" + id));
  }

  void resume(int id) throws IOException, InterruptedException {
    run(resumeCommand(id));
  }

  List<String> thawCommand(int id) {
    return virsh("domfsthaw", "" + id);
  }

  List<String> resumeCommand(int id) {
    return xen ? List.of("xl", "unpause", "" + id) : virsh("resume", "" + id);
  }

  private String run(List<String> arguments) throws IOException, InterruptedException {
    return tools.output(Command.of(arguments, Tools.environment()), TIMEOUT);
  }

  private static List<String> virsh(String... arguments) {
    return Stream.concat(Stream.of("virsh", "--connect=qemu:///system"), Stream.of(arguments))
        .toList();
  }
}
