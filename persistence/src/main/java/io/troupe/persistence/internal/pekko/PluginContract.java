package io.troupe.persistence.internal.pekko;

/** What Troupe's journals need of Pekko's internals. */
public final class PluginContract {
  public static final PekkoFeature JOURNALS =
      new PekkoFeature(
          "its journals",
          PluginContract.class,
          "JournalAdapters Recipients RecoveryMessages WatchedEvent WriteRequest",
          system -> Recipients.check());

  private PluginContract() {}
}
