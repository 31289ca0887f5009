package ha.model.plan;

import ha.model.NodeName;
import ha.model.ResourceId;

/**
 * The content of a reason as a typed value. Code that explains a plan reads this value, never the
 * text. The text is built when it is needed.
 */
public sealed interface Meaning {
  /** One sentence for the user. */
  String text();

  /** A reason that no code needs to interpret. */
  record Sentence(String text) implements Meaning {}

  /**
   * The reason why a node cannot run resources.
   *
   * @param detail more about it; may be empty
   */
  record Unavailable(NodeName node, Because because, String detail) implements Meaning {
    /** The state of the node. */
    public enum Because {
      MUST_BE_FENCED("node ", " must be fenced"),
      /** It must be fenced because it became unreachable. */
      LOST("node ", " must be fenced"),
      CANNOT_BE_FENCED("", " may still be running the resource and cannot be fenced"),
      HOST_CANNOT_BE_FENCED("the host of ", " cannot be fenced"),
      LOST_GUEST("guest ", " is in an unknown state"),
      NO_MEMBER("node ", " is offline"),
      JOINING("node ", " is still joining"),
      LEAVING("node ", " is leaving the cluster"),
      FAILED("node ", " is on standby because of a failure"),
      MAINTENANCE("node ", " is in maintenance"),
      STANDBY("node ", " is on standby");

      private final String before;
      private final String after;

      Because(String before, String after) {
        this.before = before;
        this.after = after;
      }
    }

    /** Creates a reason without a detail. */
    public Unavailable(NodeName node, Because because) {
      this(node, because, "");
    }

    public boolean requiresFencing() {
      return because == Because.MUST_BE_FENCED || because == Because.LOST;
    }

    @Override
    public String text() {
      String more =
          detail.isEmpty()
              ? ""
              : because == Because.NO_MEMBER ? " (" + detail + ")" : ": " + detail;
      return because.before + node + because.after + more;
    }
  }

  /**
   * The effect of another resource on this one's placement.
   *
   * @param by the colocation or group that connects them
   * @param bond the relation; the name is part of the API
   * @param detail the node for {@link Relation#ELSEWHERE}, or the role for {@link
   *     Relation#NOT_IN_ROLE}
   */
  record Together(String by, ResourceId other, Relation bond, String detail) implements Meaning {
    /** The state of the other resource. */
    public enum Relation {
      /** The other resource depends on this one and has a node preference. */
      WISHES,
      THERE,
      ELSEWHERE,
      NOWHERE,
      NOT_PROMOTED,
      NOT_IN_ROLE,
      NO_COPY_THERE,
      NO_COPY_TO_PAIR_WITH
    }

    /** Creates a reason without a detail. */
    public Together(String by, ResourceId other, Relation bond) {
      this(by, other, bond, "");
    }

    @Override
    public String text() {
      return by + ": " + state();
    }

    /** Describes the state of the other resource. */
    public String state() {
      return switch (bond) {
        case WISHES -> other + " is colocated with this resource";
        case THERE -> other + " runs there";
        case ELSEWHERE -> other + " runs on " + detail;
        case NOWHERE -> other + " is not running";
        case NOT_PROMOTED -> other + " is not promoted on that node";
        case NOT_IN_ROLE -> other + " is not " + detail + " there";
        case NO_COPY_THERE -> "no instance of " + other + " runs there";
        case NO_COPY_TO_PAIR_WITH ->
            "no instance of " + other + " is available to run with this resource";
      };
    }
  }

  /** An ordering with another resource blocks or requires the action. */
  record Awaits(ResourceId other, String text) implements Meaning {}

  /** The agent has not set the score that a promotion requires. */
  record NoPromotionScore(ResourceId instance, NodeName node) implements Meaning {
    @Override
    public String text() {
      return instance + " has no promotion score on " + node;
    }
  }

  /** The resource has not been probed on the node. */
  record NothingKnown(ResourceId resource, NodeName node) implements Meaning {
    @Override
    public String text() {
      return resource + " has not been probed on " + node;
    }
  }

  /** This site lacks a ticket that the resource requires. */
  record TicketMissing(String ticket, Lack lack) implements Meaning {
    /** The state of the ticket. */
    public enum Lack {
      STANDBY("is on standby"),
      NOT_HELD("is not granted to this site"),
      LOST("was lost");

      private final String words;

      Lack(String words) {
        this.words = words;
      }
    }

    @Override
    public String text() {
      return "ticket " + ticket + " " + lack.words;
    }
  }

  /** The consequences of lost quorum. */
  enum NoQuorum implements Meaning {
    NOTHING_STARTS("no quorum: no resource is started (no-quorum-policy is freeze)"),
    NOTHING_RUNS("no quorum: resources must not run in this partition"),
    DEMOTED("no quorum: promoted instances are demoted"),
    NOTHING_PROMOTED("no quorum: no instance is promoted");

    private final String words;

    NoQuorum(String words) {
      this.words = words;
    }

    @Override
    public String text() {
      return words;
    }
  }
}
