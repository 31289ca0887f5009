package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Order;
import ha.api.Refusal;
import ha.core.api.request.OperatorRequestHandler;
import ha.core.api.status.GuestProblems.VmDiskOutdated;
import ha.core.api.status.StatusBuilder;
import ha.model.Incarnation;
import ha.model.Role;
import ha.model.definition.AccessRole;
import ha.model.event.GuestEvents.VmForcedOff;
import ha.model.ledger.DiskOverlay;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.message.ProblemKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Forced stops and overlays in requests and in the status. */
final class GuestRequestsTest extends HandlerScene {
  private static final Order POWER_OFF =
      new Order.TargetRoleOrder(
          WEB, Role.STOPPED, Optional.empty(), "", Optional.of(true), Optional.empty());
  private static final Order DISCARD =
      new Order.TargetRoleOrder(
          WEB, Role.STARTED, Optional.empty(), "", Optional.empty(), Optional.of(true));

  @BeforeEach
  void webIsAVm() {
    activeConfig =
        read(YAML.replace("{agent: dummy}", "{agent: libvirt, with: {config: /etc/had/web.xml}}"));
  }

  private void request(Order order) throws Refusal {
    new OperatorRequestHandler(leading(), activeConfig.orElseThrow(), "root@alice")
        .handle(order)
        .entries()
        .forEach(this::commit);
  }

  private boolean shows(Class<? extends ProblemKind> kind) {
    return new StatusBuilder(leading()).problems().stream().anyMatch(problem -> problem.is(kind));
  }

  @Test
  void aForcedStopNeedsAVm() throws Refusal {
    request(POWER_OFF);
    assertThat(record.history().getLast().text()).contains("forced power-off of web");

    activeConfig = definitions();
    assertThatThrownBy(() -> request(POWER_OFF)).hasMessageContaining("applies only");
  }

  @Test
  void aForcedStopIsShownForADayOrUntilACleanup() throws Refusal {
    var event = new VmForcedOff(WEB, ALICE, "the guest did not shut down");
    commit(
        LedgerEntry.Noted.of(
            AT.minus(Duration.ofHours(25)), event, Optional.of(WEB), Optional.of(ALICE)));
    assertThat(shows(VmForcedOff.class)).isFalse();
    commit(LedgerEntry.Noted.of(AT, event, Optional.of(WEB), Optional.of(ALICE)));
    assertThat(shows(VmForcedOff.class)).isTrue();
    request(new Order.CleanupOrder(Optional.of(WEB), Optional.empty(), ""));
    assertThat(shows(VmForcedOff.class)).isFalse();
  }

  @Test
  void anOverlayOutlivesItsNodeAndACleanupUntilAnAdminDiscardsIt() throws Refusal {
    String value =
        DiskOverlay.encode(List.of(new DiskOverlay(BOB, "1", "/dev/drbd100", "/srv/top")));
    String name = LastingAttributes.named(DiskOverlay.attribute(WEB));
    commit(new LedgerEntry.AttributeChanged(AT, BOB, name, Optional.of(value), "agent"));
    commit(new LedgerEntry.FenceConfirmed(AT, BOB, new Incarnation(1), "pdu", "cluster", ""));
    request(new Order.CleanupOrder(Optional.of(WEB), Optional.empty(), ""));
    assertThat(shows(VmDiskOutdated.class)).isTrue();
    assertThatThrownBy(() -> request(new Order.RestartOrder(WEB, "")))
        .hasMessageContaining("/srv/top on bob");

    assertThat(AccessControl.of(DISCARD)).isEqualTo(AccessRole.ADMIN);
    request(DISCARD);
    assertThat(shows(VmDiskOutdated.class)).isFalse();
  }
}
