package ha.e2e;

import ha.model.json.Json;
import io.openapiparser.OpenApiSchemas;
import io.openapiprocessor.jsonschema.ouput.OutputConverter;
import io.openapiprocessor.jsonschema.schema.DocumentLoader;
import io.openapiprocessor.jsonschema.schema.JsonInstance;
import io.openapiprocessor.jsonschema.schema.Output;
import io.openapiprocessor.jsonschema.schema.SchemaStore;
import io.openapiprocessor.jsonschema.schema.SchemaVersion;
import io.openapiprocessor.jsonschema.validator.Validator;
import io.openapiprocessor.jsonschema.validator.steps.ValidationStep;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks an OpenAPI description, and JSON against its schemas, with an independent library. */
final class OpenApiValidator {
  private static final URI SUBJECT = URI.create("https://example.invalid/schema");

  private final Map<?, ?> document;
  private final Map<String, Object> definitions = new TreeMap<>();

  /** The schemas are closed, so that a field that they do not describe is an error too. */
  OpenApiValidator(String json) {
    document = Json.read(json.replace("#/components/schemas/", "#/$defs/"), Map.class);
    at(document, "components", "schemas")
        .forEach((name, schema) -> {
          Map<Object, Object> closed = new HashMap<>((Map<?, ?>) schema);
          if (closed.containsKey("properties")) {
            closed.put("additionalProperties", false);
          }
          definitions.put(String.valueOf(name), closed);
        });
  }

  /** The violations of the OpenAPI Initiative's schema for version 3.1, and of JSON Schema. */
  static List<String> documentErrors(String json) {
    SchemaStore store = store();
    store.register(OpenApiSchemas.OPENAPI_SCHEMA_31_ID, OpenApiSchemas.OPENAPI_SCHEMA_31);
    Map<?, ?> document = Json.read(json, Map.class);
    Object schemas = Map.of("$defs", at(document, "components", "schemas"));
    return Stream.concat(
            errors(store, OpenApiSchemas.OPENAPI_SCHEMA_31_ID, document).stream(),
            errors(store, SchemaVersion.Draft202012.getSchemaUri(), schemas).stream())
        .toList();
  }

  List<String> requestErrors(String method, String path, String body) {
    return bodyErrors(at(operation(method, path), "requestBody"), body);
  }

  List<String> responseErrors(String method, String path, int status, String body) {
    return bodyErrors(
        status == 200
            ? at(operation(method, path), "responses", "200")
            : at(document, "components", "responses", "Error"),
        body);
  }

  Map<?, ?> operation(String method, String path) {
    return at(document, "paths", path, method.toLowerCase(Locale.ROOT));
  }

  private List<String> bodyErrors(Map<?, ?> described, String body) {
    Map<Object, Object> schema =
        new HashMap<>(at(described, "content", "application/json", "schema"));
    schema.put("$defs", definitions);
    SchemaStore store = store();
    store.register(SUBJECT, schema);
    return errors(store, SUBJECT, Json.read(body, Object.class));
  }

  private static Map<?, ?> at(Map<?, ?> root, String... path) {
    Map<?, ?> found = root;
    for (String name : path) {
      found = (Map<?, ?>) Objects.requireNonNull(found.get(name), name);
    }
    return found;
  }

  /** The library has the official schemas, and must download nothing. */
  private static SchemaStore store() {
    SchemaStore store =
        new SchemaStore(
            new DocumentLoader(
                uri -> {
                  throw new IOException("unresolved reference to " + uri);
                },
                text -> Json.read(text, Object.class)));
    store.registerDraft202012();
    return store;
  }

  private static List<String> errors(SchemaStore store, URI schema, Object value) {
    ValidationStep step =
        new Validator()
            .validate(store.getSchema(schema, SchemaVersion.Draft202012), new JsonInstance(value));
    return step.isValid()
        ? List.of()
        : Objects.requireNonNull(new OutputConverter(Output.BASIC).convert(step).getErrors())
            .stream()
            .map(error -> error.getInstanceLocation() + ": " + error.getError())
            .toList();
  }
}
