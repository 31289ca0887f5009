package ha.core.api.config;

import static ha.vm.VmCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.ResourceId;
import ha.model.definition.AccessRole;
import ha.model.ledger.ApiToken;
import ha.model.ledger.ConsoleChange;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import ha.vm.VmCluster;
import ha.vm.job.VmEntry;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A token of version 1.1.0, which has only names. */
final class TokenBindingsTest {
  private static final ResourceId NEXT = new ResourceId("next");
  private static final ResourceId OLD = new ResourceId("old");
  private static final String INLINE = "  web: {agent: libvirt, with: {config: /etc/web.xml}}\n";

  private final VmCluster cluster =
      new VmCluster(
          TestLeader.YAML
              + """
              vms:
                web: {disks: {root: {size: 1G}}}
                next: {disks: {root: {size: 1G}}}
              """);
  private final TestLeader leader = cluster.leader;

  @BeforeEach
  void createBoth() throws Refusal {
    cluster.create(WEB);
    cluster.create(NEXT);
    commit(
        new ConsoleChange.AddToken(
            new ApiToken(
                "anna",
                AccessRole.VIEWER,
                "id",
                "",
                leader.now,
                leader.now,
                "",
                "",
                List.of(WEB),
                new TreeMap<>())));
  }

  @Test
  void itStaysWithItsVm() throws Refusal {
    rename(WEB, OLD);
    rename(NEXT, WEB);

    assertThat(accepted()).map(ApiToken::vms).containsExactly(List.of(OLD));
  }

  @Test
  void itReturnsWithItsVmButDoesNotPassToAnAdoptedOne() {
    String before = leader.yaml();
    configure(TestLeader.YAML);
    assertThat(accepted()).isEmpty();
    configure(before);
    assertThat(accepted()).hasSize(1);

    configure(TestLeader.YAML);
    configure(TestLeader.YAML + INLINE);

    assertThat(accepted()).isEmpty();
  }

  @Test
  void itGainsNothingIfItsVmWasRenamedBeforeTheUpgrade() throws Refusal {
    cluster.stop(WEB);
    cluster.submit(new VolumeRequest.RenameVm(WEB, OLD));
    cluster.finish();

    rename(NEXT, WEB);

    assertThat(accepted()).isEmpty();
  }

  private void rename(ResourceId from, ResourceId to) throws Refusal {
    cluster.stop(from);
    bind(new VmEntry(leader.context(), from).renamed(to));
    cluster.submit(new VolumeRequest.RenameVm(from, to));
    cluster.finish();
  }

  private void configure(String yaml) {
    bind(yaml);
    leader.configure(yaml);
  }

  private void bind(String yaml) {
    new TokenBindings(leader.context().definitions(), leader.record)
        .before(YamlReader.definitionsIn("cluster.yaml", yaml).orElseThrow())
        .forEach(this::commit);
  }

  private void commit(ConsoleChange change) {
    leader.commit(List.of(new LedgerEntry.ConsoleChanged(leader.now, change, "root", "")));
  }

  private List<ApiToken> accepted() {
    return leader
        .record
        .consoleAccess()
        .resolved(leader.context().definitions(), leader.record.vms())
        .tokens();
  }
}
