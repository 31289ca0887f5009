package ha.cli.setup;

import ha.cli.Context;
import ha.cli.text.Line;
import ha.cli.text.Tone;
import ha.setup.Dialogue;
import ha.setup.preflight.PreflightIssue;
import java.util.Optional;

/** The dialogue on the terminal that the command was typed on. */
record TerminalDialogue(Context context) implements Dialogue {
  @Override
  public void say(String text) {
    context.print(context.page().add(text));
  }

  @Override
  public void well(String text) {
    context.print(context.page().add(Line.GOOD, text));
  }

  @Override
  public void concern(PreflightIssue concern) {
    Line mark =
        switch (concern.gravity()) {
          case REFUSES -> Line.BAD;
          case WARNS, UNSEEN -> Line.WARNING;
        };
    var page =
        context
            .page()
            .add(mark, concern.cause() + concern.code().map(code -> " [" + code + "]").orElse(""));
    if (!concern.remedy().isEmpty()) {
      page.add(Line.of("  "), Line.of(Tone.COMMAND, concern.remedy()));
    }
    context.print(page);
  }

  @Override
  public void command(String text) {
    // Never wrap a command, because users copy it and scripts extract it.
    var page = context.page();
    text.lines().forEach(line -> page.exactly(Line.of(Tone.COMMAND, line)));
    context.print(page);
  }

  @Override
  public boolean canAsk() {
    return context.surroundings().inputIsTerminal() && context.surroundings().outputIsTerminal();
  }

  @Override
  public String ask(String question) {
    return context.ask(question);
  }

  @Override
  public String askHidden(String question) {
    return context.surroundings().inputIsTerminal()
        ? Optional.ofNullable(System.console())
            .map(console -> console.readPassword("%s", question))
            .map(String::new)
            .orElse("")
        : context.ask(question);
  }
}
