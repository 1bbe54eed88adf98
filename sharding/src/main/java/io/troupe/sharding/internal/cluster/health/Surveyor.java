package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.ShardingDispatcher;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.SystemActors;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Answer;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Note;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Origin;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Release;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Asks the nodes of the store for their reports, and answers their questions. The messages take
 * Troupe's own port if they can. They may overtake each other: a release that comes before its
 * question only leaves a reservation to end by itself. Thread-safe.
 */
public final class Surveyor {
  private static final String NAME = "troupe-health";
  static final String PATH = "/system/" + NAME;

  /** The time for which other nodes are waited for. */
  public static final Duration TIMEOUT = Duration.ofSeconds(2);

  /** Bounds the surveys that this node makes at a time, and the questions that it works on. */
  private static final int MAX_OPEN = 256;

  /** Completes a node's report. */
  interface Reporter {
    NodeReport report(
        List<NodeReport.Stop> reserved,
        SortedMap<GroupId, ReplicaReport> replicas,
        boolean isRoutine);
  }

  private final NodeId self;
  private final long run;
  private final ReplicaHost host;
  private final Notes notes;
  private final Steps steps;
  private final Reporter reporter;
  private final Consumer<Question> onQuestion;
  private final Reservations reservations;
  private final AtomicLong lastNumber;
  private final Semaphore answering = new Semaphore(MAX_OPEN);
  private final Map<Long, Map<NodeId, ReportParts>> open = new ConcurrentHashMap<>();
  private final OwnReplicas replicas;

  /** The answers to the last routine survey. */
  private volatile Map<NodeId, ReportParts> lastRoutine = Map.of();

  /**
   * @param onQuestion hears of each question, and must return at once
   */
  Surveyor(
      long run, ReplicaHost host, Steps steps, Reporter reporter, Consumer<Question> onQuestion) {
    this.self = host.self().orElseThrow();
    this.run = run;
    this.host = host;
    this.notes = new Notes(host, this::send);
    this.steps = steps;
    this.replicas = new OwnReplicas(run, host, steps);
    this.reporter = reporter;
    this.onQuestion = onQuestion;
    this.reservations = new Reservations(host.surroundings()::nanoTime);
    this.lastNumber = new AtomicLong(run); // an answer to an earlier run fits no question
  }

  /** Starts the actor that takes the messages of other nodes. */
  void listen(ActorSystem<?> system) {
    SystemActors.startStateless(
        system,
        Behaviors.<HealthMessage>receive((_, message) -> {
          receive(message);
          return Behaviors.same();
        }),
        NAME,
        ShardingDispatcher.SELECTOR);
  }

  Notes notes() {
    return notes;
  }

  Origin newQuestion() {
    return new Origin(self, run, lastNumber.incrementAndGet());
  }

  /** Returns the reports that come in time, from this node and the reachable ones. */
  public CompletionStage<Survey> survey(Placement placement, Duration limit) {
    return survey(placement, new Question(newQuestion(), Optional.empty()), limit);
  }

  /** Surveys the nodes, each of which reserves the stop, and looks at the others at once. */
  public CompletionStage<Survey> announce(
      NodeReport.Stop stop, Placement placement, Duration limit) {
    return survey(placement, new Question(newQuestion(), Optional.of(stop)), limit);
  }

  CompletionStage<Survey> survey(Placement placement, Question question, Duration limit) {
    return ask(addressees(Survey.nodesOf(placement)), question, limit)
        .thenApply(reports -> new Survey(placement, reports));
  }

  /**
   * Returns the reports as {@link #survey} does, and as fresh. A node whose replicas have not
   * changed since the last call only says so.
   */
  CompletionStage<List<NodeReport>> askRoutinely(List<NodeId> nodes) {
    Origin origin = newQuestion();
    Map<NodeId, ReportParts> answers = new TreeMap<>();
    for (NodeId node : addressees(nodes)) {
      ReportParts last = lastRoutine.get(node);
      answers.put(node, new ReportParts(last == null ? Edition.NONE : last.edition()));
    }
    lastRoutine = answers;
    return collect(
        answers,
        origin.number(),
        known -> new Question(origin, Optional.empty(), OptionalLong.of(known.number())),
        TIMEOUT);
  }

  /** Asks a node for the random id of its run; empty if it does not answer. */
  public CompletionStage<OptionalLong> runOf(NodeId node) {
    return reportOf(node).thenApply(report -> report.stream().mapToLong(NodeReport::run).findAny());
  }

  /** Asks a node for the groups in which its replica counts; empty if it does not answer. */
  public CompletionStage<Optional<Set<GroupId>>> groupsThatCountOn(NodeId node) {
    return reportOf(node).thenApply(report -> report.map(NodeReport::countingGroups));
  }

  private CompletionStage<Optional<NodeReport>> reportOf(NodeId node) {
    if (!node.equals(self) && !host.isReachable(node)) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    return ask(List.of(node), new Question(newQuestion(), Optional.empty()), TIMEOUT)
        .thenApply(reports -> reports.stream().findAny());
  }

  /** Returns the reports of these nodes that come in time. */
  CompletionStage<List<NodeReport>> ask(List<NodeId> nodes, Question question, Duration limit) {
    Map<NodeId, ReportParts> answers = new TreeMap<>();
    nodes.forEach(node -> answers.put(node, new ReportParts(Edition.NONE)));
    return collect(answers, question.origin().number(), known -> question, limit);
  }

  private CompletionStage<List<NodeReport>> collect(
      Map<NodeId, ReportParts> answers,
      long number,
      Function<Edition, Question> question,
      Duration limit) {
    if (open.size() >= MAX_OPEN) {
      return CompletableFuture.failedStage(
          new IllegalStateException("node " + self + " has too many questions to answer"));
    }

    List<CompletableFuture<NodeReport>> reports =
        answers.values().stream().map(ReportParts::whole).toList();

    open.put(number, answers);
    answers.forEach((node, awaited) -> send(node, question.apply(awaited.edition())));
    return steps
        .atMost(limit, CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new)))
        .whenComplete((ended, failure) -> open.remove(number))
        .thenApply(ended ->
            reports.stream()
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .toList());
  }

  /** Ends the reservation that a question has made. One that this misses ends by itself. */
  void release(Placement placement, Origin question) {
    addressees(Survey.nodesOf(placement)).forEach(node -> send(node, new Release(question)));
  }

  private List<NodeId> addressees(List<NodeId> nodes) {
    return Stream.concat(Stream.of(self), nodes.stream().filter(host::isReachable))
        .distinct()
        .toList();
  }

  private void send(NodeId node, HealthMessage message) {
    if (node.equals(self)) {
      receive(message);
    } else {
      host.tell(node, PATH, message);
    }
  }

  private void receive(HealthMessage message) {
    switch (message) {
      case Question question -> answer(question);
      case Note note -> notes.receive(note);
      case Answer answer ->
          Optional.ofNullable(open.get(answer.number()))
              .map(answers -> answers.get(answer.report().node()))
              .ifPresent(awaited -> awaited.add(answer));
      case Release(Origin origin) -> reservations.release(origin);
    }
  }

  /** A node that cannot hold the reservation stays silent, and so is not counted on. */
  private void answer(Question question) {
    Origin origin = question.origin();
    onQuestion.accept(question);
    if (question.reserve().map(stop -> reservations.add(origin, stop)).orElse(true)
        && answering.tryAcquire()) {
      boolean isRoutine = question.edition().isPresent() && !origin.node().equals(self);
      CompletionStage<List<Answer>> answer =
          replicas
              .collect(/* asksAll= */ !isRoutine)
              .whenComplete((now, failure) -> answering.release())
              .thenApply(now ->
                  ReportParts.split(
                      question,
                      reporter.report(reservations.now(), now.replicas(), isRoutine),
                      now.number()));
      answer.thenAccept(parts -> parts.forEach(part -> send(origin.node(), part)));
    }
  }
}
