package ha.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandJournal;
import ha.agents.command.CommandOutcome;
import ha.agents.command.CommandRunner;
import ha.agents.command.Commands;
import ha.agents.command.PipedProgram;
import ha.model.MonoTime;
import ha.model.backup.RepositoryAddress;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file has the output of {@code restic snapshots --json}. */
final class LargeListingTest implements Commands {
  private final Path root;
  private final Path output;

  LargeListingTest(@TempDir Path root) {
    this.root = root;
    output = root.resolve("output");
  }

  @Test
  void listsMoreThan32MiB() throws Exception {
    write(120_000);
    assertThat(Files.size(output)).isGreaterThan(32 << 20);

    assertThat(contents().leftovers()).hasSize(120_000);
  }

  @Test
  void refusesMoreSnapshotsThanTheHeapCanHold() throws Exception {
    write(ResticSnapshot.MAX_COUNT + 1000);

    assertThatThrownBy(this::contents).hasMessageContaining("more than 150000 snapshots");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "[", "[{\"id\":\"a\"}", "[{}]", "[null]", "[1]"})
  void refusesAnIncompleteOrInvalidList(String json) throws Exception {
    Files.writeString(output, json);

    assertThatThrownBy(this::contents).hasMessageContaining("unexpected list of snapshots");
  }

  private void write(int snapshots) throws IOException {
    try (Writer out = Files.newBufferedWriter(output)) {
      for (int i = 0; i < snapshots; i++) {
        out.write(
            (i == 0 ? "[" : ",")
                + """
                {"time":"2027-01-05T10:20:11.153214507Z","tree":"%1$s","paths":["/root.raw"],\
                "hostname":"alice","username":"root","tags":["ha-kind=vm","ha-name=web",\
                "ha-source=0b1f6f0e-3c55-4d0c-9a53-6d1c3f8f7a10","ha-data"],"id":"%1$s","short_id":"00000000"}\
                """
                    .formatted("%064x".formatted(i)));
      }
      out.write("]\n");
    }
  }

  private RepositoryContents contents() throws IOException, InterruptedException {
    var repositories = new ResticRepositories(this, root, root);
    var address = new RepositoryAddress("/nas");
    PrivateFiles.replace(repositories.credentials(address).resolve("password"), "password");
    return repositories.open(address).contents(Duration.ofMinutes(1));
  }

  @Override
  public PipedProgram open(Command command) throws IOException {
    return CommandRunner.system(CommandJournal.none())
        .open(Tools.command("cat", output.toString()));
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) {
    throw new AssertionError(command);
  }
}
