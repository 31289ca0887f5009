package ha.agents;

import ha.agents.command.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Another user than the daemon's, as whom a program runs, with all groups of that user.
 *
 * <p>By chroot(1) of coreutils, which becomes the program and leaves nothing between it and us.
 *
 * @param user a name or number that this node knows
 * @param numbers the user's and its groups', as {@link #numbers(AgentCall)} gives them; empty if
 *     they are looked up whenever something runs
 */
public record RunAs(String user, Optional<String> numbers) {
  private static final String PARAMETER = "user";
  private static final Pattern NUMBERS = Pattern.compile("(\\d+) (\\d+)((?: \\d+)*)");

  private static final Path ACCOUNTS = Path.of("/etc/passwd");

  /**
   * The user that a call names.
   *
   * @throws WrongParameter that says why nothing can run so
   */
  public static Optional<RunAs> of(AgentCall call) {
    Optional<RunAs> wanted =
        call.parameter(PARAMETER).map(user -> new RunAs(user, Optional.empty()));
    wanted.ifPresent(RunAs::require);
    return wanted;
  }

  /**
   * The same without a look-up, which may fail when something has to be stopped: {@code noted} is
   * what {@link #numbers(AgentCall)} gave when it was started.
   */
  public static Optional<RunAs> of(AgentCall call, Optional<String> noted) {
    Optional<String> numbers = noted.filter(text -> NUMBERS.matcher(text).matches());
    return numbers.isEmpty()
        ? of(call)
        : call.parameter(PARAMETER).map(user -> new RunAs(user, numbers));
  }

  /** The numbers of the user and all its groups; empty if they cannot be had. */
  public Optional<String> numbers(AgentCall call) throws InterruptedException {
    List<String> all = new ArrayList<>();
    for (String which : List.of("-u", "-G")) {
      Command id = Tools.command("id", which, "--", user);
      Tools.output(call, id).known().map(String::strip).ifPresent(all::add);
    }
    return Optional.of(String.join(" ", all)).filter(text -> NUMBERS.matcher(text).matches());
  }

  private void require() {
    try {
      FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(user);
    } catch (UserPrincipalNotFoundException e) {
      throw new WrongParameter("parameter 'user': this node has no user '" + user + "'");
    } catch (IOException e) {
      throw new WrongParameter(
          "parameter 'user': " + user + " cannot be looked up in the user database");
    }
  }

  /** The arguments that run {@code arguments} so; the first is the program's file. */
  public List<String> arguments(List<String> arguments) {
    Path chroot = Tools.find("chroot", Tools.PATH).orElse(Path.of("/usr/sbin/chroot"));
    List<String> all = new ArrayList<>(List.of(chroot.toString()));
    all.addAll(numbers.map(RunAs::byNumbers).orElse(List.of("--userspec=" + user)));
    all.addAll(List.of("--skip-chdir", "/"));
    all.addAll(arguments);
    return all;
  }

  /** The plus says that it is no name, so that nothing is looked up. */
  private static List<String> byNumbers(String numbers) {
    String[] all = numbers.split(" ", -1);
    String groups =
        Arrays.stream(all).skip(1).map(group -> "+" + group).collect(Collectors.joining(","));
    return List.of("--userspec=+" + all[0] + ":+" + all[1], "--groups=" + groups);
  }

  /** What programs expect to find of their user, as far as this node's own accounts tell. */
  public SortedMap<String, String> environment() {
    SortedMap<String, String> variables = new TreeMap<>();
    variables.put("USER", user);
    variables.put("LOGNAME", user);
    try {
      for (String line : Files.readAllLines(ACCOUNTS, StandardCharsets.ISO_8859_1)) {
        String[] account = line.split(":", -1);
        if (account.length == 7 && account[0].equals(user)) {
          variables.put("HOME", account[5]);
        }
      }
    } catch (IOException e) {
      return variables;
    }
    return variables;
  }
}
