package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.base.json.JsonScanner;
import io.troupe.sharding.internal.base.json.JsonText;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import java.util.Base64;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import troupe.shaded.protobuf.ByteString;

/** Writes a serialized object in the most readable form that keeps each byte, and reads it. */
final class Payloads {
  private static final String CHECKSUM = "crc32c";

  private Payloads() {}

  static String write(Serialized object, boolean withChecksum) {
    JsonLine json =
        new JsonLine()
            .number("serializer", object.getSerializerId())
            .textUnlessEmpty("manifest", object.getManifest());
    ByteString bytes = object.getPayload();
    if (withChecksum) {
      json.number(CHECKSUM, checksumOf(bytes));
    }
    if (bytes.isValidUtf8()) {
      String text = bytes.toStringUtf8();
      if (text.chars().noneMatch(JsonText::isControl) && JsonScanner.isStructure(text)) {
        return json.verbatim("json", text).toString();
      } else if (text.chars().noneMatch(it -> JsonText.isControl(it) && "\n\r\t".indexOf(it) < 0)) {
        return json.text("text", text).toString();
      }
    }
    return json.text("base64", Base64.getEncoder().encodeToString(bytes.toByteArray())).toString();
  }

  /**
   * @throws IllegalArgumentException if a field is wrong
   */
  static Serialized read(JsonFields fields) {
    Serialized.Builder object =
        Serialized.newBuilder()
            .setSerializerId(
                (int) fields.number("serializer", Integer.MIN_VALUE, Integer.MAX_VALUE))
            .setManifest(fields.text("manifest", ""))
            .setPayload(bytes(fields));
    if (fields.has(CHECKSUM)
        && fields.number(CHECKSUM, 0, Long.MAX_VALUE) != checksumOf(object.getPayload())) {
      throw JsonFields.wrong(
          CHECKSUM,
          "does not match, so the payload has changed since the export: take the original file, or"
              + " remove that field if you have meant the change");
    }
    fields.requireNoOthers();
    return object.build();
  }

  /** Reads the payload that a line must have. */
  static Serialized in(JsonFields line) {
    return read(
        line.object("payload").orElseThrow(() -> JsonFields.wrong("payload", "is missing")));
  }

  private static long checksumOf(ByteString bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.asReadOnlyByteBuffer());
    return crc.getValue();
  }

  private static ByteString bytes(JsonFields fields) {
    if (Stream.of("json", "text", "base64").filter(fields::has).count() != 1) {
      throw new IllegalArgumentException("a payload needs one of the fields json, text and base64");
    } else if (fields.has("json")) {
      return ByteString.copyFromUtf8(fields.verbatim("json"));
    } else if (fields.has("text")) {
      return ByteString.copyFromUtf8(fields.text("text"));
    }
    String encoded = fields.text("base64");
    try {
      return ByteString.copyFrom(Base64.getDecoder().decode(encoded));
    } catch (IllegalArgumentException e) {
      throw JsonFields.wrong("base64", "is not Base64");
    }
  }
}
