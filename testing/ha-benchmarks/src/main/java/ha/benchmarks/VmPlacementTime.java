package ha.benchmarks;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.PlacementMode;
import ha.model.snapshot.PromotionScore;
import ha.model.snapshot.Snapshot;
import ha.model.yaml.YamlReader;
import ha.policy.Scheduler;
import ha.policy.whatif.Injection;
import ha.policy.whatif.LookAhead;
import ha.policy.whatif.StorageNodes;
import ha.policy.whatif.WhatIf;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Measures the CPU time that the placement of typed VMs adds to a plan, after warm-up. */
final class VmPlacementTime {
  private static final int VMS = 200;
  private static final int RULES = 50;
  private static final Instant NOW = Instant.EPOCH;

  private VmPlacementTime() {}

  /** Takes no arguments. */
  public static void main(String[] arguments) {
    System.out.println("| servers | situation | generic, ms | with the placement, ms |");
    System.out.println("|---|---|---|---|");
    for (int servers : new int[] {2, 3}) {
      Definitions definitions = site(servers);
      LookAhead ahead =
          new LookAhead(
              definitions,
              NOW,
              start -> new TreeMap<>(Map.of(PromotionScore.attribute(start.base()), "10000")));
      Snapshot off = WhatIf.allUp(definitions);
      Snapshot cold = ahead.after(off, Scheduler.decide(definitions, off, NOW));
      Snapshot running = ahead.settled(cold);
      NodeName first = definitions.servers().getFirst();
      Snapshot lost = after(definitions, running, new Injection.NodeDown(first));
      row(definitions, "cold start", cold);
      row(definitions, "running", running);
      row(definitions, "standby", after(definitions, running, new Injection.Standby(first)));
      row(definitions, "failover", lost);
      row(definitions, "after the failover", ahead.settled(lost));
    }
  }

  private static Snapshot after(Definitions definitions, Snapshot before, Injection event) {
    return WhatIf.apply(definitions, before, NOW, List.of(event)).snapshot();
  }

  private static void row(Definitions definitions, String situation, Snapshot snapshot) {
    Definitions generic = PlacementMode.GENERIC.addTo(definitions);
    System.out.printf(
        "| %d | %s | %.0f | %.0f |%n",
        definitions.servers().size(),
        situation,
        ProcessorTime.median(() -> Scheduler.decide(generic, snapshot, NOW)),
        ProcessorTime.median(() -> Scheduler.decide(definitions, snapshot, NOW)));
  }

  /** The VMs fill three quarters of the memory, so that not all of them survive a failover. */
  private static Definitions site(int servers) {
    SplittableRandom random = new SplittableRandom(servers);
    StringBuilder yaml = new StringBuilder("cluster: {name: site}\nnodes:\n");
    for (int i = 1; i <= servers; i++) {
      yaml.append(
          "  n%d: {links: [192.0.2.%1$d], fence: [bmc%1$d], utilization: {memory: %dGiB}}\n"
              .formatted(i, VMS * 6 / servers));
    }
    yaml.append("fence-devices:\n");
    for (int i = 1; i <= servers; i++) {
      yaml.append(
          "  bmc%d: {agent: ipmi, address: 198.51.100.%1$d, user: ha, password-file: bmc}\n"
              .formatted(i));
    }
    yaml.append("vms:\n");
    for (int i = 0; i < VMS; i++) {
      yaml.append(
          "  vm%d: {memory: %dG, disks: {root: {size: 1G}}, priority: %d, storage: {nodes: [n%d, n%d]}}\n"
              .formatted(
                  i,
                  1 + random.nextInt(8),
                  10 * random.nextInt(3),
                  1 + i % servers,
                  1 + (i + 1) % servers));
    }
    yaml.append("constraints:\n");
    for (int i = 0; i < RULES; i++) {
      yaml.append(
          "  - {%s: [vm%d, vm%d]%s}\n"
              .formatted(
                  i % 3 == 0 ? "together" : "apart",
                  i,
                  RULES + random.nextInt(VMS - RULES),
                  i % 2 == 0 ? "" : ", score: 100"));
    }

    return new YamlReader()
        .read("site.yaml", yaml.toString().getBytes(StandardCharsets.UTF_8))
        .definitions()
        .map(StorageNodes::apply)
        .orElseThrow();
  }
}
