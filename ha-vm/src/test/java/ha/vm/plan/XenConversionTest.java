package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static ha.vm.plan.FileCluster.MIB;
import static ha.vm.plan.FileCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.guest.ConfiguredVm;
import ha.api.Refusal;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.ConvertVm;
import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.host.domain.RunningVm;
import ha.host.domain.VmRenderer;
import ha.host.xen.XenDriver;
import ha.jobs.TestLeader;
import ha.model.definition.AttributeSet;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.job.JobAction;
import ha.model.message.Coded;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.vm.XlSettings;
import ha.storage.host.StorageTools;
import ha.vm.VmCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class XenConversionTest {
  private static final String DEFINITION =
      """
      name = "web"
      type = "pvh"
      kernel = "/srv/xen/web.kernel"
      extra = 'console=hvc0 note="a, b"'
      memory = 2048
      disk = ["format=raw,vdev=xvda,access=rw,target=/srv/xen/web.img", "file:/srv/xen/old/data.img,xvdb,w"]
      vif = ["bridge=xenbr0"]
      on_crash = "destroy"
      cpuid = ["a", "b"]
      """;

  private FileCluster cluster = new FileCluster("ocfs2", 100 * MIB);

  private void useExample(String file, String definition) throws IOException {
    cluster.leader.configure(Files.readString(Path.of("../config-examples", file)));
    cluster.hosts.values().forEach(host -> host.write("/srv/xen/web.cfg", definition));
    cluster.files.add("/srv/xen/web.img", 10 * MIB);
    cluster.files.add("/srv/xen/old/data.img", 10 * MIB);
    cluster.start(WEB, BOB).interfaces.put("00:16:3e:01:02:03", "xenbr0");
  }

  private Primitive resource() {
    return ConfiguredVm.named(cluster.leader.context().definitions(), WEB).orElseThrow().resource();
  }

  @ParameterizedTest
  @CsvSource({"two-node-xen.yaml, ocfs2", "xen-gfs2.yaml, gfs2", "xen-single-primary.yaml, ext4"})
  void theVmOfAnExampleKeepsItsGuestAndItsOptions(String file, String type) throws Exception {
    cluster = new FileCluster(type, 100 * MIB);
    useExample(file, DEFINITION);
    Primitive before = resource();

    cluster.done(new ConvertVm(WEB));

    Primitive after = resource();
    assertThat(
            GuestDigest.isSameGuest(
                after.agent(),
                WEB,
                AttributeSet.withoutRule(before.parameters()),
                AttributeSet.withoutRule(after.parameters())))
        .isTrue();
    Map<String, String> options = new TreeMap<>(Map.of("live-migration", "false"));
    options.putAll(AttributeSet.withoutRule(before.options()));
    assertThat(AttributeSet.withoutRule(after.options())).isEqualTo(options);
    assertThat(after.fromTemplate()).isEqualTo(before.fromTemplate());
    assertThat(operations(after)).containsAll(operations(before));
    VmRecord vm = cluster.leader.record.vm(WEB).orElseThrow();
    assertThat(vm.spec()).isEqualTo(cluster.leader.context().definitions().vms().get(WEB));
    // The agent would not recognize the running guest by a new UUID.
    assertThat(VmRenderer.render(vm))
        .doesNotContain("uuid")
        .contains(
            "mac=00:16:3e:01:02:03", "vdev=xvdb,access=rw,no-discard,target=/srv/xen/old/data.img");
    XlSettings now = XlSettings.read(VmRenderer.render(vm));
    XlSettings.read(DEFINITION)
        .tokens()
        .forEach((key, value) -> {
          if (!key.equals("disk") && !key.equals("vif")) {
            assertThat(now.tokens()).containsEntry(key, value);
          }
        });
    assertThat(
            new RunningVm(
                    new TreeMap<>(),
                    new TreeMap<>(
                        Map.of(
                            "xvda",
                            "/srv/xen/web.img",
                            "xvdb",
                            "/srv/xen/old/data.img",
                            "00:16:3e:01:02:03",
                            "xenbr0")))
                .pending(vm))
        .isEmpty();
  }

  private static List<String> operations(Primitive resource) {
    return resource.operations().stream()
        .map(one ->
            one.name() + " " + one.interval() + " " + AttributeSet.withoutRule(one.options()))
        .toList();
  }

  @Test
  void theGuestOfAConvertedVmIsFoundWithoutItsUuid() throws Exception {
    useExample("two-node-xen.yaml", DEFINITION);
    cluster.done(new ConvertVm(WEB));

    var query = XenDriver.XL.isActive(cluster.leader.record.vm(WEB).orElseThrow());
    assertThat(new StorageTools(cluster.host(BOB)).query(query)).isTrue();
    assertThat(new StorageTools(cluster.host(ALICE)).query(query)).isFalse();
  }

  @Test
  void aConvertedVmHasSnapshotsAndOwnsItsFiles() throws Exception {
    useExample("two-node-xen.yaml", DEFINITION);
    cluster.done(new ConvertVm(WEB));
    cluster.done(new CreateSnapshot(WEB, "monday"));
    assertThat(cluster.files.paths()).hasSize(4);

    cluster.done(new RemoveVm(WEB, List.of(cluster.volume(WEB).id())));
    assertThat(cluster.files.paths()).isEmpty();
  }

  @Test
  void aVmOnAVolumeKeepsItsUuid() throws Exception {
    VmCluster planning =
        new VmCluster(TestLeader.YAML + "vms: {web: {disks: {root: {size: 1G}}}}\n");
    planning.create(WEB);
    cluster.leader.commit(List.of(cluster.leader.context().recorded(planning.volume(WEB))));
    useExample("xen-volumes.yaml", "");
    String uuid = "7f6bf4cb-2f4a-4bb4-8fc8-6a4b5f0c3d11";
    cluster
        .hosts
        .values()
        .forEach(host ->
            host.write(
                "/etc/xen/web.cfg",
                """
                name = "web"
                uuid = "%s"
                type = "pvh"
                kernel = "/usr/lib/grub-xen/grub-i386-xen_pvh.bin"
                memory = 2048
                disk = ["format=raw,vdev=xvda,access=rw,target=/dev/drbd100"]
                vif = ["bridge=xenbr0"]
                on_reboot = "restart"
                """
                    .formatted(uuid)));

    cluster.done(new ConvertVm(WEB));

    VmRecord vm = cluster.leader.record.vm(WEB).orElseThrow();
    assertThat(VmRenderer.render(vm)).contains(uuid, "access=rw,target=/dev/drbd100");
    assertThat(vm.spec().values()).doesNotContainKeys(VmSpec.RAW, VmSpec.FILE_SYSTEM);
    assertThat(vm.volumeId()).isEqualTo(planning.volume(WEB).id());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "format=raw | format=qcow2 | not a writable raw disk",
        "/srv/xen/old/data.img | /srv/xen/missing.img | must be a regular file",
        "bridge=xenbr0 | bridge=xenbr0,rate=1Mb/s | may have only 'mac'",
        "type = \"pvh\" | type = \"pv\" | neither an HVM guest",
        "on_crash | vncpasswd | has a password"
      })
  void aSettingThatWouldBeLostIsRefused(String old, String next, String reason) throws Exception {
    useExample("two-node-xen.yaml", DEFINITION.replace(old, next));

    assertRefused(new ConvertVm(WEB), VolumeError.VM_UNSUPPORTED, reason);
  }

  @Test
  void aChangedConfigurationEndsTheJobWithoutARecord() throws Exception {
    useExample("two-node-xen.yaml", DEFINITION);
    cluster.submit(new ConvertVm(WEB));
    cluster.leader.configure(cluster.leader.yaml().replace("web.cfg", "shop.cfg"));

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains("has changed");
    assertThat(cluster.leader.record.volumes()).isEmpty();
    assertThat(cluster.files.paths()).hasSize(2);
  }

  private void assertRefused(VolumeRequest request, Coded code, String text) {
    assertThatThrownBy(() -> cluster.submit(request))
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> {
              assertThat(refusal.error().message()).contains(text);
              assertThat(refusal.error().is(code)).as(refusal.error().toString()).isTrue();
            });
  }
}
