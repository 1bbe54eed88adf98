package io.troupe.persistence;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Says whose directory this is. It stands in the file {@code identity}, in lines of {@code
 * key=value}.
 */
record Identity(int format, UUID id, Map<String, String> owner) {
  static final String FILE = "identity";
  static final int FIRST_FORMAT = 1;
  private static final String OWNER_PREFIX = "owner.";

  Identity {
    owner = Map.copyOf(owner);
  }

  static void checkOwner(Map<String, String> owner) {
    owner.forEach((key, value) -> {
      if (key.isEmpty() || key.contains("=") || hasControl(key) || hasControl(value)) {
        throw new IllegalArgumentException(
            "a field of the directory's owner cannot be stored: " + key + "=" + value);
      }
    });
  }

  private static boolean hasControl(String text) {
    return text.chars().anyMatch(Character::isISOControl);
  }

  void write(Path file) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append("format=").append(format).append('\n').append("id=").append(id).append('\n');
    new TreeMap<>(owner)
        .forEach((key, value) ->
            text.append(OWNER_PREFIX).append(key).append('=').append(value).append('\n'));
    byte[] bytes = text.toString().getBytes(UTF_8);
    DurableFile.write(file, out -> out.write(bytes));
  }

  static Identity read(Path file, int newestFormat) throws IOException {
    SortedMap<String, String> fields = fieldsOf(file);
    String version = fields.getOrDefault("format", "none");
    int format = version.matches("[0-9]{1,9}") ? Integer.parseInt(version) : 0;
    if (format < FIRST_FORMAT || format > newestFormat) {
      throw new DataDirectoryException(
          String.format(
              "identity file %s: field format: expected %s, found %s; open the directory "
                  + "with the release of Troupe that wrote it",
              file, newestFormat == FIRST_FORMAT ? "1" : "1 to " + newestFormat, version));
    }
    try {
      UUID id = UUID.fromString(fields.getOrDefault("id", ""));
      Map<String, String> owner = new TreeMap<>();
      fields.forEach((key, value) -> {
        if (key.startsWith(OWNER_PREFIX)) {
          owner.put(key.substring(OWNER_PREFIX.length()), value);
        }
      });
      return new Identity(format, id, owner);
    } catch (IllegalArgumentException e) {
      throw damaged(file, "field id is not a UUID", e);
    }
  }

  void requireOwner(Path file, Map<String, String> expected) throws DataDirectoryException {
    TreeSet<String> keys = new TreeSet<>(owner.keySet());
    keys.addAll(expected.keySet());
    for (String key : keys) {
      String wanted = expected.getOrDefault(key, "none");
      String found = owner.getOrDefault(key, "none");
      if (!wanted.equals(found)) {
        throw new DataDirectoryException(
            String.format(
                "data directory %s belongs to another owner: field %s: expected %s, found "
                    + "%s; configure the directory of this owner, or correct %s",
                file.getParent(), key, wanted, found, key));
      }
    }
  }

  private static SortedMap<String, String> fieldsOf(Path file) throws IOException {
    SortedMap<String, String> fields = new TreeMap<>();
    try {
      for (String line : new String(DurableFile.readAll(file), UTF_8).split("\n", -1)) {
        int equals = line.indexOf('=');
        if (equals > 0) {
          fields.put(line.substring(0, equals), line.substring(equals + 1));
        }
      }
    } catch (CorruptFileException e) {
      throw damaged(file, String.valueOf(e.getMessage()), e);
    }
    return fields;
  }

  private static DataDirectoryException damaged(Path file, String what, Exception cause) {
    return new DataDirectoryException(
        String.format(
            "identity file %s is damaged (%s); restore it from a backup, or rebuild "
                + "this node on an empty directory",
            file, what),
        cause);
  }
}
