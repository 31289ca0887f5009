package ha.cli.command.inspect;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyRequest;
import ha.api.Endpoints;
import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.RequestError;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.SecretInput;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.AlertDefinition;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.MailServer;
import ha.model.definition.MailServer.MailTls;
import ha.model.key.Spelling;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.YamlEdit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hactl alerts setup}. */
@Command(
    name = "setup",
    description = {
      "Send alerts by email through an SMTP server. Every node sends a test mail, and the settings"
          + " are stored only if the server accepts all of them.",
      "To change a setting or the password, repeat the command with all options."
    },
    footer = {
      "",
      "Example: hactl alerts setup --to ops@example.org --smtp mail.example.org --user"
          + " ha@example.org"
    })
final class SetUpAlertsCommand implements Callable<Integer> {
  private static final String SECTION = "alerts";

  /** The JSON output. */
  private record AlertSetupOutput(
      String recipient, SortedMap<NodeName, String> results, List<NodeName> skipped) {}

  private final Context context;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "ADDRESS",
      description = "Email address that receives the alerts. Can be repeated.")
  private final List<String> to = new ArrayList<>();

  @Option(
      names = "--smtp",
      required = true,
      paramLabel = "HOST[:PORT]",
      description = "The mail server (default port: 587).")
  private String smtp = "";

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "User name for the login. The password is read from a prompt or from standard input.")
  private @Nullable String user;

  @Option(names = "--password-file", paramLabel = "FILE", description = "File with the password.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--from",
      paramLabel = "ADDRESS",
      description =
          "Sender address (default: the user if that is an address, or the first recipient).")
  private @Nullable String from;

  @Option(
      names = "--ca-file",
      paramLabel = "FILE",
      description = "PEM file with the CA certificate of the server (default: the system's CAs).")
  private @Nullable Path caFile;

  @Option(
      names = "--tls",
      paramLabel = "MODE",
      description =
          "starttls, implicit, or none for a relay without a login (default: implicit on port"
              + " 465, otherwise starttls).")
  private @Nullable String tls;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the recipient in the configuration (default: mail).")
  private String name = "mail";

  @Option(
      names = "--without",
      paramLabel = "NODE",
      description = "Skip this offline node or witness. Can be repeated.")
  private final List<NodeName> without = new ArrayList<>();

  @Option(
      names = {"-y", "--yes"},
      description = "Replace a recipient of this name that does not use SMTP, without asking.")
  private boolean yes;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the change, recorded in the history.")
  private String reason = "alerts setup";

  SetUpAlertsCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Optional<String> certificates = Optional.ofNullable(caFile).map(SetUpAlertsCommand::pem);
    Map<String, Object> settings = settings(certificates);
    Session session = new Session(context);
    AlertDefinition.BySmtp mail = configure(session, settings, true);
    AlertDefinition old = session.definitions().alerts().get(name);
    if (old != null && !(old.channel() instanceof AlertDefinition.BySmtp)) {
      new Consent(context, yes)
          .ask(
              List.of(
                  "The recipient '%s' has another destination, which gets no more alerts. To keep it, use --name."
                      .formatted(name)),
              "Replace it?");
    }
    Optional<String> password = mail.user().map(this::password);
    MailTested tested =
        session.ask(Endpoints.SET_UP_MAIL, new MailSetup(mail, password, certificates, without));
    var _ = configure(session, settings, false);
    context.show(
        new AlertSetupOutput(name, tested.results(), without), page -> show(page, mail, tested));
    return ExitCode.OK;
  }

  private Map<String, Object> settings(Optional<String> certificates) {
    Optional<MailTls> mode = Optional.ofNullable(tls).map(SetUpAlertsCommand::tlsMode);
    // The error omits the argument, which may be a URL with a password.
    MailServer server =
        MailServer.parse(smtp, mode)
            .orElseThrow(
                () -> invalid("the value of --smtp is not valid", "use " + MailServer.EXPECTED));
    if (passwordFile != null && user == null) {
      throw invalid("--password-file needs a user name", "add --user NAME");
    }
    if (server.tls() == MailTls.NONE && (user != null || caFile != null)) {
      throw invalid(
          "--tls none allows neither a login nor --ca-file, because nothing is encrypted",
          "remove --tls none, or remove --user and --ca-file");
    }
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("mail", to.stream().distinct().toList());
    Optional.ofNullable(from).ifPresent(address -> settings.put("from", address));
    settings.put("smtp", server.address());
    mode.ifPresent(value -> settings.put("tls", Spelling.of(value)));
    if (user != null) {
      settings.put("smtp-user", user);
      settings.put("password-file", MailSetup.passwordFile(server, user));
    }
    certificates.ifPresent(text -> settings.put("ca-file", MailSetup.caFile(text)));
    return settings;
  }

  private static MailTls tlsMode(String word) {
    for (MailTls mode : MailTls.values()) {
      if (Spelling.of(mode).equals(word)) {
        return mode;
      }
    }
    throw invalid(
        "'" + word + "' is not a valid value for --tls", "use starttls, implicit or none");
  }

  /** Only the certificates, because the file may also contain a private key. */
  private static String pem(Path file) {
    String problem;
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MailSetup.MAX_CERTIFICATES_LENGTH + 1);
      String pem =
          Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")
              .matcher(new String(content, StandardCharsets.US_ASCII))
              .results()
              .map(block -> block.group() + "\n")
              .collect(Collectors.joining());
      if (content.length > MailSetup.MAX_CERTIFICATES_LENGTH) {
        problem = "it is larger than " + (MailSetup.MAX_CERTIFICATES_LENGTH >> 10) + " KiB";
      } else if (CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))
          .isEmpty()) {
        problem = "it contains no certificate in PEM format";
      } else {
        return pem;
      }
    } catch (CertificateException e) {
      problem = "it contains a damaged certificate";
    } catch (IOException e) {
      problem = Files.exists(file) ? "it is not readable" : "it does not exist";
    }
    throw new CommandFailure(
        Kind.USAGE,
        CommandError.INVALID_INPUT_FILE,
        "cannot use " + file + ": " + problem,
        Fix.advice("use a PEM file with the CA certificate of the mail server"));
  }

  private String password(String account) {
    if (passwordFile != null || !context.surroundings().inputIsTerminal()) {
      return SecretInput.line(context, Objects.requireNonNullElse(passwordFile, Path.of("-")));
    }
    if (!context.surroundings().outputIsTerminal()) {
      throw invalid(
          "the password cannot be entered while the output is redirected", "add --password-file");
    }
    return SecretInput.prompt(context, "Password of " + account + ": ");
  }

  /** Replaces the recipient's destination, and keeps its other settings, such as its kinds. */
  private AlertDefinition.BySmtp configure(
      Session session, Map<String, Object> settings, boolean dryRun) {
    Revision current = session.revision(Optional.empty());
    YamlEdit edit = YamlEdit.of(current.yaml()).orElseThrow();
    Map<String, Object> entry = new LinkedHashMap<>(settings);
    edit.mappingAt(List.of(SECTION, name))
        .forEach((key, value) -> {
          if (DefinitionKeys.of("alert").find(key).isPresent()) {
            entry.put(key, value);
          }
        });
    String yaml;
    try {
      yaml = edit.put(List.of(SECTION, name), entry).text();
    } catch (YamlEdit.UnsafeEdit e) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.INVALID_INPUT_FILE,
          "'" + e.getMessage() + "' cannot be changed without changing other values",
          Fix.hactl("config", "edit"));
    }
    ApplyRequest request =
        new ApplyRequest(ApplyRequest.EDITED, yaml, dryRun, Optional.of(current.number()), reason);
    for (Finding finding : session.ask(Endpoints.APPLY, request).findings()) {
      if (finding.severity() == Finding.Severity.ERROR) {
        throw new CommandFailure(
            ApiError.of(RequestError.INVALID_ARGUMENT, finding.message(), Fix.advice(finding.fix()))
                .at("", finding.expected()));
      }
    }
    AlertDefinition recipient =
        YamlReader.definitionsIn(ApplyRequest.EDITED, yaml).orElseThrow().alerts().get(name);
    return (AlertDefinition.BySmtp) Objects.requireNonNull(recipient).channel();
  }

  private void show(Page page, AlertDefinition.BySmtp mail, MailTested tested) {
    tested
        .results()
        .forEach((node, result) -> page.add(Line.GOOD, "test from " + node + " " + result));
    for (NodeName node : without) {
      page.add(
          Line.WARNING,
          node + " was skipped and may be unable to send mail; repeat this command with that node");
    }
    page.add(
        "Alerts now go to %s (recipient '%s'). Check that the tests arrive, also in the spam folder."
            .formatted(Phrases.all(mail.to()), name));
  }

  private static CommandFailure invalid(String problem, String advice) {
    return new CommandFailure(RequestError.INVALID_ARGUMENT, problem, Fix.advice(advice));
  }
}
