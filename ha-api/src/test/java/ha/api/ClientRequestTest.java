package ha.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ha.api.job.JobMessages.JobRequest;
import ha.model.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClientRequestTest {
  private static final String JOB =
      """
      {"request": {"type": "CreateVolume", "name": "db", "bytes": 1024,
      "target": {"nodes": ["alice"], "disks": {"alice": "/dev/sdb"}},
      "fileSystem": {"type": "XFS", "directory": "/srv"}}, "dryRun": true, "reason": "test"}\
      """;

  private static <T> T read(String json, Class<T> type) {
    return RequestLimits.readFromClient(json.getBytes(UTF_8), type);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "dryRun"                | "dry_run"                      | unknown field 'dry_run'; did you mean 'dryRun'?
          "dryRun"                | "dryrun"                       | unknown field 'dryrun'; did you mean 'dryRun'?
          "reason"                | "x": null, "reason"            | unknown field 'x'; expected request, dryRun, reason, preview
          "nodes"                 | "node"                         | unknown field 'request.target.node'; did you mean 'nodes'?
          "name"                  | "dryRun": true, "name"         | unknown field 'request.dryRun'; expected type, name,
          "dryRun": true,         | ``                             | the required field 'dryRun' is missing
          "bytes": 1024,          | ``                             | the required field 'request.bytes' is missing
          "type": "CreateVolume", | ``                             | the required field 'request.type' is missing
          true                    | null                           | field 'dryRun' must be true or false
          true                    | "no"                           | field 'dryRun' must be true or false
          true                    | "false"                        | field 'dryRun' must be true or false
          true                    | ""                             | field 'dryRun' must be true or false
          true                    | 0                              | field 'dryRun' must be true or false
          true                    | true, "dryRun": false          | field 'dryRun' is given twice
          "name"                  | "type": "RemoveVolume", "name" | field 'request.type' is given twice
          "/dev/sdb"              | "/dev/sdb", "alice": "/dev/sda" | field 'request.target.disks.alice' is given twice
          "test"                  | null                           | field 'reason' must be a string
          "db"                    | 7                              | field 'request.name' must be a string
          1024                    | "1024"                         | field 'request.bytes' must be an integer
          1024                    | 1.5                            | field 'request.bytes' must be an integer
          ["alice"]               | "alice"                        | field 'request.target.nodes' must be an array
          ["alice"]               | ["alice", null]                | field 'request.target.nodes[1]' must be a string
          "XFS"                   | 0                              | field 'request.fileSystem.type' must be a string
          "XFS"                   | "0"                            | unknown value in field 'request.fileSystem.type'; expected EXT4,
          "XFS"                   | "xfs"                          | unknown value in field 'request.fileSystem.type'; did you mean 'XFS'?
          "CreateVolume"          | "CreateVolumes"                | unknown value in field 'request.type'; did you mean 'CreateVolume'?
          "CreateVolume"          | {}                             | unknown value in field 'request.type'
          "test"}                 | "test"} {"dryRun": false}      | the request has more text after its JSON object
          "test"}                 | "test"                         | the request is not valid JSON at line 3
          """)
  void namesTheWrongField(String right, String wrong, String message) {
    assertThat(JOB).containsOnlyOnce(right);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(JOB.replace(right, wrong), JobRequest.class))
        .withMessageStartingWith(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "dryRun"                              | "preview": null, "dryRun"
          1024                                  | 1024.0
          "type": "CreateVolume", "name": "db", | "name": "db", "port": null, "type": "CreateVolume",
          {"request"                            | \uFEFF {"request"
          """)
  void acceptsOtherFormsOfTheSameRequest(String usual, String other) {
    assertThat(read(JOB.replace(usual, other), JobRequest.class))
        .isEqualTo(Json.read(JOB, JobRequest.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{\"without\": null}"})
  void aListMayBeLeftOut(String json) {
    assertThat(read(json, KeyRenewal.class).without()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"\"", "3600", "\"10s\""})
  void aTimeIsNeitherEmptyNorANumber(String until) {
    String json =
        """
        {"order": {"type": "StandbyOrder", "node": "bob", "on": true, "reason": "", "until": %s}}
        """
            .formatted(until);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(json, OrderRequest.class))
        .withMessage(
            "field 'order.until' must be a string in the format of ISO 8601, such as"
                + " 2027-01-31T12:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2", "{\"token\": hunter2}", "{\"token\": [\"hunter2\"]}"})
  void noValueIsQuoted(String json) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(json, ConsoleLogin.class))
        .withMessageNotContaining("hunter2")
        .withNoCause();
  }

  @Test
  void aForwardedRequestMayHaveTheFieldsOfAnotherVersion() {
    byte[] json = JOB.replace("\"reason\"", "\"later\": 1, \"reason\"").getBytes(UTF_8);

    assertThat(RequestLimits.read(json, JobRequest.class).dryRun()).isTrue();
  }
}
