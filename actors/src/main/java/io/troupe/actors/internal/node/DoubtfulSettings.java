package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds settings that work, and that hardly anybody means. Each warning names the key and the fix.
 */
final class DoubtfulSettings {
  private static final Duration LONG_ELECTION = Duration.ofSeconds(30);
  private static final Pattern DURATION =
      Pattern.compile("\\d+ ?(ms|s|m|h|d|(second|minute|hour|day)s?)");
  private static final Pattern BARE_NUMBER = Pattern.compile("[1-9][\\d.]*");

  /** The last parts of the keys that take durations: a group's section repeats them. */
  private static final Set<String> DURATION_NAMES =
      KnownKeys.ALL.toConfig().entrySet().stream()
          .filter(entry -> matches(DURATION, entry.getValue()))
          .map(entry -> lastPart(entry.getKey()))
          .collect(Collectors.toUnmodifiableSet());

  private DoubtfulSettings() {}

  /** Returns the warnings about the configuration of an ActorSystem. */
  static List<String> in(Config system) {
    List<String> warnings = new ArrayList<>();
    Map<String, ConfigValue> sorted = new TreeMap<>();
    system
        .getConfig("troupe")
        .entrySet()
        .forEach(it -> sorted.put("troupe." + it.getKey(), it.getValue()));
    sorted.forEach((key, value) -> ofDuration(system, key, value).ifPresent(warnings::add));
    if (!system.getString("pekko.actor.provider").equals("local")
        && system.getBoolean("pekko.actor.allow-java-serialization")
        && system.getBoolean("pekko.actor.warn-about-java-serializer-usage")) {
      warnings.add(
          "pekko.actor.allow-java-serialization = on: whoever reaches this node's port can run code"
              + " on it, and stored events may not survive a change of their classes. Switch it"
              + " off, and bind a serializer such as jackson-cbor");
    }
    return warnings;
  }

  /**
   * Returns the warning about the first voters of a group that this node starts for the first time.
   */
  static Optional<String> ofVoters(GroupId group, List<NodeId> voters, NodeId self) {
    String setting = "troupe.groups." + group + ".voters = " + voters;
    if (!voters.contains(self)) {
      return Optional.of(
          "%s does not name this node, %s: it waits until the group makes it a member. If it is meant to be a first member, correct that list or troupe.node-id"
              .formatted(setting, self));
    } else if (voters.size() <= 2) {
      return Optional.of(setting + ": the group stops when one node does. Use 3 or 5 voters");
    } else if (voters.size() % 2 == 0) {
      return Optional.of(
          setting + " survive no more failures than one voter less. Use an odd number");
    }
    return Optional.empty();
  }

  private static Optional<String> ofDuration(Config system, String key, ConfigValue value) {
    String setting = key + " = " + value.unwrapped();
    if (DURATION_NAMES.contains(lastPart(key)) && matches(BARE_NUMBER, value)) {
      return Optional.of(
          setting + " has no unit, and counts as milliseconds. Add the unit, such as ms or s");
    } else if (key.endsWith(".raft.election-timeout")
        && system.getDuration(key).compareTo(LONG_ELECTION) > 0) {
      return Optional.of(
          setting
              + ": a group may be without a leader for up to twice as long. Use a few seconds at"
              + " most");
    }
    return Optional.empty();
  }

  private static boolean matches(Pattern pattern, ConfigValue value) {
    return pattern.matcher(String.valueOf(value.unwrapped())).matches();
  }

  private static String lastPart(String key) {
    return key.substring(key.lastIndexOf('.') + 1);
  }
}
