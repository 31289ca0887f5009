package ha.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * A PostgreSQL server for each of two nodes; the second has a copy of the first one's data. Their
 * output goes to the node's directory, so they are killed with the node.
 */
final class Databases {
  private final Site site;
  private final Path programs;
  private final int port;

  private Databases(Site site, Path programs, int port) {
    this.site = site;
    this.programs = programs;
    this.port = port;
  }

  static Databases create(Site site) throws IOException {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      Path newest = versions.sorted().reduce((first, last) -> last).orElseThrow();
      Databases both = new Databases(site, newest.resolve("bin"), ServerPorts.next("127.77.5.1"));
      both.create();
      return both;
    }
  }

  private void create() throws IOException {
    Files.setPosixFilePermissions(site.root(), PosixFilePermissions.fromString("rwx--x--x"));
    String first = site.nodes().getFirst();
    String second = site.nodes().getLast();
    for (String node : List.of(first, second)) {
      Files.createDirectories(home(node));
      Tool.mustRun("", "chown", "postgres", home(node).toString());
    }
    asOwner("initdb -N -A trust -D " + data(first));
    append(first, "pg_hba.conf", "host replication all 127.0.0.0/8 trust\n");
    append(first, "postgresql.conf", "shared_buffers = 16MB\nmax_connections = 20\n");
    configure(first);
    asOwner("pg_ctl -D " + data(first) + " -l " + home(first) + "/log -w start");
    asOwner(
        "pg_basebackup -X stream -h %s -p %d -D %s".formatted(address(first), port, data(second)));
    asOwner("pg_ctl -D " + data(first) + " -w stop");
    configure(second);
  }

  /** Appends settings, which override earlier ones. */
  private void configure(String node) throws IOException {
    append(
        node,
        "postgresql.conf",
        "port = %d\nlisten_addresses = '%s'\nunix_socket_directories = '%s'\n"
            .formatted(port, address(node), home(node)));
  }

  private String address(String node) {
    return "127.77.5." + (site.nodes().indexOf(node) + 1);
  }

  private void append(String node, String file, String text) throws IOException {
    Files.writeString(data(node).resolve(file), text, StandardOpenOption.APPEND);
  }

  private Path home(String node) {
    return site.directory(node).resolve("postgresql");
  }

  private Path data(String node) {
    return home(node).resolve("data");
  }

  private String other(String node) {
    return site.nodes().stream().filter(n -> !n.equals(node)).findFirst().orElseThrow();
  }

  private void asOwner(String command) {
    Tool.mustRun(
        "", "su", "postgres", "-s", "/bin/sh", "-c", "cd / && " + programs + "/" + command);
  }

  /** Runs a query on a node's server, and returns the output or the error. */
  String ask(String node, String sql) {
    String command =
        "cd / && %s/psql -h %s -p %d -Atqc \"%s\"".formatted(programs, home(node), port, sql);
    return Tool.run("su", "postgres", "-s", "/bin/sh", "-c", command).said();
  }

  /** The YAML for the resources section. */
  String definition() {
    StringBuilder text = new StringBuilder();
    text.append(
        """
          db:
            agent: ocf:heartbeat:pgsql
            promotable: {promoted-max: 1, notify: true}
            operations:
              start: {timeout: 2min}
              stop: {timeout: 2min}
              promote: {timeout: 2min}
              demote: {timeout: 2min}
              monitor:
                - {interval: 3s, timeout: 60s, role: promoted}
                - {interval: 4s, timeout: 60s, role: unpromoted}
            with:
              - values:
                  pgctl: %1$s/pg_ctl
                  psql: %1$s/psql
                  pgport: "%2$d"
                  rep_mode: sync
                  node_list: %3$s
                  restart_on_promote: "true"
        """
            .formatted(programs, port, String.join(" ", site.nodes())));
    // No virtual IP can move on a single host, so each server replicates from the other.
    for (String node : site.nodes()) {
      text.append(
          """
                - rule: {attribute: "#uname", is: %1$s}
                  values:
                    pgdata: %2$s/data
                    config: %2$s/data/postgresql.conf
                    socketdir: %2$s
                    logfile: %2$s/log
                    tmpdir: %2$s/tmp
                    master_ip: %3$s
          """
              .formatted(node, home(node), address(other(node))));
    }
    return text.toString();
  }
}
