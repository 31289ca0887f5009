package ha.daemon.runtime.check;

import ha.agents.drbd.ManagedDrbdFile;
import ha.agents.vm.HostQueries;
import ha.core.controller.state.HostProblem;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.model.system.OptionalFiles;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Follows the path from the kernel to the cluster that a promotion without the peer needs, and
 * finds edits that drbdadm accepts but that break the replication. Only a rehearsal runs the
 * handler.
 */
record DrbdSetupCheck(Path socket) implements ReadinessCheck {
  private static final String HELPER = "/sys/module/drbd/parameters/usermode_helper";

  @Override
  public Optional<String> inputs(CheckedServer server) {
    return Optional.of(
        replicated(server).stream().map(ManagedVolume::id).toList()
            + helper(server)
            + server.fingerprint(
                "/etc/drbd.conf",
                "/etc/drbd.d/*.{res,conf}",
                DrbdDriver.ADMIN,
                DrbdDriver.META,
                server.host().fenceHandler(),
                socket.toAbsolutePath().toString()));
  }

  private static List<ManagedVolume> replicated(CheckedServer server) {
    return server.volumes().stream().filter(volume -> !volume.isSingle()).toList();
  }

  private static String helper(CheckedServer server) {
    return OptionalFiles.text(server.at(HELPER)).orElse(DrbdDriver.ADMIN);
  }

  @Override
  public Optional<HostProblem> run(CheckedServer server) throws IOException, InterruptedException {
    List<ManagedVolume> volumes = replicated(server);
    for (ManagedVolume volume : volumes) {
      try {
        Optional<HostProblem> problem =
            ofVolume(server, volume, server.query(DrbdDriver.dump(volume.name().value())));
        if (problem.isPresent()) {
          return problem;
        }
      } catch (HostQueries.QueryFailed e) {
        return Optional.empty(); // DrbdToolCheck reports this.
      }
    }
    return volumes.isEmpty() ? Optional.empty() : ofHost(server);
  }

  private Optional<HostProblem> ofHost(CheckedServer server) throws InterruptedException {
    String helper = helper(server);
    if (!helper.contains("drbd") || !server.host().hasProgram(helper)) {
      return CheckedServer.problem(
          "DRBD cannot call its fence-peer handler, because its parameter usermode_helper is '"
              + helper
              + "'",
          "remove the parameter from /etc/modprobe.d, and run on that node: printf /sbin/drbdadm >"
              + HELPER);
    }
    if (!server.host().hasProgram(DrbdDriver.META)) {
      return CheckedServer.problem(
          "drbdmeta is missing or not executable", "reinstall drbd-utils on that node");
    }
    return Files.notExists(socket)
        ? CheckedServer.problem(
            "DRBD's fence-peer handler cannot reach the daemon, because " + socket + " was deleted",
            "put the node in standby, and run there: systemctl restart had")
        : Optional.empty();
  }

  private static Optional<HostProblem> ofVolume(
      CheckedServer server, ManagedVolume volume, DrbdDump dump) throws InterruptedException {
    String file = ManagedDrbdFile.path(volume.name().value());
    String undo = "undo the edit, or delete the file so that the cluster writes it again";
    if (!dump.settings().isFenced()) {
      return CheckedServer.problem(
          file + " lacks the cluster's fencing policy or fence-peer handler", undo);
    }
    if (!dump.isSynchronous()) {
      return CheckedServer.problem(
          file + " does not use protocol C, so a failover can lose writes", undo);
    }
    if (!dump.minors()
        .allMatch(volume.disks().stream().map(ManagedVolume::minor).toList()::contains)) {
      return CheckedServer.problem(
          file + " names a DRBD device that does not belong to the volume", undo);
    }
    Optional<String> handler = dump.fenceHandler();
    return handler.isPresent() && !server.host().hasProgram(handler.get())
        ? CheckedServer.problem(
            "DRBD's fence-peer handler " + handler.get() + " is missing or not executable",
            "reinstall the package ha on that node, or correct the path in " + file)
        : Optional.empty();
  }
}
