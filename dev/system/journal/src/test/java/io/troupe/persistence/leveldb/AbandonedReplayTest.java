package io.troupe.persistence.leveldb;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Test;

/** An actor gives a recovery up and is restarted, and then the rest of that replay comes. */
class AbandonedReplayTest extends OnJournal {
  private static final int EVENTS = 600;

  /** An abandoned replay ends with its page, which holds this event and the middle one. */
  private static final int LATER_IN_PAGE = 500;

  private static final AtomicInteger IN_THE_MIDDLE = new AtomicInteger();
  private static final CompletableFuture<Boolean> SECOND_HAS_BEGUN = new CompletableFuture<>();
  private static final CompletableFuture<Boolean> FIRST_HAS_ENDED = new CompletableFuture<>();

  @Override
  protected Config config(Path directory) {
    return ConfigFactory.parseString(
            """
            troupe.persistence.leveldb.journal {
              recovery-event-timeout = 500ms
              event-adapters.stalling = "%s"
              event-adapter-bindings { "java.lang.Integer" = stalling }
            }
            """
                .formatted(Stalling.class.getName()))
        .withFallback(Plugins.config(directory, true));
  }

  /** Has the second half of the first replay come between the halves of the next one. */
  public static final class Stalling implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      if (event.equals(EVENTS / 2)) {
        if (IN_THE_MIDDLE.incrementAndGet() == 1) {
          get(SECOND_HAS_BEGUN);
        } else {
          SECOND_HAS_BEGUN.complete(true);
          get(FIRST_HAS_ENDED);
        }
      } else if (event.equals(LATER_IN_PAGE)) {
        FIRST_HAS_ENDED.complete(true);
      }
      return EventSeq.single(event);
    }
  }

  /** Answers with a digest of its events that depends on their order. */
  private static final class Folder extends EventSourcedBehavior<ActorRef<Long>, Integer, Long> {
    Folder(String id) {
      super(
          PersistenceId.ofUniqueId(id),
          SupervisorStrategy.restartWithBackoff(Duration.ofMillis(1), Duration.ofMillis(1), 0));
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<ActorRef<Long>, Integer, Long> commandHandler() {
      return (digest, replyTo) -> Effect().reply(replyTo, digest);
    }

    @Override
    public EventHandler<Long, Integer> eventHandler() {
      return (digest, event) -> 31 * digest + event;
    }
  }

  @Test
  void the_rest_of_a_replay_does_not_reach_the_next_incarnation() {
    journal.write(
        JournalDriver.atomic(id, WRITER, 1, IntStream.rangeClosed(1, EVENTS).boxed().toArray()));

    long digest =
        get(
            AskPattern.<ActorRef<Long>, Long>ask(
                Adapter.spawnAnonymous(journal.system(), new Folder(id)),
                replyTo -> replyTo,
                Duration.ofMinutes(1),
                Adapter.toTyped(journal.system()).scheduler()));

    assertThat(IN_THE_MIDDLE).hasValueGreaterThan(1);
    assertThat(digest)
        .isEqualTo(numbers(1, EVENTS).stream().reduce(0L, (sum, event) -> 31 * sum + event));
  }
}
