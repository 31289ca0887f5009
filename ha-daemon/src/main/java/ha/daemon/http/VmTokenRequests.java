package ha.daemon.http;

import ha.agents.guest.ConfiguredVm;
import ha.api.ApiError;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderRequest;
import ha.api.RequestError;
import ha.api.RequestLimits;
import ha.api.VerdictAnswer;
import ha.api.VmVerdict;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Answers a token that is limited to VMs. Such a caller has no role, so the rest of the API refuses
 * it. This class lends it a role for the few requests that it may make.
 */
record VmTokenRequests(ListenerBackend backend, HttpCaller caller, List<ResourceId> vms) {
  private static final Map<RequestError, String> OWN_MESSAGES =
      Map.of(
          RequestError.OTHER_VM_INTERRUPTED, "the request would also shut down another VM",
          RequestError.VM_NOT_MANAGED, "the VM, or a VM that depends on it, is in maintenance mode",
          RequestError.VM_WOULD_NOT_START, "the VM would not start again",
          RequestError.VM_ADDRESS_IN_USE, "another VM runs with the same IP address");

  CompletableFuture<ApiReply> answer(String method, String path, String query, byte[] body) {
    ApiCall call =
        as(AccessRole.OPERATOR).call(method, path, query, new String(body, StandardCharsets.UTF_8));
    if (call.isTo(Endpoints.STATUS)) {
      return ask(call)
          .thenApply(reply ->
              reply.succeeded()
                  ? ApiReply.ok(reduced(reply.read(ClusterStatus.class), vms))
                  : reply);
    }
    try {
      Optional<Order> order =
          Optional.of(call)
              .filter(one -> one.isTo(Endpoints.ORDER))
              .map(_ -> RequestLimits.readFromClient(body, OrderRequest.class).order());
      if (order.flatMap(VmTokenRequests::poweredVm).filter(this::allows).isPresent()) {
        // The token has no preview, so it accepts no other VM's interruption.
        var request = new OrderRequest(order.orElseThrow(), Optional.of(List.of()));
        return ask(call.withBody(Json.text(request))).thenApply(VmTokenRequests::withoutOtherVms);
      }
    } catch (IllegalArgumentException e) {
      return CompletableFuture.completedFuture(ApiReply.malformed(e));
    }
    ApiReply refusal = ApiReply.failed(refusal());
    backend.audit().recordFailure(caller.call(Endpoints.STATUS), method + " " + path, refusal);
    return CompletableFuture.completedFuture(refusal);
  }

  /** These refusals can name VMs that the token must not see. */
  static ApiReply withoutOtherVms(ApiReply reply) {
    if (reply.succeeded()) {
      return reply;
    }
    ApiError error = reply.read(ApiError.class);
    return OWN_MESSAGES.entrySet().stream()
        .filter(message -> error.is(message.getKey()))
        .findFirst()
        .map(message ->
            ApiReply.failed(
                message.getKey(),
                message.getValue() + "; nothing was changed",
                Fix.advice("ask an administrator")))
        .orElse(reply);
  }

  /** Another kind of resource may have taken the name since. */
  private boolean allows(ResourceId vm) {
    return vms.contains(vm) && ConfiguredVm.named(backend.definitions().get(), vm).isPresent();
  }

  ApiError refusal() {
    return ApiError.of(
        RequestError.PERMISSION_DENIED,
        "this token can use only the screen and the power buttons of " + Phrases.all(vms),
        Fix.advice("ask an administrator"));
  }

  private HttpCaller as(AccessRole role) {
    return new HttpCaller(caller.author(), caller.groups(), caller.browser(), Optional.of(role));
  }

  private CompletableFuture<ApiReply> ask(ApiCall call) {
    return backend.ask(call).orTimeout(ApiHttpHandler.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static Optional<ResourceId> poweredVm(Order order) {
    return switch (order) {
      case Order.RestartOrder restart -> Optional.of(restart.resource());
      case Order.TargetRoleOrder power
          when power.role() == Role.STARTED || power.role() == Role.STOPPED ->
          Optional.of(power.resource());
      case Order _ -> Optional.empty();
    };
  }

  static ClusterStatus reduced(ClusterStatus all, List<ResourceId> vms) {
    return new ClusterStatus(
        all.at(),
        all.cluster(),
        all.answeredBy(),
        all.leader(),
        all.term(),
        new ClusterStatus.QuorumStatus(
            all.quorum().held(),
            all.quorum().votes(),
            all.quorum().needed(),
            all.quorum().total(),
            "",
            Optional.empty()),
        all.revision(),
        Optional.empty(),
        all.maintenance(),
        all.settled(),
        List.of(),
        List.of(),
        all.vms().stream().filter(vm -> vms.contains(vm.id())).toList(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        List.of(),
        all.protection().map(verdict -> ownAnswers(verdict, vms)));
  }

  private static ClusterProtection ownAnswers(ClusterProtection all, List<ResourceId> vms) {
    return new ClusterProtection(
        all.vms().stream()
            .filter(one -> vms.contains(one.vm()))
            .map(VmTokenRequests::withoutReasons)
            .toList(),
        List.of());
  }

  /** A reason can name other VMs, and describes the hosts. */
  private static VmVerdict withoutReasons(VmVerdict verdict) {
    return new VmVerdict(
        verdict.vm(),
        verdict.node(),
        verdict.answers().stream()
            .map(one -> new VerdictAnswer(one.question(), one.result(), one.checked(), List.of()))
            .toList());
  }
}
