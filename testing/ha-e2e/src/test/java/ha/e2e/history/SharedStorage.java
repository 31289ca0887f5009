package ha.e2e.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A directory that simulates the shared disks, and contains the history of their use. */
public record SharedStorage(Path directory) {

  public History history() {
    return new History(directory.resolve("history"));
  }

  Path lock(String resource) {
    return directory.resolve(resource + ".disk");
  }

  Volume volume(String resource) {
    return new Volume(directory.resolve(resource + ".volume"));
  }

  /**
   * All safety violations so far.
   *
   * @param more events from other sources
   */
  public List<String> violations(List<Happening> more, String resource) {
    List<Happening> all = new ArrayList<>(history().read());
    all.addAll(more);
    List<String> found = new ArrayList<>(HistoryChecker.violations(all));
    volume(resource).violation().ifPresent(found::add);
    return List.copyOf(found);
  }
}
