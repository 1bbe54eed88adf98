package io.troupe.actors.internal.group.client;

import static java.util.Objects.requireNonNull;

import io.troupe.actors.GroupStatus;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.LeaderUser;
import io.troupe.actors.Leadership;
import io.troupe.actors.MembersChangeException;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.common.Caller;
import io.troupe.actors.internal.common.Callers;
import io.troupe.actors.internal.common.Replies;
import io.troupe.actors.internal.common.SupervisorActor;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.ReplicaSettings;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.actors.spi.ReplicaReport;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.Bytes;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.RoleKind;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * A group as its users see it. Encodes on the caller's thread, admits or refuses, and tells the
 * replica: no other actor, no ask. Thread-safe.
 *
 * <p>Counting requests here bounds them in all mailboxes. A bounded mailbox would drop Raft's own
 * messages too, and the timeout of an ask could not tell a rejection from an unknown outcome.
 */
public final class GroupHandle<C, Q, R> implements HostedGroup<C, Q, R> {
  private final ReplicatedGroup<C, Q, R> group;
  private final Callers<ReplicaCommand, Outcome<R>> callers;
  private final Surroundings surroundings;
  private final LeadershipUsers users;
  private final AtomicReference<@Nullable ReplicaReport> unchanged = new AtomicReference<>();

  public GroupHandle(
      ReplicatedGroup<C, Q, R> group,
      ReplicaSettings settings,
      ByteBudget budget,
      Surroundings surroundings) {
    this.group = group;
    this.users = new LeadershipUsers(group.id());
    this.surroundings = surroundings;
    this.callers =
        new Callers<>(
            "group " + group.id(),
            settings.requests(),
            budget,
            new Outcomes<>(),
            surroundings::nanoTime);
  }

  /** Returns what the group consists of. */
  public ReplicatedGroup<C, Q, R> description() {
    return group;
  }

  @Override
  public GroupId id() {
    return group.id();
  }

  @Override
  public CompletionStage<Outcome<R>> write(C command) {
    CompletableFuture<Outcome<R>> result = new CompletableFuture<>();
    write(command, result::complete);
    return result;
  }

  @Override
  public void write(C command, Consumer<Outcome<R>> done) {
    requireNonNull(command, "command");
    Bytes encoded = Bytes.wrap(group.commands().encode(command));
    Optional<Caller<Outcome<R>>> caller = callers.admit(encoded, done);
    if (caller.isPresent()) {
      callers.tell(new Request.Write(encoded, replyTo(caller.get()), caller.get().askedNanos()));
    }
  }

  @Override
  public <T> void write(
      C command, ActorRef<T> replyTo, Function<? super Outcome<R>, ? extends T> adapt) {
    write(command, Replies.to(replyTo, adapt));
  }

  @Override
  public CompletionStage<Outcome<R>> read(Q query) {
    requireNonNull(query, "query");
    CompletableFuture<Outcome<R>> result = new CompletableFuture<>();
    read(query, 0, result::complete);
    return result;
  }

  @Override
  public CompletionStage<Outcome<R>> read(Q query, Duration maxAge) {
    requireNonNull(query, "query");
    requireNonNull(maxAge, "maxAge");
    CompletableFuture<Outcome<R>> result = new CompletableFuture<>();
    read(query, maxAge.toNanos(), result::complete);
    return result;
  }

  @Override
  public <T> void read(
      Q query, ActorRef<T> replyTo, Function<? super Outcome<R>, ? extends T> adapt) {
    read(requireNonNull(query, "query"), 0, Replies.to(replyTo, adapt));
  }

  @Override
  public CompletionStage<Outcome<R>> readLocal(Q query) {
    requireNonNull(query, "query");
    return readStale(query, false);
  }

  @Override
  public CompletionStage<Outcome<R>> readLocalUnlessBehind(Q query) {
    return readStale(query, true);
  }

  private CompletionStage<Outcome<R>> readStale(Q query, boolean mayAskLeader) {
    CompletableFuture<Outcome<R>> result = new CompletableFuture<>();
    callers
        .admit(0, result::complete)
        .ifPresent(caller ->
            callers.tell(new ClientCommand.LocalRead(query, replyTo(caller), mayAskLeader)));
    return result;
  }

  @Override
  public CompletionStage<GroupStatus> status() {
    CompletableFuture<GroupStatus> result = new CompletableFuture<>();
    callers.tell(new ClientCommand.GetStatus(result));
    return result;
  }

  @Override
  public CompletionStage<Map<NodeId, Long>> lag() {
    CompletableFuture<Map<NodeId, Long>> result = new CompletableFuture<>();
    callers.tell(new ClientCommand.GetLag(result));
    return result;
  }

  @Override
  public CompletionStage<Boolean> dropLogUpTo(long index) {
    CompletableFuture<Boolean> isDropped = new CompletableFuture<>();
    callers.tell(new ClientCommand.DropLog(index, isDropped));
    return isDropped;
  }

  @Override
  public CompletionStage<Optional<ReplicaReport>> report() {
    CompletableFuture<Optional<ReplicaReport>> result = new CompletableFuture<>();
    unchanged.set(null);
    callers.tell(new ClientCommand.GetReport(result, unchanged));
    return result;
  }

  @Override
  public Optional<ReplicaReport> unchangedReport() {
    return Optional.ofNullable(unchanged.get());
  }

  @Override
  public void watchLeader(Consumer<Leadership> watcher) {
    users.watch(requireNonNull(watcher, "watcher"));
  }

  @Override
  public CompletionStage<LeaderConfirmation> confirmLeader(long term) {
    return confirmLeader(term, Map.of());
  }

  @Override
  public CompletionStage<LeaderConfirmation> confirmLeader(long term, Map<NodeId, Long> brought) {
    return confirmLeader(term, /* byQuorum= */ true, Map.copyOf(brought));
  }

  @Override
  public CompletionStage<LeaderConfirmation> claimLease(long term) {
    return confirmLeader(term, /* byQuorum= */ false, Map.of());
  }

  private CompletionStage<LeaderConfirmation> confirmLeader(
      long term, boolean byQuorum, Map<NodeId, Long> brought) {
    CompletableFuture<LeaderConfirmation> result = new CompletableFuture<>();
    callers.tell(new ClientCommand.ConfirmLeader(term, byQuorum, brought, result));
    return result;
  }

  @Override
  public void setWatched(boolean isWatched) {
    users.setWatched(isWatched);
  }

  @Override
  public void beforeHandOver(LeaderUser user) {
    users.add(requireNonNull(user, "user"));
  }

  @Override
  public void preferSuccessors(Supplier<List<NodeId>> successors) {
    users.preferSuccessors(requireNonNull(successors, "successors"));
  }

  /** Returns the watchers and users that were registered with this handle. */
  public LeadershipUsers users() {
    return users;
  }

  @Override
  public void transferLeadership(Optional<NodeId> target) {
    handOver(requireNonNull(target, "target"));
  }

  /** Returns who leads, as far as is known here. */
  public Optional<NodeId> leader() {
    return users.leader();
  }

  public CompletionStage<Done> handOver(Optional<NodeId> target) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    callers.tell(new ClientCommand.HandOver(target, done));
    return done;
  }

  /**
   * Has this node's replica, if there is one, answer nobody any more. Fails with a {@link
   * io.troupe.actors.MembersChangeException}, and changes nothing, if the replica may be a member.
   *
   * @param nodes that have the group now, as far as is known
   */
  public CompletionStage<Done> retire(List<NodeId> nodes) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    callers.tell(new ClientCommand.Retire(nodes, done));
    return done;
  }

  @Override
  public void offerLeadership(NodeId target) {
    callers.tell(new ClientCommand.OfferLeadership(requireNonNull(target, "target")));
  }

  @Override
  public void askForLeaderAt(NodeId node) {
    callers.tell(new ClientCommand.AskForLeaderAt(requireNonNull(node, "node")));
  }

  @Override
  public CompletionStage<Members> changeMembers(Collection<NodeId> voters) {
    requireNonNull(voters, "voters");
    return change(Members.of(voters).voters(), Optional.empty(), List.of());
  }

  @Override
  public CompletionStage<Members> changeMembers(Collection<NodeId> from, Collection<NodeId> to) {
    requireNonNull(from, "from");
    requireNonNull(to, "to");
    List<NodeId> before = Members.of(from).voters();
    List<NodeId> voters = Members.of(to).voters();
    if (!before.equals(voters)) {
      return change(voters, Optional.empty(), before);
    }
    return membersOfLeader()
        .thenApply(members -> {
          if (!members.next().equals(before)) {
            throw new MembersChangeException.Refused(
                "group %s: the change starts from %s, but the members are %s; repeat it with those"
                    .formatted(id(), before, members));
          }
          return members;
        });
  }

  /** Returns the members as the leader has them; a follower may not have heard of a change. */
  private CompletionStage<Members> membersOfLeader() {
    return status()
        .handle((own, noReplica) -> Optional.ofNullable(own))
        .thenCompose(own -> {
          if (own.isPresent() && own.get().role() == RoleKind.LEADER) {
            return CompletableFuture.completedStage(own.get().members());
          }
          CompletableFuture<Members> told = new CompletableFuture<>();
          callers.tell(
              new Request.ReadIndex(
                  new MembersReply(id(), told), surroundings.nanoTime(), /* isWatched= */ false));
          return told;
        });
  }

  @Override
  public CompletionStage<Members> renewMember(NodeId lost) {
    requireNonNull(lost, "lost");
    return change(List.of(), Optional.of(lost), List.of());
  }

  @Override
  public CompletionStage<Done> destroy() {
    return change(List.of(), Optional.empty(), List.of()).thenApply(ended -> Done.getInstance());
  }

  @Override
  public CompletionStage<Members> goOnAlone() {
    CompletableFuture<Members> result = new CompletableFuture<>();
    ReplyTo reply = new MembersReply(id(), result);
    callers.tell(new ClientCommand.GoOnAlone(reply, surroundings.nanoTime()));
    return result;
  }

  private CompletionStage<Members> change(
      List<NodeId> voters, Optional<NodeId> renewed, List<NodeId> from) {
    CompletableFuture<Members> result = new CompletableFuture<>();
    ReplyTo reply = new MembersReply(id(), result);
    callers.tell(new Request.Change(voters, renewed, from, reply, surroundings.nanoTime()));
    return result;
  }

  @Override
  public CompletionStage<Void> failure() {
    return callers.failure();
  }

  /** Returns the child that the supervisor runs for this group, with {@code behavior}. */
  public SupervisorActor.Child child(Behavior<ReplicaCommand> behavior) {
    return new SupervisedGroup(behavior, callers, users);
  }

  /** The group's actor on this node has stopped, and another one starts at once. */
  public void replaced() {
    callers.replaced();
    users.forgetLeader();
  }

  public Callers<?, ?> callers() {
    return callers;
  }

  private void read(Q query, long maxAgeNanos, Consumer<Outcome<R>> done) {
    Optional<Caller<Outcome<R>>> caller = callers.admit(0, done);
    if (caller.isPresent()) {
      callers.tell(
          new Request.Read(query, replyTo(caller.get()), caller.get().askedNanos(), maxAgeNanos));
    }
  }

  private ReplyTo replyTo(Caller<Outcome<R>> caller) {
    return new LocalReply<>(group.replies(), caller);
  }

  private record Outcomes<R>() implements Callers.Outcomes<Outcome<R>> {
    @Override
    public Outcome<R> rejected(Outcome.Reason reason, String message) {
      return new Outcome.Rejected<>(reason, message);
    }

    @Override
    public Outcome<R> unknown(String message) {
      return new Outcome.Unknown<>(message);
    }
  }
}
