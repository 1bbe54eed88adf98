package io.troupe.actors.internal.group.client;

import io.troupe.actors.LeaderUser;
import io.troupe.actors.Leadership;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The code on this node that depends on who leads a group: watchers, and users that must finish
 * before this node hands over. Thread-safe.
 */
public final class LeadershipUsers {
  private static final Logger LOG = LoggerFactory.getLogger(LeadershipUsers.class);

  private final GroupId group;
  private final List<Consumer<Leadership>> watchers = new ArrayList<>();
  private final List<LeaderUser> users = new ArrayList<>();
  private final AtomicLong changes = new AtomicLong();
  private volatile Supplier<List<NodeId>> successors = List::of;
  private volatile Leadership leadership = new Leadership(0, Optional.empty());

  private volatile boolean isWatched;

  LeadershipUsers(GroupId group) {
    this.group = group;
  }

  /** Tells {@code watcher} who leads, now and after each change. */
  synchronized void watch(Consumer<Leadership> watcher) {
    watchers.add(watcher);
    tell(watcher, leadership);
  }

  synchronized void add(LeaderUser user) {
    users.add(user);
    changes.incrementAndGet();
  }

  void setWatched(boolean now) {
    isWatched = now;
  }

  /** Returns whether code on this node waits to hear of the leader's commits. */
  public boolean isWatched() {
    return isWatched;
  }

  void preferSuccessors(Supplier<List<NodeId>> preferred) {
    successors = preferred;
  }

  /** Returns the nodes that should lead after this one; none if any will do. */
  public List<NodeId> successors() {
    return successors.get();
  }

  Optional<NodeId> leader() {
    return leadership.leader();
  }

  /** Tells the watchers who leads now. */
  public synchronized void leaderChanged(Leadership now) {
    leadership = now;
    changes.incrementAndGet();
    watchers.forEach(watcher -> tell(watcher, now));
  }

  /** Tells the watchers that no leader is known. */
  synchronized void forgetLeader() {
    leaderChanged(new Leadership(leadership.term(), Optional.empty()));
  }

  /** Tells one watcher. An exception from it harms neither the other watchers nor the replica. */
  private void tell(Consumer<Leadership> watcher, Leadership now) {
    try {
      watcher.accept(now);
    } catch (OutOfMemoryError memory) {
      throw memory;
    } catch (RuntimeException | Error thrown) {
      LOG.error("group {}: a callback given to watchLeader threw on {}", group, now, thrown);
    }
  }

  /**
   * Returns a number that grows when a user is added, or the watchers are told who leads. A user
   * may rely on this node again after either, although {@link #finish} was called before.
   */
  public long changes() {
    return changes.get();
  }

  /** Has all users finish, see {@link LeaderUser}; fails if one refuses. */
  public synchronized CompletionStage<Void> finish(boolean mayRefuse) {
    return CompletableFuture.allOf(
        users.stream().map(user -> finish(user, mayRefuse)).toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Done> finish(LeaderUser user, boolean mayRefuse) {
    try {
      return user.finish(mayRefuse).toCompletableFuture();
    } catch (RuntimeException thrown) {
      LOG.error(
          "group {}: a LeaderUser threw; the leadership transfer goes on without it",
          group,
          thrown);
      return CompletableFuture.completedFuture(Done.getInstance());
    }
  }
}
