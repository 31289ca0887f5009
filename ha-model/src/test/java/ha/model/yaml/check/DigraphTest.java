package ha.model.yaml.check;

import static java.util.Comparator.comparing;
import static java.util.Comparator.reverseOrder;
import static org.assertj.core.api.Assertions.assertThat;

import ha.model.definition.SourcePosition;
import ha.model.yaml.check.Digraph.Edge;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DigraphTest {
  private static Edge<Integer> step(int from, int to) {
    return new Edge<>(from, to, SourcePosition.NONE);
  }

  private static List<List<Integer>> cycles(List<Edge<Integer>> steps) {
    List<List<Integer>> found = new ArrayList<>();
    new Digraph<Integer>().add(steps, (path, closing) -> found.add(path));
    return found;
  }

  @Test
  void eachCycleIsReportedOnceAtItsClosingEdge() {
    assertThat(
            cycles(
                List.of(
                    step(1, 2),
                    step(2, 3),
                    step(3, 1),
                    step(3, 4),
                    step(4, 5),
                    step(5, 5),
                    step(5, 4))))
        .containsExactly(List.of(1, 2, 3), List.of(5), List.of(4, 5));
  }

  /** A search for each edge would take hours. */
  @Test
  @Timeout(100)
  void longAcyclicPathsTakeLinearTime() {
    List<Edge<Integer>> forward =
        IntStream.range(0, 100_000).mapToObj(i -> step(i, i + 1)).toList();
    List<Edge<Integer>> backward = new ArrayList<>(forward);
    backward.sort(comparing(Edge<Integer>::from, reverseOrder()));

    assertThat(cycles(forward)).isEmpty();
    assertThat(cycles(backward)).isEmpty();
  }
}
