package ha.core;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.core.api.ApiRoute;
import ha.core.api.Routes;
import ha.core.api.view.ApiView;
import ha.core.blackbox.FormerEnd;
import ha.core.call.ApiCall;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.state.HostProblem;
import ha.core.controller.state.NodeReport;
import ha.membership.agreement.Agreement;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.PeerMessage;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.JsonText;
import ha.model.message.Fix;
import ha.model.snapshot.Standing;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Filters all input from a witness before the core sees it, because a witness may be stolen. It may
 * only vote, store the log, report its own daemon's state, and make viewer requests.
 */
final class WitnessFilter {
  /** The attributes that a witness may set. They are only displayed and affect no plan. */
  private static final Set<String> ATTRIBUTES = Set.of(FormerEnd.ATTRIBUTE, ApiView.INSTALLED);

  private static final String STATE_DISK = HostProblem.Kind.STATE_DISK.attribute();

  /** Replaces the witness's own text, whose advice an administrator might follow. */
  private static final String DISK_PROBLEM =
      new HostProblem(
              "the state directory is nearly full or cannot be written",
              "the servers continue without the witness if it cannot store the cluster state",
              "read the cause on the witness: journalctl -u had")
          .write();

  private WitnessFilter() {}

  /** The permitted part of an event. Empty if it is dropped. */
  static Optional<CoreEvent> admitted(CoreEvent event, Agreement agreement) {
    if (event instanceof CoreEvent.ForAgreement(AgreementEvent.PeerMessageReceived said)
        && agreement.isWitness(said.from())) {
      return admitted(said.message(), agreement.hasPromised())
          .map(message ->
              new CoreEvent.ForAgreement(
                  new AgreementEvent.PeerMessageReceived(
                      said.from(), said.incarnation(), message)));
    }
    if (event instanceof CoreEvent.MessageReceived said && agreement.isWitness(said.from())) {
      return admitted(said.message()).map(m -> new CoreEvent.MessageReceived(said.from(), m));
    }
    return Optional.of(event);
  }

  private static Optional<PeerMessage> admitted(PeerMessage message, boolean inTerm) {
    return switch (message) {
      case PeerMessage.Beat beat ->
          beat.lastMan()
                  || beat.role() == PeerMessage.Role.LEADING
                  || beat.role() == PeerMessage.Role.PROPOSING
              ? Optional.empty()
              : Optional.of(beat);
      case PeerMessage.Promise p ->
          Optional.of(
              new PeerMessage.Promise(
                  p.term(), p.beat(), p.last(), p.commit(), p.leases(), p.rank(), own(p.report())));
      // A node that is declared fenced stops all resources. A witness may only make it start a new
      // incarnation, and only outside a term. A leader then decides what may run there.
      case PeerMessage.Outcast o ->
          inTerm
              ? Optional.empty()
              : Optional.of(new PeerMessage.Outcast(o.incarnation(), Standing.LOST, o.newest()));
      // CatchUp trusts fetched entries only if a leader has authenticated them.
      case PeerMessage.Fetched _,
          PeerMessage.Refuse _,
          PeerMessage.Appended _,
          PeerMessage.Mismatch _,
          PeerMessage.Farewell _ ->
          Optional.of(message);
      case PeerMessage.Propose _,
          PeerMessage.Noticed _,
          PeerMessage.TakeOver _,
          PeerMessage.Fetch _,
          PeerMessage.Append _,
          PeerMessage.Install _ ->
          Optional.empty();
    };
  }

  private static JsonText own(JsonText text) {
    try {
      NodeReport said = NodeReport.of(text);
      SortedMap<String, String> attributes = new TreeMap<>(said.attributes());
      attributes.keySet().retainAll(ATTRIBUTES);
      if (said.attributes().containsKey(STATE_DISK)) {
        attributes.put(STATE_DISK, DISK_PROBLEM);
      }
      return JsonText.of(
          new NodeReport(
              said.version(), List.of(), List.of(), attributes, said.leaving(), List.of()));
    } catch (IllegalArgumentException e) {
      return JsonText.of(NodeReport.EMPTY);
    }
  }

  private static Optional<ControllerMessage> admitted(ControllerMessage message) {
    return switch (message) {
      case ControllerMessage.Report r ->
          Optional.of(
              new ControllerMessage.Report(
                  r.term(),
                  r.incarnation(),
                  r.changes().stream().map(WitnessFilter::own).toList()));
      case ControllerMessage.CommandAccepted _ -> Optional.of(message);
      case ControllerMessage.MemberCommand _,
          ControllerMessage.ReportReceived _,
          ControllerMessage.Released _ ->
          Optional.empty();
    };
  }

  /** Replaces a forbidden change with a no-op, because versions must have no gaps. */
  private static Change own(Change change) {
    return switch (change) {
      case Change.LeaveAsked _ -> change;
      case Change.AttributeSet set when ATTRIBUTES.contains(set.attribute()) -> change;
      case Change.AttributeSet set when set.attribute().equals(STATE_DISK) ->
          new Change.AttributeSet(set.version(), STATE_DISK, set.value().map(_ -> DISK_PROBLEM));
      case Change.AttributeSet _,
          Change.AttributeOrdered _,
          Change.OperationEnded _,
          Change.FoundRunning _,
          Change.Remarked _ ->
          new Change.AttributeSet(change.version(), "", Optional.empty());
    };
  }

  /** A witness answers local configuration requests from its own copy. */
  static boolean answersItself(ApiCall call) {
    return call.isTo(Endpoints.CONFIG);
  }

  /**
   * The error for a forbidden call that a witness received. Empty if it is allowed.
   *
   * @param here true on the witness itself, false on a node that it forwarded the call to
   */
  static Optional<ApiError> refusal(ApiCall call, NodeName witness, boolean here) {
    boolean readOnly = Routes.role(call) == AccessRole.VIEWER;
    boolean forAll = Routes.of(call).filter(ApiRoute::isServersOnly).isPresent();
    boolean local = answersItself(call) || Routes.answeringNode(call).equals(Optional.of(witness));
    return readOnly || (here && local && !forAll)
        ? Optional.empty()
        : Optional.of(
            ApiError.of(
                RequestError.PERMISSION_DENIED,
                witness + " is a witness, which allows only read-only commands",
                Fix.advice("run the command on a node that is not a witness")));
  }
}
