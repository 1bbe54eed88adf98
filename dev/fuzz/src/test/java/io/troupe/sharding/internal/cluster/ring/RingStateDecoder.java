package io.troupe.sharding.internal.cluster.ring;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.Move;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Row;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import troupe.shaded.protobuf.InvalidProtocolBufferException;

/** Reads the ring group's state, and makes the placement of it. */
public final class RingStateDecoder implements Decoder {
  private static final String STATE = "state ";

  @Override
  public List<byte[]> seeds() throws IOException {
    List<NodeId> nodes = List.of(new NodeId("a"), new NodeId("b"));
    Founding founding =
        RingRecords.founding(
            nodes.stream().map(RingMember::of).toList(), new KeySpace(TokenHash.values()[0], 3), 2);
    Row row = RingRecords.row(nodes);
    RingState whole =
        RingState.newBuilder()
            .setFounding(founding)
            .setTable(Table.newBuilder().setEpoch(1).addRows(row).addRows(row).addRows(row))
            .addAllMembers(founding.getMembersList())
            .addKeepers("a")
            .addMoves(Move.newBuilder().setShard(1).setRow(row))
            .addMoves(Move.newBuilder().setShard(2).setRow(row))
            .addDrained("c")
            .build();
    List<byte[]> seeds = new ArrayList<>(List.of(whole.toByteArray()));
    for (String line : Files.readAllLines(Inputs.golden("sharding").resolve("ring-level-2.txt"))) {
      if (line.startsWith(STATE)) {
        seeds.add(
            whole.toBuilder()
                .mergeFrom(HexFormat.of().parseHex(line.substring(STATE.length())))
                .build()
                .toByteArray());
      }
    }
    return seeds;
  }

  @Override
  public void decode(byte[] input) throws IOException {
    RingState state = RingState.parseFrom(input);
    if (state.hasTable()) {
      RingRecords.placement(state, true).isReplicated();
    }
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(InvalidProtocolBufferException.class, IllegalArgumentException.class);
  }
}
