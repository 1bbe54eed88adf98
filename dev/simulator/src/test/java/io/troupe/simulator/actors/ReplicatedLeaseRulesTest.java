package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.ReplicatedLease;
import io.troupe.simulator.InvariantViolation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule is there for by which a {@link ReplicatedLease} has one holder (I50).
 * {@link PlantedBugsTest} runs these scenarios too, so a broken rule throws an {@link
 * InvariantViolation}.
 */
@Tag("ci")
class ReplicatedLeaseRulesTest extends StoreSteps {
  enum Scenario {
    /** The holder's node is paused before it hears that its acquisition is stored. */
    LATE_ACQUISITION,
    /** It is paused before it hears that a heartbeat is stored. */
    LATE_HEARTBEAT,
    /** It is paused for longer than the timeout, and is asked before any of its timers runs. */
    PAUSED_HOLDER,
    /** The holder's clock is a tenth slow, and the others are a tenth fast. */
    DRIFTING_CLOCKS,
    /** Both owners read that the lease is free, and the write of one is delayed. */
    RACE,
    /** A rival asks whose replica has had no heartbeat for longer than the timeout. */
    LAGGING_RIVAL,
    /** The holder releases the lease, and later releases it again. */
    RELEASE,
    /** The holder acquires the lease again while its release is under way. */
    OVERTAKEN_RELEASE
  }

  private static final String NAME = "billing";
  private static final String ID = "troupe-lease|" + NAME;

  /** Longer than a holder's margin, and shorter than the timeout of an acquisition. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  private static final int TENTH_PPM = 100_000;

  /** It does not lead the lease's shard, so its writes cross the network. */
  private int holder;

  private int leader;
  private int rival;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void a_lease_has_one_holder(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        "",
        () -> {
          world.awaitSpreadLeaders(0);
          leader = world.leaderOfPersistenceId(ID);
          holder = (leader + 1) % 3;
          rival = scenario == Scenario.LAGGING_RIVAL ? (leader + 2) % 3 : leader;
          switch (scenario) {
            case LATE_ACQUISITION -> {
              CompletionStage<Boolean> acquired = lease(holder).acquire();
              loseWritesAfterNext(PAUSE);
              assertThat(world.get(acquired)).isTrue();
              takeOver();
            }
            case LATE_HEARTBEAT -> {
              acquire();
              loseWritesAfterNext(PAUSE);
              takeOver();
            }
            case PAUSED_HOLDER -> {
              acquire();
              world.node(holder).pause();
              takeOver();
            }
            case DRIFTING_CLOCKS -> {
              running()
                  .forEach(node ->
                      world.node(node).clock().drift(node == holder ? -TENTH_PPM : TENTH_PPM));
              acquire();
              loseWritesAfterNext(Duration.ZERO);
              takeOver();
            }
            case RACE -> race();
            case LAGGING_RIVAL -> askBehindLog();
            case RELEASE -> releaseTwice();
            case OVERTAKEN_RELEASE -> overtakeRelease();
          }
        });
  }

  /** The pause begins when the holder's next write is stored, and its answer is on its way. */
  private void loseWritesAfterNext(Duration pause) {
    long before = storedRevision();
    world.runAll();
    world.await("the holder does not write", () -> storedRevision() > before);
    world.lose(Parcel::hasWrite);
    world.node(holder).pause();
    world.pass(pause);
    world.node(holder).resume();
    world.runAll();
  }

  private long storedRevision() {
    return world.shards(leader).of(ID).link().leases().all().stream()
        .mapToLong(it -> it.state().getRevision())
        .sum();
  }

  private void takeOver() {
    for (int tries = 0; !tryRival(); tries++) {
      assertThat(tries).as("tries of the rival").isLessThan(150);
      world.pass(Duration.ofMillis(100));
    }
  }

  private void race() {
    CompletionStage<Boolean> late = lease(holder).acquire();
    delayNextWrite(() -> assertThat(tryRival()).isTrue());
    world.get(late);
    requireOneHolder();
  }

  private void delayNextWrite(Runnable meanwhile) {
    List<Parcel> delayed = new ArrayList<>();
    world.lose(parcel -> parcel.hasWrite() && delayed.add(parcel));
    world.runAll();
    world.await("the holder does not write", () -> !delayed.isEmpty());
    world.lose(_ -> false);
    meanwhile.run();
    delayed.forEach(parcel -> parcel.deliverTo(world.system(leader)));
  }

  private void askBehindLog() {
    acquire();
    world.pass(Duration.ofSeconds(1));
    world.loseTo(rival, Parcel::hasFrames);
    world.pass(Duration.ofSeconds(12));
    assertThat(lease(holder).checkLease()).isTrue();
    tryRival();
  }

  private void releaseTwice() {
    acquire();
    assertThat(world.get(lease(holder).release())).isTrue();
    assertThat(tryRival()).isTrue();
    assertThat(world.get(lease(holder).release())).isTrue();
    world.get(lease(holder).acquire());
    requireOneHolder();
  }

  private void overtakeRelease() {
    acquire();
    CompletionStage<Boolean> released = lease(holder).release();
    delayNextWrite(this::acquire);
    world.get(released);
    tryRival();
  }

  private void acquire() {
    assertThat(world.get(lease(holder).acquire())).isTrue();
  }

  private boolean tryRival() {
    boolean isAcquired = world.get(lease(rival).acquire());
    requireOneHolder();
    return isAcquired;
  }

  private void requireOneHolder() {
    require(
        !(lease(holder).checkLease() && lease(rival).checkLease()),
        "I50",
        "two owners hold a lease");
  }

  private Lease lease(int node) {
    return LeaseProvider.get(world.system(node))
        .getLease(NAME, ReplicatedLease.CONFIG_PATH, "owner-" + node);
  }
}
