package ha.setup;

import ha.model.yaml.YamlReader;
import ha.setup.preflight.HostFacts;
import java.util.Optional;
import java.util.stream.Stream;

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
    return login(questions.ask("bmc-address", last.address(), SetupQuestions::needed));
  }

  /** Like {@link #ask}, but the user may have no BMC. */
  Optional<BmcAccess> askOptional() throws SetupFailure {
    if (questions.prepared()) {
      boolean given =
          !last.password().isEmpty()
              || Stream.of("bmc-address", "bmc-password-file")
                  .anyMatch(key -> questions.written(key).isPresent());
      return given ? Optional.of(ask()) : Optional.empty();
    }
    String address = questions.askOptional("bmc-address", last.address(), _ -> "");
    return address.isEmpty() ? Optional.empty() : Optional.of(login(address));
  }

  private BmcAccess login(String address) throws SetupFailure {
    String account = questions.ask("bmc-account", last.account(), answer -> "");
    String password =
        questions.secret("bmc-password-file", "Password of " + account, last.password());
    last = new BmcAccess(address, account, password);
    return last;
  }
}
