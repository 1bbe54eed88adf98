package io.troupe.bench.size;

import org.apache.pekko.serialization.SerializerWithStringManifest;

/** An event or a state. Neither side parses it, so that the stores decide the times. */
@SuppressWarnings("ArrayRecordComponent") // nobody changes or compares documents
public record Document(byte[] bytes) {
  static final int SERIALIZER = 7_501;
  static final String MANIFEST = Document.class.getName();

  /** Stores the bytes as they are. */
  public static final class Serializer extends SerializerWithStringManifest {
    @Override
    public int identifier() {
      return SERIALIZER;
    }

    @Override
    public String manifest(Object document) {
      return MANIFEST;
    }

    @Override
    public byte[] toBinary(Object document) {
      return ((Document) document).bytes();
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
      return new Document(bytes);
    }
  }
}
