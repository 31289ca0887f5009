package ha.daemon.api;

import ha.api.AlertRelay;
import ha.api.Mailboxes;
import ha.api.NodeFacts;
import ha.api.NodeLacks;
import ha.api.NodeNeeds;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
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

    HostInventory inventory(InventoryQuery query) throws Refusal, IOException, InterruptedException;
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
