package ha.model.plan;

import ha.model.NodeName;
import ha.model.definition.SourcePosition;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * An explanation for users, with the most important information first.
 *
 * @param subject the instance, resource or node
 * @param mood the assessment; the name is part of the API
 * @param headline the state in one sentence
 * @param causes the reasons, with the deciding one first
 * @param places for a resource, each node; for a node, the resources that run or are banned there
 */
public record Answer(
    String subject, Assessment mood, String headline, List<Cause> causes, List<Place> places) {
  public Answer {
    causes = List.copyOf(causes);
    places = List.copyOf(places);
  }

  /** Whether an administrator needs to act. */
  public enum Assessment {
    /** The subject is in its desired state. */
    FINE,
    /** The cluster is working toward the desired state. */
    WAITING,
    /** The desired state will not be reached unless something changes. */
    WRONG
  }

  /**
   * A reason and its remedies.
   *
   * @param position the location of the responsible definition, if any
   */
  public record Cause(String text, SourcePosition position, List<Remedy> remedies) {
    public Cause {
      remedies = List.copyOf(remedies);
    }

    /** A cause that is unrelated to any definition. */
    public static Cause of(String text, Remedy... remedies) {
      return at(SourcePosition.NONE, text, remedies);
    }

    /** A cause that results from the definition at this position. */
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

  /** The relation between a resource and a node. */
  public enum Verdict {
    /** The resource runs on the node. */
    HERE,
    /** The resource is about to run on the node. */
    NEXT,
    /** The node is eligible, but another one is better. */
    POSSIBLE,
    /** The resource may not run on the node. */
    NO
  }

  /**
   * A way to change the situation.
   *
   * @param text a command, an edit, an instruction or an automatic step
   * @param position the position in the configuration, if the remedy is an edit
   * @param fix the command with its arguments, if there is one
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
      /** A configuration change. */
      EDIT,
      /** A manual step. */
      ACT,
      /** A step that happens automatically. */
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
