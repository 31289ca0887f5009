package ha.core.api;

import ha.api.AlertRelay;
import ha.api.FencePasswordChange;
import ha.api.FencePasswordChanged;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.MailSetup;
import ha.api.MailTested;
import ha.api.Mailboxes;
import ha.api.NodeFacts;
import ha.api.NodeKeyList;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.NodeSecrets;
import ha.api.Refusal;
import ha.api.SecretStep;
import ha.api.job.BackupMessages.CredentialOffer;
import ha.api.job.BackupMessages.CredentialReceipt;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VolumeRequest;
import ha.core.api.config.JobFeatures;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.jobs.ClusterApi;
import java.io.IOException;
import java.util.Optional;

/**
 * The parts of a running daemon that {@link Routes} calls, but may not import. Their methods can
 * block.
 */
public interface LocalHandlers {
  /** The node and its daemon. */
  interface HostCalls {
    NodeFacts facts(ApiCall call);

    ApiReply checkup();

    NodeLacks lacks(NodeNeeds needs);

    ApiReply restart(String author);
  }

  /** The job engine. */
  interface JobCalls {
    ClusterApi as(String author);

    /** Refuses a job that the servers of a demo cannot run. */
    default void requireSupported(VolumeRequest request) throws Refusal {}

    default JobAnswer start(JobRequest request, String author) throws Refusal {
      requireSupported(request.request());
      return JobFeatures.ALL.start(request, as(author));
    }

    HostInventory inventory(InventoryQuery query) throws Refusal, IOException, InterruptedException;
  }

  /** The cluster key and the passwords of fence devices and mail servers. */
  interface SecretChangeCalls {
    KeyRenewed renewKey(KeyRenewal wanted, String author) throws Refusal;

    FencePasswordChanged changePassword(FencePasswordChange wanted, String author) throws Refusal;

    MailTested setUpMail(MailSetup wanted, String author) throws Refusal;

    NodeSecrets runStep(SecretStep step) throws Refusal, InterruptedException;
  }

  /** The public keys of the nodes. */
  interface NodeKeyCalls {
    NodeKeyList list();

    NodeKeyList accept(KeyAcceptance wanted, String author) throws Refusal;
  }

  /** The credentials of the backup repository. */
  interface BackupSetupCalls {
    RepositoryReady setUp(RepositorySetup setup, String author)
        throws Refusal, InterruptedException;

    CredentialReceipt accept(CredentialOffer offer) throws Refusal, InterruptedException;
  }

  /** The alert senders. */
  interface AlertCalls {
    ApiReply recipients();

    Mailboxes share(Mailboxes theirs) throws Refusal;

    ApiReply relay(AlertRelay relay) throws Refusal, InterruptedException;

    ApiReply test(Optional<String> name, String author) throws Refusal, InterruptedException;
  }

  /** The web console and the audit log. */
  interface ConsoleCalls {
    ApiReply loginLink(ApiCall call);

    ApiReply describeConsole();

    ApiReply closeConsole();

    ApiReply auditLog(ApiCall call);

    ApiReply openApi();
  }
}
