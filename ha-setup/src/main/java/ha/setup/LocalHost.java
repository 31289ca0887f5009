package ha.setup;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.fencing.ipmi.IpmiSettings;
import ha.fencing.redfish.RedfishSettings;
import ha.fencing.redfish.https.CertificatePin;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.fencing.redfish.https.PinnedHttps;
import ha.fencing.redfish.https.RedfishFailure;
import ha.membership.links.KeyFile;
import ha.membership.links.KnownKeys;
import ha.membership.links.Links;
import ha.membership.links.LinksException;
import ha.membership.links.NodeKey;
import ha.membership.links.PrivateNodeKey;
import ha.model.definition.Definitions;
import ha.model.system.PrivateFiles;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.NodeConfigReader.InvalidNodeConfig;
import ha.setup.JoinMessage.TryBmc;
import ha.setup.preflight.BmcProbe;
import ha.setup.preflight.HostPreflight;
import ha.setup.preflight.HostPreparation;
import ha.setup.preflight.LinkProbe;
import ha.setup.preflight.LvmDevicesFile;
import ha.setup.preflight.OtherManagers;
import ha.setup.preflight.PreflightIssue;
import ha.setup.preflight.SetupCode;
import ha.setup.preflight.SystemdUnits;
import ha.setup.preflight.VmReadiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The host on which this process runs.
 *
 * @param config the daemon's configuration file, normally {@code /etc/had/had.yaml}
 */
public record LocalHost(Path config) implements NewNode {
  private static final int IPMI_PORT = 623;
  private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(5);
  private static final Duration BMC_LIMIT = Duration.ofSeconds(15);

  /**
   * Fails unless the user can write to the configuration directory.
   *
   * @param config the daemon's configuration file, which need not exist
   */
  public static LocalHost of(Path config) throws SetupFailure {
    Path directory = config.toAbsolutePath().resolveSibling("");
    Path there = directory;
    while (!Files.exists(there)) {
      there = there.resolveSibling("");
    }
    if (!Files.isWritable(there)) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "no permission to write to " + directory,
          "run the command as root");
    }
    return new LocalHost(config);
  }

  @Override
  public HostPreflight survey() {
    return HostPreflight.here(config);
  }

  @Override
  public List<String> vmReadiness() {
    return VmReadiness.here();
  }

  private Path path(String name) {
    return config.toAbsolutePath().resolveSibling(name).normalize();
  }

  @Override
  public Optional<String> read(String name) throws SetupFailure {
    try {
      return Optional.of(Files.readString(path(name)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot read " + path(name) + ": " + e.getMessage(),
          "run the command as root");
    }
  }

  @Override
  public void keep(SetupFile file) throws SetupFailure {
    Path path = path(file.name());
    Optional<String> there = read(file.name());
    if (there.equals(Optional.of(file.content()))) {
      return;
    }
    try {
      if (there.isPresent()) {
        Files.move(path, Path.of(path + ".old"), StandardCopyOption.REPLACE_EXISTING);
      }
      PrivateFiles.replace(path, file.content());
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot write " + path + ": " + e.getMessage(),
          "run the command as root");
    }
  }

  @Override
  public void revert(String name, Optional<String> content) throws SetupFailure {
    try {
      if (content.isEmpty()) {
        PrivateFiles.deleteForGood(path(name));
      } else if (!content.equals(read(name))) {
        PrivateFiles.replace(path(name), content.get());
      }
    } catch (IOException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot revert " + path(name) + ": " + e.getMessage(),
          "delete the file, because it may contain a secret");
    }
  }

  @Override
  public void makeKey() throws SetupFailure {
    try {
      if (!Files.exists(path("key"))) {
        KeyFile.create(path("key"));
      }
    } catch (LinksException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR, String.valueOf(e.getMessage()), "run the command as root");
    }
  }

  @Override
  public NodeKey introduce(KnownKeys others) throws SetupFailure {
    try {
      Path state = NodeConfigReader.read(config, _ -> {}).stateDirectory();
      PrivateFiles.makeDirectory(state);
      others.write(state.resolve(KnownKeys.FILE));
      return PrivateNodeKey.readOrMake(state.resolve(PrivateNodeKey.FILE)).shown();
    } catch (InvalidNodeConfig | IOException | LinksException e) {
      throw new SetupFailure(
          SetupCode.SETUP_FILE_ERROR,
          "cannot create this server's key: " + e.getMessage(),
          "run the command as root");
    }
  }

  @Override
  public Links listen(String node, List<String> own, int port, String token) {
    LinkProbe probe = LinkProbe.open(node, own, port, token);
    return new Links() {
      @Override
      public LinkProbe.Heard run(List<String> peers, Duration limit) {
        return probe.run(peers, limit);
      }

      @Override
      public void close() {
        probe.close();
      }
    };
  }

  @Override
  public Optional<String> bmcCertificate(String address, int port) {
    try {
      return Optional.of(
          PinnedHttps.certificateOf(new HttpsOrigin(address, port), HANDSHAKE_LIMIT).toString());
    } catch (RedfishFailure e) {
      return Optional.empty();
    }
  }

  @Override
  public List<PreflightIssue> tryBmc(TryBmc probe) {
    if (probe.redfish().isPresent()) {
      RedfishAccess redfish = probe.redfish().get();
      // An invalid fingerprint matches no certificate.
      CertificatePin pin =
          CertificatePin.parse(redfish.certificate()).orElse(new CertificatePin(""));
      RedfishSettings settings =
          RedfishSettings.of(
              new HttpsOrigin(probe.address(), redfish.port()),
              pin,
              probe.account(),
              path(probe.passwordFile()),
              redfish.system());
      return BmcProbe.of(settings, probe.owner(), probe.others(), BMC_LIMIT);
    }
    return BmcProbe.of(
        IpmiSettings.of(probe.address(), IPMI_PORT, probe.account(), path(probe.passwordFile())),
        probe.owner(),
        probe.others(),
        BMC_LIMIT);
  }

  @Override
  public List<PreflightIssue> managers(Definitions definitions) {
    return OtherManagers.here(definitions);
  }

  @Override
  public boolean hasUnit(String unit) {
    return SystemdUnits.known(unit);
  }

  @Override
  public Optional<PreflightIssue> findOldReplicas(Consumer<String> found) {
    return LvmDevicesFile.addReplicas(found);
  }

  @Override
  public boolean hasProgram(String name) {
    return VmReadiness.isInstalledHere(name);
  }

  @Override
  public void prepareForVms(SetupQuestions questions, int number, boolean keepsLinks)
      throws SetupFailure {
    new VmHostQuestions(questions, HostPreparation.here(), number).run(keepsLinks);
  }

  @Override
  public boolean storesVms() {
    return HostPreparation.here().clusterVolumeGroup().isPresent();
  }

  @Override
  public void startDaemon() throws SetupFailure {
    new DaemonStart(CommandRunner.system(CommandJournal.none()), InstantSource.system()).run();
  }
}
