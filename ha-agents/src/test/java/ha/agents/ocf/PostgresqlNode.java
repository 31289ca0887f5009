package ha.agents.ocf;

import ha.agents.AgentResult;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.filesystem.LoopDevice;
import ha.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * One of two nodes with a PostgreSQL server that {@code ocf:heartbeat:pgsql} manages. No virtual IP
 * follows the promoted instance, so each replicates from the other.
 */
final class PostgresqlNode {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final NodeName name;
  private final String address;
  private final String other;
  private final int port;
  private final Path programs;
  private final Path home;
  private final Calls calls;
  private final ResourceAgent agent;

  PostgresqlNode(
      NodeName name, int number, int port, Path programs, Path directory, ClusterDouble cluster) {
    this.name = name;
    this.address = "127.77.6." + number;
    this.other = "127.77.6." + (3 - number);
    this.port = port;
    this.programs = programs;
    this.home = directory.resolve(name.value());
    this.calls =
        new Calls("ocf:heartbeat:pgsql", "db")
            .with(parameters())
            .on(name)
            .every(Duration.ofSeconds(9))
            .reportingTo(cluster.of(name));
    this.agent =
        new ScriptTree(directory.resolve("daemon-" + name))
            .agents(Path.of("/usr/lib/ocf"), cluster)
            .find(calls.of(Operation.START).agent())
            .orElseThrow();
  }

  private Map<String, String> parameters() {
    Map<String, String> all = new HashMap<>();
    all.put("pgctl", programs.resolve("pg_ctl").toString());
    all.put("psql", programs.resolve("psql").toString());
    all.put("pgdata", data().toString());
    all.put("config", data().resolve("postgresql.conf").toString());
    all.put("socketdir", home.toString());
    all.put("logfile", home.resolve("log").toString());
    all.put("tmpdir", home.resolve("tmp").toString());
    all.put("pgport", Integer.toString(port));
    all.put("rep_mode", "sync");
    all.put("node_list", "alice bob");
    all.put("master_ip", other);
    all.put("repuser", "postgres");
    all.put("restart_on_promote", "true");
    return all;
  }

  private Path data() {
    return home.resolve("data");
  }

  /** The lock file that remains if a promoted server was not stopped cleanly. */
  Path lock() {
    return home.resolve("tmp/PGSQL.lock");
  }

  // ---- setup outside the cluster -------------------------------------------------------------

  void create() throws IOException, InterruptedException {
    makeHome();
    asOwner("initdb -N -A trust -D " + data());
    Files.writeString(
        data().resolve("pg_hba.conf"),
        "host replication all 127.0.0.0/8 trust\n",
        StandardOpenOption.APPEND);
    configure("wal_level = replica\nfsync = off\nshared_buffers = 16MB\nmax_connections = 20\n");
  }

  void copy(PostgresqlNode from) throws IOException, InterruptedException {
    makeHome();
    from.asOwner("pg_ctl -D " + from.data() + " -l " + from.home + "/log -w start");
    asOwner("pg_basebackup -X stream -h %s -p %d -D %s".formatted(other, port, data()));
    from.asOwner("pg_ctl -D " + from.data() + " -w stop");
    configure("");
  }

  private void makeHome() throws IOException, InterruptedException {
    Files.createDirectories(home);
    LoopDevice.run("chown", "postgres", home.toString());
  }

  /** Appends settings, which override earlier ones. */
  private void configure(String more) throws IOException {
    Files.writeString(
        data().resolve("postgresql.conf"),
        more
            + "port = %d\nlisten_addresses = '%s'\nunix_socket_directories = '%s'\n"
                .formatted(port, address, home),
        StandardOpenOption.APPEND);
  }

  private String asOwner(String command) throws InterruptedException {
    return LoopDevice.run(
        "su", "postgres", "-s", "/bin/sh", "-c", "cd / && " + programs + "/" + command);
  }

  // ---- operations of the cluster -------------------------------------------------------------

  /** Performs an operation. {@code others} names the nodes of the unpromoted instances. */
  AgentResult perform(Operation operation, String others) throws InterruptedException {
    calls.withEnvironment(
        Map.of("promoted_max", "1", "master_max", "1", "notify_slave_uname", others));
    return agent.perform(calls.of(operation, TIMEOUT));
  }

  /** Runs a query and returns its output. */
  String ask(String sql) throws InterruptedException {
    return asOwner("psql -h %s -p %d -Atqc \"%s\"".formatted(home, port, sql)).strip();
  }

  /** Stops the server abruptly, to simulate a power loss. */
  void die() throws IOException, InterruptedException {
    Path pid = data().resolve("postmaster.pid");
    if (Files.exists(pid)) {
      asOwner("pg_ctl -D " + data() + " -m immediate -w stop");
    }
  }

  @Override
  public String toString() {
    return name.value();
  }
}
