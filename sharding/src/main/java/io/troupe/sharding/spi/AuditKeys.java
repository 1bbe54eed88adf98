package io.troupe.sharding.spi;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Surroundings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The Pekko extension that holds the keys of a node's audit trail. The store has one key for all
 * nodes. A node that does not know such a key, as below compatibility level 8, draws its own, and
 * keeps that in its data directory. Thread-safe.
 */
public final class AuditKeys implements Extension {
  private static final ExtensionId<AuditKeys> ID =
      new ExtensionId<>() {
        @Override
        public AuditKeys createExtension(ActorSystem<?> system) {
          return new AuditKeys(system);
        }
      };

  private static final String FILE = "audit-key";
  private static final String HMAC = "HmacSHA256";
  private static final int DIGEST_BYTES = 8;

  /** A key, which never shows its secret. */
  static final class Key {
    private final String owner;
    private final SecretKeySpec secret;

    private Key(String owner, byte[] secret) {
      this.owner = owner;
      this.secret = new SecretKeySpec(secret, HMAC);
    }

    /** Returns {@code store} or {@code node}. */
    String owner() {
      return owner;
    }

    /** Returns the digest of a hash, both as hexadecimal digits. */
    String digest(String hash) {
      try {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(secret);
        return HexFormat.of().formatHex(mac.doFinal(hash.getBytes(US_ASCII)), 0, DIGEST_BYTES);
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("every JDK has " + HMAC, e);
      }
    }
  }

  private final ActorSystem<?> system;
  private volatile @Nullable Key ofStore;

  /** Guarded by this. */
  private @Nullable Key ofNode;

  private AuditKeys(ActorSystem<?> system) {
    this.system = system;
  }

  public static AuditKeys get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Returns a new key for a store, with 244 random bits. */
  public static byte[] draw(Surroundings surroundings) {
    return (surroundings.newKey() + "-" + surroundings.newKey()).getBytes(US_ASCII);
  }

  /** Takes the key of the store, which is empty while the store has none. */
  public void setStoreKey(byte[] key) {
    ofStore = key.length == 0 ? null : new Key("store", key);
  }

  /** Returns the key of new lines. The first use of the node's own key writes a file. */
  Key current() {
    Key known = ofStore;
    return known != null ? known : ownKey(file());
  }

  /** Returns the {@link #current} key, and then the node's own if that was in use. Reads a file. */
  List<Key> all() {
    Key current = current();
    return Stream.concat(Stream.of(current), usedOwnKey(file()).stream()).distinct().toList();
  }

  private synchronized Optional<Key> usedOwnKey(Optional<Path> file) {
    if (ofNode == null) {
      ofNode = file.flatMap(SecretFile::read).map(AuditKeys::nodeKey).orElse(null);
    }
    return Optional.ofNullable(ofNode);
  }

  /** A key that cannot be stored still hides the ids. */
  private synchronized Key ownKey(Optional<Path> file) {
    if (ofNode == null && file.isPresent()) {
      try {
        ofNode = nodeKey(SecretFile.readOrDraw(file.get()));
      } catch (IOException failed) {
        LoggerFactory.getLogger(AuditKeys.class)
            .warn("{} cannot be used, so this key ends with the node", file.get(), failed);
        ofNode = nodeKey(SecretFile.draw());
      }
    }
    return ofNode != null ? ofNode : nodeKey(SecretFile.draw());
  }

  /** Without a running node there are no entities to be found. */
  private Optional<Path> file() {
    ReplicaHost host = ReplicaHost.get(system);
    return host.self().map(_ -> host.directory(FILE));
  }

  private static Key nodeKey(String secret) {
    return new Key("node", secret.getBytes(US_ASCII));
  }
}
