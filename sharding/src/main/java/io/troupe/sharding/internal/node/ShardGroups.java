package io.troupe.sharding.internal.node;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DiskSpace;
import io.troupe.sharding.internal.base.ProtobufCodec;
import io.troupe.sharding.internal.base.StoreSettings;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.BeginRecords;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.internal.shard.machine.ReplicaLink;
import io.troupe.sharding.internal.shard.machine.ShardMachine;
import io.troupe.sharding.internal.shard.machine.ShardMemory;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.ring.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * The groups of all shards on this node, with or without a replica. Each list is by shard.
 *
 * @param links between each replica's state machine and the rest of the node
 */
record ShardGroups(
    List<Shard> shards, List<LocalReplica<?, ?, ?>> replicas, List<ReplicaLink> links) {
  /** The prefix of the names of shards' groups. */
  private static final String NAME = "shard-";

  /**
   * Starts this node's replicas, and calls the other shards.
   *
   * @param hasBegun by the state of the ring group that {@code first} comes from
   */
  static ShardGroups open(
      Placement first,
      IntPredicate hasBegun,
      BeginRecords records,
      ReplicaHost host,
      ShardDatabase database,
      LargeItems largeItems,
      Shard.Shared shared) {
    List<Shard> shards = new ArrayList<>();
    List<LocalReplica<?, ?, ?>> replicas = new ArrayList<>();
    List<ReplicaLink> links = new ArrayList<>();
    int count = first.table().keys().shards();
    int unwritten = shared.settings().unwrittenBytes();
    if (host.surroundings().hasRealDisk()) {
      unwritten = DiskSpace.of(host.directory("shards")).stateBufferBytes(unwritten);
    }
    ShardMemory memory =
        new ShardMemory(
            unwritten,
            shared.settings().cacheBytes(),
            shared.settings().heap().bytes(),
            host.surroundings()::limit);
    for (int number = 0; number < count; number++) {
      ReplicaLink link = new ReplicaLink(largeItems, shared.offsetClock(), shared.clock());
      link.sendBlocksIf(() -> shared.compatibility().supports(Feature.EVENT_BLOCKS));
      LocalReplica<Command, Query, Reply> replica =
          LocalReplica.open(
              host,
              describe(number, count, database, link, memory),
              StoreSettings.GROUP_OPTIONS,
              first.nodesOf(number),
              pastOf(number, first, hasBegun),
              database.hasState(number));
      replica.deleteAgainAfter(database::reopenings);
      shards.add(new Shard(number, replica.group(), first.nodesOf(number), link, records, shared));
      replicas.add(replica);
      links.add(link);
    }
    return new ShardGroups(List.copyOf(shards), List.copyOf(replicas), List.copyOf(links));
  }

  private static LocalReplica.Past pastOf(int shard, Placement first, IntPredicate hasBegun) {
    if (first.moved().contains(shard)) {
      return LocalReplica.Past.MOVED;
    }
    return hasBegun.test(shard) ? LocalReplica.Past.BEGUN : LocalReplica.Past.NONE;
  }

  private static ReplicatedGroup<Command, Query, Reply> describe(
      int number, int count, ShardDatabase database, ReplicaLink link, ShardMemory memory) {
    return ReplicatedGroup.onDisk(
        NAME + number,
        () ->
            database.machine(
                number,
                (opened, durability) ->
                    new ShardMachine(opened, number, count, durability, memory, link)),
        new CommandCodec(link.promises()),
        new ProtobufCodec<>(Query.parser()),
        new ProtobufCodec<>(Reply.parser()));
  }
}
