package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.events.Account.Posted;
import io.troupe.sharding.internal.common.NodeRun;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.plugins.journal.EventCodec;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.HexFormat;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;

/**
 * Stores the events of sleeping {@link Account}s as the journal plugins would, without starting the
 * entities: that would take most of the time. Each entity has one event.
 */
final class History {
  static final String PREFIX = "old";

  private static final int CALLERS = 2_000;
  private static final int ROWS_OF_STATEMENT = 20_000;
  private static final String WRITER = UUID.randomUUID().toString();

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
    PersistenceId id = PersistenceId.of(Account.TYPE.name(), entityId(number));
    Tagged event = new Tagged(Posted.random(1, textLength), Set.of(Account.tagOf(id)));
    Append.Builder append =
        Append.newBuilder()
            .setPersistenceId(id.id())
            .setWriter(WRITER)
            .setClock(run.currentMicros())
            .addEvents(
                codec.encode(
                    PersistentRepr.apply(
                        event, 1, id.id(), "", false, ActorRef.noSender(), WRITER)));
    return shards
        .of(id.id())
        .write(Command.newBuilder().setAppend(append).build())
        .thenAccept(
            reply -> {
              if (reply.hasRefused()) {
                throw new IllegalStateException(reply.toString());
              }
            });
  }

  /** Gives the store of an application so many entities with a long event. */
  static void fill(Application nodes, int count) {
    if (nodes.store() == Store.POSTGRESQL) {
      fillBySql(nodes, count);
    } else if (nodes.store() == Store.TROUPE) {
      History history = new History(nodes.system(0));
      AtomicInteger next = new AtomicInteger();
      ClosedLoop.run(
          CALLERS,
          () -> next.get() < count,
          (caller, number) -> history.add(next.getAndIncrement(), Account.LONG_TEXT_LENGTH));
      if (next.get() < count) {
        throw new IllegalStateException("only " + next + " of " + count + " events were stored");
      }
    }
  }

  private static void fillBySql(Application nodes, int count) {
    for (int first = 0; first < count; first += ROWS_OF_STATEMENT) {
      Posted event = Posted.random(1, Account.LONG_TEXT_LENGTH);
      Serializer serializer = SerializationExtension.get(nodes.system(0)).findSerializerFor(event);
      nodes.execute(
          """
          with added as (
            insert into event_journal (persistence_id, sequence_number, writer, write_timestamp,
              adapter_manifest, event_ser_id, event_ser_manifest, event_payload)
            select 'Account|%s-' || number * 2654435761 %% 4294967296, 1, '%s', %d, '', %d, '%s',
              decode('%s', 'hex')
            from generate_series(%d, %d) number
            returning ordering)
          insert into event_tag select ordering, 'accounts-' || ordering %% 10 from added
          """
              .formatted(
                  PREFIX,
                  WRITER,
                  System.currentTimeMillis(),
                  serializer.identifier(),
                  Posted.class.getName(),
                  HexFormat.of().formatHex(serializer.toBinary(event)),
                  first,
                  Math.min(count, first + ROWS_OF_STATEMENT) - 1));
    }
    nodes.execute("vacuum analyze");
    nodes.execute("checkpoint");
  }
}
