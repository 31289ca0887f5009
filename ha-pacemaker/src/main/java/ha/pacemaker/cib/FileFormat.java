package ha.pacemaker.cib;

import ha.model.system.TextFile;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The file formats that users bring to a migration, detected by content. */
public enum FileFormat {
  DEFINITIONS(
      "already a cluster configuration file",
      "hactl check FILE",
      "(cluster|nodes|resources|fence-devices):(\\s|$)"),
  CIB("a Pacemaker configuration", "hactl import pacemaker FILE", root("cib")),
  NODE_CONFIG(
      "the had.yaml of one node",
      "hactl check FILE",
      "(node|watchdog|key-file|cluster-file|state-directory|run-directory):(\\s|$)"),
  SITUATION(
      "a snapshot saved by hactl simulate",
      "hactl simulate --snapshot FILE",
      "\\h*+\"(definitions|snapshot)\"\\s*:"),
  ARCHIVE(
      "an archive, for example from crm_report or pcs config backup",
      "extract cib.xml with tar -xf FILE, then run: hactl import pacemaker cib.xml",
      "\\A[\\s\\S]{200,257}ustar"),
  PART_OF_CIB(
      "not a complete cluster configuration",
      "cibadmin --query > cib.xml; hactl import pacemaker cib.xml",
      root("configuration|resources|constraints|crm_mon|pacemaker-result")
          + "|Cluster Summary:|\\h*+(\\* )?Current DC:"),
  PCS(
      "the output of pcs, which does not contain the complete configuration",
      "pcs cluster cib cib.xml; hactl import pacemaker cib.xml",
      "Cluster Name:|Corosync Nodes:|Cluster Properties:|(?:\\w++ )++Constraints:"
          + "|\\h*+(Resource|Clone|Group): \\S+( \\(class=.*)?$"
          + "|pcs (?:-\\S++ )*+(cluster|resource|property|constraint) "
          + "|\\{\\s*\"(primitives|location|nvsets|instance_attributes)\":"),
  COROSYNC(
      "corosync.conf, which lists the nodes but no resources",
      "hactl import pacemaker cib.xml --corosync FILE",
      "\\h*+(totem|quorum|nodelist)\\s*\\{"),
  KEEPALIVED(
      "a keepalived configuration",
      "hactl import keepalived FILE",
      "\\h*+((@\\S++|~\\w++\\([^)\\n]*+\\)|\\$\\w++=)\\h*+)?"
          + "(global_defs\\s*\\{|(vrrp_instance|vrrp_sync_group|vrrp_script|virtual_server)\\s+\\S)"),
  HA_CF(
      "Heartbeat's ha.cf, which lists the nodes but no resources",
      "hactl import heartbeat haresources --ha-cf FILE",
      "(keepalive|deadtime|warntime|initdead|udpport|[bum]cast|auto_failback)\\s+\\S"),
  CRM_SHELL(
      "the output of crm configure show",
      "hactl import pacemaker FILE",
      "\\h*+((primitive|property|rsc_defaults|op_defaults|rsc_template)\\s+\\S|xml\\h+<)"),
  DRBD(
      "a DRBD configuration file; it needs no import and stays where it is",
      "refer to its DRBD resource in the cluster configuration: hactl agents show drbd",
      "\\h*+((resource\\h+\\S++|global|common)\\s*\\{|include\\h+\"[^\"\\n]*+\";)"),
  DRBD_REACTOR(
      "a drbd-reactor configuration file, which cannot be imported",
      "replace each promoter with a 'drbd' resource and a group that contains the promoter's"
          + " services: hactl agents show drbd",
      "\\h*+\\[\\[?(promoter|umh|prometheus)[\\].]"),
  XEN_DOMAIN(
      "the configuration file of a Xen VM; it needs no import and stays where it is",
      "refer to the file in the cluster configuration: hactl agents show xen",
      "\\h*+((disk|vif)\\h*=\\h*\\[|(kernel|bootloader|builder)\\h*=\\h*[\"'])"),
  PROXMOX_RESOURCES(
      "the resources.cfg of Proxmox VE, which cannot be imported",
      "write a resource for each VM or container: hactl agents list",
      "(vm|ct):\\h+\\d+\\h*$"),
  HARESOURCES(
      "Heartbeat's haresources",
      "hactl import heartbeat FILE",
      "[\\w.-]+[ \\t](.*\\s)?(\\d+(\\.\\d+){3}(/\\S*)?(\\s|$)|[\\w.-]+::\\S)");

  /** Only this much of a file is examined. */
  private static final int BEGINNING = 1 << 16;

  private final String description;
  private final String command;
  private final String line;

  FileFormat(String description, String command, String line) {
    this.description = description;
    this.command = command;
    this.line = "^(" + line + ")";
  }

  /** A pattern for an XML document with one of these root elements. */
  private static String root(String names) {
    return "\\A\\s*+(?>(?:<\\?[^>]*>|<!--[\\s\\S]*?-->)\\s*)*+<(" + names + ")[\\s/>]";
  }

  /** The first format whose pattern matches the content. */
  public static Optional<FileFormat> of(byte[] content) {
    int length = Math.min(content.length, BEGINNING);
    return of(TextFile.readAny(Arrays.copyOf(content, length)));
  }

  /** Like {@link #of(byte[])}, for text. */
  public static Optional<FileFormat> of(String text) {
    // Nearly all files are one of these, and patterns are slow when they are first used.
    if (text.startsWith("cluster:") || text.contains("\ncluster:")) {
      return Optional.of(DEFINITIONS);
    }
    if (text.startsWith("<cib ")) {
      return Optional.of(CIB);
    }
    String beginning = text.substring(0, Math.min(text.length(), BEGINNING));
    return Arrays.stream(values())
        .filter(format -> Pattern.compile(format.line, Pattern.MULTILINE).matcher(beginning).find())
        .findFirst()
        .or(() -> Optional.of(KEEPALIVED).filter(_ -> onlyIncludes(beginning)));
  }

  /** Whether the text has includes and, at most, comments and keepalived's parameters. */
  private static boolean onlyIncludes(String text) {
    List<String> lines =
        text.lines().map(String::strip).filter(line -> !line.matches("([#!$].*)?")).toList();
    return !lines.isEmpty()
        && lines.stream().allMatch(line -> line.matches("(@\\S++\\h++)?include[rmwba]?\\h.*"));
  }

  /** A noun phrase that describes the format in messages. */
  public String description() {
    return description;
  }

  /**
   * The command that processes such a file.
   *
   * @param file the file name, quoted for the shell
   */
  public String command(String file) {
    return command.replace("FILE", file);
  }
}
