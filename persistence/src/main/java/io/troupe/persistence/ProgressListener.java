package io.troupe.persistence;

/** Receives the progress of a long operation. */
@FunctionalInterface
public interface ProgressListener {
  /**
   * Reports progress. Called often.
   *
   * @param done how many bytes are done
   * @param total about how many bytes there are; 0 if that is unknown
   */
  void at(long done, long total);
}
