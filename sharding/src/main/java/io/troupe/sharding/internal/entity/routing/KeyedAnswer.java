package io.troupe.sharding.internal.entity.routing;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.Receipt;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.DeadLetterSuppression;

/** A host's answer to a {@link Keyed} command, in place of the entity's. */
public record KeyedAnswer(KeyOutcome outcome) implements DeadLetterSuppression {

  /** An asker recognises by this text that a failure is proof of no effect. */
  private static final String UNSEEN = "no handler has got it: ";

  /** Returns the answer to a command whose key has a receipt. */
  public static KeyedAnswer fromReceipt(Receipt receipt, Keying command) {
    boolean isSame =
        (receipt.hasDigest() && command.hasDigest())
            ? receipt.getDigest().equals(command.getDigest())
            : receipt.getFingerprint() == command.getFingerprint();
    return isSame
        ? handled(receipt)
        : new KeyedAnswer(
            KeyOutcome.newBuilder().setKind(KeyOutcome.Kind.KEY_REUSED).setFirst(receipt).build());
  }

  /** Returns the answer to a command that was handled. */
  public static KeyedAnswer handled(Receipt receipt) {
    KeyOutcome.Builder outcome =
        KeyOutcome.newBuilder()
            .setKind(KeyOutcome.Kind.HANDLED)
            .setHasPersisted(receipt.getHasPersisted());
    return new KeyedAnswer(
        (receipt.hasReply() ? outcome.setReply(receipt.getReply()) : outcome).build());
  }

  /** Returns the answer to a command that no command handler has seen, so that it has no effect. */
  public static KeyedAnswer unseen(Keyed command, String why) {
    return failed(command.isDelivery() ? why : UNSEEN + why);
  }

  /** Returns whether this answer to an ask has come from {@link #unseen}. */
  public boolean isUnseen() {
    return outcome.getKind() == KeyOutcome.Kind.FAILED && outcome.getWhy().startsWith(UNSEEN);
  }

  /** Returns the answer to a command that has stored nothing. Its handler may have begun work. */
  public static KeyedAnswer failed(String why) {
    return of(KeyOutcome.Kind.FAILED, why);
  }

  /** Returns the answer to a command whose outcome is unknown. */
  public static KeyedAnswer interrupted(String why) {
    return of(KeyOutcome.Kind.INTERRUPTED, why);
  }

  private static KeyedAnswer of(KeyOutcome.Kind kind, String why) {
    String cut = why.substring(0, Math.min(why.length(), RowLimits.MAX_REASON_CHARS));
    return new KeyedAnswer(KeyOutcome.newBuilder().setKind(kind).setWhy(cut).build());
  }

  /** Gives this answer to the sender of a message, if it has one. */
  public void sendFor(EntityMessage message) {
    ActorRef asker = message.sender();
    boolean saysNothingNew =
        message.content() instanceof Keyed keyed
            && keyed.keying().getIsReminder()
            && outcome.getKind() == KeyOutcome.Kind.HANDLED
            && !outcome.hasReply();
    if (asker != null && !saysNothingNew) {
      asker.tell(this, ActorRef.noSender());
    }
  }
}
