package io.troupe.sharding.internal.migration.copy.core;

/** An id was erased while it was being copied. The rest of it is left out, and the others go on. */
public final class ErasedIdException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  public ErasedIdException() {
    super("an entity was erased while it was being written");
  }
}
