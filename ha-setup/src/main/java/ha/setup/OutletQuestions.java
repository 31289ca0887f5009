package ha.setup;

import ha.model.DeviceId;
import ha.model.yaml.syntax.YamlEdit;
import java.util.List;

/** Asks for the switched power outlets of two servers. */
record OutletQuestions(SetupQuestions questions, NewNode machine) {
  private static final String SECRET = "secrets/outlets";

  static DeviceId device(String server) {
    return new DeviceId(server + "-outlet");
  }

  /** Returns the configuration with an outlet as the last fencing level of each server. */
  String addTo(String text, String first, String second) throws SetupFailure {
    questions
        .dialogue()
        .say(
            "One outlet must cut all power of its server, and the server must boot when the power"
                + " returns. Answer for %s first, and then for %s.".formatted(first, second));
    String agent = questions.ask("outlet-agent", "", this::agentObjection);
    List<String> addresses =
        FirstServer.words(questions.ask("outlet-addresses", "", answer -> count(answer, 1)));
    boolean oneDevice = addresses.getFirst().equalsIgnoreCase(addresses.getLast());
    List<String> plugs =
        FirstServer.words(
            questions.ask("outlet-plugs", "", answer -> plugsObjection(answer, oneDevice)));
    String login = login(agent);
    String changed = text;
    for (String server : List.of(first, second)) {
      boolean isFirst = server.equals(first);
      String entry =
          "{agent: %s, ip: %s, host-map: %s%s}"
              .formatted(
                  agent,
                  YamlEdit.value(isFirst ? addresses.getFirst() : addresses.getLast()),
                  YamlEdit.value(server + ":" + (isFirst ? plugs.getFirst() : plugs.getLast())),
                  login);
      changed = YamlEdit.add(changed, "fence-devices", device(server).value(), entry);
      changed = NodeYaml.withLevel(changed, server, device(server));
    }
    return changed;
  }

  /** SNMP has a community instead of a user and a password, except in version 3. */
  private String login(String agent) throws SetupFailure {
    String user = questions.askOptional("outlet-user", "", _ -> "");
    boolean community = user.isEmpty() && agent.endsWith("_snmp");
    if (user.isEmpty() && !community) {
      return "";
    }
    String secret =
        questions.secret(
            "outlet-password-file", community ? "SNMP community" : "Password of " + user, "");
    machine.keep(new SetupFile(SECRET, secret + "\n"));
    return community
        ? ", community-file: " + SECRET
        : ", username: " + YamlEdit.value(user) + ", password-file: " + SECRET;
  }

  private String agentObjection(String agent) {
    if (!agent.matches("fence_\\w+")) {
      return "expected the name of a fence agent, such as fence_apc_snmp";
    }
    return machine.hasProgram(agent)
        ? ""
        : "%s is not installed; on both servers, run: apt install fence-agents".formatted(agent);
  }

  private static String plugsObjection(String answer, boolean oneDevice) {
    List<String> plugs = FirstServer.words(answer);
    if (plugs.stream().anyMatch(plug -> !plug.matches("[\\w.-]+"))) {
      return "expected numbers or names, such as 1, 2";
    }
    return oneDevice && plugs.size() == 2 && plugs.getFirst().equals(plugs.getLast())
        ? "each server needs its own outlet"
        : count(answer, 2);
  }

  private static String count(String answer, int min) {
    int given = FirstServer.words(answer).size();
    return given >= min && given <= 2
        ? ""
        : "expected "
            + (min == 1 ? "one value for both servers, or " : "")
            + "one value for each server";
  }
}
