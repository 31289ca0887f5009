package ha.cli.command.fence;

import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.config.ResourceEditor;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.fencing.redfish.RedfishDeviceFactory;
import ha.fencing.redfish.https.CertificatePin;
import ha.fencing.redfish.https.HttpsOrigin;
import ha.fencing.redfish.https.PinnedHttps;
import ha.fencing.redfish.https.RedfishFailure;
import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.syntax.YamlEdit;
import ha.setup.preflight.SetupCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl fence certificate}. */
@Command(
    name = "certificate",
    description = {
      "Accept the renewed certificate of a redfish fence device.",
      "Reads the fingerprint from the BMC, asks for confirmation, and stores it in the"
          + " configuration."
    })
final class FenceCertificateCommand implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Context context;

  @Parameters(paramLabel = "DEVICE", arity = "0..1", description = "Name of the fence device.")
  private Optional<DeviceId> device = Optional.empty();

  @Option(
      names = "--fingerprint",
      paramLabel = "SHA256",
      description = "Accept only the certificate with this fingerprint, without a prompt.")
  private Optional<String> fingerprint = Optional.empty();

  @Option(
      names = "--address",
      paramLabel = "HOST[:PORT]",
      description = "Only show the fingerprint of the BMC at this address. Needs no cluster.")
  private Optional<String> address = Optional.empty();

  @Mixin private final RequestOptions options = new RequestOptions();
  @Mixin private final PreviewOptions preview = new PreviewOptions();

  /** The output with {@code --address}. */
  record PresentedCertificate(String address, String certificate) {}

  FenceCertificateCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    if (device.isPresent() == address.isPresent()) {
      throw usage("either a fence device or --address is required", "specify exactly one of them");
    }
    if (device.isPresent()) {
      return accept(device.get());
    }
    HttpsOrigin origin =
        HttpsOrigin.parse(address.get())
            .orElseThrow(() ->
                usage(
                    "'" + address.get() + "' is not an address",
                    "write it like 10.0.9.1 or 10.0.9.1:8443"));
    String pin = read(origin).toString();
    context.show(new PresentedCertificate(origin.toString(), pin), page -> page.add(pin));
    return ExitCode.OK;
  }

  private int accept(DeviceId id) {
    Session session = new Session(context);
    Revision current = session.revision(Optional.empty());
    FenceDeviceDefinition definition = session.definitions().fenceDevices().get(id);
    if (definition == null || !definition.isRedfish()) {
      throw new CommandFailure(
          RequestError.NO_SUCH_DEVICE,
          "there is no fence device '" + id + "' with the agent redfish",
          Fix.hactl("config", "show"));
    }
    CertificatePin pin = read(RedfishDeviceFactory.origin(definition));
    String text = current.yaml();
    if (!CertificatePin.parse(definition.parameters().getOrDefault("certificate", ""))
        .equals(Optional.of(pin))) {
      text = withCertificate(text, id, pin);
      if (fingerprint.isEmpty() && !context.json()) {
        context.print(
            context
                .page()
                .add(id + " presents the certificate " + pin)
                .remark(
                    "Compare it with the certificate in the BMC's settings. Its owner will receive"
                        + " the BMC password."));
      }
    }
    return new ResourceEditor(context, options, preview)
        .applyText(
            current, text, "accepted the certificate of " + id, fingerprint.isEmpty(), () -> {});
  }

  private static String withCertificate(String yaml, DeviceId id, CertificatePin pin) {
    List<String> nested = List.of("fence-devices", id.value(), "with", "certificate");
    boolean isNested = !YamlEdit.replace(yaml, nested, pin.hex()).equals(yaml);
    List<String> path = isNested ? nested : List.of("fence-devices", id.value(), "certificate");
    try {
      return YamlEdit.of(yaml)
          .orElseThrow(() -> new YamlEdit.UnsafeEdit(path))
          .put(path, pin.toString())
          .text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw ResourceEditor.manualEdit(
          "cannot set the certificate of "
              + id
              + " to "
              + pin
              + " without changing other settings");
    }
  }

  private CertificatePin read(HttpsOrigin origin) {
    Optional<CertificatePin> expected =
        fingerprint.map(text ->
            CertificatePin.parse(text)
                .orElseThrow(() ->
                    usage(
                        "'" + text + "' is not a SHA-256 fingerprint",
                        "specify 64 hexadecimal digits")));
    CertificatePin pin;
    try {
      pin = PinnedHttps.certificateOf(origin, TIMEOUT);
    } catch (RedfishFailure e) {
      throw new CommandFailure(
          Kind.TIMED_OUT,
          SetupCode.BMC_UNUSABLE,
          e.detail(),
          Fix.advice(
              "check the address, or run the command on another node; many servers cannot reach"
                  + " their own BMC"));
    }
    if (!expected.orElse(pin).equals(pin)) {
      throw new CommandFailure(
          Kind.REFUSED,
          SetupCode.BMC_UNUSABLE,
          origin + " presents the certificate " + pin + ", which is not the expected one",
          Fix.advice(
              "check the address, and check that the BMC has activated its new certificate"));
    }
    return pin;
  }

  private static CommandFailure usage(String message, String advice) {
    return new CommandFailure(RequestError.INVALID_ARGUMENT, message, Fix.advice(advice));
  }
}
