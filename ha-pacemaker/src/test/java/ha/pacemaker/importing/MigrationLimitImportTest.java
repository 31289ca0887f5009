package ha.pacemaker.importing;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.yaml.write.YamlWriter;
import org.junit.jupiter.api.Test;

class MigrationLimitImportTest {
  private static Imported imported(String limit) {
    return ImportSample.CRM.imported("node alice\nproperty migration-limit=" + limit);
  }

  @Test
  void keepsALimit() {
    Imported result = imported("4");
    assertThat(YamlWriter.write(result.definitions())).contains("migration-limit: 4");
    assertThat(result.notes().toString()).doesNotContain("migration-limit");
  }

  @Test
  void unlimitedBecomesTheMaximum() {
    Imported result = imported("-1");
    assertThat(YamlWriter.write(result.definitions())).contains("migration-limit: 1000");
    assertThat(result.notes().toString()).contains("means unlimited").doesNotContain("not a valid");
  }

  @Test
  void reportsAnInvalidLimit() {
    Imported result = imported("many");
    assertThat(YamlWriter.write(result.definitions())).doesNotContain("migration-limit:");
    assertThat(result.notes().toString())
        .contains("migration-limit='many' of cluster is not a valid");
  }
}
