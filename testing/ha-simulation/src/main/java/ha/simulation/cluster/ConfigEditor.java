package ha.simulation.cluster;

import ha.model.NodeName;
import ha.simulation.time.Dice;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Edits a configuration that {@link BlueprintWriter} wrote. Only jobs are added, renamed and
 * removed, because no constraint names them.
 */
public final class ConfigEditor {
  private static final Pattern JOB = Pattern.compile("(?m)^  (job[0-9]+(?:-v[0-9]+)?):");
  private static final int MAX_JOBS = 4;

  private final Dice dice;
  private long edits;

  /** The kinds of change. */
  public enum Change {
    STICKINESS,
    ADD,
    RENAME,
    REMOVE,
    TIMING,
    VOTES,
    /** A change of the VMs that must not restart them. */
    VM
  }

  public ConfigEditor(Dice dice) {
    this.dice = dice;
  }

  /**
   * Returns a text that differs from every earlier one, at least in a comment.
   *
   * @param node the node whose votes change
   */
  public String edit(String yaml, Change change, NodeName node) {
    edits++;
    String edited =
        switch (change) {
          case STICKINESS ->
              yaml.replaceAll(
                  "stickiness: [0-9]+", "stickiness: " + dice.pick(List.of(0, 1, 50, 200)));
          case ADD -> add(yaml);
          case RENAME -> anyJob(yaml).map(job -> rename(yaml, job)).orElse(yaml);
          case REMOVE ->
              anyJob(yaml).map(job -> yaml.replaceAll("(?m)^  " + job + ":.*\n", "")).orElse(yaml);
          case VM -> editVms(yaml);
          case TIMING -> timing(yaml);
          case VOTES ->
              yaml.replaceAll(
                  "(?m)^(  " + node + ": .*votes: )[0-9]+", "$1" + dice.pick(List.of(0, 1, 1, 2)));
        };
    return edited + "# change " + edits + "\n";
  }

  private String editVms(String yaml) {
    String line = dice.pick(List.of("", "<!-- edit " + edits + " -->"));
    return yaml.replaceAll("(?m)^( +)<devices>", "$1" + line + "\n$0");
  }

  private static List<String> jobs(String yaml) {
    return JOB.matcher(yaml).results().map((MatchResult job) -> job.group(1)).toList();
  }

  private Optional<String> anyJob(String yaml) {
    List<String> jobs = jobs(yaml);
    return jobs.isEmpty() ? Optional.empty() : Optional.of(dice.pick(jobs));
  }

  /** The new resource may be a service that was removed earlier. */
  private String add(String yaml) {
    String service = "job" + dice.below(MAX_JOBS);
    boolean present = jobs(yaml).stream().map(Blueprint::service).anyMatch(service::equals);
    return present
        ? yaml
        : yaml.replace("\nresources:\n", "\nresources:\n" + BlueprintWriter.job(service) + "\n");
  }

  private String rename(String yaml, String job) {
    return yaml.replace("  " + job + ":", "  " + Blueprint.service(job) + "-v" + edits + ":");
  }

  private String timing(String yaml) {
    String times = "  " + String.join("\n  ", dice.pick(BlueprintWriter.TIMES)) + "\n";
    return yaml.replaceAll("(?m)^  (heartbeat|lease|detection[-a-z]*): .*\n", "")
        .replace("  startup-wait:", times + "  startup-wait:")
        .replaceAll("fence-delay: .*", "fence-delay: " + dice.pick(BlueprintWriter.SHORT_DELAYS));
  }
}
