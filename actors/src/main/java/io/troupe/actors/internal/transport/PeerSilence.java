package io.troupe.actors.internal.transport;

import java.time.Duration;

/**
 * Decides when the connections to a peer are replaced, because the peer answers no beat. TCP would
 * repeat at growing intervals for about 15 minutes, also after the link is whole again. Belongs to
 * the {@link BeatActor}.
 *
 * <p>Artery's connections get more time than the direct ones. They carry the application's
 * messages, which a peer that has only paused would still read, and which nobody repeats.
 */
final class PeerSilence {
  static final long FOR_ARTERY_NANOS = Duration.ofSeconds(10).toNanos();

  /** The time that Artery gets if nothing else leads to the peer. Later attempts get twice that. */
  private static final long FOR_ARTERY_ALONE_NANOS = Duration.ofSeconds(3).toNanos();

  /** The next thing to do. */
  enum Step {
    NOTHING,
    REPLACE_DIRECT,
    REPLACE_ALL,
    /** The peer answers again. Connections that carry no beats may still be dead. */
    CHECK_THE_REST
  }

  private final long forDirectNanos;
  private long forArteryAloneNanos = FOR_ARTERY_ALONE_NANOS;
  private long answered;
  private long directSilentNanos;
  private long arterySilentNanos;
  private boolean hasReplaced;

  PeerSilence(Duration lease) {
    this.forDirectNanos = 2 * lease.toNanos();
  }

  /**
   * Lets time pass.
   *
   * @param answeredBeat the count of the latest beat that the peer has answered
   * @param hasDirect whether a direct connection to the peer was ever made
   */
  Step pass(long nanos, long answeredBeat, boolean hasDirect) {
    if (answeredBeat > answered) {
      answered = answeredBeat;
      directSilentNanos = 0;
      arterySilentNanos = 0;
      forArteryAloneNanos = FOR_ARTERY_ALONE_NANOS;
      Step step = hasReplaced ? Step.CHECK_THE_REST : Step.NOTHING;
      hasReplaced = false;
      return step;
    }
    directSilentNanos += nanos;
    arterySilentNanos += nanos;
    long forArtery = hasDirect ? FOR_ARTERY_NANOS : forArteryAloneNanos;
    if (arterySilentNanos >= Math.max(forArtery, forDirectNanos)) {
      forArteryAloneNanos = 2 * FOR_ARTERY_ALONE_NANOS;
      arterySilentNanos = 0;
      return replace(Step.REPLACE_ALL);
    }
    return directSilentNanos >= forDirectNanos ? replace(Step.REPLACE_DIRECT) : Step.NOTHING;
  }

  /** Notes that Artery works. Only Troupe is silent, so replacing would just lose messages. */
  void onArteryAnswer() {
    arterySilentNanos = 0;
  }

  private Step replace(Step step) {
    directSilentNanos = 0;
    hasReplaced = true;
    return step;
  }
}
