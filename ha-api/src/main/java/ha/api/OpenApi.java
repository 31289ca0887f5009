package ha.api;

import static ha.model.json.JsonSchemas.object;

import ha.api.ConsoleRoute.RouteBody;
import ha.model.definition.AccessRole;
import ha.model.json.JsonSchemas;
import ha.model.key.Spelling;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes the public {@link Endpoints} and every {@link ConsoleRoute} in the OpenAPI format. */
public final class OpenApi {
  private static final String EVERYWHERE = "common";
  private static final String SOCKET = "socket-only";
  private static final String CONSOLE = "console-only";

  private final JsonSchemas schemas = new JsonSchemas("#/components/schemas/");

  /** One operation of the description. */
  public record DescribedRoute(
      String method,
      String path,
      AccessRole role,
      String tag,
      Class<? extends Record> query,
      RouteBody request,
      RouteBody answer,
      String purpose) {}

  private OpenApi() {}

  public static OpenApiDocument generate(Stream<DescribedRoute> endpoints) {
    return new OpenApi()
        .document(
            Stream.concat(endpoints, Stream.of(ConsoleRoute.values()).map(OpenApi::described))
                .toList());
  }

  /** With {@code forOneNode}, the URL names a node, even if the request has a body. */
  public static DescribedRoute described(
      Endpoint<?, ?> e, AccessRole role, boolean socketOnly, boolean forOneNode) {
    boolean get = e.method() == Endpoint.Method.GET;
    Class<? extends Record> target = forOneNode ? Queries.OfNode.class : Queries.All.class;
    return new DescribedRoute(
        e.method().name(),
        e.path(),
        role,
        socketOnly ? SOCKET : EVERYWHERE,
        get ? e.request() : target,
        get ? RouteBody.NOTHING : RouteBody.json(e.request()),
        RouteBody.json(e.answer()),
        e.purpose());
  }

  private static DescribedRoute described(ConsoleRoute r) {
    return new DescribedRoute(
        r.method, r.path, r.role, CONSOLE, r.query, r.request, r.answer, r.purpose);
  }

  private OpenApiDocument document(List<DescribedRoute> routes) {
    routes.forEach(route -> route.request().record().ifPresent(schemas::ofRequest));
    Map<String, Map<String, Object>> paths = new TreeMap<>();
    for (DescribedRoute route : routes) {
      paths
          .computeIfAbsent(route.path(), _ -> new TreeMap<>())
          .put(route.method().toLowerCase(Locale.ROOT), operation(route));
    }
    Map<String, Object> error =
        object("description", "An error", "content", content(RouteBody.json(ApiError.class)));
    return new OpenApiDocument(
        "3.1.0",
        object(
            "title", "ha",
            "version", "1",
            "description",
                "The API of the cluster daemon had. Any release can add routes, fields and enum"
                    + " values. See docs/reference/api.md."),
        List.of(
            object(
                "url", "https://{node}:7806",
                "description", "The web console's port on any server",
                "variables", object("node", object("default", "localhost")))),
        List.of(object("token", List.of())),
        List.of(
            object("name", EVERYWHERE, "description", "On the Unix socket and the console's port"),
            object("name", SOCKET, "description", "Only on the Unix socket, which needs no token"),
            object("name", CONSOLE, "description", "Only on the console's port")),
        paths,
        object(
            "securitySchemes",
            object(
                "token",
                object(
                    "type", "http", "scheme", "bearer", "description", "See hactl token create")),
            "responses",
            object("Error", error),
            "schemas",
            schemas.named()));
  }

  private Map<String, Object> operation(DescribedRoute route) {
    Map<String, Object> operation =
        object(
            "operationId", operationId(route),
            "summary", route.purpose(),
            "tags", List.of(route.tag()),
            "x-minimum-role", Spelling.of(route.role()));
    if (route.tag().equals(SOCKET) || route.equals(described(ConsoleRoute.LOG_IN))) {
      operation.put("security", List.of());
    }
    List<Map<String, Object>> parameters =
        Stream.of(route.query().getRecordComponents()).map(this::parameter).toList();
    if (!parameters.isEmpty()) {
      operation.put("parameters", parameters);
    }
    if (!route.request().equals(RouteBody.NOTHING)) {
      operation.put("requestBody", object("required", true, "content", content(route.request())));
    }
    operation.put(
        "responses",
        object(
            "200", object("description", "Success", "content", content(route.answer())),
            "default", object("$ref", "#/components/responses/Error")));
    return operation;
  }

  /** Builds an operation ID such as {@code postJobsStart}. */
  private static String operationId(DescribedRoute route) {
    return route.method().toLowerCase(Locale.ROOT)
        + Pattern.compile("[/-](.)")
            .matcher(route.path().substring("/v1".length()))
            .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
  }

  private Map<String, Object> parameter(RecordComponent component) {
    boolean optional = component.getType() == Optional.class;
    Type type =
        optional
            ? ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0]
            : component.getGenericType();
    return object(
        "name",
        component.getName(),
        "in",
        "query",
        "required",
        !optional,
        "schema",
        schemas.ofRequest(type));
  }

  private Map<String, Object> content(RouteBody body) {
    return object(
        body.mediaType(),
        object(
            "schema",
            body.record()
                .map(schemas::ofAnswer)
                .orElse(
                    body.equals(RouteBody.BYTES)
                        ? object("type", "string", "format", "binary")
                        : object("type", "string"))));
  }
}
