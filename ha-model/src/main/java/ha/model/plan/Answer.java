package ha.model.plan;

import ha.model.NodeName;
import ha.model.definition.SourcePosition;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * Why something is as it is, for people: the most important first.
 *
 * @param subject the instance, resource or node that it is about
 * @param mood called so in the API
 * @param headline how it is, one sentence
 * @param causes what made it so, the deciding one first
 * @param places of a resource: each node; of a node: the resources that are there or kept away
 */
public record Answer(
    String subject, Assessment mood, String headline, List<Cause> causes, List<Place> places) {
  public Answer {
    causes = List.copyOf(causes);
    places = List.copyOf(places);
  }

  /** Whether anybody has to do anything. */
  public enum Assessment {
    /** It is as it was wanted. */
    FINE,
    /** It is not, and the cluster works on it. */
    WAITING,
    /** It is not, and stays so unless something changes. */
    WRONG
  }

  /**
   * One reason, with what would change it.
   *
   * @param position where the definition behind it was written, if one is
   */
  public record Cause(String text, SourcePosition position, List<Remedy> remedies) {
    public Cause {
      remedies = List.copyOf(remedies);
    }

    /** One behind which no definition stands. */
    public static Cause of(String text, Remedy... remedies) {
      return at(SourcePosition.NONE, text, remedies);
    }

    /** One of what is defined there. */
    public static Cause at(SourcePosition position, String text, Remedy... remedies) {
      return new Cause(text, position, List.of(remedies));
    }
  }

  /** A node for a resource, or a resource for a node. */
  public record Place(String name, Verdict verdict, List<Cause> causes) {
    public Place {
      causes = List.copyOf(causes);
    }
  }

  /** How a node and a resource stand to each other. */
  public enum Verdict {
    /** It is there. */
    HERE,
    /** It is on its way there. */
    NEXT,
    /** It might be there, but another place is better. */
    POSSIBLE,
    /** It may not be there. */
    NO
  }

  /**
   * A way to change the situation.
   *
   * @param text a command, an edit, an instruction or an automatic step
   * @param position of an edit: the place in the configuration
   * @param fix the command with its arguments, if there is one; absent from older daemons
   * @param ifDown the remedy is valid only if this node is really down
   */
  public record Remedy(
      Kind kind,
      String text,
      SourcePosition position,
      Optional<Fix> fix,
      Optional<NodeName> ifDown) {
    /** The type of remedy. */
    public enum Kind {
      /** A command to be pasted. */
      COMMAND,
      /** A change of the definitions, to be applied. */
      EDIT,
      /** Something that a person has to do. */
      ACT,
      /** Something that will happen by itself. */
      WAIT
    }

    /** A command, an instruction, or an instruction that leads to a command. */
    public static Remedy of(Fix fix) {
      return new Remedy(
          fix.instruction().isEmpty() ? Kind.COMMAND : Kind.ACT,
          fix.text(),
          SourcePosition.NONE,
          Optional.of(fix).filter(_ -> !fix.command().isEmpty()),
          Optional.empty());
    }

    /** A command of {@code hactl}. */
    public static Remedy hactl(Object... arguments) {
      return of(Fix.hactl(arguments));
    }

    /** A change of the configuration. */
    public static Remedy edit(SourcePosition position, String text) {
      return new Remedy(Kind.EDIT, text, position, Optional.empty(), Optional.empty());
    }

    /** An instruction for the administrator. */
    public static Remedy act(String text) {
      return of(Fix.advice(text));
    }

    /** A step that happens automatically. */
    public static Remedy wait(String text) {
      return new Remedy(Kind.WAIT, text, SourcePosition.NONE, Optional.empty(), Optional.empty());
    }

    /** The same remedy, marked as valid only if the node is really down. */
    public Remedy onlyIfDown(NodeName node) {
      return new Remedy(kind, text, position, fix, Optional.of(node));
    }
  }
}
