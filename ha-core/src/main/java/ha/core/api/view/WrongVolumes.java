package ha.core.api.view;

import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.ownership.VolumeConflict;
import ha.model.ownership.VolumeOwnership;
import ha.model.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports and refuses resources that name a device which is not their own volume. */
public final class WrongVolumes {
  private static final Fix FIX =
      Fix.hactl("volume", "list")
          .after(
              "remove the resource, or correct its device and 'depends-on'; to list the volumes,"
                  + " run");

  private WrongVolumes() {}

  /** An existing conflict does not block other changes. */
  public static void requireNoNewConflict(Definitions now, Definitions next, ClusterRecord record)
      throws Refusal {
    List<VolumeConflict> known = refused(now, record);
    for (VolumeConflict conflict : refused(next, record)) {
      if (known.stream()
          .noneMatch(old ->
              old.resource().equals(conflict.resource())
                  && old.device().equals(conflict.device()))) {
        throw new Refusal(
            RequestError.WRONG_VOLUME, "in the new configuration, " + conflict.text(), FIX);
      }
    }
  }

  private static List<VolumeConflict> refused(Definitions definitions, ClusterRecord record) {
    return Stream.concat(
            VolumeOwnership.conflicts(definitions, record).stream(),
            VolumeOwnership.intruders(definitions, record).stream())
        .toList();
  }

  public static List<StatusProblem> problems(Definitions definitions, ClusterRecord record) {
    return VolumeOwnership.conflicts(definitions, record).stream()
        .map(conflict ->
            StatusProblem.of(
                Problem.Severity.WARNING,
                Optional.of(conflict.resource()),
                Optional.empty(),
                new ResourceOnWrongVolume(conflict.device(), conflict.text())))
        .toList();
  }

  public record ResourceOnWrongVolume(String device, String cause) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(cause)
          .next("the cluster does not start or move the resource")
          .fixes(FIX)
          .subject(device);
    }
  }
}
