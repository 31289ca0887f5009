package ha.model.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class GuestDigestTest {
  /** Daemons of different versions compare their digests. */
  @Test
  void equalsTheDigestOfVersion1() {
    String xml =
"""
<!DOCTYPE domain>
<domain type='kvm' xmlns:q='urn:q' q:z='1'><name>web</name><title>t</title><!-- c -->
  <q:line><q:arg value='b &amp; c'/><q:arg value='a'/></q:line>
  <os><cmdline><![CDATA[a<b]]></cmdline><title>kept</title></os></domain>
""";
    assertThat(
            GuestDigest.of(
                AgentRef.builtIn("libvirt"), new ResourceId("web"), Map.of("definition", xml)))
        .isEqualTo("guest:0e27f9002367c6cac22fbaf14922c5c3877c044334f75ae732281169aedad80f");
  }
}
