package io.troupe.actors.internal.wire;

import io.troupe.protocols.Bytes;

/**
 * A message to one of Troupe's system actors, which takes a direct connection in place of Artery.
 * Level 5.
 *
 * @param path of the actor, without an address
 * @param serializer the identifier of Pekko's serializer that has written {@code message}
 */
public record ActorMessage(String path, int serializer, String manifest, Bytes message)
    implements Item {
  @Override
  public int encodedBytesAtMost() {
    return Math.addExact(OVERHEAD_BYTES + 3 * (path.length() + manifest.length()), message.size());
  }

  @Override
  public Addressee addressee() {
    return Addressee.SYSTEM_ACTORS;
  }
}
