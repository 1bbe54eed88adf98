package io.troupe.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.fuzz.Decoder;
import io.troupe.fuzz.Inputs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Reads a durable file as the identity of a data directory. If the first byte is odd, the rest is
 * the content, and gets the right trailer.
 */
public final class DurableFileDecoder implements Decoder {
  private final Path file = Inputs.newDirectory().resolve(Identity.FILE);

  @Override
  public List<byte[]> seeds() {
    byte[] identity =
        "format=1\nid=01234567-89ab-cdef-0123-456789abcdef\nowner.holds=events\n".getBytes(UTF_8);
    return List.of(Inputs.of(1, identity), Inputs.of(0, sealed(identity)));
  }

  @Override
  public void decode(byte[] input) throws IOException {
    byte[] rest = Inputs.rest(input);
    Files.write(file, Inputs.choice(input, 2) == 1 ? sealed(rest) : rest);
    Identity.read(file, 2);
  }

  private static byte[] sealed(byte[] content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    Trailer trailer = new Trailer(content.length, (int) crc.getValue());
    return ByteBuffer.allocate(content.length + Trailer.BYTES)
        .put(content)
        .put(trailer.encode())
        .array();
  }

  @Override
  public List<Class<? extends Exception>> declared() {
    return List.of(DataDirectoryException.class);
  }
}
