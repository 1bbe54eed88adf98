package io.troupe.actors.internal.transport;

import io.troupe.actors.internal.pekko.ActorUid;
import io.troupe.actors.internal.wire.Hello;
import io.troupe.actors.internal.wire.Levels;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.Surroundings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Stands in for the gateway, and looks for a running node that does not understand {@link
 * Compatibility#OLDEST}. It stops when it finds one, or after {@link #ROUNDS} seek intervals. It
 * stores nothing, and its hellos name the level that the node has stored, so that no node follows.
 */
public final class OlderNodeProbe extends AbstractBehavior<Object> {
  /** The seek intervals within which a running node answers a hello, or sends its own. */
  public static final int ROUNDS = 10;

  /**
   * The parts that a probe works with.
   *
   * @param self this node, with an incarnation that is not stored
   * @param says this node's introduction, without which the nodes of a store may not answer
   * @param addresses those to greet. Nodes at other addresses are heard if they greet this node
   */
  public record Setup(
      Identity self,
      Levels levels,
      String says,
      Set<String> addresses,
      GatewaySettings settings,
      Surroundings surroundings) {}

  private record NextRound() {}

  private final Setup setup;
  private final Consumer<Hello> onOlderNode;
  private final HelloDelivery delivery;
  private int rounds;

  private OlderNodeProbe(ActorContext<Object> context, Setup setup, Consumer<Hello> onOlderNode) {
    super(context);
    this.setup = setup;
    this.onOlderNode = onOlderNode;
    this.delivery =
        new HelloDelivery(
            setup.surroundings(),
            context.getSelf().path(),
            context.getSystem().settings().config());
    greet();
  }

  /**
   * Returns a probe, which begins to greet at once.
   *
   * @param onOlderNode gets the hello of an older node, before the probe stops
   */
  public static Behavior<Object> create(Setup setup, Consumer<Hello> onOlderNode) {
    return Behaviors.withTimers(timers -> {
      timers.startTimerWithFixedDelay(new NextRound(), setup.settings().seekInterval());
      return Behaviors.setup(context -> new OlderNodeProbe(context, setup, onOlderNode));
    });
  }

  @Override
  public Receive<Object> createReceive() {
    return newReceiveBuilder()
        .onMessage(NextRound.class, _ -> onNextRound())
        .onMessage(Hello.class, this::onHello)
        .onAnyMessage(_ -> this) // envelopes
        .build();
  }

  private Behavior<Object> onNextRound() {
    if (++rounds == ROUNDS) {
      return Behaviors.stopped();
    }
    greet();
    return this;
  }

  private Behavior<Object> onHello(Hello hello) {
    // A refusal comes from another cluster, and does not have its sender's levels.
    if (hello.refuses() || !hello.system().equals(setup.self().cluster())) {
      return this;
    }
    if (hello.levels().understood() < Compatibility.OLDEST) {
      onOlderNode.accept(hello);
      return Behaviors.stopped();
    }
    return this;
  }

  private void greet() {
    Identity self = setup.self();
    String ownAddress = setup.surroundings().address().toString();
    Hello hello =
        new Hello(
            self.cluster(),
            self.node(),
            self.directory(),
            self.incarnation(),
            ownAddress,
            /* wantsReply= */ true,
            self.isGuest(),
            ActorUid.of(getContext().getSelf().path()),
            Optional.empty(),
            setup.levels(),
            setup.settings().timing(),
            setup.says(),
            /* refuses= */ false,
            List.of(),
            Optional.empty());
    setup.addresses().stream()
        .filter(address -> !address.equals(ownAddress))
        .forEach(address -> delivery.send(address, ActorUid.ANY, hello));
  }
}
