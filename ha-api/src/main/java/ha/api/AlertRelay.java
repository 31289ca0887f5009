package ha.api;

/** A message that a node could not deliver, for another one to try. */
public record AlertRelay(String recipient, AlertMessage message) {}
