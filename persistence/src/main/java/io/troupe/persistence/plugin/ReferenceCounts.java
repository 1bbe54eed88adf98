package io.troupe.persistence.plugin;

import com.typesafe.config.Config;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shares what is open in this JVM, by directory. All plugins on one directory share one value, also
 * those of several actor systems. The last one to release it closes it.
 *
 * <p>Threads: any. Opening and closing happen one at a time.
 *
 * @param <S> settings, compared by {@code equals}
 * @param <V> what is shared
 */
@InternalApi
public final class ReferenceCounts<S, V extends ReferenceCounts.Shared> {
  private static final Logger LOG = LoggerFactory.getLogger(ReferenceCounts.class);
  private static final long REOPEN_NANOS = Duration.ofSeconds(1).toNanos();

  private final Map<Path, Lease<S, V>> open = new HashMap<>();

  /** Something that is shared. */
  public interface Shared {
    /** Closes it. This is called once. */
    void close();

    /** Returns whether it has failed in a way that only opening it again can fix. */
    default boolean hasFailed() {
      return false;
    }
  }

  /** Opens what is shared. */
  @FunctionalInterface
  public interface Opener<S, V> {
    V open(S settings) throws IOException;
  }

  /**
   * Prepares the directory of a plugin, and returns an opener that also warns of wrong permissions.
   *
   * @param config of the actor system
   */
  public static <S, V> Opener<S, V> withFileAccess(
      Config config, Path directory, Opener<S, V> opener) {
    FileAccess access = FileAccess.read(config);
    access.prepare(directory);
    return settings -> {
      V opened = opener.open(settings);
      access.problem(directory).ifPresent(LOG::warn);
      return opened;
    };
  }

  /** A use of the shared value. */
  public static final class Lease<S, V extends Shared> {
    private final ReferenceCounts<S, V> owner;
    private final Path key;
    private final Path directory;
    private final S settings;
    private final Opener<S, V> opener;

    /** Null until it could be opened for the first time. */
    private volatile @Nullable V value;

    /** Keeps later openings to the directory of the first. */
    private @Nullable DirectoryAnchor anchor;

    private @Nullable JournalException refusal;
    private long refusedNanos;
    private int users;

    private Lease(
        ReferenceCounts<S, V> owner, Path key, Path directory, S settings, Opener<S, V> opener) {
      this.owner = owner;
      this.key = key;
      this.directory = directory;
      this.settings = settings;
      this.opener = opener;
    }

    /**
     * Returns the shared value, which can be used until {@link #release}. If it has failed, or
     * could not be opened yet, it is opened again first, at most once per second.
     *
     * @throws JournalException if it cannot be opened
     */
    public V value() {
      V present = value;
      return present != null && !present.hasFailed() ? present : owner.reopened(this);
    }

    /** Returns the shared value as it is, which may have failed or be closed. Never waits. */
    public Optional<V> present() {
      return Optional.ofNullable(value);
    }

    private V reopen() {
      V present = value;
      if (present != null && !present.hasFailed()) {
        return present; // somebody else was faster
      }
      if (refusal != null && System.nanoTime() - refusedNanos < REOPEN_NANOS) {
        throw refusal;
      }
      if (refusal == null && present != null) {
        closeFailed(present);
      }
      try {
        V opened = open(opener);
        value = opened;
        refusal = null;
        LOG.info("{} failed, and was opened again", key);
        return opened;
      } catch (JournalException refused) {
        refuse(refused);
        throw refused;
      } catch (IOException | RuntimeException failed) {
        String what = key + " cannot be opened yet: " + failed;
        JournalException unavailable = new JournalException.Unavailable(what, failed);
        refuse(unavailable);
        throw unavailable;
      }
    }

    private V open(Opener<S, V> by) throws IOException {
      V opened = by.open(settings);
      if (anchor == null) {
        try {
          anchor = DirectoryAnchor.of(directory);
        } catch (IOException failed) {
          closeFailed(opened);
          throw failed;
        }
      }
      return opened;
    }

    /** A disk that fails may fail this, too; the files are closed then, and that is enough. */
    private void closeFailed(V failed) {
      try {
        failed.close();
      } catch (RuntimeException alsoFailed) {
        LOG.warn("{} failed, and could not be closed cleanly: {}", key, alsoFailed.toString());
      }
    }

    private void refuse(JournalException why) {
      refusal = why;
      refusedNanos = System.nanoTime();
      LOG.warn("{}", why.getMessage());
    }

    private void close() {
      if (anchor != null) {
        anchor.close();
      }
      V present = value;
      if (refusal == null && present != null) {
        present.close();
      }
    }

    /** Ends the use. Call it once for each {@link ReferenceCounts#acquire}. */
    public void release() {
      owner.release(this);
    }
  }

  /**
   * Opens what is in the directory, or joins it if it is open.
   *
   * @throws IllegalArgumentException if it is open with other settings
   */
  public synchronized Lease<S, V> acquire(Path directory, S settings, Opener<S, V> opener)
      throws IOException {
    Lease<S, V> lease = join(directory, settings, opener);
    if (lease.value == null) {
      try {
        lease.value = lease.open(opener);
        lease.refusal = null;
      } finally {
        if (lease.value == null) {
          release(lease);
        }
      }
    }
    return lease;
  }

  /**
   * Does the same, and waits with what cannot be opened now: a disk that is full or away for a
   * moment must not keep out for good whoever asks once. {@link Lease#value} then says why, and
   * tries again.
   *
   * @throws IllegalArgumentException if it is open with other settings
   */
  public synchronized Lease<S, V> acquirePatiently(
      Path directory, S settings, Opener<S, V> opener) {
    Lease<S, V> lease = join(directory, settings, opener);
    if (lease.value == null) {
      try {
        lease.value = lease.open(opener);
        lease.refusal = null;
      } catch (IOException | RuntimeException failed) {
        lease.refuse(
            failed instanceof JournalException known
                ? known
                : new JournalException.Unavailable(
                    lease.key + " cannot be opened yet: " + failed, failed));
      }
    }
    return lease;
  }

  private Lease<S, V> join(Path directory, S settings, Opener<S, V> opener) {
    Path key = keyOf(directory);
    Lease<S, V> lease = open.get(key);
    if (lease == null) {
      lease = new Lease<>(this, key, directory, settings, opener);
      open.put(key, lease);
    } else if (!lease.settings.equals(settings)) {
      throw new IllegalArgumentException(
          String.format(
              "directory %s is already open in this process with other settings (%s "
                  + "instead of %s); use the same settings, or another dir",
              key, lease.settings, settings));
    }
    lease.users++;
    return lease;
  }

  private synchronized void release(Lease<S, V> lease) {
    lease.users--;
    if (lease.users == 0) {
      open.remove(lease.key);
      lease.close();
    }
  }

  private synchronized V reopened(Lease<S, V> lease) {
    return lease.reopen();
  }

  private static Path keyOf(Path directory) {
    try {
      Directories.create(directory);
      return directory.toRealPath();
    } catch (IOException e) {
      // Opening it will say what is wrong.
      return directory.toAbsolutePath().normalize();
    }
  }
}
