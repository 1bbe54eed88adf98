package io.troupe.actors.internal.group.replica;

import com.typesafe.config.Config;
import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.ReplicatedGroup;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.ReplicaStorage;
import io.troupe.actors.spi.IndependentPersistentActor;
import io.troupe.actors.spi.PortableProps;
import io.troupe.actors.spi.PortableReceive;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.persistence.DeleteMessagesFailure;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.RuntimePluginConfig;
import scala.Option;

/**
 * Deletes what a replica has stored on this node: its log, then its snapshots and its state on
 * disk. After a crash in between, this can be done again.
 *
 * <p>A classic persistent actor, because only such a one can have its events deleted.
 */
public final class ReplicaDeletion {
  /**
   * The replica to delete. It must have stopped.
   *
   * @param done completes when all is deleted
   */
  public record Setup(
      ReplicatedGroup<Object, Object, Object> group,
      ReplicaStorage storage,
      CompletableFuture<Done> done) {}

  private final Setup setup;

  private ReplicaDeletion(Setup setup) {
    this.setup = setup;
  }

  public static Props props(Setup setup) {
    ReplicaDeletion deletion = new ReplicaDeletion(setup);
    return PortableProps.create(Persistent.class, () -> deletion.new Persistent())
        .withDispatcher(TroupeDispatcher.IO_ID);
  }

  /** Inner, because Pekko asks for its ids and configuration while it is being constructed. */
  private final class Persistent extends IndependentPersistentActor implements RuntimePluginConfig {
    private Persistent() {
      super(/* takesTurns= */ true);
    }

    @Override
    public String persistenceId() {
      return setup.storage().persistenceId();
    }

    @Override
    public String journalPluginId() {
      return setup.storage().journal().id();
    }

    @Override
    public String snapshotPluginId() {
      return "pekko.persistence.no-snapshot-store";
    }

    @Override
    public Config journalPluginConfig() {
      return setup.storage().journal().config();
    }

    @Override
    public Config snapshotPluginConfig() {
      return setup.storage().journal().config();
    }

    /** Reads no events, only how many there were. */
    @Override
    public Recovery recovery() {
      return Recovery.none();
    }

    @Override
    public Receive createReceiveRecover() {
      return PortableReceive.builder().match(RecoveryCompleted.class, done -> deleteLog()).build();
    }

    @Override
    public Receive createReceive() {
      return PortableReceive.builder()
          .match(DeleteMessagesSuccess.class, success -> deleteState())
          .match(DeleteMessagesFailure.class, failure -> fail(failure.cause()))
          .build();
    }

    private void deleteLog() {
      if (lastSequenceNr() == 0) {
        deleteState();
      } else {
        deleteMessages(lastSequenceNr());
      }
    }

    private void deleteState() {
      try {
        for (Path snapshot : snapshots()) {
          DurableFile.delete(snapshot);
        }
        destroyState();
        DurableFile.delete(setup.storage().snapshotDirectory());
        setup.done().complete(Done.getInstance());
        getContext().stop(getSelf());
      } catch (IOException | RuntimeException failed) {
        fail(failed);
      }
    }

    private void destroyState() {
      if (setup.group().machine().get() instanceof DiskStateMachine<?, ?, ?> disk) {
        disk.destroy();
      }
    }

    private List<Path> snapshots() throws IOException {
      if (!Files.exists(setup.storage().snapshotDirectory())) {
        return List.of();
      }
      try (Stream<Path> files = Files.list(setup.storage().snapshotDirectory())) {
        return files.toList();
      }
    }

    private void fail(Throwable cause) {
      setup.done().completeExceptionally(cause);
      getContext().stop(getSelf());
    }

    @Override
    public void onRecoveryFailure(Throwable cause, Option<Object> event) {
      setup.done().completeExceptionally(cause);
      super.onRecoveryFailure(cause, event);
    }
  }
}
