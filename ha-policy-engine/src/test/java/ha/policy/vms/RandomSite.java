package ha.policy.vms;

import ha.model.snapshot.Standing;
import ha.policy.vms.VmSite.Guest;
import ha.policy.vms.VmSite.Link;
import ha.policy.vms.VmSite.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Seeded sites with random rules, priorities, sizes, replica states and failures. */
final class RandomSite {
  private final VmSite site = new VmSite();
  private final SplittableRandom random;

  private RandomSite(long seed) {
    random = new SplittableRandom(seed);
  }

  static VmSite of(long seed, int vms, int rules) {
    RandomSite maker = new RandomSite(seed);
    maker.addServers(vms);
    for (int i = 0; i < vms; i++) {
      maker.addVm("vm" + i);
    }
    maker.fail();
    for (int i = 0; i < rules && vms > 1; i++) {
      maker.addRule();
    }
    return maker.site;
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private <T> T any(Iterable<T> some) {
    List<T> all = new ArrayList<>();
    some.forEach(all::add);
    return all.get(random.nextInt(all.size()));
  }

  private void addServers(int vms) {
    List<String> names = List.of("alice", "bob", "carol").subList(0, 2 + random.nextInt(2));
    boolean typed = chance(40);
    int share = 4 * vms / names.size();
    names.forEach(
        name -> site.server(name, 1 + share * 2 / 3 + random.nextInt(share + 4)).typed = typed);
  }

  private void addVm(String name) {
    Guest guest = site.vm(name, 1 + random.nextInt(7)).priority(any(List.of(0, 0, 0, 10, -10)));
    if (guest.replicas.size() > 2) {
      guest.replicas.remove(any(site.servers.keySet()));
    }
    guest.on = chance(75) ? any(guest.replicas.keySet()) : null;
    if (chance(15)) {
      String server = any(guest.replicas.keySet());
      guest.replicas.put(server, server.equals(guest.on) ? VmSite.WORN : 0);
    }
    if (chance(25)) {
      guest.prefers.put(any(site.servers.keySet()), any(List.of(50, 200)));
    }
    guest.stickiness = any(List.of(0, 1, 1, 100));
    guest.banned = chance(6) ? any(site.servers.keySet()) : null;
    guest.movedTo = chance(6) ? any(site.servers.keySet()) : null;
    guest.live = chance(92);
    guest.wanted = chance(95);
  }

  private void fail() {
    Server server = any(site.servers.values());
    switch (random.nextInt(6)) {
      case 0 -> server.standby = true;
      case 1 -> lose(server, any(List.of(Standing.LOST, Standing.FENCED)));
      default -> {}
    }
    site.confirmed = chance(25);
  }

  /** Every VM that is down has run on the lost server. */
  private void lose(Server server, Standing standing) {
    server.standing = standing;
    for (Guest guest : site.guests.values()) {
      if (guest.on == null && !guest.replicas.containsKey(server.name)) {
        guest.wanted = false;
      } else if (guest.on == null || guest.on.equals(server.name)) {
        guest.on = standing == Standing.LOST ? server.name : null;
      }
    }
  }

  /** The reader refuses contradictions, so each VM has at most one mandatory kind of rule. */
  private void addRule() {
    List<Guest> guests = List.copyOf(site.guests.values());
    int second = 1 + random.nextInt(guests.size() - 1);
    Guest a = guests.get(random.nextInt(second));
    Guest b = guests.get(second);
    String kind = any(List.of("apart", "apart", "together", "order"));
    int score = kind.equals("order") || chance(65) ? 0 : any(List.of(50, 300));
    boolean contradicts =
        site.links.stream()
            .anyMatch(l ->
                (l.first().equals(a.name) && l.second().equals(b.name))
                    || (score == 0
                        && l.score() == 0
                        && !l.kind().equals(kind)
                        && l.second().equals(b.name)));
    if (!contradicts && !(kind.equals("order") && b.on != null)) {
      site.links.add(new Link(kind, a.name, b.name, score));
      // Two rules can also join VMs that must run apart.
      if (kind.equals("together") && site.read().definitions().isEmpty()) {
        site.links.removeLast();
      }
    }
  }
}
