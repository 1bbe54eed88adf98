package io.troupe.sharding.internal.backup.rehearsal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.sharding.internal.base.ScratchSpace;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import scala.jdk.javaapi.OptionConverters;

/**
 * An ActorSystem with a release's serializers, dispatchers and event adapters, and with nothing
 * that leads to its cluster or its data.
 *
 * <p>If the release's code asks for Troupe's sharding, it gets a temporary store, as in a test.
 * Messages to entities are dropped.
 */
final class IsolatedSystem implements AutoCloseable {

  /** Of the application's settings for Troupe only these are kept, so a new key is left out. */
  private static final List<String> KEPT =
      List.of(
          "troupe.sharding.journal",
          "troupe.sharding.snapshot-store",
          "troupe.sharding.switch.enabled",
          "troupe.sharding.switch.singletons",
          ScratchSpace.KEY);

  private static final Config CUT_OFF =
      ConfigFactory.parseString(
          """
          pekko {
            actor.provider = local
            actor.serialize-messages = off
            actor.serialize-creators = off
            cluster.seed-nodes = []
            extensions = []
            library-extensions = ["io.troupe.sharding.internal.switching.Switch"]
            actor.typed { extensions = [], library-extensions = [] }
            persistence.journal.auto-start-journals = []
            persistence.snapshot-store.auto-start-snapshot-stores = []
            coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
            jvm-exit-on-fatal-error = off
            daemonic = on
            log-dead-letters = off
            log-config-on-start = off
          }
          # Also against a reference.conf of the application.
          troupe { node-id = "", log.journal-plugin-id = "", gateway.contact-points = [] }
          troupe.sharding { shards = 3, founding-nodes = [], backup.target = "", switch.replaces = nothing }
          """);

  /** Persistent children of a behavior must not reach a database. */
  private static final Map<String, String> DEFAULT_PLUGINS =
      Map.of(
          "pekko.persistence.journal.plugin", "troupe.sharding.journal",
          "pekko.persistence.snapshot-store.plugin", "troupe.sharding.snapshot-store",
          "pekko.persistence.state.plugin", "troupe.sharding.durable-state");

  private final ActorSystem<Void> system;

  IsolatedSystem(Release release) {
    ClassLoader loader = loaderOf(release);
    ActorSystemSetup setup =
        release
            .setup()
            .and(BootstrapSetup.create(isolate(release)).withClassloader(loader))
            .and(
                Regions.withoutEntities(
                    release
                        .allCode()
                        .flatMap(it -> it.type().stream())
                        .map(EntityTypeKey::name)
                        .toList()));
    this.system = ActorSystem.create(Behaviors.empty(), "troupe-rehearsal", setup);
  }

  /** Returns the configuration that a node of the release would have. */
  static Config configOf(Release release) {
    return release
        .config()
        .withFallback(ConfigFactory.defaultReference(loaderOf(release)))
        .resolve();
  }

  private static ClassLoader loaderOf(Release release) {
    return release
        .setup()
        .get(BootstrapSetup.class)
        .flatMap(it -> OptionConverters.toJava(it.classLoader()))
        .or(() -> Optional.ofNullable(Thread.currentThread().getContextClassLoader()))
        .orElse(IsolatedSystem.class.getClassLoader());
  }

  private static Config isolate(Release release) {
    Config own = configOf(release);
    // ConfigFactory.defaultReference would have system properties, such as -Dtroupe.node-id.
    Config defaults =
        ConfigFactory.parseResources(loaderOf(release), "reference.conf")
            .withFallback(ConfigFactory.systemProperties())
            .resolve();
    Config config = own.withValue("troupe", defaults.getValue("troupe"));
    for (String key : KEPT) {
      config = config.withValue(key, own.getValue(key));
    }
    for (Map.Entry<String, String> plugin : DEFAULT_PLUGINS.entrySet()) {
      if (!DerivedPlugins.isReplicated(config, own.getString(plugin.getKey()))) {
        config =
            config.withValue(plugin.getKey(), ConfigValueFactory.fromAnyRef(plugin.getValue()));
      }
    }
    return CUT_OFF.withFallback(config);
  }

  ActorSystem<?> system() {
    return system;
  }

  /** Waits for the end even if the thread is interrupted, as a temporary store is deleted then. */
  @Override
  public void close() {
    system.terminate();
    boolean isInterrupted = Thread.interrupted();
    try {
      system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
    } catch (ExecutionException | TimeoutException notEnded) {
      // The release's code may never return, and the report must not wait for it.
    } catch (InterruptedException again) {
      isInterrupted = true;
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
