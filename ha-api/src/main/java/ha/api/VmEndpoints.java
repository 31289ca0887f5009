package ha.api;

import static ha.model.definition.AccessRole.ADMIN;
import static ha.model.definition.AccessRole.OPERATOR;
import static ha.model.definition.AccessRole.VIEWER;

import ha.api.job.JobActionTexts;
import ha.api.job.VmMessages.GuestReport;
import ha.api.job.VmMessages.OfGuest;
import ha.api.job.VmMessages.OfVm;
import ha.api.job.VmMessages.VmChoices;
import ha.api.job.VmMessages.VmDetails;
import ha.model.definition.AccessRole;
import java.util.List;

/** The read-only endpoints that describe VMs and their jobs. They are part of {@link Endpoints}. */
public final class VmEndpoints {
  public static final Endpoint<OfVm, VmDetails> DETAILS =
      get(
          "/v1/vms/details",
          OfVm.class,
          VmDetails.class,
          VIEWER,
          "a VM's sizes, disks, networks, settings and pending changes");

  public static final Endpoint<Queries.All, VmChoices> CHOICES =
      get(
          "/v1/vms/choices",
          Queries.All.class,
          VmChoices.class,
          ADMIN,
          "the hypervisor, bridges and volume groups of each online server");

  public static final Endpoint<OfGuest, GuestReport> NODE_GUEST =
      get(
          "/v1/node-guest",
          OfGuest.class,
          GuestReport.class,
          OPERATOR,
          "the IP addresses and the load of a VM that runs on a node");

  public static final Endpoint<Queries.All, JobActionTexts> JOB_ACTIONS =
      get(
          "/v1/jobs/actions",
          Queries.All.class,
          JobActionTexts.class,
          VIEWER,
          "the sentences that describe the steps of jobs");

  public static final List<Endpoint<?, ?>> ALL = List.of(DETAILS, CHOICES, NODE_GUEST, JOB_ACTIONS);

  private VmEndpoints() {}

  private static <Q extends Record, A> Endpoint<Q, A> get(
      String path, Class<Q> query, Class<A> answer, AccessRole role, String purpose) {
    return new Endpoint<>(
        Endpoint.Method.GET, path, query, answer, role, Endpoint.Reach.ANY_DOOR, purpose);
  }
}
