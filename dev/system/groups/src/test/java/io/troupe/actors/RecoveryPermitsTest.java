package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application's persistent actors may hold all of Pekko's recovery permits, for any time. */
@Tag("ci")
class RecoveryPermitsTest {
  private static final String CONFIG =
      """
      pekko.persistence.max-concurrent-recoveries = 1
      pekko.persistence.journal.plugin = pekko.persistence.journal.inmem
      pekko.persistence.journal.inmem.recovery-event-timeout = 1h
      silent-store.class = "io.troupe.actors.RecoveryPermitsTest$SilentStore"
      troupe.synods.choice.members = [node-1]
      """;

  @TempDir Path directory;
  private ActorTestKit kit;
  private Troupe troupe;
  private ActorRef holder;

  @BeforeEach
  void useUpThePermits() {
    kit = ActorTestKit.create("test", TestNode.config(directory, CONFIG));
    troupe = Troupe.get(kit.system());
    CompletableFuture<ActorRef> recovering = new CompletableFuture<>();
    Adapter.toClassic(kit.system()).eventStream().subscribe(probe(recovering), ActorRef.class);
    start("holder", "silent-store");
    holder = get(recovering);
  }

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  @Test
  void groups_start_and_replicas_are_deleted_while_the_application_holds_all_permits() {
    List<Group<String, String, String>> groups =
        IntStream.range(0, 3).mapToObj(this::group).toList();
    Group<String, String, String> elsewhere =
        troupe.call(Ledger.GROUP, ConfigFactory.parseString("voters = [node-2]"));

    for (Group<String, String, String> group : groups) {
      assertThat(get(group.write("+a"))).isInstanceOf(Outcome.Committed.class);
    }
    get(
        ReplicaHost.get(kit.system())
            .deleteReplica(elsewhere.id(), GroupOptions.DEFAULT, List.of(new NodeId("node-2"))));
  }

  @Test
  void a_synod_decides_while_the_application_holds_all_permits() {
    Synod<String> synod = troupe.synod(SynodSpec.of("choice", Codec.utf8()));

    assertThat(get(synod.propose("yes"))).isInstanceOf(Decision.Chosen.class);
  }

  @Test
  void the_application_loses_no_permit_to_groups_that_started_meanwhile() {
    for (int i = 0; i < 3; i++) {
      assertThat(get(group(i).write("+a"))).isInstanceOf(Outcome.Committed.class);
    }

    Adapter.toClassic(kit.system()).stop(holder);

    for (int i = 0; i < 3; i++) {
      assertThat(get(start("next-" + i, "pekko.persistence.no-snapshot-store")))
          .isEqualTo("next-" + i);
    }
  }

  private Group<String, String, String> group(int number) {
    return troupe.start(
        ReplicatedGroup.of(
            "group-" + number, Ledger.GROUP.machine(), Codec.utf8(), Codec.utf8(), Codec.utf8()),
        ConfigFactory.parseString("voters = [node-1]"));
  }

  private ActorRef probe(CompletableFuture<ActorRef> first) {
    return Adapter.toClassic(
        kit.spawn(
            Behaviors.<ActorRef>receiveMessage(ref -> {
              first.complete(ref);
              return Behaviors.same();
            })));
  }

  /** Starts a persistent actor of the application. The result completes when it has recovered. */
  private CompletionStage<String> start(String id, String snapshotStore) {
    CompletableFuture<String> recovered = new CompletableFuture<>();
    Props props =
        Props.create(
            AbstractPersistentActor.class,
            () ->
                new AbstractPersistentActor() {
                  @Override
                  public String persistenceId() {
                    return id;
                  }

                  @Override
                  public String snapshotPluginId() {
                    return snapshotStore;
                  }

                  @Override
                  public Receive createReceiveRecover() {
                    return receiveBuilder()
                        .match(RecoveryCompleted.class, done -> recovered.complete(id))
                        .build();
                  }

                  @Override
                  public Receive createReceive() {
                    return receiveBuilder().build();
                  }
                });
    ((ExtendedActorSystem) Adapter.toClassic(kit.system())).systemActorOf(props, id);
    return recovered;
  }

  /** A snapshot store that never answers. It publishes who asks. */
  public static final class SilentStore extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder()
          .matchAny(load -> getContext().getSystem().eventStream().publish(getSender()))
          .build();
    }
  }
}
