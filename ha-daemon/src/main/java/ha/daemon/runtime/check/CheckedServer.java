package ha.daemon.runtime.check;

import ha.agents.Tools;
import ha.agents.vm.HostQueries;
import ha.api.Replica;
import ha.core.api.config.JobFeatures;
import ha.core.controller.state.HostProblem;
import ha.host.ToolQuery;
import ha.host.schedule.CoreSnapshot;
import ha.jobs.JobLocks;
import ha.model.NodeName;
import ha.model.system.OptionalFiles;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.storage.host.StorageHost;
import ha.storage.plan.VolumeJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** This server, and the cluster state at the start of a check. */
record CheckedServer(NodeName self, StorageHost host, Path root, CoreSnapshot state) {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_LENGTH = 500;

  /** Readers of the RPM database change the other files in its directory. */
  private static final List<String> PACKAGE_DATABASES =
      List.of(
          "/var/lib/dpkg/status",
          "/var/lib/rpm/{Packages,rpmdb.sqlite}",
          "/usr/lib/sysimage/rpm/rpmdb.sqlite");

  static Optional<HostProblem> problem(String text, String remedy) {
    String line = text.replace("\n", "; ");
    return Optional.of(
        new HostProblem(line.substring(0, Math.min(line.length(), MAX_LENGTH)), "", remedy));
  }

  Path at(String path) {
    return root.resolve(path.substring(1));
  }

  <T> T query(ToolQuery<T> query) throws IOException, InterruptedException {
    return new HostQueries(host, TIMEOUT).read(query);
  }

  /** The volumes with a current replica here. Those that a job is changing are left out. */
  List<ManagedVolume> volumes() {
    JobLocks locks = new JobLocks(JobFeatures.ALL, state.record().jobs());
    return state.record().volumes().stream()
        .filter(volume -> volume.complete() && volume.on(self).isPresent())
        .filter(volume -> replica(volume).filter(Replica::isUpToDate).isPresent())
        .filter(volume -> locks.changer(VolumeJobs.LOCK, volume.name()).isEmpty())
        .toList();
  }

  Optional<Replica> replica(ManagedVolume volume) {
    return Replica.of(state.record().attributes(), volume.name(), self);
  }

  static boolean usesLibvirt(VmRecord vm) {
    return vm.complete() && vm.hypervisor() != HypervisorType.XEN;
  }

  /** The libvirt VMs whose disks this server has. */
  List<VmRecord> libvirtVms() {
    return state.record().vms().stream()
        .filter(CheckedServer::usesLibvirt)
        .filter(vm ->
            state
                .record()
                .volume(vm.volume())
                .filter(volume -> volume.nodes().contains(self))
                .isPresent())
        .toList();
  }

  /**
   * A text that changes with the installed packages, and with these files and programs. The last
   * part of a path can be a glob.
   */
  String fingerprint(String... names) {
    return fingerprintOfFiles(PACKAGE_DATABASES.toArray(String[]::new)) + fingerprintOfFiles(names);
  }

  String fingerprintOfFiles(String... names) {
    return Stream.of(names)
        .flatMap(this::expand)
        .sorted()
        .map(file -> file + metadata(file))
        .collect(Collectors.joining("\n"));
  }

  private Stream<Path> expand(String name) {
    if (!name.startsWith("/")) {
      return Tools.find(name).stream();
    }
    int start = name.lastIndexOf('/') + 1;
    return name.contains("*") || name.contains("{")
        ? OptionalFiles.entries(at(name.substring(0, start)), name.substring(start)).stream()
        : Stream.of(at(name));
  }

  /** The times of a directory or a device change in normal use. */
  private static String metadata(Path file) {
    try {
      String names = Files.isRegularFile(file) ? "unix:mode,size,ctime" : "unix:mode,uid,gid";
      return new TreeMap<>(Files.readAttributes(file, names)).toString();
    } catch (IOException e) {
      return OptionalFiles.target(file).toString();
    }
  }
}
