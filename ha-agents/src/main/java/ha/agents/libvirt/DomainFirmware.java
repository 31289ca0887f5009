package ha.agents.libvirt;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.ClusterView;
import ha.agents.vm.TypedGuest;
import ha.model.ResourceId;
import ha.model.vm.FirmwareVolume;
import ha.model.vm.UefiFirmware;
import ha.model.vm.VmSpec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent's work for domains with UEFI variables on a device, or with a TPM. Thread-safe. */
final class DomainFirmware {
  private static final Logger LOG = LoggerFactory.getLogger(DomainFirmware.class);

  /** The signature of a firmware volume, and its offset. */
  private static final String SIGNATURE = "_FVH";

  private static final int SIGNATURE_OFFSET = 40;

  private final Path system;
  private final Path scratchDirectory;
  private final ClusterView cluster;
  private final QemuProcesses processes;
  private final Map<ResourceId, Thread> flushers = new ConcurrentHashMap<>();

  DomainFirmware(AgentSettings settings, Path system, QemuProcesses processes) {
    this.system = system;
    this.scratchDirectory = settings.runDirectory().resolve("libvirt-tpm");
    this.cluster = settings.cluster();
    this.processes = processes;
  }

  /** Checks the state, and starts swtpm. No QEMU of the domain may be running. */
  AgentResult beforeStart(AgentCall call, DomainXml xml) throws InterruptedException {
    Optional<Path> device = xml.tpmDevice();
    try {
      checkVariables(call, xml);
      if (device.isEmpty()) {
        return AgentResult.OK;
      }
      Swtpm swtpm = new Swtpm(call, xml.uuid().orElseThrow());
      AgentResult stopped = swtpm.stop();
      if (!(stopped instanceof AgentResult.Ok)) {
        return stopped;
      }
      TpmState state = new TpmState(device.get());
      checkTpm(call, swtpm, state);
      state.align();
      return swtpm.start(device.get(), system);
    } catch (IOException e) {
      return AgentResult.failed(
          "not started: " + (e instanceof FileSystemException ? e : e.getMessage()));
    }
  }

  /** OVMF would erase a store that it does not recognize, which turns off Secure Boot. */
  private void checkVariables(AgentCall call, DomainXml xml) throws IOException {
    Path device = xml.uefiDevice().orElse(null);
    UefiFirmware code =
        new TypedGuest(call, cluster)
            .record()
            .map(vm -> vm.platform().firmware())
            .orElse(UefiFirmware.DEBIAN);
    if (device == null || !xml.root().text("os/loader").equals(Optional.of(code.path()))) {
      return;
    }
    try (FileChannel file = FileChannel.open(device)) {
      if (file.size() != FirmwareVolume.NVRAM_BYTES) {
        throw new IOException(
            "%s has %d bytes, but the UEFI variables need exactly %d; check the volume's DRBD configuration"
                .formatted(device, file.size(), FirmwareVolume.NVRAM_BYTES));
      }
      byte[] found = TpmState.read(file, SIGNATURE_OFFSET, SIGNATURE.length());
      if (!new String(found, StandardCharsets.ISO_8859_1).equals(SIGNATURE)) {
        throw new IOException(
            device + " contains no UEFI variables; restore a snapshot or a backup of the VM");
      }
    }
  }

  private void checkTpm(AgentCall call, Swtpm swtpm, TpmState state)
      throws IOException, InterruptedException {
    Path scratch = scratchDirectory.resolve(swtpm.uuid());
    Optional<byte[]> current = state.current();
    if (current.isPresent() && swtpm.accepts(current.get(), scratch)) {
      state.flush();
      return;
    }
    String problem = "swtpm cannot load the state of the TPM from " + state.device();
    Optional<byte[]> copy = state.lastGoodCopy();
    if (copy.isEmpty() || !swtpm.accepts(copy.get(), scratch)) {
      throw new IOException(
          problem
              + ", and no usable copy exists; check that both nodes have the same version of"
              + " libtpms0, or restore a snapshot or a backup of the VM");
    }
    if (new TypedGuest(call, cluster)
        .record()
        .filter(vm -> vm.spec().flag(VmSpec.REPAIR_TPM))
        .isEmpty()) {
      throw new IOException(
          "%s; to use its last good copy, run: hactl vm set %s %s=true"
              .formatted(problem, call.resource(), VmSpec.REPAIR_TPM));
    }
    state.replace(copy.get());
    LOG.warn("The damaged TPM state of {} was replaced with its last good copy", call.resource());
  }

  /** Starts swtpm on the target. {@code running} is the XML of the running domain. */
  AgentResult beforeMigration(AgentCall call, DomainXml running, String host)
      throws InterruptedException {
    Optional<Path> device = running.tpmDevice();
    if (device.isEmpty()) {
      return AgentResult.OK;
    }
    Optional<String> warning = warning(call, running);
    if (warning.isPresent()) {
      return AgentResult.failed("not migrated: " + warning.get());
    }
    AgentResult started =
        new Swtpm(call, running.uuid().orElseThrow()).startOn(host, device.get(), system);
    return started instanceof AgentResult.Ok
        ? started
        : AgentResult.failed(
            "not migrated: swtpm cannot be started on " + host + ": " + started.reason());
  }

  /** Present if the running domain has lost its TPM. A new swtpm cannot take over. */
  Optional<String> warning(AgentCall call, DomainXml running) {
    return running.tpmDevice().isPresent() && !new Swtpm(call, running.uuid().orElse("")).mayRun()
        ? Optional.of(
            "swtpm has exited, so the guest has no TPM and cannot migrate; run: hactl restart "
                + call.resource())
        : Optional.empty();
  }

  /** Starts the {@link FirmwareFlusher} of a running domain, unless it is running. */
  void keepFlushed(AgentCall call, ManagedDomain domain, DomainXml running) {
    Thread old = flushers.get(call.resource());
    if ((running.tpmDevice().isEmpty() && running.uefiDevice().isEmpty())
        || (old != null && old.isAlive())) {
      return;
    }
    Swtpm swtpm = new Swtpm(call, running.uuid().orElse(""));
    flushers.put(
        call.resource(),
        Thread.ofPlatform()
            .daemon()
            .name("firmware-" + call.resource())
            .start(
                new FirmwareFlusher(running, () -> processes.probablyRuns(domain), swtpm::mayRun)));
  }

  /** Succeeds when this daemon no longer has a device open, which would prevent its demotion. */
  AgentResult stopFlushing(AgentCall call) throws InterruptedException {
    Thread flusher = flushers.get(call.resource());
    if (flusher != null) {
      // An interruption can block while the thread is waiting for the disk.
      Thread.ofPlatform().daemon().name("firmware-stop").start(flusher::interrupt);
      if (!flusher.join(call.remaining())) {
        return new AgentResult.TimedOut("the firmware state is still being flushed");
      }
      flushers.remove(call.resource());
    }
    return AgentResult.OK;
  }
}
