package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.junit.jupiter.api.Test;

/**
 * Actors ask for everything to be deleted while their node is cut off, go on at another node, and
 * come back while the first still holds their deletions. There are several, since it depends on the
 * moment whether the deletion or the recovery reaches the shard first.
 */
class ReturningActorTest extends StoreSteps {
  private static final List<String> IDS = IntStream.range(0, 8).mapToObj(n -> "id" + n).toList();
  private static final Duration A_WHILE = Duration.ofSeconds(4);

  private int actors;

  @Test
  void a_held_deletion_takes_nothing_that_was_written_elsewhere_since() {
    List<ActorRef> first = IDS.stream().map(id -> start(0, id, new ArrayList<>())).toList();
    world.pass(A_WHILE);
    Runnable mend = world.cutOff(0);
    world.pass(A_WHILE);
    first.forEach(actor -> tell(actor, Recording::deleteAll));
    stop(0, first);

    List<ActorRef> second = IDS.stream().map(id -> start(1, id, new ArrayList<>())).toList();
    second.forEach(actor -> tell(actor, Recording::writeSnapshotAndEvent));
    stop(1, second);

    List<ActorRef> third = new ArrayList<>();
    for (String id : IDS) {
      third.add(start(0, id, new ArrayList<>()));
      world.pass(Duration.ofMillis(27));
    }
    mend.run();
    world.pass(A_WHILE);
    stop(0, third);

    for (String id : IDS) {
      List<Object> recovered = new ArrayList<>();
      start(2, id, recovered);
      world.pass(Duration.ofSeconds(1));
      assertThat(recovered).as(id).containsExactly("snapshot", "second");
    }
  }

  private ActorRef start(int node, String id, List<Object> recovered) {
    return systemOf(node)
        .systemActorOf(
            Props.create(Recording.class, () -> new Recording(id, recovered)), "actor-" + ++actors);
  }

  private void stop(int node, List<ActorRef> actors) {
    world.pass(A_WHILE);
    actors.forEach(systemOf(node)::stop);
    world.runAll();
  }

  private ExtendedActorSystem systemOf(int node) {
    return (ExtendedActorSystem) Adapter.toClassic(world.system(node));
  }

  private static void tell(ActorRef actor, Consumer<Recording> action) {
    actor.tell(new Do(action), ActorRef.noSender());
  }

  private record Do(Consumer<Recording> action) {}

  /** Records the snapshot and the events that it recovers with. */
  private static final class Recording extends AbstractPersistentActor {
    private final String id;
    private final List<Object> recovered;

    private Recording(String id, List<Object> recovered) {
      this.id = id;
      this.recovered = recovered;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder()
          .match(SnapshotOffer.class, offer -> recovered.add(offer.snapshot()))
          .match(String.class, recovered::add)
          .build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder().match(Do.class, message -> message.action().accept(this)).build();
    }

    private void deleteAll() {
      deleteMessages(Long.MAX_VALUE);
      deleteSnapshots(SnapshotSelectionCriteria.latest());
    }

    private void writeSnapshotAndEvent() {
      persist("first", written -> saveSnapshot("snapshot"));
      persist("second", written -> {});
    }
  }
}
