package io.troupe.management.internal.routes;

import io.troupe.management.internal.jobs.JobView;
import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.spi.Access;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** Shows jobs, and starts those that repair the store or change its replicas. */
public final class JobRoutes {
  private final Store store;
  private final Jobs jobs;

  public JobRoutes(Store store, Jobs jobs) {
    this.store = store;
    this.jobs = jobs;
  }

  public void addTo(Router router) {
    // Answers this node's [jobs](#jobs), the newest first.
    router.get("/troupe/jobs", Access.WATCH, this::list);
    // Answers one job of this node.
    router.get("/troupe/jobs/{id}", Access.WATCH, this::show);
    // Starts a job with the result `{groups[]}`.
    router.post("/troupe/nodes/{node}/replace", this::replace);
    // Takes `{survivors[]}`. Starts a job with the result `{groups[]}`. Send it to each survivor.
    router.post("/troupe/recover", this::recover);
    // Takes `{replicas}`. Starts a job that changes the number of replicas, with the result
    // `{replicas}`. See docs/operate/scaling.md.
    router.post("/troupe/replicas", this::setReplicas);
  }

  /** Answers 202, with the job's path behind whatever prefix the request had. */
  static CompletionStage<HttpResponse> begun(Call call, JobView job) {
    String location = call.prefix() + "/troupe/jobs/" + job.id();
    return CompletableFuture.completedStage(
        Json.response(202, job).addHeader(RawHeader.create("Location", location)));
  }

  private CompletionStage<HttpResponse> list(Call call) {
    return CompletableFuture.completedStage(
        Json.ok(jobs.all().stream().map(job -> shownTo(call, job)).toList()));
  }

  private static JobView shownTo(Call call, JobView job) {
    return call.mayReadData() ? job : job.withoutData();
  }

  private CompletionStage<HttpResponse> show(Call call) {
    String id = call.segment("id");
    return CompletableFuture.completedStage(
        jobs.find(id)
            .map(job -> Json.ok(shownTo(call, job)))
            .orElseGet(() ->
                new Problem(
                        404,
                        "No such job",
                        "This node has no job %s. A node knows only its own latest jobs, and forgets them when it stops: the job may have been done, wholly or in part."
                            .formatted(id))
                    .toResponse()));
  }

  private CompletionStage<HttpResponse> replace(Call call) {
    NodeId node = NodeRoutes.node(call);
    ShardingAdmin admin = store.admin();
    return begun(
        call,
        jobs.start("replace", node.value(), progress -> admin.replace(node), JobRoutes::groups));
  }

  private CompletionStage<HttpResponse> recover(Call call) {
    List<String> names = Body.of(call, "survivors").texts("survivors");
    List<NodeId> survivors = names.stream().map(Call::nodeId).toList();
    ShardingAdmin admin = store.admin();
    return begun(
        call,
        jobs.start(
            "recover",
            String.join(",", names),
            progress -> admin.recover(survivors),
            JobRoutes::groups));
  }

  private CompletionStage<HttpResponse> setReplicas(Call call) {
    int replicas =
        (int) Math.min(Integer.MAX_VALUE, Body.of(call, "replicas").positiveNumber("replicas"));
    ShardingAdmin admin = store.admin();
    return begun(
        call,
        jobs.start(
            "replicas",
            String.valueOf(replicas),
            progress -> admin.setReplicas(replicas, progress),
            placement -> Map.of("replicas", placement.nodesOf(0).size())));
  }

  private static Object groups(List<GroupId> groups) {
    return Map.of("groups", groups.stream().map(GroupId::value).toList());
  }
}
