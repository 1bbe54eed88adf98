package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.ReplicatedLease;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule of a restore is there for, with a backup of three shards that goes
 * into two. {@link PlantedBugsTest} runs these scenarios too, so a broken rule throws an {@link
 * InvariantViolation}.
 */
@Tag("full")
class RestoreRulesTest extends StoreSteps {
  enum Scenario {
    /** A client writes and reads while the shards are closed. */
    EARLY_CLIENT,
    /** A shard has taken a write before the restore begins. */
    USED_STORE,
    /** One replica lacks room, and misses records. */
    MISSED_RECORDS,
    /** Two replicas of three lack room. */
    LOST_MAJORITY,
    /** All nodes lose power as soon as the restore is done. */
    POWER_LOSS,
    /** After the backup, the old cluster gives out a token while its clocks are an hour ahead. */
    LATER_TOKEN,
    /** Before the backup, it gives out a token while its clocks are ten days ahead. */
    EARLIER_TOKEN
  }

  private static final int IDS = 12;
  private static final int EVENTS = 2;
  private static final String LEASE = "lease";
  private static final Surroundings.Volume AMPLE = new Surroundings.Volume(1L << 40, 1L << 40);
  private static final Surroundings.Volume SHORT = new Surroundings.Volume(450 << 20, 1L << 40);

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void a_restore_keeps_its_rules(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        StoreWorld.WITH_VOLUMES + "\ntroupe.sharding.shards = 3",
        () -> {
          long oldToken = backUpOldCluster(scenario);
          startEmptyCluster();
          switch (scenario) {
            case EARLY_CLIENT -> restoreBesideClient();
            case USED_STORE -> {
              refuseUsedStore();
              return;
            }
            case MISSED_RECORDS -> {
              restore(() -> setVolumes(SHORT, 2));
              setVolumes(AMPLE, 2);
            }
            case LOST_MAJORITY -> restoreWithoutMajority();
            case POWER_LOSS -> {
              // The replicas drop the beginnings of their logs before they get records, and so need
              // no sync for that later.
              restore(this::dropBeginningsOfLogs);
              world.restartAll(Loss.EVERYTHING);
            }
            case LATER_TOKEN, EARLIER_TOKEN -> restore(() -> {});
          }
          requireAllInEachReplica();
          long token = nextToken(Duration.ZERO);
          require(token > oldToken, "I51", "the token " + token + " follows " + oldToken);
        });
  }

  /** Returns the greatest token that the old cluster has given out. */
  private long backUpOldCluster(Scenario scenario) {
    IntStream.range(0, IDS).forEach(id -> world.writeEvents(0, "id" + id, "tag", 0, 0, EVENTS));
    nextToken(scenario == Scenario.EARLIER_TOKEN ? Duration.ofDays(10) : Duration.ZERO);
    requireDone(world.admin(0).backup(target(), true, _ -> {}));
    return nextToken(scenario == Scenario.LATER_TOKEN ? Duration.ofHours(1) : Duration.ZERO);
  }

  private long nextToken(Duration clocksAhead) {
    running().forEach(node -> world.setTimeOfDayError(node, clocksAhead));
    Lease lease =
        LeaseProvider.get(world.system(0)).getLease(LEASE, ReplicatedLease.CONFIG_PATH, "owner");
    assertThat(world.get(lease.acquire())).isTrue();
    long token = ReplicatedLease.fencingToken(world.system(0), LEASE, "owner").orElseThrow();
    assertThat(world.get(lease.release())).isTrue();
    running().forEach(node -> world.setTimeOfDayError(node, Duration.ZERO));
    return token;
  }

  private URI target() {
    return world.path("backups").toUri();
  }

  private void startEmptyCluster() {
    running().forEach(world::kill);
    world.pass(Duration.ofSeconds(10));
    world.forgetTerms();
    for (ActorNode<?> node : world.all()) {
      node.wipe();
      node.configure(
          ConfigFactory.parseString("troupe.sharding { bootstrap = command, shards = 2 }"));
    }
    world.all().forEach(ActorNode::restart);
  }

  /**
   * @param whenClosed runs when all shards are closed, before any replica has a record
   */
  private void restore(Runnable whenClosed) {
    boolean[] hasRun = {false};
    boolean isDone =
        SteppedRestore.run(
            world,
            NodeProcess.of(world.all().getFirst()),
            target(),
            Integer.MAX_VALUE,
            (_, _) -> {
              if (!hasRun[0]) {
                hasRun[0] = true;
                whenClosed.run();
              }
            });
    assertThat(isDone).isTrue();
  }

  private void restoreBesideClient() {
    restore(() -> {
      List<String> served = new ArrayList<>();
      writeState().thenRun(() -> served.add("a write"));
      world.shards(0).of("id0").read(eventsOf("id0")).thenRun(() -> served.add("a read"));
      world.pass(Duration.ofSeconds(1));
      require(served.isEmpty(), "I36", "a shard that is being restored serves " + served);
    });
  }

  private void refuseUsedStore() {
    SteppedRestore.beginStore(world, NodeProcess.of(world.all().getFirst()));
    world.await("no shards are known", () -> world.store(0).shards().placedNow().isPresent());
    assertThat(world.get(writeState()).hasDone()).isTrue();
    try {
      restore(() -> {});
      throw new InvariantViolation("I36", "a store that is in use is restored");
    } catch (Refusal refusal) {
      assertThat(refusal).hasMessageContaining("is not empty");
    }
  }

  private void restoreWithoutMajority() {
    try {
      restore(() -> setVolumes(SHORT, 1, 2));
      throw new InvariantViolation(
          "I36", "a restore is done although only one replica of three has its records");
    } catch (UncheckedIOException failure) {
      assertThat(failure).hasMessageContaining("too few replicas");
    }
    setVolumes(AMPLE, 1, 2);
    world.pass(Duration.ofSeconds(10));
    restore(() -> {});
  }

  private void dropBeginningsOfLogs() {
    running().forEach(node -> world.shardsAt(node).forEach(shard -> shard.group().dropLogUpTo(1)));
    world.pass(Duration.ofSeconds(15));
  }

  private void setVolumes(Surroundings.Volume volume, int... nodes) {
    IntStream.of(nodes).forEach(node -> world.setVolume(node, volume));
    world.pass(Duration.ofSeconds(5));
  }

  private CompletionStage<Reply> writeState() {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId("early")
            .setChange(1)
            .setState(Serialized.getDefaultInstance());
    return world.shards(0).of("early").write(Command.newBuilder().setChangeState(change).build());
  }

  /** A replica that has missed records needs some seconds for its copy. */
  private void requireAllInEachReplica() {
    for (int second = 0; !running().stream().allMatch(this::hasAllEvents); second++) {
      require(second < 30, "I36", "a replica does not serve the events of the backup");
      world.pass(Duration.ofSeconds(1));
    }
  }

  private boolean hasAllEvents(int node) {
    return world.store(node).shards().placedNow().isPresent()
        && IntStream.range(0, IDS)
            .allMatch(id -> {
              Shard shard = world.shards(node).of("id" + id);
              return shard.isHere()
                  && world.get(shard.group().readLocal(eventsOf("id" + id)))
                      instanceof Outcome.Committed<Reply> read
                  && read.reply().getPage().getItemsCount() == EVENTS;
            });
  }

  private static Query eventsOf(String id) {
    return Query.newBuilder()
        .setEvents(ReadEvents.newBuilder().setPersistenceId(id).setFrom(1).setTo(10))
        .build();
  }
}
