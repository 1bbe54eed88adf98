package io.troupe.sharding.internal.backup.format;

import java.io.StringReader;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import troupe.shaded.gson.JsonElement;
import troupe.shaded.gson.JsonObject;
import troupe.shaded.gson.JsonParseException;
import troupe.shaded.gson.JsonParser;
import troupe.shaded.gson.Strictness;
import troupe.shaded.gson.stream.JsonReader;

/** Says what is wrong with a key file that Tink refuses. Tink's own errors may quote the keys. */
final class KeyFileFault {
  private static final Pattern PLACE = Pattern.compile(" at (line \\d+ column \\d+)");

  private KeyFileFault() {}

  /** Returns a clause that has nothing of the file but places and the ids of keys. */
  static String in(String text) {
    if (text.isBlank()) {
      return "it is empty";
    }
    JsonReader reader = new JsonReader(new StringReader(text));
    reader.setStrictness(Strictness.STRICT);
    try {
      JsonElement json = JsonParser.parseReader(reader);
      return json.isJsonObject() ? in(json.getAsJsonObject()) : "it is no JSON object";
    } catch (JsonParseException e) {
      Matcher place = PLACE.matcher(String.valueOf(e.getMessage()));
      return "its JSON is wrong or cut off" + (place.find() ? " near " + place.group(1) : "");
    }
  }

  private static String in(JsonObject keyset) {
    JsonElement keys = keyset.get("key");
    if (keys == null || !keys.isJsonArray() || keys.getAsJsonArray().isEmpty()) {
      return "it has no keys";
    }
    String primary = idIn(keyset, "primaryKeyId");
    Set<String> ids = new HashSet<>();
    for (JsonElement entry : keys.getAsJsonArray()) {
      JsonObject key = entry.isJsonObject() ? entry.getAsJsonObject() : new JsonObject();
      String id = idIn(key, "keyId");
      if (id.isEmpty()
          || !key.keySet().containsAll(List.of("keyData", "status", "outputPrefixType"))) {
        return "entry %d lacks keyId, keyData, status or outputPrefixType"
            .formatted(ids.size() + 1);
      } else if (!ids.add(id)) {
        return "it has key " + id + " twice";
      } else if (id.equals(primary) && !String.valueOf(key.get("status")).equals("\"ENABLED\"")) {
        return "its primary key " + id + " is not enabled";
      }
    }
    if (primary.isEmpty()) {
      return "it has no number as its primaryKeyId";
    }
    return ids.contains(primary)
        ? "the data of a key is changed, or is of another type"
        : "its primaryKeyId names key " + primary + ", which it lacks";
  }

  /** Returns "" for all but a number that may be an id. */
  private static String idIn(JsonObject object, String field) {
    String text = String.valueOf(object.get(field));
    return text.matches("-?\\d{1,10}") ? text : "";
  }
}
