package io.troupe.sharding.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.samples.EventScript;
import io.troupe.rig.samples.ScriptedActor;
import io.troupe.rig.samples.StateScript;
import io.troupe.sharding.ClassicReplicatedSharding;
import io.troupe.sharding.ReplicatedSharding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import org.apache.pekko.dispatch.UnboundedPriorityMailbox;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.Option;

/** The store's messages reach persistent actors whose mailboxes drop, block or reorder. */
@Tag("full")
class StoreMailboxTest {
  private static final String REPLICATED = "troupe.sharding.journal";
  private static final int EVENTS = 2_000;
  private static final AtomicInteger READ = new AtomicInteger();
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static ActorTestKit kit;

  private final String name = "type" + NAMES.incrementAndGet();
  private final TestProbe<Object> seen = kit.createTestProbe();
  private final CompletableFuture<Long> stored = new CompletableFuture<>();
  private final TestProbe<Object> other = kit.createTestProbe();

  /** Persists the numbers up to {@code events}, and tells the state. */
  private record Write(int events) {}

  /** Gives all messages one priority, which leaves their order open. */
  public static final class Unstable extends UnboundedPriorityMailbox {
    public Unstable(ActorSystem.Settings settings, Config config) {
      super((one, other) -> 0);
    }
  }

  /** Drops the second replayed event, as a mailbox does that is full just then. */
  public static final class Lossy implements MailboxType {
    public Lossy(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(
        Option<org.apache.pekko.actor.ActorRef> owner, Option<ActorSystem> system) {
      return new UnboundedMailbox.MessageQueue() {
        @Override
        public void enqueue(org.apache.pekko.actor.ActorRef receiver, Envelope envelope) {
          if (!(envelope.message() instanceof JournalProtocol.ReplayedMessage replayed
              && replayed.persistent().sequenceNr() == 2)) {
            add(envelope);
          }
        }
      };
    }
  }

  /** Drops all events but the last of a history. */
  public static final class OnlyLast implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      return event.equals(EVENTS) ? EventSeq.single(event) : EventSeq.empty();
    }
  }

  /** Counts the events that a journal has read. */
  public static final class Counting implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      READ.incrementAndGet();
      return EventSeq.single(event);
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) {
    kit =
        ActorTestKit.create(
            ConfigFactory.parseString(
                    """
                    pekko.actor.testkit.typed.single-expect-default = 20s
                    pekko.actor.provider = cluster
                    troupe.sharding.founding-nodes = [node-1]
                    pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
                    dropping {
                      mailbox-type = org.apache.pekko.dispatch.NonBlockingBoundedMailbox
                      mailbox-capacity = 4
                    }
                    blocking = ${dropping} {
                      mailbox-type = org.apache.pekko.dispatch.BoundedMailbox
                      mailbox-push-timeout-time = 1h
                    }
                    control = ${dropping} {
                      mailbox-type = org.apache.pekko.dispatch.BoundedControlAwareMailbox
                      mailbox-push-timeout-time = 0s
                    }
                    deque = ${control} {
                      mailbox-type = org.apache.pekko.dispatch.BoundedDequeBasedMailbox
                    }
                    priority.mailbox-type = "%s"
                    embedded = ${troupe.persistence.leveldb.journal} { dir = "%s" }
                    counting {
                      event-adapters.counting = "%s"
                      event-adapter-bindings { "java.lang.Integer" = counting }
                    }
                    counted = ${troupe.sharding.journal} ${counting} { shares-data = on }
                    counted-embedded = ${embedded} ${counting}
                    lossy.mailbox-type = "%s"
                    impatient = ${embedded} { recovery-event-timeout = 300ms }
                    only-last = ${embedded} {
                      event-adapters.last = "%s"
                      event-adapter-bindings { "java.lang.Integer" = last }
                    }
                    """
                        .formatted(
                            Unstable.class.getName(),
                            directory.resolve("embedded"),
                            Counting.class.getName(),
                            Lossy.class.getName(),
                            OnlyLast.class.getName()))
                .withFallback(NodeSettings.alone(directory))
                .withFallback(ConfigFactory.load())
                .resolve());
    Cluster cluster = Cluster.get(Adapter.toClassic(kit.system()));
    cluster.join(cluster.selfAddress());
  }

  @AfterAll
  static void shutDown() {
    kit.shutdownTestKit();
  }

  private static long fold(long state, int event) {
    return 31 * state + event;
  }

  private static List<Integer> upTo(int events) {
    return IntStream.rangeClosed(1, events).boxed().toList();
  }

  private static long stateOf(int events) {
    return upTo(events).stream().reduce(0L, StoreMailboxTest::fold, Long::sum);
  }

  private Behavior<Object> eventSourced(String journal, Consumer<Integer> onEvent) {
    return EventScript.<Object, Integer, Long>from(0L)
        .onCommand((effect, state, command) -> {
          if (command instanceof Write write) {
            return effect.persist(upTo(write.events())).thenRun(seen.ref()::tell);
          }
          return command.equals("stop") ? effect.stop() : effect.none();
        })
        .onEvent((state, event) -> {
          onEvent.accept(event);
          return fold(state, event);
        })
        .journal(journal)
        .storedAs(PersistenceId.of(name, "a"));
  }

  private void writeHistory(String journal, int batches) {
    ActorRef<Object> writer = kit.spawn(eventSourced(journal, event -> {}));
    for (int i = 0; i < batches; i++) {
      writer.tell(new Write(EVENTS));
      seen.receiveMessage();
    }
    kit.stop(writer, Duration.ofMinutes(1));
  }

  private EntityRef<Object> entity(
      String mailbox, Function<EntityContext<Object>, Behavior<Object>> behavior) {
    EntityTypeKey<Object> key = EntityTypeKey.create(Object.class, name);
    ReplicatedSharding sharding = ReplicatedSharding.get(kit.system());
    sharding.init(
        Entity.of(key, behavior::apply)
            .withStopMessage("stop")
            .withEntityProps(MailboxSelector.fromConfig(mailbox)));
    return sharding.entityRefFor(key, "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"dropping", "blocking", "control", "priority"})
  void an_entity_recovers_its_whole_state(String mailbox) {
    writeHistory(REPLICATED, 1);

    entity(mailbox, context -> eventSourced(REPLICATED, event -> {})).tell(new Write(0));

    seen.expectMessage(stateOf(EVENTS));
  }

  @ParameterizedTest
  @CsvSource({
    REPLICATED + ", dropping",
    REPLICATED + ", priority",
    "embedded, dropping",
    "embedded, blocking",
    "embedded, priority"
  })
  void an_actor_that_is_no_entity_recovers_its_whole_state(String journal, String mailbox) {
    writeHistory(journal, 1);

    kit.spawn(eventSourced(journal, event -> {}), MailboxSelector.fromConfig(mailbox))
        .tell(new Write(0));

    seen.expectMessage(stateOf(EVENTS));
  }

  @Test
  void a_journal_reads_only_a_little_ahead_of_an_actor() {
    for (String journal : List.of("counted", "counted-embedded")) {
      writeHistory(journal, 5);
      READ.set(0);
      AtomicInteger handled = new AtomicInteger();
      AtomicInteger mostAhead = new AtomicInteger();
      Consumer<Integer> slow =
          event -> {
            mostAhead.accumulateAndGet(READ.get() - handled.incrementAndGet(), Math::max);
            if (handled.get() == 1) {
              other.expectNoMessage(Duration.ofMillis(100));
            }
          };

      kit.spawn(eventSourced(journal, slow)).tell(new Write(0));

      seen.receiveMessage();
      assertThat(handled).hasValue(5 * EVENTS);
      assertThat(mostAhead).as(journal).hasValueLessThan(2_100);
    }
  }

  @ParameterizedTest
  @CsvSource({REPLICATED + ", 9000", REPLICATED + ", 10000", "embedded, 9000", "embedded, 10000"})
  void a_recovery_fails_if_events_are_deleted_before_they_are_read(String journal, long to) {
    writeHistory(journal, 5);
    AtomicInteger handled = new AtomicInteger();
    Consumer<Integer> deleting =
        event -> {
          if (handled.incrementAndGet() == 1) {
            Persistence.get(kit.system())
                .journalFor(journal, ConfigFactory.empty())
                .tell(
                    new JournalProtocol.DeleteMessagesTo(
                        name + "|a", to, Adapter.toClassic(other.ref())),
                    Adapter.toClassic(other.ref()));
            other.expectMessageClass(DeleteMessagesSuccess.class);
          }
        };

    ActorRef<Object> actor = kit.spawn(eventSourced(journal, deleting));
    actor.tell(new Write(0));

    seen.expectTerminated(actor);
    assertThat(handled).hasPositiveValue();
  }

  @Test
  void a_recovery_fails_if_the_mailbox_of_an_actor_that_is_no_entity_drops_an_event() {
    writeHistory("embedded", 1);

    ActorRef<Object> actor =
        kit.spawn(eventSourced("impatient", event -> {}), MailboxSelector.fromConfig("lossy"));
    actor.tell(new Write(0));

    seen.expectTerminated(actor);
  }

  @Test
  void a_recovery_goes_on_after_pages_whose_events_an_adapter_drops() {
    writeHistory("embedded", 1);

    kit.spawn(eventSourced("only-last", event -> {})).tell(new Write(0));

    seen.expectMessage((long) EVENTS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dropping", "control", "priority"})
  void an_entity_gets_more_answers_to_a_write_than_its_mailbox_holds(String mailbox) {
    entity(mailbox, context -> eventSourced(REPLICATED, event -> {})).tell(new Write(EVENTS));

    seen.expectMessage(stateOf(EVENTS));
  }

  /** Sends more messages than a bounded mailbox of this test holds. */
  private static void flood(ActorRef<Object> self) {
    IntStream.range(0, 10).forEach(i -> self.tell("filler"));
  }

  @Test
  void a_durable_state_gets_its_permit_and_its_state_and_its_answer_with_a_full_mailbox() {
    entity(
            "dropping",
            context ->
                Behaviors.setup(actor -> {
                  actor.getSelf().tell(new Write(7));
                  flood(actor.getSelf());
                  return Behaviors.intercept(() -> new Refilling(actor.getSelf()), durable());
                }))
        .tell("filler");

    seen.expectMessage(7L);
  }

  /** Fills the mailbox again after each message, until the state is stored. */
  private final class Refilling extends BehaviorInterceptor<Object, Object> {
    private final ActorRef<Object> self;

    private Refilling(ActorRef<Object> self) {
      super(Object.class);
      this.self = self;
    }

    @Override
    public Behavior<Object> aroundReceive(
        TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
      if (!stored.isDone()) {
        flood(self);
      }
      Behavior<Object> next = target.apply(context, message);
      if (!stored.isDone()) {
        other.expectNoMessage(Duration.ofMillis(10));
      }
      return next;
    }
  }

  private Behavior<Object> durable() {
    return StateScript.<Object, Long>from(0L)
        .onCommand((effect, state, command) ->
            command instanceof Write write
                ? effect
                    .persist(state + write.events())
                    .thenRun((Long now) -> {
                      stored.complete(now);
                      seen.ref().tell(now);
                    })
                : effect.none())
        .storedAs(PersistenceId.of(name, "a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"dropping", "control"})
  void a_stop_message_comes_after_all_messages_of_a_full_mailbox(String mailbox) {
    entity(
            mailbox,
            context ->
                Behaviors.setup(actor ->
                    Behaviors.receiveMessage(message -> {
                      seen.ref().tell(message);
                      if (message.equals("passivate")) {
                        flood(actor.getSelf());
                        context.getShard().tell(new ClusterSharding.Passivate<>(actor.getSelf()));
                        other.expectNoMessage(Duration.ofMillis(100));
                      }
                      return Behaviors.same();
                    })))
        .tell("passivate");

    assertThat(seen.receiveSeveralMessages(6))
        .containsExactly("passivate", "filler", "filler", "filler", "filler", "stop");
  }

  /** Tells its state, begins anew with the events of a write, and tells the state again. */
  private Props classic() {
    AtomicLong state = new AtomicLong();
    return ScriptedActor.props(
        name + "|a",
        (actor, replayed) -> {
          if (replayed instanceof Integer event) {
            state.set(fold(state.get(), event));
          }
        },
        (actor, command) -> {
          if (command instanceof Write write) {
            seen.ref().tell(state.getAndSet(0));
            actor.persistAll(upTo(write.events()), event -> state.set(fold(state.get(), event)));
            actor.defer("done", done -> seen.ref().tell(state.get()));
          }
        });
  }

  @Test
  void a_classic_entity_with_a_bounded_stash_mailbox_recovers_and_writes() {
    writeHistory(REPLICATED, 1);

    ClassicReplicatedSharding.get(Adapter.toClassic(kit.system()))
        .start(
            name,
            classic().withMailbox("deque"),
            ClusterShardingSettings.create(Adapter.toClassic(kit.system())),
            new ShardRegion.HashCodeMessageExtractor(3) {
              @Override
              public String entityId(Object message) {
                return "a";
              }
            })
        .tell(new Write(EVENTS), org.apache.pekko.actor.ActorRef.noSender());

    assertThat(seen.receiveSeveralMessages(2)).containsExactly(stateOf(EVENTS), stateOf(EVENTS));
  }
}
