package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.LogRoom;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.DiskSpace;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.cluster.health.Notes;
import io.troupe.sharding.internal.node.OwnRoom.Level;
import io.troupe.sharding.internal.shard.client.ShortNodes;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.ring.Finding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Looks at this node's disk, each second or more often: whether the directories and files are in
 * their places, and how much room is left. It holds the shards' database up if need be, and tells
 * all nodes while this node is short of room. One look runs at a time.
 */
final class DiskWatch {
  private static final Logger LOG = LoggerFactory.getLogger(DiskWatch.class);

  static final String TOPIC = "room-1";
  static final String SHORT = "short";
  static final String ENOUGH = "enough";

  private static final long REPEAT_NANOS = Duration.ofSeconds(1).toNanos();

  private final ReplicaHost host;
  private final NodeId self;
  private final ShardDatabase database;
  private final ShortNodes shortNodes;
  private final Notes notes;
  private final ExecutionContextExecutor blocking;
  private final DiskReserve reserve;
  private final LostFiles files;
  private final OwnRoom room = new OwnRoom();
  private boolean wasShort;
  private long toldNanos;
  private volatile List<Finding> problems = List.of();

  DiskWatch(
      Config config,
      ReplicaHost host,
      ShardDatabase database,
      ShortNodes shortNodes,
      Notes notes,
      ExecutionContextExecutor blocking) {
    this.host = host;
    this.self = host.self().orElseThrow();
    this.database = database;
    this.shortNodes = shortNodes;
    this.notes = notes;
    this.blocking = blocking;
    this.files = new LostFiles(host.directory(""), database, host.surroundings()::nanoTime);
    this.reserve =
        new DiskReserve(config, List.of(host.directory("shards"), host.directory("journal")));
  }

  /** Begins to hear other nodes, and to look at the disk if this node may hold shards. */
  void start(boolean holdsShards) {
    notes.listen(TOPIC, (node, text) -> shortNodes.set(node, text.equals(SHORT)));
    if (holdsShards
        && (host.surroundings().hasRealDisk()
            || host.surroundings().simulatedVolume().isPresent())) {
      tick();
    }
  }

  /** Returns the findings for health. Does not block. */
  List<Finding> problems() {
    return problems;
  }

  private void tick() {
    try {
      look();
    } catch (RuntimeException failed) {
      LOG.warn("node {}: its disk could not be checked: {}", self, failed.toString());
    }
    try {
      host.scheduler().scheduleOnce(room.pause(), this::tick, blocking);
    } catch (IllegalStateException systemHasEnded) {
      LOG.debug("node {} has ended, and watches its disk no more", self);
    }
  }

  private void look() {
    Path shards = host.directory("shards");
    Path journal = host.directory("journal");
    Optional<String> lost =
        DirectoryAnchor.whyLost(shards).or(() -> DirectoryAnchor.whyLost(journal));
    long now = host.surroundings().nanoTime();
    boolean isShort =
        room.look(
                tighter(
                    reserve.applyTo(spaceOf(shards), now), reserve.applyTo(spaceOf(journal), now)),
                database.isWaitingForRoom(),
                now)
            != Level.ENOUGH;
    shortNodes.setRoomHere(room.left());
    host.setLogRoom(
        switch (room.left()) {
          case AMPLE -> LogRoom.AMPLE;
          case LOW -> LogRoom.LOW;
          case SHORT -> LogRoom.SHORT;
        });
    database.hinder(lost.or(room::whyFull), blocking);
    problems =
        Stream.of(room.problem(), lost.isPresent() ? Optional.<Finding>empty() : files.problem())
            .flatMap(Optional::stream)
            .toList();
    if (isShort != wasShort || (isShort && now - toldNanos >= REPEAT_NANOS)) {
      tell(isShort);
      toldNanos = now;
    }
    if (isShort && !wasShort) {
      LOG.warn("node {}: {}", self, problems.get(0).line());
    } else if (wasShort && !isShort) {
      LOG.info("node {} has room on its disk again", self);
    }
    wasShort = isShort;
  }

  private DiskSpace spaceOf(Path directory) {
    return host.surroundings()
        .simulatedVolume()
        .map(it -> new DiskSpace(it.freeBytes(), it.totalBytes()))
        .orElseGet(() -> DiskSpace.of(directory));
  }

  /** The journal may be on a volume of its own. A volume of unknown size sets no limit. */
  static DiskSpace tighter(DiskSpace one, DiskSpace other) {
    return reservesFreeOn(one) <= reservesFreeOn(other) ? one : other;
  }

  private static double reservesFreeOn(DiskSpace disk) {
    return disk.reserveBytes() == 0
        ? Double.POSITIVE_INFINITY
        : (double) disk.freeBytes() / disk.reserveBytes();
  }

  private void tell(boolean isShort) {
    shortNodes.set(self, isShort);
    for (NodeId peer : host.reachablePeers().keySet()) {
      notes.send(peer, TOPIC, isShort ? SHORT : ENOUGH);
    }
  }
}
