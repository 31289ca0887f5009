package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.cli.command.BuiltInCommands;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The command line itself: help, completion, mistakes, commands of other modules. */
class CommandLineTest {
  @TempDir private Path directory;

  private Run.How run() {
    return new Run.How(directory.resolve("no.sock"));
  }

  @Test
  void withoutADaemonItSaysHowToGetOne() {
    Run run = run().hactl("status");

    assertThat(run.code()).isEqualTo(ExitCode.NO_QUORUM);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .startsWith(
            "error: the daemon is not running [daemon-not-running]\n  where:    " + directory)
        .contains("systemctl start had");
  }

  @Test
  void theOptionNamesTheSocketBeforeAndAfterTheCommand() {
    String other = directory.resolve("other.sock").toString();

    assertThat(run().hactl("--socket", other, "status").err()).contains(other);
    assertThat(run().hactl("status", "--socket", other).err()).contains(other);
  }

  @Test
  void nodeAfterTheResourceIsShownItsOption() {
    assertThat(run().hactl("migrate", "web", "bob").err())
        .contains("if bob is a node: hactl migrate web --to bob");
    assertThat(run().hactl("cleanup", "web", "bob").err()).contains("hactl cleanup web --node bob");
    assertThat(run().hactl("stop", "web", "bob").err()).doesNotContain("is a node");
  }

  @Test
  void errorsAreJsonToo() {
    assertThat(run().hactl("status", "-o", "json").err()).contains("\"kind\" : \"UNREACHABLE\"");
  }

  @Test
  void helpListsEveryCommand() {
    Run run = run().hactl("--help");

    assertThat(run.code()).isEqualTo(ExitCode.OK);
    assertThat(run.out())
        .contains(new BuiltInCommands().names())
        .contains("greet", "witness")
        .contains("Exit codes:");
  }

  static Stream<String> commands() {
    return new BuiltInCommands().names().stream();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasHelp(String name) {
    Run run = run().hactl(name, "--help");

    assertThat(run.out()).startsWith("Usage: hactl " + name);
    assertThat(run.code()).isEqualTo(ExitCode.OK);
  }

  @Test
  void helpOfOneCommand() {
    assertThat(run().hactl("help", "standby").out()).startsWith("Usage: hactl standby");
  }

  @Test
  void versionIsToldWithoutADaemon() {
    assertThat(run().hactl("--version").out()).startsWith("hactl ").contains("Java 25");
    assertThat(run().hactl("version").out()).isEqualTo(run().hactl("-V").out());
  }

  @Test
  void aMistypedCommandGetsASuggestion() {
    Run run = run().hactl("statsu");

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("statsu").contains("perhaps").contains("status");
  }

  @Test
  void anUnknownSubcommandListsTheValidOnesUnlessItIsATypo() {
    assertThat(run().hactl("token", "delete", "anna").err())
        .contains("one of", "revoke")
        .doesNotContain("perhaps");
    assertThat(run().hactl("vm", "backup", "web").err()).contains("one of setup, run");
    assertThat(run().hactl("token", "revok", "anna").err()).contains("perhaps revoke");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "backup web | perhaps hactl vm backup, hactl node backup",
        "restore alice.zip | perhaps hactl vm restore, hactl node restore",
        "snapshot web | perhaps hactl vm snapshot",
        "agent run web monitor | perhaps agents",
        "vm move web | migrate",
        "vm delete web | remove",
        "vm snapshot delete web old | remove",
        "vm backup delete 1234 | remove",
        "volume delete data | remove",
        "resource create web dummy | add",
        "resource update web a=b | set",
        "resource delete web | remove",
        "key renew | rotate",
        "quorum lead-alone | force",
        "fence test bob --really | hactl fence test --help",
        "volume create data --size 1G --volume-group vg0 | hactl volume create --help",
        "volume create data --size 1G --physical-disk /dev/sdb | hactl volume create --help",
        "vm resize web --memory 1G | hactl vm resize --help",
        "vm create web --iso a.iso --disk /dev/sdb | --physical-disk /dev/sdb"
      })
  void aWrongNameFailsAndLeadsToTheRightOne(String line, String advice) {
    Run run = run().hactl(line.split(" ", -1));

    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains(advice);
  }

  @Test
  void nothingAtAllIsAUsageError() {
    assertThat(run().hactl().code()).isEqualTo(ExitCode.USAGE);
    assertThat(run().hactl("fence").code()).isEqualTo(ExitCode.USAGE);
    assertThat(run().hactl("migrate").code()).isEqualTo(ExitCode.USAGE);
    assertThat(run().hactl("status", "-o", "xml").code()).isEqualTo(ExitCode.USAGE);
    assertThat(run().hactl("migrate", "a b").err()).contains("only letters, digits and");
  }

  @Test
  void completionsKnowEveryCommand() {
    assertThat(run().hactl("completion", "bash").out()).contains("unstandby").contains("rotate");
    assertThat(run().hactl("completion", "zsh").out()).contains("bashcompinit");
    assertThat(run().hactl("completion", "fish").out())
        .contains("complete -c hactl -n '__fish_use_subcommand' -a 'status'")
        .contains("rotate");
    assertThat(run().hactl("completion", "bash").out()).contains("|connect-timeout=|", "|drbd|");
    assertThat(run().hactl("completion", "fish").out()).contains("connect-timeout= ");
    assertThat(run().hactl("completion", "csh").code()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void otherModulesAddCommands() {
    assertThat(run().hactl("greet").out()).isEqualTo("hello\n");
    assertThat(run().hactl("greet", "status").out()).isEqualTo("hello status\n");
  }
}
