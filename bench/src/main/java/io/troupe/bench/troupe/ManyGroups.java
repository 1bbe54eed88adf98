package io.troupe.bench.troupe;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Outcome;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.Troupe;
import io.troupe.bench.ClusterSpec;
import io.troupe.bench.Completion;
import io.troupe.bench.ReplicatedGroups;
import io.troupe.bench.Values;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RoleKind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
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

  private final TroupeNodes nodes;
  private final List<List<Group<ByteBuffer, ByteBuffer, ByteBuffer>>> groups = new ArrayList<>();
  private final AtomicLongArray acknowledged;
  private final int[] leaders;

  /** Starts them; returns when each has a leader. */
  public ManyGroups(ClusterSpec spec, int count) {
    this.acknowledged = new AtomicLongArray(count);
    this.leaders = new int[count];
    this.nodes = new TroupeNodes(spec, sections(count));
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
      leaders[i] = awaitLeader(i, deadline);
    }
  }

  private int awaitLeader(int group, long deadline) {
    while (System.nanoTime() - deadline < 0) {
      List<CompletableFuture<GroupStatus>> replicas =
          groups.get(group).stream().map(it -> it.status().toCompletableFuture()).toList();
      for (int node = 0; node < replicas.size(); node++) {
        GroupStatus status = replicas.get(node).join();
        if (status.role() == RoleKind.LEADER && status.commitIndex() == status.lastIndex()) {
          return node;
        }
      }
    }
    throw new IllegalStateException("group " + group + " has no leader in time");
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
  public String name() {
    return TroupeGroup.NAME;
  }

  @Override
  public SortedMap<String, String> settings() {
    return nodes.settings(List.of("troupe.persistence.leveldb.journal.fsync"));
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
      Outcome<ByteBuffer> read =
          groups
              .get(i)
              .get(leaders[i])
              .read(CountingMachine.number(i))
              .toCompletableFuture()
              .join();
      if (!(read instanceof Outcome.Committed<ByteBuffer> counted)) {
        throw new IllegalStateException("group " + i + " cannot be read: " + read);
      }
      missing += Math.max(0, acknowledged.get(i) - counted.reply().getLong(0));
    }
    return missing;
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
