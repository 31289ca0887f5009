package ha.agents.ocf;

import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.Seen;
import ha.agents.TrustedFile;
import ha.model.definition.AgentRef;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds scripts at {@code ROOT/resource.d/PROVIDER/TYPE}. Rejects symbolic links, and files that
 * fail the checks of {@link TrustedFile}.
 */
record OcfScripts(Path root) {
  static final String STANDARD = "ocf";
  private static final Pattern PART = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]*");

  /** A script, or why it must not or cannot be run. */
  Seen<Path> find(AgentRef ref) {
    String provider = ref.provider().orElse("");
    if (!PART.matcher(provider).matches() || !PART.matcher(ref.type()).matches()) {
      return refused("'" + ref + "' is not a valid OCF agent name");
    }
    Path directory = root.resolve("resource.d").resolve(provider);
    Path path = directory.resolve(ref.type());
    try {
      if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
        return new Seen.Unclear<>(
            new Failed(
                Kind.NOT_INSTALLED,
                "agent '" + ref + "' is not installed on this node; missing file " + path));
      }
      Optional<String> wrong = wrong(directory).or(() -> wrongFile(path));
      return wrong.isPresent()
          ? refused(wrong.get())
          : new Seen.Known<>(directory.toRealPath().resolve(ref.type()));
    } catch (IOException e) {
      return refused(path + " cannot be examined: " + e.getMessage());
    }
  }

  private static Seen<Path> refused(String reason) {
    return new Seen.Unclear<>(new Failed(Kind.INSUFFICIENT_PRIVILEGE, reason));
  }

  /** Neither the provider's directory nor the one above may be a link to elsewhere. */
  private Optional<String> wrong(Path directory) throws IOException {
    Path expected =
        root.toRealPath().resolve("resource.d").resolve(directory.getFileName().toString());
    return directory.toRealPath().equals(expected)
        ? Optional.empty()
        : Optional.of(
            directory + " is a symbolic link; agents are run only from fixed directories");
  }

  private static Optional<String> wrongFile(Path path) {
    return Files.isSymbolicLink(path)
        ? Optional.of(path + " is a symbolic link; links are not followed")
        : TrustedFile.problem(path);
  }

  /** All scripts that can be run, sorted. */
  List<AgentRef> names() {
    List<AgentRef> found = new ArrayList<>();
    for (Path provider : entries(root.resolve("resource.d"))) {
      for (Path script : entries(provider)) {
        AgentRef ref =
            new AgentRef(
                STANDARD,
                Optional.of(provider.getFileName().toString()),
                script.getFileName().toString());
        if (find(ref) instanceof Seen.Known) {
          found.add(ref);
        }
      }
    }
    found.sort(Comparator.comparing(AgentRef::toString));
    return List.copyOf(found);
  }

  private static List<Path> entries(Path directory) {
    return OptionalFiles.entries(directory, "[!.]*");
  }
}
