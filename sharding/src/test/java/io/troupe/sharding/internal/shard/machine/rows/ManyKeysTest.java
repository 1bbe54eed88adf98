package io.troupe.sharding.internal.shard.machine.rows;

import static io.troupe.sharding.internal.shard.machine.RowCommands.TIME;
import static io.troupe.sharding.internal.shard.machine.RowCommands.given;
import static io.troupe.sharding.internal.shard.machine.RowCommands.keyed;
import static io.troupe.sharding.internal.shard.machine.RowCommands.stateOf;
import static io.troupe.sharding.internal.shard.machine.RowCommands.writeRows;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.rows.ExpireReceipts;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.OneShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new key seldom costs a read from the database. The shard has as much memory for each key as a
 * node with the default settings, 512 MB of heap and 30 million keys, and as many keys a second.
 */
@Tag("ci")
class ManyKeysTest {
  private static final int KEYS_IN_DAY = 15_000;
  private static final int SCALE = 30_000_000 / KEYS_IN_DAY;
  private static final int KEYS_IN_SECOND = 10;
  private static final int KEYS_IN_STEP = 500;

  private final OneShard shard;
  private int oldest;
  private int next;

  ManyKeysTest(@TempDir Path directory) throws IOException {
    shard = new OneShard(directory, 7, (16 << 20) / SCALE);
    while (next < KEYS_IN_DAY) {
      storeNewKeys();
    }
  }

  @AfterEach
  void close() {
    shard.close();
  }

  private static String entityOf(int key) {
    return "Account|" + key % 7;
  }

  private static long expiryOf(int key) {
    return TIME + key * 1_000L / KEYS_IN_SECOND;
  }

  private static Command write(int key) {
    return writeRows(entityOf(key), keyed(given("key " + key), expiryOf(key)));
  }

  private boolean isUsed(int key) {
    return stateOf(shard, entityOf(key), given("key " + key)).getIsUsed();
  }

  private IntStream newKeys() {
    return IntStream.range(next, next + KEYS_IN_STEP);
  }

  /** Does what a follower does. */
  private void storeNewKeys() {
    assertThat(shard.applyAll(newKeys().mapToObj(ManyKeysTest::write).toList()))
        .allMatch(Reply::hasDone);
    next += KEYS_IN_STEP;
  }

  /** Does what a leader does. */
  private void askWithNewKeys() {
    assertThat(newKeys().filter(this::isUsed)).isEmpty();
    storeNewKeys();
  }

  private void expireOldKeys() {
    oldest += KEYS_IN_STEP;
    ReadExpiring.Builder query =
        ReadExpiring.newBuilder().setNow(expiryOf(oldest)).setUpToOffset(Long.MAX_VALUE);
    ExpiringReceipts found =
        shard.machine().query(Query.newBuilder().setExpiring(query).build()).getExpiring();
    ExpireReceipts.Builder expire =
        ExpireReceipts.newBuilder()
            .addAllBatches(found.getBatchesList())
            .setUpToOffset(Long.MAX_VALUE);
    shard.apply(Command.newBuilder().setExpireReceipts(expire).build());
    assertThat(shard.link().receipts().count()).isEqualTo(next - oldest);
  }

  private long readsOf(Runnable work) {
    long before = shard.reads();
    work.run();
    return shard.reads() - before;
  }

  private void assertStoredKeysAreUsed(int stride) {
    assertThat(IntStream.iterate(oldest, key -> key < next, key -> key + stride))
        .allMatch(this::isUsed);
  }

  @Test
  void a_follower_that_takes_the_lead_seldom_reads_while_as_many_keys_expire_as_arrive() {
    long reads = 0;
    while (oldest < KEYS_IN_DAY) {
      reads +=
          readsOf(this::askWithNewKeys) + readsOf(this::expireOldKeys) + readsOf(shard::freeSpace);
      assertStoredKeysAreUsed(499);
    }

    assertThat(reads).isLessThan(KEYS_IN_DAY / 50);
    assertStoredKeysAreUsed(1);
  }

  @Test
  void a_restarted_replica_reads_its_keys_without_being_asked_and_misses_none() throws IOException {
    shard.restart();
    shard.machine().durableIndex(); // writes what waits in memory
    shard.restartMachine();
    assertStoredKeysAreUsed(1_999);
    expireOldKeys();

    assertThat(readsOf(shard::freeSpace)).isLessThan(20);

    assertThat(readsOf(this::askWithNewKeys)).isLessThan(KEYS_IN_STEP / 25);
    assertStoredKeysAreUsed(1);
  }
}
