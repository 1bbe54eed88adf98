package io.troupe.sharding;

import static io.troupe.rig.Jobs.done;
import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.rig.samples.Notebook.Write;
import io.troupe.sharding.spi.EntityReader;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/** A node through which a test writes {@link MendedBooks}, and mends. */
record MendingNode(ActorSystem<?> system) {
  ShardingAdmin admin() {
    return ShardingAdmin.get(system);
  }

  String ask(EntityTypeKey<Write> type, String id, String line) {
    return get(
        ReplicatedSharding.get(system)
            .entityRefFor(type, id)
            .<String>ask(replyTo -> new Write(line, replyTo), Waiting.PATIENCE));
  }

  /** Writes each letter as an event, and waits for the retention that follows. */
  void write(String id, String letters) {
    EntityReader reader = reader("account|" + id);
    for (char letter : letters.toCharArray()) {
      ask(MendedBooks.EVENTS, id, String.valueOf(letter));
      long last = get(reader.lastSequenceNr());
      if (last % 2 == 0) {
        Waiting.until(
            "the retention has ended",
            () -> snapshots("account|" + id),
            all ->
                all.contains(last)
                    && all.get(all.size() - 1) > last - (id.startsWith("short") ? 3 : 2));
      }
    }
  }

  String read(String id) {
    return ask(MendedBooks.EVENTS, id, "");
  }

  EntityReader reader(String id) {
    return Waiting.untilPresent("the store is open", () -> EntityReader.of(system, id));
  }

  List<Long> snapshots(String id) {
    return get(reader(id).snapshots(Long.MAX_VALUE, 10)).items().stream()
        .map(EntityReader.Stored::number)
        .toList();
  }

  /** Returns the answer of the snapshot store. */
  Object deleteSnapshots(String id, long upTo) {
    return get(
        Patterns.ask(
            Persistence.get(system.classicSystem()).snapshotStoreFor("", ConfigFactory.empty()),
            new SnapshotProtocol.DeleteSnapshots(
                id, SnapshotSelectionCriteria.create(upTo, Long.MAX_VALUE)),
            Waiting.PATIENCE));
  }

  String row(String id) {
    return Waiting.untilPresent(
            "the view is ready",
            () ->
                get(
                    Views.get(system)
                        .read(MendedBooks.VIEW.all())
                        .handle((page, failure) -> Optional.ofNullable(page))))
        .rows()
        .stream()
        .filter(row -> row.entityId().equals(id))
        .findFirst()
        .orElseThrow()
        .value();
  }

  Mend.Plan plan(Mend mend, String... ids) {
    return done(admin().planMend(mend, List.of(ids), progress -> {}));
  }

  Mend.Change mend(Mend mend, String id) {
    Mend.Plan plan = plan(mend, id);
    assertThat(done(admin().mend(mend, plan.versions(), progress -> {})).mended())
        .as("%s", plan)
        .containsExactly(id);
    return plan.changes().get(0);
  }

  /** Returns the refusal that both calls give, of the entity or of the whole call. */
  String refusal(Mend mend, String id) {
    String why =
        get(admin().planMend(mend, List.of(id), progress -> {}))
            .match(
                it -> it.value().refused().getOrDefault(id, it.toString()),
                AdminResult.Refused::message,
                Object::toString);
    assertThat(get(admin().mend(mend, Map.of(id, "any"), progress -> {})).toString()).contains(why);
    return why;
  }
}
