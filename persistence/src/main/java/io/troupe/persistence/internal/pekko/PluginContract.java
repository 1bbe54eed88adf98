package io.troupe.persistence.internal.pekko;

/** The internals of Pekko that Troupe's journals need. */
public final class PluginContract {
  public static final PekkoFeature JOURNALS =
      new PekkoFeature(
          "its journals",
          PluginContract.class,
          "JournalAdapters Recipients RecoveryMessages WatchedEvent WriteRequest",
          system -> Recipients.check());

  private PluginContract() {}
}
