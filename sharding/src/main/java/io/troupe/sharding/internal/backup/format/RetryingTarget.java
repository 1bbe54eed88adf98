package io.troupe.sharding.internal.backup.format;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the requests that fail while another target is unavailable. A target that has not
 * answered yet may be mistyped, and its failure is reported at once. Thread-safe.
 */
public final class RetryingTarget implements BackupTarget {

  private static final Logger LOG = LoggerFactory.getLogger(RetryingTarget.class);

  static final Duration MAX_OUTAGE = Duration.ofMinutes(10);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The time of the caller. */
  interface Clock {
    long nowNanos();

    /** Returns false if the work is to end. */
    boolean pause(Duration length) throws InterruptedException;
  }

  private interface Request<T> {
    T send() throws IOException;
  }

  private final BackupTarget target;
  private final Clock clock;
  private final AtomicBoolean isAway = new AtomicBoolean();
  private volatile boolean hasAnswered;

  RetryingTarget(BackupTarget target, Clock clock) {
    this.target = target;
    this.clock = clock;
  }

  /** Returns a target that waits on the caller's thread, until the node has stopped. */
  public static BackupTarget around(BackupTarget target, Steps steps) {
    return new RetryingTarget(
        target,
        new Clock() {
          @Override
          public long nowNanos() {
            return steps.nowNanos();
          }

          @Override
          public boolean pause(Duration length) throws InterruptedException {
            Thread.sleep(length.toMillis());
            return !steps.isStopped().getAsBoolean();
          }
        });
  }

  @Override
  public boolean create(String name, byte[] content, int length) throws IOException {
    return repeat(() -> target.create(name, content, length));
  }

  @Override
  public Optional<InputStream> read(String name) throws IOException {
    return repeat(() -> target.read(name)).map(opened -> new Reopening(name, opened));
  }

  @Override
  public List<Entry> list(String prefix) throws IOException {
    return repeat(() -> target.list(prefix));
  }

  @Override
  public void delete(String name) throws IOException {
    repeat(() -> {
      target.delete(name);
      return true;
    });
  }

  private <T> T repeat(Request<T> request) throws IOException {
    long endNanos = clock.nowNanos() + MAX_OUTAGE.toNanos();
    while (true) {
      try {
        T answer = request.send();
        hasAnswered = true;
        if (isAway.getAndSet(false)) {
          LOG.info("The work on {} goes on", target);
        }
        return answer;
      } catch (UnavailableException failure) {
        awaitNextTry(failure, endNanos);
      }
    }
  }

  private void awaitNextTry(UnavailableException failure, long endNanos) throws IOException {
    if (!hasAnswered) {
      throw failure;
    } else if (clock.nowNanos() - endNanos >= 0) {
      hasAnswered = false; // so that the other requests, and those that clean up, end too
      throw new IOException(
          "%s. This has lasted for %d minutes"
              .formatted(failure.getMessage(), MAX_OUTAGE.toMinutes()),
          failure);
    } else if (!isAway.getAndSet(true)) {
      LOG.warn(
          "A request is tried again for up to {} minutes: {}",
          MAX_OUTAGE.toMinutes(),
          failure.getMessage());
    }
    try {
      if (!clock.pause(PAUSE)) {
        throw failure;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while " + target + " was unavailable");
    }
  }

  @Override
  public void close() throws IOException {
    target.close();
  }

  @Override
  public String toString() {
    return target.toString();
  }

  /** Opens its object again after a failure, and skips what has been read. Objects never change. */
  private final class Reopening extends InputStream {
    private final String name;
    private InputStream in;
    private long position;
    private boolean isBroken;

    private Reopening(String name, InputStream in) {
      this.name = name;
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = readNBytes(1);
      return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      int count = repeat(() -> tryRead(into, offset, length));
      position += Math.max(0, count);
      return count;
    }

    private int tryRead(byte[] into, int offset, int length) throws IOException {
      if (isBroken) {
        in.close();
        in = target.read(name).orElseThrow(() -> new UnreadableBackupException(name, "is missing"));
        in.skipNBytes(position);
      }
      isBroken = true;
      int count = in.read(into, offset, length);
      isBroken = false;
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
