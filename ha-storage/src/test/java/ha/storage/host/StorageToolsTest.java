package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import org.junit.jupiter.api.Test;

final class StorageToolsTest {
  /** Like LVM, the tool closes its JSON report after the error. */
  private static final String TOOL =
      "echo '{[{'; echo 'Permission denied' >&2; printf '}\\n]\\n}\\n'; exit $0";

  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(CommandRunner.system(CommandJournal.none()), ""));

  @Test
  void aFailedQueryShowsTheErrorOutput() {
    assertThatThrownBy(() -> tools.query("sh", "-c", TOOL, "5"))
        .hasMessage("sh -c exited with code 5: Permission denied");
  }

  @Test
  void warningsDoNotBlockOrChangeASuccessfulQuery() throws Exception {
    assertThat(tools.query("sh", "-c", "seq 100000 >&2; " + TOOL, "0")).isEqualTo("{[{\n}\n]\n}\n");
  }
}
