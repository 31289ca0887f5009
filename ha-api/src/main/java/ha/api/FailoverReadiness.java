package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Whether the services would survive the loss of any one node now.
 *
 * @param losses one for each online node that can run resources
 * @param summary one line, about the worst case
 */
public record FailoverReadiness(Survival verdict, List<PredictedLoss> losses, String summary) {
  private static final int MAX_NAMED = 3;

  public FailoverReadiness {
    losses = List.copyOf(losses);
  }

  /** From the best to the worst. */
  public enum Survival {
    READY,
    /**
     * Nothing is known to be wrong, but a service is down or the memory for a VM could not be
     * checked.
     */
    UNKNOWN,
    AT_RISK
  }

  /**
   * The predicted consequences of losing one node.
   *
   * @param affected the resources that would stay down, or for which that is unknown
   * @param expendable resources that would stay down by design: they have a negative priority, or
   *     no other node is allowed
   * @param reason for the first affected resource, or else for the first frozen one
   * @param frozen resources on the other nodes whose writes would be suspended
   * @param displaced VMs on the other nodes that would be stopped for one with a higher priority;
   *     they are also affected or expendable
   */
  public record PredictedLoss(
      NodeName node,
      Survival verdict,
      List<ResourceId> affected,
      List<ResourceId> expendable,
      String reason,
      List<ResourceId> frozen,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ResourceId> displaced) {
    public PredictedLoss {
      affected = List.copyOf(affected);
      expendable = List.copyOf(expendable);
      frozen = List.copyOf(frozen);
      displaced = List.copyOf(displaced);
    }

    public PredictedLoss(
        NodeName node,
        Survival verdict,
        List<ResourceId> affected,
        List<ResourceId> expendable,
        String reason) {
      this(node, verdict, affected, expendable, reason, List.of(), List.of());
    }

    /** The same loss if it also freezes these resources, which is always a risk. */
    public PredictedLoss freezing(List<ResourceId> resources, String cause) {
      return verdict == Survival.AT_RISK
          ? new PredictedLoss(node, verdict, affected, expendable, reason, resources, displaced)
          : new PredictedLoss(
              node, Survival.AT_RISK, List.of(), expendable, cause, resources, displaced);
    }

    private String harm() {
      List<String> parts = new ArrayList<>();
      add(affected.stream().filter(id -> !displaced.contains(id)).toList(), "stay down", parts);
      add(displaced, "be stopped for a VM with a higher priority", parts);
      add(frozen, "freeze", parts);
      return String.join(", and ", parts);
    }

    private static void add(List<ResourceId> resources, String harm, List<String> parts) {
      if (!resources.isEmpty()) {
        parts.add(Phrases.few(resources, MAX_NAMED, ", ") + " would " + harm);
      }
    }

    public String text() {
      String names = Phrases.few(affected, MAX_NAMED, ", ");
      return switch (verdict) {
        case READY -> "the cluster would survive the loss of " + node;
        case UNKNOWN ->
            "if " + node + " fails, it is unknown whether " + names + " can restart: " + reason;
        case AT_RISK ->
            "if " + node + " fails, " + harm() + (reason.isEmpty() ? "" : ": " + reason);
      };
    }
  }

  public static FailoverReadiness of(List<PredictedLoss> losses) {
    Survival verdict =
        losses.stream()
            .map(PredictedLoss::verdict)
            .max(Comparator.naturalOrder())
            .orElse(Survival.READY);
    return new FailoverReadiness(verdict, losses, summary(verdict, losses));
  }

  private static String summary(Survival verdict, List<PredictedLoss> losses) {
    if (verdict == Survival.READY) {
      List<ResourceId> expendable =
          losses.stream().flatMap(loss -> loss.expendable().stream()).distinct().toList();
      return "failover is ready: the services would survive the loss of any one node"
          + (expendable.isEmpty()
              ? ""
              : " (except " + Phrases.few(expendable, MAX_NAMED, ", ") + ", as configured)");
    }
    List<PredictedLoss> worst = losses.stream().filter(loss -> loss.verdict() == verdict).toList();
    List<NodeName> others = worst.stream().skip(1).map(PredictedLoss::node).toList();
    return heading(verdict)
        + worst.stream().findFirst().map(PredictedLoss::text).orElse("")
        + (others.isEmpty()
            ? ""
            : "; likewise for the loss of " + Phrases.few(others, MAX_NAMED, ", "));
  }

  /** The same predictions with a worse verdict, whose cause is the current state. */
  public FailoverReadiness limitedBy(Survival worse, String cause) {
    return new FailoverReadiness(worse, losses, heading(worse) + cause);
  }

  private static String heading(Survival verdict) {
    return verdict == Survival.AT_RISK ? "failover is at risk: " : "failover is not verified: ";
  }
}
