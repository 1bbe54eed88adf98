package io.troupe.demo.trial;

import java.util.Optional;

/** What a client asks of the store; every value is written by one request only. */
sealed interface Request {
  String key();

  /** Linearizable, as {@code GET} is. */
  record Get(String key) implements Request {}

  /** Whatever is there. */
  record Put(String key, String value) implements Request {}

  /** Whatever is there. */
  record Delete(String key) implements Request {}

  /**
   * Writes if the present value is the expected one; empty expects none. The API compares versions,
   * which comes to the same: a value is written once, so it has one version.
   */
  record CompareAndSet(String key, String value, Optional<String> expected) implements Request {
    @Override
    public String toString() {
      return "cas " + key + " " + expected.orElse("nothing") + " " + value;
    }
  }
}
