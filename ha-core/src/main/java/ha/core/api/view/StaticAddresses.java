package ha.core.api.view;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.vm.VmSpec;
import ha.vm.StaticAddress;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The static addresses of the VMs that are meant to run. Two guests with one are unreachable. */
public record StaticAddresses(SortedMap<ResourceId, StaticAddress> byVm) {
  public static StaticAddresses of(Definitions definitions, ClusterRecord record, Instant at) {
    SortedMap<ResourceId, StaticAddress> all = new TreeMap<>();
    StoppedVms.meantToRun(definitions, record, at)
        .forEach((vm, spec) -> StaticAddress.of(spec).ifPresent(address -> all.put(vm, address)));
    return new StaticAddresses(all);
  }

  /** With one more VM that runs, or with new settings for one. */
  public StaticAddresses with(ResourceId vm, VmSpec spec) {
    SortedMap<ResourceId, StaticAddress> all = new TreeMap<>(byVm);
    all.remove(vm);
    StaticAddress.of(spec).ifPresent(address -> all.put(vm, address));
    return new StaticAddresses(all);
  }

  /** A conflict that the cluster already has does not block other changes. */
  public void requireNoNewConflict(ApiView view) throws Refusal {
    Map<ResourceId, StaticAddress> before =
        view.definitions()
            .map(now -> of(now, view.record(), view.at()).byVm)
            .orElseGet(TreeMap::new);
    for (Map.Entry<ResourceId, StaticAddress> vm : byVm.entrySet()) {
      if (vm.getValue().equals(before.get(vm.getKey()))) {
        continue;
      }
      for (Map.Entry<ResourceId, StaticAddress> other : byVm.entrySet()) {
        if (!other.getKey().equals(vm.getKey()) && other.getValue().equals(vm.getValue())) {
          throw new Refusal(
              RequestError.VM_ADDRESS_IN_USE,
              "%s would run with the IP address of %s (%s); nothing was changed"
                  .formatted(vm.getKey(), other.getKey(), vm.getValue().address()),
              Fix.advice("give " + vm.getKey() + " another cloud-init.address"),
              Fix.hactl("stop", other.getKey()).after("first run"));
        }
      }
    }
  }
}
