package ha.model.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.json.Json;
import ha.model.snapshot.OperationRecord.Answer;
import ha.model.snapshot.OperationRecord.Given;
import ha.model.snapshot.OperationRecord.Imported;
import ha.model.snapshot.OperationRecord.Migration;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.OperationRecord.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Daemons of other versions and saved situations have an operation as one flat object. */
final class OperationRecordTest {
  private static final String FLAT =
      """
      {"resource":"disk:0","operation":"migrate_to","interval":"PT10S",\
      "agent":{"standard":"ha","provider":null,"type":"xen"},"callId":7,\
      "status":"DONE","exitCode":1,"expectedExitCode":0,"exitReason":"no",\
      "lastRun":"2026-01-01T00:00:00Z","lastChange":"2026-01-01T00:00:01Z","executionTime":"PT3S",\
      "migrationSource":"alice","migrationTarget":"bob",\
      "parametersDigest":"a","restartDigest":"b","restartParameters":["x"],"openDigest":"c",\
      "secretParameters":["p"],"lastFailure":true,"lockedSince":null,"container":"box"}\
      """;

  private static final OperationRecord PARTS =
      new OperationRecord(
          new OperationKey(new ResourceId("disk:0"), "migrate_to", Duration.ofSeconds(10)),
          AgentRef.builtIn("xen"),
          7,
          new Answer(Status.DONE, 1, 0, "no"),
          new Timing(
              Optional.of(Instant.parse("2026-01-01T00:00:00Z")),
              Optional.of(Instant.parse("2026-01-01T00:00:01Z")),
              Optional.of(Duration.ofSeconds(3))),
          new Migration(Optional.of(new NodeName("alice")), Optional.of(new NodeName("bob"))),
          new Given("a", "b", Optional.of(List.of("x")), "c", List.of("p")),
          new Imported(true, Optional.empty(), Optional.of(new ResourceId("box"))));

  @Test
  void itsPartsStandSideBySide() {
    assertThat(Json.text(PARTS)).isEqualTo(FLAT);
    assertThat(Json.read(FLAT, OperationRecord.class)).isEqualTo(PARTS);
  }

  @Test
  void fieldsMissingInOlderRecordsGetDefaults() {
    String older =
        """
        {"resource":"web","operation":"start","interval":"PT0S","callId":1,"status":"DONE",\
        "exitCode":0,"expectedExitCode":0,"exitReason":"","parametersDigest":"","restartDigest":"",\
        "openDigest":"","agent":{"standard":"ha","type":"xen"}}\
        """;
    OperationRecord read = Json.read(older, OperationRecord.class);

    assertThat(read.given()).isEqualTo(Given.UNKNOWN);
    assertThat(read.migration()).isEqualTo(Migration.NONE);
    assertThat(read.imported()).isEqualTo(Imported.NOTHING);
  }
}
