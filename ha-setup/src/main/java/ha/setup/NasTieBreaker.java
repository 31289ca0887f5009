package ha.setup;

import ha.agents.filesystem.NfsMount;
import ha.fencing.disk.FenceDisk;
import ha.model.NfsShare;
import ha.model.definition.Definitions;
import ha.model.definition.PairTopology;
import ha.setup.ClusterYaml.YamlChange;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates a fence disk on an NFS share, and makes it the last fencing level. It can be repeated.
 */
public record NasTieBreaker(NfsShare share, NfsMount mount) {
  private static final Duration LOSS_TIMEOUT = Duration.ofSeconds(5);

  public static NasTieBreaker on(String share) throws SetupFailure {
    return new NasTieBreaker(
        NfsShare.parse(share)
            .orElseThrow(() ->
                new SetupFailure(
                    SetupCode.ANSWER_INVALID,
                    "'" + share + "' is not an NFS share",
                    "use --nas " + NfsShare.EXPECTED)),
        NfsMount.system());
  }

  /** Empty if the answer is empty or a share. */
  public static String objection(String answer) {
    return answer.isEmpty() || NfsShare.parse(answer).isPresent()
        ? ""
        : "'" + answer + "' is not an NFS share; expected " + NfsShare.EXPECTED;
  }

  /** Returns the name of the new file; empty if the cluster already uses this share. */
  public Optional<String> addTo(ClusterYaml cluster, Instant now) throws SetupFailure {
    String name = newName();
    String before = cluster.read();
    String after = addedTo(before, now, name);
    if (after.equals(before)) {
      return Optional.empty();
    }
    cluster.write(new YamlChange(before, after), "fence through the NAS");
    return Optional.of(name);
  }

  /**
   * Deletes a file from {@link #addTo} that the configuration no longer names.
   *
   * @return a warning if the file remains
   */
  public Optional<PreflightIssue> delete(String name) {
    String reason;
    try {
      Files.deleteIfExists(mount.ensure(share, false).resolve(name));
      return Optional.empty();
    } catch (IOException e) {
      reason = String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      reason = "the setup was interrupted";
    }
    return Optional.of(
        PreflightIssue.warns(
            SetupCode.NAS_UNUSABLE,
            "cannot delete the unused file " + name + " on " + share + ": " + reason,
            "delete it on the NAS"));
  }

  /** Two clusters with the same name may use one share. */
  private static String newName() {
    return "ha-fence-" + UUID.randomUUID().toString().substring(0, 8);
  }

  /** Creates the fence disk for the nodes in {@code before}, and returns the text that uses it. */
  String addedTo(String before, Instant now) throws SetupFailure {
    return addedTo(before, now, newName());
  }

  private String addedTo(String before, Instant now, String name) throws SetupFailure {
    Definitions definitions = NodeAdmission.read(before);
    if (definitions.fenceDevices().values().stream()
        .anyMatch(device -> device.nfsShare().equals(Optional.of(share)))) {
      return before;
    }
    requireSuitable(definitions);
    String after = WatchdogLevel.addTo(before, share, name);
    try {
      Path file =
          Files.createFile(
              mount.ensure(share, false).resolve(name),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
      FenceDisk.create(
          file,
          definitions.cluster().name(),
          List.copyOf(definitions.nodes().keySet()),
          LOSS_TIMEOUT,
          now);
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.NAS_UNUSABLE,
          "cannot create a file on "
              + share
              + ": "
              + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()),
          "enable NFS version 3 on the NAS, export the directory to both servers with write access,"
              + " and repeat the command");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SetupFailure(
          SetupCode.NAS_UNUSABLE, "the setup was interrupted", "repeat the command");
    }
    return after;
  }

  private void requireSuitable(Definitions definitions) throws SetupFailure {
    if (PairTopology.fallback(definitions) == PairTopology.Fallback.TIE_BREAKER) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          "the cluster already has a witness, a watchdog level or a fence disk",
          "to replace it, first remove it with: hactl config edit");
    }
    if (definitions.nodes().values().stream()
        .anyMatch(node ->
            node.links().contains(share.host()) || node.name().value().equals(share.host()))) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          share.host() + " is one of the servers, so it cannot decide between them",
          "use a NAS that runs on neither server");
    }
  }
}
