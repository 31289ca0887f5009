package ha.vm.ssh;

import ha.api.job.CloudInitSettings;
import ha.host.ToolText;
import ha.model.NodeName;
import ha.model.job.JobResult.SshIdentity;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets root log in to the other node of a volume over the replication link, for live migration. A
 * login that already works is left alone. Only public keys leave the node.
 */
public record MigrationSsh(StorageTools tools, SshEnd own, SshEnd peer, String directory) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  record SshEnd(NodeName node, String address) {}

  SshIdentity identity() throws IOException, InterruptedException {
    List<String> hostKeys = new ArrayList<>();
    for (String type : List.of("ed25519", "ecdsa", "rsa")) {
      publicKey("/etc/ssh/ssh_host_" + type + "_key").ifPresent(hostKeys::add);
    }
    if (loginError().isEmpty()) {
      return new SshIdentity(own.node(), hostKeys, Optional.empty());
    }
    if (publicKey(keyFile()).isEmpty()) {
      tools.run("mkdir", "-p", "-m", "700", directory);
      tools.run("rm", "-f", keyFile());
      tools.run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", keyFile());
      tools.run("sync", "-f", keyFile());
    }
    return new SshIdentity(own.node(), hostKeys, publicKey(keyFile()));
  }

  private String keyFile() {
    return directory + "ha-migration";
  }

  /** The type and the key, without the comment. */
  private Optional<String> publicKey(String privateKey) throws IOException, InterruptedException {
    return tools
        .host()
        .read(privateKey + ".pub")
        .map(text -> text.strip().replaceFirst("^(\\S+ \\S+).*", "$1"))
        .filter(CloudInitSettings::isPublicKey);
  }

  void trust(List<SshIdentity> identities) throws IOException, InterruptedException {
    SshIdentity theirs = of(peer, identities);
    if (theirs.clientKey().isPresent()) {
      String key = theirs.clientKey().get();
      // A node has only one key, so any other one belongs to a server that was replaced.
      new MigrationKeys(tools.host(), directory + "authorized_keys")
          .revoke(old -> old.node().equals(peer.node()) && !old.key().equals(key));
      append("authorized_keys", MigrationKeys.line(peer.node(), peer.address(), key));
    }
    if (of(own, identities).clientKey().isPresent()) {
      for (String key : theirs.hostKeys()) {
        append("known_hosts", peer.address() + " " + key);
      }
      deleteFormerSource();
      append(
          "config",
          "# Added by hactl, for live migration to %s.\nHost %s\n  IdentityFile %s\n  BindAddress %s"
              .formatted(peer.node(), peer.address(), keyFile(), own.address()));
    }
  }

  /** ssh uses the first BindAddress for a host, which may be a former address of this node. */
  private void deleteFormerSource() throws IOException, InterruptedException {
    String file = directory + "config";
    List<String> lines =
        Pattern.compile(
                Pattern.quote("\nHost " + peer.address() + "\n  IdentityFile " + keyFile() + "\n")
                    + "(  BindAddress (\\S+))")
            .matcher(tools.host().read(file).orElse(""))
            .results()
            .filter(match -> !match.group(2).equals(own.address()))
            .map(match -> match.group(1))
            .toList();
    MigrationKeys.deleteLines(tools.host(), file, lines);
  }

  /** False if the error shows that the peer's sshd was not reached, so that no key would help. */
  static boolean needsSetup(String error) {
    return !error.contains("connect to host") || error.contains("bind");
  }

  private static SshIdentity of(SshEnd end, List<SshIdentity> identities) {
    return identities.stream()
        .filter(one -> one.node().equals(end.node()))
        .findFirst()
        .orElseThrow();
  }

  /** The file belongs to the administrator, and may be a symbolic link, so it is not replaced. */
  private void append(String name, String lines) throws IOException, InterruptedException {
    String file = directory + name;
    String old = tools.host().read(file).orElse("");
    if (!("\n" + old + "\n").contains("\n" + lines + "\n")) {
      String text = (old.isEmpty() || old.endsWith("\n") ? "" : "\n") + lines + "\n";
      tools.run("mkdir", "-p", "-m", "700", directory);
      tools.run("sh", "-c", "umask 077; printf %s \"$1\" >>\"$2\"", "sh", text, file);
      tools.run("sync", "-f", file);
    }
  }

  void check() throws IOException, InterruptedException {
    Optional<String> error = loginError();
    if (error.isPresent()) {
      throw new IOException(
          "root cannot log in to %s at %s (%s); check that sshd runs there, allows root to log in with a key, and is not blocked by a firewall"
              .formatted(peer.node(), peer.address(), error.get()));
    }
  }

  private Optional<String> loginError() throws InterruptedException {
    return error(tools, TIMEOUT, command(peer, Duration.ofSeconds(30), List.of("true")));
  }

  static List<String> command(SshEnd peer, Duration connectTimeout, List<String> remote) {
    return ToolText.concat(
        List.of(
            "ssh",
            "-oBatchMode=yes",
            "-oConnectTimeout=" + connectTimeout.toSeconds(),
            "root@" + peer.address()),
        remote);
  }

  static Optional<String> error(StorageTools tools, Duration timeout, List<String> command)
      throws InterruptedException {
    try {
      tools.run(timeout, command);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
