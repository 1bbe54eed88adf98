package io.troupe.simulator.actors;

import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Output;
import io.troupe.protocols.raft.RaftInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/** The surroundings of one life of a simulated node, in place of its machine. */
final class SimulatedSurroundings implements Surroundings {
  private record Gateway(String address, int uid) {}

  private final ActorNode.Parts parts;
  private final ActorWorld<?> world;
  private final int life;
  private final MountedDisk disk;
  private final Map<Gateway, ActorRef<Object>> links = new HashMap<>();
  private @Nullable ActorSystem<?> system;

  SimulatedSurroundings(ActorNode.Parts parts, ActorWorld<?> world, int life, MountedDisk disk) {
    this.parts = parts;
    this.world = world;
    this.life = life;
    this.disk = disk;
  }

  Surroundings of(ActorSystem<?> started) {
    system = started;
    return this;
  }

  @Override
  public long nanoTime() {
    return parts.clock().nowNanos();
  }

  @Override
  public long currentTimeMillis() {
    return world.timeOfDayMillis(parts.id());
  }

  @Override
  public boolean isFirstInJvm() {
    return world.startsCold();
  }

  @Override
  public RandomGenerator newRandom() {
    return new SplittableRandom(parts.random().nextLong());
  }

  @Override
  public Duration batchInterval(Duration usual) {
    return world.batchInterval(parts.id(), usual);
  }

  @Override
  public int limit(int usual) {
    return world.limit(usual);
  }

  @Override
  public Optional<Surroundings.Volume> simulatedVolume() {
    return world.volumeOf(parts.id());
  }

  @Override
  public UUID newKey() {
    return new UUID(parts.random().nextLong(), parts.random().nextLong());
  }

  @Override
  public Optional<Executor> executorOfCalls() {
    return Optional.of(Objects.requireNonNull(system).executionContext());
  }

  @Override
  public Address address() {
    return ActorWorld.addressOf(parts.id());
  }

  @Override
  public ActorRef<Object> gatewayAt(String address, int uid) {
    return links.computeIfAbsent(new Gateway(address, uid), this::link);
  }

  /** Returns an actor that gives what it is sent to the network. */
  private ActorRef<Object> link(Gateway to) {
    NodeId peer = world.nodeAt(to.address());
    if (system == null) {
      throw new IllegalStateException("the ActorSystem has not started");
    }
    return system.systemActorOf(
        Behaviors.receiveMessage(message -> {
          world.send(parts.id(), life, peer, Parcel.GATEWAY + "#" + to.uid(), message);
          return Behaviors.same();
        }),
        "link-" + peer + "-" + to.uid(),
        Props.empty());
  }

  @Override
  public Consumer<Object> actorAt(String address, String path) {
    NodeId peer = world.nodeAt(address);
    return message -> world.send(parts.id(), life, peer, path, message);
  }

  @Override
  public void reconnect(String address) {
    if (!world.isOver(parts.id(), life)) {
      world.connections().replace(parts.id(), world.nodeAt(address));
    }
  }

  @Override
  public StateDatabase openStates(Path directory, StateOptions options) throws IOException {
    return disk.openStates();
  }

  @Override
  public boolean verifyStates(Path directory, byte[] prefix) throws IOException {
    disk.verifyStates(prefix);
    return true;
  }

  @Override
  public void rebuildStates(
      Path directory, String name, List<byte[]> prefixes, StateOptions options) throws IOException {
    disk.rebuildStates(prefixes, directory.resolve(name));
  }

  @Override
  public void oldCopyFound(NodeId node) {
    if (!world.isOver(parts.id(), life)) {
      world.oldCopyFound(parts.id(), node);
    }
  }

  @Override
  public void stepped(GroupId group, NodeId self, RaftInput input, List<Output> outputs) {
    world.stepped(group, self, life, input, outputs);
  }
}
