package io.troupe.simulator.group;

import io.troupe.simulator.Wrapper;

/**
 * A message under way.
 *
 * @param senderLife the sender's life when it sent the message
 * @param receiverLife the receiver's life at that moment; only the coverage asks for it
 */
public record SentMessage<M>(int senderLife, int receiverLife, M message) implements Wrapper {
  @Override
  public Object wrapped() {
    return message;
  }
}
