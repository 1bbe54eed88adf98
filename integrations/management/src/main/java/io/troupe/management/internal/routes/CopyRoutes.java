package io.troupe.management.internal.routes;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.troupe.actors.spi.Stages;
import io.troupe.management.internal.jobs.Jobs;
import io.troupe.management.internal.security.PluginRules;
import io.troupe.management.spi.Call;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.management.spi.Router;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.ShardingAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.TimeBasedUUID;

/** Starts the jobs that copy data from or to other plugins of Pekko Persistence. */
public final class CopyRoutes {
  private static final long MAX_ID_LIST_BYTES = 128L << 20;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final Store store;
  private final Jobs jobs;
  private final PluginRules rules;
  private final IdList idList = new IdList(MAX_ID_LIST_BYTES);

  public CopyRoutes(Store store, Jobs jobs, PluginRules rules) {
    this.store = store;
    this.jobs = jobs;
    this.rules = rules;
  }

  public void addTo(Router router) {
    // Takes `{journal?, snapshotStore?, stateStore?, types?[], splitTags?[],
    // leaveSendsAndTimers?}`: the first three are plugin ids, and the last is `true` or `false`.
    // Starts a job with the result of an export and `offsets{tag: offset}`, which are texts. See
    // docs/migrate/export.md.
    router.post("/troupe/copy", this::copyTo);
    // Takes `{journal?, snapshotStore?, stateStore?, readJournal?, types?[], splitTags?[], tags?[],
    // ids?[], idList?, leaveUnlistedIds?}`, which are the options of
    // `troupe copy`. An empty `tags` says that there are none. Starts a job with the result of an
    // export.
    router.post("/troupe/copy-from", this::copyFrom);
    // Collects more ids than one request holds, up to 128 MiB of memory. Takes `{ids[], idList?}`,
    // and answers `{idList, ids}`: a name and a count. Send the name with each further part, and
    // with the copy job. A node keeps only its newest list, until a copy job uses it.
    router.post("/troupe/copy-from/ids", this::addIds);
  }

  private CompletionStage<HttpResponse> copyTo(Call call) {
    Body body =
        Body.of(
            call,
            "journal",
            "snapshotStore",
            "stateStore",
            "leaveSendsAndTimers",
            "types",
            "splitTags");
    CopySource target = sourceOf(body);
    boolean leaves = body.flag("leaveSendsAndTimers");
    List<String> plugins = pluginsOf(body);
    plugins.forEach(rules::requireTarget);
    ShardingAdmin admin = store.admin();
    return JobRoutes.begun(
        call,
        jobs.<ObjectNode>start(
            "copy",
            String.join(",", plugins),
            progress ->
                admin
                    .copyTo(target, leaves, progress)
                    .thenCompose(result -> withOffsets(result, admin, target.journal())),
            view -> view));
  }

  private static CompletionStage<AdminResult<ObjectNode>> withOffsets(
      AdminResult<Copied> result, ShardingAdmin admin, Optional<String> journal) {
    return result.<CompletionStage<AdminResult<ObjectNode>>>match(
        done -> viewOf(done.value(), admin, journal).thenApply(AdminResult.Done::new),
        refused -> CompletableFuture.completedStage(new AdminResult.Refused<>(refused.message())),
        unknown -> CompletableFuture.completedStage(new AdminResult.Unknown<>(unknown.message())));
  }

  /** The copy is done, also if its offsets cannot be read. */
  private static CompletionStage<ObjectNode> viewOf(
      Copied copied, ShardingAdmin admin, Optional<String> journal) {
    ObjectNode view = MAPPER.valueToTree(copied);
    ObjectNode offsets = view.putObject("offsets");
    if (journal.isEmpty()) {
      return CompletableFuture.completedStage(view);
    }
    return admin
        .offsetsOfCopy(journal.get())
        .handle((found, failure) -> {
          if (failure == null) {
            found.forEach((tag, offset) -> offsets.put(tag, textOf(offset)));
          } else {
            view.withArray("warnings")
                .add(
                    "the offsets for projections could not be read; copy again to get them: "
                        + Stages.causeOf(failure).getMessage());
          }
          return view;
        });
  }

  /** A number is a text too, as it may be too large for JavaScript's numbers. */
  private static String textOf(Offset offset) {
    if (offset instanceof Sequence number) {
      return Long.toString(number.value());
    }
    return offset instanceof TimeBasedUUID uuid ? uuid.value().toString() : offset.toString();
  }

  private CompletionStage<HttpResponse> copyFrom(Call call) {
    Body body =
        Body.of(
            call,
            "journal",
            "snapshotStore",
            "stateStore",
            "readJournal",
            "tags",
            "ids",
            "idList",
            "leaveUnlistedIds",
            "types",
            "splitTags");
    CopySource source = sourceOf(body);
    if (source.journal().isEmpty() && source.stateStore().isEmpty()) {
      return Problem.badRequest("Name a \"journal\", a \"stateStore\" or both.").toStage();
    }
    List<String> plugins = pluginsOf(body);
    plugins.forEach(rules::requireSource);
    source.readJournal().ifPresent(rules::requireSource);
    List<String> ids = new ArrayList<>(body.optionalTexts("ids").orElse(List.of()));
    ShardingAdmin admin = store.admin();
    body.optionalText("idList").map(idList::take).ifPresent(ids::addAll);
    return JobRoutes.begun(
        call,
        jobs.<Copied>start(
            "copy-from",
            String.join(",", plugins),
            progress -> admin.copyFrom(source.withIds(ids), progress),
            copied -> copied));
  }

  private static CopySource sourceOf(Body body) {
    CopySource source = CopySource.empty();
    source = body.optionalText("journal").map(source::withJournal).orElse(source);
    source = body.optionalText("snapshotStore").map(source::withSnapshotStore).orElse(source);
    source = body.optionalText("stateStore").map(source::withStateStore).orElse(source);
    source = body.optionalText("readJournal").map(source::withReadJournal).orElse(source);
    source = body.optionalTexts("tags").map(source::withTags).orElse(source);
    source = body.flag("leaveUnlistedIds") ? source.leavingUnlistedIds() : source;
    try {
      source = body.optionalTexts("types").map(source::withTypes).orElse(source);
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest("In the field \"types\", " + e.getMessage() + ".").raised();
    }
    source = body.optionalTexts("splitTags").map(source::withSplitTags).orElse(source);
    return source;
  }

  private static List<String> pluginsOf(Body body) {
    return Stream.of("journal", "snapshotStore", "stateStore")
        .flatMap(field -> body.optionalText(field).stream())
        .toList();
  }

  private CompletionStage<HttpResponse> addIds(Call call) {
    Body body = Body.of(call, "idList", "ids");
    // A node that cannot copy says so now, when the caller can still turn to another node.
    store.admin();
    return CompletableFuture.completedStage(
        Json.ok(idList.add(body.optionalText("idList"), body.texts("ids"))));
  }
}
