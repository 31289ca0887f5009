package ha.checks.fuzz;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;

/** The header of a TPM's volume, which a power loss can damage. */
final class TpmStateTarget implements FuzzTarget {
  private final HiddenMethod length;

  TpmStateTarget() throws ReflectiveOperationException {
    length = HiddenMethod.of("ha.agents.libvirt.TpmState", "length", byte[].class);
  }

  @Override
  public List<byte[]> seeds() {
    String header = "6e696c6d70747773" + "0100c000" + "c0000000" + "f0040000" + "00080000";
    return List.of(Arrays.copyOf(HexFormat.of().parseHex(header), 192));
  }

  @Override
  public boolean accepts(byte[] input) throws Exception {
    OptionalInt bytes = (OptionalInt) length.call((Object) input);
    if (bytes.isPresent() && (bytes.getAsInt() < 192 || bytes.getAsInt() > 1 << 20)) {
      throw new AssertionError("the state would have " + bytes.getAsInt() + " bytes");
    }
    return bytes.isPresent();
  }
}
