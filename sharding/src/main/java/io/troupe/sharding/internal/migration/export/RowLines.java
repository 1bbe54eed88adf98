package io.troupe.sharding.internal.migration.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.Call;
import io.troupe.sharding.internal.proto.rows.CommandDigest;
import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.FieldsDigest;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import io.troupe.sharding.internal.shard.machine.rows.Seeds;
import io.troupe.sharding.spi.DeliveryFilter;
import java.util.HexFormat;
import java.util.List;
import troupe.shaded.protobuf.ByteString;

/**
 * The fields of the lines for keys, sends, timers and calls. They have no numbers, as an import
 * gives new ones. The methods that read throw {@link IllegalArgumentException} if a field is wrong.
 */
final class RowLines {
  /** Room for the manifest beside the largest payload. */
  private static final int MAX_BYTES = RowLimits.MAX_OBJECT_BYTES + RowLimits.MAX_NAME_BYTES;

  private RowLines() {}

  static JsonLine write(JsonLine line, SavedReceipt saved, boolean withChecksum) {
    Receipt receipt = saved.getReceipt();
    line.text("id", saved.getPersistenceId())
        .text("key", saved.getKey().getGiven())
        .text("fingerprint", Long.toString(receipt.getFingerprint()))
        .verbatim("persisted", Boolean.toString(receipt.getHasPersisted()))
        .number("expires", Math.max(0, receipt.getExpires()));
    if (receipt.hasDigest()) {
      line.verbatim("digest", objectOf(receipt.getDigest()).toString());
    }
    return receipt.hasReply()
        ? line.verbatim("payload", Payloads.write(receipt.getReply(), withChecksum))
        : line;
  }

  /** A call that has its outcome is a timer. */
  static LineKind kindOf(Delivery delivery) {
    if (CallRows.isOpen(delivery)) {
      return LineKind.CALL;
    }
    return delivery.getId().hasTimer() ? LineKind.TIMER : LineKind.SEND;
  }

  static JsonLine write(JsonLine line, Delivery delivery, boolean withChecksum) {
    DeliveryId id = delivery.getId();
    long due = Math.max(0, delivery.getDue());
    line.text("id", id.getPersistenceId());
    if (CallRows.isOpen(delivery)) {
      Call call = delivery.getCall();
      line.text("name", id.getTimer())
          .text("call", call.getKind())
          .text("key", call.getKey())
          .number("timestamp", due)
          .verbatim("awaited", Boolean.toString(call.getAwaitsOutcome()))
          .textUnlessEmpty("givenUp", call.getGivenUp())
          .textUnlessEmpty("group", call.getGroup());
    } else if (id.hasTimer()) {
      line.text("name", id.getTimer()).number("due", due);
    } else {
      line.text("to", id.getReceiver()).number("timestamp", due);
    }
    line.textUnlessEmpty("seed", HexFormat.of().formatHex(delivery.getSeed().toByteArray()));
    return line.verbatim("payload", Payloads.write(delivery.getCommand(), withChecksum));
  }

  static SavedReceipt key(JsonFields fields) {
    boolean persisted = flag(fields, "persisted");
    Receipt.Builder receipt =
        Receipt.newBuilder()
            .setFingerprint(hash(fields, "fingerprint"))
            .setHasPersisted(persisted)
            .setExpires(fields.number("expires", 0, Long.MAX_VALUE / 2));
    fields.object("digest").map(RowLines::digest).ifPresent(receipt::setDigest);
    if (fields.has("payload")) {
      receipt.setReply(payload(fields));
    }
    return SavedReceipt.newBuilder()
        .setPersistenceId(entity(fields, "id"))
        .setKey(CommandKey.newBuilder().setGiven(name(fields, "key")))
        .setReceipt(receipt)
        .build();
  }

  private static JsonLine objectOf(CommandDigest digest) {
    JsonLine object = new JsonLine();
    FieldsDigest fields = digest.getFields();
    return switch (digest.getWayCase()) {
      case WAY_NOT_SET -> object.text("by", "none");
      case GIVEN -> object.text("by", "fingerprint").text("hash", Long.toString(digest.getGiven()));
      case FIELDS ->
          object
              .text("by", "fields")
              .text("hash", Long.toString(fields.getValues()))
              .text("code", Long.toString(fields.getCode()))
              .texts("classes", fields.getClassesList());
    };
  }

  private static CommandDigest digest(JsonFields fields) {
    CommandDigest.Builder digest = CommandDigest.newBuilder();
    switch (fields.text("by")) {
      case "none" -> {}
      case "fingerprint" -> digest.setGiven(hash(fields, "hash"));
      case "fields" ->
          digest
              .getFieldsBuilder()
              .setValues(hash(fields, "hash"))
              .setCode(hash(fields, "code"))
              .addAllClasses(fields.texts("classes"));
      default -> throw JsonFields.wrong("by", "must be fields, fingerprint or none");
    }
    List<String> classes = digest.getFields().getClassesList();
    if (classes.contains("")
        || String.join("", classes).length() > RowLimits.MAX_CLASS_NAME_CHARS) {
      throw JsonFields.wrong(
          "classes",
          "must have names of at most " + RowLimits.MAX_CLASS_NAME_CHARS + " characters in all");
    }
    fields.requireNoOthers();
    return digest.build();
  }

  private static long hash(JsonFields fields, String field) {
    return fields.number(field, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  static Delivery send(JsonFields fields) {
    return delivery(fields, DeliveryId.newBuilder().setReceiver(entity(fields, "to")), "timestamp");
  }

  static Delivery timer(JsonFields fields) {
    return delivery(fields, DeliveryId.newBuilder().setTimer(name(fields, "name")), "due");
  }

  static Delivery call(JsonFields fields) {
    String kind = fields.text("call");
    if (!DeliveryFilter.KIND_OF_CALL.matcher(kind).matches()) {
      throw JsonFields.wrong("call", "must be the name of a DurableCall");
    }
    Call.Builder call =
        Call.newBuilder()
            .setKind(kind)
            .setGroup(fields.has("group") ? name(fields, "group") : "")
            .setKey(name(fields, "key"))
            .setAwaitsOutcome(flag(fields, "awaited"))
            .setGivenUp(fields.has("givenUp") ? name(fields, "givenUp") : "");
    DeliveryId.Builder id = DeliveryId.newBuilder().setTimer(name(fields, "name"));
    return delivery(fields, id, "timestamp").toBuilder().setCall(call).build();
  }

  private static boolean flag(JsonFields fields, String field) {
    String value = fields.verbatim(field);
    if (!value.equals("true") && !value.equals("false")) {
      throw JsonFields.wrong(field, "must be true or false");
    }
    return value.equals("true");
  }

  private static Delivery delivery(JsonFields fields, DeliveryId.Builder id, String time) {
    return Delivery.newBuilder()
        .setId(id.setPersistenceId(entity(fields, "id")))
        .setDue(fields.number(time, 0, Long.MAX_VALUE))
        .setCommand(payload(fields))
        .setSeed(fields.has("seed") ? seed(fields) : ByteString.EMPTY)
        .build();
  }

  private static ByteString seed(JsonFields fields) {
    String digits = fields.text("seed");
    boolean isHex = digits.length() % 2 == 0 && digits.chars().allMatch(HexFormat::isHexDigit);
    ByteString seed = ByteString.copyFrom(HexFormat.of().parseHex(isHex ? digits : ""));
    if (!Seeds.isWellFormed(seed)) {
      throw JsonFields.wrong(
          "seed",
          "must have " + 2 * Seeds.BYTES + " hexadecimal digits, which 01 or 02 may follow");
    }
    return seed;
  }

  private static String entity(JsonFields fields, String field) {
    String id = name(fields, field);
    int bar = id.indexOf('|');
    if (bar < 1 || bar == id.length() - 1) {
      throw JsonFields.wrong(field, "must have the form TYPE|ID");
    }
    return id;
  }

  private static String name(JsonFields fields, String field) {
    String name = fields.text(field);
    if (name.isEmpty() || name.getBytes(UTF_8).length > RowLimits.MAX_NAME_BYTES) {
      throw JsonFields.wrong(field, "must have 1 to " + RowLimits.MAX_NAME_BYTES + " bytes");
    }
    return name;
  }

  private static Serialized payload(JsonFields fields) {
    Serialized object = Payloads.in(fields);
    if (object.getSerializedSize() > MAX_BYTES) {
      throw JsonFields.wrong("payload", "has more than " + RowLimits.MAX_OBJECT_BYTES + " bytes");
    }
    return object;
  }
}
