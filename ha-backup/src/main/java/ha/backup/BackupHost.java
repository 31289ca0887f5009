package ha.backup;

import ha.api.backup.Backup;
import ha.backup.restic.ResticRepositories;
import java.io.IOException;

/** The parts of a node that backups and restores need. */
public record BackupHost(ResticRepositories repositories, OwnFiles ownFiles) {
  /** The node's own files and its view of the cluster. */
  public interface OwnFiles {
    public Backup collect() throws IOException;

    /** The archive is now part of a complete backup. */
    void stored(Backup archive) throws IOException;
  }
}
