package io.troupe.sharding.internal.base.pekko;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.persistence.internal.pekko.PekkoFeature;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The features of the store that use Pekko's internals. All are tried when a node starts. The
 * trials are lambdas, since a method reference would load its class where no trial catches the
 * error.
 */
@SuppressWarnings("ImmutableEnumChecker") // a feature only remembers the result of its trial
public enum StoreContract {
  ENTITIES(
      "entities",
      Artifact.SHARDING,
      "AskReplies ClassicSettings EntityLimit ForwardingRef GatedMailbox JavaAndScala LargeMessages"
          + " LimitedEntityRef LosslessQueue MemberProbe ObservedRegion OpenAsk PekkoRegions"
          + " RecoveryTrace RegionStatus RepliedErrors StopSignal StoreMessages UnreachableMembers"
          + " AskNames FailedRecovery LoggedRecoveries PekkoAsks RecoveryListener RecoveryWatch"
          + " MarkingPromise RecoveryPermits EnvelopeTags",
      system -> {
        AskNames.check(system);
        EntityLimit.check();
        EnvelopeTags.check();
        MarkingPromise.check();
        PekkoRegions.check();
        LoggedRecoveries.check();
        StoreMessages.check(Artifact.PERSISTENCE_TYPED.isPresent);
      }),
  DOWNING(
      "TroupeDowningProvider", Artifact.SHARDING, "Singletons", system -> Singletons.check(system)),
  DAEMON_CONTEXTS(
      "initWithContext of daemon processes",
      Artifact.SHARDING,
      "DaemonContexts",
      system -> DaemonContexts.check()),
  SWITCH(
      "the switch (troupe.sharding.switch.enabled)",
      Artifact.SHARDING,
      "ExtensionMaps",
      system -> ExtensionMaps.check(system)),
  REPLACED_PLUGINS(
      "troupe.sharding.switch.replaces",
      Artifact.SHARDING,
      "HeldPermits SystemConfig",
      system -> {
        HeldPermits.check();
        SystemConfig.check(system);
      }),
  COPIES(
      "copying from and into other plugins",
      Artifact.SHARDING,
      "JournalClient RememberedByPekko SnapshotClient",
      system -> {}),
  EVENT_COPY(
      "EventCopy", Artifact.SHARDING, "StartedReadJournals", system -> StartedReadJournals.check()),
  DURABLE_STATE(
      "troupe.sharding.durable-state",
      Artifact.PERSISTENCE_TYPED,
      "RecoveringActor",
      system -> RecoveringActor.check(system)),
  DURABLE_EFFECTS(
      "DurableEffects (keys, outbox messages, timers and views) and rehearsals",
      Artifact.PERSISTENCE_TYPED,
      "CapturedValues CommandEffect DurableStateHandlers EventSourcedHandlers InnerBehavior"
          + " InterceptedBehavior MessageTarget SequenceNumbers StartedBehavior TrialRecovery"
          + " JavaReplies UnpublishedEvents WrappedHandlers",
      system -> {
        EventSourcedHandlers.check(Adapter.toTyped(system.deadLetters()));
        SequenceNumbers.check();
        InterceptedBehavior.check();
        StartedBehavior.check();
        DurableStateHandlers.check(Adapter.toTyped(system.deadLetters()));
      }),
  FAILING_ENTITIES(
      "to list the typed entities that cannot recover",
      Artifact.PERSISTENCE_TYPED,
      "StaleAnswers TypedRecovery",
      system -> {
        StaleAnswers.check();
        TypedRecovery.check();
      }),
  RUNNING_STATES(
      "to show the states of running entities",
      Artifact.PERSISTENCE_TYPED,
      "StateInMemory",
      system -> StateInMemory.check());

  private static final Logger LOG = LoggerFactory.getLogger(StoreContract.class);
  private static final String DOWNING_KEY = "pekko.cluster.downing-provider-class";
  private static final String STATE_KEY = "pekko.persistence.state.plugin";

  /** The artifact of Pekko whose internals a feature uses. */
  private enum Artifact {
    SHARDING(true),
    PERSISTENCE_TYPED(
        Artifact.class
                .getClassLoader()
                .getResource("org/apache/pekko/persistence/typed/PersistenceId.class")
            != null);

    private final boolean isPresent;

    Artifact(boolean isPresent) {
      this.isPresent = isPresent;
    }
  }

  private final Artifact artifact;
  private final PekkoFeature feature;

  StoreContract(String name, Artifact artifact, String classes, PekkoFeature.Trial trial) {
    this.artifact = artifact;
    this.feature = new PekkoFeature(name, StoreContract.class, classes, trial);
  }

  /**
   * Tries all features, and warns of those that will be refused when the application asks for them.
   *
   * @throws TroupeConfigurationException if one does not fit that the configuration asks for
   */
  public static void check(ActorSystem system) {
    for (StoreContract each : values()) {
      if (each.isAskedForBy(system.settings().config())) {
        each.require(system);
      } else {
        each.refusal(system).ifPresent(LOG::warn);
      }
    }
  }

  private boolean isAskedForBy(Config config) {
    return switch (this) {
      case ENTITIES -> true;
      case DOWNING ->
          config.hasPath(DOWNING_KEY)
              && config.getString(DOWNING_KEY).endsWith(".TroupeDowningProvider");
      case DURABLE_STATE ->
          config.hasPath(STATE_KEY)
              && config.getString(STATE_KEY).equals("troupe.sharding.durable-state");
      default -> false;
    };
  }

  /** Returns whether Pekko has the feature's artifact, and fits. */
  public boolean fits(ActorSystem system) {
    return artifact.isPresent && refusal(system).isEmpty();
  }

  /**
   * Refuses the feature unless it fits.
   *
   * @throws TroupeConfigurationException naming the feature, what does not fit, and the fix
   */
  public void require(ActorSystem system) {
    if (this == DURABLE_EFFECTS && !artifact.isPresent) {
      throw new TroupeConfigurationException(
          "DurableEffects and rehearsals need typed persistent entities: depend on"
              + " pekko-persistence-typed");
    }
    refusal(system)
        .ifPresent(why -> {
          throw new TroupeConfigurationException(why);
        });
  }

  /** Without its artifact, a feature meets none of the internals. */
  private Optional<String> refusal(ActorSystem system) {
    return artifact.isPresent ? feature.refusal(system) : Optional.empty();
  }
}
