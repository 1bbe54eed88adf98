package io.troupe.bench.events;

import io.troupe.bench.events.Account.Posted;
import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * Stores the events of sleeping {@link Account}s as the journal plugins would, without starting the
 * entities: that would take most of the time.
 */
final class History {
  static final String PREFIX = "old";

  private static final String WRITER = UUID.randomUUID().toString();

  /**
   * Entities with ten events of 1 KB each. They take turns, with one write each.
   *
   * @param eventsInWrite a divisor of ten
   */
  record Shape(int entities, int eventsInWrite) {
    static final int EVENTS_EACH = 10;
    static final int EVENT_BYTES = 1_000;
    static final int TEXT_LENGTH = EVENT_BYTES - Account.eventBytes(0);

    static Shape of(double gigabytes, int eventsInWrite) {
      return new Shape(
          (int) Math.max(1, Math.round(gigabytes * 1e9 / EVENT_BYTES / EVENTS_EACH)),
          eventsInWrite);
    }

    long events() {
      return (long) entities * EVENTS_EACH;
    }
  }

  private final Shards shards;
  private final NodeRun run;
  private final EventCodec codec;

  /** Writes through this node of Troupe. */
  History(ActorSystem<?> system) {
    this.shards = StoreNode.get(system).shards().open().toCompletableFuture().join();
    this.run = StoreNode.get(system).run();
    this.codec = new EventCodec(Adapter.toClassic(system));
  }

  /** Returns the id of an entity. The order of the ids is not that of their numbers. */
  static String entityId(int number) {
    return PREFIX + "-" + Integer.toUnsignedLong(number * 0x9E3779B1);
  }

  CompletionStage<?> add(int number, int textLength) {
    return add(number, 1, textLength);
  }

  /** An entity that has events already stays as it is, so a fill can be repeated. */
  CompletionStage<?> add(int number, int events, int textLength) {
    return add(number, 0, events, textLength);
  }

  CompletionStage<?> add(int number, int after, int events, int textLength) {
    PersistenceId id = PersistenceId.of(Account.TYPE.name(), entityId(number));
    Set<String> tags = Set.of(Account.tagOf(id));
    Append.Builder append =
        Append.newBuilder()
            .setPersistenceId(id.id())
            .setWriter(WRITER)
            .setAfter(after)
            .setClock(run.currentMicros());
    for (int next = after + 1; next <= after + events; next++) {
      Tagged event = new Tagged(Posted.random(next, textLength), tags);
      append.addEvents(
          codec.encode(
              PersistentRepr.apply(event, next, id.id(), "", false, ActorRef.noSender(), WRITER)));
    }
    return shards
        .of(id.id())
        .write(Command.newBuilder().setAppend(append).build())
        .thenAccept(reply -> {
          if (reply.hasRefused() && reply.getRefused().getReason() != Refused.Reason.NOT_NEXT) {
            throw new IllegalStateException(reply.toString());
          }
        });
  }
}
