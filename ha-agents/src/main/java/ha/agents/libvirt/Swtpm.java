package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.ToolRun;
import ha.agents.ToolRun.Answer;
import ha.agents.command.Pause;
import ha.agents.command.ProcFs;
import ha.agents.command.ProcessView;
import ha.agents.command.Signals;
import ha.host.domain.FirmwareXml;
import ha.model.MonoTime;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import ha.model.vm.FirmwarePackage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The process that emulates a domain's TPM. libvirt cannot run it, because libvirt would create a
 * new TPM on the shared device at the start of a migration.
 */
record Swtpm(AgentCall call, String uuid) {
  /** The time that swtpm gets to exit after SIGTERM. */
  private static final Duration KILL_DELAY = Duration.ofSeconds(10);

  /** The shell's exit code for a missing program. */
  private static final int NOT_FOUND = 127;

  /** Call this before the domain starts on this node. */
  AgentResult start(Path device, Path system) throws InterruptedException {
    return new ToolRun(call).changeBy(call.deadline(), script(device, system)).result("swtpm");
  }

  /** Call this before the domain migrates. QEMU sends the state to the new process. */
  AgentResult startOn(String host, Path device, Path system) throws InterruptedException {
    String command =
        script(device, system).stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" "));
    MonoTime deadline = call.clock().now().plus(call.share(4, Duration.ofMinutes(2)));
    return new ToolRun(call)
        .changeBy(deadline, List.of("ssh", "-o", "BatchMode=yes", "--", host, command))
        .result("ssh");
  }

  private List<String> script(Path device, Path system) {
    try (InputStream script =
        Objects.requireNonNull(Swtpm.class.getResourceAsStream("start-swtpm.sh"))) {
      return List.of(
          "sh",
          "-c",
          new String(script.readAllBytes(), StandardCharsets.UTF_8),
          "start-swtpm.sh",
          socket(),
          device.toString(),
          Virsh.local(call).driver().uri(),
          system.toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Lets a separate swtpm load a copy of the state.
   *
   * @return false if swtpm rejects the state
   * @throws IOException if that is unknown
   */
  boolean accepts(byte[] state, Path scratch) throws IOException, InterruptedException {
    try {
      PrivateFiles.replace(scratch, state);
      // Its input is empty, so swtpm exits as soon as the TPM is initialized.
      Answer answer =
          new ToolRun(call)
              .change(
                  "sh",
                  "-c",
                  "exec swtpm chardev --tpm2 --flags not-need-init --tpmstate \"$0\" --fd 3"
                      + " 3<>/dev/null",
                  "backend-uri=file://" + scratch);
      if (answer instanceof Answer.Exited exited && exited.code() == NOT_FOUND) {
        throw new IOException(FirmwarePackage.SWTPM.obstacle().text());
      }
      if (answer instanceof Answer.Exited exited) {
        return exited.ok();
      }
      throw new IOException(answer.result("swtpm").reason());
    } finally {
      Files.deleteIfExists(scratch);
    }
  }

  /** True unless the process has certainly exited. */
  boolean mayRun() {
    return pid().isPresent();
  }

  /** Succeeds when the process can no longer write to the device. QEMU must have exited. */
  AgentResult stop() throws InterruptedException {
    MonoTime killAt = call.clock().now().plus(call.share(16, KILL_DELAY));
    Pause pause = new Pause();
    for (Optional<Long> pid = pid(); pid.isPresent(); pid = pid()) {
      Signals.toProcess(pid.get(), call.clock().now().before(killAt) ? Signals.TERM : Signals.KILL);
      if (call.remaining().isZero()) {
        return new AgentResult.TimedOut("swtpm has not exited: process " + pid.get());
      }
      pause.rest(call.remaining());
    }
    try {
      for (String suffix : List.of("", ".log", ".pid")) {
        Files.deleteIfExists(Path.of(socket() + suffix));
      }
    } catch (IOException e) {
      // The next start replaces these files.
    }
    return AgentResult.OK;
  }

  private Optional<Long> pid() {
    return OptionalFiles.text(Path.of(socket() + ".pid"))
        .map(String::strip)
        .filter(digits -> digits.matches("\\d{1,9}"))
        .map(Long::valueOf)
        .filter(this::isOwnProcess);
  }

  /** An exiting process loses its command line before it closes its files. */
  private boolean isOwnProcess(long pid) {
    String words =
        String.join(
            "", OptionalFiles.words(Path.of("/proc/" + pid + "/cmdline")).orElse(List.of()));
    return switch (ProcFs.system().find(pid)) {
      case ProcFs.Found.Gone _ -> false;
      case ProcFs.Found.Unreadable _ -> words.contains(socket());
      case ProcFs.Found.There(ProcessView process) ->
          process.alive()
              && process.name().equals("swtpm")
              && (words.isEmpty() || words.contains(socket()));
    };
  }

  private String socket() {
    return FirmwareXml.tpmSocket(uuid);
  }
}
