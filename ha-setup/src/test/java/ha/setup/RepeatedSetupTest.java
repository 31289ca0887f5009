package ha.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.setup.Doubles.FakeMachine;
import ha.setup.Doubles.FakePerson;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hactl init} is run again after an interruption. */
class RepeatedSetupTest {
  private final FakeMachine alice = new FakeMachine("alice", 1);

  private void prepare(FakePerson person, Path draft) throws SetupFailure {
    person.answers("Password", "right");
    new FirstServer(SetupQuestions.of("hactl init", person).savingTo(draft), alice, alice.facts())
        .prepare(FirstServer.BmcNeed.REQUIRED, true);
  }

  @Test
  void earlierAnswersAreProposedAgain(@TempDir Path directory) throws Exception {
    Path draft = directory.resolve("had/init-answers");
    FakePerson first =
        new FakePerson()
            .answers("Name of the cluster", "web")
            .answers("this server's BMC", "10.0.9.1");
    alice.loses = true;
    assertThatThrownBy(() -> prepare(first, draft)).hasMessage("the power went");
    assertThat(draft).content().contains("10.0.9.1").doesNotContain("right");

    prepare(new FakePerson(), draft);

    assertThat(alice.files.get(FirstServer.DEFINITIONS)).contains("name: web", "10.0.9.1");
    assertThat(draft).doesNotExist();
  }
}
