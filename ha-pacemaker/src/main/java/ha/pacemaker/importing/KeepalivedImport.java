package ha.pacemaker.importing;

import ha.model.definition.SourcePosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Turns the addresses that keepalived moves between nodes into definitions. The syntax is that of
 * keepalived.conf(5): words in lines and in blocks between braces.
 */
public final class KeepalivedImport {
  private static final Pattern WORD =
      Pattern.compile("\\n|[{}]|[#!][^\\n]*|(?:\"[^\"]*\"|'[^']*'|[^\\s{}\"'#!])+");

  /** What a virtual address may have beside the address. */
  private static final Map<String, String> PARAMETERS =
      Map.of("dev", "interface", "label", "label");

  private final DraftDefinitions draft = new DraftDefinitions("keepalived");
  private final Map<String, String> groups = new LinkedHashMap<>();

  /** A line, and what is in the braces behind it. */
  private record Block(SourcePosition at, List<String> words, List<Block> inside) {
    String name() {
      return words.isEmpty() ? "" : words.getFirst();
    }

    String value() {
      return words.size() < 2 ? "" : words.get(1);
    }

    /** The line, and how those in its braces begin. */
    String said() {
      String block = String.join(", ", inside.stream().map(Block::name).toList());
      return String.join(" ", words) + (block.isEmpty() ? "" : " {" + block + "}");
    }

    Stream<Block> inside(String name) {
      return named(inside, name);
    }
  }

  private KeepalivedImport() {}

  /**
   * The definitions.
   *
   * @param file its name, for positions
   * @throws IllegalArgumentException that says where and why, if it cannot be read
   */
  public static Imported of(String file, String text) {
    return new KeepalivedImport().run(file, blocks(file, text));
  }

  private static List<Block> blocks(String file, String text) {
    Block all = new Block(new SourcePosition(file, 1, 1), List.of(), new ArrayList<>());
    List<Block> open = new ArrayList<>(List.of(all));
    Matcher word = WORD.matcher(text);
    int line = 1;
    boolean begins = true;
    while (word.find()) {
      String found = word.group();
      List<Block> here = open.getLast().inside();
      switch (found.charAt(0)) {
        case '\n' -> {
          line++;
          begins = true;
        }
        case '#', '!' -> {}
        case '{' -> {
          if (here.isEmpty()) {
            throw new IllegalArgumentException(file + ":" + line + ": nothing stands before '{'");
          }
          open.add(here.getLast());
          begins = true;
        }
        case '}' -> {
          if (open.size() == 1) {
            throw new IllegalArgumentException(file + ":" + line + ": '}' closes nothing");
          }
          open.removeLast();
          begins = true;
        }
        default -> {
          if (begins) {
            here.add(
                new Block(new SourcePosition(file, line, 1), new ArrayList<>(), new ArrayList<>()));
            begins = false;
          }
          here.getLast().words().add(found.replaceAll("[\"']", ""));
        }
      }
    }
    if (open.size() > 1) {
      throw new IllegalArgumentException(open.getLast().at() + ": this block is not closed");
    }
    return all.inside();
  }

  private Imported run(String file, List<Block> blocks) {
    SourcePosition start = new SourcePosition(file, 1, 1);
    String here =
        named(blocks, "global_defs")
            .flatMap(block -> block.inside("router_id"))
            .map(Block::value)
            .findFirst()
            .orElse("this-node");
    named(blocks, "vrrp_instance").forEach(instance -> instance(instance, here));
    if (groups.isEmpty()) {
      throw new IllegalArgumentException(
          file + ": no vrrp_instance has an address, and balancing of load is not taken over");
    }
    nodes(start, blocks, here);
    for (Block block : blocks) {
      switch (block.name()) {
        case "global_defs", "vrrp_instance" -> {}
        case "vrrp_sync_group" -> together(block);
        case "include" ->
            draft.notes.toDo(block.at(), block.said() + " is not read", "import that file too");
        case "vrrp_script", "vrrp_track_process", "vrrp_track_file" ->
            leftOut(block, "put what it checks into the group of the address, as a resource");
        default -> leftOut(block, "");
      }
    }
    return draft.done(start);
  }

  private static Stream<Block> named(List<Block> blocks, String name) {
    return blocks.stream().filter(block -> block.name().equals(name));
  }

  private void leftOut(Block block, String advice) {
    draft.notes.leftOut(block.at(), block.said(), advice);
  }

  /** The nodes are named only where they speak to each other by address. */
  private void nodes(SourcePosition start, List<Block> blocks, String here) {
    List<Block> instances = named(blocks, "vrrp_instance").toList();
    Stream<Block> own = instances.stream().flatMap(i -> i.inside("unicast_src_ip"));
    draft.node(here, own.map(Block::value).findFirst().orElse(here));
    instances.stream()
        .flatMap(instance -> instance.inside("unicast_peer"))
        .flatMap(peers -> peers.inside().stream())
        .forEach(peer -> draft.node("node-" + peer.name(), peer.name()));
    if (draft.nodes().size() < 2) {
      draft.node("other-node", "other-node");
    }
    draft.notes.toDo(
        start,
        "the file does not say what the nodes are called",
        "call them under nodes as uname -n does, and write the address of each on each network");
  }

  private void instance(Block instance, String here) {
    String network = instance.inside("interface").map(Block::value).findFirst().orElse("");
    Map<String, Map<String, Object>> members = new LinkedHashMap<>();
    List<String> preferred = new ArrayList<>();
    List<String> ofVrrp = new ArrayList<>();
    for (Block line : instance.inside()) {
      switch (line.name()) {
        case "interface", "unicast_src_ip", "unicast_peer" -> {}
        case "virtual_ipaddress", "virtual_ipaddress_excluded" ->
            line.inside().forEach(address -> address(address, network, members));
        case "state" -> {
          if (line.value().equals("MASTER")) {
            preferred.add(here);
          }
        }
        case "nopreempt" -> draft.stay();
        case "track_script", "track_process", "track_file" ->
            leftOut(line, "put what it checks into the group of the address, as a resource");
        case "track_interface" -> leftOut(line, "each address looks at its own interface");
        case "virtual_routes" -> leftOut(line, "write them as routes of an address");
        case "notify", "notify_master", "notify_backup", "notify_fault", "notify_stop" ->
            leftOut(line, "what has to be done with the address can be a resource in its group");
        default -> ofVrrp.add(line.name());
      }
    }
    if (!ofVrrp.isEmpty()) {
      String settings = instance.value() + ": " + String.join(", ", ofVrrp);
      draft.notes.leftOut(instance.at(), settings, "VRRP is not spoken here");
    }
    if (preferred.isEmpty()) {
      draft.notes.toDo(
          instance.at(),
          "which node " + instance.value() + " prefers is not in this node's file",
          "write prefers: {NODE: 100} where it matters");
    }
    if (!members.isEmpty()) {
      String name = draft.unused(instance.value());
      draft.group(name, members, preferred);
      groups.put(instance.value(), name);
    }
  }

  /** {@code ADDRESS/PREFIX dev INTERFACE label LABEL}, and more that has no counterpart. */
  private void address(Block line, String network, Map<String, Map<String, Object>> members) {
    Map<String, String> parameters = new LinkedHashMap<>();
    String[] address = line.name().split("/", 2);
    String name = DraftDefinitions.named("ip-" + address[0]);
    if (!draft.unused(name).equals(name)) {
      leftOut(line, "the address is there already");
      return;
    }
    parameters.put("address", address[0]);
    if (address.length == 2) {
      parameters.put("prefix", address[1]);
    }
    if (!network.isEmpty()) {
      parameters.put("interface", network);
    }
    for (int i = 1; i + 1 < line.words().size(); i++) {
      String parameter = PARAMETERS.get(line.words().get(i));
      if (parameter != null) {
        parameters.put(parameter, line.words().get(i + 1));
      }
    }
    members.put(name, DraftDefinitions.resource("ip", parameters));
  }

  /** Instances of one group change their node together. */
  private void together(Block group) {
    List<String> names =
        group
            .inside("group")
            .flatMap(list -> list.inside().stream())
            .flatMap(line -> line.words().stream())
            .flatMap(name -> Optional.ofNullable(groups.get(name)).stream())
            .toList();
    names.stream().skip(1).forEach(name -> draft.together(name, names.getFirst()));
  }
}
