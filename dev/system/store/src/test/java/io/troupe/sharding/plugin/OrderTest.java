package io.troupe.sharding.plugin;

import static io.troupe.persistence.contract.Streams.get;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.OnJournal;
import io.troupe.rig.NodeSettings;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shard;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.DeleteSnapshotsSuccess;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageRejected;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.Test;

/** Requests for one persistence id take effect in the order in which they were made. */
class OrderTest extends OnJournal {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final byte[] LARGE = new byte[1 << 20];

  @Override
  protected Config config(Path directory) {
    return NodeSettings.alone(directory);
  }

  @Test
  void a_deletion_takes_the_events_that_were_being_written_and_none_that_come_later() {
    journal.send(JournalDriver.atomic(id, WRITER, 1, LARGE, LARGE));

    journal.delete(id, Long.MAX_VALUE);

    journal.write(id, WRITER, 3, 3);
    assertThat(journal.replay(id).numbers()).containsExactly(3L);
  }

  @Test
  void a_deletion_takes_the_snapshot_that_was_being_saved() {
    ActorRef snapshots =
        Persistence.get(journal.system()).snapshotStoreFor("", ConfigFactory.empty());
    TestKit probe = new TestKit(journal.system());

    snapshots.tell(
        new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(id, 1, 0), LARGE), probe.getRef());
    snapshots.tell(
        new SnapshotProtocol.DeleteSnapshots(id, SnapshotSelectionCriteria.latest()),
        probe.getRef());

    assertThat(probe.receiveN(2, PATIENCE))
        .hasAtLeastOneElementOfType(SaveSnapshotSuccess.class)
        .hasAtLeastOneElementOfType(DeleteSnapshotsSuccess.class);
    snapshots.tell(
        new SnapshotProtocol.LoadSnapshot(id, SnapshotSelectionCriteria.latest(), 1),
        probe.getRef());
    assertThat(
            probe
                .expectMsgClass(PATIENCE, SnapshotProtocol.LoadSnapshotResult.class)
                .snapshot()
                .isEmpty())
        .isTrue();
  }

  @Test
  void an_event_that_was_rejected_before_another_node_took_over_is_forgotten() {
    journal.write(id, WRITER, 1, 1);
    assertThat(
            journal
                .write(JournalDriver.atomic(id, WRITER, 2, new Object()))
                .of(WriteMessageRejected.class))
        .hasSize(1);
    writeElsewhere(2);

    assertThat(journal.replay(id).highest()).isEqualTo(2);

    assertThat(journal.write(id, "next", 3, 3).of(WriteMessageSuccess.class)).hasSize(1);
  }

  /** Does what another node's journal does. */
  private void writeElsewhere(long sequenceNr) {
    Shard shard = get(StoreNode.get(Adapter.toTyped(journal.system())).shards().open()).of(id);
    Claim claim = Claim.newBuilder().setPersistenceId(id).setClaim(1).setRun(1).build();
    PersistentRepr event =
        PersistentRepr.apply(
            "elsewhere", sequenceNr, id, "", false, ActorRef.noSender(), "elsewhere");
    Append append =
        Append.newBuilder()
            .setPersistenceId(id)
            .setWriter("elsewhere")
            .setRun(1)
            .setAfter(sequenceNr - 1)
            .addEvents(new EventCodec(journal.system()).encode(event))
            .build();
    get(shard.write(Command.newBuilder().setClaim(claim).build()));
    assertThat(get(shard.write(Command.newBuilder().setAppend(append).build())).hasDone()).isTrue();
  }
}
