package ha.host.domain;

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

  /** Guests need these for the MDS, SSB and Meltdown mitigations, but many models lack them. */
  private static final List<String> MITIGATIONS = List.of("md-clear", "ssbd", "pcid", "amd-ssbd");

  private CpuModels() {}

  /**
   * The element for the domain XML. QEMU's models have no MPX, and neither do Intel CPUs since Ice
   * Lake, but libvirt 9.0 requires it for Skylake and later models unless it is disabled.
   */
  public static String element(String model) {
    return element(model, "");
  }

  public static String element(String model, String children) {
    return "<cpu mode='custom' match='exact'><model fallback='forbid'>"
        + model
        + "</model><feature policy='disable' name='mpx'/>"
        + children
        + "</cpu>";
  }

  /** The mitigations among the features that a host adds to its model. */
  public static List<String> mitigations(List<String> features) {
    return features.stream().filter(MITIGATIONS::contains).toList();
  }
}
