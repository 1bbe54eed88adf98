package io.troupe.sharding.internal.cluster.downing;

import io.troupe.sharding.internal.cluster.downing.Forming.Standing;
import java.util.function.Supplier;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;

/**
 * Tells other nodes the {@link Standing} of this node, also while its {@link JoinActor} is busy.
 * The answer is the text of the question, a space, and the name of the standing.
 *
 * <p>An actor that comes and goes could not show this. In untrusted mode, Artery keeps a path bound
 * to the first actor that it has found there.
 */
final class StandingActor extends AbstractActor {
  static final String NAME = "standing";

  private final Supplier<Standing> standing;

  private StandingActor(Supplier<Standing> standing) {
    this.standing = standing;
  }

  /**
   * @param standing must be thread-safe, and must not block
   */
  static Props props(Supplier<Standing> standing) {
    return Props.create(StandingActor.class, () -> new StandingActor(standing))
        .withDispatcher("pekko.actor.internal-dispatcher");
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(
            String.class, question -> getSender().tell(question + " " + standing.get(), getSelf()))
        .build();
  }
}
