package ha.agents.process;

import ha.agents.command.ProcFs;
import ha.agents.command.ProcessSession;
import ha.agents.command.ProcessView;
import ha.agents.command.Signals;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines whether a program is running, and finds all its processes.
 *
 * @param directory contains one record file for each program, which is replaced atomically
 */
record ProgramProcesses(Path directory, ProcFs processes) {
  /** The state of a program. */
  sealed interface State {
    record Running(RunRecord record) implements State {}

    record Stopped(String reason) implements State {}

    /** The program has exited, but some of its children are still running. */
    record Remains(RunRecord record, List<ProcessView> left) implements State {
      String sentence() {
        return "the program has exited, but "
            + left.size()
            + " of its processes are still running: "
            + Phrases.list(left);
      }
    }

    /** The state cannot be determined. */
    record Unclear(String reason) implements State {}
  }

  State look(ResourceId resource) {
    RunRecord record;
    try {
      record = RunRecord.parse(Files.readString(file(resource)));
    } catch (NoSuchFileException e) {
      return new State.Stopped("");
    } catch (IOException | IllegalArgumentException e) {
      return new State.Unclear(
          file(resource)
              + " cannot be read: "
              + e.getMessage()
              + "; make sure that the program is not running, then remove that file");
    }
    try {
      return look(resource, record);
    } catch (IOException e) {
      return new State.Unclear("cannot list the processes of this host: " + e);
    }
  }

  void note(ResourceId resource, RunRecord record) throws IOException {
    PrivateFiles.replace(file(resource), record.text());
  }

  void forget(ResourceId resource) throws IOException {
    Files.deleteIfExists(file(resource));
  }

  private Path file(ResourceId resource) {
    return directory.resolve("r-" + resource.value() + ".run");
  }

  private State look(ResourceId resource, RunRecord record) throws IOException {
    if (!processes.bootId().equals(record.bootId())) {
      return new State.Stopped("the host has rebooted since the program was started");
    }
    if (record.pid() == 0) {
      return adopt(resource, record);
    }
    return switch (processes.find(record.pid())) {
      case ProcFs.Found.Unreadable unreadable -> new State.Unclear(unreadable.reason());
      case ProcFs.Found.Gone gone -> ended(record);
      case ProcFs.Found.There there ->
          there.view().startTicks() == record.startTicks() && there.view().alive()
              ? new State.Running(record)
              : ended(record);
    };
  }

  private State ended(RunRecord record) throws IOException {
    List<ProcessView> left = members(record);
    return left.isEmpty()
        ? new State.Stopped("the program has exited")
        : new State.Remains(record, left);
  }

  /** Finds the process if the daemon died before it could record the PID. */
  private State adopt(ResourceId resource, RunRecord record) throws IOException {
    List<ProcessView> marked = marked(record);
    for (ProcessView p : marked) {
      if (p.session() == p.pid()) {
        RunRecord found = record.running(p.pid(), p.startTicks());
        note(resource, found);
        return new State.Running(found);
      }
    }
    return marked.isEmpty()
        ? new State.Stopped("the program was never started")
        : new State.Remains(record, marked);
  }

  /**
   * The live processes of a program: its session, their descendants, and all that have its mark.
   *
   * @throws IOException if processes cannot be listed
   */
  List<ProcessView> members(RunRecord record) throws IOException {
    List<ProcessView> found = new ArrayList<>(marked(record));
    if (record.pid() != 0 && !reused(record)) {
      for (ProcessView p : new ProcessSession(processes, record.pid()).members()) {
        if (!found.contains(p)) {
          found.add(p);
        }
      }
    }
    return List.copyOf(found);
  }

  /** True if the PID now belongs to another process. */
  private boolean reused(RunRecord record) {
    return processes.find(record.pid()) instanceof ProcFs.Found.There there
        && there.view().startTicks() != record.startTicks();
  }

  private List<ProcessView> marked(RunRecord record) throws IOException {
    return processes.alive().stream()
        .filter(p -> processes.hasVariable(p.pid(), RunRecord.MARK, record.mark()).orElse(false))
        .toList();
  }

  /**
   * Signals all processes of a program, and returns them.
   *
   * @throws IOException if processes cannot be listed
   */
  List<ProcessView> signal(RunRecord record, int number) throws IOException {
    List<ProcessView> told = new ArrayList<>();
    if (record.pid() != 0 && !reused(record)) {
      told.addAll(new ProcessSession(processes, record.pid()).signal(number));
    }
    for (ProcessView p : marked(record)) {
      if (told.stream().noneMatch(t -> t.pid() == p.pid())) {
        Signals.toProcess(p.pid(), number);
        told.add(p);
      }
    }
    return List.copyOf(told);
  }
}
