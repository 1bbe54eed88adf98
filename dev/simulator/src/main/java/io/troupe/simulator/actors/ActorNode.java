package io.troupe.simulator.actors;

import com.typesafe.config.Config;
import io.troupe.actors.Group;
import io.troupe.actors.Troupe;
import io.troupe.actors.internal.group.client.GroupHandle;
import io.troupe.actors.spi.SurroundingsSetup;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.FaultyNode;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.NodeClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * One node through all its lives: an ActorSystem at a time, on one disk, with one clock.
 *
 * @param <P> what a simulation starts in each of them
 */
final class ActorNode<P> implements FaultyNode {
  /** The parts that all lives of a node share. */
  record Parts(
      NodeId id,
      Config config,
      RunQueue turns,
      NodeDisk disk,
      Path directory,
      NodeClock clock,
      RandomGenerator random) {}

  /** One process of the node. */
  static final class Life<P> {
    private final SimulatedSystem process;
    private final MountedDisk disk;
    private final P part;
    private final long startNanos;
    private boolean isOver;

    private Life(SimulatedSystem process, MountedDisk disk, P part, long startNanos) {
      this.process = process;
      this.disk = disk;
      this.part = part;
      this.startNanos = startNanos;
    }

    long startNanos() {
      return startNanos;
    }

    /** Returns what was started in the process. */
    P part() {
      return part;
    }

    /** Returns all groups that the process has a part in. */
    List<Group<?, ?, ?>> groups() {
      return Troupe.get(process.system()).groups();
    }

    ActorSystem<?> system() {
      return process.system();
    }

    /** Returns whether the process has ended: what it still says, nobody hears. */
    boolean isOver() {
      return isOver;
    }

    /** Returns why a replica has stopped until the process is started anew, if one has. */
    Optional<String> failure() {
      return groups().stream()
          .map(group -> group.failure().toCompletableFuture())
          .filter(CompletableFuture::isDone)
          .map(failed -> failed.handle((none, failure) -> String.valueOf(failure)).join())
          .findFirst();
    }
  }

  /** The time that people take to put in another disk. */
  private static final long DISK_REPLACED_NANOS = Duration.ofMillis(100).toNanos();

  private final Parts parts;
  private final ActorWorld<P> world;
  private final SpoiledFiles snapshots;
  private @Nullable Life<P> life;

  /** The process that has crashed, while its actors are still there. */
  private @Nullable SimulatedSystem ending;

  private Config config;
  private int lives;
  private Runnable copy = () -> {};

  /** Whether the disk was emptied, and nobody was asked to take the node in again. */
  private boolean hasLostData;

  private boolean hadOldCopy;

  ActorNode(Parts parts, ActorWorld<P> world) {
    this.parts = parts;
    this.world = world;
    this.config = parts.config();
    this.snapshots = new SpoiledFiles(parts.directory().resolve("snapshots"));
  }

  List<Path> snapshotFiles() {
    return snapshots.files();
  }

  NodeId id() {
    return parts.id();
  }

  /** Returns the present life, or null while the process is down. */
  @Nullable Life<P> life() {
    return life;
  }

  /** Returns whether the process is up, and not paused. */
  boolean isRunning() {
    return life != null && !life.process.isPaused();
  }

  /** Returns whether requests of this node's clients take room, answered or not. */
  boolean hasRequests() {
    return life != null
        && life.groups().stream()
            .anyMatch(group -> ((GroupHandle<?, ?, ?>) group).callers().requests() > 0);
  }

  /** Returns whether an old copy of the disk was ever put back. */
  boolean hadOldCopy() {
    return hadOldCopy;
  }

  int lives() {
    return lives;
  }

  /** The next lives have these settings, beyond those that the node began with. */
  void configure(Config more) {
    config = more.withFallback(parts.config());
  }

  @Override
  public void restart() {
    Life<P> present = life;
    if (present != null && present.failure().isPresent()) {
      requireReason(present.failure().get());
      crash(Loss.NOTHING);
    } else if (present != null) {
      return;
    }
    forgetLast();
    lives++;
    world.trace().record(id().value(), "start", "life " + lives);
    world.nodes().forEach(peer -> world.connections().replace(id(), peer));
    MountedDisk disk = new MountedDisk(parts.disk());
    SimulatedSurroundings links = new SimulatedSurroundings(parts, world, lives, disk);
    SimulatedSystem process =
        new SimulatedSystem(
            ActorWorld.NAME,
            config,
            parts.turns(),
            parts.clock(),
            Stream.concat(
                    Stream.of(disk, new SurroundingsSetup(links::of)),
                    world.setupOf(id(), lives).stream())
                .toArray(Setup[]::new));
    world.orderOfTurns(id(), lives).ifPresent(order -> process.shuffle(order, world.time()));
    life = new Life<>(process, disk, world.start(id(), process.system()), world.time().nowNanos());
  }

  /**
   * A replica stops until people restart its node only if its journal or a snapshot is damaged, or
   * if it is set aside because of an old copy.
   */
  private void requireReason(String why) {
    boolean isSetAside =
        why.contains("is set aside") && world.all().stream().anyMatch(ActorNode::hadOldCopy);
    if (!isSetAside && !parts.disk().hasRefusedToBeRead() && !snapshots.wereSpoiled()) {
      throw new InvariantViolation(
          "L6", id() + " has stopped for good, although its disk is sound: " + why);
    }
  }

  @Override
  public void crash(Loss loss) {
    Life<P> last = life;
    if (last == null) {
      return;
    }
    last.isOver = true;
    last.disk.end();
    last.process.pause();
    ending = last.process;
    life = null;
    world.ended(id());
    int lost = parts.disk().crash(loss);
    world.trace().record(id().value(), "crash", lost + " writes lost");
    world.after(0, this::forgetLast); // not now: one of its actors may be running
  }

  private void forgetLast() {
    SimulatedSystem last = ending;
    ending = null;
    if (last != null) {
      last.end();
    }
  }

  @Override
  public void onWrite(String eventKind, Runnable then) {
    parts.disk().hooks().add(eventKind, then);
  }

  @Override
  public void pause() {
    if (life != null) {
      life.process.pause();
      world.trace().record(id().value(), "pause", "");
    }
  }

  @Override
  public void resume() {
    if (life != null) {
      life.process.resume();
      world.trace().record(id().value(), "resume", "");
    }
  }

  /** Returns all entries of the database with the states of groups. */
  NavigableMap<byte[], byte[]> states() {
    return parts.disk().states().entries();
  }

  /** Returns that database, for its faults. */
  SimulatedStates stateDisk() {
    return parts.disk().states();
  }

  @Override
  public NodeDisk disk() {
    return parts.disk();
  }

  @Override
  public NodeClock clock() {
    return parts.clock();
  }

  /** All faults end. */
  void heal() {
    parts.disk().hooks().clear();
    parts.disk().heal();
    mendSnapshots();
    parts.clock().heal();
    resume();
    restart();
  }

  /** The run is over. */
  void end() {
    forgetLast();
    if (life != null) {
      life.isOver = true;
      life.process.end();
      life = null;
    }
  }

  @Override
  public void spoilSnapshots() {
    snapshots.spoil();
  }

  @Override
  public void mendSnapshots() {
    snapshots.mend();
  }

  @Override
  public void wipe() {
    forgetLast();
    parts.disk().wipe();
    snapshots.forget();
    RunDirectories.delete(parts.directory());
    hasLostData = true;
    world.trace().record(id().value(), "wiped", "");
  }

  @Override
  public void copyDisk() {
    Runnable journal = parts.disk().copy();
    Map<Path, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(parts.directory())) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put(file, Files.readAllBytes(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    copy =
        () -> {
          journal.run();
          files.forEach(ActorNode::restore);
        };
  }

  private static void restore(Path file, byte[] content) {
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void restoreCopy() {
    wipe();
    hasLostData = false;
    hadOldCopy = true;
    copy.run();
    world.trace().record(id().value(), "restored", "an old copy");
  }

  @Override
  public void replaceLostDisk() {
    if (parts.disk().isDamaged()) {
      crash(Loss.EVERYTHING);
      wipe();
      world.after(DISK_REPLACED_NANOS, this::restart);
    }
    if (hasLostData) {
      hasLostData = false;
      world.renew(this);
    }
  }
}
