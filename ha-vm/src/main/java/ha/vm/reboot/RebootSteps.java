package ha.vm.reboot;

import ha.jobs.NodeHandlers;
import ha.jobs.NodeStep;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.PatchDetail;
import ha.storage.host.NextKernel;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** The steps that update, reboot or power off this server. */
public record RebootSteps(StorageTools tools, NodeStep run) {
  private static final String DAEMON = "had.service";

  /** Longer than systemd's limit for a shutdown. */
  private static final Duration SHUTDOWN = Duration.ofMinutes(35);

  static final NodeHandlers<RebootSteps> HANDLERS =
      new NodeHandlers<RebootSteps>(
              run -> new RebootSteps(new StorageTools(run.service(StorageHost.class)), run))
          .reporting(JobAction.NOTE_BOOT, RebootSteps::noteBoot)
          .on(JobAction.INSTALL_UPDATES, RebootSteps::installUpdates)
          .on(JobAction.FLUSH_FILES, s -> s.tools.run("sync"))
          .on(JobAction.REBOOT_NODE, RebootSteps::reboot)
          .on(JobAction.WAIT_FOR_MANUAL_REBOOT, s -> StorageTools.await(s::hasRebooted))
          .on(JobAction.CONFIRM_REBOOT, s -> StorageTools.await(s::hasRebooted))
          .on(JobAction.RETIRE_NODE, RebootSteps::retire);

  /** A daemon outside its unit, such as that of a demo, does not own the host. */
  public static void requireService(StorageTools tools) throws IOException, InterruptedException {
    if (!tools
        .query("systemctl", "show", "--property=MainPID", "--value", DAEMON)
        .strip()
        .equals(Long.toString(ProcessHandle.current().pid()))) {
      throw new IOException("the daemon is not running as the systemd unit " + DAEMON);
    }
    if (!tools.succeeds("systemctl", "is-enabled", DAEMON)) {
      throw new IOException("the daemon would not start after a reboot; run: systemctl enable had");
    }
  }

  private JobResult noteBoot() throws IOException, InterruptedException {
    requireService(tools);
    return JobResult.of(boot());
  }

  private void installUpdates() throws IOException, InterruptedException {
    if (hasRebooted()) {
      throw new IOException("the server has rebooted during its updates");
    }
    new PackageUpdates(tools).install();
  }

  private void reboot() throws IOException, InterruptedException {
    if (!hasRebooted()) {
      new PackageUpdates(tools).awaitEnd();
      requireDrbdAfterReboot(tools.host());
    }
    shutDown("reboot.target");
  }

  /** Without DRBD, the server would come back with no replicas. */
  private static void requireDrbdAfterReboot(StorageHost host)
      throws IOException, InterruptedException {
    Optional<String> problem =
        host.list("/sys/module/drbd").isEmpty()
            ? Optional.empty()
            : new NextKernel(host).drbdProblem();
    if (problem.isPresent()) {
      throw new IOException(
          "the server was not rebooted, because %s; %s"
              .formatted(problem.get(), NextKernel.REMEDY));
    }
  }

  private void retire() throws IOException, InterruptedException {
    tools.run("systemctl", "disable", DAEMON);
    shutDown("poweroff.target");
  }

  /** The leader ends the step when this node has left. The daemon repeats it if that was missed. */
  private void shutDown(String target) throws IOException, InterruptedException {
    if (!hasRebooted()) {
      new PackageUpdates(tools).awaitEnd();
      tools.run("systemctl", "start", "--no-block", "--job-mode=replace-irreversibly", target);
      Thread.sleep(SHUTDOWN);
      throw new IOException("systemd has not shut the server down");
    }
  }

  private boolean hasRebooted() throws IOException, InterruptedException {
    return !run.job().result().findings().contains(boot());
  }

  private PatchDetail.BootNoted boot() throws IOException, InterruptedException {
    return new PatchDetail.BootNoted(
        run.self(),
        tools
            .host()
            .read("/proc/sys/kernel/random/boot_id")
            .orElseThrow(() -> new IOException("the kernel has no boot ID"))
            .strip());
  }
}
