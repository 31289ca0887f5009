package ha.cli.command.support;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ClusterStatus;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.model.Phrases;
import ha.model.message.Fix;
import java.util.List;
import java.util.stream.Stream;

/** Errors for unknown names, with suggestions. */
public final class SimilarNames {
  private SimilarNames() {}

  public static List<String> nodes(ClusterStatus status) {
    return status.nodes().stream().map(n -> n.name().value()).toList();
  }

  public static List<String> resources(ClusterStatus status) {
    return status.allResources().stream()
        .flatMap(r ->
            Stream.concat(
                Stream.of(r.id().value()), r.instances().stream().map(i -> i.id().base())))
        .distinct()
        .toList();
  }

  /** Neither a node nor a resource has that name. */
  public static CommandFailure notFound(String name, ClusterStatus status) {
    List<String> known = Stream.concat(nodes(status).stream(), resources(status).stream()).toList();
    return notFound(RequestError.NO_SUCH_NAME, "node or resource", name, known);
  }

  /** The error for an unknown name; {@code kind} is "node" or "resource". */
  public static CommandFailure notFound(String kind, String name, List<String> known) {
    return notFound(
        kind.equals("node") ? RequestError.NO_SUCH_NODE : RequestError.NO_SUCH_RESOURCE,
        kind,
        name,
        known);
  }

  private static CommandFailure notFound(
      RequestError code, String kind, String name, List<String> known) {

    return new CommandFailure(
        ApiError.of(
                Kind.NOT_FOUND,
                code,
                "there is no " + kind + " '" + name + "'",
                Fix.hactl("status"))
            .at("", Phrases.perhaps(name, known)));
  }
}
