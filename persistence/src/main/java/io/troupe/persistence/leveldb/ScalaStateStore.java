package io.troupe.persistence.leveldb;

/** The durable states of {@link LeveldbStateStore}, for Scala. */
public final class ScalaStateStore extends io.troupe.persistence.plugin.ScalaStateStore {
  ScalaStateStore(LeveldbStateStore store) {
    super(store);
  }

  /** Makes the compiler keep the provider's method with the superclass as its result, too. */
  interface Provider {
    io.troupe.persistence.plugin.ScalaStateStore scaladslDurableStateStore();
  }
}
