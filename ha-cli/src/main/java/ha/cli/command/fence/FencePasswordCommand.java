package ha.cli.command.fence;

import ha.api.Endpoints;
import ha.api.FencePasswordChange;
import ha.api.FencePasswordChanged;
import ha.api.FencePasswordChanged.OnNode;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.WithoutOption;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl fence password}. */
@Command(
    name = "password",
    description = {
      "Change the password of a fence device on all nodes. The nodes keep the old password until"
          + " the new one works.",
      "The password is read from a prompt or from standard input. If the cluster has no quorum, the"
          + " password is changed only on this node."
    })
final class FencePasswordCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "DEVICE", description = "Name of the fence device.")
  private DeviceId device = new DeviceId("none");

  @Option(
      names = "--at-device",
      description =
          "Also set the password on the device (agents ipmi and redfish; an IPMI account must be an"
              + " administrator).")
  private boolean atDevice;

  @Mixin private final WithoutOption without = new WithoutOption();

  FencePasswordCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    FencePasswordChanged changed =
        new Session(context)
            .ask(
                Endpoints.FENCE_PASSWORD,
                new FencePasswordChange(device, password(), atDevice, without.nodes()));
    boolean everywhere = changed.nodes().stream().allMatch(OnNode::works);
    context.show(changed, page -> show(page, changed));
    return everywhere ? ExitCode.OK : ExitCode.FAILED;
  }

  private void show(Page page, FencePasswordChanged changed) {
    for (OnNode on : changed.nodes()) {
      page.add(
          on.works() ? Line.GOOD : Line.WARNING,
          on.works()
              ? Line.of(on.node() + " uses the new password: " + on.detail())
              : Line.of(
                      on.node()
                          + " could not verify the new password yet, so it also keeps the old one:"
                          + " ")
                  .plus(on.detail()));
    }
    if (!changed.skipped().isEmpty()) {
      page.add(
          Line.WARNING,
          "The cluster has no quorum, so the password was not changed on "
              + Phrases.list(changed.skipped())
              + ". Repeat this command when all nodes are back.");
      return;
    }
    for (NodeName node : without.nodes()) {
      page.add(
          Line.WARNING,
          node + " still has the old password; repeat this command when that node is back online");
    }
  }

  private String password() {
    return given(
        Optional.ofNullable(System.console())
            .filter(console -> context.surroundings().inputIsTerminal())
            .map(this::typed)
            .orElseGet(this::firstLine));
  }

  private String typed(Console console) {
    char[] first = console.readPassword("New password of %s: ", device);
    char[] second = console.readPassword("Repeat the password: ");
    if (first == null || !Arrays.equals(first, second)) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT, "the passwords do not match", Fix.advice("try again"));
    }
    return new String(first);
  }

  private String firstLine() {
    try {
      String text = new String(context.in().readAllBytes(), StandardCharsets.UTF_8);
      return text.lines().findFirst().orElse("");
    } catch (IOException e) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "the password cannot be read: " + e.getMessage(),
          Fix.advice("enter it again"));
    }
  }

  private static String given(String password) {
    if (password.isEmpty()) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "no password was given",
          Fix.advice("type the password at the prompt, or pass it on standard input"));
    }
    return password;
  }
}
