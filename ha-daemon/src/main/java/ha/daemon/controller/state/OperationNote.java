package ha.daemon.controller.state;

import ha.model.ResourceId;

/** What people should hear of an operation beside its result. */
public sealed interface OperationNote {
  /** The monitor timed out, which is no failure yet, and was asked again. */
  record TimedOut(ResourceId resource, String reason) implements OperationNote {}

  /** It took more than usual, force or a second look, or its program wrote why it failed. */
  record Unusual(ResourceId resource, String operation, String text) implements OperationNote {}
}
