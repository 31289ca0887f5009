package ha.model.backup;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.NodeName;
import ha.model.backup.BackupSubject.SubjectKind;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.read.CronValidator;
import ha.model.yaml.syntax.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ScheduleSyntaxTest {
  private static final String FILE =
      """
      cluster: {name: a, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}}
      backup: {repository: /mnt/nas, %s}
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          02:30               | 0 30 2 * * ?
          9:05                | 0 5 9 * * ?
          30 2 * * *          | 0 30 2 * * ?
          0 */6 1,15 * *      | 0 0 */6 1,15 * ?
          0 22 * * 1-5        | 0 0 22 ? * MON,TUE,WED,THU,FRI
          0 22 * * 0          | 0 0 22 ? * SUN
          0 22 * * 5-7        | 0 0 22 ? * FRI,SAT,SUN
          0 22 * * 0-7        | 0 0 22 ? * SUN,MON,TUE,WED,THU,FRI,SAT
          0 22 * * sat-sun,3  | 0 0 22 ? * SAT,SUN,WED
          0 22 * * */2        | 0 0 22 ? * SUN,TUE,THU,SAT
          0 0 22 ? * 1-5      | 0 0 22 ? * 1-5
          """)
  void aScheduleKeepsTheMeaningOfItsSyntax(String text, String quartz) {
    assertThat(settings("schedule: '" + text + "'").schedule()).contains(quartz);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"0 2 * * ?", "0 2 1 * MON", "0 2 * * 8", "0 2 * * monday", "24:00", "2:3"})
  void aDoubtfulScheduleIsRefused(String text) {
    assertThat(read("schedule: '" + text + "'").findings())
        .anyMatch(finding ->
            finding.severity() == Finding.Severity.ERROR && finding.message().contains(text));
  }

  @Test
  void numericWeekdaysOfQuartzGetAWarning() {
    assertThat(read("schedule: '0 0 22 ? * 1-5,6#2'").findings())
        .anyMatch(finding -> finding.message().contains("runs on SUN-THU,FRI#2"));
    assertThat(read("schedule: '0 22 * * 1-5'").findings())
        .noneMatch(finding -> finding.message().contains("runs on"));
  }

  @Test
  void aVmCanHaveItsOwnSchedule() {
    BackupSettings settings = settings("schedules: {alice: '04:00'}");

    assertThat(settings.scheduleOf(new BackupSubject(SubjectKind.VM, "alice", "1")))
        .contains("0 0 4 * * ?");
    assertThat(settings.scheduleOf(new BackupSubject(SubjectKind.VM, "web", "2")))
        .contains("0 0 2 * * ?");
    assertThat(settings.scheduleOf(BackupSubject.of("a", new NodeName("alice"))))
        .contains("0 0 2 * * ?");
  }

  @Test
  void theScheduleOfAnUnknownVmGetsAWarning() {
    String yaml =
        FILE.formatted("schedules: {mail: '04:00', mial: '05:00'}")
            + "vms: {mail: {disks: {root: {size: 1G}}}}";
    ReadResult result = new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", yaml);

    assertThat(result.definitions()).isPresent();
    assertThat(result.findings())
        .filteredOn(finding -> finding.message().contains("backup schedule"))
        .singleElement()
        .asString()
        .contains("'mial'", "write mail", "config-unused-schedule");
  }

  private static ReadResult read(String keys) {
    return new YamlReader(CronValidator.SHAPE_ONLY).read("cluster.yaml", FILE.formatted(keys));
  }

  private static BackupSettings settings(String keys) {
    return read(keys).definitions().orElseThrow().backup().orElseThrow();
  }
}
