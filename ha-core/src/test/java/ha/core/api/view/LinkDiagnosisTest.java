package ha.core.api.view;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Explanation;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.api.NodeStatus.OneWay;
import ha.api.Order;
import ha.api.StatusProblem;
import ha.core.api.HandlerScene;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.Answer.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests nodes and links that work in only one direction. */
class LinkDiagnosisTest extends HandlerScene {
  private static final String DEAF =
      "%s is running but unreachable: packets from %1$s arrive, but packets to it do not";

  private final TreeMap<NodeName, List<LinkStatus>> links = new TreeMap<>();

  private static LinkStatus link(int number, OneWay... way) {
    return new LinkStatus(
        number,
        "10.0." + number + ".2",
        way.length == 0 ? LinkState.UP : LinkState.DOWN,
        Optional.empty(),
        Optional.of(7805),
        List.of(way).stream().findFirst(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private ApiView seen(ApiView s) {
    return new ApiView(
        s.at(),
        s.self(),
        s.record(),
        s.definitions(),
        s.term(),
        s.leader(),
        s.leading(),
        s.own(),
        s.quorum(),
        links,
        s.programs(),
        s.format(),
        s.counts(),
        List.of(),
        Set.of(),
        List.of());
  }

  private List<StatusProblem> problems(ApiView s) {
    return answer(call(Endpoints.STATUS, "", "", s), ClusterStatus.class).problems();
  }

  @Test
  void nodeWhosePacketsArriveCannotBeConfirmedOff() {
    links.put(BOB, List.of(link(0, OneWay.ONLY_FROM_IT), link(1, OneWay.ONLY_FROM_IT)));
    links.put(CAROL, List.of(link(0, OneWay.ONLY_FROM_IT)));
    for (Order.FenceConfirmOrder order :
        List.of(
            new Order.FenceConfirmOrder(BOB, "I think"),
            new Order.FenceConfirmOrder(CAROL, "I think"))) {
      ApiError error = error(order(order, seen(alone())));
      assertThat(error.kind()).isEqualTo(ApiError.Kind.REFUSED);
      assertThat(error.message()).endsWith(DEAF.formatted(order.node()));
    }
    activeConfig = read(YAML.replace("127.0.0.3]", "127.0.0.3], votes: 0"));
    Order leadAlone = new Order.LeadAloneOrder(List.of(BOB), "I think");
    assertThat(error(order(leadAlone, seen(alone()))).message()).endsWith(DEAF.formatted(BOB));
    Order confirm = new Order.FenceConfirmOrder(CAROL, "I think");
    assertThat(error(order(confirm, seen(leading()))).message()).endsWith(DEAF.formatted(CAROL));
  }

  @Test
  void fencedNodeWhosePacketsArriveIsNotShownAsOff() {
    commit(
        new LedgerEntry.FenceConfirmed(AT, CAROL, new Incarnation(1), "pdu", "cluster", "fenced"));
    assertThat(problems(seen(leading())))
        .anyMatch(p -> p.text().startsWith("carol was fenced and is powered off"));
    links.put(CAROL, List.of(link(0, OneWay.ONLY_FROM_IT)));
    assertThat(problems(seen(leading())))
        .noneMatch(p -> p.text().startsWith("carol was fenced and is powered off"))
        .anySatisfy(p -> {
          assertThat(p.text()).isEqualTo(DEAF.formatted(CAROL));
          assertThat(p.remedy()).isEqualTo("allow UDP port 7805 in the firewall of carol");
        });
  }

  @Test
  void nodeWhosePacketsArriveGetsFirewallAdviceInsteadOfStartAdvice() {
    commit(
        new LedgerEntry.FenceConfirmed(AT, CAROL, new Incarnation(1), "pdu", "cluster", "fenced"));
    assertThat(whatHelpsCarol())
        .singleElement(as(STRING))
        .contains("if it is running, run 'systemctl start had' on that node");

    links.put(CAROL, List.of(link(0, OneWay.ONLY_FROM_IT)));

    assertThat(whatHelpsCarol())
        .containsExactly(
            "allow UDP port 7805 in the firewall of carol (" + DEAF.formatted(CAROL) + ")");
  }

  private List<String> whatHelpsCarol() {
    return answer(call(Endpoints.EXPLAIN, "resource=carol", "", seen(leading())), Explanation.class)
        .answers()
        .getFirst()
        .causes()
        .stream()
        .flatMap(cause -> cause.remedies().stream())
        .map(Remedy::text)
        .toList();
  }

  @Test
  void blockedIncomingPacketsPointToTheLocalFirewall() {
    links.put(BOB, List.of(link(0, OneWay.ONLY_TO_IT)));
    assertThat(problems(seen(leading())))
        .anyMatch(p ->
            p.text().endsWith("packets to bob arrive, but packets from it do not")
                && p.remedy().equals("allow UDP port 7805 in the firewall of this node"));
  }

  @Test
  void aLinkInOneDirectionIsAProblemOfTheLink() {
    links.put(BOB, List.of(link(0), link(1, OneWay.ONLY_FROM_IT)));
    assertThat(problems(seen(leading())))
        .anyMatch(p ->
            p.text()
                .equals(
                    "link 1 to bob (10.0.1.2) is down: packets from bob arrive, but packets to it"
                        + " do not"));
    assertThat(new LinkDiagnosis(links).oneWay(BOB)).isEmpty();
  }

  @Test
  void twoOppositeOneWayLinksKeepTheNodeReachable() {
    links.put(BOB, List.of(link(0, OneWay.ONLY_TO_IT), link(1, OneWay.ONLY_FROM_IT)));
    assertThat(new LinkDiagnosis(links).oneWay(BOB)).isEmpty();
    assertThat(new LinkDiagnosis(links).problems()).hasSize(2);
  }

  @Test
  void aDuplicateNodeIsNamedOnce() {
    LinkStatus link =
        new LinkStatus(
            0,
            "10.0.0.2",
            LinkState.UP,
            Optional.empty(),
            Optional.of(7805),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(BOB));
    links.put(BOB, List.of(link, link));

    assertThat(problems(seen(leading())))
        .filteredOn(p -> p.text().startsWith("duplicate node"))
        .singleElement()
        .satisfies(p -> assertThat(p.node()).contains(BOB));
  }

  @Test
  void linkWithASmallMtuIsReportedWithItsSize() {
    links.put(
        BOB,
        List.of(
            link(0),
            new LinkStatus(
                1,
                "10.0.1.2",
                LinkState.UP,
                Optional.empty(),
                Optional.of(7805),
                Optional.empty(),
                Optional.of(1280),
                Optional.of(30),
                Optional.empty(),
                Optional.empty())));
    assertThat(problems(seen(leading())))
        .anyMatch(
            p -> p.text().equals("link 1 to bob (10.0.1.2) drops packets larger than 1280 bytes"));
  }
}
