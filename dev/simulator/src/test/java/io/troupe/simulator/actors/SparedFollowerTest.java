package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One follower gets its frames in batches, and nobody who waits notices that. */
@Steps.Given(settings = "troupe.sharding.shards = 7")
class SparedFollowerTest extends StoreSteps {
  private static final int LEADER = 0;
  private static final long MILLI = 1_000_000;
  private static final String TAG = "red";

  private final RandomGenerator random = new SplittableRandom(1);
  private final List<String> delivered = new ArrayList<>();
  private int ids;

  @Override
  void prepare() {
    world.awaitSpreadLeaders(LEADER);
    world.pass(Duration.ofSeconds(3));
  }

  @Test
  void a_busy_node_sends_little_more_than_one_envelope_for_each_frame() {
    AtomicInteger envelopes = new AtomicInteger();
    world.lose(parcel -> {
      List<AppendEntries> appends = new ArrayList<>();
      parcel.forEachRaftMessage((group, message) -> {
        if (message instanceof AppendEntries append && !append.frames().isEmpty()) {
          appends.add(append);
        }
      });
      envelopes.addAndGet(Math.min(1, appends.size()));
      return false;
    });

    writeAtLeader(200);

    assertThat(envelopes.get()).isBetween(150, 260);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_follower_with_a_slow_disk_does_not_show_in_the_p99(int follower) {
    long usual = p99(writeAtLeader(300));

    world.node(follower).disk().slowDown(30 * MILLI);

    assertThat(p99(writeAtLeader(300))).isLessThanOrEqualTo(usual + MILLI);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_follower_that_pauses_delays_few_writes_and_those_briefly(int follower) {
    long usual = p99(writeAtLeader(300));
    world.node(follower).pause();
    world.after(400 * MILLI, world.node(follower)::resume);

    List<Long> latencies = writeAtLeader(300);

    assertThat(p99(latencies)).isLessThanOrEqualTo(usual + MILLI);
    assertThat(latencies.getLast()).isLessThan(4 * usual);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_follower_gets_the_last_frame_of_a_load_although_no_further_one_comes(int follower) {
    writeAtLeader(50);
    Shard shard = ledShards().getFirst();
    long index = world.get(shard.group().status()).lastIndex();

    world.pass(Duration.ofMillis(85));

    Shard there = world.shardsAt(follower).get(shard.number());
    assertThat(world.get(there.group().status()).lastIndex()).isGreaterThanOrEqualTo(index);
  }

  @Test
  void a_live_query_at_a_follower_gets_lone_events_at_once_also_from_a_new_leader() {
    int reader = 1;
    world
        .journal(reader)
        .eventsByTag(TAG, Offset.noOffset())
        .runForeach(event -> delivered.add(event.persistenceId()), world.system(reader));
    Shard shard = ledShards().getFirst();
    requireShortLags(shard);

    world.kill(LEADER);
    world.pass(Duration.ofSeconds(3));

    world.shardsAt(2).forEach(this::requireShortLags);
  }

  /** The first event has the other shards reserve offsets. */
  private void requireShortLags(Shard shard) {
    for (int event = 0; event < 3; event++) {
      world.pass(Duration.ofMillis(500));
      String id = write(shard);
      world.pass(Duration.ofMillis(event == 0 ? 200 : 15));
      assertThat(delivered).contains(id);
    }
  }

  private String write(Shard shard) {
    String id;
    do {
      id = "id" + ids++;
    } while (world.shards(2).numberOf(id) != shard.number());
    world.writeEvents(2, id, TAG, world.store(2).run().currentMicros(), 0, 1);
    return id;
  }

  private List<Shard> ledShards() {
    return world.shardsAt(LEADER).stream()
        .filter(shard -> shard.preferredLeader().equals(world.nodes().get(LEADER)))
        .toList();
  }

  /** Writes each 7 ms to a shard that one node leads. Returns the latencies, the shortest first. */
  private List<Long> writeAtLeader(int count) {
    List<Shard> shards = ledShards();
    List<Long> latencies = new ArrayList<>();
    for (int write = 0; write < count; write++) {
      long asked = world.time().nowNanos();
      shards
          .get(random.nextInt(shards.size()))
          .pass(1)
          .thenRun(() -> latencies.add(world.time().nowNanos() - asked));
      world.runAll();
      world.pass(Duration.ofMillis(7));
    }
    world.await("a write has no answer", () -> latencies.size() == count);
    return latencies.stream().sorted().toList();
  }

  private static long p99(List<Long> sorted) {
    return sorted.get(sorted.size() * 99 / 100 - 1);
  }
}
