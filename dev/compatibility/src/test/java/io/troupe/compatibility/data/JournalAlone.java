package io.troupe.compatibility.data;

import io.troupe.compatibility.data.Scenario.Engine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application that uses the journal, the snapshot store and durable states without a node. */
final class JournalAlone {
  private static final String PLUGINS = "troupe.persistence.leveldb";

  private JournalAlone() {}

  /** Returns the ActorSystem, which still runs. */
  static ActorSystem<Void> write(Path directory, Engine engine) throws IOException {
    ActorSystem<Void> first = start(directory, engine);
    notebooks(first, directory).writeLines(1, 15);
    Systems.stop(first);
    ActorSystem<Void> system = start(directory, engine);
    Notebooks second = notebooks(system, directory);
    second.writeLines(16, Notebooks.LINES);
    second.finish();
    return system;
  }

  static void check(Path directory, Engine engine) throws IOException {
    ActorSystem<Void> system = start(directory, engine);
    try {
      notebooks(system, directory).check();
    } finally {
      Systems.stop(system);
    }
  }

  private static ActorSystem<Void> start(Path directory, Engine engine) {
    String settings =
        """
        pekko.persistence.journal.plugin = %s.journal
        pekko.persistence.snapshot-store.plugin = %1$s.snapshot-store
        %1$s { journal.dir = "%s", snapshot-store.dir = "%s" }
        """
            .formatted(PLUGINS, directory.resolve("journal"), directory.resolve("snapshots"));
    return ActorSystem.create(Behaviors.empty(), "stored", Systems.config(engine, settings));
  }

  private static Notebooks notebooks(ActorSystem<?> system, Path directory) {
    Map<String, ActorRef<Notebook.Command>> actors = new HashMap<>();
    return new Notebooks(
        system,
        PLUGINS,
        directory,
        (name, line) ->
            Systems.get(
                AskPattern.<Notebook.Command, String>ask(
                    actors.computeIfAbsent(
                        name, any -> system.systemActorOf(new Notebook(name), name, Props.empty())),
                    replyTo -> new Notebook.Command(line, replyTo),
                    Systems.TIMEOUT,
                    system.scheduler())));
  }
}
