package io.troupe.actors.internal.pekko;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import io.troupe.persistence.internal.pekko.PekkoVersion;
import io.troupe.persistence.internal.pekko.PluginContract;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The version and the internals of Pekko that every node needs. */
public final class NodeContract {
  private static final Logger LOG = LoggerFactory.getLogger(NodeContract.class);

  private static final PekkoFeature GROUPS =
      new PekkoFeature(
          "replicated groups",
          NodeContract.class,
          "ActorUid OwnPermitsActor RealTimeScheduler SerializationCheck",
          system -> {});

  private static final PekkoFeature RECONNECTION =
      new PekkoFeature(
          "to replace Artery's silent connections",
          NodeContract.class,
          "ArteryShutdown ArteryStreams",
          system -> ArteryStreams.check());

  private NodeContract() {}

  /** Returns the streams of Artery; empty if it has none, or they do not fit, which is logged. */
  public static Optional<ArteryStreams> arteryStreams(ActorSystem system) {
    Optional<String> refusal = RECONNECTION.refusal(system);
    refusal.ifPresent(LOG::warn);
    return refusal.isPresent() ? Optional.empty() : ArteryStreams.of(system);
  }

  /** Refuses a version of Pekko that is not supported. */
  public static void checkVersion() {
    PekkoVersion.refusal()
        .ifPresent(why -> {
          throw new TroupeConfigurationException(why);
        });
  }

  /** Also refuses a version whose internals do not fit. Call it before any other use of them. */
  public static void check(ActorSystem system) {
    GROUPS.require(system, TroupeConfigurationException::new);
    PluginContract.JOURNALS.require(system, TroupeConfigurationException::new);
  }
}
