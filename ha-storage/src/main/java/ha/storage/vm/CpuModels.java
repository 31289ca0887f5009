package ha.storage.vm;

import java.util.List;

/** The CPU models of new KVM guests. */
public final class CpuModels {
  /** The most capable first. The models without TSX also run after a microcode update. */
  public static final List<String> PREFERRED =
      List.of(
          ("Icelake-Server-noTSX Cascadelake-Server-noTSX Skylake-Server-noTSX-IBRS EPYC-Milan"
                  + " EPYC-Rome EPYC-IBPB EPYC Skylake-Client-noTSX-IBRS Broadwell-noTSX-IBRS"
                  + " Haswell-noTSX-IBRS IvyBridge-IBRS SandyBridge-IBRS Westmere-IBRS Westmere"
                  + " Nehalem Opteron_G3 qemu64 kvm64")
              .split(" ", -1));

  private CpuModels() {}

  /**
   * The element for the domain XML. QEMU's models have no MPX, and neither do Intel CPUs since Ice
   * Lake, but libvirt 9.0 requires it for Skylake and later models unless it is disabled.
   */
  public static String element(String model) {
    return "<cpu mode='custom' match='exact'><model fallback='forbid'>"
        + model
        + "</model><feature policy='disable' name='mpx'/></cpu>";
  }
}
