import com.typesafe.config.Config;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByTagQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.javadsl.Sink;

/** An application of Pekko that names no class of Troupe, and runs on Troupe by the include. */
public final class Switched extends Program {
  private static final EntityTypeKey<Notes.Add> TYPE =
      EntityTypeKey.create(Notes.Add.class, "Notes");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String SETTINGS =
      """
      pekko.actor.provider = cluster
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.remote.artery.canonical.port = %d
      pekko.cluster { seed-nodes = ["pekko://shop@127.0.0.1:%<d"], jmx.enabled = off }
      pekko.management.http.port = 0
      pekko.persistence.journal.plugin = jdbc-journal
      pekko.persistence.snapshot-store.plugin = jdbc-snapshot-store

      include required(classpath("troupe-switch.conf"))
      troupe {
        node-id = node-1
        data-dir = "%s"
        sharding { founding-nodes = [node-1], shards = 2 }
        sharding.switch {
          singletons = on
          on-pekko = [Orders]
          on-troupe = [Notes, Echo, sharded-daemon-process-reports]
        }
      }
      """;

  @Override
  void run(Path directory) throws Exception {
    Config config = config(SETTINGS, freePort(), directory);
    for (String key : List.of("journal", "snapshot-store", "state")) {
      see(key, config.getString("pekko.persistence." + key + ".plugin"));
    }
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop", config);
    try {
      useEntities(system);
      useWorkers(system);
      CurrentEventsByTagQuery journal =
          PersistenceQuery.get(system)
              .getReadJournalFor(CurrentEventsByTagQuery.class, "troupe.sharding.query");
      see(
          "events",
          get(journal.currentEventsByTag("words", Offset.noOffset()).runWith(Sink.seq(), system))
              .stream()
              .map(it -> it.persistenceId() + " " + it.event())
              .sorted()
              .toList());
    } finally {
      stop(system);
    }
  }

  private void useEntities(ActorSystem<?> system) throws Exception {
    ClusterSharding sharding = ClusterSharding.get(system);
    sharding.init(Entity.of(TYPE, it -> new Notes(PersistenceId.of("Notes", it.getEntityId()))));
    for (String word : List.of("a", "b")) {
      see(
          "typed",
          get(
              sharding
                  .entityRefFor(TYPE, "anna")
                  .<String>ask(to -> new Notes.Add(word, to), TIMEOUT)));
    }
    var region =
        org.apache.pekko.cluster.sharding.ClusterSharding.get(Adapter.toClassic(system))
            .start(
                "Echo",
                Props.create(Echo.class, Echo::new),
                new ShardRegion.HashCodeMessageExtractor(2) {
                  @Override
                  public String entityId(Object message) {
                    return message.toString();
                  }
                });
    see("classic", get(Patterns.ask(region, "ben", TIMEOUT)));
    seeRefusal(
        "a type in neither list",
        () ->
            sharding.init(
                Entity.of(EntityTypeKey.create(String.class, "Ntoes"), it -> Behaviors.empty())));
  }

  private void useWorkers(ActorSystem<?> system) throws Exception {
    CompletableFuture<Integer> started = new CompletableFuture<>();
    ShardedDaemonProcess.get(system)
        .init(
            String.class,
            "reports",
            1,
            number ->
                Behaviors.setup(
                    context -> {
                      started.complete(number);
                      return Behaviors.ignore();
                    }));
    see("daemon process", get(started));
    ActorRef<Notes.Add> one =
        ClusterSingleton.get(system)
            .init(SingletonActor.of(new Notes(PersistenceId.ofUniqueId("one")), "one"));
    see(
        "singleton",
        get(
            AskPattern.<Notes.Add, String>ask(
                one, to -> new Notes.Add("x", to), TIMEOUT, system.scheduler())));
    for (Class<?> extension :
        List.of(
            ClusterSharding.get(system).getClass(),
            ShardedDaemonProcess.get(system).getClass(),
            ClusterSingleton.get(system).getClass())) {
      see("is Troupe's", extension.getName().startsWith("io.troupe."));
    }
  }

  private static int freePort() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static final class Echo extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().matchAny(any -> getSender().tell("echo " + any, getSelf())).build();
    }
  }
}
