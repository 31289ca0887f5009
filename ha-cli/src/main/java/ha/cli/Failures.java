package ha.cli;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.RequestError;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Style;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.setup.SetupFailure;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The one place where failures are shown, and turned into exit codes. */
record Failures(Context context) {
  /** In characters. Longer alternatives each start on a new line. */
  private static final int MAX_JOINED_FIXES = 300;

  /** A writer on {@code stream} in the stream's own encoding. */
  static PrintWriter writer(PrintStream stream) {
    return new PrintWriter(stream, true, stream.charset());
  }

  int usage(ParameterException failure, String[] arguments) {
    CommandLine command = failure.getCommandLine();
    Optional<ApiError> forVm = new VmCommandHint(context).of(command);
    if (forVm.isPresent()) {
      show(forVm.get());
      return ExitCode.USAGE;
    }
    String expected = "";
    if (failure instanceof UnmatchedArgumentException unmatched) {
      expected = expected(unmatched);
      Optional<ApiError> tooMany = tooMany(unmatched.getUnmatched(), command.getCommandSpec());
      if (expected.isEmpty() && tooMany.isPresent()) {
        show(tooMany.get());
        return ExitCode.USAGE;
      }
    }
    show(
        ApiError.of(
                Kind.USAGE,
                CommandError.INVALID_COMMAND,
                String.valueOf(failure.getMessage()),
                Fix.run((Object[]) command.getCommandSpec().qualifiedName().split(" ", -1))
                    .with("--help"))
            .at("", expected));
    return ExitCode.USAGE;
  }

  /** The error for a command that takes one argument but was given several. */
  private static Optional<ApiError> tooMany(List<String> more, CommandSpec command) {
    List<PositionalParamSpec> taken = command.positionalParameters();
    return taken.size() == 1
            && command.subcommands().isEmpty()
            && more.stream().noneMatch(argument -> argument.startsWith("-"))
        ? Optional.of(
            ApiError.of(
                    Kind.USAGE,
                    CommandError.INVALID_COMMAND,
                    command.qualifiedName()
                        + " takes one "
                        + taken.getFirst().paramLabel()
                        + ", and '"
                        + String.join("', '", more)
                        + "' is one argument too many",
                    Fix.advice(instead(more.getFirst(), command)))
                .at("", ""))
        : Optional.empty();
  }

  /**
   * Suggests a fix for {@code migrate web bob}, the syntax of other tools. Offers only location
   * options, because a risky choice, such as which node's data to keep, must not be guessed.
   */
  private static String instead(String second, CommandSpec command) {
    String name = command.qualifiedName();
    String first = String.join(" ", command.positionalParameters().getFirst().stringValues());
    String asNode =
        Stream.of("--to", "--on", "--node")
            .filter(command.optionsMap()::containsKey)
            .findFirst()
            .map(option -> String.join(" ", name, first, option, second))
            .map(line -> "if " + second + " is a node: " + line + "; else ")
            .orElse("");
    return asNode + "run the command separately for each argument: " + name + " " + second;
  }

  private static String expected(UnmatchedArgumentException unmatched) {
    if (unmatched.getUnmatched().isEmpty()) {
      return "";
    }
    String word = unmatched.getUnmatched().getFirst();
    return switch (unmatched.getCommandLine().getCommandSpec().qualifiedName() + " " + word) {
      case "hactl vm backup restore" -> "perhaps hactl vm restore";
      case "hactl vm backup create" -> "perhaps hactl vm backup run";
      default -> similar(word, unmatched);
    };
  }

  /**
   * A group lists its subcommands unless the word is a typo, because picocli also suggests
   * unrelated names, such as "create" for "delete". The top level has too many commands for a list,
   * and names the groups that have such a subcommand.
   */
  private static String similar(String word, UnmatchedArgumentException unmatched) {
    CommandSpec command = unmatched.getCommandLine().getCommandSpec();
    List<String> subcommands =
        command.subcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(subcommand -> !subcommand.usageMessage().hidden())
            .map(CommandSpec::name)
            .distinct()
            .toList();
    boolean isGroup =
        command.parent() != null
            && !subcommands.isEmpty()
            && command.positionalParameters().isEmpty();
    if (isGroup && !word.startsWith("-")) {
      return Phrases.perhaps(word, subcommands);
    }
    List<String> inGroups =
        command.subcommands().values().stream()
            .distinct()
            .filter(group -> group.getSubcommands().containsKey(word))
            .map(group -> group.getCommandSpec().qualifiedName() + " " + word)
            .toList();
    List<String> guesses = inGroups.isEmpty() ? unmatched.getSuggestions() : inGroups;
    return guesses.isEmpty() ? "" : "perhaps " + String.join(", ", guesses);
  }

  int execution(Exception failure, CommandLine command, ParseResult parsed) {
    if (failure instanceof CommandFailure known) {
      ApiError error =
          Optional.of(known.error())
              .filter(one -> one.is(CommandError.INVALID_INPUT_FILE) || one.kind() == Kind.USAGE)
              .flatMap(_ -> new VmCommandHint(context).of(command))
              .orElse(known.error());
      show(error);
      return error.kind().exitCode();
    }
    if (failure instanceof SetupFailure setup) {
      show(setup.error());
      return ExitCode.REFUSED;
    }
    show(
        ApiError.of(
                RequestError.INTERNAL_ERROR,
                "this is a bug in hactl: " + failure,
                Fix.advice("report it with the stack trace below"))
            .at("", ""));
    failure.printStackTrace(context.err());
    return ExitCode.FAILED;
  }

  private void show(ApiError error) {
    if (context.json()) {
      context.err().println(Json.pretty(error));
      return;
    }
    Page page =
        new Page(
            Style.of(context.environment(), context.surroundings().outputIsTerminal()),
            context.surroundings().width().getAsInt());
    // Scripts compare the first line of a usage error, which is picocli's text, as a whole.
    boolean usage = error.is(CommandError.INVALID_COMMAND);
    String code = error.code().map(one -> "[" + one + "]").orElse("");
    String message = usage || code.isEmpty() ? error.message() : error.message() + " " + code;
    page.add(Line.of(Tone.BAD, "error: "), message);
    page.detail("code:", Line.of(usage ? code : ""));
    page.detail("where:", Line.of(error.where()));
    page.detail("expected:", Line.of(error.expected()));
    if (error.fixes().size() > 1 && error.remedy().length() > MAX_JOINED_FIXES) {
      error
          .fixes()
          .forEach(fix ->
              page.detail(
                  fix.equals(error.fixes().getFirst()) ? "do:" : "or:",
                  Line.of(Tone.COMMAND, fix.text())));
    } else {
      page.detail("do:", Line.of(Tone.COMMAND, error.remedy()));
    }
    context.err().print(page.text());
    context.mentionManual(page.text());
    context.err().flush();
  }
}
