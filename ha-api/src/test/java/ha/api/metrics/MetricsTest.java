package ha.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiJson;
import ha.api.ClusterStatus;
import ha.api.MetricFacts;
import ha.testing.GoldenFiles;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses recorded responses of a cluster that has lost a node and cannot fence it. A split brain, a
 * shared disk, an override, backups and a failed stop were added. {@code -Drewrite=true}
 * regenerates the golden file.
 */
class MetricsTest {
  private static final Path ANSWERS = Path.of("src/test/resources/ha/api/metrics");
  private static final Path EXAMPLES = Path.of("..", "config-examples", "monitoring");
  private static final Pattern NAME = Pattern.compile("\\b(ha_cluster|had)_\\w+");

  /** This name comes from ha_cluster_exporter, and breaks a naming rule of Prometheus. */
  private static final String INHERITED =
      "ha_cluster_pacemaker_fail_count non-histogram and non-summary metrics should not have"
          + " \"_count\" suffix";

  @TempDir private Path directory;

  private static <T> T read(String name, Class<T> type) throws IOException {
    return ApiJson.read(Files.readAllBytes(ANSWERS.resolve(name)), type);
  }

  private static String text() throws IOException {
    return Metrics.text(
        Optional.of(read("status.json", ClusterStatus.class)),
        read("facts.json", MetricFacts.class),
        Duration.ofMillis(12));
  }

  /** Runs {@code promtool} from Debian's package prometheus, and returns its output. */
  private String promtool(String input, String... arguments) throws Exception {
    Path in = Files.writeString(directory.resolve("in"), input);
    Path out = directory.resolve("out");
    List<String> command = Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList();
    try {
      new ProcessBuilder(command)
          .directory(EXAMPLES.toFile())
          .redirectInput(in.toFile())
          .redirectErrorStream(true)
          .redirectOutput(out.toFile())
          .start()
          .waitFor();
    } catch (IOException e) {
      Needs.missing("promtool is missing");
      throw e;
    }
    return Files.readString(out).strip();
  }

  @Test
  void matchesTheGoldenFile() throws Exception {
    Path golden = ANSWERS.resolve("metrics.txt");
    GoldenFiles.check(golden, text());
  }

  @Test
  @NeedsPackages
  void promtoolReportsOnlyInheritedFindings() throws Exception {
    assertThat(promtool(text(), "check", "metrics")).isEqualTo(INHERITED);
  }

  @Test
  void otherMetricsAreExportedWithoutAStatus() throws Exception {
    MetricFacts facts = read("facts.json", MetricFacts.class);

    assertThat(Metrics.text(Optional.empty(), facts, Duration.ZERO))
        .contains("ha_cluster_scrape_success{collector=\"pacemaker\"} 0")
        .contains("ha_cluster_corosync_quorate 1")
        .doesNotContain("ha_cluster_pacemaker_resources", "had_settled");
  }

  /** All metrics that the two dashboards of ha_cluster_exporter query. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "pacemaker_nodes{node=\"bob\",type=\"member\",status=\"dc\"} 1",
        "pacemaker_nodes{node=\"alice\",type=\"member\",status=\"unclean\"} 1",
        "pacemaker_nodes{node=\"alice\",type=\"member\",status=\"online\"} 0",
        "pacemaker_resources{node=\"carol\",resource=\"vm\",role=\"started\",managed=\"true\",",
        "pacemaker_migration_threshold{node=\"carol\",resource=\"web\"} 3",
        "pacemaker_fail_count{node=\"carol\",resource=\"web\"} +Inf",
        "pacemaker_node_attributes{node=\"bob\",name=\"promotion-store\",value=\"5\"} 1",
        "pacemaker_config_last_change 1",
        "pacemaker_location_constraints{constraint=\"vm-prefers-carol\",node=\"carol\",",
        "corosync_quorum_votes{type=\"expected_votes\"} 3",
        "corosync_quorum_votes{type=\"highest_expected\"} 3",
        "corosync_quorum_votes{type=\"total_votes\"} 2",
        "corosync_quorum_votes{type=\"quorum\"} 2",
        "corosync_quorate 1",
        "corosync_ring_errors 2",
        "sbd_devices{device=\"/dev/disk/by-id/shared\",status=\"healthy\"} 1"
      })
  void exportsTheMetricsOfTheHaClusterExporterDashboards(String sample) throws Exception {
    assertThat(text()).contains("\nha_cluster_" + sample);
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yml", "alerts-test.yml", "grafana.json"})
  void exportsEveryMetricThatTheExamplesUse(String file) throws Exception {
    Set<String> asked = names(Files.readString(EXAMPLES.resolve(file)));

    assertThat(asked).isNotEmpty();
    assertThat(names(text())).containsAll(asked);
  }

  private static Set<String> names(String text) {
    return new TreeSet<>(NAME.matcher(text).results().map(MatchResult::group).toList());
  }

  @Test
  @NeedsPackages
  void exampleAlertRulesPassTheirTests() throws Exception {
    assertThat(promtool("", "check", "rules", "alerts.yml")).contains("SUCCESS");
    assertThat(promtool("", "test", "rules", "alerts-test.yml")).endsWith("SUCCESS");
  }
}
