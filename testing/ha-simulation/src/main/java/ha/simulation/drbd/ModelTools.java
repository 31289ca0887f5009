package ha.simulation.drbd;

import static ha.simulation.drbd.ModelDiskState.DISKLESS;
import static ha.simulation.drbd.ModelDiskState.INCONSISTENT;
import static ha.simulation.drbd.ModelDiskState.OUTDATED;

import ha.agents.command.CommandOutcome;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code drbdadm} and {@code drbdsetup} for one replica. An unknown command throws an exception.
 *
 * @param configuration the text of the resource's file
 */
public record ModelTools(ModelReplica replica, ManagedVolume volume, String configuration) {
  private static final CommandOutcome OK = exited(0, "");
  private static final CommandOutcome NO_METADATA = exited(255, "No valid meta data found\n");

  /** Blocks a command. */
  public interface KernelWait {
    /** Returns false if the command's deadline comes before the condition is true. */
    boolean until(BooleanSupplier condition) throws InterruptedException;
  }

  public CommandOutcome run(List<String> command, KernelWait wait) throws InterruptedException {
    return switch (command.get(1)) {
      case "events2" ->
          exited(
              0,
              events("exists")
                      .replace(" disk:", replica.hangs ? " lower-pending:1 disk:" : " disk:")
                  + "exists -\n");
      case "dump" -> exited(0, configuration);
      case "show" ->
          exited(
              0,
              configuration.replace(
                  "allow-two-primaries no;",
                  replica.twoPrimaries ? "allow-two-primaries\tyes;" : ""));
      case "get-gi" ->
          replica.backing.broken ? NO_METADATA : exited(0, replica.backing.generations());
      case "sh-ll-dev" -> exited(0, volume.replicas().getFirst().path() + "\n");
      case "lvchange" -> replica.backing.broken ? exited(5, "Volume group not found\n") : OK;
      default -> awaitAndChange(command, wait);
    };
  }

  private CommandOutcome awaitAndChange(List<String> command, KernelWait wait)
      throws InterruptedException {
    CommandOutcome expired = new CommandOutcome.Expired("", List.of(command.getFirst()), List.of());
    boolean asksPeer = Set.of("primary", "down", "attach").contains(command.get(1));
    if (!wait.until(() -> !replica.promoting && !(asksPeer && replica.isStalled()))) {
      return expired;
    }
    replica.link.exchange();
    if (command.get(1).equals("primary")) {
      replica.promote();
      replica.link.exchange();
      if (!wait.until(() -> !replica.promoting)) {
        return expired;
      }
      if (replica.primary) {
        return OK;
      }
      return refused(
          replica.peerPrimary
              ? "(-1) Multiple primaries not allowed by config"
              : "(-2) Need access to UpToDate data");
    }
    CommandOutcome outcome = change(command);
    replica.link.exchange();
    return outcome;
  }

  private CommandOutcome change(List<String> command) {
    return switch (command.get(1)) {
      case "up", "adjust" -> {
        replica.change(() -> replica.up = true);
        yield replica.disk != DISKLESS || replica.attach() ? connect() : NO_METADATA;
      }
      case "attach" -> replica.disk == DISKLESS && replica.attach() ? OK : NO_METADATA;
      case "connect" -> connect();
      case "disconnect" -> {
        replica.standAlone = true;
        replica.loseConnection();
        yield OK;
      }
      case "secondary" -> secondary();
      case "down" -> down();
      case "outdate" -> outdate();
      case "pause-sync" -> done(() -> replica.resyncPaused = true);
      case "resume-sync" -> done(() -> replica.resyncPaused = false);
      case "resume-io" ->
          done(() -> {
            if (replica.owesGeneration) {
              replica.startGeneration();
            }
            replica.waitsForFencing = false;
            replica.waitsForData = false;
          });
      case "net-options" -> allowTwoPrimaries(command.contains("--allow-two-primaries=yes"));
      default -> throw new IllegalArgumentException("the DRBD model lacks the command " + command);
    };
  }

  private CommandOutcome connect() {
    return replica.standAlone
        ? done(() -> {
          replica.standAlone = false;
          replica.twoPrimaries = false;
        })
        : OK;
  }

  private CommandOutcome secondary() {
    return replica.primary && replica.host.isOpen()
        ? refused("(-12) Device is held open by someone")
        : done(() -> replica.primary = false);
  }

  private CommandOutcome down() {
    CommandOutcome demoted = secondary();
    if (replica.primary) {
      return demoted;
    }
    replica.link.exchange();
    if (!replica.leave()) {
      return refused("(-10) State change was refused by peer node");
    }
    replica.vanish();
    return OK;
  }

  private CommandOutcome outdate() {
    if (replica.connected || replica.disk == DISKLESS || replica.disk == INCONSISTENT) {
      return OK;
    }
    return replica.primary
        ? refused("(-2) Need access to UpToDate data")
        : done(() -> replica.disk = OUTDATED);
  }

  private CommandOutcome allowTwoPrimaries(boolean allowed) {
    if (!allowed && replica.primary && replica.peerPrimary) {
      return exited(
          10, "Can not clear allow_two_primaries as long as there a primaries on both sides\n");
    }
    replica.twoPrimaries = allowed;
    if (replica.link.isPassing()) {
      replica.peer().twoPrimaries = allowed;
    }
    return OK;
  }

  /** The state as lines of {@code drbdsetup events2}, each starting with {@code verb}. */
  public String events(String verb) {
    if (!replica.up) {
      return "";
    }
    String name = "name:" + volume.name();
    String peer = name + " peer-node-id:0" + (replica.standAlone ? "" : " conn-name:peer");
    return Stream.of(
            "resource " + name + " role:" + role(replica.primary) + " suspended:" + suspended(),
            "connection " + peer + " connection:" + connection() + " role:" + peerRole(),
            "device " + name + " volume:0 minor:" + volume.minor() + " disk:" + replica.disk.text,
            "peer-device %s volume:0 replication:%s peer-disk:%s resync-suspended:%s"
                .formatted(
                    peer,
                    replica.replication(),
                    replica.peerDisk.text,
                    replica.resyncPaused ? "user" : "no"))
        .map(line -> verb + " " + line + "\n")
        .collect(Collectors.joining());
  }

  /** The state in one line, for the trace. */
  public String summary() {
    return replica.up
        ? "%s %s/%s %s/%s %s suspended:%s"
            .formatted(
                connection(),
                role(replica.primary),
                peerRole(),
                replica.disk.text,
                replica.peerDisk.text,
                replica.replication(),
                suspended())
        : "down";
  }

  private String connection() {
    return replica.connected ? "Connected" : replica.standAlone ? "StandAlone" : "Connecting";
  }

  private String peerRole() {
    return replica.connected ? role(replica.peerPrimary) : "Unknown";
  }

  private String suspended() {
    if (replica.waitsForData) {
      return replica.waitsForFencing ? "no-data,fencing" : "no-data";
    }
    return replica.waitsForFencing ? "fencing" : "no";
  }

  private static String role(boolean primary) {
    return primary ? "Primary" : "Secondary";
  }

  private CommandOutcome done(Runnable change) {
    replica.change(change);
    return OK;
  }

  private CommandOutcome refused(String reason) {
    return exited(11, volume.minor() + ": State change failed: " + reason + "\n");
  }

  private static CommandOutcome exited(int code, String output) {
    return new CommandOutcome.Exited(code, output, Duration.ZERO);
  }
}
