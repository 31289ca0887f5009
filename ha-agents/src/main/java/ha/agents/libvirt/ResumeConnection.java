package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A virsh that connects to the target while the memory is being copied, and waits for its command
 * on a named pipe. The paused guest then does not wait for an SSH login. If the daemon dies, virsh
 * reads the end of the pipe and does nothing.
 */
final class ResumeConnection {
  private static final Logger LOG = LoggerFactory.getLogger(ResumeConnection.class);
  private static final Duration FALLBACK_DELAY = Duration.ofSeconds(2);

  private final Virsh target;
  private final Path pipe;
  private final Thread client = Thread.ofPlatform().daemon().unstarted(this::runClient);
  private Optional<RandomAccessFile> input = Optional.empty();
  private volatile boolean resumed;

  ResumeConnection(Virsh target, Path pipe) {
    this.target = target;
    this.pipe = pipe;
  }

  void open() throws InterruptedException {
    try {
      PrivateFiles.makeDirectory(pipe.resolveSibling(""));
      Files.deleteIfExists(pipe);
      if (new ToolRun(target.call()).change("mkfifo", "-m600", "" + pipe).written().isPresent()) {
        // Opening a pipe for both reading and writing does not wait for a reader.
        input = Optional.of(new RandomAccessFile(pipe.toFile(), "rw"));
        client.start();
      }
    } catch (IOException e) {
      LOG.warn("Cannot create {}, so the guest will pause longer: {}", pipe, e.toString());
    }
  }

  private void runClient() {
    AgentCall call = target.call();
    try {
      resumed =
          new ToolRun(call)
              .query(call.remaining(), target.driver().resumeSession(pipe))
              .orElse(false);
    } catch (InterruptedException e) {
      // The connection was closed.
    }
  }

  /** True if the domain runs. Uses a new connection if this one has failed or is slow. */
  boolean resume(String uuid) throws InterruptedException {
    try {
      if (input.isPresent()) {
        input.get().writeBytes(target.driver().migration(uuid).resumeInput());
        client.join(FALLBACK_DELAY);
      }
    } catch (IOException e) {
      LOG.warn("Cannot write to {}: {}", pipe, e.toString());
    }
    if (resumed) {
      return true;
    }
    return target.run(target.driver().resume(uuid)).written().isPresent() || resumed;
  }

  void close() throws InterruptedException {
    client.interrupt();
    try {
      Files.deleteIfExists(pipe);
      if (input.isPresent()) {
        input.get().close();
      }
    } catch (IOException e) {
      LOG.warn("Cannot remove {}: {}", pipe, e.toString());
    }
    client.join();
  }
}
