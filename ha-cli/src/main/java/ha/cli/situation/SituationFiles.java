package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApiJson;
import ha.api.ClusterSituation;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.input.DefinitionsFile;
import ha.cli.input.InputFile;
import ha.cli.situation.SituationFacts.Origin;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.json.Json;
import ha.model.message.Fix;
import ha.model.snapshot.Snapshot;
import ha.model.yaml.ReadResult;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.pacemaker.cib.Cib;
import ha.pacemaker.cib.CibReader;
import ha.pacemaker.cib.FileFormat;
import ha.policy.whatif.StorageNodes;
import ha.policy.whatif.WhatIf;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads simulation inputs from files. */
final class SituationFiles {
  private static final int LARGEST_MIB = 512;
  private static final String SAVED =
      "a file from hactl simulate --save, or a snapshot as JSON:"
          + " {\"quorate\": true, \"nodes\": {…}, \"tickets\": {}}";

  private final Optional<Instant> date;
  private final Instant now;
  private final Context context;

  /**
   * @param date the simulated time; defaults to the time in the file, or to the current time
   * @param context provides the default clock and time zone
   */
  SituationFiles(Optional<Instant> date, Context context) {
    this.date = date;
    this.now = context.now();
    this.context = context;
  }

  /** The display name of an input file. */
  static String name(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.equals("-")
        ? "stdin"
        : name.replaceFirst("(\\.(xml|ya?ml|json))?(\\.(bz2|gz|xz|zst))?$", "");
  }

  /**
   * Reads a Pacemaker configuration and its status.
   *
   * @throws CommandFailure if it cannot be read
   */
  SituationFacts ofCib(Path file) {
    InputFile read =
        InputFile.read(
            file.toString(),
            "the output of cibadmin --query",
            LARGEST_MIB,
            context,
            FileFormat.CIB,
            FileFormat.CRM_SHELL);
    try {
      Cib cib = CibReader.read(read.label(), read.content(), context.surroundings().zone());
      Instant at = date.or(cib::executionDate).orElse(now);
      // The output of "crm configure show" has no status.
      boolean stateless = FileFormat.of(read.content()).equals(Optional.of(FileFormat.CRM_SHELL));
      return new SituationFacts(
          name(file),
          cib.definitions(),
          stateless ? WhatIf.allUp(cib.definitions()) : cib.snapshot(),
          at,
          0,
          Set.of(),
          stateless ? Origin.DEFINITIONS : Origin.PACEMAKER,
          List.of());
    } catch (IllegalArgumentException e) {
      String message = String.valueOf(e.getMessage());
      throw new CommandFailure(
          invalid(message, "specify a file with the output of cibadmin --query"));
    }
  }

  /**
   * Reads a configuration and an optional state. By default, all nodes are online and idle.
   *
   * @throws CommandFailure if a file cannot be read
   */
  SituationFacts ofDefinitions(String file, Optional<Path> state) {
    DefinitionsFile text = DefinitionsFile.read(file, context);
    ReadResult read = new YamlReader().lenient().read(text.label(), text.text());
    Definitions all = read.definitions().orElseThrow(() -> broken(text.label(), read));
    Definitions definitions = StorageNodes.apply(all.withoutWitnesses());
    Optional<Saved> saved = state.map(this::saved);
    return new SituationFacts(
        name(Path.of(file)),
        definitions,
        saved.map(s -> s.snapshotFor(definitions)).orElseGet(() -> WhatIf.allUp(definitions)),
        date.or(() -> saved.flatMap(s -> s.whole().map(ClusterSituation::at))).orElse(now),
        0,
        all.witnesses(),
        saved.isPresent() ? Origin.CLUSTER : Origin.DEFINITIONS,
        read.findings().stream().map(Finding::toString).toList());
  }

  private static CommandFailure broken(String label, ReadResult read) {
    Finding first = read.error().orElseThrow();
    Fix check =
        Fix.hactl("check", label).after(first.fix().isEmpty() ? "" : first.fix() + ", then run");
    return new CommandFailure(
        ApiError.of(Kind.INVALID, SimulationError.INVALID_SIMULATION_FILE, first.message(), check)
            .at(first.position().toString(), first.expected()));
  }

  private static ApiError invalid(String message, String advice) {
    return ApiError.of(
        Kind.USAGE, SimulationError.INVALID_SIMULATION_FILE, message, Fix.advice(advice));
  }

  /**
   * Reads a saved state that includes its configuration.
   *
   * @throws CommandFailure if it cannot be read, or has no configuration
   */
  SituationFacts ofSaved(Path file) {
    ClusterSituation whole =
        saved(file)
            .whole()
            .orElseThrow(() ->
                new CommandFailure(
                    invalid(
                            "the file contains a cluster state but no configuration",
                            "add the config file with -f cluster.yaml")
                        .at(file.toString(), "a file from hactl simulate --save")));
    return SituationFacts.of(name(file), whole, date);
  }

  /** A saved state. {@code whole} is present if the file also has the configuration. */
  private record Saved(Snapshot snapshot, Optional<ClusterSituation> whole) {
    /** If {@code next} removes resources, the saved configuration determines how they stop. */
    Snapshot snapshotFor(Definitions next) {
      Set<ResourceId> kept =
          next.primitives().stream().map(Primitive::id).collect(Collectors.toSet());
      List<Definitions> former = new ArrayList<>(snapshot.formerConfigurations());
      whole
          .map(ClusterSituation::definitions)
          .filter(old -> old.primitives().stream().anyMatch(p -> !kept.contains(p.id())))
          .ifPresent(old -> former.addFirst(old.withoutAlerts()));
      return snapshot.withFormerConfigurations(former);
    }
  }

  private Saved saved(Path file) {
    byte[] json =
        InputFile.read(file.toString(), SAVED, LARGEST_MIB, context, FileFormat.SITUATION)
            .content();
    try {
      Map<?, ?> top = Json.read(json, LinkedHashMap.class);
      if (top.containsKey("definitions")) {
        ClusterSituation whole = ApiJson.read(json, ClusterSituation.class);
        return new Saved(whole.snapshot(), Optional.of(whole));
      }
      return new Saved(Json.read(json, Snapshot.class), Optional.empty());
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(
          invalid(String.valueOf(e.getMessage()), "specify another file")
              .at(file.toString(), SAVED));
    }
  }
}
