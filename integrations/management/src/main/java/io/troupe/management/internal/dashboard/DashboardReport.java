package io.troupe.management.internal.dashboard;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.internal.routes.Topic;
import io.troupe.sharding.spi.DeliveryLevels;
import io.troupe.sharding.spi.JobSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one node tells the dashboards of all nodes. It has nothing for each shard or entity, and no
 * data of users.
 *
 * @param run a random number that changes when the node restarts
 * @param types those with a figure above 0
 * @param lag the entries that other nodes lack in the shards that this node leads, if any
 */
record DashboardReport(
    long run,
    Asks asks,
    Latencies latencies,
    List<TypeFigures> types,
    Map<String, Long> lag,
    Deliveries deliveries,
    Workers projections,
    List<JobSummary> jobs,
    List<GoneNodes.Gone> gone) {
  static final Topic<DashboardReport> TOPIC = new Topic<>("figures-1", DashboardReport.class);

  /**
   * The asks that were made on the node.
   *
   * @param answered per second
   * @param failed since the node's start
   * @param failedLately in the last five minutes
   */
  record Asks(double answered, Failures failed, Failures failedLately) {}

  /** Numbers of asks. One that was interrupted counts as timed out. */
  record Failures(long timedOut, long refused) {
    static final Failures NONE = new Failures(0, 0);

    Failures plus(Failures other) {
      return new Failures(timedOut + other.timedOut, refused + other.refused);
    }

    /** Returns the growth since earlier numbers. */
    Failures since(Failures earlier) {
      return new Failures(
          Math.max(0, timedOut - earlier.timedOut), Math.max(0, refused - earlier.refused));
    }

    Failures atLeast(Failures other) {
      return plus(other.since(this));
    }
  }

  /** The times of the last five seconds. */
  record Latencies(Times ask, Times persist, Times sync) {
    static final Latencies NONE = new Latencies(Times.NONE, Times.NONE, Times.NONE);

    Latencies plus(Latencies other) {
      return new Latencies(ask.plus(other.ask), persist.plus(other.persist), sync.plus(other.sync));
    }
  }

  /**
   * One entity type: rates per second, and what was dropped or has failed since the node's start.
   */
  record TypeFigures(
      String name,
      double entities,
      double events,
      double messages,
      double held,
      double dropped,
      double refused,
      double timedOut) {
    static TypeFigures unused(String name) {
      return new TypeFigures(name, 0, 0, 0, 0, 0, 0, 0);
    }

    TypeFigures plus(TypeFigures other) {
      return new TypeFigures(
          name,
          entities + other.entities,
          events + other.events,
          messages + other.messages,
          held + other.held,
          dropped + other.dropped,
          refused + other.refused,
          timedOut + other.timedOut);
    }
  }

  /**
   * The sends, timers and calls of the shards that the node leads.
   *
   * @param calls the first kinds that wait or are paused. The JSON lacks it if there are none
   */
  record Deliveries(
      long sends,
      long timers,
      long failing,
      long oldestDueMillis,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Calls> calls) {
    static final Deliveries NONE = new Deliveries(0, 0, 0, 0, List.of());
    private static final int MAX_KINDS = 20;

    static Deliveries of(DeliveryLevels led) {
      List<Calls> calls = new ArrayList<>();
      new TreeMap<>(led.calls())
          .forEach(
              (kind, it) -> calls.add(new Calls(kind, it.waiting(), it.failing(), it.isPaused())));
      return new Deliveries(
          led.sends(),
          led.timers(),
          led.failing(),
          led.oldestDueAge().toMillis(),
          calls.stream().filter(it -> it.waiting() > 0 || it.paused()).limit(MAX_KINDS).toList());
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Deliveries read(JsonNode json) {
      List<Calls> calls = new ArrayList<>();
      for (JsonNode it : json.path("calls")) {
        calls.add(
            new Calls(
                it.required("kind").asText(),
                it.required("waiting").asLong(),
                it.required("failing").asLong(),
                it.required("paused").asBoolean()));
      }
      return new Deliveries(
          json.required("sends").asLong(),
          json.required("timers").asLong(),
          json.required("failing").asLong(),
          json.required("oldestDueMillis").asLong(),
          calls);
    }

    Deliveries plus(Deliveries other) {
      Map<String, Calls> byKind = new TreeMap<>();
      Stream.concat(calls.stream(), other.calls.stream())
          .forEach(it -> byKind.merge(it.kind(), it, Calls::plus));
      return new Deliveries(
          sends + other.sends,
          timers + other.timers,
          failing + other.failing,
          Math.max(oldestDueMillis, other.oldestDueMillis),
          List.copyOf(byKind.values()));
    }
  }

  /** The calls of one kind. */
  record Calls(String kind, long waiting, long failing, boolean paused) {
    Calls plus(Calls other) {
      return new Calls(
          kind, waiting + other.waiting, failing + other.failing, paused || other.paused);
    }
  }

  /** The workers of projections whose offsets are in the shards that the node leads. */
  record Workers(long all, long failing) {
    static final Workers NONE = new Workers(0, 0);

    Workers plus(Workers other) {
      return new Workers(all + other.all, failing + other.failing);
    }
  }
}
