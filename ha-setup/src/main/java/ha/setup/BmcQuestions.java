package ha.setup;

import ha.model.system.SecretFile;
import ha.model.yaml.YamlReader;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.SetupCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** Asks for the address and the credentials of this host's BMC. */
final class BmcQuestions {
  private final SetupQuestions questions;
  private BmcAccess last;

  private BmcQuestions(SetupQuestions questions, BmcAccess last) {
    this.questions = questions;
    this.last = last;
  }

  /**
   * Takes the defaults from this host's existing configuration, or else from the detected BMC.
   *
   * @param account the default account if none is configured
   */
  static BmcQuestions of(SetupQuestions questions, NewNode machine, HostFacts here, String account)
      throws SetupFailure {
    Optional<BmcAccess> former =
        machine
            .read(FirstServer.DEFINITIONS)
            .flatMap(text -> YamlReader.definitionsIn("", text))
            .map(definitions -> NodeYaml.device(definitions, here.name()))
            .filter(bmc -> !bmc.address().isEmpty());
    if (former.isEmpty()) {
      String found = here.bmc().flatMap(HostFacts.OwnBmc::address).orElse("");
      return new BmcQuestions(questions, new BmcAccess(found, account, ""));
    }
    String password = machine.read(FirstServer.secretOf(here.name())).orElse("").strip();
    BmcAccess known = former.get();
    return new BmcQuestions(questions, new BmcAccess(known.address(), known.account(), password));
  }

  /** Asks the questions. A repeated call offers the previous answers as defaults. */
  BmcAccess ask() throws SetupFailure {
    String address = questions.ask("bmc-address", last.address(), BmcQuestions::needed);
    String account = questions.ask("bmc-account", last.account(), answer -> "");
    last = new BmcAccess(address, account, password(account));
    return last;
  }

  private static String needed(String answer) {
    return answer.isEmpty() ? "an answer is needed" : "";
  }

  private String password(String account) throws SetupFailure {
    String former = last.password();
    if (questions.prepared()) {
      if (!former.isEmpty() && questions.written("bmc-password-file").isEmpty()) {
        return former;
      }
      Path file = Path.of(questions.ask("bmc-password-file", "", BmcQuestions::needed));
      try {
        return new String(SecretFile.read(file), StandardCharsets.UTF_8);
      } catch (SecretFile.Unusable e) {
        throw new SetupFailure(
            SetupCode.SETUP_FILE_ERROR,
            String.valueOf(e.getMessage()),
            "fix the problem and run the command again");
      }
    }
    String hint = former.isEmpty() ? "" : " [as before]";
    while (true) {
      String typed =
          questions.dialogue().askHidden("Password of " + account + hint + " (input is hidden): ");
      if (!typed.isEmpty() || !former.isEmpty()) {
        return typed.isEmpty() ? former : typed;
      }
    }
  }
}
