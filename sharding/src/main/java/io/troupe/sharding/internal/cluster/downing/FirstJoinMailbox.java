package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.Config;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import scala.Option;

/**
 * The mailbox of the actor with which Pekko first tries to join its seed nodes. Where joining is
 * for the {@link LocalBootstrap}, that actor gets no message. So it neither forms a cluster nor
 * joins one, however late the {@link LocalBootstrap} runs. {@code reference.conf} names this class.
 */
public final class FirstJoinMailbox implements MailboxType {
  /** Called by Pekko. */
  public FirstJoinMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    if (system.isEmpty() || !isTakenOver((ExtendedActorSystem) system.get())) {
      return new UnboundedMailbox.MessageQueue();
    }
    LocalBootstrap.get(system.get()).holdSeedNodes();
    return new Deaf();
  }

  /** Without seed nodes, it is the application or Cluster Bootstrap that has asked to join. */
  private static boolean isTakenOver(ExtendedActorSystem system) {
    Config config = system.settings().config();
    return LocalBootstrap.startsEarly(config)
        && LocalBootstrap.takesOverJoin(config, system.provider().getDefaultAddress());
  }

  private static final class Deaf extends UnboundedMailbox.MessageQueue {
    private static final long serialVersionUID = 1;

    @Override
    public void enqueue(ActorRef receiver, Envelope handle) {}
  }
}
