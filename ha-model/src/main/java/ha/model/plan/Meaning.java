package ha.model.plan;

import ha.model.NodeName;
import ha.model.ResourceId;

/**
 * What a reason says, as a value: who explains a plan asks for it and does not read the sentence.
 * The sentence is made here, when somebody wants to read it.
 */
public sealed interface Meaning {
  /** One sentence for people, naming the things involved. */
  String text();

  /** A sentence that nobody but people has to understand. */
  record Sentence(String text) implements Meaning {}

  /**
   * Why a node takes nothing, or not yet.
   *
   * @param detail more about it; may be empty
   */
  record Unavailable(NodeName node, Because because, String detail) implements Meaning {
    /** How the node is. */
    public enum Because {
      MUST_BE_FENCED("node ", " must be fenced"),
      CANNOT_BE_FENCED("", " may still hold it and cannot be fenced"),
      HOST_CANNOT_BE_FENCED("the host of ", " cannot be fenced"),
      LOST_GUEST("guest ", " is in an unknown state"),
      NO_MEMBER("node ", " is not a member"),
      JOINING("node ", " is still joining"),
      LEAVING("node ", " is leaving"),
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

    /** With nothing more to say about it. */
    public Unavailable(NodeName node, Because because) {
      this(node, because, "");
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
   * How another resource bears on whether this one may be on a node.
   *
   * @param by the colocation or group that ties them
   * @param bond called so in the API
   * @param detail of {@link Relation#ELSEWHERE} the node, of {@link Relation#NOT_IN_ROLE} the role
   */
  record Together(String by, ResourceId other, Relation bond, String detail) implements Meaning {
    /** How the other is. */
    public enum Relation {
      /** It depends on this one, and has a wish. */
      WISHES,
      THERE,
      ELSEWHERE,
      NOWHERE,
      NOT_PROMOTED,
      NOT_IN_ROLE,
      NO_COPY_THERE,
      NO_COPY_TO_PAIR_WITH
    }

    /** With nothing more to say about it. */
    public Together(String by, ResourceId other, Relation bond) {
      this(by, other, bond, "");
    }

    @Override
    public String text() {
      return by + ": " + state();
    }

    /** How the other is, in words. */
    public String state() {
      return switch (bond) {
        case WISHES -> other + " wants to be with it";
        case THERE -> other + " is there";
        case ELSEWHERE -> other + " is on " + detail;
        case NOWHERE -> other + " runs nowhere";
        case NOT_PROMOTED -> other + " is not promoted there";
        case NOT_IN_ROLE -> other + " is not " + detail + " there";
        case NO_COPY_THERE -> "no instance of " + other + " is there";
        case NO_COPY_TO_PAIR_WITH -> "no instance of " + other + " to pair with";
      };
    }
  }

  /** An order waits for another resource, or takes it along. */
  record Awaits(ResourceId other, String text) implements Meaning {}

  /** What an agent has to say, and does not, before an instance can be promoted. */
  record NoPromotionScore(ResourceId instance, NodeName node) implements Meaning {
    @Override
    public String text() {
      return instance + " has no promotion score on " + node;
    }
  }

  /** Nobody has looked yet whether the resource is there. */
  record NothingKnown(ResourceId resource, NodeName node) implements Meaning {
    @Override
    public String text() {
      return "nothing is known of " + resource + " on " + node + " yet";
    }
  }

  /** A ticket without which something may not run here. */
  record TicketMissing(String ticket, Lack lack) implements Meaning {
    /** How it is missing. */
    public enum Lack {
      STANDBY("is on standby"),
      NOT_HELD("is not held by this site"),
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

  /** What follows from having no quorum. */
  enum NoQuorum implements Meaning {
    NOTHING_STARTS("no quorum: nothing is started (freeze)"),
    NOTHING_RUNS("no quorum: nothing may run in this partition"),
    DEMOTED("no quorum: promoted instances are demoted"),
    NOTHING_PROMOTED("nothing is promoted without quorum");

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
