package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import troupe.shaded.protobuf.MessageLite;
import troupe.shaded.protobuf.Parser;

/** The effect of one command on one key of a shard. Null stands for no entry. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Change(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
  /** Returns the letter that tells the kind of the key. */
  public char kind() {
    return ReferenceDatabase.kindOf(key);
  }

  public <M extends MessageLite> Optional<M> before(Parser<M> parser) {
    return Optional.ofNullable(before).map(it -> Overlay.parse(ByteBuffer.wrap(it), parser));
  }

  public <M extends MessageLite> Optional<M> after(Parser<M> parser) {
    return Optional.ofNullable(after).map(it -> Overlay.parse(ByteBuffer.wrap(it), parser));
  }
}
