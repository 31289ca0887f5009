package ha.setup;

import ha.agents.filesystem.NfsMount;
import ha.fencing.disk.DiskDeviceFactory;
import ha.fencing.disk.FenceDisk;
import ha.model.NfsShare;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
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
 * Creates a fence disk on an NFS share, and makes it the last fencing level. It replaces the disk
 * on another share, and a lost or damaged one on this share. It can be repeated.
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

  /**
   * A fence disk that the configuration now names.
   *
   * @param replaced the share of the previous one
   */
  public record NewFenceDisk(String name, Optional<NfsShare> replaced) {}

  /** Empty if the cluster already has a usable fence disk on this share. */
  public Optional<NewFenceDisk> addTo(ClusterYaml cluster, Instant now) throws SetupFailure {
    String name = newName();
    String before = cluster.read();
    String after = addedTo(before, now, name);
    if (after.equals(before)) {
      return Optional.empty();
    }
    Optional<NfsShare> replaced =
        deviceOnNas(NodeAdmission.read(before)).flatMap(FenceDeviceDefinition::nfsShare);
    cluster.write(
        new YamlChange(before, after),
        replaced.isPresent() ? "replace the NAS" : "fence through the NAS");
    return Optional.of(new NewFenceDisk(name, replaced));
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
    try {
      for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
        if (device.nfsShare().equals(Optional.of(share)) && isUsable(device, definitions)) {
          return before;
        }
      }
      Optional<FenceDeviceDefinition> old = deviceOnNas(definitions);
      requireSuitable(definitions, old.isPresent());
      // A new name also on the same share, so that no server keeps the old file open.
      String after =
          old.isPresent()
              ? WatchdogLevel.withFile(before, old.get().id(), share, name)
              : WatchdogLevel.addTo(before, share, name);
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
      return after;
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
  }

  /** Empty unless exactly one fence disk is on a NAS. */
  private static Optional<FenceDeviceDefinition> deviceOnNas(Definitions definitions) {
    List<FenceDeviceDefinition> all =
        definitions.fenceDevices().values().stream()
            .filter(device -> device.nfsShare().isPresent())
            .toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  /**
   * Whether the device's file has a slot for each server.
   *
   * @throws IOException if the share cannot be mounted
   */
  private boolean isUsable(FenceDeviceDefinition device, Definitions definitions)
      throws IOException, InterruptedException {
    Path directory = mount.ensure(share, DiskDeviceFactory.allowsNfs4(device));
    Path name =
        Path.of(share.mountPoint()).relativize(DiskDeviceFactory.path(device).orElseThrow());
    try (FenceDisk disk = FenceDisk.open(directory.resolve(name))) {
      for (NodeName server : definitions.servers()) {
        disk.message(server);
      }
      return true;
    } catch (IOException e) {
      return false; // If the share itself is at fault, the creation of a new file reports that.
    }
  }

  private void requireSuitable(Definitions definitions, boolean replaces) throws SetupFailure {
    if (!replaces && PairTopology.fallback(definitions) == PairTopology.Fallback.TIE_BREAKER) {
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
