package io.troupe.sharding.internal.data.export;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.data.backup.BackupModule;
import io.troupe.sharding.internal.node.StoreNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this node's exports, imports and copies, one at a time and on a thread of its own. Each
 * reads all before it changes anything, so a failure until then is a refusal. Thread-safe.
 */
public final class Exports {
  private static final Logger LOG = LoggerFactory.getLogger(Exports.class);

  private interface Job {
    /**
     * @param changing is run before the first change
     */
    Copied run(Runnable changing) throws IOException;
  }

  private final ActorSystem<?> system;
  private final StoreNode store;
  private final StoreReader reader;
  private final AtomicReference<@Nullable Thread> running = new AtomicReference<>();

  public Exports(ActorSystem<?> system) {
    this.system = system;
    this.store = StoreNode.get(system);
    this.reader = new StoreReader(store, BackupModule.backupsOf(system));
    system
        .getWhenTerminated()
        .thenRunAsync(
            () -> Optional.ofNullable(running.get()).ifPresent(Thread::interrupt), Runnable::run);
  }

  public CompletionStage<AdminResult<Copied>> export(
      Path file, Scope scope, Consumer<Progress> progress) {
    Path absolute = file.toAbsolutePath();
    return start(
        "cannot export to " + absolute,
        changing -> reader.onLatestCut(() -> write(absolute, scope, progress)));
  }

  private Copied write(Path path, Scope scope, Consumer<Progress> progress) throws IOException {
    try (ExportFile file = new ExportFile(path)) {
      ExportWriter writer = new ExportWriter(file.content());
      reader.read(scope, writer::add, progress);
      if (writer.isEmpty() && scope.type().isPresent()) {
        throw new IOException(
            "nothing is stored for "
                + JsonFields.shown(scope.persistenceId().orElse(scope.type().get()))
                + ": check the spelling");
      }
      Copied counts = writer.end();
      file.complete();
      return counts;
    }
  }

  public CompletionStage<AdminResult<Copied>> importFrom(Path file, Consumer<Progress> progress) {
    Path absolute = file.toAbsolutePath();
    return start("cannot import " + absolute, changing -> importFrom(absolute, progress, changing));
  }

  private Copied importFrom(Path file, Consumer<Progress> progress, Runnable changing)
      throws IOException {
    Destination destination = new StoreDestination(store, reader.shards());
    Refusals refusals = new Refusals();
    try (Staging staging = new Staging(destination, refusals)) {
      Counter lines = new Counter(progress, "checking lines", 0);
      try (InputStream in = Files.newInputStream(file)) {
        ExportReader.read(
            in,
            store.shards().maxObjectBytes(),
            record -> {
              staging.add(record);
              lines.count();
            });
      }
      changing.run();
      return Copy.run(staging, destination, refusals, progress);
    }
  }

  public CompletionStage<AdminResult<Copied>> copyTo(
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore,
      Consumer<Progress> progress) {
    return start(
        "cannot copy",
        changing -> {
          Destination destination =
              new PluginDestination(Adapter.toClassic(system), journal, snapshotStore, stateStore);
          return reader.onLatestCut(() -> copy(destination, progress, changing));
        });
  }

  private Copied copy(Destination destination, Consumer<Progress> progress, Runnable changing)
      throws IOException {
    Refusals refusals = new Refusals();
    try (Staging staging = new Staging(destination, refusals)) {
      reader.read(Scope.ALL, staging, progress);
      changing.run();
      return Copy.run(staging, destination, refusals, progress);
    }
  }

  /**
   * @param failure what the message of a failure begins with
   */
  private CompletionStage<AdminResult<Copied>> start(String failure, Job job) {
    CompletableFuture<AdminResult<Copied>> result = new CompletableFuture<>();
    Thread thread =
        Blocking.newThread(
            () -> {
              AdminResult<Copied> outcome = run(failure, job);
              running.set(null);
              result.complete(outcome);
            });
    if (running.compareAndSet(null, thread)) {
      thread.start();
    } else {
      result.complete(
          new AdminResult.Refused<>(
              failure + ": an export, import or copy runs on this node; wait for its end"));
    }
    return result;
  }

  private static AdminResult<Copied> run(String failure, Job job) {
    boolean[] hasChanged = {false};
    try {
      return new AdminResult.Done<>(job.run(() -> hasChanged[0] = true));
    } catch (Throwable e) {
      String message = failure + ": " + reason(e);
      return hasChanged[0]
          ? new AdminResult.Unknown<>(
              message + "; what was written stays, and a repetition goes on from there")
          : new AdminResult.Refused<>(message);
    }
  }

  private static String reason(Throwable failure) {
    if (failure instanceof AccessDeniedException denied) {
      return "this node has no permission for " + denied.getFile();
    } else if (failure instanceof NoSuchFileException missing) {
      return missing.getFile() + " does not exist on this node";
    } else if (failure instanceof IOException
        || failure instanceof IllegalArgumentException
        || failure instanceof IllegalStateException
        || failure instanceof JournalException) {
      return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }
    LOG.warn("An export, import or copy has failed", failure);
    return failure.toString();
  }
}
