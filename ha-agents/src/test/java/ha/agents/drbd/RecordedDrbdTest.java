package ha.agents.drbd;

import ha.agents.AgentResult;
import ha.host.Recording;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdState;
import ha.model.NodeName;
import java.io.IOException;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Parses recorded output of the DRBD tools from the whole life cycle of a volume. */
class RecordedDrbdTest {
  private static final DrbdPeers NOBODY_KNOWN =
      new DrbdPeers(new TreeMap<>(), Set.of(), new NodeName("alice"), DrbdConf.UNKNOWN, false);

  @Test
  void everyStateIsReadAsItWas() throws IOException {
    String read =
        Recording.all("drbd-events2").stream()
            .map(r -> r.place() + ": " + sentence(r.output()))
            .collect(Collectors.joining("\n", "", "\n"));

    Recording.check("drbd", read);
  }

  private static String sentence(String output) {
    return switch (Drbd.Found.in("r0", output, _ -> true)) {
      case Drbd.Found.Absent() -> "not known to the kernel";
      case Drbd.Found.Unclear(AgentResult why) -> "unclear: " + why.reason();
      case Drbd.Found.There(DrbdState state) ->
          state.role()
              + " "
              + state.disks()
              + (state.isSuspended() ? ", held back: " + state.suspended() : "")
              + state.connections().stream()
                  .map(c -> ", peer " + c.state() + " " + c.role() + " " + c.disks())
                  .collect(Collectors.joining())
              + (state.isInSync() ? "; in sync" : "; " + state.ailments())
              + ReplicaScore.of(state, NOBODY_KNOWN)
                  .map(score -> "; score " + score.value())
                  .orElse("; not to be promoted");
    };
  }
}
