package io.troupe.sharding.internal.backup.cut;

/** One replica does not answer. Another one may. The message continues the name of its node. */
public final class NoAnswer extends RuntimeException {
  private static final long serialVersionUID = 1;

  public NoAnswer(String why) {
    super(why, null, false, false);
  }
}
