package ha.setup;

import ha.setup.preflight.HostPreparation;
import ha.setup.preflight.NetworkAdvice;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import java.util.List;
import java.util.Optional;

/**
 * Prepares this server for VMs. Each part can be skipped, and a finished part asks nothing.
 *
 * @param number 1 on the first server, 2 on the second one and so on, for the proposed addresses
 */
record VmHostQuestions(SetupQuestions questions, HostPreparation host, int number) {
  /** See {@link NewNode#prepareForVms}. */
  void run(boolean keepsLinks) throws SetupFailure {
    network(keepsLinks);
    services();
    host.missingSoftware()
        .forEach(advice ->
            dialogue().concern(PreflightIssue.warns(SetupCode.HOST_NOT_PREPARED, advice, "")));
    dataDisk();
  }

  private Dialogue dialogue() {
    return questions.dialogue();
  }

  private void network(boolean keepsLinks) throws SetupFailure {
    NetworkAdvice advice = host.networkAdvice(number, !keepsLinks);
    if (advice.notes().isEmpty()) {
      return;
    }
    advice.notes().forEach(dialogue()::say);
    // The commands follow the question, so that nobody pastes them as its answer.
    if (!questions.prepared()
        && dialogue().canAsk()
        && questions.yes("network", "Continue without this change?", false)) {
      return;
    }
    if (!advice.commands().isEmpty()) {
      dialogue().say("Paste these commands into a root shell on this server, and then reboot it:");
      dialogue().command(String.join("\n", advice.commands()));
      dialogue().say("");
    }
    if (!questions.prepared()) {
      throw new SetupFailure(
          SetupCode.HOST_NOT_PREPARED,
          "the network of this server is not ready",
          "make the changes above, reboot, and repeat the command");
    }
  }

  private void services() throws SetupFailure {
    List<String> changes = host.pendingChanges();
    if (changes.isEmpty()) {
      return;
    }
    dialogue().say("Only the cluster may start VMs and open their disks. The setup can:");
    changes.forEach(change -> dialogue().say("  " + change));
    if (questions.yes("prepare-host", "Make these changes?", true)) {
      List<PreflightIssue> issues = host.makeChanges();
      issues.forEach(dialogue()::concern);
      if (issues.isEmpty()) {
        dialogue().well("The changes were made");
      }
    }
  }

  private void dataDisk() throws SetupFailure {
    Optional<String> group = host.clusterVolumeGroup();
    if (group.isPresent()) {
      dialogue().well("The disks of VMs go into the volume group " + group.get());
      return;
    }
    List<String> blank = host.blankDisks();
    if (blank.isEmpty() && questions.written("data-disk").isEmpty()) {
      dialogue()
          .say(
              "This server has no blank disk. To use an existing volume group, add --vg to hactl vm"
                  + " create.");
      return;
    }
    dialogue().say("These disks have no partitions and no file system:");
    host.describeDisks(blank).forEach(line -> dialogue().say("  " + line));
    String disk =
        questions.askOptional(
            "data-disk",
            "",
            answer ->
                answer.isEmpty() || blank.contains(host.canonicalPath(answer))
                    ? ""
                    : answer + " is not one of the blank disks " + blank);
    if (disk.isEmpty()) {
      dialogue().say("To choose the disk later, run on this server: hactl init --vms");
      return;
    }
    try {
      dialogue()
          .well(
              "The disks of VMs go into the new volume group %s on %s"
                  .formatted(host.createVolumeGroup(disk), disk));
    } catch (HostPreparation.PreparationFailure e) {
      throw new SetupFailure(
          SetupCode.HOST_NOT_PREPARED,
          String.valueOf(e.getMessage()),
          "choose another disk, and repeat the command");
    }
  }
}
