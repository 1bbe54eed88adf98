package io.troupe.sharding.internal.data.copy;

import io.troupe.persistence.Printable;

/** One id cannot be copied. The others go on. */
final class RefusedIdException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  RefusedIdException(String why) {
    super(Printable.of(why));
  }
}
