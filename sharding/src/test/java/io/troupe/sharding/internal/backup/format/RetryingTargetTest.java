package io.troupe.sharding.internal.backup.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.spi.BackupTarget;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A target's outages, in virtual time. */
class RetryingTargetTest {
  private static final byte[] CONTENT = {1, 2, 3, 4, 5, 6};

  private Duration now = Duration.ZERO;
  private Duration awayUntil = Duration.ZERO;
  private IOException failure = new BackupTarget.UnavailableException("it answered 500");
  private boolean isStopped;

  private final BackupTarget target =
      new RetryingTarget(
          new Server(),
          new RetryingTarget.Clock() {
            @Override
            public long nowNanos() {
              return now.toNanos();
            }

            @Override
            public boolean pause(Duration length) {
              now = now.plus(length);
              return !isStopped;
            }
          });

  @Test
  void each_kind_of_request_outlasts_nine_minutes_of_errors() throws IOException {
    assertThat(target.list("")).isEmpty();

    goAway(9);
    assertThat(target.create("a", CONTENT)).isTrue();
    goAway(9);
    assertThat(target.list("")).hasSize(1);
    goAway(9);
    try (InputStream in = target.read("a").orElseThrow()) {
      assertThat(in.readNBytes(2)).containsExactly(1, 2);
      goAway(9);
      assertThat(in.readAllBytes()).containsExactly(3, 4, 5, 6);
    }
    goAway(9);
    target.delete("a");

    assertThat(target.read("a")).isEmpty();
    assertThat(now.toMinutes()).isEqualTo(45);
  }

  @Test
  void a_longer_outage_is_waited_for_only_once() throws IOException {
    target.list("");
    goAway(60);

    assertThatThrownBy(() -> target.create("a", CONTENT))
        .hasMessage("it answered 500. This has lasted for 10 minutes");
    assertThatThrownBy(() -> target.delete("a")).hasMessage("it answered 500");
    assertThat(now).isEqualTo(RetryingTarget.MAX_OUTAGE);
  }

  @Test
  void a_target_that_has_never_answered_and_a_refusal_fail_at_once() throws IOException {
    goAway(1);
    assertThatThrownBy(() -> target.list("")).isSameAs(failure);
    goAway(0);
    target.list("");
    goAway(1);
    failure = new IOException("it answered 403");

    assertThatThrownBy(() -> target.list("")).isSameAs(failure);
    assertThat(now).isZero();
  }

  @Test
  void the_wait_ends_with_its_node() throws IOException {
    target.list("");
    goAway(5);
    isStopped = true;

    assertThatThrownBy(() -> target.list("")).isSameAs(failure);
    assertThat(now.toSeconds()).isOne();
  }

  private void goAway(int minutes) {
    awayUntil = now.plusMinutes(minutes);
  }

  /** A stream that has failed has lost a byte. */
  private final class Server implements BackupTarget {
    private final BackupTarget objects = new MemoryTarget();

    private BackupTarget ifThere() throws IOException {
      if (now.compareTo(awayUntil) < 0) {
        throw failure;
      }
      return objects;
    }

    @Override
    public boolean create(String name, byte[] content, int length) throws IOException {
      return ifThere().create(name, content, length);
    }

    @Override
    public Optional<InputStream> read(String name) throws IOException {
      return ifThere()
          .read(name)
          .map(stored ->
              new FilterInputStream(stored) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                  int count = super.read(into, offset, Math.min(1, length));
                  ifThere();
                  return count;
                }
              });
    }

    @Override
    public List<Entry> list(String prefix) throws IOException {
      return ifThere().list(prefix);
    }

    @Override
    public void delete(String name) throws IOException {
      ifThere().delete(name);
    }
  }
}
