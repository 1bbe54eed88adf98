package io.troupe.compatibility.data;

import io.troupe.app.kv.Condition;
import io.troupe.app.kv.Key;
import io.troupe.app.kv.KeyValueMachine;
import io.troupe.app.kv.KvCodec;
import io.troupe.app.kv.KvCommand;
import io.troupe.app.kv.KvQuery;
import io.troupe.app.kv.KvReply;
import io.troupe.persistence.tools.JournalFiles;
import io.troupe.protocols.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * Describes, a line each, an export, the bytes of the demo's key-value store, and the fields of the
 * ring.
 */
final class Encodings {
  private Encodings() {}

  /** Writes the lines of the release on the class path. Takes their file and an empty directory. */
  public static void main(String[] arguments) throws IOException {
    Files.write(Path.of(arguments[0]), lines(Path.of(arguments[1])));
  }

  static List<String> lines(Path scratch) throws IOException {
    List<String> lines = keyValueLines();
    byte[] export = export(scratch);
    lines.add("export " + export.length + " " + UUID.nameUUIDFromBytes(export));
    try {
      lines.addAll(ringLines());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the ring's messages cannot be described", e);
    }
    return lines;
  }

  /** Uses reflection, as each release has the messages and protobuf in packages of its own. */
  private static List<String> ringLines() throws ReflectiveOperationException {
    Class<?> state;
    try {
      state = Class.forName("io.troupe.sharding.internal.proto.ring.RingState");
    } catch (ClassNotFoundException inRelease) {
      state = Class.forName("io.troupe.sharding.ring.proto.RingState");
    }
    Object file = get(state.getMethod("getDescriptor").invoke(null), "getFile");
    List<String> lines = new ArrayList<>();
    for (Object message : (List<?>) get(file, "getMessageTypes")) {
      for (Object field : (List<?>) get(message, "getFields")) {
        String type = get(field, "getType").toString();
        lines.add(
            String.format(
                "%s = %s %s%s",
                get(field, "getFullName"),
                get(field, "getNumber"),
                (boolean) get(field, "isRepeated") ? "repeated " : "",
                type.equals("MESSAGE") ? get(get(field, "getMessageType"), "getName") : type));
      }
    }
    return lines;
  }

  private static Object get(Object owner, String getter) throws ReflectiveOperationException {
    return owner.getClass().getMethod(getter).invoke(owner);
  }

  /** Unpacks the journal of the latest release, and returns its export. */
  static byte[] export(Path scratch) throws IOException {
    Release.LATEST.unpack(Scenario.JOURNAL, Scenario.Engine.JAVA, scratch);
    ByteArrayOutputStream export = new ByteArrayOutputStream();
    try (JournalFiles files = JournalFiles.open(scratch.resolve("journal"))) {
      files.exportTo(export, (done, total) -> {});
    }
    return export.toByteArray();
  }

  private static List<String> keyValueLines() throws IOException {
    Key key = new Key("k");
    Bytes value = Bytes.wrap(new byte[] {1, 2});
    KeyValueMachine machine = new KeyValueMachine();
    List<String> lines = new ArrayList<>();
    long index = 0;
    for (KvCommand command :
        List.of(
            new KvCommand.Put(key, value, new Condition.Always()),
            new KvCommand.Put(key, value, new Condition.AtVersion(7)),
            new KvCommand.Delete(key, new Condition.Present()),
            new KvCommand.Delete(key, new Condition.Always()),
            new KvCommand.Put(key, value, new Condition.Absent()))) {
      lines.add(line("command", KvCodec.commands().encode(command)));
      KvReply reply = machine.apply(command, ++index);
      lines.add(line("reply", KvCodec.replies().encode(reply)));
    }
    for (KvQuery query : List.of(new KvQuery.Get(key), new KvQuery.DigestOfAll())) {
      lines.add(line("query", KvCodec.queries().encode(query)));
      lines.add(line("reply", KvCodec.replies().encode(machine.query(query))));
    }
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    machine.snapshot().writeTo(snapshot);
    lines.add(line("snapshot", snapshot.toByteArray()));
    return lines;
  }

  private static String line(String kind, byte[] bytes) {
    return "kv " + kind + " " + HexFormat.of().formatHex(bytes);
  }
}
