package io.troupe.actors.internal.group.machine;

import static io.troupe.actors.Codec.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.SnapshotWriter;
import io.troupe.actors.StateMachine;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.snapshot.SnapshotCommand;
import io.troupe.protocols.LogPosition;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MachineActorTest {
  private static final LogPosition FIRST = new LogPosition(5, 1);
  private static final LogPosition SECOND = new LogPosition(9, 2);

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<ReplicaCommand> replica = kit.createTestProbe(ReplicaCommand.class);
  private final TestProbe<SnapshotCommand> snapshots = kit.createTestProbe(SnapshotCommand.class);
  private final AtomicLong nanos = new AtomicLong();
  private final ActorRef<MachineCommand> machine =
      kit.spawn(
          MachineActor.create(
              ReplicatedGroup.of("ledger", Stateless::new, utf8(), utf8(), utf8()),
              Set.of(),
              replica.getRef(),
              snapshots.getRef(),
              () -> nanos.addAndGet(321_000_000),
              pauseNanos -> {}));

  @AfterEach
  void shutDown() {
    kit.shutdownTestKit();
  }

  @Test
  void a_machine_that_lags_behind_two_snapshots_restores_the_first_before_it_is_deleted() {
    machine.tell(new MachineCommand.Restore(FIRST));
    machine.tell(new MachineCommand.Restore(SECOND));
    SnapshotCommand.Prune prune = new SnapshotCommand.Prune(SECOND.index(), SECOND.index());
    machine.tell(new MachineCommand.Compacted(prune));

    assertThat(restoring()).isEqualTo(FIRST);
    machine.tell(new MachineCommand.Restored(FIRST));
    assertThat(restoring()).isEqualTo(SECOND);
    machine.tell(new MachineCommand.Restored(SECOND));
    snapshots.expectMessage(prune);
  }

  @Test
  void the_clock_of_the_node_decides_whether_a_machine_is_slow() {
    LoggingTestKit.warn("group ledger: its state machine took 321 ms")
        .expect(
            kit.system(),
            () -> {
              machine.tell(new MachineCommand.Query(List.of()));
              machine.tell(new MachineCommand.Query(List.of()));
              return null;
            });
  }

  private LogPosition restoring() {
    return snapshots.expectMessageClass(SnapshotCommand.Restore.class).position();
  }

  private static final class Stateless implements StateMachine<String, String, String> {
    @Override
    public String apply(String command, long index) {
      return command;
    }

    @Override
    public String query(String query) {
      return query;
    }

    @Override
    public SnapshotWriter snapshot() {
      return out -> {};
    }

    @Override
    public void restore(InputStream snapshot) {}
  }
}
