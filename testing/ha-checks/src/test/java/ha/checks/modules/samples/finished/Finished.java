package ha.checks.modules.samples.finished;

public final class Finished {
  public int found;
}
