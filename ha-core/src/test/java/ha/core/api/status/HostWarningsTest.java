package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.api.HandlerScene;
import ha.core.api.view.ApiView;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.NodeReport;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HostWarningsTest extends HandlerScene {
  @Test
  void theStatusShowsAHostProblemWithItsRemedyEvenWithoutALeader() {
    HostProblem full = new HostProblem("/var/lib/had is full", "it is fenced", "free space");
    Map<String, String> attributes =
        Map.of(HostProblem.Kind.STATE_DISK.attribute(), full.write(), "#host/other", "malformed");
    ApiView s = alone();
    ApiView view =
        new ApiView(
            s.at(),
            s.self(),
            s.record(),
            s.definitions(),
            s.term(),
            s.leader(),
            s.leading(),
            new NodeReport(1, List.of(), List.of(), new TreeMap<>(attributes), false, List.of()),
            s.quorum(),
            s.links(),
            s.programs(),
            s.format(),
            s.counts(),
            List.of(),
            Set.of(),
            List.of());

    assertThat(new StatusBuilder(view).problems())
        .filteredOn(problem -> problem.text().startsWith("on alice, "))
        .allSatisfy(problem -> {
          assertThat(problem.code().orElseThrow().value()).isEqualTo("state-disk-problem");
          assertThat(problem.fields()).containsOnlyKeys("node", "detail", "next");
          assertThat(problem.subject()).isEmpty();
        })
        .map(problem -> problem.text() + " | " + problem.remedy())
        .containsExactly("on alice, /var/lib/had is full | free space");
  }
}
