package ha.demo;

import ha.membership.links.KeyFile;
import ha.membership.links.LinksException;
import ha.model.NodeName;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Directory of one demo: keys, secrets, and a directory for each node. Mode 0700. */
record DemoDirectory(Path root) {

  /** Creates a new temporary directory. */
  static DemoDirectory create(List<NodeName> nodes) throws IOException {
    DemoDirectory directory = new DemoDirectory(Files.createTempDirectory("ha-demo-"));
    Files.createDirectories(directory.shared());
    Files.createDirectories(directory.root.resolve("secrets"));
    try {
      KeyFile.create(directory.root.resolve("key"));
    } catch (LinksException e) {
      throw new IOException("cannot create the demo's key: " + e.getMessage(), e);
    }
    for (NodeName node : nodes) {
      Files.createDirectories(directory.node(node));
      PrivateFiles.replace(directory.password(node), "demo-" + node);
      Files.writeString(
          directory.config(node),
          """
          node: %s
          state-directory: state
          run-directory: run
          key-file: ../key
          cluster-file: ../cluster.yaml
          console-address: 127.0.0.1:0
          """
              .formatted(node));
    }
    return directory;
  }

  /** The directory that simulates shared storage. */
  Path shared() {
    return root.resolve("shared");
  }

  Path clusterFile() {
    return root.resolve("cluster.yaml");
  }

  Path node(NodeName node) {
    return root.resolve(node.value());
  }

  Path config(NodeName node) {
    return node(node).resolve("had.yaml");
  }

  Path run(NodeName node) {
    return node(node).resolve("run");
  }

  Path log(NodeName node) {
    return node(node).resolve("had.log");
  }

  Path socket(NodeName node) {
    return run(node).resolve("api.sock");
  }

  Path password(NodeName node) {
    return root.resolve("secrets").resolve(node + "-bmc");
  }

  /** Lines of a file of the shared directory; none if it is not there. */
  List<String> sharedLines(String name) {
    Path file = shared().resolve(name);
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
