package io.troupe.sharding.internal.entity;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.pekko.LimitedEntityRef.Marked;
import io.troupe.sharding.internal.base.pekko.OpenAsk;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorContext;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.util.control.NonFatal;

/**
 * Finds the entity that a message to a region is for, with the application's message extractor.
 *
 * <p>As in Cluster Sharding, the application's envelope travels to the entity's node and is opened
 * there: its content may have no serializer of its own.
 */
public final class Extractor {
  private static final Logger LOG = LoggerFactory.getLogger(Extractor.class);

  /**
   * A message whose entity is known.
   *
   * @param isEnvelope whether it must still be opened
   * @param isUnderLease as in {@link Marked}, like {@code ask}
   */
  record Addressed(
      String entityId,
      Object message,
      boolean isEnvelope,
      boolean isUnderLease,
      @Nullable OpenAsk ask) {}

  private final String type;
  private final boolean isTyped;
  private final Function<Object, @Nullable String> entityId;
  private final UnaryOperator<Object> content;
  private final Predicate<Object> travels;
  private final Function<Object, @Nullable String> shardId;

  private Extractor(
      String type,
      boolean isTyped,
      Function<Object, @Nullable String> entityId,
      UnaryOperator<Object> content,
      Predicate<Object> travels,
      Function<Object, @Nullable String> shardId) {
    this.shardId = shardId;
    this.type = type;
    this.isTyped = isTyped;
    this.entityId = entityId;
    this.content = content;
    this.travels = travels;
  }

  /** Returns one that knows only Pekko's envelope. */
  static Extractor typed(String type) {
    return new Extractor(
        type, true, message -> null, message -> message, envelope -> false, message -> null);
  }

  /**
   * Returns one that also knows the application's envelopes.
   *
   * @param travels whether such an envelope may go to another node unopened
   */
  @SuppressWarnings("unchecked") // a message of another class fails in the extractor
  static <E> Extractor typed(
      String type, ShardingMessageExtractor<E, ?> extractor, Predicate<Object> travels) {
    return new Extractor(
        type,
        true,
        message -> extractor.entityId((E) message),
        message -> extractor.unwrapMessage((E) message),
        travels,
        message -> null);
  }

  /**
   * Returns one for classic sharding.
   *
   * @param entityId returns null for a message that it does not know
   */
  public static Extractor classic(
      String type,
      Function<Object, @Nullable String> entityId,
      UnaryOperator<Object> content,
      Function<Object, @Nullable String> shardId) {
    return new Extractor(type, false, entityId, content, envelope -> true, shardId);
  }

  String type() {
    return type;
  }

  /** Returns the shard that a classic extractor names. Routing does not need it, so it may fail. */
  Optional<String> shardIdOf(Object message) {
    try {
      return isOwnEnvelope(message)
          ? Optional.ofNullable(shardId.apply(message))
          : Optional.empty();
    } catch (Throwable thrown) {
      rethrowIfFatal(thrown);
      return Optional.empty();
    }
  }

  /** Returns the message with its entity; or empty, after dropping it with a line in the log. */
  Optional<Addressed> address(Object sent, ActorContext region) {
    Marked marked = sent instanceof Marked it ? it : null;
    Object message = marked == null ? sent : marked.envelope();
    try {
      String id = idOf(message);
      if (id == null || id.isEmpty()) {
        return drop(message, "its id is empty, or the message extractor does not know it", region);
      }
      Names.require("entity", type + "|" + id);
      boolean staysClosed = isOwnEnvelope(message) && travels.test(message);
      return Optional.of(
          new Addressed(
              id,
              staysClosed ? message : contentOf(message),
              staysClosed,
              marked != null && marked.isUnderLease(),
              marked == null ? null : marked.ask()));
    } catch (Throwable thrown) {
      rethrowIfFatal(thrown);
      return drop(message, thrown.toString(), region);
    }
  }

  /** Returns what the entity gets of an envelope; or empty, after dropping it likewise. */
  Optional<Object> open(Object envelope, ActorContext region) {
    try {
      return Optional.of(contentOf(envelope));
    } catch (Throwable thrown) {
      rethrowIfFatal(thrown);
      return drop(envelope, thrown.toString(), region);
    }
  }

  private boolean isOwnEnvelope(Object message) {
    return !(message instanceof ShardRegion.StartEntity)
        && !(isTyped && message instanceof ShardingEnvelope);
  }

  private @Nullable String idOf(Object message) {
    if (message instanceof ShardRegion.StartEntity start) {
      return start.entityId();
    }
    return isOwnEnvelope(message)
        ? entityId.apply(message)
        : ((ShardingEnvelope<?>) message).entityId();
  }

  private Object contentOf(Object message) {
    if (message instanceof ShardRegion.StartEntity) {
      return message;
    }
    return Objects.requireNonNull(
        isOwnEnvelope(message) ? content.apply(message) : ((ShardingEnvelope<?>) message).message(),
        "the message is null");
  }

  /** An error that is fatal to Pekko, such as a lack of memory, is left to Pekko. */
  private static void rethrowIfFatal(Throwable thrown) {
    if (thrown instanceof Error error && !NonFatal.apply(error)) {
      throw error;
    }
  }

  private <T> Optional<T> drop(Object message, String why, ActorContext region) {
    String shown = Printable.of(why);
    LOG.error(
        "a message of {} to an entity of type {} is dropped: {}",
        message.getClass(),
        Printable.of(type),
        shown);
    Dropped dropped = new Dropped(message, shown, region.sender(), region.self());
    region.system().deadLetters().tell(dropped, region.self());
    return Optional.empty();
  }
}
