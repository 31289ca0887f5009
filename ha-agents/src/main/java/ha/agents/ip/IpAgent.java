package ha.agents.ip;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.ResourceAgent;
import ha.agents.Seen;
import ha.agents.command.MonoClock;
import ha.agents.command.Pause;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds a virtual IP to an interface, announces it to the neighbors, and removes it. */
public final class IpAgent implements ResourceAgent {
  private static final Logger LOG = LoggerFactory.getLogger(IpAgent.class);
  private static final Duration FOLLOW_UP = Duration.ofSeconds(5);

  private final ConflictDetection probe;
  private final DuplicateCheck duplicates;
  private final Announcer announcer;
  private final AnnouncementSchedule schedule;

  public IpAgent(MonoClock clock) {
    this(clock, new Announcer(FOLLOW_UP), new AnnouncementSchedule(clock));
  }

  IpAgent(MonoClock clock, Announcer announcer, AnnouncementSchedule schedule) {
    this.probe = new ConflictDetection(clock);
    this.duplicates = new DuplicateCheck(clock);
    this.announcer = announcer;
    this.schedule = schedule;
  }

  @Override
  public AgentDescription describe() {
    return IpParameters.METADATA;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    IpParameters p = IpParameters.of(call);
    IpTool ip = new IpTool(call);
    return ip.holders(p.address())
        .then(holders ->
            holders.isEmpty()
                ? IpBinding.of(p, ip).then(binding -> take(call, p, ip, binding))
                : AgentResult.inOrder(
                    () -> judge(p, holders), () -> finish(call, p, ip, holders.getFirst())));
  }

  private AgentResult take(AgentCall call, IpParameters p, IpTool ip, IpBinding binding)
      throws InterruptedException {
    AgentResult free = free(call, p, binding.link());
    if (!(free instanceof Ok)) {
      return free;
    }
    keepNeighboursOf(binding.link());
    AgentResult added = ip.change(binding.addition(p));
    return added instanceof Ok ? finish(call, p, ip, binding.link()) : added;
  }

  /** Without this setting, removing a primary address also removes the others in its subnet. */
  private static void keepNeighboursOf(IpLink link) {
    Path setting = Path.of("/proc/sys/net/ipv4/conf", link.called(), "promote_secondaries");
    try {
      if (!Files.readString(setting).strip().equals("1")) {
        Files.writeString(setting, "1");
      }
    } catch (IOException e) {
      LOG.debug("{} cannot be set: {}", setting, e.toString());
    }
  }

  /** Whether the address may be put on this interface. */
  private AgentResult free(AgentCall call, IpParameters p, IpLink link)
      throws InterruptedException {
    AgentResult works = works(p, link);
    Optional<byte[]> hardware = works instanceof Ok ? link.hardware() : Optional.empty();
    if (!(p.address() instanceof Inet4Address address)
        || hardware.isEmpty()
        || !p.duplicateCheck().isPositive()) {
      return works;
    }
    if (p.duplicateCheck().compareTo(call.remaining()) > 0) {
      return new TimedOut("timed out before the duplicate address check");
    }
    try {
      return probe
          .holder(address, hardware.get(), link.number(), p.duplicateCheck())
          .<AgentResult>map(holder -> AgentResult.failed(heldElsewhere(p) + ": " + holder))
          .orElse(AgentResult.OK);
    } catch (IOException e) {
      return AgentResult.failed("the duplicate address check failed: " + e.getMessage());
    }
  }

  private static String heldElsewhere(IpParameters p) {
    return "another host already uses " + p.address().getHostAddress();
  }

  private static AgentResult works(IpParameters p, IpLink link) {
    if (!link.isUp()) {
      return AgentResult.failed("interface " + link.called() + " is down");
    }
    return p.carrier() && !link.hasCarrier()
        ? AgentResult.failed("interface " + link.called() + " has no carrier")
        : AgentResult.OK;
  }

  /** After the address is added, waits until it is usable, sets the routes and announces it. */
  private AgentResult finish(AgentCall call, IpParameters p, IpTool ip, IpLink link)
      throws InterruptedException {
    AgentResult usable = awaitUsable(call, p, ip, link);
    if (!(usable instanceof Ok)) {
      return usable;
    }
    for (IpRoute route : p.routes()) {
      AgentResult set = ip.change(route.words("replace", p.address(), link.called()));
      if (!(set instanceof Ok)) {
        return set;
      }
    }
    return announce(call, p, ip, link.called())
        .<AgentResult>map(
            problem -> AgentResult.failed("the address cannot be announced: " + problem))
        .orElse(AgentResult.OK);
  }

  /** Waits for the kernel's duplicate address detection (RFC 4862, section 5.4). */
  private static AgentResult awaitUsable(AgentCall call, IpParameters p, IpTool ip, IpLink link)
      throws InterruptedException {
    Pause pause = new Pause();
    while (true) {
      Seen<List<IpLink>> look = ip.holders(p.address());
      if (!(look instanceof Seen.Known(List<IpLink> holders))) {
        return look.problem();
      }
      Optional<IpLink.Held> held = holders.stream().findFirst().flatMap(IpLink::first);
      if (held.isEmpty()) {
        return AgentResult.failed("the address vanished from interface " + link.called());
      }
      if (held.get().isDuplicate()) {
        ip.change(removal(p, holders.getFirst()));
        return AgentResult.failed(heldElsewhere(p) + " (detected by the kernel)");
      }
      if (!held.get().isTentative()) {
        return AgentResult.OK;
      }
      if (!call.remaining().isPositive()) {
        return new TimedOut("the kernel's duplicate address detection is still running");
      }
      pause.rest(call.remaining());
    }
  }

  /** Announces the address to the neighbors. Returns the error, if any. */
  private Optional<String> announce(AgentCall call, IpParameters p, IpTool ip, String name)
      throws InterruptedException {
    schedule.announced(call.resource(), call.term());
    if (p.announcements() == 0) {
      return Optional.empty();
    }
    Seen<Optional<IpLink>> look = ip.link(name);
    if (!(look instanceof Seen.Known(Optional<IpLink> link))) {
      return Optional.of(look.problem().reason());
    }
    return link.isEmpty() ? Optional.of("interface " + name + " is gone") : announce(p, link.get());
  }

  private Optional<String> announce(IpParameters p, IpLink link) {
    Optional<byte[]> hardware = link.hardware();
    if (hardware.isEmpty()) {
      return Optional.empty();
    }
    try {
      announcer.announce(
          new Announcement(p.address(), hardware.get()), link.number(), p.announcements());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    IpParameters p = IpParameters.of(call);
    IpTool ip = new IpTool(call);
    return ip.holders(p.address())
        .then(holders ->
            holders.isEmpty()
                ? AgentResult.NOT_RUNNING
                : AgentResult.inOrder(
                    () -> judge(p, holders),
                    () -> keepAnnounced(call, p, ip, holders.getFirst().called())));
  }

  /** A duplicate is only a warning: it would follow the address to every other node. */
  private AgentResult keepAnnounced(AgentCall call, IpParameters p, IpTool ip, String name)
      throws InterruptedException {
    String address = p.address().getHostAddress();
    if (!schedule.isAnnouncedIn(call.resource(), call.term())) {
      announce(call, p, ip, name)
          .ifPresent(problem -> LOG.warn("Address {} cannot be announced: {}", address, problem));
    } else if (schedule.isDue(call.resource())
        && ip.link(name) instanceof Seen.Known(Optional<IpLink> link)
        && link.isPresent()) {
      repeat(call, p, link.get());
    }
    return schedule
        .duplicate(call.resource())
        .map(mac -> "another host (MAC address " + mac + ") also uses " + address)
        .<AgentResult>map(problem -> new Ok(true, problem + "; remove the address from that host"))
        .orElse(AgentResult.OK);
  }

  /** The announcement comes last, because the answer of a duplicate may redirect neighbors. */
  private void repeat(AgentCall call, IpParameters p, IpLink link) throws InterruptedException {
    Optional<String> duplicate = schedule.duplicate(call.resource());
    Optional<Announcement> ours = link.hardware().map(mac -> new Announcement(p.address(), mac));
    try {
      if (ours.isPresent()) {
        duplicate = duplicates.find(call, p, ours.get(), link.number());
        if (p.announcements() > 0) {
          Announcer.once(ours.get(), link.number());
        }
      }
    } catch (IOException e) {
      LOG.warn("Cannot check and announce {}: {}", p.address().getHostAddress(), e.getMessage());
    }
    schedule.repeated(call.resource(), duplicate);
  }

  /** Checks an address that is present. {@code holders} must not be empty. */
  private static AgentResult judge(IpParameters p, List<IpLink> holders) {
    List<String> names = holders.stream().map(IpLink::called).toList();
    String text = p.address().getHostAddress();
    if (holders.size() > 1) {
      return AgentResult.failed(text + " is on several interfaces: " + String.join(", ", names));
    }
    IpLink link = holders.getFirst();
    if (p.link().filter(wanted -> !wanted.equals(link.called())).isPresent()) {
      return AgentResult.failed(
          text + " is on interface " + link.called() + ", not on " + p.link().orElse(""));
    }
    if (link.first().filter(IpLink.Held::isDuplicate).isPresent()) {
      return AgentResult.failed(heldElsewhere(p) + " (detected by the kernel)");
    }
    return works(p, link);
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    schedule.stopped(call.resource());
    IpParameters p = IpParameters.toStop(call);
    IpTool ip = new IpTool(call);
    Seen<List<IpLink>> look = ip.holders(p.address());
    if (!(look instanceof Seen.Known(List<IpLink> holders))) {
      return look.problem();
    }
    announcer.end(p.address());
    if (holders.isEmpty()) {
      return AgentResult.OK;
    }
    for (IpLink link : holders) {
      for (IpRoute route : p.routes()) {
        // Errors are ignored: the route may already be gone, and only the address matters.
        ip.change(route.words("del", p.address(), link.called()));
      }
      AgentResult removed = ip.change(removal(p, link));
      if (!(removed instanceof Ok)) {
        return removed;
      }
    }
    return ip.holders(p.address())
        .then(left ->
            left.isEmpty()
                ? AgentResult.OK
                : AgentResult.failed(p.address().getHostAddress() + " is still there"));
  }

  private static List<String> removal(IpParameters p, IpLink link) {
    int length = link.first().map(IpLink.Held::length).orElse(0);
    return List.of(
        IpParameters.family(p.address()),
        "address",
        "del",
        p.address().getHostAddress() + "/" + length,
        "dev",
        link.called());
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    return IpBinding.of(IpParameters.of(call), new IpTool(call)).problem();
  }
}
