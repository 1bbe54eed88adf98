package io.troupe.simulator.actors;

import io.troupe.actors.internal.wire.Envelope;
import io.troupe.protocols.Frame;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.sharding.internal.proto.store.PromiseMessage;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.simulator.actors.evidence.ArrivedShards;
import io.troupe.simulator.actors.evidence.Clocks;
import io.troupe.simulator.actors.evidence.Commit;
import io.troupe.simulator.actors.evidence.Findings;
import io.troupe.simulator.actors.evidence.ReferenceStore;
import io.troupe.simulator.actors.evidence.WatchedGroups;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the checks of the package {@code evidence} with a world's wire, disks and clocks. */
final class Evidence {
  private static final String SHARD = "shard-";
  private static final String OFFSETS_PATH = "/system/troupe-offsets";

  private final Findings findings;
  private final Clocks clocks;
  private WatchedGroups groups;
  private @Nullable ReferenceStore store;
  private @Nullable ArrivedShards arrivals;

  Evidence(ActorWorld<?> world) {
    this.findings = new Findings(world::fail);
    this.clocks = new Clocks(world.nodes(), node -> world.node(node).clock().nowNanos());
    this.groups = new WatchedGroups(clocks, findings, (group, frame) -> {});
    world.all().forEach(node -> node.disk().watch(id -> new Log(node.id(), id)));
  }

  /** A new cluster with a sharded store begins. */
  void watchStore(ReferenceStore.Setup setup, Consumer<Commit> watcher) {
    store = new ReferenceStore(setup, findings, watcher);
    groups = new WatchedGroups(clocks, findings, this::committed);
    arrivals = new ArrivedShards(groups, findings);
  }

  private void committed(GroupId group, Frame frame) {
    if (group.value().startsWith(SHARD)) {
      store().committed(Integer.parseInt(group.value().substring(SHARD.length())), frame);
    }
  }

  /** A node sends a message to an actor. Returns what to run whenever the message arrives. */
  Runnable sent(NodeId from, NodeId to, String path, Object message) {
    if (message instanceof Envelope envelope && envelope.beat().isPresent()) {
      return groups.sent(from, to, envelope.beat().get());
    } else if (store != null && path.equals(OFFSETS_PATH) && message instanceof byte[] bytes) {
      store.offsets().sent(Overlay.parse(ByteBuffer.wrap(bytes), PromiseMessage.parser()));
    }
    return () -> {};
  }

  /** The log of one replica, whose persistence id is {@code troupe-GROUP-NODE}. */
  private final class Log implements DiskLog.Watcher {
    private final NodeId node;
    private final GroupId group;

    private Log(NodeId node, String id) {
      this.node = node;
      this.group = new GroupId(id.substring(id.indexOf('-') + 1, id.lastIndexOf('-')));
    }

    @Override
    public void durable(Object event) {
      groups.durable(group, node, (LogEvent) event);
    }

    @Override
    public void emptied() {
      groups.logDeleted(group, node);
    }
  }

  Findings findings() {
    return findings;
  }

  Clocks clocks() {
    return clocks;
  }

  WatchedGroups groups() {
    return groups;
  }

  ReferenceStore store() {
    return Objects.requireNonNull(store);
  }

  ArrivedShards arrivals() {
    return Objects.requireNonNull(arrivals);
  }
}
