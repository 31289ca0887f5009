package ha.demo;

/** The fault that the demo injects into the daemon that runs the service. */
enum DemoFault {
  /** The daemon is killed (SIGKILL). The other nodes notice that its port is closed. */
  KILL("kill -9 of the daemon", "KILL", "daemon killed"),
  /** The daemon is frozen (SIGSTOP). The other nodes see only missed heartbeats. */
  FREEZE("The daemon freezes", "STOP", "daemon frozen");

  private final String title;
  private final String signal;
  private final String event;

  DemoFault(String title, String signal, String event) {
    this.title = title;
    this.signal = signal;
    this.event = event;
  }

  /** The chapter's heading. */
  String title() {
    return title;
  }

  /** The signal's name, without {@code SIG}. */
  String signal() {
    return signal;
  }

  /** The event name in the timeline. */
  String event() {
    return event;
  }
}
