package ha.daemon.runtime.loop;

import ha.core.api.view.ApiView;

/** Gives a background task the core's current view, which is too costly to copy on each tick. */
@FunctionalInterface
public interface ViewSource {
  /** Waits for the core's thread. Throws if the main loop has stopped. */
  ApiView view() throws InterruptedException;
}
