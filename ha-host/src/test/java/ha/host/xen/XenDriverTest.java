package ha.host.xen;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.VmCounters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class XenDriverTest {
  @TempDir Path root;

  private void counter(String device, String name, long value) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve(device + "/statistics")).resolve(name), value + "\n");
  }

  @Test
  void addsTheCountersOfOnlyTheDomainsOwnDevices() throws IOException {
    counter("sys/bus/xen-backend/devices/vbd-3-51712", "wr_sect", 2);
    counter("sys/bus/xen-backend/devices/vbd-3-51728", "wr_sect", 6);
    counter("sys/bus/xen-backend/devices/vbd-31-51712", "wr_sect", 99);
    counter("sys/class/net/vif3.0", "tx_bytes", 70);
    counter("sys/class/net/vif31.0", "tx_bytes", 99);
    VmCounters web =
        XenDriver.XL
            .domainsWithCounters(root)
            .read(
"""
Name      ID   Mem VCPUs  State   Time(s)
Domain-0   0  1024     2  r-----     99.0
web        3   512     2  -b----     12.5
""")
            .getLast()
            .counters();
    assertThat(web.writtenBytes()).contains(4096L);
    assertThat(web.receivedBytes()).contains(70L);
    assertThat(web.readBytes()).isEmpty();
  }
}
