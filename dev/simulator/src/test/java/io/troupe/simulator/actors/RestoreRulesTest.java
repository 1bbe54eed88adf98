package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Surroundings;
import io.troupe.sharding.ReplicatedLease;
import io.troupe.sharding.internal.backup.BackupModule;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.backup.restore.Destination;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.restore.Batch;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import troupe.shaded.protobuf.ByteString;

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
    EARLIER_TOKEN,
    /** It gives out such a token after the backup, and then takes a later backup. */
    LATER_BACKUP,
    /** A first call loads a part of a batch, and is given up. All nodes restart. */
    RESUMED,
    /** A first call loads a shard with a record that differs from the backup's. */
    OTHER_RECORD,
    /** A first call is given up. The restore of another backup comes before the second. */
    OTHER_BACKUP,
    /** The replicas have all records long before their states are durable by themselves. */
    SHORT_LOG
  }

  private static final int IDS = 12;
  private static final int EVENTS = 2;
  private static final String LEASE = "lease";
  private static final Surroundings.Volume AMPLE = new Surroundings.Volume(1L << 40, 1L << 40);
  private static final Surroundings.Volume SHORT = new Surroundings.Volume(450 << 20, 1L << 40);

  private BackupChoice chosen;
  private BackupChoice later;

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
            case LATER_TOKEN, EARLIER_TOKEN, LATER_BACKUP -> restore(() -> {});
            case RESUMED -> resume();
            case OTHER_RECORD -> {
              refuseOtherRecord();
              return;
            }
            case OTHER_BACKUP -> refuseOtherBackup();
            case SHORT_LOG -> confirmAtOnce();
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
    chosen = backUp();
    long token =
        nextToken(
            switch (scenario) {
              case LATER_TOKEN -> Duration.ofHours(1);
              case LATER_BACKUP -> Duration.ofDays(10);
              default -> Duration.ZERO;
            });
    if (scenario == Scenario.LATER_BACKUP || scenario == Scenario.OTHER_BACKUP) {
      later = backUp();
    }
    return token;
  }

  private BackupChoice backUp() {
    return BackupChoice.withId(requireDone(world.admin(0).backup(target(), true, _ -> {})).id());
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
        restore(
            chosen,
            (_, _) -> {
              if (!hasRun[0]) {
                hasRun[0] = true;
                whenClosed.run();
              }
            });
    assertThat(isDone).isTrue();
  }

  private boolean restore(BackupChoice backup, BiConsumer<Integer, ReplicaLoad> beforeStep) {
    NodeProcess at = NodeProcess.of(world.all().getFirst());
    return SteppedRestore.run(world, at, target(), backup, Integer.MAX_VALUE, beforeStep);
  }

  /** Begins a restore, and gives it up before its first batch for shard 0. Returns that step. */
  private ReplicaLoad interruptRestore() {
    List<ReplicaLoad> unsent = new ArrayList<>();
    restore(
        chosen,
        (shard, step) -> {
          if (shard == 0 && step.hasBatch()) {
            unsent.add(step);
            throw new CancellationException();
          }
        });
    return unsent.getFirst();
  }

  private Destination destination() {
    return BackupModule.destinationOf(world.system(0), world.shards(0));
  }

  /** Has a replica of shard 0 take a step, as a restore would. */
  private ReplicaStatus load(int node, ReplicaLoad step) {
    return world.get(destination().replicas().load(world.nodes().get(node), 0, step));
  }

  private static ReplicaLoad firstRecords(ReplicaLoad step, int count) {
    Batch batch = step.getBatch();
    return step.toBuilder()
        .setBatch(
            batch.toBuilder()
                .clearRecords()
                .addAllRecords(batch.getRecordsList().subList(0, count)))
        .build();
  }

  /** Each replica has another count, so the second call sends two of them records again. */
  private void resume() {
    ReplicaLoad unsent = interruptRestore();
    for (int node : running()) {
      assertThat(load(node, firstRecords(unsent, node + 1)).getRecords()).isEqualTo(node + 1);
      load(node, unsent.toBuilder().clearBatch().build()); // as a new pass does, which flushes
    }
    world.pass(Duration.ofSeconds(1));
    world.restartAll(Loss.NOTHING);
    try {
      restore(
          chosen,
          (shard, step) ->
              require(
                  shard != 0 || !step.hasBatch() || step.getBatch().getAfter() > 0,
                  "I36",
                  "a restore sends a record again that all replicas have stored"));
    } catch (UncheckedIOException failure) {
      throw new InvariantViolation("I36", "a restore does not go on: " + failure.getMessage());
    }
  }

  private void refuseOtherRecord() {
    ReplicaLoad.Builder step = interruptRestore().toBuilder();
    BackupRecord.Builder record =
        Overlay.parse(step.getBatch().getRecords(0).asReadOnlyByteBuffer(), BackupRecord.parser())
            .toBuilder();
    assertThat(record.hasHistory()).isTrue();
    record.getHistoryBuilder().setWriter("another writer");
    step.getBatchBuilder().setRecords(0, record.build().toByteString());
    ReplicaStatus loaded =
        running().stream().map(node -> load(node, step.build())).toList().getFirst();
    ReplicaStatus confirmed = loaded.toBuilder().setIsConfirmed(true).build();
    running().forEach(node -> load(node, step.setConfirm(confirmed).build()));
    world.get(
        destination()
            .load(0, Load.newBuilder().setBackup(step.getBackup()).setAdopt(confirmed).build()));
    try {
      restore(() -> {});
      throw new InvariantViolation("I36", "a shard opens with a record that its backup lacks");
    } catch (UncheckedIOException failure) {
      assertThat(failure).hasMessageContaining("shard 0 has other records than the backup");
    }
  }

  /** Two calls at once may both pass the caller's check, so each shard checks too. */
  private void refuseOtherBackup() {
    ReplicaLoad unsent = interruptRestore();
    try {
      restore(
          later,
          (_, _) -> {
            throw new InvariantViolation("I36", "the restore of another backup is not refused");
          });
    } catch (Refusal refusal) {
      assertThat(refusal).hasMessageContaining("the restore of another backup");
    }
    ByteString other = ByteString.copyFromUtf8("another backup");
    Query foreign = Query.newBuilder().setReplicaLoad(unsent.toBuilder().setBackup(other)).build();
    world.get(world.shardsAt(0).getFirst().group().readLocal(foreign));
    require(
        load(0, unsent.toBuilder().clearBatch().build()).getRecords() == 0,
        "I36",
        "a replica loads records of another backup");
    LoadStatus status =
        world.get(
            destination().load(0, Load.newBuilder().setBackup(other).setCancel(true).build()));
    require(
        status.getStage() == LoadStatus.Stage.LOADING,
        "I36",
        "a shard takes a step of another backup's restore");
    restore(() -> {});
  }

  /** A leader that has the first entry would send a new replica its log, without the records. */
  private void confirmAtOnce() {
    ReplicaLoad unsent = interruptRestore();
    ReplicaStatus all = load(0, unsent).toBuilder().setIsConfirmed(true).build();
    load(0, unsent.toBuilder().setConfirm(all).build());
    require(
        world.get(world.shardsAt(0).getFirst().group().dropLogUpTo(1)),
        "I115",
        "a replica confirms its records while it has the beginning of its log");
    restore(() -> {});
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
