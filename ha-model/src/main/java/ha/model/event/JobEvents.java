package ha.model.event;

import ha.model.job.JobState;
import ha.model.message.Described;

/** History events about jobs. */
public interface JobEvents {
  record JobStarted(long job, String title, String reason) implements Described {
    @Override
    public String text() {
      return "job " + job + " (" + title + ") was started" + EventText.because(reason);
    }
  }

  record JobEnded(long job, String title, JobState state, String cause) implements Described {
    @Override
    public String text() {
      return "job "
          + job
          + " ("
          + title
          + ") ended as '"
          + state.text()
          + "'"
          + EventText.because(cause);
    }
  }
}
