package ha.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Replica.Staleness;
import ha.model.NodeName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class ReplicaSetTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final List<NodeName> BOTH = List.of(ALICE, BOB);
  private static final String PRIMARY =
      "role=Primary disk=UpToDate peer=peer,Connected,Secondary,UpToDate";
  private static final String SECONDARY =
      "role=Secondary disk=UpToDate peer=peer,Connected,Primary,UpToDate";
  private static final String CUT = " disk=UpToDate peer=peer,Connecting,Unknown,DUnknown";
  private static final String ALONE =
      " disk=UpToDate peer=peer,StandAlone,Unknown,DUnknown generation=";

  record Row(
      String name,
      ReplicaSet set,
      List<NodeName> current,
      boolean survivesLossOfAlice,
      boolean redundant) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Row> reportedRows() {
    return List.of(
        new Row("in sync", set(PRIMARY, SECONDARY), BOTH, true, true),
        new Row(
            "cable cut, alice writes",
            set("role=Primary" + CUT, "role=Secondary" + CUT),
            List.of(ALICE),
            false,
            false),
        new Row(
            "cable cut, bob writes",
            set("role=Secondary" + CUT, "role=Primary" + CUT),
            List.of(BOB),
            true,
            false),
        new Row(
            "cable cut, VM stopped",
            set("role=Secondary" + CUT, "role=Secondary" + CUT),
            BOTH,
            false,
            false),
        new Row(
            "alice writes without her disk",
            set(
                "role=Primary disk=Diskless peer=peer,Connected,Secondary,UpToDate",
                "role=Secondary disk=UpToDate peer=peer,Connected,Primary,Diskless"),
            List.of(BOB),
            true,
            false),
        new Row(
            "alice is a client without a disk",
            set(
                "role=Primary disk=Client peer=peer,Connected,Secondary,UpToDate",
                "role=Secondary disk=UpToDate peer=peer,Connected,Primary,Client"),
            List.of(BOB),
            true,
            false),
        new Row("split brain, bob is Primary", splitBrain(), List.of(), false, false));
  }

  static List<Row> staleOrMarkedRows() {
    return List.of(
        new Row(
            "was in sync, is no longer monitored",
            set(
                Replica.asStale(PRIMARY, Staleness.NOT_MONITORED),
                Replica.asStale(SECONDARY, Staleness.NOT_MONITORED)),
            List.of(),
            false,
            false),
        new Row(
            "alice is unreachable, and may be writing",
            set(Replica.asStale(PRIMARY, Staleness.UNREACHABLE), "role=Secondary" + CUT),
            List.of(),
            false,
            false),
        new Row("alice is off", onlyBob("role=Secondary" + CUT), List.of(BOB), true, false),
        new Row(
            "alice is off, and bob is marked",
            onlyBob(Replica.asMarked("role=Secondary" + CUT)),
            List.of(),
            false,
            false),
        new Row(
            "bob is still marked",
            set(PRIMARY, Replica.asMarked(SECONDARY)),
            List.of(ALICE),
            false,
            false),
        new Row("only bob has reported", onlyBob(PRIMARY), List.of(BOB), true, false),
        new Row("stopped", ReplicaSet.EMPTY, List.of(), false, false));
  }

  @ParameterizedTest
  @MethodSource({"reportedRows", "staleOrMarkedRows"})
  void answersEachQuestion(Row row) {
    assertThat(row.set().current()).isEqualTo(row.current());
    assertThat(row.set().survivesLossOf(ALICE)).isEqualTo(row.survivesLossOfAlice());
    assertThat(row.set().isRedundant()).isEqualTo(row.redundant());
  }

  @Test
  void thePrimaryIsBackedUpDuringASplitBrain() {
    assertThat(splitBrain().splitBrain()).isPresent();
    assertThat(splitBrain().backupSources()).containsExactly(BOB);
  }

  @Test
  void aSecondaryIsBackedUpOnlyWhileItGetsEveryWrite() {
    assertThat(set(PRIMARY, SECONDARY).backupSources()).isEqualTo(BOTH);
    assertThat(set(PRIMARY, Replica.asMarked(SECONDARY)).backupSources()).containsExactly(ALICE);
    assertThat(set("role=Primary" + CUT, "role=Secondary" + CUT).backupSources())
        .containsExactly(ALICE);
    assertThat(onlyBob(SECONDARY).backupSources()).isEmpty();
    assertThat(set(PRIMARY, SECONDARY + " stalled=disk").backupSources()).containsExactly(ALICE);
  }

  @Test
  void aPrimaryWithoutItsDiskIsNotBackedUp() {
    assertThat(
            set(
                    "role=Primary disk=Diskless peer=peer,Connected,Secondary,UpToDate",
                    "role=Secondary disk=UpToDate peer=peer,Connected,Primary,Diskless")
                .backupSources())
        .containsExactly(BOB);
  }

  private static ReplicaSet splitBrain() {
    return set("role=Secondary" + ALONE + "AA,11", "role=Primary" + ALONE + "BB,11");
  }

  private static ReplicaSet set(String alice, String bob) {
    return new ReplicaSet(List.of(Replica.read(ALICE, alice), Replica.read(BOB, bob)));
  }

  private static ReplicaSet onlyBob(String bob) {
    return new ReplicaSet(List.of(Replica.read(BOB, bob)));
  }
}
