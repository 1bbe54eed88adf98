package io.troupe.actors.internal.common;

/** A message whose outcome somebody may await. */
public interface Awaited {
  /** Answers who waits, as the message will not be handled; does nothing if nobody does. */
  void giveUp(String why);
}
