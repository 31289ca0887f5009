package ha.daemon.runtime.host;

import ha.api.DoctorFinding;
import ha.api.Endpoints;
import ha.api.NodeCheckup;
import ha.api.RequestError;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.DaemonError;
import ha.core.controller.state.HostProblem;
import ha.daemon.http.ConsoleExpiry;
import ha.host.domain.TypedVms;
import ha.host.drbd.ProcDrbd;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import ha.model.yaml.YamlReader;
import ha.setup.doctor.DoctorCode;
import ha.setup.preflight.LiveHost;
import ha.setup.preflight.SetupCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Checks this host for {@code hactl doctor}.
 *
 * @param api sends a request to this daemon
 */
public record HostCheckup(
    NodeConfig config, NodeHost host, Function<ApiCall, CompletableFuture<ApiReply>> api) {
  /** Runs programs and reads files, so it may block. */
  public ApiReply run() {
    if (host.tools().isSimulated()) {
      return ApiReply.ok(skipped());
    }
    ApiReply revision = api.apply(ApiCall.to(Endpoints.CONFIG, "", "had@" + config.node())).join();
    if (!revision.succeeded()) {
      return revision;
    }
    return YamlReader.definitionsIn(
            "configuration", Json.read(revision.body(), Revision.class).yaml())
        .map(definitions -> ApiReply.ok(check(definitions)))
        .orElseGet(() ->
            ApiReply.failed(
                RequestError.NO_CONFIGURATION,
                "the node cannot read the current configuration",
                Fix.hactl("config", "show")));
  }

  private static NodeCheckup skipped() {
    DoctorFinding finding =
        DoctorFinding.notChecked(
            SetupCode.CHECK_SKIPPED,
            "the server is simulated, so its software and its settings are not checked",
            Fix.advice("no action is needed in the demo"));
    return new NodeCheckup(
        Instant.now(), List.of(finding), List.of(), new TreeMap<>(), List.of(), Optional.empty());
  }

  private NodeCheckup check(Definitions definitions) {
    List<DoctorFinding> findings = new ArrayList<>();
    startAtBoot(new BootCheck(Path.of("/"))).ifPresent(findings::add);
    findings.addAll(FormerNodeKeys.on(host, config.node()).findings(definitions));
    Optional<Instant> console = Optional.empty();
    try {
      console = ConsoleExpiry.of(config.console());
    } catch (IOException e) {
      findings.add(
          DoctorFinding.warning(
              DaemonError.CONSOLE_UNAVAILABLE,
              "the certificate of the web console cannot be used: " + e.getMessage(),
              Fix.advice(
                  "correct the files that 'console-certificate' and 'console-key' name in"
                      + " had.yaml")));
    }
    TypedVms vms = typedVms();
    if (!vms.equals(TypedVms.NONE)) {
      drbdLimits(Path.of("/proc/drbd")).ifPresent(findings::add);
    }
    return LiveHost.here(config, vms.resolve(definitions)).check(findings, console);
  }

  /** The migration addresses of these VMs are only in the cluster state. */
  private TypedVms typedVms() {
    ApiReply reply =
        api.apply(ApiCall.to(Endpoints.MANAGED_VOLUMES, "", "had@" + config.node())).join();
    if (!reply.succeeded()) {
      return TypedVms.NONE;
    }
    ManagedVolumeList state = reply.read(ManagedVolumeList.class);
    return new TypedVms(state.vms(), state.volumes());
  }

  static Optional<DoctorFinding> startAtBoot(BootCheck boot) {
    if (!boot.runsAsService()) {
      return Optional.of(
          DoctorFinding.warning(
              DoctorCode.DAEMON_NOT_A_SERVICE,
              "the daemon does not run as had.service, so it may not start after a crash or a"
                  + " reboot",
              Fix.run("systemctl", "enable", "--now", "had")
                  .after("put the node in standby, stop the daemon, then run")));
    }
    return boot.run()
        .map(problem ->
            new DoctorFinding(
                DoctorFinding.Grade.WARNING,
                HostProblem.Kind.START_AT_BOOT.code(),
                Optional.empty(),
                problem.text(),
                List.of(Fix.advice(problem.remedy()))));
  }

  /** An owner must not learn only after a disaster that a restore needs another platform. */
  static Optional<DoctorFinding> drbdLimits(Path procDrbd) {
    try {
      return new ProcDrbd(Files.readString(procDrbd)).isDrbd9()
          ? Optional.of(
              DoctorFinding.warning(
                  DoctorCode.DRBD_VERSION_LIMITED,
                  "with DRBD 9, a backup cannot be restored on a single server, and snapshots,"
                      + " growth and disk replacement are untested",
                  Fix.advice(
                      "plan a restore on two servers, or on Debian with the kernel's DRBD 8.4")))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The module is not loaded.
    }
  }
}
