package io.troupe.demo.recording;

/**
 * A message in words.
 *
 * @param name the protocol's name of the message
 * @param brief a few words for a picture
 * @param text a sentence
 * @param detail the whole message
 * @param tone whether it says yes or no
 * @param weight how much the message matters
 */
public record MessageText(
    String name, String brief, String text, String detail, RecordedEvent.Tone tone, Weight weight) {
  private static final int BRIEF_CHARACTERS_MAX = 27;

  public MessageText {
    brief =
        brief.length() <= BRIEF_CHARACTERS_MAX
            ? brief
            : brief.substring(0, BRIEF_CHARACTERS_MAX - 1) + "\u2026";
  }

  /** Describes a message whose class has the protocol's name of it. */
  public static MessageText of(
      Object message, String brief, String text, RecordedEvent.Tone tone, Weight weight) {
    return new MessageText(
        message.getClass().getSimpleName(), brief, text, message.toString(), tone, weight);
  }

  /** The importance of a message. */
  public enum Weight {
    /** It brings something new. */
    NEWS,
    /** It was sent before in the same words, so it matters only if it arrives. */
    REPEATED,
    /** Nobody would miss it, e.g. a heartbeat. */
    ROUTINE
  }
}
