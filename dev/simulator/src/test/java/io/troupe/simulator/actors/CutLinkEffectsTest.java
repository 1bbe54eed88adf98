package io.troupe.simulator.actors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends, timers, a view and live queries at both ends of a link that is cut while they work. */
@Tag("full")
class CutLinkEffectsTest extends StoreSteps {
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "Relay");
  private static final View<String> VIEW = View.of("letters", String.class);
  private static final String TAG = "letter";
  private static final int RELAYS = 20;
  private static final Duration TIMER = ofSeconds(1);

  @ParameterizedTest
  @ValueSource(strings = {"n1, n2, n3", "n1, n2, n3, n4, n5"})
  @OwnWorld
  void each_takes_effect_once_while_the_link_is_still_cut(String founders) {
    run(
        founders.split(",", -1).length,
        "troupe.sharding { shards = 7, founding-nodes = [%s] }".formatted(founders),
        this::relayAcrossCut);
  }

  private void relayAcrossCut() {
    IntStream.range(0, world.nodes().size()).forEach(node -> init(world.system(node)));
    List<ActorSystem<?>> ends = List.of(world.system(0), world.system(1));
    List<List<Object>> events = List.of(follow(0), follow(1));
    world.pass(ofSeconds(10));
    for (int id = 0; id < RELAYS; id++) {
      ReplicatedSharding.get(ends.get(0)).entityRefFor(TYPE, String.valueOf(id)).tell("a");
    }
    world.pass(TIMER.minusMillis(100));

    world.cut(0, 1, ofSeconds(60));
    world.pass(ofSeconds(10));

    assertThat(events).allSatisfy(seen -> assertThat(seen).hasSize(4 * RELAYS));
    for (ActorSystem<?> end : ends) {
      assertThat(world.get(Views.get(end).read(VIEW.all())).rows())
          .hasSize(RELAYS)
          .allMatch(row -> row.value().equals("abcd"));
    }
  }

  private List<Object> follow(int node) {
    List<Object> events = new ArrayList<>();
    world
        .journal(node)
        .eventsByTag(TAG, Offset.noOffset())
        .runForeach(envelope -> events.add(envelope.event()), world.system(node));
    return events;
  }

  private static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, entity -> new Relay(entity.getEntityId())),
            DurableEffects.ofEvents(TYPE, String.class, String.class)
                .on(String.class, (letters, letter, out) -> passOn(letter, out))
                .view(VIEW, (letters, rows) -> rows.put(ViewKey.of("all"), letters)));
  }

  /** A timer and a send to the next relay take turns. */
  private static void passOn(String letter, Outbox<String> out) {
    String next = String.valueOf((Integer.parseInt(out.entityId()) + 1) % RELAYS);
    switch (letter) {
      case "a" -> out.schedule("first", TIMER, "b");
      case "b" -> out.send(TYPE, next, "c");
      case "c" -> out.schedule("second", TIMER, "d");
      default -> {}
    }
  }

  /** Its state is its letters, sorted. */
  private static final class Relay extends EventSourcedBehavior<String, String, String> {
    private Relay(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (letters, letter) -> Effect().persist(letter);
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (letters, letter) ->
          (letters + letter)
              .chars()
              .sorted()
              .mapToObj(Character::toString)
              .reduce("", String::concat);
    }

    @Override
    public Set<String> tagsFor(String letter) {
      return Set.of(TAG);
    }
  }
}
