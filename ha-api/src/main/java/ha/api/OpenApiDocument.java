package ha.api;

import java.util.List;
import java.util.Map;

/** The root object of an OpenAPI 3.1 description. {@link OpenApi} generates it. */
public record OpenApiDocument(
    String openapi,
    Map<String, Object> info,
    List<Map<String, Object>> servers,
    List<Map<String, Object>> security,
    List<Map<String, Object>> tags,
    Map<String, Map<String, Object>> paths,
    Map<String, Object> components) {}
