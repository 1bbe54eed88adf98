package io.troupe.sharding.internal.base.pekko;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.pattern.PromiseActorRef;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Promise;

/** An ask of this node, for those who may end it before its timeout. Thread-safe. */
public final class OpenAsk {
  private static final List<String> REGIONS =
      List.of("troupe-region-", "troupe-classic-", "troupe-proxy-");

  private final Promise<Object> answer;

  /** Null for an ask without a key. */
  private final @Nullable AtomicBoolean isRepeated;

  /** The {@code replyTo} of an ask that was found in a message. Null for an ask of Troupe. */
  private final @Nullable PromiseActorRef found;

  private volatile @Nullable Throwable failure;

  OpenAsk(PromiseActorRef promise, @Nullable AtomicBoolean isRepeated) {
    this(promise, isRepeated, null);
  }

  private OpenAsk(
      PromiseActorRef promise,
      @Nullable AtomicBoolean isRepeated,
      @Nullable PromiseActorRef found) {
    this.isRepeated = isRepeated;
    this.answer = promise.result();
    this.found = found;
  }

  /** Returns an ask whose {@code replyTo} was found in a message to an entity. */
  static OpenAsk ofPekko(PromiseActorRef replyTo) {
    return new OpenAsk(replyTo, null, replyTo);
  }

  /**
   * Returns whether this entity or its region was asked. If another actor has only passed its
   * {@code replyTo} on, the answer may still come from elsewhere. Pekko names an ask after the
   * actor that is asked.
   */
  public boolean isMadeTo(String type, String entityId) {
    if (found == null) {
      return true;
    }
    // A classic region that was started again has a colon and a number.
    String asked = found.path().name().replaceFirst("[:$].*", "");
    return asked.equals(URLEncoder.encode(type + "-" + entityId, UTF_8))
        || REGIONS.stream().anyMatch(kind -> asked.equals(kind + URLEncoder.encode(type, UTF_8)));
  }

  /** Returns whether it has an answer, has failed or has timed out. */
  public boolean isOver() {
    return answer.isCompleted();
  }

  /**
   * Returns whether this is an {@code EntityRef.ask} that is over. An ask that was found in a
   * message says nothing about that message: an actor may have passed a used {@code replyTo} on.
   */
  public boolean isAbandoned() {
    return found == null && isOver();
  }

  /** Notes that the command is sent again, so that a failure of one copy proves nothing. */
  public void noteRepeat() {
    if (isRepeated != null) {
      isRepeated.set(true);
    }
  }

  public void fail(Throwable why) {
    if (!isOver()) {
      failure = why;
      answer.tryFailure(why);
    }
  }

  /** Returns whether a failure has come from {@link #fail}, and not as the entity's reply. */
  boolean hasFailedWith(Throwable thrown) {
    return thrown.equals(failure);
  }
}
