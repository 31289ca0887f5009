package ha.checks.tidy;

import ha.checks.Project;
import ha.checks.ProjectFile;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Forbids a word in the project's text.
 *
 * @param word the pattern to search for in each line
 * @param advice the fix, which the finding shows after the word
 * @param exceptions the paths that may contain the word, each with a comment that gives the reason
 */
record WordRules(Pattern word, String advice, List<Pattern> exceptions) implements Rule {
  /** Markers of unfinished work. */
  static final WordRules UNFINISHED =
      new WordRules(
          Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b|@Dis" + "abled\\b"),
          "do it, or name it in the documentation as missing",
          List.of());

  /** Words that the glossary replaced. */
  static final WordRules GLOSSARY =
      new WordRules(
          Pattern.compile("mast" + "er|sla" + "ve|ston" + "ith", Pattern.CASE_INSENSITIVE),
          "say promoted/unpromoted, leader or fence (docs/concepts/glossary.md)",
          List.of(
              // Files that map the forbidden words to our terms.
              Pattern.compile("docs/concepts/glossary\\.md"),
              Pattern.compile("docs/development/contributing\\.md"),
              // Files about Pacemaker, Heartbeat and keepalived, which need the terms of those
              // products.
              Pattern.compile(".*/(cib|pacemaker|importing|corpus)/.*"),
              Pattern.compile("docs/(guides/migrate-from-pacemaker|tutorials/xen-on-drbd)\\.md"),
              Pattern.compile("docs/reference/(pcs-and-crm|scheduler-differences)\\.md"),
              Pattern.compile(".*/(Cib|Pacemaker)\\w*\\.java"),
              Pattern.compile("lab/make-cib|lab/(peer|vm/stack)/pacemaker\\.py"),
              // Files that use the word of ip(8) for the bridge of an interface.
              Pattern.compile("lab/(nslab/network|vm/stack/(wire_bridges|vm_copies))\\.py"),
              Pattern.compile("lab/vm/xen-scripts/vif-bridge"),
              Pattern.compile(".*/(FenceSuccessor|VlanBridge)\\.java"),
              // The name of a mount propagation type in unshare(1).
              Pattern.compile(".*/(RestoreRunner|ImageSandbox)\\.java"),
              // The names of the bonding driver's files in sysfs.
              Pattern.compile("ha-agents/.*/(KernelSensors|HostSensorsTest)\\.java"),
              // The options of a bond in ifupdown's files.
              Pattern.compile("ha-setup/.*/(BridgeAdvice|InterfacesAdviceTest)\\.java"),
              // The name of the sysfs directory with the devices below a block device.
              Pattern.compile("ha-backup/.*/DiskCourtesy(Test)?\\.java"),
              Pattern.compile("ha-agents/.*/DiskLocator(Test)?\\.java"),
              // The name of DRBD's fencing policy.
              Pattern.compile(".*/(DrbdFencingReport|ManualVolumesTest)\\.java"),
              // Writes CIBs and reads Pacemaker's answers.
              Pattern.compile("ha-pacemaker/.*/fuzz/.*|.*/understood-differences\\.txt"),
              Pattern.compile(".*/other-words\\.properties"),
              Pattern.compile("ha-model/src/test/resources/broken/.*"),
              // Names of the variables that OCF agents get, and of their scores.
              Pattern.compile("ha-model/.*/PromotionScore\\.java"),
              Pattern.compile("ha-policy-engine/.*/(OperationOptions|Notifications)\\.java"),
              Pattern.compile("ha-policy-engine/.*/CloneVariables\\.java"),
              Pattern.compile("ha-policy-engine/src/test/scenarios/.*"),
              Pattern.compile(
                  "ha-(policy-engine|model)/.*/(PromotionScore|DefinedResources)\\.java"),
              // Files that use the metric names of ha_cluster_exporter.
              Pattern.compile("ha-api/.*/metrics/.*"),
              // Names that Pacemaker gives to parts of bundles, and to options of fence devices.
              Pattern.compile("ha-policy-engine/.*/(BundleParts|ParameterComparison)\\.java"),
              Pattern.compile(".*\\.xml|.*/puzzles/26-cib\\.txt"),
              // An OCF agent has a parameter with such a name.
              Pattern.compile("config-examples/postgresql-pair\\.yaml|.*/Databases\\.java"),
              Pattern.compile("testing/ha-e2e/.*/Databases\\.java"),
              // Files that call programs which use the words: OCF agents, fence agents, drbdsetup,
              // crm_attribute.
              Pattern.compile(".*/(ocf|drbd|bridge)/.*"),
              // Configure DRBD and bridges of Linux.
              Pattern.compile("lab/vm/guest/.*|testing/ha-e2e/.*/Networks\\.java"),
              Pattern.compile(".*/(Ocf|Drbd)\\w*\\.java")));

  /** Paths that exist only on a developer's host. */
  static final WordRules MACHINE_PATHS =
      new WordRules(
          Pattern.compile("(?<![\\w./}-])/(wo" + "rk|ro" + "ot)/"),
          "exists on one machine only; use a relative path or a parameter",
          List.of());

  WordRules {
    exceptions = List.copyOf(exceptions);
  }

  @Override
  public Stream<Finding> check(Project project) {
    return project.files().stream()
        .filter(file -> !file.path().equals("LICENSE"))
        .filter(file -> exceptions.stream().noneMatch(e -> e.matcher(file.path()).matches()))
        .filter(file -> !file.isBinary())
        .flatMap(this::inLines);
  }

  private Stream<Finding> inLines(ProjectFile file) {
    List<String> lines = file.lines();
    return IntStream.range(0, lines.size())
        .boxed()
        .flatMap(i -> {
          Matcher match = word.matcher(lines.get(i));
          return match.find()
              ? Stream.of(Finding.at(file, i + 1, "'" + match.group() + "': " + advice))
              : Stream.empty();
        });
  }
}
