package ha.agents;

import ha.model.ResourceId;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores one line for each resource that runs on this node, for data that is still needed if the
 * resource's configuration changes. A reboot removes the notes.
 */
public record ResourceNotes(Path directory) {
  private static final String PREFIX = "r-";

  public Optional<String> of(ResourceId resource) {
    // An unreadable note is treated as missing, and callers fall back to the parameters.
    return OptionalFiles.text(file(resource)).filter(t -> !t.isEmpty());
  }

  /**
   * All notes by resource.
   *
   * @throws IOException if the directory exists and cannot be listed
   */
  public SortedMap<ResourceId, String> all() throws IOException {
    SortedMap<ResourceId, String> all = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "*")) {
      for (Path file : files) {
        ResourceId resource =
            new ResourceId(file.getFileName().toString().substring(PREFIX.length()));
        of(resource).ifPresent(text -> all.put(resource, text));
      }
    } catch (NoSuchFileException e) {
      return all;
    }
    return all;
  }

  /**
   * Stores the note of a resource.
   *
   * @throws IOException if the run directory cannot be written
   */
  public void put(ResourceId resource, String text) throws IOException {
    if (!of(resource).equals(Optional.of(text))) {
      PrivateFiles.replace(file(resource), text + "\n");
    }
  }

  /**
   * Deletes the note of a resource.
   *
   * @throws IOException if the file cannot be removed
   */
  public void forget(ResourceId resource) throws IOException {
    Files.deleteIfExists(file(resource));
  }

  private Path file(ResourceId resource) {
    return directory.resolve(PREFIX + resource.value());
  }
}
