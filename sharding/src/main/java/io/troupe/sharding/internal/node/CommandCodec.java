package io.troupe.sharding.internal.node;

import io.troupe.actors.Codec;
import io.troupe.actors.spi.PrefacingCodec;
import io.troupe.sharding.internal.base.ProtobufCodec;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.machine.LeaderPromises;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The commands of one shard, with the prefaces of its leader. */
record CommandCodec(LeaderPromises promises) implements PrefacingCodec<Command> {
  private static final Codec<Command> BYTES = new ProtobufCodec<>(Command.parser());

  @Override
  public byte[] encode(Command command) {
    return BYTES.encode(command);
  }

  @Override
  public Command decode(ByteBuffer bytes) {
    return BYTES.decode(bytes);
  }

  @Override
  public Optional<Command> preface(long term, long firstIndex) {
    return promises.preface(term, firstIndex);
  }
}
