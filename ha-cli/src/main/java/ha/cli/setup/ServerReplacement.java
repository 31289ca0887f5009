package ha.cli.setup;

import ha.api.Endpoints;
import ha.api.ReplicatedVolumes;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.job.PatchDetail;
import ha.model.snapshot.Standing;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.setup.ClusterYaml;
import ha.setup.Dialogue;
import ha.setup.NodeRename;
import ha.setup.SetupFailure;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options and the additional steps of {@code hactl init --replace}. */
final class ServerReplacement {
  @Option(
      names = "--replace",
      paramLabel = "NODE",
      description =
          "Replace this server with a new or reinstalled one of any name, and copy the volumes to"
              + " it. If the old server is online, its VMs are migrated and it is powered off"
              + " first.")
  private @Nullable NodeName old;

  @Option(
      names = "--disk",
      paramLabel = "DEVICE",
      description =
          "With --replace: the blank data disk of the new server. Omit it if the server has the old"
              + " data disk.")
  private @Nullable String disk;

  @Option(
      names = {"-y", "--yes"},
      description = "With --replace: power off the old server without a confirmation.")
  private boolean yes;

  /** Makes sure that the old server is off and is no longer needed. False if that has failed. */
  boolean prepare(Context context, boolean possible) throws SetupFailure {
    if (old == null ? disk != null : !possible) {
      throw new SetupFailure(
          SetupCode.ANSWER_INVALID,
          old == null
              ? "--disk needs --replace"
              : "--replace needs a running cluster, and cannot be combined with another setup",
          "on the server that stays, run: hactl init --replace NODE");
    }
    if (old == null) {
      return true;
    }
    Session session = new Session(context);
    List<NodeName> others = new ArrayList<>(session.definitions().servers());
    others.remove(session.here());
    if (!others.contains(old)) {
      throw new SetupFailure(
          SetupCode.NODE_NOT_REPLACEABLE,
          "'%s' is not one of the other servers (%s)".formatted(old, Phrases.list(others)),
          "run the command on a server that stays; if the new server has already joined, remove any"
              + " 'votes: 0' from its entry with hactl config edit, and run: hactl volume"
              + " replicate");
    }
    requireCurrentData(session, old);
    if (session.status().node(old).orElseThrow().standing() == Standing.MEMBER
        && !retire(context, old)) {
      return false;
    }
    Optional<PreflightIssue> refusal =
        PreflightIssue.refusal(new RunningCluster(context, session).against(old.value()));
    if (refusal.isPresent()) {
      throw new SetupFailure(refusal.get());
    }
    requireCurrentData(session, old);
    return true;
  }

  private boolean retire(Context context, NodeName node) {
    JobStarter jobs = new JobStarter(context, new JobOptions());
    var request = new VolumeRequest.PatchServers(List.of(node), PatchDetail.PatchMode.RETIRE);
    List<String> consequences = new ArrayList<>();
    try {
      consequences.addAll(jobs.send(request, true).warnings());
    } catch (CommandFailure e) {
      context
          .err()
          .println(
              "If " + node + " cannot be repaired, shut it down yourself, and repeat the command.");
      throw e;
    }
    consequences.add(
        "This migrates the VMs away from %s, disables its daemon, and powers it off. Until the new server is in sync, nothing can fail over to it."
            .formatted(node));
    consequences.add(
        "If the new server has an older CPU or one from another vendor, the VMs will need a"
            + " restart. The join checks that.");
    consequences.add(
        "To undo this before a new server has joined, boot %s, and run there: systemctl enable --now had"
            .formatted(node));
    new Consent(context, yes).ask(consequences, "Power off " + node + "?");
    return jobs.run(request) == ExitCode.OK;
  }

  /** The old server's disks may have the only current data (safety rule S15). */
  private static void requireCurrentData(Session session, NodeName node) throws SetupFailure {
    List<String> current =
        session.ask(Endpoints.VOLUMES).volumes().stream()
            .filter(volume -> !volume.current().isEmpty())
            .map(ReplicatedVolumes.Volume::resource)
            .toList();
    for (ManagedVolume volume : session.ask(Endpoints.MANAGED_VOLUMES).volumes()) {
      if (volume.complete()
          && volume.on(node).isPresent()
          && !current.contains(volume.name().value())) {
        throw new SetupFailure(
            SetupCode.NODE_NOT_REPLACEABLE,
            "no other server has a running, current replica of " + volume.name(),
            "keep the data disk of %s, and check hactl drbd status; to let a reinstalled %1$s join with that disk, run hactl init without --replace"
                .formatted(node));
      }
    }
  }

  boolean renames(String joined) {
    return old != null && !old.value().equals(joined);
  }

  ClusterYaml viewFor(String joining, ClusterYaml cluster, Dialogue dialogue) {
    if (old == null || !renames(joining) || !(cluster instanceof RunningCluster running)) {
      return cluster;
    }
    if (running.session().status().node(old).orElseThrow().fenceDevices().size() > 1) {
      dialogue.say(
          joining
              + " gets only its BMC as a fence device. Afterward, set up its other fencing levels"
              + " again.");
    }
    return new RenamingCluster(
        running,
        new NodeRename(old.value(), joining),
        running.session().revision(Optional.empty()));
  }

  /** Gives the server that has joined its replicas, or names the command for that. */
  int replicate(Context context, Dialogue dialogue, String joined) {
    Session session = new Session(context);
    Definitions definitions = session.definitions();
    ManagedVolumeList managed =
        session
            .attempt(Endpoints.MANAGED_VOLUMES)
            .done()
            .orElse(new ManagedVolumeList(List.of(), List.of()));
    List<String> volumes =
        managed.volumes().stream()
            .filter(ManagedVolume::complete)
            .filter(volume ->
                volume.isSingle()
                    || volume.on(old == null ? new NodeName(joined) : old).isPresent())
            .map(volume -> volume.name().value())
            .toList();
    if (volumes.isEmpty()) {
      return ExitCode.OK;
    }
    List<String> words = new ArrayList<>(List.of("volume", "replicate", "--node", joined));
    String again =
        "To give %s its replicas, run: hactl %s (with --disk DEVICE for a blank disk)"
            .formatted(joined, String.join(" ", words));
    words.addAll(disk == null ? List.of() : List.of("--disk", disk));
    words.addAll(definitions.servers().size() > 2 ? volumes : List.of());
    int code = old == null ? ExitCode.OK : NestedCommand.run(context, words);
    if (old == null || code != ExitCode.OK) {
      dialogue.say(again);
      return code;
    }
    // The entries of these VMs no longer name the old server.
    for (VmRecord vm : managed.vms()) {
      if (renames(joined)
          && !definitions.vms().getOrDefault(vm.name(), vm.spec()).equals(vm.spec())) {
        code =
            Math.max(code, NestedCommand.run(context, List.of("vm", "apply", vm.name().value())));
      }
    }
    return code;
  }
}
