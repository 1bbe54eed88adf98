package io.troupe.actors.spi;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterOutput;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Gives a node the time, random numbers and links to other nodes, and hears of what it does. Called
 * from actors: methods return at once, and do not throw unless they say so. Given by a {@link
 * SurroundingsSetup}; without one, a node uses this machine's clock and Artery.
 */
public interface Surroundings {
  /** A monotonic clock, as {@link System#nanoTime}. */
  long nanoTime();

  /**
   * The time of day, as {@link System#currentTimeMillis}. It numbers the incarnations of a node.
   */
  long currentTimeMillis();

  /**
   * Returns the clock of a test, which stands still until the test moves it, and never goes back.
   * It takes the place of {@link #currentTimeMillis} for the application and its data: timestamps,
   * timers and keys. Incarnations and backups keep the machine's time.
   */
  default Optional<Clock> testClock() {
    return Optional.empty();
  }

  /**
   * Returns whether this node is the first of its JVM, whose classes have yet to be loaded and
   * compiled. Such a node warms up, and takes its shards back slowly.
   */
  default boolean isFirstInJvm() {
    return false;
  }

  /**
   * Returns a source of randomness for one incarnation of a replica or role. Elections, and
   * proposers that compete, rely on nodes drawing differently.
   */
  RandomGenerator newRandom();

  /** Returns a key that nobody can predict, and that no node ever gets again. */
  default UUID newKey() {
    return UUID.randomUUID();
  }

  /** Returns what runs the functions of durable calls; empty for threads of their own. */
  default Optional<Executor> executorOfCalls() {
    return Optional.empty();
  }

  /** Returns the address at which other nodes reach this one. */
  Address address();

  /**
   * The gateway that introduced itself from {@code address}, or what passes messages on to it.
   * Messages sent there may be lost, reordered and delayed. Those of protocols may be repeated, but
   * not those with requests of clients.
   *
   * @param uid what it named in its {@code Hello}
   * @throws IllegalArgumentException if this is no address
   */
  ActorRef<Object> gatewayAt(String address, int uid);

  /**
   * Returns what sends messages to whatever actor has a path on another node. They are lost if
   * there is none, or if it stops; they are not repeated.
   *
   * @param address well-formed, as Pekko writes it
   * @param path e.g. {@code /system/troupe/gateway}
   */
  Consumer<Object> actorAt(String address, String path);

  /**
   * Replaces the connections to a node, on which nothing has been answered for some seconds. The
   * messages that wait for them may be lost.
   */
  default void reconnect(String address) {}

  /** Returns the number of cores by which background work is paced. */
  default int cores() {
    return 2;
  }

  /**
   * Returns how many items a page, a step or a queue takes. A simulation lowers some of these
   * limits, so that little data reaches them. The answer must be at least 4, and the same on all
   * nodes and at all times, because replicas apply commands by it.
   */
  default int limit(int usual) {
    return usual;
  }

  /**
   * Returns for how long work may be put off so that it is done in batches. A simulation draws
   * these intervals, which may differ between nodes.
   */
  default Duration batchInterval(Duration usual) {
    return usual;
  }

  /** Returns whether the node watches the room on its disk, which would spoil a simulation. */
  default boolean hasRealDisk() {
    return false;
  }

  /** The room on a disk. */
  record Volume(long freeBytes, long totalBytes) {}

  /** Returns the room that a node without a real disk watches. It is always empty, or never. */
  default Optional<Volume> simulatedVolume() {
    return Optional.empty();
  }

  /** Opens a database for the states of groups, see {@link StateDirectory#open}. */
  default StateDatabase openStates(Path directory, StateOptions options) throws IOException {
    return StateDirectory.open(directory, options);
  }

  /** Reads one group's state from the database's files, see {@link StateDirectory#verify}. */
  default boolean verifyStates(Path directory, byte[] prefix) throws IOException {
    return StateDirectory.verify(directory, prefix);
  }

  /** Has the next {@link #openStates} find only some states, see {@link StateDirectory#rebuild}. */
  default void rebuildStates(
      Path directory, String name, List<byte[]> prefixes, StateOptions options) throws IOException {

    StateDirectory.rebuild(directory, name, prefixes, options);
  }

  /** This node has found that a node, maybe itself, runs on a stale disk. */
  default void oldCopyFound(NodeId node) {}

  /** A replica of this node took an input, and is about to carry out what came of it. */
  default void stepped(GroupId group, NodeId node, RaftInput input, List<Output> outputs) {}

  /** The same of a role of this node in a synod. */
  default void stepped(
      GroupId synod, NodeId node, PaxosRole role, PaxosInput input, List<PaxosOutput> outputs) {}

  /** The same of a role of this node in replicated registers. */
  default void stepped(
      GroupId register,
      NodeId node,
      PaxosRole role,
      RegisterInput input,
      List<RegisterOutput> outputs) {}
}
