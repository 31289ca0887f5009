package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.Constraint;
import ha.pacemaker.cib.CibDocument;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the import of constraints left by {@code crm_resource --ban} and {@code --move}. */
class ManualMovesTest {
  private static final String CIB =
      """
      <cib><configuration><nodes><node id="1" uname="alice"/></nodes>
       <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
       <constraints>
        <rsc_location id="cli-ban-web-on-alice" rsc="web" role="Started" node="alice"
          score="-INFINITY"/>
        <rsc_location id="cli-prefer-web" rsc="web" role="Started">
         <rule id="cli-prefer-rule-web" score="INFINITY" boolean-op="and">
          <expression id="e" attribute="#uname" operation="eq" value="alice" type="string"/>
          <date_expression id="cli-prefer-lifetime-end-web" operation="lt"
            end="2026-03-01 12:00:00Z"/>
         </rule>
        </rsc_location>
        <rsc_location id="client-web" rsc="web" node="alice" score="5"/>
       </constraints></configuration></cib>
      """;

  @Test
  void activeMoveIsKeptAndReported() {
    Imported imported = imported("2026-02-28T00:00:00Z");

    assertThat(imported.definitions().constraints())
        .extracting(Constraint::id)
        .containsExactly("cli-ban-web-on-alice", "cli-prefer-web", "client-web");
    assertThat(imported.notes().stream().filter(n -> n.kind() == ImportNote.Kind.TO_DO))
        .extracting(ImportNote::text)
        .contains(
            "constraint cli-ban-web-on-alice was left behind by a manual move or ban and applies"
                + " permanently",
            "constraint cli-prefer-web was left behind by a manual move or ban and applies until"
                + " 2026-03-01T12:00:00Z")
        .noneMatch(text -> text.contains("client-web"));
  }

  @Test
  void expiredMoveIsOmitted() {
    Imported imported = imported("2026-03-01T12:00:00Z");

    assertThat(imported.definitions().constraints())
        .extracting(Constraint::id)
        .containsExactly("cli-ban-web-on-alice", "client-web");
    assertThat(imported.notes())
        .anyMatch(n ->
            n.kind() == ImportNote.Kind.LEFT_OUT
                && n.text().contains("cli-prefer-web")
                && n.text().contains("expired at 2026-03-01T12:00:00Z"));
  }

  private static Imported imported(String now) {
    return PacemakerImport.of(
        CibDocument.read("cib.xml", CIB.getBytes(StandardCharsets.UTF_8), () -> ZoneOffset.UTC),
        Optional.empty(),
        Instant.parse(now));
  }
}
