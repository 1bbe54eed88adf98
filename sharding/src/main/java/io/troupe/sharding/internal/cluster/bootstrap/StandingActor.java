package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Tells other nodes the {@link Membership} of this node, also while its bootstrap is busy. The
 * answer is the text of the question, a space, and the name of the standing.
 *
 * <p>An actor that comes and goes could not show this. In untrusted mode, Artery keeps a path bound
 * to the first actor that it has found there.
 */
final class StandingActor extends AbstractActor {
  static final String NAME = "standing";

  private final Supplier<Membership> standing;

  private StandingActor(Supplier<Membership> standing) {
    this.standing = standing;
  }

  /**
   * @param standing must be thread-safe, and must not block
   */
  static Props props(Supplier<Membership> standing) {
    return PortableProps.create(StandingActor.class, () -> new StandingActor(standing))
        .withDispatcher("pekko.actor.internal-dispatcher");
  }

  @Override
  public Receive createReceive() {
    return PortableReceive.builder()
        .match(
            String.class, question -> getSender().tell(question + " " + standing.get(), getSelf()))
        .build();
  }
}
