package io.troupe.cli;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An application of one node with a management port, whose entities store texts. */
final class NotesNode implements AutoCloseable {
  private static final String TOKEN = "the-token-of-this-test";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final EntityTypeKey<Add> TYPE = EntityTypeKey.create(Add.class, "Notes");

  private final ActorTestKit kit;
  private final String address;

  private record Add(String text, ActorRef<Done> replyTo) {}

  /** Its state is the latest text. It takes a snapshot after each second one. */
  private static final class Notes extends EventSourcedBehavior<Add, String, String> {
    Notes(String id) {
      super(PersistenceId.of(TYPE.name(), id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Add, String, String> commandHandler() {
      return (state, add) ->
          Effect().persist(add.text()).thenReply(add.replyTo(), now -> Done.done());
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> text;
    }

    @Override
    public boolean shouldSnapshot(String state, String event, long sequenceNr) {
      return sequenceNr == 2;
    }
  }

  /** Starts it, and returns when its port answers. */
  NotesNode(Path data, Path locations, String settings) {
    List<Integer> ports = FreePorts.take(2);
    address = "127.0.0.1:" + ports.get(1);
    String config =
        """
        pekko.actor.provider = cluster
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %1$d }
        pekko.cluster.seed-nodes = ["pekko://notes@127.0.0.1:%1$d"]
        pekko.cluster.jmx.enabled = off
        pekko.management.http.port = %2$d
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        troupe { node-id = node-1, data-dir = "%3$s" }
        troupe.sharding { founding-nodes = [node-1], shards = 2, replicas = 1 }
        troupe.management { token = %4$s, trust-loopback = off, locations = ["%5$s"] }
        """
            .formatted(ports.get(0), ports.get(1), data, TOKEN, locations);
    kit =
        ActorTestKit.create(
            "notes", ConfigFactory.load(ConfigFactory.parseString(config + settings)));
    ReplicatedSharding.get(kit.system())
        .init(Entity.of(TYPE, entity -> new Notes(entity.getEntityId())));
    Waiting.until(
        "the management port",
        TIMEOUT,
        () -> Optional.of(run("status")).filter(ran -> ran.exitCode() == 0));
  }

  String address() {
    return address;
  }

  void add(String id, String... texts) {
    for (String text : texts) {
      ReplicatedSharding.get(kit.system())
          .entityRefFor(TYPE, id)
          .<Done>ask(replyTo -> new Add(text, replyTo), TIMEOUT)
          .toCompletableFuture()
          .join();
    }
  }

  Ran run(String... arguments) {
    return Ran.of(Map.of("TROUPE_AT", address, "TROUPE_TOKEN", TOKEN), arguments);
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
