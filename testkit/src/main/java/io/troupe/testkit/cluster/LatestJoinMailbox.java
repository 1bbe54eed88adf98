package io.troupe.testkit.cluster;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Address;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import scala.Option;

/**
 * A mailbox for Pekko's cluster daemon that keeps only the latest join request of each node.
 *
 * <p>The nodes of a {@link TestCluster} repeat the request each second, and a member copies its
 * whole configuration for each answer. On a busy machine the requests would pile up. Pekko drops
 * the gossip that has waited behind them, so no node could join any more.
 */
final class LatestJoinMailbox
    implements MailboxType, ProducesMessageQueue<UnboundedMailbox.MessageQueue> {

  /** The class is internal to Pekko. If a version lacks it, the mailbox keeps all messages. */
  private static final String REQUEST = "org.apache.pekko.cluster.InternalClusterAction$InitJoin";

  /** Called by Pekko. */
  LatestJoinMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Messages();
  }

  private static final class Messages extends UnboundedMailbox.MessageQueue {
    private static final long serialVersionUID = 1;

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      if (isRequest(envelope)) {
        removeIf(waiting -> isRequest(waiting) && nodeOf(waiting).equals(nodeOf(envelope)));
      }
      add(envelope);
    }

    private static boolean isRequest(Envelope envelope) {
      return envelope.message().getClass().getName().equals(REQUEST);
    }

    private static Address nodeOf(Envelope envelope) {
      return envelope.sender().path().address();
    }
  }
}
