package io.troupe.sharding.internal.entity.warmup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.LeaderUser;
import io.troupe.actors.Leadership;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Takes the place of a shard's group in the warm-up. It has no replica, and this node always leads
 * it. It accepts each command and forgets it. Each persistence id has one event, no snapshot and no
 * used key. Immutable.
 */
final class WarmUpGroup implements HostedGroup<Command, Query, Reply> {
  private static final Duration LEASE = Duration.ofSeconds(1);
  private static final Reply DONE =
      Reply.newBuilder().setDone(Done.newBuilder().setNewest(1)).build();

  private final NodeRun run;
  private final Item onlyEvent;

  /**
   * @param onlyEvent has the sequence number 1
   */
  WarmUpGroup(NodeRun run, Event onlyEvent) {
    this.run = run;
    this.onlyEvent =
        Item.newBuilder()
            .setNumber(1)
            .setBytes(EventRecord.newBuilder().setEvent(onlyEvent).build().toByteString())
            .build();
  }

  private Reply answer(Query query) {
    Page.Builder page = Page.newBuilder().setIsEnd(true);
    Reply.Builder reply = Reply.newBuilder();
    if (query.hasEvents()) {
      return reply.setPage(page.addItems(onlyEvent)).build();
    } else if (query.hasSnapshot()) {
      return reply.setPage(page).build();
    } else if (query.hasKeys()) {
      reply.getKeysBuilder().addStates(KeyState.getDefaultInstance());
      return reply.build();
    }
    return DONE;
  }

  private static Outcome<Reply> committed(Reply reply) {
    return new Outcome.Committed<>(reply, 1);
  }

  @Override
  public GroupId id() {
    return new GroupId("warm-up");
  }

  @Override
  public CompletionStage<Outcome<Reply>> write(Command command) {
    return completedStage(committed(DONE));
  }

  @Override
  public void write(Command command, Consumer<Outcome<Reply>> done) {
    done.accept(committed(DONE));
  }

  @Override
  public <T> void write(
      Command command, ActorRef<T> replyTo, Function<? super Outcome<Reply>, ? extends T> adapt) {
    replyTo.tell(adapt.apply(committed(DONE)));
  }

  @Override
  public CompletionStage<Outcome<Reply>> read(Query query) {
    return completedStage(committed(answer(query)));
  }

  @Override
  public <T> void read(
      Query query, ActorRef<T> replyTo, Function<? super Outcome<Reply>, ? extends T> adapt) {
    replyTo.tell(adapt.apply(committed(answer(query))));
  }

  @Override
  public CompletionStage<Outcome<Reply>> readLocal(Query query) {
    return read(query);
  }

  @Override
  public CompletionStage<Outcome<Reply>> readLocalUnlessBehind(Query query) {
    return read(query);
  }

  @Override
  public void watchLeader(Consumer<Leadership> watcher) {
    watcher.accept(new Leadership(1, Optional.of(run.self())));
  }

  @Override
  public CompletionStage<LeaderConfirmation> claimLease(long term) {
    return completedStage(new LeaderConfirmation(true, run.clock().getAsLong() + LEASE.toNanos()));
  }

  @Override
  public CompletionStage<LeaderConfirmation> confirmLeader(long term) {
    return claimLease(term);
  }

  @Override
  public CompletionStage<LeaderConfirmation> confirmLeader(long term, Map<NodeId, Long> brought) {
    return claimLease(term);
  }

  // The rest follows from having no replica, and no other member.

  @Override
  public void setWatched(boolean isWatched) {}

  @Override
  public void beforeHandOver(LeaderUser user) {}

  @Override
  public void offerLeadership(NodeId target) {}

  @Override
  public void transferLeadership(Optional<NodeId> target) {}

  @Override
  public void preferSuccessors(Supplier<List<NodeId>> successors) {}

  @Override
  public CompletionStage<Map<NodeId, Long>> lag() {
    return completedStage(Map.of());
  }

  @Override
  public CompletionStage<Optional<ReplicaReport>> report() {
    return completedStage(Optional.empty());
  }

  @Override
  public Optional<ReplicaReport> unchangedReport() {
    return Optional.empty();
  }

  @Override
  public CompletionStage<GroupStatus> status() {
    return withoutReplica();
  }

  @Override
  public CompletionStage<Boolean> dropLogUpTo(long index) {
    return withoutReplica();
  }

  @Override
  public CompletionStage<Void> failure() {
    return new CompletableFuture<>();
  }

  private static <T> CompletionStage<T> withoutReplica() {
    return CompletableFuture.failedStage(new IllegalStateException("the warm-up has no replica"));
  }
}
