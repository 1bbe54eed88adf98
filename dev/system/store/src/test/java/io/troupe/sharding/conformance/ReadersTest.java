package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.samples.EventScript;
import io.troupe.testkit.multijvm.Waiting;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Other actors recover an entity's persistence id only to read, and the entity goes on writing. */
class ReadersTest extends Cases {
  /** Adds to the sum, and is answered with it. Nothing is written for 0. */
  record Add(int amount, ActorRef<Integer> replyTo) implements Serializable {}

  private static Behavior<Add> sum(String id) {
    return EventScript.<Add, Integer, Integer>from(0)
        .onCommand((effect, sum, add) ->
            add.amount() == 0
                ? effect.stop().thenReply(add.replyTo(), same -> sum)
                : effect.persist(add.amount()).thenReply(add.replyTo(), after -> after))
        .onEvent(Integer::sum)
        .storedAs(PersistenceId.ofUniqueId(id));
  }

  /** On one node, a reader shares the entity's ActorSystem, which no claim shuts out. */
  @Tag("full")
  @TestFactory
  Stream<DynamicTest> on_three_nodes() {
    return casesIn(Variant.THREE_IDLE);
  }

  @Case
  Object an_entity_writes_after_its_id_was_read_on_each_node_and_by_another_type(Run run) {
    return List.of(
        readAndWrite(run, run.typeName() + "A", "|"), readAndWrite(run, run.typeName() + "B", "-"));
  }

  private static List<Integer> readAndWrite(Run run, String name, String separator) {
    String id = name + separator + "anna";
    EntityTypeKey<Add> type = EntityTypeKey.create(Add.class, name);
    EntityTypeKey<Add> other = EntityTypeKey.create(Add.class, name + "Reader");
    run.init(Entity.of(type, entity -> sum(id)));
    run.init(Entity.of(other, entity -> sum(id)));
    List<Integer> sums = new ArrayList<>(List.of(ask(run, type, "anna", 1)));
    List<Integer> reads = new ArrayList<>();
    for (ActorSystem<?> node : run.systems()) {
      TestProbe<Integer> answer = TestProbe.create(node);
      node.systemActorOf(sum(id), name, Props.empty()).tell(new Add(0, answer.ref()));
      reads.add(answer.receiveMessage(Run.TIMEOUT));
      sums.add(ask(run, type, "anna", 1));
    }
    for (int reader = 0; reader < 4; reader++) {
      reads.add(ask(run, other, "reader-" + reader, 0));
      sums.add(ask(run, type, "anna", 1));
    }
    // Beside Cluster Sharding, each node has a journal of its own.
    if (run.isTroupe() || run.systems().size() == 1) {
      assertThat(reads).isEqualTo(sums.subList(0, reads.size()));
    }
    return sums;
  }

  private static int ask(Run run, EntityTypeKey<Add> type, String id, int amount) {
    return Waiting.get(run.entity(type, id).<Integer>ask(to -> new Add(amount, to), Run.TIMEOUT));
  }
}
