package io.troupe.sharding.internal.node.job;

import io.troupe.persistence.Printable;

/** One id cannot be copied. The others go on. */
public final class RefusedIdException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public RefusedIdException(String why) {
    super(Printable.of(why));
  }
}
