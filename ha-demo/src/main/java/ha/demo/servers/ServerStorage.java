package ha.demo.servers;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.MonoClock;
import ha.demo.servers.ServerRequest.Kind;
import ha.host.view.HostView;
import ha.storage.host.DiskFile;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The programs, files and disks of a simulated server, for its daemon. */
record ServerStorage(Path socket, String fenceHandler, HostView view) implements StorageHost {
  @Override
  public boolean isSimulated() {
    return true;
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) throws InterruptedException {
    return new ServerCommands(socket).run(command, MonoClock.SYSTEM.now().plus(timeout));
  }

  @Override
  public CommandOutcome query(Command command, Duration timeout) throws InterruptedException {
    return new ServerCommands(socket).query(command, MonoClock.SYSTEM.now().plus(timeout));
  }

  @Override
  public boolean hasProgram(String program) {
    try {
      return program.equals(fenceHandler) || !send(Kind.FIND_PROGRAM, program).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public boolean hasAddress(String address) {
    return InetAddress.ofLiteral(address).isLoopbackAddress();
  }

  @Override
  public Optional<String> read(String path) throws IOException {
    return send(Kind.READ, path).stream().findFirst();
  }

  @Override
  public void write(String path, String text) throws IOException {
    send(Kind.WRITE, path, text);
  }

  @Override
  public void delete(String path) throws IOException {
    send(Kind.DELETE, path);
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return send(Kind.LIST, directory);
  }

  @Override
  public DiskFile open(String device, boolean writable) throws IOException {
    send(Kind.READ_DISK, device, 0, 0);
    return new DiskFile() {
      @Override
      public void read(ByteBuffer target, long position) throws IOException {
        target.put(
            Base64.getDecoder()
                .decode(send(Kind.READ_DISK, device, position, target.remaining()).getFirst()));
      }

      @Override
      public void write(ByteBuffer source, long position) throws IOException {
        if (!writable) {
          throw new IOException(device + " is open only for reading");
        }
        byte[] data = new byte[source.remaining()];
        source.get(data);
        send(Kind.WRITE_DISK, device, position, Base64.getEncoder().encodeToString(data));
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
  }

  private List<String> send(Kind kind, Object... arguments) throws IOException {
    return ServerRequest.of(kind, arguments).sendTo(socket);
  }
}
