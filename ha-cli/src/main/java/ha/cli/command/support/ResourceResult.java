package ha.cli.command.support;

import ha.api.ClusterStatus;
import ha.api.Dependencies;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.ProgressPage;
import ha.api.Reply;
import ha.api.ResourceStatus;
import ha.cli.Session;
import ha.model.ResourceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Detects that a request about one resource has a result while unrelated resources are busy. */
final class ResourceResult {
  private final Session session;
  private final ResourceId resource;
  private final Verdict.Test test;
  private final Set<ResourceId> failed = new TreeSet<>();
  private final Map<String, ResourceId> tops = new TreeMap<>();

  /** The resource, its dependencies and its dependents. Empty until they have been queried. */
  private final Set<ResourceId> related = new TreeSet<>();

  private ResourceResult(Session session, ResourceId resource, Verdict.Test test) {
    this.session = session;
    this.resource = resource;
    this.test = test;
  }

  /** Empty if the request does not name a resource. */
  static Optional<ResourceResult> of(Session session, Order order, Verdict.Test test) {
    Optional<ResourceId> named =
        switch (order) {
          case Order.MigrateOrder migrate -> Optional.of(migrate.resource());
          case Order.TargetRoleOrder role -> Optional.of(role.resource());
          case Order.RestartOrder restart -> Optional.of(restart.resource());
          case Order.CleanupOrder cleanup -> cleanup.resource();
          case Order _ -> Optional.empty();
        };
    return named.map(resource -> new ResourceResult(session, resource, test));
  }

  /** Call this for each page. An idle resource without a result may be part of a later plan. */
  boolean isFinal(ProgressPage page) {
    page.events().stream()
        .filter(event -> event.kind() == ProgressPage.Kind.FAILED)
        .forEach(event -> event.resource().ifPresent(failed::add));
    List<ResourceId> busy = page.busy().orElse(List.of());
    if (busy.isEmpty()
        || busy.contains(resource)
        || !queryRelated()
        || busy.stream().anyMatch(this::isRelated)) {
      return false;
    }
    return failed.stream().anyMatch(this::isRelated)
        || (session.attempt(Endpoints.STATUS)
                instanceof Reply.Done<ClusterStatus>(ClusterStatus status)
            && test.of(status).ok());
  }

  private boolean queryRelated() {
    if (related.isEmpty()
        && session.attempt(Endpoints.DEPENDENCIES)
            instanceof Reply.Done<Dependencies>(Dependencies all)
        && session.attempt(Endpoints.STATUS)
            instanceof Reply.Done<ClusterStatus>(ClusterStatus status)) {
      for (ResourceStatus top : status.resources()) {
        for (ResourceStatus part : top.all()) {
          tops.put(part.id().base(), top.id());
          part.instances().forEach(instance -> tops.put(instance.id().base(), top.id()));
        }
      }
      Set<ResourceId> affected =
          all.more() ? Set.copyOf(tops.values()) : all.withDependents(Set.of(resource), this::top);
      related.addAll(all.withRequired(affected, this::top));
    }
    return !related.isEmpty();
  }

  private boolean isRelated(ResourceId id) {
    return related.contains(top(id));
  }

  private ResourceId top(ResourceId id) {
    return tops.getOrDefault(id.base(), id);
  }
}
