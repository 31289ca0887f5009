package ha.daemon.http;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.snapshot.GuestDigest;
import ha.model.yaml.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Precedes a change to a VM of the section {@code resources} with a dry run, in which the
 * hypervisors validate it. The commit would stop the VM immediately. A typed VM is validated by its
 * job.
 */
record ValidatedApply(Function<ApiCall, CompletableFuture<ApiReply>> loop, Definitions current) {
  CompletableFuture<ApiReply> send(ApiCall call) {
    Map<ResourceId, List<String>> guests = guests(current);
    if (guests.isEmpty()) {
      return loop.apply(call);
    }
    ApplyRequest request;
    try {
      request = call.read(ApplyRequest.class);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(ApiReply.malformed(e));
    }
    if (request.dryRun() || !changesAny(guests, request)) {
      return loop.apply(call);
    }
    String dryRun = Json.text(request.asDryRun());
    return loop.apply(call.withBody(dryRun))
        .thenComposeAsync(
            reply ->
                reply.succeeded() && reply.read(ApplyAnswer.class).valid()
                    ? loop.apply(call)
                    : CompletableFuture.completedFuture(reply),
            Thread::startVirtualThread);
  }

  private static boolean changesAny(Map<ResourceId, List<String>> before, ApplyRequest request) {
    return YamlReader.definitionsIn(request.file(), request.yaml()).stream()
        .flatMap(next -> guests(next).entrySet().stream())
        .anyMatch(vm -> !before.getOrDefault(vm.getKey(), vm.getValue()).equals(vm.getValue()));
  }

  /** The digests of each VM's parameter sets. */
  private static Map<ResourceId, List<String>> guests(Definitions definitions) {
    Map<ResourceId, List<String>> guests = new TreeMap<>();
    definitions.primitives().stream()
        .filter(vm -> GuestDigest.appliesTo(vm.agent()))
        .forEach(vm ->
            guests.put(
                vm.id(),
                vm.parameters().stream()
                    .map(set -> GuestDigest.of(vm.agent(), vm.id(), set.values()))
                    .toList()));
    return guests;
  }
}
