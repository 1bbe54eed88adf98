package io.troupe.sharding.internal.cluster.downing;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import scala.Option;

/**
 * The mailbox of the actor with which Pekko first tries to join its seed nodes. Where joining is
 * for the {@link JoinActor}, that actor gets no message. So it neither forms a cluster nor joins
 * one, however late the {@link JoinActor} runs. {@code reference.conf} names this class.
 */
public final class FirstJoinMailbox implements MailboxType {
  /** Called by Pekko. */
  public FirstJoinMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    if (system.isEmpty() || !isTakenOver((ExtendedActorSystem) system.get())) {
      return new UnboundedMailbox.MessageQueue();
    }
    LocalStore.get(system.get()).holdSeedNodes();
    return new Deaf();
  }

  /**
   * Without seed nodes, it is the application or Cluster Bootstrap that has asked to join. A node
   * that is its own only seed node is left to Pekko, however often the list names it.
   */
  private static boolean isTakenOver(ExtendedActorSystem system) {
    Config config = system.settings().config();
    Address self = system.provider().getDefaultAddress();
    return EarlyJoin.startsTroupe(config)
        && config.getStringList("pekko.cluster.seed-nodes").stream()
            .map(AddressFromURIString::parse)
            .anyMatch(seed -> !seed.equals(self))
        && JoinActor.decidesFor(config, self);
  }

  private static final class Deaf extends UnboundedMailbox.MessageQueue {
    private static final long serialVersionUID = 1;

    @Override
    public void enqueue(ActorRef receiver, Envelope handle) {}
  }
}
