package io.troupe.sharding.internal.export;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;

/** Runs this node's exports, imports and copies. Thread-safe. */
public final class Exports {
  private final ActorSystem<?> system;

  public Exports(ActorSystem<?> system) {
    this.system = system;
  }

  public CompletionStage<AdminResult<Copied>> export(
      Path file, Scope scope, Consumer<Progress> progress) {
    return unavailable();
  }

  public CompletionStage<AdminResult<Copied>> importFrom(Path file, Consumer<Progress> progress) {
    return unavailable();
  }

  public CompletionStage<AdminResult<Copied>> copyTo(
      Optional<String> journal,
      Optional<String> snapshotStore,
      Optional<String> stateStore,
      Consumer<Progress> progress) {
    return unavailable();
  }

  private CompletionStage<AdminResult<Copied>> unavailable() {
    return CompletableFuture.completedStage(
        new AdminResult.Refused<>(system.name() + " cannot do this yet"));
  }
}
