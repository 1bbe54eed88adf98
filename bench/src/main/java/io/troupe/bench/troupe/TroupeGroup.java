package io.troupe.bench.troupe;

import io.troupe.actors.Group;
import io.troupe.actors.GroupStatus;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Completion;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.group.AppliedValues;
import io.troupe.bench.group.ReplicatedSystem;
import io.troupe.protocols.raft.RoleKind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A Troupe group on three ActorSystems over Artery TCP, with the embedded journal and fsync on. As
 * with every system here, the client sits in the leader's process.
 */
public final class TroupeGroup implements ReplicatedSystem {
  public static final String NAME = "troupe";

  /** The setting that makes it a group of three. */
  private static final String VOTERS = "troupe.groups.bench.voters = [node-0, node-1, node-2]";

  private final List<AppliedValues> applied = new ArrayList<>();
  private final List<Group<ByteBuffer, ByteBuffer, ByteBuffer>> groups = new ArrayList<>();
  private final Group<ByteBuffer, ByteBuffer, ByteBuffer> leader;
  private final Nodes nodes;

  private TroupeGroup(ClusterSpec spec) {
    this.nodes = TroupeNodes.startAll(spec, VOTERS);
    for (ActorSystem<Void> system : nodes.systems()) {
      AppliedValues values = new AppliedValues();
      applied.add(values);
      groups.add(Troupe.get(system).start(ValueMachine.group(values)));
    }
    this.leader = groups.get(awaitLeader(groups));
  }

  public static ReplicatedSystem start(ClusterSpec spec) {
    return new TroupeGroup(spec);
  }

  @Override
  public SortedMap<String, String> settings() {
    return TroupeNodes.settings(
        nodes,
        List.of(
            "troupe.persistence.leveldb.journal.fsync",
            "troupe.client.max-frame-bytes",
            "troupe.client.max-writes-in-flight",
            "troupe.raft.max-message-bytes"));
  }

  @Override
  public void write(byte[] value, Completion completion) {
    leader.write(ByteBuffer.wrap(value)).thenAccept(outcome -> complete(outcome, completion));
  }

  private static void complete(Outcome<ByteBuffer> outcome, Completion completion) {
    if (outcome instanceof Outcome.Committed) {
      completion.succeeded();
    } else if (outcome instanceof Outcome.Rejected<ByteBuffer> rejected) {
      completion.failed(rejected.reason() + ": " + rejected.message());
    } else if (outcome instanceof Outcome.Unknown<ByteBuffer> unknown) {
      completion.unknown(unknown.message());
    }
  }

  @Override
  public List<AppliedValues> applied() {
    return List.copyOf(applied);
  }

  @Override
  public void close() {
    nodes.close();
  }

  /** Returns which of these replicas leads, and has committed all it has. */
  private static int awaitLeader(List<? extends Group<?, ?, ?>> replicas) {
    long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    while (System.nanoTime() - deadlineNanos < 0) {
      List<CompletableFuture<GroupStatus>> asked =
          replicas.stream().map(it -> it.status().toCompletableFuture()).toList();
      for (int node = 0; node < asked.size(); node++) {
        GroupStatus status = asked.get(node).join();
        if (status.role() == RoleKind.LEADER && status.commitIndex() == status.lastIndex()) {
          return node;
        }
      }
    }
    throw new IllegalStateException("group " + replicas.get(0).id() + " has no leader in time");
  }
}
