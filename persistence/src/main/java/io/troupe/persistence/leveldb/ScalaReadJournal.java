package io.troupe.persistence.leveldb;

/** The queries of {@link LeveldbReadJournal}, for Scala. */
public final class ScalaReadJournal extends io.troupe.persistence.plugin.ScalaReadJournal {
  ScalaReadJournal(LeveldbReadJournal journal) {
    super(journal);
  }

  /** Makes the compiler keep the provider's method with the superclass as its result, too. */
  interface Provider {
    io.troupe.persistence.plugin.ScalaReadJournal scaladslReadJournal();
  }
}
