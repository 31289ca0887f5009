package ha.simulation.commands;

import ha.backup.changes.DirtyBitmaps;
import ha.backup.overlay.OverlayLayout;
import ha.model.vm.VmDevice;
import ha.model.vm.VmRecord;
import ha.vm.simulated.SimulatedDomain;
import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The dirty bitmaps of one server's guests. Like QEMU's, they end with the guest or its disk. */
final class SimulatedBitmaps implements DirtyBitmaps {
  private record BitmapKey(int domain, String device, String name) {}

  private final CommandServer server;
  private final Map<BitmapKey, BitSet> bitmaps = new HashMap<>();

  SimulatedBitmaps(CommandServer server) {
    this.server = server;
  }

  @Override
  public void start(VmRecord vm, String name, Optional<String> keep) throws IOException {
    SimulatedDomain guest = guest(vm);
    bitmaps
        .keySet()
        .removeIf(key -> key.domain() == guest.id && !keep.equals(Optional.of(key.name())));
    server
        .disksOf(guest)
        .values()
        .forEach(device -> bitmaps.put(new BitmapKey(guest.id, device, name), new BitSet()));
  }

  @Override
  public Optional<BitSet> read(VmRecord vm, VmDevice disk, String name, long bytes)
      throws IOException {
    return Optional.ofNullable(bitmaps.get(new BitmapKey(guest(vm).id, disk.source(), name)));
  }

  void written(SimulatedDomain guest, String device, long position) {
    bitmaps.forEach((key, blocks) -> {
      if (key.domain() == guest.id && key.device().equals(device)) {
        blocks.set((int) (position / OverlayLayout.BLOCK));
      }
    });
  }

  void forgetUnpluggedDisks() {
    bitmaps
        .keySet()
        .removeIf(key ->
            server.guests().stream()
                .noneMatch(guest ->
                    guest.id == key.domain() && server.disksOf(guest).containsValue(key.device())));
  }

  private SimulatedDomain guest(VmRecord vm) throws IOException {
    return server.guests().stream()
        .filter(guest -> guest.uuid.equals(vm.uuid()))
        .findFirst()
        .orElseThrow(() -> new IOException("error: failed to get domain '" + vm.uuid() + "'"));
  }
}
