package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.DebuggedClock;
import io.troupe.actors.internal.pekko.ArteryStreams;
import io.troupe.actors.internal.pekko.NodeContract;
import io.troupe.actors.spi.Surroundings;
import io.troupe.actors.spi.TestClockSetup;
import java.time.Clock;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.ActorPaths;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/**
 * The surroundings of a node in production: this machine's clock, and Artery to other nodes.
 *
 * <p>Artery abbreviates the addressees it hears of most. If a message comes for an actor that is
 * not there yet, the abbreviation stands for no actor, and stays so after the actor has started: a
 * minute later all that is sent to its path is lost. A reference with the actor's uid is not taken
 * for one without, and a selection is not abbreviated: only these two are used.
 */
final class ThisMachine implements Surroundings {
  private static final String GATEWAY = "/system/troupe/gateway";
  private static final @Nullable DebuggedClock DEBUGGED = DebuggedClock.ofThisJvm().orElse(null);
  private static final AtomicBoolean HAS_HAD_NODE = new AtomicBoolean();

  private final org.apache.pekko.actor.ActorSystem system;
  private final Address address;
  private final ActorRefResolver resolver;
  private final @Nullable ArteryStreams artery;
  private final @Nullable Clock testClock;
  private final boolean isFirstInJvm = !HAS_HAD_NODE.getAndSet(true);

  ThisMachine(ActorSystem<?> system) {
    this.system = Adapter.toClassic(system);
    this.address = system.address();
    this.resolver = ActorRefResolver.get(system);
    this.artery =
        address.hasGlobalScope() ? NodeContract.arteryStreams(this.system).orElse(null) : null;
    this.testClock =
        system.settings().setup().get(TestClockSetup.class).map(TestClockSetup::clock).orElse(null);
  }

  /** Returns the streams of Artery, if they can be replaced. */
  Optional<ArteryStreams> artery() {
    return Optional.ofNullable(artery);
  }

  @Override
  public long nanoTime() {
    return DEBUGGED == null ? System.nanoTime() : DEBUGGED.nanoTime();
  }

  @Override
  public long currentTimeMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public Optional<Clock> testClock() {
    return Optional.ofNullable(testClock);
  }

  @Override
  public boolean isFirstInJvm() {
    return isFirstInJvm;
  }

  @Override
  public RandomGenerator newRandom() {
    // RandomGenerator.getDefault() needs the module jdk.random, which many runtimes lack.
    return new SplittableRandom();
  }

  /** Returns this node's address, which has no host if there is no network. */
  @Override
  public Address address() {
    return address;
  }

  @Override
  public ActorRef<Object> gatewayAt(String peer, int uid) {
    return resolver.resolveActorRef(peer + GATEWAY + "#" + uid);
  }

  @Override
  public Consumer<Object> actorAt(String peer, String path) {
    ActorSelection there = system.actorSelection(ActorPaths.fromString(peer + path));
    return message -> there.tell(message, org.apache.pekko.actor.ActorRef.noSender());
  }

  @Override
  public int cores() {
    return Runtime.getRuntime().availableProcessors();
  }

  @Override
  public boolean hasRealDisk() {
    return true;
  }

  @Override
  public void reconnect(String peer) {
    artery().ifPresent(streams -> streams.reconnect(AddressFromURIString.parse(peer)));
  }
}
