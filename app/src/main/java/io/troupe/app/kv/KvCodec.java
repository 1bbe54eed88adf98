package io.troupe.app.kv;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.troupe.actors.Codec;
import io.troupe.protocols.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the store's messages as CBOR, for the durable log and the wire, and reads them. */
public final class KvCodec<T> implements Codec<T> {
  /** The most bytes that a command takes beside its value. */
  public static final int COMMAND_OVERHEAD_BYTES = 1100;

  /** Reads and writes everything of the store. Leaves streams open. Refuses what is incomplete. */
  static final ObjectMapper CBOR =
      CBORMapper.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
          .enable(
              DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .addMixIn(Bytes.class, BytesAsBinary.class)
          .registerSubtypes(
              Stream.of(KvCommand.class, KvQuery.class, KvReply.class, Condition.class)
                  .flatMap(type -> Stream.of(type.getPermittedSubclasses()))
                  .toArray(Class<?>[]::new))
          .build();

  private final Class<T> type;
  private final String name;
  private final ObjectWriter writer;
  private final ObjectReader reader;

  private KvCodec(Class<T> type) {
    this.type = type;
    this.name = type.getSimpleName();
    this.writer = CBOR.writerFor(type);
    this.reader = CBOR.readerFor(type);
  }

  public static Codec<KvCommand> commands() {
    return new KvCodec<>(KvCommand.class);
  }

  public static Codec<KvQuery> queries() {
    return new KvCodec<>(KvQuery.class);
  }

  public static Codec<KvReply> replies() {
    return new KvCodec<>(KvReply.class);
  }

  @Override
  public byte[] encode(T value) {
    try {
      return writer.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not a message of the key-value store: " + value, e);
    }
  }

  @Override
  public T decode(ByteBuffer bytes) {
    byte[] copy = new byte[bytes.remaining()];
    bytes.get(copy);
    if (type == KvCommand.class && copy.length > 0 && copy[0] == KvFormat1.COMMAND) {
      return type.cast(KvFormat1.command(copy));
    }
    try {
      @Nullable T value = reader.readValue(copy);
      if (value != null) {
        return value;
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("damaged bytes instead of a " + name, e);
    }
    throw new IllegalArgumentException("nothing instead of a " + name);
  }

  /** Tells Jackson how to write {@link Bytes}. */
  abstract static class BytesAsBinary {
    @JsonCreator
    static Bytes wrap(byte[] array) {
      return Bytes.wrap(array);
    }

    @JsonValue
    abstract byte[] sharedArray();
  }
}
