package ha.agents;

import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What has to be known of a resource as long as it runs on this node, whatever becomes of its
 * definition: a line for each. Forgotten with a reboot, like what it is about.
 */
public record ResourceNotes(Path directory) {
  /** What was remembered of a resource. */
  public Optional<String> of(ResourceId resource) {
    // One that cannot be read is as good as none: the parameters tell it again.
    return OptionalFiles.text(file(resource)).filter(t -> !t.isEmpty());
  }

  /**
   * Remembers it.
   *
   * @throws IOException if the run directory does not take it
   */
  public void put(ResourceId resource, String text) throws IOException {
    if (!of(resource).equals(Optional.of(text))) {
      PrivateFiles.replace(file(resource), text + "\n");
    }
  }

  /**
   * Forgets it.
   *
   * @throws IOException if the file cannot be removed
   */
  public void forget(ResourceId resource) throws IOException {
    Files.deleteIfExists(file(resource));
  }

  private Path file(ResourceId resource) {
    return directory.resolve("r-" + resource.value());
  }
}
