package io.troupe.actors.spi;

import io.troupe.actors.internal.common.TroupeDispatcher;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Pekko extension that knows the certificates of a node's ports, for health. Thread-safe. */
public final class TlsPorts implements Extension {

  /** The name of Artery's port and Troupe's own, which share their certificates. */
  public static final String BETWEEN_NODES = "ports between the nodes";

  private static final ExtensionId<TlsPorts> ID =
      new ExtensionId<>() {
        @Override
        public TlsPorts createExtension(ActorSystem<?> system) {
          return new TlsPorts(system);
        }
      };

  private static final Logger LOG = LoggerFactory.getLogger(TlsPorts.class);
  private static final long FRESH_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The TLS of a port at one moment.
   *
   * @param chain the certificates that the port shows
   * @param whyUnusable why the stores that its files have now cannot work
   */
  public record State(List<X509Certificate> chain, Optional<String> whyUnusable) {
    public Optional<X509Certificate> firstToExpire() {
      return chain.stream().min(Comparator.comparing(X509Certificate::getNotAfter));
    }
  }

  private final ActorSystem<?> system;
  private final Map<String, Callable<State>> looks = new ConcurrentHashMap<>();
  private final Map<String, State> states = new ConcurrentHashMap<>();
  private long lookedNanos = System.nanoTime();
  private boolean isLooking;

  private TlsPorts(ActorSystem<?> system) {
    this.system = system;
  }

  public static TlsPorts get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /**
   * Looks at a port now, and again whenever its state is asked for and is five seconds old.
   *
   * @param port such as "management port"
   * @param look may block
   */
  public void watch(String port, Callable<State> look) {
    looks.put(port, look);
    look(port, look);
  }

  /** Returns the states by port, as last seen. Does not block. */
  public synchronized SortedMap<String, State> states() {
    if (!looks.isEmpty() && !isLooking && System.nanoTime() - lookedNanos >= FRESH_NANOS) {
      isLooking = true;
      system.dispatchers().lookup(TroupeDispatcher.IO).execute(this::lookAtAll);
    }
    return new TreeMap<>(states);
  }

  private void lookAtAll() {
    looks.forEach(this::look);
    synchronized (this) {
      isLooking = false;
      lookedNanos = System.nanoTime();
    }
  }

  private void look(String port, Callable<State> look) {
    try {
      states.put(port, look.call());
    } catch (Exception failed) {
      LOG.debug("the certificate of the {} cannot be found", port, failed);
    }
  }
}
