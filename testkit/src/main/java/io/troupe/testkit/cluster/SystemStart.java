package io.troupe.testkit.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.spi.TestClockSetup;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Shows an ActorSystem to its creator before its extensions start. If an extension fails, Pekko
 * throws while that ActorSystem still holds its port, and returns nothing to wait for.
 */
final class SystemStart extends Setup implements Extension {
  private static final String EXTENSIONS = "pekko.library-extensions";

  private final Consumer<ActorSystem<?>> beforeExtensions;

  private SystemStart(Consumer<ActorSystem<?>> beforeExtensions) {
    this.beforeExtensions = beforeExtensions;
  }

  /** Creates an ActorSystem from a configuration that is complete and resolved. */
  static ActorSystem<?> create(
      String name,
      Config config,
      Optional<? extends Clock> clock,
      Consumer<ActorSystem<?>> beforeExtensions) {
    List<String> extensions = new ArrayList<>(config.getStringList(EXTENSIONS));
    extensions.add(0, Id.class.getName());
    Config extended = config.withValue(EXTENSIONS, ConfigValueFactory.fromIterable(extensions));
    ActorSystemSetup setup = BootstrapSetup.create(extended).and(new SystemStart(beforeExtensions));
    return ActorSystem.create(
        Behaviors.empty(), name, clock.map(it -> setup.and(new TestClockSetup(it))).orElse(setup));
  }

  /** Pekko finds this class by its name. */
  static final class Id extends AbstractExtensionId<SystemStart> {
    @Override
    public SystemStart createExtension(ExtendedActorSystem system) {
      // A test may give the configuration of a node to an ActorSystem of its own.
      SystemStart start =
          system.settings().setup().get(SystemStart.class).orElse(new SystemStart(unseen -> {}));
      start.beforeExtensions.accept(Adapter.toTyped(system));
      return start;
    }
  }
}
