package ha.api;

import ha.model.FixedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A node's copy of all mailboxes, by the names of their recipients. */
public record Mailboxes(SortedMap<String, Mailbox> byName) {
  public static final Mailboxes NONE = new Mailboxes(new TreeMap<>());

  public Mailboxes {
    byName = FixedMap.copyOf(byName);
  }

  public Mailbox of(String name) {
    return byName.getOrDefault(name, Mailbox.EMPTY);
  }

  /** A copy in which one mailbox is changed. */
  public Mailboxes with(String name, UnaryOperator<Mailbox> change) {
    SortedMap<String, Mailbox> all = new TreeMap<>(byName);
    all.put(name, change.apply(of(name)));
    return new Mailboxes(all);
  }

  public Mailboxes merged(Mailboxes others) {
    SortedMap<String, Mailbox> all = new TreeMap<>(byName);
    others.byName.forEach((name, box) -> all.merge(name, box, Mailbox::merged));
    return new Mailboxes(all);
  }

  /** Keeps only the mailboxes of these recipients. */
  public Mailboxes only(Set<String> names) {
    SortedMap<String, Mailbox> all = new TreeMap<>(byName);
    all.keySet().retainAll(names);
    return new Mailboxes(all);
  }
}
