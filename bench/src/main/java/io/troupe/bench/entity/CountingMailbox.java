package io.troupe.bench.entity;

import com.typesafe.config.Config;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedDequeBasedMailbox;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** A mailbox for all actors of a JVM, which counts their messages by receiver and class. */
public final class CountingMailbox
    implements MailboxType, ProducesMessageQueue<UnboundedDequeBasedMailbox.MessageQueue> {
  static final String SETTINGS =
      """
      pekko.actor {
        default-mailbox.mailbox-type = %1$s
        typed.default-mailbox.mailbox-type = %1$s
        mailbox.unbounded-queue-based.mailbox-type = %1$s
        mailbox.unbounded-deque-based.mailbox-type = %1$s
      }
      """
          .formatted(CountingMailbox.class.getName());

  /** The class of a message, and the name of its receiver without numbers. */
  record Kind(String receiver, Class<?> message) {}

  private static volatile @Nullable Map<Kind, Integer> counts;

  /** Called by Pekko. */
  public CountingMailbox(ActorSystem.Settings settings, Config config) {}

  static void begin() {
    counts = new ConcurrentHashMap<>();
  }

  /** Returns the messages that were sent since {@link #begin}. */
  static Map<Kind, Integer> end() {
    Map<Kind, Integer> counted = Objects.requireNonNull(counts);
    counts = null;
    return Map.copyOf(counted);
  }

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    String name = owner.isEmpty() ? "" : owner.get().path().name().replaceAll("[0-9]+", "N");
    return new UnboundedDequeBasedMailbox.MessageQueue() {
      @Override
      public void enqueue(ActorRef receiver, Envelope envelope) {
        Map<Kind, Integer> now = counts;
        if (now != null) {
          now.merge(new Kind(name, envelope.message().getClass()), 1, Integer::sum);
        }
        super.enqueue(receiver, envelope);
      }
    };
  }
}
