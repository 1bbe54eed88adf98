package io.troupe.sharding.internal.entity.daemon;

import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.sharding.internal.base.pekko.DaemonContexts;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;

/** The daemon processes that the application has started on a node. Thread-safe. */
public final class StartedDaemons implements Extension {
  private static final ExtensionId<StartedDaemons> ID =
      new ExtensionId<>() {
        @Override
        public StartedDaemons createExtension(ActorSystem<?> system) {
          return new StartedDaemons(system);
        }
      };

  private final ActorSystem<?> system;
  private final Map<String, Integer> workers = new HashMap<>();
  private final Map<String, ActorRef<?>> answers = new HashMap<>();

  private StartedDaemons(ActorSystem<?> system) {
    this.system = system;
  }

  public static StartedDaemons get(ActorSystem<?> system) {
    return ID.apply(system);
  }

  /** Starts a process. A second start of a name fails on Pekko 1, and does nothing on Pekko 2. */
  public synchronized void init(DaemonProcess<?> process) {
    if (!workers.containsKey(process.name()) || !PekkoVersion.isAtLeast2()) {
      process.start(system);
      workers.put(process.name(), process.workers());
    }
  }

  /** Returns the actor that answers Pekko 2's commands about a process that has started. */
  public synchronized ActorRef<?> answersOf(String name) {
    return answers.computeIfAbsent(
        name, _ -> DaemonContexts.startAnswers(system, name, workers.getOrDefault(name, 0)));
  }
}
