package ha.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ha.api.ConsoleRoute;
import ha.api.Endpoints;
import ha.api.OrderRequest;
import ha.api.RequestLimits;
import ha.core.api.Routes;
import ha.model.json.Json;
import ha.testing.GoldenFiles;
import ha.testing.Slow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the OpenAPI description without a daemon. {@link ConsoleTokenTest} checks real responses
 * against it. {@code -Drewrite=true} regenerates the file.
 */
class OpenApiTest {
  private static final Path FILE = Path.of("../../docs/reference/openapi.json");
  static final String GENERATED = Json.pretty(Routes.openApi()) + "\n";

  private final OpenApiValidator validator = new OpenApiValidator(GENERATED);

  @Test
  void shippedFileIsCurrent() throws IOException {
    String described = ApiDescriptions.addedTo(GENERATED);
    assertThat(OpenApiValidator.documentErrors(described)).isEmpty();
    assertThat(described).contains("the used share of all CPUs");
    if (GoldenFiles.isRewriting()) {
      Files.writeString(FILE, described);
    }
    assertThat(Files.readString(FILE).equals(described))
        .as("%s is current; regenerate it with -Drewrite=true", FILE)
        .isTrue();
  }

  @Test
  @Slow
  void descriptionIsValid() {
    assertThat(OpenApiValidator.documentErrors(GENERATED)).isEmpty();
    assertThat(OpenApiValidator.documentErrors(GENERATED.replace("\"query\"", "\"url\"")))
        .isNotEmpty();
    assertThat(OpenApiValidator.documentErrors(GENERATED.replace("\"integer\"", "\"int\"")))
        .isNotEmpty();
  }

  @Test
  void everyRouteHasItsOwnOperation() {
    Stream<Map<?, ?>> operations =
        Stream.concat(
            Endpoints.ALL.stream()
                .filter(e -> !Endpoints.INTERNAL.contains(e))
                .map(e -> validator.operation(e.method().name(), e.path())),
            Stream.of(ConsoleRoute.values()).map(r -> validator.operation(r.method, r.path)));

    assertThat(operations.map(operation -> String.valueOf(operation.get("operationId"))))
        .contains("getStatus", "postJobsStart", "deleteSession")
        .doesNotHaveDuplicates();
    assertThat(Json.text(validator.operation("POST", "/v1/images/upload")))
        .contains("\"format\":\"binary\"");
    assertThat(Json.text(validator.operation("POST", "/v1/restart-daemon")))
        .contains("\"name\":\"node\",\"in\":\"query\",\"required\":true");
  }

  @Test
  void schemasRejectWhatTheDaemonRejects() {
    String valid = "{'order':{'type':'StandbyOrder','node':'bob','on':true,'reason':''}}";
    assertThat(validator.requestErrors("POST", "/v1/orders", valid.replace('\'', '"'))).isEmpty();

    for (String invalid :
        List.of(
            valid.replace("StandbyOrder", "NoOrder"),
            valid.replace("'node':'bob',", ""),
            valid.replace("true", "[]"),
            "{}")) {
      String json = invalid.replace('\'', '"');
      assertThat(validator.requestErrors("POST", "/v1/orders", json)).as(json).isNotEmpty();
      assertThatIllegalArgumentException()
          .isThrownBy(
              () -> RequestLimits.read(json.getBytes(StandardCharsets.UTF_8), OrderRequest.class));
    }
  }
}
