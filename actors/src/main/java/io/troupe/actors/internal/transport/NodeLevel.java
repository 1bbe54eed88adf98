package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.wire.Levels;
import io.troupe.actors.spi.Compatibility;
import io.troupe.persistence.DataDirectory;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The compatibility level of this node. It is stored as the format of the data directory. */
public final class NodeLevel implements Compatibility {
  /** The key that limits the level. */
  public static final String MAX_LEVEL = "troupe.compatibility.max-level";

  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Logger LOG = LoggerFactory.getLogger(NodeLevel.class);

  private final NodeId self;
  private final DataDirectory directory;
  private final int maxLevel;
  private final Map<NodeId, MetNode> met;
  private final LongSupplier nanoTime;
  private final long raiseFromNanos;
  private long retryAtNanos;
  private boolean hasFailed;

  /**
   * @param maxLevel the value of {@link #MAX_LEVEL}
   * @param met the other nodes, which the gateway keeps up to date
   * @param delay the time that older nodes get to introduce themselves before the level may rise
   */
  public NodeLevel(
      NodeId self,
      DataDirectory directory,
      int maxLevel,
      Map<NodeId, MetNode> met,
      LongSupplier nanoTime,
      Duration delay) {
    this.self = self;
    this.directory = directory;
    this.maxLevel = maxLevel;
    this.met = met;
    this.nanoTime = nanoTime;
    this.raiseFromNanos = nanoTime.getAsLong() + delay.toNanos();
    if (maxLevel < level()) {
      LOG.warn(
          "node {}: {} = {} has no effect: {} is at level {} already, which cannot be lowered."
              + " Remove the key",
          self,
          MAX_LEVEL,
          maxLevel,
          directory.path(),
          level());
    }
  }

  @Override
  public int level() {
    return directory.format();
  }

  /** Returns the levels that this node announces, limited by {@link #MAX_LEVEL}. */
  public Levels levels() {
    int level = level();
    return new Levels(Math.max(level, maxLevel), level);
  }

  /** Returns why this node cannot talk to one with these levels, and the fix; empty if it can. */
  Optional<String> mismatch(Levels theirs) {
    Levels own = levels();
    if (theirs.understood() < own.inUse()) {
      return Optional.of(
          "It understands compatibility level %d, and this node is at level %d. Run this node's release on it, without %s"
              .formatted(theirs.understood(), own.inUse(), MAX_LEVEL));
    }
    if (own.understood() < theirs.inUse()) {
      return Optional.of(
          "It is at compatibility level %d, and this node understands level %d. Run its release on this node, without %s"
              .formatted(theirs.inUse(), own.understood(), MAX_LEVEL));
    }
    return Optional.empty();
  }

  @Override
  public void raiseIfUnderstoodBy(Collection<NodeId> members) {
    if (level() >= maxLevel || nanoTime.getAsLong() - raiseFromNanos < 0) {
      return;
    }
    int common = maxLevel;
    for (NodeId member : members) {
      if (!member.equals(self)) {
        MetNode node = met.get(member);
        common = Math.min(common, node == null ? 0 : node.understood());
      }
    }
    for (MetNode node : met.values()) {
      if (node.isHeard().getAsBoolean()) {
        common = Math.min(common, node.understood());
      }
    }
    follow(common);
  }

  /** Raises the level to {@code level} if this node may and can. Returns whether it is there. */
  boolean follow(int level) {
    return level <= level() || (level <= maxLevel && tryToStore(level));
  }

  private synchronized boolean tryToStore(int level) {
    if (hasFailed && nanoTime.getAsLong() - retryAtNanos < 0) {
      return false;
    }
    try {
      store(level);
      return true;
    } catch (IOException failed) {
      if (!hasFailed) {
        LOG.error(
            "node {}: compatibility level {} cannot be stored in {}: {}. Nodes at that level are"
                + " ignored until it can; check the disk",
            self,
            level,
            directory.path(),
            failed.toString());
      }
      hasFailed = true;
      retryAtNanos = nanoTime.getAsLong() + RETRY.toNanos();
      return false;
    }
  }

  @Override
  public void require(int level) {
    if (level > NEWEST) {
      throw new IllegalArgumentException(
          "compatibility level " + level + " is unknown to this release, which has " + NEWEST);
    }
    try {
      if (level > level()) {
        store(level);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(
          "compatibility level " + level + " cannot be stored in " + directory.path(), failed);
    }
  }

  /** Raises the level, unless it is that high. Returns when the level is durable. */
  public synchronized void store(int level) throws IOException {
    if (level > level()) {
      directory.raiseFormat(level);
      hasFailed = false;
      LOG.info(
          "node {} is at compatibility level {}: releases below it cannot run here any more",
          self,
          level);
    }
  }
}
