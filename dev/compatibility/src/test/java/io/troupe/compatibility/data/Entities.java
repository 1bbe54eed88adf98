package io.troupe.compatibility.data;

import com.typesafe.config.ConfigFactory;
import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.sharding.ReplicatedSharding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Three nodes with remembered entities in the sharded store. */
final class Entities {
  private static final EntityTypeKey<Notebook.Command> TYPE =
      EntityTypeKey.create(Notebook.Command.class, Notebook.TYPE);

  /** Has a node wait for a restore, in the words of the release that runs. */
  static final String AWAIT_RESTORE =
      ConfigFactory.defaultReference().hasPath("troupe.sharding.await-restore")
          ? "troupe.sharding.await-restore = on"
          : "troupe.sharding.bootstrap = command";

  private Entities() {}

  /** Returns settings with which the shards soon compact their logs. */
  static String settings(Engine engine) {
    return """
    pekko.actor.provider = cluster
    pekko.cluster {
      jmx.multi-mbeans-in-same-jvm = on
      seed-node-timeout = 1s
      periodic-tasks-initial-delay = 100ms
      gossip-interval = 100ms
      leader-actions-interval = 100ms
      sharding.remember-entities = on
    }
    pekko.persistence.journal.plugin = troupe.sharding.journal
    pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
    troupe.sharding {
      founding-nodes = [node-1, node-2, node-3]
      shards = 3
      state.native = %s
      raft { snapshot-after-bytes = 64 KiB, retained-bytes = 16 KiB }
    }
    """
        .formatted(engine == Engine.NATIVE);
  }

  /** Returns a store that one node founds alone. */
  static Systems alone(Path directory, Engine engine, String more) {
    return new Systems(
        directory,
        1,
        engine,
        settings(engine) + "troupe.sharding.founding-nodes = [node-1]\n" + more);
  }

  static void write(Path directory, Engine engine) throws IOException {
    Systems nodes = new Systems(directory, engine, settings(engine));
    Notebooks notebooks = start(nodes, 3, directory, name -> {});
    notebooks.writeLines(1, Notebooks.LINES);
    notebooks.finish();
  }

  static void check(Path directory, Engine engine) throws IOException {
    try (Systems nodes = new Systems(directory, engine, settings(engine))) {
      Set<String> started = ConcurrentHashMap.newKeySet();
      Notebooks notebooks = start(nodes, 3, directory, started::add);
      Systems.await("remembered entities start", () -> started.containsAll(Notebooks.NAMES));
      notebooks.check();
    }
  }

  /** Starts the first {@code count} nodes. */
  static Notebooks start(Systems nodes, int count, Path directory, Consumer<String> onStart) {
    for (int node = 1; node <= count; node++) {
      init(nodes.start(node), onStart);
    }
    ActorSystem<?> system = nodes.system(1);
    return new Notebooks(
        system, "troupe.sharding", directory, (name, line) -> Systems.get(ask(system, name, line)));
  }

  static void init(ActorSystem<?> system, Consumer<String> onStart) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(
                TYPE,
                context -> {
                  onStart.accept(context.getEntityId());
                  return new Notebook(context.getEntityId());
                }));
  }

  static CompletionStage<String> ask(ActorSystem<?> system, String name, String line) {
    return ReplicatedSharding.get(system)
        .entityRefFor(TYPE, name)
        .ask(replyTo -> new Notebook.Command(line, replyTo), Systems.TIMEOUT);
  }
}
