package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.BackedUpEntities.done;
import static io.troupe.compatibility.data.Systems.await;
import static io.troupe.compatibility.data.Systems.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.compatibility.data.Purse.Then;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.projection.ProjectionWorkers;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedLease;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.Views;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;

/**
 * One node with receipts, waiting sends and timers, a view, the offset of a projection and a held
 * lease, beside a backup and an export of them. Needs compatibility level 3.
 */
final class Effects {
  private static final String SETTINGS =
      """
      troupe.sharding.lease { heartbeat-timeout = 2s, heartbeat-interval = 200ms }
      """;

  /** Payment number N has the amount N, and the key {@code key-N}. */
  private static final List<Then> PAYMENTS =
      List.of(Then.SEND, Then.SEND, Then.SEND, Then.SCHEDULE_SOON, Then.SCHEDULE_LATE);

  private static final String COMMAND_CLASS = "command-class.bin";

  private static final ProjectionId PROJECTION = ProjectionId.of("amounts", Purse.TAG);

  private final ActorSystem<?> system;
  private final List<String> projected = new CopyOnWriteArrayList<>();

  private Effects(Systems nodes, boolean takesDeliveries) {
    system = nodes.start(1);
    Purse.init(system, takesDeliveries);
  }

  private static Systems nodes(Path directory, Engine engine, String settings) {
    return Entities.alone(directory, engine, SETTINGS + settings);
  }

  static void write(Path directory, Engine engine) throws IOException {
    Effects node = new Effects(nodes(directory, engine, ""), false);
    await("the level has risen", () -> Systems.levelOf(directory, 1) >= 3);
    node.payAll();
    node.project();
    await("the events are projected", () -> node.projected.size() == PAYMENTS.size());
    await(
        "the offset is stored",
        () ->
            get(new StoredProjections(node.system).statusOfAll()).stream()
                .anyMatch(it -> it.lag().filter(lag -> lag.waiting() == 0).isPresent()));
    assertThat(node.rows()).containsExactly("payer 12345");
    Files.write(directory.resolve(COMMAND_CLASS), classFileOfCommand());
    Files.writeString(directory.resolve("token.txt"), Long.toString(node.acquire("writer")));
    ShardingAdmin admin = ShardingAdmin.get(node.system);
    done(
        admin.backup(
            Files.createDirectory(directory.resolve("backups")).toUri(), true, step -> {}));
    done(admin.export(directory.resolve("export.jsonl"), step -> {}));
  }

  static void check(Path directory, Engine engine) throws IOException {
    long token = Long.parseLong(Files.readString(directory.resolve("token.txt")));
    boolean canCompare = canCompareCommands(directory);
    try (Systems nodes = nodes(directory, engine, "")) {
      Effects node = new Effects(nodes, true);
      node.checkAll(canCompare);
      assertThat(node.acquire("reader")).isGreaterThan(token);
    }
    try (Systems nodes = nodes(directory.resolve("restored"), engine, Entities.AWAIT_RESTORE)) {
      Effects node = new Effects(nodes, true);
      done(
          ShardingAdmin.get(node.system).restore(directory.resolve("backups").toUri(), step -> {}));
      node.checkAll(canCompare);
      assertThat(node.acquire("reader")).isGreaterThan(token);
    }
    try (Systems nodes = nodes(directory.resolve("imported"), engine, "")) {
      Effects node = new Effects(nodes, true);
      done(
          ShardingAdmin.get(node.system)
              .allowingCalls()
              .importFrom(directory.resolve("export.jsonl"), step -> {}));
      node.checkAll(canCompare);
    }
  }

  /**
   * From level 4 on, a receipt tells another command from a repeat only while the command's class
   * file has the same bytes, and these depend on the compiler. So only fresh data is sure to refuse
   * it.
   */
  private static boolean canCompareCommands(Path directory) throws IOException {
    Path stored = directory.resolve(COMMAND_CLASS);
    return Systems.levelOf(directory, 1) < 4
        || (Files.exists(stored)
            && Arrays.equals(Files.readAllBytes(stored), classFileOfCommand()));
  }

  private static byte[] classFileOfCommand() throws IOException {
    try (InputStream file = Purse.class.getResourceAsStream("Purse$Pay.class")) {
      return file.readAllBytes();
    }
  }

  private void checkAll(boolean canCompare) {
    payAll();
    // Refused or not, another command with a used key must not count in what follows.
    Throwable refusal = catchThrowable(() -> pay("key-1", 9, Then.SEND));
    if (canCompare || refusal != null) {
      assertThat(refusal).hasRootCauseInstanceOf(KeyReusedException.class);
    }
    project();
    await("the sends and the timer are projected", () -> projected.size() >= 4);
    assertThat(projected)
        .containsExactlyInAnyOrder(
            "Purse|payer 6", "Purse|receiver 1", "Purse|receiver 2", "Purse|receiver 3");
    assertThat(rows()).containsExactly("receiver 123", "payer 123454");
    EntityReader payer = EntityReader.of(system, "Purse|payer").orElseThrow();
    await(
        "only the late timer waits",
        () -> get(payer.deliveries(Optional.empty(), 9)).items().size() == 1);
  }

  /** The first payments and their repeats get the same replies. */
  private void payAll() {
    for (int number = 1; number <= PAYMENTS.size(); number++) {
      assertThat(pay("key-" + number, number, PAYMENTS.get(number - 1)))
          .hasToString("12345".substring(0, number));
    }
  }

  private long pay(String key, long amount, Then then) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefOnce(Purse.TYPE, "payer", key)
            .<Long>ask(replyTo -> new Purse.Pay(amount, then, replyTo), Systems.TIMEOUT));
  }

  private List<String> rows() {
    get(Views.get(system).whenReady(Purse.SUMS, step -> {}));
    return get(Views.get(system).read(Purse.SUMS.all())).rows().stream()
        .map(row -> row.entityId() + " " + row.value())
        .toList();
  }

  private void project() {
    ProjectionWorkers.get(system)
        .init(
            PROJECTION.name(),
            1,
            worker ->
                ReplicatedProjection.atLeastOnce(
                    PROJECTION,
                    EventSourcedProvider.<Purse.Add>eventsByTag(
                        system, ReplicatedReadJournal.IDENTIFIER, Purse.TAG),
                    () -> Handler.fromFunction(this::note)));
  }

  private CompletionStage<Done> note(EventEnvelope<Purse.Add> event) {
    projected.add(event.persistenceId() + " " + event.sequenceNr());
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /** Returns the fencing token. */
  private long acquire(String owner) {
    Lease lease = LeaseProvider.get(system).getLease("billing", ReplicatedLease.CONFIG_PATH, owner);
    return Waiting.until(
        "the lease",
        Systems.TIMEOUT,
        () -> {
          get(lease.acquire());
          return ReplicatedLease.fencingToken(system, "billing", owner).stream().boxed().findAny();
        });
  }
}
