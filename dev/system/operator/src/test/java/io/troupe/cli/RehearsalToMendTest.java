package io.troupe.cli;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReleaseRehearsal;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rehearsal finds wrong snapshots among states of Jackson, and a mend takes its file. */
@Tag("ci")
class RehearsalToMendTest {
  private static final EntityTypeKey<Pay> TYPE = EntityTypeKey.create(Pay.class, "Till");
  private static final String JSON =
      "pekko.actor.serialization-bindings { \"%s\" = jackson-json }"
          .formatted(Json.class.getName());

  private final Set<String> withBug = ConcurrentHashMap.newKeySet();

  interface Json {}

  record Pay(String amount, ActorRef<String> replyTo) implements Json {}

  record Paid(BigDecimal amount, DayOfWeek day, Instant at) implements Json {}

  record Takings(
      BigDecimal sum,
      Map<DayOfWeek, BigDecimal> byDay,
      Collection<DayOfWeek> days,
      Optional<Instant> last,
      Optional<Instant> closed,
      String nothing,
      byte[] bytes)
      implements Json {}

  private final class Till extends EventSourcedBehavior<Pay, Paid, Takings> {
    private final String id;

    Till(String id) {
      super(PersistenceId.of(TYPE.name(), id));
      this.id = id;
    }

    @Override
    public Takings emptyState() {
      return new Takings(
          BigDecimal.ZERO, Map.of(), Set.of(), Optional.empty(), Optional.empty(), null, null);
    }

    @Override
    public CommandHandler<Pay, Paid, Takings> commandHandler() {
      return (state, pay) ->
          Effect()
              .persist(
                  new Paid(
                      new BigDecimal(pay.amount()),
                      DayOfWeek.of(state.days().size() + 1),
                      Instant.ofEpochSecond(1, 123_456_789)))
              .thenReply(pay.replyTo(), after -> after.sum().toPlainString());
    }

    @Override
    public EventHandler<Takings, Paid> eventHandler() {
      return (state, paid) -> {
        Map<DayOfWeek, BigDecimal> byDay = new HashMap<>(state.byDay());
        byDay.put(paid.day(), paid.amount());
        return new Takings(
            state.sum().add(withBug.contains(id) ? paid.amount().negate() : paid.amount()),
            byDay,
            new HashSet<>(byDay.keySet()),
            Optional.of(paid.at()),
            Optional.empty(),
            null,
            new byte[] {1});
      };
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(3, 1);
    }
  }

  private Entity<Pay, ?> tills() {
    return Entity.of(TYPE, it -> new Till(it.getEntityId()));
  }

  private static String pay(NotesApplication node, String id, String amount) {
    return get(
        ReplicatedSharding.get(node.system())
            .entityRefFor(TYPE, id)
            .<String>ask(replyTo -> new Pay(amount, replyTo), PATIENCE));
  }

  private ReleaseRehearsal rehearsalOf(NotesApplication node, Path backups) {
    done(ShardingAdmin.get(node.system()).backup(backups.toUri(), false, progress -> {}));
    return ReleaseRehearsal.of(
            backups.toUri(), ConfigFactory.parseString(JSON).withFallback(ConfigFactory.load()))
        .withEntity(tills());
  }

  @Test
  void only_the_entities_with_wrong_snapshots_are_found_and_mended(@TempDir Path directory)
      throws IOException {
    List<String> wrong = List.of("Smith, \"John\"", " Total", "Zoë\nid", "007");
    List<String> all = Stream.concat(wrong.stream(), Stream.of("Smith", "Total")).toList();
    try (NotesApplication node = NotesApplication.start(directory.resolve("d"), directory, JSON)) {
      ReplicatedSharding.get(node.system()).init(tills());
      withBug.addAll(wrong);
      for (String id : all) {
        List.of("10.50", "1E+3", "0.100").forEach(amount -> pay(node, id, amount));
        EntityReader reader = EntityReader.of(node.system(), "Till|" + id).orElseThrow();
        Waiting.until(
            "it has a snapshot", () -> !get(reader.snapshots(Long.MAX_VALUE, 1)).items().isEmpty());
      }
      withBug.clear();
      Path backups = directory.resolve("backups");
      Path files = directory.resolve("findings");

      rehearsalOf(node, backups).withIdFiles(files).run(step -> {});
      assertThat(files.toFile().list()).containsExactly("REPLAY-Till.csv");
      String ids = files.resolve("REPLAY-Till.csv").toString();
      String since = "--since=" + Instant.EPOCH;
      String mend =
          node.run("mend", "Till", "--ids", ids, "--drop-snapshots", since, "--yes").done();

      assertThat(mend).contains("4 repaired, 0 unchanged, 0 refused");
      assertThat(all).map(id -> pay(node, id, "0")).containsOnly("1010.600");
      assertThat(rehearsalOf(node, backups).run(step -> {}).toString())
          .contains("passes")
          .hasLineCount(1);
    }
  }
}
