package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.cut.Cut;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.CutStep;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.backup.FrozenCuts;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Brings about what each rule of a cut is there for, which random faults hardly ever do. {@link
 * PlantedBugsTest} runs these scenarios too, so a broken rule throws an {@link InvariantViolation}.
 */
@Tag("ci")
class CutRulesTest extends StoreSteps {
  enum Scenario {
    /** A writer breaks the hold of one shard before the other shard is held. */
    BROKEN_HOLD,
    /** Other cuts end that hold, and the shard is held again when the release arrives. */
    REPLACED_HOLD,
    /** Nobody releases a hold. All nodes restart, and the hold's request arrives again. */
    ABANDONED_HOLD,
    /** A cut is not read for longer than replicas keep one by themselves. */
    SLOW_READER
  }

  private static final long OTHER_CUT = 77;
  private static final Duration LONG_WAIT = Duration.ofSeconds(10);

  private boolean delaysWrites;
  private long changes;

  @ParameterizedTest
  @EnumSource
  @OwnWorld
  void a_cut_keeps_its_rules(Scenario scenario) {
    play(scenario);
  }

  void play(Scenario scenario) {
    run(
        3,
        "",
        () -> {
          world.awaitSpreadLeaders(0);
          switch (scenario) {
            case BROKEN_HOLD -> backUpWithLateHold(() -> world.get(change(0)));
            case REPLACED_HOLD -> backUpWithLateHold(this::writeBetweenOtherCuts);
            case ABANDONED_HOLD -> abandonHold();
            case SLOW_READER -> readLate();
          }
        });
  }

  /**
   * The leader of shard 0 takes a backup, and its hold for shard 1 is delayed. Meanwhile shard 0
   * takes a write, and then shard 1 does.
   */
  private void backUpWithLateHold(Runnable writeToFirstShard) {
    int taker = leaderOf(0);
    assertThat(leaderOf(1)).isNotEqualTo(taker);
    URI target = world.path("backups").toUri();
    List<Parcel> delayed = new ArrayList<>();
    world.lose(parcel -> delaysWrites && parcel.hasWrite() && delayed.add(parcel));
    boolean[] hasBegun = {false};
    CompletionStage<AdminResult<Backup>> backup =
        world
            .admin(taker)
            .backup(
                target,
                true,
                progress -> {
                  if (progress.total() == 0 && !hasBegun[0]) {
                    hasBegun[0] = true;
                    delaysWrites = true;
                  }
                });
    world.await("shard 0 is not held", () -> atLeader(0).link().cuts().count() > 0);
    writeToFirstShard.run();
    world.get(change(1));
    assertThat(atLeader(1).link().cuts().count())
        .as("the holds that have reached shard 1")
        .isZero();
    delaysWrites = false;
    delayed.forEach(parcel -> parcel.deliverTo(world.system(leaderOf(1))));

    BackupContent content = BackupFiles.contentOf(target, Optional.empty(), requireDone(backup));
    require(
        content.revision(idIn(0)) >= content.revision(idIn(1)),
        "I35",
        "a backup has a write, and lacks one that was acknowledged before");
    require(
        !requireDone(world.admin(taker).backup(target, false, _ -> {})).isFull(),
        "I36",
        "a backup right after another one is no increment");
  }

  private void writeBetweenOtherCuts() {
    world.get(atLeader(0).write(step(CutStep.Kind.HOLD, OTHER_CUT, LONG_WAIT)));
    world.get(atLeader(0).write(step(CutStep.Kind.RELEASE, OTHER_CUT, Duration.ZERO)));
    world.get(change(0));
    world.get(atLeader(0).write(step(CutStep.Kind.HOLD, OTHER_CUT + 1, LONG_WAIT)));
  }

  private void abandonHold() {
    Duration wait = Duration.ofMillis(500);
    Request.Builder request =
        Request.newBuilder()
            .setRun(1)
            .setNumber(1)
            .setOldest(1)
            .setCommand(step(CutStep.Kind.HOLD, OTHER_CUT, wait));
    Command hold = Command.newBuilder().setRequest(request).build();
    assertThat(world.get(atLeader(0).group().write(hold))).isInstanceOf(Outcome.Committed.class);
    dropLogsOfFirstShard();
    world.restartAll(Loss.NOTHING);
    world.pass(Duration.ofSeconds(10));

    CompletableFuture<Reply> write = change(0).toCompletableFuture();
    world.pass(wait.dividedBy(2));
    require(!write.isDone(), "I35", "a held shard takes a write");
    world.pass(wait.multipliedBy(2));
    require(write.isDone(), "L2", "a writer does not break a hold that nobody releases");

    assertThat(world.get(atLeader(0).group().write(hold))).isInstanceOf(Outcome.Committed.class);
    Reply release =
        world.get(atLeader(0).write(step(CutStep.Kind.RELEASE, OTHER_CUT, Duration.ZERO)));
    require(release.hasRefused(), "I35", "a hold counts although its shard has taken a write");
  }

  private void readLate() {
    Cut cut = world.get(BackupModule.backupsOf(world.system(0)).cutsOf(world.shardsAt(0)).take());
    world.pass(FrozenCuts.MAX_IDLE.plusSeconds(15));
    require(
        world.get(cut.records(0).next().handle((_, failure) -> failure == null)),
        "L2",
        "the replicas have dropped a cut that is in use");
  }

  /** Then only the shard's state has the hold. */
  private void dropLogsOfFirstShard() {
    long index = world.get(atLeader(0).group().status()).commitIndex();
    for (int node : running()) {
      for (int tries = 0;
          !world.get(world.shardsAt(node).getFirst().group().dropLogUpTo(index));
          tries++) {
        assertThat(tries).as("tries to drop a log").isLessThan(60);
        world.pass(Duration.ofMillis(500));
      }
    }
  }

  private static Command step(CutStep.Kind kind, long cut, Duration wait) {
    return Command.newBuilder()
        .setCutStep(
            CutStep.newBuilder().setKind(kind).setCut(cut).setWaitMillis((int) wait.toMillis()))
        .build();
  }

  /** The write begins at the shard's leader, so no parcel carries it. */
  private CompletionStage<Reply> change(int shard) {
    ChangeState.Builder change =
        ChangeState.newBuilder()
            .setPersistenceId(idIn(shard))
            .setChange(++changes)
            .setState(Serialized.getDefaultInstance());
    return atLeader(shard).write(Command.newBuilder().setChangeState(change).build());
  }

  private int leaderOf(int shard) {
    return world.nodes().indexOf(world.shardsAt(0).get(shard).leader().orElseThrow());
  }

  private Shard atLeader(int shard) {
    return world.shardsAt(leaderOf(shard)).get(shard);
  }

  private String idIn(int shard) {
    return IntStream.range(0, 100)
        .mapToObj(number -> "id" + number)
        .filter(id -> world.shards(0).numberOf(id) == shard)
        .findFirst()
        .orElseThrow();
  }
}
