package ha.daemon.secret;

import ha.api.ApiError.Kind;
import ha.api.NodeSecrets.Trial;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.core.call.DaemonError;
import ha.fencing.FenceTopology;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.message.Fix;
import ha.model.system.SecretFile;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The passwords of the fence devices, as stored on this node. */
record LocalPasswords(FenceDevices devices) {
  /** The timeout for one device. */
  private static final Duration TIMEOUT = Duration.ofSeconds(12);

  /** A device with its files. */
  private record Known(FenceDeviceDefinition definition, PasswordFiles files) {}

  /** A change of files. */
  @FunctionalInterface
  private interface Change {
    void make() throws IOException, SecretFile.Unusable;
  }

  void propose(DeviceId id, byte[] password, boolean alone) throws Refusal {
    Known device = device(id);
    List<DeviceId> sharing = sharing(device).stream().map(d -> d.definition().id()).toList();
    if (alone && sharing.size() > 1) {
      throw new Refusal(
          DaemonError.PASSWORD_CHANGE_UNSUPPORTED,
          "the devices " + sharing + " share one password file, " + device.files().file(),
          Fix.advice(
              "change the password on all these devices yourself, then run this command without"
                  + " --at-device"));
    }
    settle(device);
    change(() -> device.files().propose(password));
  }

  void take(DeviceId id) throws Refusal {
    Known device = device(id);
    change(device.files()::take);
  }

  void drop(DeviceId id) throws Refusal {
    Known device = device(id);
    change(device.files()::drop);
  }

  /** Tests the pending password on every device that shares the password file. */
  Trial attempt(DeviceId id) throws Refusal {
    Trial trial = new Trial(false, false, "no device");
    for (Known each : sharing(device(id))) {
      // A device check may already have adopted the pending password.
      boolean changing = each.files().isChanging();
      FenceDeviceDefinition next =
          changing ? each.files().withNext(each.definition()) : each.definition();
      trial = trial(asked(next, (d, target) -> d.monitor(target, Deadline.after(TIMEOUT))));
      if (!trial.works()) {
        return trial;
      }
    }
    return trial;
  }

  /** Sets the pending password on the device. */
  Trial changeAtDevice(DeviceId id) throws Refusal {
    Known device = device(id);
    return trial(
        asked(
            device.definition(),
            (d, _) -> d.changePassword(device.files().next(), Deadline.after(TIMEOUT))));
  }

  /**
   * Resolves an interrupted change before a new one starts, by keeping the password that the device
   * accepts.
   */
  private void settle(Known device) throws Refusal {
    if (!device.files().isChanging()) {
      return;
    }
    FenceDeviceDefinition definition = device.definition();
    FenceResult result =
        asked(
            definition,
            (d, target) ->
                PasswordFallbackDevice.around(d, definition, devices.directory(), devices::build)
                    .monitor(target, Deadline.after(TIMEOUT)));
    boolean neither = result.cause().lasting() || result.cause() == Cause.FAILED;
    if (!result.success() && !neither) {
      throw new Refusal(
          Kind.CONFLICT,
          DaemonError.PASSWORD_NOT_VERIFIED,
          "an earlier change of this password is unfinished, and the device is not responding: "
              + result.detail(),
          Fix.hactl("fence", "test", "NODE")
              .after("retry when the device responds; to check the device, run"));
    }
    change(device.files()::drop);
  }

  private static Trial trial(FenceResult result) {
    boolean clear = result.cause().lasting() || result.cause() == Cause.UNREACHABLE;
    return new Trial(result.success(), !result.success() && !clear, result.detail());
  }

  private FenceResult asked(
      FenceDeviceDefinition definition, BiFunction<FenceDevice, Target, FenceResult> question)
      throws Refusal {
    NodeName node = fencedBy(definition.id());
    return switch (devices.build(definition)) {
      case DeviceBuild.Built b -> question.apply(b.device(), new Target(node, Incarnation.UNKNOWN));
      case DeviceBuild.Rejected r ->
          FenceResult.failed(Cause.BAD_CONFIGURATION, String.join("; ", r.problems()));
    };
  }

  private static void change(Change change) throws Refusal {
    try {
      change.make();
    } catch (SecretFile.Unusable e) {
      throw new Refusal(RequestError.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new Refusal(
          DaemonError.NODE_FILE_ERROR, "the password cannot be written: " + e.getMessage());
    }
  }

  private Definitions definitions() throws Refusal {
    return devices
        .definitions()
        .orElseThrow(() ->
            new Refusal(
                Kind.NOT_FOUND, RequestError.NO_CONFIGURATION, "the cluster has no configuration"));
  }

  private Known device(DeviceId id) throws Refusal {
    FenceDeviceDefinition definition = definitions().fenceDevices().get(id);
    if (definition == null) {
      throw new Refusal(
          RequestError.NO_SUCH_DEVICE, "no fence device '" + id + "'", Fix.hactl("config", "show"));
    }
    return known(definition)
        .orElseThrow(() ->
            new Refusal(
                DaemonError.PASSWORD_CHANGE_UNSUPPORTED,
                "the configuration of " + id + " has no 'password-file' key"));
  }

  private Optional<Known> known(FenceDeviceDefinition definition) {
    return PasswordFiles.of(definition, devices.directory()).map(f -> new Known(definition, f));
  }

  /** All devices with the same file, this one too. */
  private List<Known> sharing(Known device) throws Refusal {
    return definitions().fenceDevices().values().stream()
        .flatMap(d -> known(d).stream())
        .filter(d -> d.files().file().equals(device.files().file()))
        .toList();
  }

  /** One of the nodes that the device is for. */
  private NodeName fencedBy(DeviceId id) throws Refusal {
    Definitions definitions = definitions();
    return definitions.nodes().keySet().stream()
        .filter(node ->
            FenceTopology.levels(definitions, node).stream().anyMatch(level -> level.contains(id)))
        .findFirst()
        .orElseThrow(() ->
            new Refusal(
                DaemonError.PASSWORD_CHANGE_UNSUPPORTED,
                "no node uses the fence device " + id,
                Fix.advice(
                    "add the device to a node's fence list, or remove it from the configuration")));
  }
}
