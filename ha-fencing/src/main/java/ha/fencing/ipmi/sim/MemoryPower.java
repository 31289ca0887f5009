package ha.fencing.ipmi.sim;

import java.util.concurrent.atomic.AtomicInteger;

/** An in-memory power switch that counts its operations. */
public final class MemoryPower implements PowerSwitch {
  private final AtomicInteger offs = new AtomicInteger();
  private final AtomicInteger ons = new AtomicInteger();
  private volatile boolean on;

  /** {@code on} is the initial state. */
  public MemoryPower(boolean on) {
    this.on = on;
  }

  @Override
  public void powerOff() {
    on = false;
    offs.incrementAndGet();
  }

  @Override
  public void powerOn() {
    on = true;
    ons.incrementAndGet();
  }

  @Override
  public boolean isOn() {
    return on;
  }

  /** The number of power-off operations. */
  public int offs() {
    return offs.get();
  }

  /** The number of power-on operations. */
  public int ons() {
    return ons.get();
  }
}
