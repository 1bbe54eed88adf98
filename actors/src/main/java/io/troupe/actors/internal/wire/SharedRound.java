package io.troupe.actors.internal.wire;

/**
 * A question and an answer between two nodes, which confirm all leaders of the asking node at once.
 *
 * @param asked the number of a round that the receiver is to answer; 0 if there is none
 * @param answered the number of the receiver's round that is answered; 0 if there is none
 * @param support the number of the support that the sender gave after that question had come; 0 if
 *     it gave none
 */
public record SharedRound(long asked, long answered, long support) {
  public static final SharedRound NONE = new SharedRound(0, 0, 0);

  public boolean isEmpty() {
    return asked == 0 && answered == 0;
  }
}
