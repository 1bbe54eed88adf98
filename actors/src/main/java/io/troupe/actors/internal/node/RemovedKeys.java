package io.troupe.actors.internal.node;

import static java.util.Map.entry;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The keys that the latest release has and this one lacks, each with what takes its place. */
final class RemovedKeys {
  private static final String BY_COMMAND =
      "A server bootstraps a cluster or a group only on a command, such as `troupe init`. To have a"
          + " laptop wait too, set troupe.sharding.bootstrap = command";

  private static final List<Map.Entry<String, String>> REPLACEMENTS =
      List.of(
          entry(
              "troupe.management.doctor.production",
              "The doctor judges each cluster that has a server"),
          entry("troupe.raft.begin-groups", BY_COMMAND),
          entry("troupe.sharding.await-restore", BY_COMMAND),
          entry("troupe.sharding.may-found", BY_COMMAND),
          entry("troupe.sharding.may-found-until", BY_COMMAND),
          entry(
              "troupe.management.trust-loopback",
              "Only a laptop without tokens trusts loopback. Give local callers a token, as with"
                  + " `troupe jobs --token-file FILE`"),
          entry(
              "troupe.sharding.audit-key-file",
              "The store draws the key of the audit trail. Keep the file to search earlier lines;"
                  + " `troupe audit digest TYPE ID` finds new lines"));

  private RemovedKeys() {}

  /** Refuses a configuration that has such keys, and names them all. */
  static void check(Config config) {
    String steps =
        REPLACEMENTS.stream()
            .filter(removed -> config.hasPath(removed.getKey()))
            .map(removed ->
                "%s (%s) no longer exists: remove it. %s"
                    .formatted(
                        removed.getKey(),
                        config.getValue(removed.getKey()).origin().description(),
                        removed.getValue()))
            .collect(Collectors.joining("\n"));
    if (!steps.isEmpty()) {
      throw new TroupeConfigurationException(steps);
    }
  }
}
