package ha.vm.reboot;

import ha.agents.guest.ConfiguredVm;
import ha.api.job.HostInventory;
import ha.api.job.VmHost;
import ha.jobs.JobDraft;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.Rehearsals;
import java.util.List;
import java.util.Optional;

/**
 * The guests that run on a server, but are not in the configuration.
 *
 * @param names absent if the server has not listed its guests
 */
public record UnmanagedVms(NodeName node, Optional<List<String>> names) {
  public static UnmanagedVms on(NodeName node, JobDraft draft) {
    List<String> managed =
        ConfiguredVm.all(draft.context().definitions()).stream()
            .map(ConfiguredVm::domainName)
            .toList();
    return new UnmanagedVms(
        node,
        draft.submission().hosts().stream()
            .filter(host -> host.node().equals(node))
            .findFirst()
            .flatMap(HostInventory::vm)
            .flatMap(VmHost::running)
            .map(all ->
                all.stream()
                    .filter(name -> !managed.contains(name) && !Rehearsals.owns(name))
                    .sorted()
                    .toList()));
  }

  /** For the preview of a job that can take the server down. */
  public Optional<String> warning() {
    if (names.isEmpty()) {
      return Optional.of(
          node + " could not list its VMs. Check it for VMs that the cluster does not manage.");
    }
    return names
        .filter(all -> !all.isEmpty())
        .map(all ->
            "The cluster does not manage these VMs, so they stop if %s goes down: %s."
                .formatted(node, Phrases.list(all)));
  }
}
