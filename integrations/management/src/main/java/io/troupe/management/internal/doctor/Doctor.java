package io.troupe.management.internal.doctor;

import io.troupe.management.internal.routes.OpenQuestions;
import io.troupe.management.internal.routes.Store;
import io.troupe.management.internal.routes.Topic;
import io.troupe.management.internal.security.Exposure;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.spi.Checkup;
import io.troupe.sharding.spi.NodeNotes;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
import org.jspecify.annotations.Nullable;

/**
 * The Pekko extension that asks all nodes for their examinations, and answers such questions. One
 * round of questions runs at a time, and serves all who wait. Thread-safe.
 */
public final class Doctor implements Extension {

  private static final ExtensionId<Doctor> ID =
      new ExtensionId<>() {
        @Override
        public Doctor createExtension(ActorSystem<?> system) {
          return new Doctor(system);
        }
      };

  private static final Topic<Question> QUESTIONS = new Topic<>("doctor-question-1", Question.class);
  private static final Topic<Reply> REPLIES = new Topic<>("doctor-answer-1", Reply.class);
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(5);

  /** The route is open, so its callers must not be able to keep all nodes busy. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  private static final Duration FRESH_FOR_METRICS = Duration.ofMinutes(1);

  record Question(long number) {}

  record Reply(long number, Checkup.Answer answer) {}

  private final ActorSystem<?> system;
  private final DoctorSettings settings;
  private final Executor blocking;
  private final OpenQuestions<Checkup.Answer> questions;
  private volatile boolean isPortOnNetwork;
  private volatile @Nullable Diagnosis last;
  private @Nullable NodeNotes notes;
  private @Nullable CompletableFuture<Diagnosis> round;
  private long roundNanos;
  private @Nullable CompletableFuture<Checkup.Answer> examination;

  private Doctor(ActorSystem<?> system) {
    this.system = system;
    this.settings = DoctorSettings.read(system.settings().config());
    this.blocking =
        system.dispatchers().lookup(DispatcherSelector.fromConfig("troupe.io-dispatcher"));
    this.questions = new OpenQuestions<>(system);
  }

  public static Doctor get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Takes the address of the management port, once a server has it. */
  public void setPort(InetSocketAddress address) {
    isPortOnNetwork = Exposure.isBeyondLoopback(address);
  }

  public void addTo(Router router, Store store) {
    // Asks all nodes what they lack for production. Answers `{production, ok, nodes[], findings[],
    // unchecked[], accepted[]}`: the last three hold findings as a [status](#status) does. See
    // docs/operate/doctor.md.
    router.get(
        "/troupe/doctor",
        Access.OPEN,
        call -> {
          store.placed();
          return diagnosis(FRESH).thenApply(Json::ok);
        });
  }

  /** Returns the result of the last round that has ended. */
  public Optional<Diagnosis> last() {
    return Optional.ofNullable(last);
  }

  /**
   * Begins to answer, and keeps {@link #last} at most a minute old while the node is ready. Call it
   * often, once the store runs.
   */
  public void tick(boolean isReady) {
    notes();
    if (isReady) {
      var _ = diagnosis(FRESH_FOR_METRICS);
    }
  }

  private synchronized NodeNotes notes() {
    if (notes == null) {
      notes = new NodeNotes(system);
      QUESTIONS.listen(notes, this::answer);
      REPLIES.listen(notes, (node, reply) -> questions.onAnswer(reply.number(), reply.answer()));
    }
    return notes;
  }

  private void answer(NodeId asker, Question question) {
    examination()
        .thenAccept(answer ->
            notes()
                .send(asker, REPLIES.name(), REPLIES.encode(new Reply(question.number(), answer))));
  }

  /** A disk that hangs takes one thread, and its node counts as silent. */
  private synchronized CompletionStage<Checkup.Answer> examination() {
    if (examination == null || examination.isDone()) {
      examination =
          CompletableFuture.supplyAsync(() -> Checkup.examine(system, isPortOnNetwork), blocking);
    }
    return examination;
  }

  private synchronized CompletionStage<Diagnosis> diagnosis(Duration maxAge) {
    if (round == null || (round.isDone() && System.nanoTime() - roundNanos >= maxAge.toNanos())) {
      roundNanos = System.nanoTime();
      round = CompletableFuture.completedFuture(system).thenComposeAsync(any -> askAll(), blocking);
    }
    return round;
  }

  private CompletionStage<Diagnosis> askAll() {
    Map<NodeId, CompletableFuture<Optional<Checkup.Answer>>> asked = new TreeMap<>();
    for (NodeId node : Checkup.nodes(system)) {
      asked.put(
          node,
          questions
              .ask(
                  NODE_TIMEOUT,
                  number ->
                      notes().send(node, QUESTIONS.name(), QUESTIONS.encode(new Question(number))))
              .exceptionally(late -> Optional.empty())
              .toCompletableFuture());
    }
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> {
          Map<NodeId, Optional<Checkup.Answer>> answers = new TreeMap<>();
          asked.forEach((node, answer) -> answers.put(node, answer.join()));
          Diagnosis now = judge(answers);
          last = now;
          return now;
        });
  }

  /** Silence does not show that a cluster is a developer's. */
  private Diagnosis judge(Map<NodeId, Optional<Checkup.Answer>> answers) {
    List<String> nodes =
        answers.entrySet().stream()
            .filter(it -> it.getValue().isPresent())
            .map(it -> it.getKey().value())
            .toList();
    boolean hasServer =
        nodes.isEmpty()
            || answers.values().stream()
                .flatMap(Optional::stream)
                .anyMatch(Checkup.Answer::isOfServer);
    return hasServer
        ? Diagnosis.of(nodes, Checkup.judge(system, answers), settings.accepted())
        : Diagnosis.ofDeveloper(nodes);
  }
}
