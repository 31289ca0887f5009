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
 * Runs a program as another user, with all of that user's groups.
 *
 * <p>Uses chroot(1) from coreutils, which execs the program and leaves no intermediate process.
 *
 * @param user a user name or ID on this node
 * @param numbers the user and group IDs from {@link #numbers(AgentCall)}; if empty, they are looked
 *     up for every run
 */
public record RunAs(String user, Optional<String> numbers) {
  private static final String PARAMETER = "user";
  private static final Pattern NUMBERS = Pattern.compile("(\\d+) (\\d+)((?: \\d+)*)");

  private static final Path ACCOUNTS = Path.of("/etc/passwd");

  /**
   * The user in the call's parameters.
   *
   * @throws WrongParameter if the user does not exist or cannot be looked up
   */
  public static Optional<RunAs> of(AgentCall call) {
    Optional<RunAs> wanted =
        call.parameter(PARAMETER).map(user -> new RunAs(user, Optional.empty()));
    wanted.ifPresent(RunAs::require);
    return wanted;
  }

  /**
   * Avoids the user lookup, which could make a stop fail. {@code noted} is the result of {@link
   * #numbers(AgentCall)} from the time when the resource was started.
   */
  public static Optional<RunAs> of(AgentCall call, Optional<String> noted) {
    Optional<String> numbers = noted.filter(text -> NUMBERS.matcher(text).matches());
    return numbers.isEmpty()
        ? of(call)
        : call.parameter(PARAMETER).map(user -> new RunAs(user, numbers));
  }

  /** The user ID and all group IDs; empty if the lookup fails. */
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

  /** Wraps a command line so that it runs as this user. It must start with the program's path. */
  public List<String> arguments(List<String> arguments) {
    Path chroot = Tools.find("chroot", Tools.PATH).orElse(Path.of("/usr/sbin/chroot"));
    List<String> all = new ArrayList<>(List.of(chroot.toString()));
    all.addAll(numbers.map(RunAs::byNumbers).orElse(List.of("--userspec=" + user)));
    all.addAll(List.of("--skip-chdir", "/"));
    all.addAll(arguments);
    return all;
  }

  /** A leading plus marks an ID as numeric, which prevents a name lookup. */
  private static List<String> byNumbers(String numbers) {
    String[] all = numbers.split(" ", -1);
    String groups =
        Arrays.stream(all).skip(1).map(group -> "+" + group).collect(Collectors.joining(","));
    return List.of("--userspec=+" + all[0] + ":+" + all[1], "--groups=" + groups);
  }

  /** {@code USER} and {@code LOGNAME}, and {@code HOME} if the user is in {@code /etc/passwd}. */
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
