package ha.daemon.secret;

import ha.api.Refusal;
import ha.core.call.DaemonError;
import ha.membership.links.KeyRing;
import ha.membership.links.KeyStore;
import ha.membership.links.LinksException;
import ha.model.message.Fix;
import ha.model.yaml.NodeConfig;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cluster keys on this node. A change is written to disk before it takes effect. */
public final class LocalClusterKeys {
  private static final Logger LOG = LoggerFactory.getLogger(LocalClusterKeys.class);

  private final KeyStore store;
  private final Consumer<KeyRing> links;
  private KeyRing used;

  /** Loads the keys at startup. {@code links} is called with each later key ring. */
  public static LocalClusterKeys read(NodeConfig config, Consumer<KeyRing> links)
      throws LinksException {
    KeyStore store = new KeyStore(config.keyFile(), config.previousKeyFile());
    return new LocalClusterKeys(store, store.read(), links);
  }

  LocalClusterKeys(KeyStore store, KeyRing used, Consumer<KeyRing> links) {
    this.store = store;
    this.used = used;
    this.links = links;
  }

  /** A change of the disk's content. */
  @FunctionalInterface
  private interface Change {
    KeyRing made() throws LinksException;
  }

  /** The key ring in use. */
  public synchronized KeyRing ring() {
    return used;
  }

  /** The names of the accepted keys, with the encryption key first. */
  synchronized List<String> names() throws Refusal {
    if (store.previous().isPresent()) {
      throw new Refusal(
          DaemonError.KEY_FILE_CONFLICT,
          "had.yaml keeps " + store.previous().get() + " accepted",
          Fix.advice(
              "remove 'previous-key-file' from had.yaml on that node, and restart the daemon"));
    }
    try {
      if (!used.names().contains(store.read().names().getFirst())) {
        throw new Refusal(
            DaemonError.KEY_FILE_CONFLICT,
            "the key file was changed after the daemon started on that node",
            Fix.advice("restore the cluster key, or restart the daemon on that node"));
      }
    } catch (LinksException e) {
      throw failed(e);
    }
    return used.names();
  }

  /** A new random key, or the key of an interrupted rotation that started on this node. */
  synchronized byte[] fresh() throws Refusal {
    try {
      return store.unfinished().orElseGet(KeyRing::draw);
    } catch (LinksException e) {
      throw failed(e);
    }
  }

  synchronized void accept(byte[] key) throws Refusal {
    use(() -> store.accept(key));
  }

  synchronized void sealWith(String key) throws Refusal {
    use(() -> store.sealWith(key));
    LOG.info("the cluster key is now {}", key);
  }

  synchronized void keepOnly(String key) throws Refusal {
    use(() -> store.keepOnly(key));
  }

  private void use(Change change) throws Refusal {
    try {
      used = change.made();
      links.accept(used);
    } catch (LinksException e) {
      throw failed(e);
    }
  }

  private static Refusal failed(LinksException e) {
    return new Refusal(DaemonError.NODE_FILE_ERROR, String.valueOf(e.getMessage()));
  }
}
