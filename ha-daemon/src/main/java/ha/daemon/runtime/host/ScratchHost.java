package ha.daemon.runtime.host;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.host.view.HostView;
import ha.storage.host.StorageHost;
import ha.vm.image.ImageFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The server as a second daemon sees it, in the demo or while it fills the startup cache. Its files
 * are in a temporary directory, because the real daemon may run beside it. It would otherwise take
 * that daemon's frozen guests and running imports for the leftovers of a crash.
 */
public final class ScratchHost extends LocalNodeHost {
  /** The system property with which the demo marks its daemons. */
  public static final String PROPERTY = "ha.scratch";

  private final Path directory;

  public ScratchHost(Path directory) {
    this.directory = directory;
  }

  @Override
  public StorageHost storage(Commands commands, String fenceHandler, HostView view) {
    return new RelocatedFiles(super.storage(commands, fenceHandler, view), directory);
  }

  @Override
  public ImageFiles images() {
    return new ImageFiles(directory.resolve("images"), 0);
  }

  private record RelocatedFiles(StorageHost real, Path directory) implements StorageHost {
    private String relocated(String path) {
      return Path.of(directory.toString(), path).toString();
    }

    @Override
    public Optional<String> read(String path) throws IOException, InterruptedException {
      return real.read(relocated(path));
    }

    @Override
    public void write(String path, String text) throws IOException, InterruptedException {
      real.write(relocated(path), text);
    }

    @Override
    public void delete(String path) throws IOException, InterruptedException {
      real.delete(relocated(path));
    }

    @Override
    public List<String> list(String path) throws IOException, InterruptedException {
      return real.list(relocated(path));
    }

    @Override
    public CommandOutcome run(Command command, Duration timeout) throws InterruptedException {
      return real.run(command, timeout);
    }

    @Override
    public boolean hasProgram(String program) throws InterruptedException {
      return real.hasProgram(program);
    }

    @Override
    public String fenceHandler() {
      return real.fenceHandler();
    }
  }
}
