package io.troupe.simulator.actors;

import io.troupe.actors.Group;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.simulator.Sometimes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Does what people do in a cluster with shards, at any node that runs: they drain nodes and admit
 * them again, and have those whose disk was lost taken in anew.
 */
final class ShardOperator {
  private static final long BETWEEN_DRAINS_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long BETWEEN_TRIES_NANOS = Duration.ofMillis(500).toNanos();

  /** The group does not count on the node. */
  private static final String NO_VOTER = "only another voter can be renewed";

  private final ActorWorld<?> world;
  private final List<String> groupNames;
  private final RandomGenerator random;

  /** The nodes whose disk was lost, and the groups that have not taken them in yet. */
  private final Map<NodeId, TreeSet<String>> lost = new LinkedHashMap<>();

  ShardOperator(ActorWorld<?> world, ActorScenario scenario, RandomGenerator random) {
    int shards = scenario.settings().getInt("troupe.sharding.shards");
    this.world = world;
    this.groupNames =
        Stream.concat(
                Stream.of("ring"), IntStream.range(0, shards).mapToObj(shard -> "shard-" + shard))
            .toList();
    this.random = random;
  }

  /** Has a node give its shards away, or take some again, every now and then. */
  void keepDraining(long endNanos) {
    Runnable step = () -> change(world.anyNode(random).id(), random.nextBoolean());
    world.keepDoing(random, 2 * BETWEEN_DRAINS_NANOS, endNanos, step);
  }

  /** Asks for another number of replicas every now and then, also in the middle of a change. */
  void keepChangingReplicas(long endNanos) {
    world.keepDoing(random, BETWEEN_DRAINS_NANOS, endNanos, this::changeReplicas);
  }

  private void changeReplicas() {
    int replicas = random.nextInt(3, world.nodes().size() + 1);
    ask("replicas " + replicas, admin -> admin.setReplicas(replicas, progress -> {}));
  }

  void admitAll() {
    world.nodes().forEach(node -> change(node, false));
  }

  private Optional<ActorNode.Life<?>> anybody() {
    return Optional.ofNullable(world.anyNode(random).life());
  }

  private void change(NodeId node, boolean drains) {
    String what = (drains ? "drain " : "admit ") + node;
    ask(what, admin -> drains ? admin.drain(node) : admin.admit(node));
  }

  private void ask(String what, Function<ShardingAdmin, CompletionStage<?>> change) {
    anybody()
        .map(life -> change.apply(ShardingAdmin.get(life.system())))
        .ifPresent(it -> it.thenAccept(result -> world.trace().record("operator", what, result)));
  }

  private void record(String what, Object done, Throwable refusal) {
    world.trace().record("operator", what, done == null ? refusal : done);
  }

  /** Has all groups take in a node with the empty disk that it has now. */
  void renew(NodeId node) {
    TreeSet<String> groups = new TreeSet<>(groupNames);
    if (lost.put(node, groups) == null) {
      renewNext(node);
    }
  }

  private void renewNext(NodeId node) {
    TreeSet<String> open = lost.getOrDefault(node, new TreeSet<>());
    if (open.isEmpty()) {
      lost.remove(node);
      world.coverage().count(Sometimes.WIPED_NODE_REPLACED);
      return;
    }
    anybody().ifPresent(life -> open.forEach(group -> renew(node, group, life.groups())));
    world.after(BETWEEN_TRIES_NANOS, () -> renewNext(node));
  }

  private void renew(NodeId node, String name, List<Group<?, ?, ?>> groups) {
    groups.stream()
        .filter(group -> group.id().equals(new GroupId(name)))
        .forEach(group ->
            group
                .renewMember(node)
                .whenComplete((members, refusal) -> {
                  record("renew " + node + " in " + name, members, refusal);
                  if (members != null || needsNoRenewal(node, String.valueOf(refusal))) {
                    Optional.ofNullable(lost.get(node)).ifPresent(all -> all.remove(name));
                  }
                }));
  }

  /** A node that is about to become a voter may become one with the log that it has lost. */
  private static boolean needsNoRenewal(NodeId node, String refusal) {
    return refusal.contains(NO_VOTER) && !refusal.matches(".*, soon .*\\b" + node + "\\b.*");
  }

  /** Returns whether a node waits to be taken in. */
  boolean isBusy() {
    return !lost.isEmpty();
  }
}
