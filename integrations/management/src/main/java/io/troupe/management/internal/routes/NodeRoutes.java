package io.troupe.management.internal.routes;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ShardingStatus;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.sharding.spi.StorePresence;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** The status and health of the store, and the changes that are decided at once. */
public final class NodeRoutes {
  private final ActorSystem<?> system;
  private final Store store;
  private final OldCopyDecisions withoutStore;
  private final Supplier<Problems> inFigures;

  record HealthView(
      String node, boolean healthy, List<String> problems, List<FindingView> findings) {}

  record AnswerView(String node, boolean yes, List<String> reasons) {}

  public NodeRoutes(ActorSystem<?> system, Store store, Supplier<Problems> inFigures) {
    this.system = system;
    this.store = store;
    this.withoutStore = new OldCopyDecisions(system);
    this.inFigures = inFigures;
  }

  public void addTo(Router router) {
    // Answers a [status](#status).
    router.get("/troupe/status", Access.OPEN, call -> status());
    // Answers `{node, healthy, problems[], findings[]}`, of the store alone: without the failing
    // projections that a status has.
    router.get("/troupe/health", Access.OPEN, call -> health());
    // Whether this node is ready: `{node, yes, reasons[]}`, with 200 for yes and 503 for no.
    router.get("/troupe/ready", Access.OPEN, call -> store.readiness().thenApply(this::ofSelf));
    // Whether this node is alive: `{node, yes, reasons[]}`, with 200 for yes and 503 for no.
    router.get("/troupe/alive", Access.OPEN, call -> store.liveness().thenApply(this::ofSelf));
    // Whether this node may stop: `{node, yes, reasons[]}`, with 200 for yes and 503 for no. A yes
    // reserves the stop for 21 s, which holds up other restarts, so do not poll it. It works on a
    // read-only node.
    router.get("/troupe/can-stop", Access.RESERVATION, call -> canStop(store.admin().self()));
    // As `/troupe/can-stop`, for the node that is named.
    router.get("/troupe/nodes/{node}/can-stop", Access.RESERVATION, call -> canStop(node(call)));
    // Bootstraps a cluster with an empty store on nodes that wait for a command, and lets this node
    // bootstrap the application's groups. Answers a status, or `{}` if it has bootstrapped no
    // store.
    router.post("/troupe/init", call -> init());
    // Answers a status, once the drain is decided. The node is empty when its `holds` is 0 and it
    // has left `ringVoters`.
    router.post(
        "/troupe/nodes/{node}/drain",
        call -> store.admin().drain(node(call)).thenCompose(this::decided));
    // Answers a status, once the admission is decided.
    router.post(
        "/troupe/nodes/{node}/admit",
        call -> store.admin().admit(node(call)).thenCompose(this::decided));
    // Answers a status, once a node that has voted with a stale disk counts again. The store goes
    // on without the writes that the stale disk has made it forget. Without a store, the answer is
    // `{}`.
    router.post(
        "/troupe/nodes/{node}/admit-old-copy",
        call ->
            store.isAbsent()
                ? withoutStore.admit(node(call))
                : store.admin().admitOldCopy(node(call)).thenCompose(this::decided));
    // Answers a status, once this node has taken back the replicas that it had set aside because of
    // a stale or cloned disk. They run from its next start, without the writes that were made on
    // the side of that disk. Without a store, the answer is `{}`.
    router.post(
        "/troupe/reject-copy",
        call ->
            store.isAbsent()
                ? withoutStore.reject()
                : store.admin().rejectCopy().thenCompose(this::decided));
  }

  static NodeId node(Call call) {
    return Call.nodeId(call.segment("node"));
  }

  private CompletionStage<HttpResponse> init() {
    if (store.isAbsent()) {
      return Troupe.get(system).init().thenApply(_ -> Json.ok(Map.of()));
    }
    boolean isOnlyForGroups =
        store.admin().health().isPresent() && ReplicaHost.get(system).awaitsInit();
    return store
        .admin()
        .init()
        .thenCompose(result ->
            isOnlyForGroups && result instanceof AdminResult.Done
                ? CompletableFuture.completedStage(Json.ok(Map.of()))
                : decided(result));
  }

  private CompletionStage<HttpResponse> status() {
    return store.placed().status().thenApply(status -> response(status.placement(), status));
  }

  private CompletionStage<HttpResponse> health() {
    ShardingAdmin admin = store.admin();
    List<Finding> findings =
        admin
            .health()
            .map(Health::findings)
            .orElseGet(() -> admin.readiness().reasons().stream().map(Problems::notReady).toList());
    return CompletableFuture.completedStage(
        Json.ok(
            new HealthView(
                admin.self().value(),
                findings.isEmpty(),
                Problems.lines(findings),
                FindingView.of(findings))));
  }

  private CompletionStage<HttpResponse> canStop(NodeId node) {
    return store.admin().canStop(node).thenApply(answer -> response(node.value(), answer));
  }

  private HttpResponse response(Placement placement, ShardingStatus status) {
    Problems found = inFigures.get();
    List<Finding> problems =
        found.with(status.health().findings(), ShardingAdmin.get(system).readiness());
    return Json.ok(
        StatusView.of(placement, status, problems, found.recent(), StorePresence.nodes(system)));
  }

  private HttpResponse ofSelf(HealthAnswer answer) {
    return response(Troupe.get(system).self().map(NodeId::value).orElse(""), answer);
  }

  private static HttpResponse response(String node, HealthAnswer answer) {
    return Json.response(
        answer.isYes() ? 200 : 503, new AnswerView(node, answer.isYes(), answer.reasons()));
  }

  private CompletionStage<HttpResponse> decided(AdminResult<Placement> result) {
    return result.match(
        done -> store.admin().status().thenApply(status -> response(done.value(), status)),
        refused -> new Problem(409, "Nothing changed", refused.message()).toStage(),
        unknown -> Problem.changeUnknown(unknown.message()).toStage());
  }
}
