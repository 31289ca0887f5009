package ha.agents.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.posix.ProgramFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests reading the output of long-running programs. */
class CommandFollowerTest {
  @TempDir Path directory;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  private Following follow(String script) {
    Command command =
        Command.of(
            List.of("/bin/sh", "-c", script, "sh", directory.toString()),
            new TreeMap<>(Map.of("PATH", "/usr/bin:/bin")));
    return CommandRunner.system(new CommandJournal(directory.resolve("notes"), ProcFs.system()))
        .follow(command, lines::add);
  }

  private long notes() throws Exception {
    try (var all = Files.list(directory.resolve("notes"))) {
      return all.count();
    }
  }

  @Test
  void linesArriveImmediatelyAndClosingKillsTheProgram() throws Exception {
    Following following = follow("echo $$; sleep 3600 & wait");
    await().until(() -> lines.size() == 1);
    long pid = Long.parseLong(lines.getFirst());
    assertThat(Signals.exists(pid)).isTrue();
    await().until(() -> notes() == 1);
    following.close();
    await().until(() -> notes() == 0 && !Signals.exists(pid));
    await().until(() -> new ProcessSession(ProcFs.system(), pid).members().isEmpty());
  }

  @Test
  void theProgramIsKilledEvenIfTheDaemonExitsImmediately() throws Exception {
    SeparateJvm.run(CommandFollowerTest.class, directory.resolve("pid").toString());
    long pid = Long.parseLong(Files.readString(directory.resolve("pid")));
    ProcessSession session = new ProcessSession(ProcFs.system(), pid);
    try {
      await().atMost(Duration.ofSeconds(30)).until(() -> session.members().isEmpty());
    } finally {
      session.signal(Signals.KILL);
    }
  }

  /** A daemon that follows a program, saves its process ID, and exits. */
  public static void main(String[] arguments) throws Exception {
    Command command =
        Command.of(List.of("/bin/sh", "-c", "echo $$; exec /bin/sleep 600"), new TreeMap<>());
    CompletableFuture<String> pid = new CompletableFuture<>();
    try (Following _ = CommandRunner.system(CommandJournal.none()).follow(command, pid::complete)) {
      Files.writeString(Path.of(arguments[0]), pid.get());
    }
    Runtime.getRuntime().halt(0);
  }

  @Test
  void restartsACommandThatExits() {
    try (Following _ =
        follow("echo one; test -e $1/again || { : > $1/again; exit; }; sleep 3600")) {
      await().until(() -> lines.equals(List.of("one", "one")));
    }
  }

  @Test
  void retriesAMissingProgram() throws Exception {
    Path program = directory.resolve("program");
    Command command =
        Command.of(List.of(program.toString()), new TreeMap<>(Map.of("PATH", "/usr/bin:/bin")));
    try (Following _ = CommandRunner.system(CommandJournal.none()).follow(command, lines::add)) {
      ProgramFiles.write(program, "rwxr-xr-x", "#!/bin/sh\necho here; sleep 3600\n");
      await().until(() -> lines.equals(List.of("here")));
    }
  }
}
