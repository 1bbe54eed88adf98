package io.troupe.management.internal.routes;

import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.routes.EntityReports.Busy;
import io.troupe.management.internal.routes.EntityReports.Failing;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.BusyEntities;
import io.troupe.sharding.spi.FailingEntity;
import io.troupe.sharding.spi.StoreMetrics;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Lists the failing entities, and the busiest entities and shards, of all nodes. */
public final class EntityReportRoutes {

  private static final int MAX_FAILING = 10_000;
  private static final int MAX_BUSY = 100;
  private static final int MAX_SECONDS = 10;

  private static final Problem TOO_MANY_COUNTS =
      new Problem(429, "Too many counts", "Several counts of messages are under way: ask again.");

  private final ActorSystem<?> system;
  private final Store store;
  private final DataReads reads;
  private final EntityReports reports;

  record FailureView(
      String type,
      String id,
      String persistenceId,
      int shard,
      String node,
      String step,
      long sequenceNr,
      String cause,
      String failedAt) {

    static FailureView of(NodeId node, FailingEntity it) {
      return new FailureView(
          it.type(),
          it.id(),
          it.persistenceId(),
          it.shard(),
          node.value(),
          it.step(),
          it.sequenceNr(),
          it.cause(),
          Instant.ofEpochMilli(it.failedMillis()).toString());
    }
  }

  record FailingView(
      List<FailureView> entities, int total, boolean full, List<String> silentNodes) {}

  record BusyEntity(
      String type, String id, String persistenceId, int shard, String node, double perSecond) {}

  record BusyShard(int shard, String node, double perSecond) {}

  record TopView(
      double perSecond,
      double maxError,
      List<BusyEntity> entities,
      List<BusyShard> shards,
      List<String> silentNodes) {}

  private record Answers<A>(Map<NodeId, A> byNode, List<String> silentNodes) {}

  public EntityReportRoutes(
      ActorSystem<?> system, Store store, DataReads reads, EntityReports reports) {
    this.system = system;
    this.store = store;
    this.reads = reads;
    this.reports = reports;
  }

  public void addTo(Router router) {
    // Takes `?type=T&limit=100`, and lists all types without `type`. Answers up to 10,000 entities
    // that cannot recover: `{entities[{type, id, persistenceId, shard, node, step, sequenceNr,
    // cause, failedAt}], total, full, silentNodes[]}`. `step` is `event`, `snapshot`, `state` or
    // `completion`. With `full`, more than `total` may fail. `silentNodes` may lead shards, and
    // have not answered.
    router.get("/troupe/entities/failing", Access.DATA, this::failing);
    // Takes `?seconds=2&limit=10`. Answers the busiest entities and shards: `{perSecond, maxError,
    // entities[{type, id, persistenceId, shard, node, perSecond}], shards[{shard, node,
    // perSecond}], silentNodes[]}`. `persistenceId` is made of type and id. 429 if four counts are
    // under way.
    router.get("/troupe/top", Access.DATA, this::top);
  }

  private CompletionStage<HttpResponse> failing(Call call) {
    String type = call.parameter("type").orElse("");
    int limit = (int) call.number("limit", 1, MAX_FAILING, 100);
    store.placed();
    return reads.run(
        "The nodes",
        DataReads.NO_SHARD,
        () -> askAll(node -> reports.failingOn(node, type, limit), Failing::led),
        answers -> Json.ok(failing(answers, limit)));
  }

  private static FailingView failing(Answers<Failing> answers, int limit) {
    Collection<Failing> all = answers.byNode().values();
    return new FailingView(
        answers.byNode().entrySet().stream()
            .flatMap(
                of -> of.getValue().entities().stream().map(it -> FailureView.of(of.getKey(), it)))
            .sorted(Comparator.comparing(FailureView::type).thenComparing(FailureView::id))
            .limit(limit)
            .toList(),
        all.stream().mapToInt(Failing::total).sum(),
        all.stream().anyMatch(Failing::full),
        answers.silentNodes());
  }

  private CompletionStage<HttpResponse> top(Call call) {
    int seconds = (int) call.number("seconds", 1, MAX_SECONDS, 2);
    int limit = (int) call.number("limit", 1, MAX_BUSY, 10);
    store.placed();
    return reads.run(
        "The nodes",
        DataReads.NO_SHARD,
        () -> askAll(node -> reports.busyOn(node, seconds, limit), Busy::led),
        answers -> top(answers, limit));
  }

  private static HttpResponse top(Answers<Busy> answers, int limit) {
    List<BusyEntity> entities = new ArrayList<>();
    List<BusyShard> shards = new ArrayList<>();
    double total = 0;
    double maxError = 0;
    for (Map.Entry<NodeId, Busy> answer : answers.byNode().entrySet()) {
      String node = answer.getKey().value();
      BusyEntities busiest = answer.getValue().busiest();
      if (busiest == null) {
        return TOO_MANY_COUNTS.toResponse();
      }
      double seconds = Math.max(1, busiest.nanos()) / 1e9;
      busiest
          .entities()
          .forEach(it ->
              entities.add(
                  new BusyEntity(
                      it.type(),
                      it.id(),
                      it.type() + "|" + it.id(),
                      it.shard(),
                      node,
                      it.messages() / seconds)));
      busiest
          .shards()
          .forEach((shard, messages) -> shards.add(new BusyShard(shard, node, messages / seconds)));
      total += answer.getValue().messages() / seconds;
      maxError = Math.max(maxError, busiest.maxError() / seconds);
    }
    return Json.ok(
        new TopView(
            total,
            maxError,
            highest(entities, BusyEntity::perSecond, limit),
            highest(shards, BusyShard::perSecond, limit),
            answers.silentNodes()));
  }

  private static <T> List<T> highest(List<T> all, ToDoubleFunction<T> rate, int limit) {
    return all.stream().sorted(Comparator.comparingDouble(rate).reversed()).limit(limit).toList();
  }

  /** Entities run on leaders, so no node is missed if those that answer lead all shards. */
  private <A> CompletionStage<Answers<A>> askAll(
      Function<NodeId, CompletionStage<Optional<A>>> ask, Function<A, List<Integer>> ledBy) {
    Placement placement =
        StoreMetrics.get(system).read().placement().orElseThrow(DataReads.NOT_OPEN::raised);
    List<NodeId> nodes = placement.nodes();
    return Stages.all(nodes.stream().map(ask))
        .thenApply(all -> {
          Map<NodeId, A> byNode = new TreeMap<>();
          List<String> silent = new ArrayList<>();
          for (int i = 0; i < nodes.size(); i++) {
            NodeId node = nodes.get(i);
            all.get(i).ifPresentOrElse(it -> byNode.put(node, it), () -> silent.add(node.value()));
          }
          long led = byNode.values().stream().map(ledBy).flatMap(List::stream).distinct().count();
          return new Answers<>(
              byNode, led == placement.table().keys().shards() ? List.of() : silent);
        });
  }
}
