package io.troupe.persistence.commit;

import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;

/** The one ActorSystem of the tests that need nothing but Pekko's serializers. */
public final class Serializers {
  /** It runs no actor of a test, and ends with the JVM. */
  public static final ActorSystem SYSTEM =
      ActorSystem.create(
          "serializers",
          ConfigFactory.parseString("pekko { daemonic = on, scheduler.tick-duration = 100ms }")
              .withFallback(ConfigFactory.load()));

  private Serializers() {}
}
