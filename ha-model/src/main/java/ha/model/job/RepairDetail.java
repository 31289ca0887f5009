package ha.model.job;

import ha.model.backup.RepositoryAddress;

/** A job that removes the damaged data from a repository. */
public record RepairDetail(RepositoryAddress repository) implements JobDetail {
  @Override
  public String title() {
    return "vm backup repair";
  }
}
