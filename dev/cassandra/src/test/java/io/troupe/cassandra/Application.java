package io.troupe.cassandra;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.stream.javadsl.Sink;

/** One node of Troupe with Cassandra's plugin, and persistent actors on either. */
final class Application implements AutoCloseable {
  static final String CASSANDRA = "pekko.persistence.cassandra";
  static final String TROUPE = "troupe.sharding";

  private static final String SETTINGS =
      """
      pekko.actor.provider = local
      pekko.loggers = [org.apache.pekko.event.slf4j.Slf4jLogger]
      troupe { node-id = node-1, data-dir = "%1$s", sharding.shards = 3 }
      pekko.persistence.journal-plugin-fallback {
        circuit-breaker.call-timeout = 2m
        recovery-event-timeout = 2m
      }
      pekko.persistence.cassandra {
        journal { keyspace = %2$s, keyspace-autocreate = on, tables-autocreate = on }
        snapshot { keyspace = %2$s, keyspace-autocreate = on, tables-autocreate = on }
        events-by-tag { first-time-bucket = "%3$s", tag-write-timeout = 1m }
      }
      datastax-java-driver {
        basic.contact-points = ["127.0.0.1:%4$d"]
        basic.load-balancing-policy.local-datacenter = datacenter1
        basic.request.timeout = 1m
        advanced.connection.init-query-timeout = 1m
      }
      """;

  private final ActorSystem system;
  private final Map<List<String>, ActorRef> actors = new HashMap<>();

  Application(CassandraServer server, String keyspace, Path directory) {
    this(server, keyspace, directory, "");
  }

  Application(CassandraServer server, String keyspace, Path directory, String more) {
    String firstBucket =
        LocalDateTime.now(ZoneOffset.UTC)
            .minusHours(1)
            .format(DateTimeFormatter.ofPattern("yyyyMMdd'T'HH:mm"));
    String settings = SETTINGS.formatted(directory, keyspace, firstBucket, server.port()) + more;
    system = ActorSystem.create(keyspace, ConfigFactory.load(ConfigFactory.parseString(settings)));
  }

  ShardingAdmin admin() {
    return ShardingAdmin.get(Adapter.toTyped(system));
  }

  /** Stores an event, and returns its id and number. */
  String write(String plugins, String id, String... tags) {
    return id + ":" + ask(plugins, id, new Tagged("event", Set.of(tags)));
  }

  void deleteTo(String plugins, String id, long number) {
    ask(plugins, id, number);
  }

  private Object ask(String plugins, String id, Object command) {
    ActorRef actor =
        actors.computeIfAbsent(
            List.of(plugins, id),
            key -> system.actorOf(Props.create(Writer.class, () -> writer(plugins, id))));
    return Waiting.get(Patterns.ask(actor, command, Waiting.PATIENCE));
  }

  List<EventEnvelope> tagged(String plugins, String tag, Offset after) {
    return Waiting.get(
        PersistenceQuery.get(system)
            .getReadJournalFor(CurrentEventsByTagQuery.class, plugins + ".query")
            .currentEventsByTag(tag, after)
            .runWith(Sink.seq(), system));
  }

  List<String> ids(String plugins) {
    return Waiting.get(
        PersistenceQuery.get(system)
            .getReadJournalFor(CurrentPersistenceIdsQuery.class, plugins + ".query")
            .currentPersistenceIds()
            .runWith(Sink.seq(), system));
  }

  @Override
  public void close() {
    system.terminate();
    Waiting.get(system.getWhenTerminated());
  }

  /** Pekko asks for the plugin before a constructor could set a field. */
  private static Writer writer(String plugins, String id) {
    return new Writer() {
      @Override
      public String persistenceId() {
        return id;
      }

      @Override
      public String journalPluginId() {
        return plugins + ".journal";
      }
    };
  }

  private abstract static class Writer extends AbstractPersistentActor {
    private ActorRef deleter = ActorRef.noSender();

    @Override
    public String snapshotPluginId() {
      return TROUPE + ".snapshot-store";
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().matchAny(event -> {}).build();
    }

    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .match(
              Tagged.class,
              event -> persist(event, it -> getSender().tell(lastSequenceNr(), getSelf())))
          .match(
              Long.class,
              number -> {
                deleter = getSender();
                deleteMessages(number);
              })
          .match(DeleteMessagesSuccess.class, done -> deleter.tell(done, getSelf()))
          .build();
    }
  }
}
