package io.troupe.actors;

import static java.util.Objects.requireNonNull;

import io.troupe.protocols.GroupId;
import java.util.function.Supplier;

/**
 * Describes a group: its name, its state machine and how its values become bytes. The voters are
 * configured under {@code troupe.groups.<id>.voters}.
 *
 * @param id the same on all nodes; it must never change
 * @param machine makes the state machine of this node's replica, in its initial state
 * @param isOnDisk whether the machine is a {@link DiskStateMachine}
 */
public record ReplicatedGroup<C, Q, R>(
    GroupId id,
    Supplier<? extends StateMachine<C, Q, R>> machine,
    boolean isOnDisk,
    Codec<C> commands,
    Codec<Q> queries,
    Codec<R> replies) {

  /** Refuses null. */
  public ReplicatedGroup {
    requireNonNull(id, "id");
    requireNonNull(machine, "machine");
    requireNonNull(commands, "commands");
    requireNonNull(queries, "queries");
    requireNonNull(replies, "replies");
  }

  public static <C, Q, R> ReplicatedGroup<C, Q, R> of(
      String id,
      Supplier<? extends StateMachine<C, Q, R>> machine,
      Codec<C> commands,
      Codec<Q> queries,
      Codec<R> replies) {
    requireNonNull(id, "id");
    return new ReplicatedGroup<>(new GroupId(id), machine, false, commands, queries, replies);
  }

  /** Describes a group whose state machine keeps its state on disk, and may block on it. */
  public static <C, Q, R> ReplicatedGroup<C, Q, R> onDisk(
      String id,
      Supplier<? extends DiskStateMachine<C, Q, R>> machine,
      Codec<C> commands,
      Codec<Q> queries,
      Codec<R> replies) {
    requireNonNull(id, "id");
    return new ReplicatedGroup<>(new GroupId(id), machine, true, commands, queries, replies);
  }
}
