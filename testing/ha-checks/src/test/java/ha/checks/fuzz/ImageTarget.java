package ha.checks.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import ha.model.vm.DiskImage.ImageFormat;
import ha.vm.OvaArchive.ArchiveReader;
import ha.vm.image.ImageCompleteness;
import ha.vm.image.IncompleteImageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;

/** The tables of a disk image or an ISO. The tag selects the format. */
final class ImageTarget implements FuzzTarget {
  private static final List<ImageFormat> DISKS =
      List.of(
          ImageFormat.QCOW2, ImageFormat.VMDK, ImageFormat.VHD, ImageFormat.VDI, ImageFormat.VHDX);

  /** The input repeats, so that a small one can provide the headers at large offsets. */
  private static final int REPEATS = 1024;

  /** Each disk has one sector of data. */
  @Override
  public List<byte[]> seeds() {
    ByteBuffer qcow2 = seed(0, "QFI\373\0\0\0\3").order(ByteOrder.BIG_ENDIAN);
    qcow2.putInt(20, 9).putLong(24, 512).putInt(36, 1).putLong(40, 512);
    qcow2.putLong(512, 1024).putLong(1024, 1536);
    ByteBuffer vmdk = seed(0, "KDMV").putLong(12, 1).putLong(20, 1).putInt(44, 1).putLong(56, 1);
    vmdk.putInt(512, 2).putInt(1024, 3);
    ByteBuffer vhd = seed(0, "conectix").order(ByteOrder.BIG_ENDIAN).putLong(16, 512);
    vhd.putLong(528, 1024).putInt(540, 1).putInt(544, 512).putInt(1024, 3);
    ByteBuffer vdi = seed(64, "\177\020\332\276\1\0\1\0").putInt(340, 512).putLong(368, 512);
    vdi.putInt(376, 512).putInt(384, 1);
    ByteBuffer vhdx = seed(0, "vhdxfile").putLong(16, 0x4b9a_4790_8b7ca206L);
    vhdx.putLong(48, 0x4200_f623_2dc27766L).putLong(64, 512).putLong(512, 6);
    vhdx.putLong(96, 0x4d43_fa36_caa16737L).putInt(112, 256).putInt(256, 1 << 20);
    vhdx.putLong(128, 0x4876_cd1b_2fa54224L).putInt(144, 264).putLong(264, 512);
    vhdx.putLong(160, 0x4709_a96f_8141bf1dL).putInt(176, 264);
    ByteBuffer iso = seed(0, "\1CD001").putInt(80, 17).putInt(128, 2048);
    List<ByteBuffer> seeds = List.of(qcow2, vmdk, vhd, vdi, vhdx, iso);
    return IntStream.range(0, seeds.size())
        .mapToObj(i -> Tagged.of(i, seeds.get(i).array()))
        .toList();
  }

  private static ByteBuffer seed(int at, String signature) {
    return ByteBuffer.allocate(2048)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(at, signature.getBytes(ISO_8859_1));
  }

  @Override
  public boolean accepts(byte[] input) throws IOException {
    byte[] body = Tagged.body(input);
    long length = (long) body.length * REPEATS;
    ArchiveReader reader =
        (target, position) -> {
          for (long at = position; target.hasRemaining(); at++) {
            target.put(body[(int) (at % body.length)]);
          }
        };
    int tag = Tagged.tag(input, DISKS.size() + 1);
    try {
      if (tag < DISKS.size()) {
        ImageCompleteness.checkDisk(DISKS.get(tag), reader, length, () -> false);
      } else {
        ImageCompleteness.checkIso(reader, length);
      }
      return true;
    } catch (IncompleteImageException e) {
      return false;
    }
  }
}
