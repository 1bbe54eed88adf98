package io.troupe.management.internal.routes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.management.internal.server.BoundedServer;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.spi.BusyEntities;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.NodeNotes;
import io.troupe.sharding.spi.StoreMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.jspecify.annotations.Nullable;

/** Asks nodes which of their entities fail or are busy, and answers such questions. Thread-safe. */
public final class EntityReports {

  static final Topic<FailingQuestion> FAILING_QUESTIONS =
      new Topic<>("failing-question-1", FailingQuestion.class);
  static final Topic<Failing> FAILING = new Topic<>("failing-answer-1", Failing.class);
  static final Topic<BusyQuestion> BUSY_QUESTIONS =
      new Topic<>("busy-question-1", BusyQuestion.class);
  static final Topic<Busy> BUSY = new Topic<>("busy-answer-1", Busy.class);

  static final Comparator<FailingEntity> BY_NAME =
      Comparator.comparing(FailingEntity::type).thenComparing(FailingEntity::id);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The bytes of the entities in one note. Artery's frames have 32 KiB at least. */
  private static final int MAX_BYTES = 24 << 10;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  /**
   * @param type empty for all
   * @param after the last entity of the previous answer
   */
  record FailingQuestion(long number, String type, int limit, @Nullable FailingEntity after) {}

  /**
   * @param led the shards that the node leads
   * @param total also of those that are not in this answer
   * @param full whether the node has no room to list more entities of a type
   */
  record Failing(
      long number, List<Integer> led, int total, boolean full, List<FailingEntity> entities) {}

  record BusyQuestion(long number, int seconds, int limit) {}

  /**
   * @param messages also of the shards that are not in this answer
   * @param busiest null if the node has too many counts under way
   */
  record Busy(long number, List<Integer> led, long messages, @Nullable BusyEntities busiest) {}

  private final ActorSystem<?> system;
  private final OpenQuestions<Failing> failing;
  private final OpenQuestions<Busy> busy;
  private @Nullable NodeNotes notes;

  public EntityReports(ActorSystem<?> system) {
    this.system = system;
    this.failing = new OpenQuestions<>(system);
    this.busy = new OpenQuestions<>(system);
  }

  /** Begins to answer, unless it has begun. Call it only when the store runs. */
  public void listen() {
    notes();
  }

  private synchronized NodeNotes notes() {
    if (notes == null) {
      notes = new NodeNotes(system);
      FAILING.listen(notes, (node, answer) -> failing.onAnswer(answer.number(), answer));
      BUSY.listen(notes, (node, answer) -> busy.onAnswer(answer.number(), answer));
      FAILING_QUESTIONS.listen(
          notes,
          (node, question) -> executor().execute(() -> send(node, FAILING, answer(question))));
      BUSY_QUESTIONS.listen(notes, this::count);
    }
    return notes;
  }

  private Executor executor() {
    return system.dispatchers().lookup(DispatcherSelector.fromConfig(BoundedServer.DISPATCHER));
  }

  private <T> boolean send(NodeId node, Topic<T> topic, T note) {
    return notes().send(node, topic.name(), topic.encode(note));
  }

  /** Returns the first failing entities of a node; empty if the node does not answer. */
  CompletionStage<Optional<Failing>> failingOn(NodeId node, String type, int limit) {
    return addPages(node, type, limit, new ArrayList<>()).exceptionally(late -> Optional.empty());
  }

  private CompletionStage<Optional<Failing>> addPages(
      NodeId node, String type, int limit, List<FailingEntity> all) {
    FailingEntity after = all.isEmpty() ? null : all.get(all.size() - 1);
    return failing
        .ask(
            TIMEOUT,
            number ->
                send(
                    node,
                    FAILING_QUESTIONS,
                    new FailingQuestion(number, type, limit - all.size(), after)))
        .thenComposeAsync(
            page -> {
              boolean hasGrown = page.isPresent() && all.addAll(page.get().entities());
              return hasGrown && all.size() < limit
                  ? addPages(node, type, limit, all)
                  : CompletableFuture.completedStage(
                      page.map(it ->
                          new Failing(
                              it.number(),
                              it.led(),
                              Math.max(it.total(), all.size()),
                              it.full(),
                              all)));
            },
            executor());
  }

  private Failing answer(FailingQuestion question) {
    StoreMetrics store = StoreMetrics.get(system);
    Predicate<String> isAsked = type -> question.type().isEmpty() || question.type().equals(type);
    List<FailingEntity> all =
        store.failingEntities().stream().filter(it -> isAsked.test(it.type())).toList();
    FailingEntity after = question.after();
    return new Failing(
        question.number(),
        ledShards(),
        all.size(),
        store.failingCounts().entrySet().stream()
            .anyMatch(
                it -> isAsked.test(it.getKey()) && it.getValue() == FailingEntity.MAX_OF_TYPE),
        fitting(
            all.stream().dropWhile(it -> after != null && BY_NAME.compare(it, after) <= 0).toList(),
            question.limit()));
  }

  /** Has a node count its messages for some seconds; empty if the node does not answer. */
  CompletionStage<Optional<Busy>> busyOn(NodeId node, int seconds, int limit) {
    return busy.ask(
            TIMEOUT.plusSeconds(seconds),
            number -> send(node, BUSY_QUESTIONS, new BusyQuestion(number, seconds, limit)))
        .exceptionally(late -> Optional.empty());
  }

  private void count(NodeId asker, BusyQuestion question) {
    StoreMetrics.get(system)
        .countMessages(Duration.ofSeconds(question.seconds()))
        .ifPresentOrElse(
            count ->
                count.thenAcceptAsync(all -> send(asker, BUSY, answer(question, all)), executor()),
            () -> send(asker, BUSY, new Busy(question.number(), List.of(), 0, null)));
  }

  private Busy answer(BusyQuestion question, BusyEntities all) {
    Map<Integer, Long> shards =
        all.shards().entrySet().stream()
            .sorted(Map.Entry.<Integer, Long>comparingByValue().reversed())
            .limit(question.limit())
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    return new Busy(
        question.number(),
        ledShards(),
        all.shards().values().stream().mapToLong(Long::longValue).sum(),
        new BusyEntities(
            all.nanos(), shards, fitting(all.entities(), question.limit()), all.maxError()));
  }

  private List<Integer> ledShards() {
    NodeId self = ShardingAdmin.get(system).self();
    return StoreMetrics.get(system).read().leaders().entrySet().stream()
        .filter(leader -> leader.getValue().equals(self))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the first entities that fit into a note, without those that are too large for any. */
  static <T> List<T> fitting(List<T> entities, int limit) {
    List<T> taken = new ArrayList<>();
    int bytes = 0;
    for (T entity : entities) {
      int size = MAPPER.valueToTree(entity).toString().getBytes(UTF_8).length + 1;
      if (size <= MAX_BYTES) {
        bytes += size;
        if (bytes > MAX_BYTES || taken.size() == limit) {
          break;
        }
        taken.add(entity);
      }
    }
    return taken;
  }
}
