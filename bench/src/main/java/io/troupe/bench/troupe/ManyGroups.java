package io.troupe.bench.troupe;

import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Completion;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.Values;
import io.troupe.bench.group.ReplicatedGroups;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Many Troupe groups on the same three nodes. Each counts what is written to it. Writes go to one
 * group after the other, and to whoever led it when the load began.
 */
public final class ManyGroups implements ReplicatedGroups {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Nodes nodes;
  private final List<List<Group<ByteBuffer, ByteBuffer, ByteBuffer>>> groups = new ArrayList<>();
  private final AtomicLongArray acknowledged;
  private final int[] leaders;

  /** Starts them; returns when each has a leader. */
  public ManyGroups(ClusterSpec spec, int count) {
    this.acknowledged = new AtomicLongArray(count);
    this.leaders = new int[count];
    this.nodes = TroupeNodes.startAll(spec, sections(count));
    for (int i = 0; i < count; i++) {
      List<Group<ByteBuffer, ByteBuffer, ByteBuffer>> replicas = new ArrayList<>();
      for (ActorSystem<Void> system : nodes.systems()) {
        replicas.add(Troupe.get(system).start(group(i)));
      }
      groups.add(replicas);
    }
    findLeaders();
  }

  /**
   * Returns the settings of so many groups. They stand in one object: the parser would copy that
   * object for each line with a full path, in quadratic time.
   */
  private static String sections(int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> id(i) + ".voters = [node-0, node-1, node-2]")
        .collect(Collectors.joining("\n", "troupe.groups {\n", "\n}"));
  }

  static String id(int group) {
    return "bench-" + group;
  }

  static ReplicatedGroup<ByteBuffer, ByteBuffer, ByteBuffer> group(int number) {
    return ReplicatedGroup.of(
        id(number),
        CountingMachine::new,
        ValueMachine.BYTES,
        ValueMachine.BYTES,
        ValueMachine.BYTES);
  }

  /** Waits until each group has a leader, and writes to that from now on. */
  public void findLeaders() {
    findLeaders(TIMEOUT);
  }

  private void findLeaders(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    for (int i = 0; i < groups.size(); i++) {
      leaders[i] = TroupeGroup.awaitLeader(groups.get(i), deadline);
    }
  }

  /** Returns how many groups the node leads that leads most. */
  public long mostLed() {
    return Arrays.stream(leaders)
        .boxed()
        .collect(Collectors.groupingBy(leader -> leader, Collectors.counting()))
        .values()
        .stream()
        .max(Long::compare)
        .orElseThrow();
  }

  @Override
  public SortedMap<String, String> settings() {
    return TroupeNodes.settings(nodes, List.of("troupe.persistence.leveldb.journal.fsync"));
  }

  @Override
  public void write(byte[] value, Completion completion) {
    int group = (int) (Values.idOf(ByteBuffer.wrap(value)) % groups.size());
    byte[] command = Values.encode(group, value.length);
    groups
        .get(group)
        .get(leaders[group])
        .write(ByteBuffer.wrap(command))
        .thenAccept(
            outcome -> {
              if (outcome instanceof Outcome.Committed) {
                acknowledged.incrementAndGet(group);
              }
              TroupeGroup.complete(outcome, completion);
            });
  }

  @Override
  public long missing(Duration patience) {
    findLeaders(patience);
    long missing = 0;
    for (int i = 0; i < groups.size(); i++) {
      missing += Math.max(0, acknowledged.get(i) - count(groups.get(i).get(leaders[i]), i));
    }
    return missing;
  }

  /** Returns how many writes the group with this number has counted. */
  static long count(Group<ByteBuffer, ByteBuffer, ByteBuffer> group, int number) {
    Outcome<ByteBuffer> read =
        group.read(CountingMachine.number(number)).toCompletableFuture().join();
    if (read instanceof Outcome.Committed<ByteBuffer> counted) {
      return counted.reply().getLong(0);
    }
    throw new IllegalStateException("group " + number + " cannot be read: " + read);
  }

  /** Stops one node in order. Returns how many of its groups it saw no other node take over. */
  public int stop(int node) {
    ActorSystem<Void> system = nodes.systems().get(node);
    NodeId self = Troupe.get(system).self().orElseThrow();
    Map<GroupId, NodeId> lastLeaders = new ConcurrentHashMap<>();
    for (List<Group<ByteBuffer, ByteBuffer, ByteBuffer>> replicas : groups) {
      Group<?, ?, ?> group = replicas.get(node);
      group.watchLeader(
          now -> now.leader().ifPresent(leader -> lastLeaders.put(group.id(), leader)));
    }
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    return Collections.frequency(lastLeaders.values(), self);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
