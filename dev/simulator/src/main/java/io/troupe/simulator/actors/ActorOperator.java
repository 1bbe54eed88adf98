package io.troupe.simulator.actors;

import io.troupe.actors.Group;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.simulator.Sometimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Changes the members of the group as people do, at any node that runs: has nodes whose disk was
 * lost taken in again, and in some runs moves the group to other nodes all the time.
 */
final class ActorOperator {
  private static final long BETWEEN_TRIES_NANOS = Duration.ofMillis(200).toNanos();

  /** Longer than a request may take; a node that has crashed never answers. */
  private static final long TIMEOUT_NANOS = Duration.ofSeconds(5).toNanos();

  /** The group has moved away from a node whose disk was lost: nobody misses it. */
  private static final String NO_VOTER = "only another voter can be renewed";

  /** With fewer, one lost disk could be a majority. */
  private static final int MIN_VOTERS = 3;

  private final ActorSimulation world;
  private final RandomGenerator random;
  private final Set<ActorNode<?>> lost = new LinkedHashSet<>();
  private boolean isGathered;
  private int asked;

  ActorOperator(ActorSimulation world, RandomGenerator random) {
    this.world = world;
    this.random = random;
  }

  /** Has the group take in {@code node} with the empty disk that it has now. */
  void renew(ActorNode<?> node) {
    if (lost.add(node)) {
      renewNext();
    }
  }

  /** Returns whether a node waits to be taken in, or an answer is awaited. */
  boolean isBusy() {
    return !lost.isEmpty() || asked > 0;
  }

  private void renewNext() {
    lost.stream()
        .findFirst()
        .ifPresent(next ->
            ask(
                "renew " + next.id(),
                group -> group.renewMember(next.id()),
                refusal -> {
                  if (refusal.isEmpty() || refusal.get().contains(NO_VOTER)) {
                    world.coverage().count(Sometimes.WIPED_NODE_REPLACED);
                    lost.remove(next);
                  }
                },
                this::renewNext));
  }

  /**
   * Moves the group to other nodes every now and then, or has one that has lost nothing taken in
   * anew, until {@code endNanos}.
   *
   * @param mayRenew whether to do the latter
   */
  void keepMoving(boolean mayRenew, long intervalNanos, long endNanos) {
    world.keepDoing(random, 2 * intervalNanos, endNanos, () -> move(mayRenew));
  }

  private void move(boolean mayRenew) {
    if (mayRenew && lost.isEmpty() && random.nextInt(4) == 0) {
      NodeId any = world.anyNode(random).id();
      ask("renew " + any, group -> group.renewMember(any), refusal -> {}, () -> {});
    } else if (lost.isEmpty()) {
      List<NodeId> voters = new ArrayList<>(world.nodes());
      for (int left = random.nextInt(voters.size() - MIN_VOTERS + 1); left > 0; left--) {
        voters.remove(random.nextInt(voters.size()));
      }
      ask("move to " + voters, group -> group.changeMembers(voters), refusal -> {}, () -> {});
    }
  }

  /** Makes all nodes members, and asks until the leader says that they are. */
  void gather() {
    String done = "the members are " + Members.of(world.nodes()) + " already";
    if (!isGathered) {
      ask(
          "gather",
          group -> group.changeMembers(world.nodes()),
          refusal -> isGathered = refusal.filter(why -> why.endsWith(done)).isPresent(),
          this::gather);
    }
  }

  /** Returns whether all nodes are members. */
  boolean isGathered() {
    return isGathered;
  }

  /**
   * Asks any node. Goes on with {@code next} some time after the answer, or without one.
   *
   * @param answered is given why nothing is changed, or nothing
   */
  private void ask(
      String what,
      Function<Group<?, ?, ?>, CompletionStage<Members>> change,
      Consumer<Optional<String>> answered,
      Runnable next) {
    ActorNode.Life<Group<String, String, String>> life = world.anyNode(random).life();
    if (life == null) {
      world.after(BETWEEN_TRIES_NANOS, next);
      return;
    }
    asked++;
    boolean[] isOver = new boolean[1];
    Runnable end =
        () -> {
          if (!isOver[0]) {
            isOver[0] = true;
            asked--;
            world.after(BETWEEN_TRIES_NANOS, next);
          }
        };
    change
        .apply(life.part())
        .whenComplete((members, refusal) -> {
          world.trace().record("operator", what, members == null ? refusal : members);
          if (!isOver[0]) {
            answered.accept(Optional.ofNullable(refusal).map(Throwable::getMessage));
          }
          end.run();
        });
    world.after(TIMEOUT_NANOS, end);
  }
}
