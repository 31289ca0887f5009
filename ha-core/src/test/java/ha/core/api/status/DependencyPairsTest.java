package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Dependencies;
import ha.api.Dependencies.Dependency;
import ha.api.Endpoints;
import ha.core.api.HandlerScene;
import ha.core.controller.state.DependencyPairs;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DependencyPairsTest extends HandlerScene {
  private List<String> sentences(String constraints) {
    activeConfig =
        read(
            """
            cluster: {name: test, fencing: false}
            nodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}
            resources:
              disk: {agent: stateful, promotable: true}
              a: {agent: dummy}
              b: {agent: dummy}
              c: {agent: dummy}
            tags: {both: [a, b]}
            constraints:
            """
                + constraints);
    return answer(call(Endpoints.DEPENDENCIES, "", "", alone()), Dependencies.class)
        .dependencies()
        .stream()
        .map(Dependency::text)
        .toList();
  }

  @Test
  void pairsDescribeRolesAndOptionalConstraints() {
    assertThat(
            sentences(
                """
                - order: [disk.promote, a]
                - together: [a, disk.promoted]
                - {apart: [a, b], score: 100}
                """))
        .containsExactly(
            "a starts after disk is promoted",
            "a runs where disk is promoted",
            "a runs elsewhere than b runs, if possible");
  }

  @Test
  void theMembersOfAGroupDependOnEachOther() {
    activeConfig =
        read(
            YAML.replace("{agent: dummy}", "{group: {ip: {agent: dummy}, nginx: {agent: dummy}}}"));
    assertThat(DependencyPairs.of(activeConfig).dependencies())
        .extracting(Dependency::text)
        .containsExactly("nginx starts after ip starts", "nginx runs where ip runs");
  }

  @Test
  void tagExpandsToItsMembers() {
    assertThat(sentences("- order: [c, both]\n"))
        .containsExactly("a starts after c starts", "b starts after c starts");
  }

  @Test
  void resourceSetsExpandToPairs() {
    assertThat(
            sentences(
                """
                - order-sets: [{resources: [a, b]}, {resources: [c]}]
                - together-sets: [{resources: [a, b], sequential: false}, {resources: [c]}]
                """))
        .containsExactly(
            "b starts after a starts",
            "c starts after b starts",
            "a runs where c runs",
            "b runs where c runs");
  }
}
