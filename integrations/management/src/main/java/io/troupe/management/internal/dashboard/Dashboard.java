package io.troupe.management.internal.dashboard;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.troupe.management.internal.metrics.Sample;
import io.troupe.management.internal.routes.FindingView;
import io.troupe.management.internal.routes.Problems;
import io.troupe.management.internal.routes.Store;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.NodeNotes;
import io.troupe.sharding.spi.StoreMetrics;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last minutes of the cluster, and sends them and all that follows to the page, as
 * server-sent events. They hold no data of users. Thread-safe.
 */
public final class Dashboard {
  /** The most points of a chart, which gets one point each second. */
  private static final int MAX_POINTS = 300;

  private static final int MAX_CHANGES = 50;
  private static final int SAMPLES_BETWEEN_LEADER_SEARCHES = 3;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /**
   * A message to the page. The first has all that is kept; later ones only what is new.
   *
   * @param cluster null if it has not changed
   */
  private record Message(
      @Nullable ClusterView cluster,
      ClusterFigures.@Nullable Now now,
      NodeFigures.@Nullable Own own,
      List<String> problems,
      List<FindingView> findings,
      List<GoneNodes.Gone> gone,
      List<ClusterFigures.Point> points,
      List<Change> changes) {}

  private final ActorSystem<?> system;
  private final NodeFigures ownFigures;
  private final ClusterFigures figures = new ClusterFigures();
  private final GoneNodes goneNodes = new GoneNodes();
  private final DashboardFiles files = new DashboardFiles();
  private final Viewers viewers = new Viewers();
  private Message all =
      new Message(null, null, null, List.of(), List.of(), List.of(), List.of(), List.of());
  private @Nullable ReportExchange exchange;
  private long samples;
  private volatile Problems problems = Problems.NONE;

  /** Creates the dashboard of the meters in a registry. */
  public Dashboard(ActorSystem<?> system, PrometheusMeterRegistry registry) {
    this.system = system;
    this.ownFigures = new NodeFigures(registry);
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseServiceUnbind(),
            "troupe-dashboard",
            () -> {
              viewers.endAll(); // or the server would wait for them
              return CompletableFuture.completedStage(Done.getInstance());
            });
  }

  public void addTo(Router router, Store store) {
    // The dashboard. See docs/operate/monitoring.md.
    router.get("/troupe/", Access.OPEN, call -> now(files.get(DashboardFiles.PAGE)));
    // The stream of updates that the dashboard reads.
    router.get("/troupe/dashboard/events", Access.OPEN, call -> now(events(store)));
    // A script or a style of the dashboard.
    router.get(
        "/troupe/dashboard/{file}", Access.OPEN, call -> now(files.get(call.segment("file"))));
  }

  private static CompletionStage<HttpResponse> now(HttpResponse response) {
    return CompletableFuture.completedStage(response);
  }

  private HttpResponse events(Store store) {
    store.admin(); // refuses the request if the application has no store
    if (viewers.isFull()) {
      String detail =
          "This node shows its dashboard to %d pages already. Close one, or ask another node."
              .formatted(Viewers.MAX_VIEWERS);
      return new Problem(503, "Too many viewers", detail).toResponse();
    }
    return HttpResponse.create()
        .addHeader(RawHeader.create("X-Accel-Buffering", "no"))
        .withEntity(
            HttpEntities.createChunked(
                ContentTypes.parse("text/event-stream"), viewers.stream(() -> encode(all))));
  }

  /** Returns the problems in the figures of the last second. */
  public Problems problems() {
    return problems;
  }

  /** Takes the sample of this second. One thread at a time may call it. */
  public void onSample(Sample sample) {
    long time = System.currentTimeMillis();
    ClusterView cluster = ClusterView.of(system.name(), sample);
    long nanos = System.nanoTime();
    List<GoneNodes.Gone> gone =
        goneNodes.next(
            sample.placement().filter(Placement::isCurrent).isPresent()
                ? cluster.nodes()
                : List.of(),
            figures.fresh(nanos).values().stream().flatMap(it -> it.gone().stream()).toList(),
            time);
    if (exchange == null) {
      exchange = new ReportExchange(new NodeNotes(system), figures);
    }
    exchange.send(
        sample, ownFigures.next(sample, StoreMetrics.get(system).jobs(), gone, nanos), nanos);
    ClusterFigures.Now now =
        figures.next(cluster.nodes(), cluster.shards(), ownFigures.typeNames(), time, nanos);
    NodeFigures.Own own = ownFigures.own();
    problems =
        new Problems(now.failed().timedOut(), now.failed().refused(), now.projections().failing());
    List<Finding> found = problems.with(sample.findings(), sample.readiness());
    List<FindingView> findings = FindingView.of(found);
    List<String> lines = new ArrayList<>(Problems.lines(found));
    lines.addAll(problems.recent());
    synchronized (viewers) { // a viewer that joins gets each message once: in its first, or later
      ClusterView before = all.cluster();
      List<Change> changes = before == null ? List.of() : Change.between(before, cluster, time);
      List<ClusterFigures.Point> point = List.of(now.point());
      all =
          new Message(
              cluster,
              now,
              own,
              lines,
              findings,
              gone,
              newest(all.points(), point, MAX_POINTS),
              newest(all.changes(), changes, MAX_CHANGES));
      if (viewers.isEmpty()) {
        return;
      }
      viewers.publish(
          encode(
              new Message(
                  cluster.equals(before) ? null : cluster,
                  now,
                  own,
                  lines,
                  findings,
                  gone,
                  point,
                  changes)));
    }
    if (samples++ % SAMPLES_BETWEEN_LEADER_SEARCHES == 0) {
      StoreMetrics.get(system).findLeaders();
    }
  }

  private static <T> List<T> newest(List<T> old, List<T> added, int max) {
    return Stream.concat(old.stream(), added.stream())
        .skip(Math.max(0, old.size() + added.size() - max))
        .toList();
  }

  /** JSON has no line break, which would end the event. */
  private static ByteString encode(Message message) {
    try {
      return ByteString.fromString("data: " + MAPPER.writeValueAsString(message) + "\n\n");
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
