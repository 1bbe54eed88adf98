package io.troupe.actors.internal.pekko;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.persistence.internal.pekko.PluginContract;
import org.apache.pekko.actor.ActorSystem;

/** The version and the internals of Pekko that every node needs. */
public final class NodeContract {
  private static final PekkoFeature GROUPS =
      new PekkoFeature(
          "replicated groups",
          NodeContract.class,
          "ActorUid OwnPermitsActor RealTimeScheduler SerializationCheck",
          system -> {});

  private NodeContract() {}

  /** Refuses a version of Pekko that is not supported. */
  public static void checkVersion() {
    PekkoVersion.refusal()
        .ifPresent(
            why -> {
              throw new TroupeConfigurationException(why);
            });
  }

  /** Also refuses a version whose internals do not fit. Call it before any other use of them. */
  public static void check(ActorSystem system) {
    GROUPS.require(system, TroupeConfigurationException::new);
    PluginContract.JOURNALS.require(system, TroupeConfigurationException::new);
  }
}
