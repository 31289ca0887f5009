package ha.model.ledger;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.job.Job;
import ha.model.job.JobPlan;
import ha.model.job.RehearsalResult;
import ha.model.json.Json;
import ha.model.message.Fix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The names, the setting and the results of rehearsals. Their VM and volume are never cluster
 * resources, so the scheduler neither waits for them nor fences because of them.
 */
public final class Rehearsals {
  /** The names are fixed, so that libvirt does not get a new log file each week. */
  public static final ResourceId VM = new ResourceId("ha-rehearsal");

  public static final ResourceId VOLUME = new ResourceId("ha-rehearsal-disk");

  public static final Fix RUN = Fix.hactl("drill", "--rehearse");

  private static final String LATEST = LastingAttributes.named("#rehearsal");
  private static final String COMPLETED = LastingAttributes.named("#rehearsal-completed");

  private Rehearsals() {}

  /** True for the name of the rehearsal's libvirt domain or DRBD resource. */
  public static boolean owns(String name) {
    return name.equals(VM.value()) || name.equals(VOLUME.value());
  }

  public static boolean isScheduled(Definitions definitions) {
    return definitions.clusterOptionWithoutRule(OptionNames.Cluster.REHEARSAL).equals("weekly");
  }

  /** True if the owner wants no automatic rehearsal, no warning and no advice. */
  public static boolean isOff(Definitions definitions) {
    return definitions.clusterOptionWithoutRule(OptionNames.Cluster.REHEARSAL).equals("off");
  }

  public static Optional<Job> active(ClusterRecord record) {
    return record
        .activeJobs()
        .filter(job -> job.plan().kind() == JobPlan.JobKind.REHEARSAL)
        .findFirst();
  }

  /** The latest attempt, which may have been skipped. */
  public static Optional<RehearsalResult> latest(Definitions definitions, ClusterRecord record) {
    return stored(LATEST, definitions.servers(), record.attributes());
  }

  /** For a client, which has only the nodes' attributes. */
  public static Optional<RehearsalResult> latest(
      List<NodeName> servers, Map<NodeName, SortedMap<String, String>> attributes) {
    return stored(LATEST, servers, attributes);
  }

  /** The latest rehearsal that has passed or failed. A skip does not end a failure. */
  public static Optional<RehearsalResult> completed(Definitions definitions, ClusterRecord record) {
    return stored(COMPLETED, definitions.servers(), record.attributes())
        .filter(
            result -> !result.hasFailed() || !(isOff(definitions) || definitions.vms().isEmpty()));
  }

  /** Each server keeps the result, because later jobs displace the rehearsal's job. */
  public static List<LedgerEntry> entries(Definitions definitions, RehearsalResult result) {
    boolean skipped = result.outcome() == RehearsalResult.RehearsalOutcome.SKIPPED;
    Optional<String> value = Optional.of(Json.text(result));
    List<LedgerEntry> entries = new ArrayList<>();
    for (NodeName node : definitions.servers()) {
      for (String name : skipped ? List.of(LATEST) : List.of(LATEST, COMPLETED)) {
        entries.add(
            new LedgerEntry.AttributeChanged(result.at(), node, name, value, LedgerEntry.CLUSTER));
      }
    }
    return entries;
  }

  private static Optional<RehearsalResult> stored(
      String name, List<NodeName> servers, Map<NodeName, SortedMap<String, String>> attributes) {
    try {
      return servers.stream()
          .flatMap(node -> Stream.ofNullable(attributes.get(node)))
          .flatMap(all -> Stream.ofNullable(all.get(name)))
          .findFirst()
          .map(value -> Json.read(value, RehearsalResult.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // An agent can set any attribute.
    }
  }
}
