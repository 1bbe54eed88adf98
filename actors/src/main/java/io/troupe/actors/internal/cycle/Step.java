package io.troupe.actors.internal.cycle;

/** The steps that end a cycle, in order. Each is taken when no mailbox has work. */
public enum Step {
  /** Leaders make frames and rounds of all that they were asked. */
  PROPOSE,

  /** Each other node gets one envelope. */
  SEND,

  /** The journal's writer and other dispatchers are woken, once. */
  WAKE
}
