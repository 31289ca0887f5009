package ha.model.job;

import java.util.Locale;

/** The state of a {@link Job}. */
public enum JobState {
  RUNNING,
  ROLLING_BACK,
  DONE,
  /** It failed or was canceled, and its changes were undone. */
  ROLLED_BACK,
  /** It failed, and its completed steps remain. */
  FAILED,
  /** It was canceled, and its completed steps remain. */
  CANCELED;

  public boolean isActive() {
    return this == RUNNING || this == ROLLING_BACK;
  }

  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
