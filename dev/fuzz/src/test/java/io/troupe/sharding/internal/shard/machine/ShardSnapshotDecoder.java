package io.troupe.sharding.internal.shard.machine;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;

/** Installs the state of a shard, as a replica does that gets it from its leader. */
public final class ShardSnapshotDecoder implements Decoder {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;

  private final Transfer transfer;

  public ShardSnapshotDecoder() {
    try {
      this.transfer =
          new Transfer(
              new ShardKeys(0),
              StateDirectory.open(
                  Inputs.newDirectory(), StateOptions.ofBuffer(WRITE_BUFFER_BYTES)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public List<byte[]> seeds() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (String line :
        Files.readAllLines(Inputs.golden("sharding").resolve("shard-level-2-states.txt"))) {
      if (line.startsWith("key ")) {
        for (String hex : line.substring("key ".length(), line.length() - 1).split(" = ", -1)) {
          out.writeInt(hex.length() / 2);
          out.write(HexFormat.of().parseHex(hex));
        }
      }
    }
    out.writeInt(-1);
    return List.of(bytes.toByteArray());
  }

  @Override
  public void decode(byte[] input) throws IOException {
    transfer.restore(new ByteArrayInputStream(input));
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(IOException.class);
  }
}
