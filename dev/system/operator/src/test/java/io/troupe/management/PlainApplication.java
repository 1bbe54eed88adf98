package io.troupe.management;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * An ActorSystem that has the defaults, apart from a free management port. Unlike a node of a rig,
 * it has no store and names no host.
 */
final class PlainApplication implements AutoCloseable {

  private static final Config DEFAULTS =
      ConfigFactory.parseString(
          "pekko.management { http.port = 0, health-checks.check-timeout = 60 s }");

  private final ActorTestKit kit;

  PlainApplication(String settings) {
    this(ConfigFactory.parseString(settings));
  }

  PlainApplication(Config settings) {
    this(ActorTestKit.create("managed", ConfigFactory.load(settings.withFallback(DEFAULTS))));
  }

  private PlainApplication(ActorTestKit kit) {
    this.kit = kit;
  }

  static PlainApplication overSystemProperties(String settings) {
    Config config = ConfigFactory.parseString(settings).withFallback(ConfigFactory.load(DEFAULTS));
    return new PlainApplication(ActorTestKit.create("managed", config));
  }

  ActorSystem<?> system() {
    return kit.system();
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
