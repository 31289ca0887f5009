package ha.checks.fuzz;

import ha.model.Sha256;
import ha.vm.InvalidVmException;
import ha.vm.OvaArchive;
import ha.vm.OvaVm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** An OVA file. With tag 1 the input is its descriptor, so that the tar headers are right. */
final class OvaTarget implements FuzzTarget {

  private static final int BLOCK = 512;

  @Override
  public List<byte[]> seeds() throws IOException {
    List<byte[]> seeds = new ArrayList<>();
    for (String name : List.of("vmware", "virtualbox")) {
      byte[] descriptor =
          Files.readAllBytes(Path.of("../../ha-vm/src/test/resources/ova", name + ".ovf"));
      seeds.add(Tagged.of(0, archive(descriptor)));
      seeds.add(Tagged.of(1, descriptor));
    }
    return seeds;
  }

  @Override
  public boolean accepts(byte[] input) throws IOException {
    byte[] ova = Tagged.tag(input, 2) == 0 ? Tagged.body(input) : archive(Tagged.body(input));
    try {
      OvaArchive archive =
          OvaArchive.open(
              (target, position) -> target.put(ova, (int) position, target.remaining()),
              ova.length);
      var _ = OvaVm.in(archive);
      var _ = archive.verify();
      return true;
    } catch (InvalidVmException e) {
      return false;
    }
  }

  private static byte[] archive(byte[] descriptor) {
    ByteArrayOutputStream tar = new ByteArrayOutputStream();
    add(tar, "shop.ovf", descriptor);
    add(tar, "shop.mf", ("SHA256(shop.nvram)= " + Sha256.hex("")).getBytes(StandardCharsets.UTF_8));
    add(tar, "disk1.vmdk", new byte[700]);
    add(tar, "shop.nvram", new byte[0]);
    return tar.toByteArray();
  }

  private static void add(ByteArrayOutputStream tar, String name, byte[] content) {
    ByteBuffer header = ByteBuffer.allocate(BLOCK);
    header.put(0, name.getBytes(StandardCharsets.UTF_8));
    header.put(124, "%011o".formatted(content.length).getBytes(StandardCharsets.UTF_8));
    int sum = 8 * ' ' + IntStream.range(0, BLOCK).map(header::get).sum();
    header.put(148, "%06o".formatted(sum).getBytes(StandardCharsets.UTF_8));
    tar.writeBytes(header.array());
    tar.writeBytes(Arrays.copyOf(content, Math.ceilDiv(content.length, BLOCK) * BLOCK));
  }
}
