package ha.api.job;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.backup.BackupManifest;
import ha.model.backup.StoredBackup;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The bodies of the endpoints for the backup repository. */
public interface BackupMessages {
  /**
   * The complete backups in the repository, oldest first. They can be from several clusters.
   *
   * @param incomplete true if restic could not read some snapshots
   */
  record BackupList(String repository, List<StoredBackup> backups, boolean incomplete) {
    public BackupList {
      backups = List.copyOf(backups);
    }
  }

  /** {@code id} is the ID of a backup, or at least its first 8 characters. */
  record BackupQuery(String id) {}

  /** One backup with its manifest. */
  record BackupDescription(StoredBackup backup, BackupManifest manifest) {}

  /**
   * Tests a repository from all servers, and stores its credentials there.
   *
   * @param credentials the content of each file, by its name in {@link
   *     RepositoryAddress.CredentialFile}; the node's stored files are used for the others
   * @param passwordSaved the user has confirmed a copy of the password outside the cluster; without
   *     that, no repository is created
   * @param localDisk allows a new repository on the root file system
   * @param newHostKey replaces the stored host key of an SFTP server
   */
  record RepositorySetup(
      String repository,
      SortedMap<String, String> credentials,
      boolean passwordSaved,
      boolean localDisk,
      boolean newHostKey) {
    public RepositorySetup {
      credentials = FixedMap.copyOf(credentials);
    }

    /** Without the credentials. */
    @Override
    public String toString() {
      return "RepositorySetup";
    }
  }

  /** {@code offline} are the servers that did not get the credentials. */
  record RepositoryReady(
      String repository, boolean created, List<NodeName> nodes, List<NodeName> offline) {
    public RepositoryReady {
      nodes = List.copyOf(nodes);
      offline = List.copyOf(offline);
    }
  }

  /**
   * Asks a node to test and store credentials.
   *
   * @param letter the credentials, encrypted for that daemon; absent to get its public key
   * @param repositoryId the ID that the node must find at the address
   */
  record CredentialOffer(Optional<String> letter, String repositoryId) {}

  /** {@code letterbox} is the key for encrypting credentials to this daemon. */
  record CredentialReceipt(String letterbox) {}
}
