package io.troupe.sharding.internal.base.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorCell;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorRefWithCell;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.ReceiveTimeout;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.AsyncRecovery;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.IdentityEventAdapter$;
import org.apache.pekko.persistence.journal.NoopWriteEventAdapter;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/**
 * Sends any journal the internal messages of a persistent actor, which alone can choose sequence
 * numbers. Thread-safe.
 */
public final class JournalClient {
  private static final AtomicLong REQUESTS = new AtomicLong();

  private final ExtendedActorSystem system;
  private final String pluginId;
  private final Duration timeout;
  private final ActorRef journal;
  private final EventAdapters adapters;

  /**
   * @param timeout a request fails if the journal is silent for so long
   */
  public JournalClient(ActorSystem system, String pluginId, Duration timeout) {
    this(system, pluginId, ConfigFactory.empty(), timeout);
  }

  /** Adds settings to those of the ActorSystem, unless the journal has started already. */
  public JournalClient(ActorSystem system, String pluginId, Config more, Duration timeout) {
    this.system = (ExtendedActorSystem) system;
    this.pluginId = pluginId;
    this.timeout = timeout;
    this.journal = Persistence.get(system).journalFor(pluginId, more);
    this.adapters = Persistence.get(system).adaptersFor(pluginId, more);
  }

  /** Starts a journal with further settings, unless it has started already. */
  public static void start(ActorSystem system, String pluginId, Config more) {
    Persistence.get(system).journalFor(pluginId, more);
  }

  /** Returns whether the journal passes payloads of this class to an adapter before it writes. */
  public boolean adaptsWrites(Class<?> payload) {
    EventAdapter adapter = adapters.get(payload);
    return !(adapter instanceof IdentityEventAdapter$ || adapter instanceof NoopWriteEventAdapter);
  }

  public static boolean isIdentity(EventAdapter adapter) {
    return adapter instanceof IdentityEventAdapter$;
  }

  /** Returns whether two adapters are of the same classes, which Pekko may have wrapped. */
  public static boolean areSame(EventAdapter one, EventAdapter other) {
    return classesOf(one).equals(classesOf(other));
  }

  private static List<Class<?>> classesOf(Object adapter) {
    return switch (adapter) {
      case NoopWriteEventAdapter reading -> classesOf(reading.productElement(0));
      case EventAdapters.CombinedReadEventAdapter combined ->
          CollectionConverters.asJava(combined.adapters()).stream()
              .flatMap(part -> classesOf(part).stream())
              .toList();
      default -> List.of(adapter.getClass());
    };
  }

  /** Returns what the journal's adapters make of a stored event. */
  public List<Object> adaptForReading(PersistentRepr event) {
    Object payload = event.payload();
    return CollectionConverters.asJava(
        adapters.get(payload.getClass()).fromJournal(payload, event.manifest()).events());
  }

  /** Writes events of one id atomically. Returns why they were rejected, if they were. */
  public CompletionStage<Optional<Throwable>> write(List<PersistentRepr> events) {
    PersistentEnvelope write = AtomicWrite.apply(CollectionConverters.asScala(events).toList());
    int[] left = {events.size() + 1}; // one answer for the request, and one for each event
    return ask(
        Optional.empty(),
        self ->
            new JournalProtocol.WriteMessages(
                CollectionConverters.asScala(List.of(write)).toList(), self, 0),
        answer -> {
          if (--left[0] > 0) {
            return Optional.empty();
          }
          return switch (answer) {
            case JournalProtocol.WriteMessageFailure failed -> throw failure(failed.cause());
            case JournalProtocol.WriteMessageRejected rejected ->
                Optional.of(Optional.of(rejected.cause()));
            default -> Optional.of(Optional.<Throwable>empty());
          };
        });
  }

  /**
   * Replays events between inclusive bounds, and returns the highest sequence number.
   *
   * @param sender the actor in whose name the journal is asked. That actor gets no message
   */
  public CompletionStage<Long> replay(
      String id, long from, long to, Optional<ActorRef> sender, Consumer<PersistentRepr> each) {
    return ask(
        sender,
        self -> new JournalProtocol.ReplayMessages(from, to, Long.MAX_VALUE, id, self),
        answer ->
            switch (answer) {
              case JournalProtocol.RecoverySuccess end -> Optional.of(end.highestSequenceNr());
              case JournalProtocol.ReplayMessagesFailure failed -> throw failure(failed.cause());
              case JournalProtocol.ReplayedMessage replayed -> {
                each.accept(replayed.persistent());
                yield Optional.empty();
              }
              default -> Optional.empty();
            });
  }

  /**
   * Replays events as they are stored. The journal's actor would pass them through its event
   * adapters, so this calls the plugin itself, as that actor does from another thread. Call it only
   * after the journal has answered once.
   *
   * @return empty if the journal is a proxy
   */
  public Optional<CompletionStage<?>> replayStored(
      String id, long from, long to, long max, Consumer<PersistentRepr> each) {
    if (!(journal instanceof ActorRefWithCell ref
        && ref.underlying() instanceof ActorCell cell
        && cell.actor() instanceof AsyncRecovery plugin)) {
      return Optional.empty();
    }
    return Optional.of(
        FutureConverters.asJava(
            plugin.asyncReplayMessages(
                id,
                from,
                to,
                max,
                event -> {
                  if (!event.deleted()) {
                    each.accept(event);
                  }
                  return BoxedUnit.UNIT;
                })));
  }

  /** Returns the highest sequence number, deleted or not. */
  public CompletionStage<Long> highest(String id) {
    return Patterns.askWithReplyTo(
            journal, self -> new JournalProtocol.ReplayMessages(1, 0, 0, id, self), timeout)
        .thenApplyAsync(
            answer -> {
              if (answer instanceof JournalProtocol.ReplayMessagesFailure failed) {
                throw failure(failed.cause());
              }
              return ((JournalProtocol.RecoverySuccess) answer).highestSequenceNr();
            },
            Runnable::run);
  }

  public CompletionStage<Done> deleteTo(String id, long to) {
    return ask(
        Optional.empty(),
        self -> new JournalProtocol.DeleteMessagesTo(id, to, self),
        answer -> {
          if (answer instanceof DeleteMessagesFailure failed) {
            throw failure(failed.cause());
          }
          return Optional.of(Done.getInstance());
        });
  }

  /** Starts an actor that does nothing, which a journal can watch. The caller stops it. */
  public ActorRef newIdleActor() {
    return system.systemActorOf(Props.empty(), "troupe-copy-" + REQUESTS.incrementAndGet());
  }

  private IllegalStateException failure(Throwable cause) {
    return new IllegalStateException(pluginId + " has failed: " + cause, cause);
  }

  /**
   * @param onAnswer returns the result once it has the last answer
   */
  private <T> CompletionStage<T> ask(
      Optional<ActorRef> sender,
      Function<ActorRef, Object> request,
      Function<Object, Optional<T>> onAnswer) {
    CompletableFuture<T> result = new CompletableFuture<>();
    ActorRef receiver =
        system.systemActorOf(
            PortableProps.create(AbstractActor.class, () -> new Receiver<>(onAnswer, result)),
            "troupe-copy-" + REQUESTS.incrementAndGet());
    journal.tell(request.apply(receiver), sender.orElse(receiver));
    return result;
  }

  /** Takes the answers to one request. */
  private final class Receiver<T> extends AbstractActor {
    private final Function<Object, Optional<T>> onAnswer;
    private final CompletableFuture<T> result;

    private Receiver(Function<Object, Optional<T>> onAnswer, CompletableFuture<T> result) {
      this.onAnswer = onAnswer;
      this.result = result;
    }

    @Override
    public void preStart() {
      getContext().setReceiveTimeout(timeout);
    }

    @Override
    public Receive createReceive() {
      return PortableReceive.builder()
          .match(ReceiveTimeout.class, silence -> getContext().stop(getSelf()))
          .matchAny(this::onAnswer)
          .build();
    }

    private void onAnswer(Object answer) {
      try {
        onAnswer.apply(answer).ifPresent(result::complete);
      } catch (RuntimeException e) {
        result.completeExceptionally(e);
      }
      if (result.isDone()) {
        getContext().stop(getSelf());
      }
    }

    @Override
    public void postStop() {
      if (!result.isDone()) {
        result.completeExceptionally(
            new IllegalStateException(pluginId + " does not answer: see this node's log"));
      }
    }
  }
}
