package io.troupe.sharding.internal.migration.source;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;

/** The journals whose limits a copy knows. */
public enum KnownJournal {
  CASSANDRA("org.apache.pekko.persistence.cassandra.journal.CassandraJournal"),
  DYNAMODB("org.apache.pekko.persistence.dynamodb.journal.DynamoDBJournal"),
  JDBC(Tables.JDBC + "journal.JdbcAsyncWriteJournal"),
  MONGODB("pekko.contrib.persistence.mongodb.MongoJournal");

  private final String className;

  KnownJournal(String className) {
    this.className = className;
  }

  /** Returns whether a plugin is this journal, or extends it. */
  public boolean is(ActorSystem system, String pluginId) {
    try {
      String name = system.settings().config().getString(pluginId + ".class");
      return Stream.<Class<?>>iterate(
              OtherPlugins.load(system, pluginId, name), it -> it != null, Class::getSuperclass)
          .anyMatch(it -> it.getName().equals(className));
    } catch (ConfigException | IllegalArgumentException hasNoClass) {
      return false; // a source need not be read through a plugin
    }
  }

  /** Returns whether the journal is told to keep no list of its ids. */
  static boolean keepsNoIds(ActorSystem system, String pluginId) {
    Config plugin = system.settings().config().getConfig(pluginId);
    return CASSANDRA.is(system, pluginId) && !plugin.getBoolean("support-all-persistence-ids");
  }

  /** Returns a sentence that says which ids neither a journal's queries nor its tables give. */
  static Optional<String> hiddenIds(ActorSystem system, String pluginId) {
    return hiddenFromQueries(system, pluginId)
        .filter(hidden -> !Tables.knowsDao(system.settings().config(), pluginId));
  }

  /** Returns a sentence that says which ids a journal's queries are known not to list. */
  public static Optional<String> hiddenFromQueries(ActorSystem system, String pluginId) {
    if (DYNAMODB.is(system, pluginId)) {
      return Optional.of(
          pluginId
              + " lists an id only while its event 1 exists, so it hides the entities that have"
              + " deleted events");
    } else if (MONGODB.is(system, pluginId) || JDBC.is(system, pluginId)) {
      return Optional.of(
          pluginId
              + " lists an id only while it has an event, so it hides the entities that have"
              + " deleted all events");
    }
    return Optional.empty();
  }

  /**
   * Checks that the user has said what becomes of the ids that a source is known to hide.
   *
   * @throws IllegalArgumentException if the user has not
   */
  public static void requireAllIds(ActorSystem system, CopySource source) {
    Optional<String> hidden = source.journal().flatMap(id -> hiddenIds(system, id));
    if (hidden.isPresent() && source.ids().isEmpty() && !source.leavesUnlistedIds()) {
      throw new IllegalArgumentException(
          hidden.get()
              + ". Take their ids from the table of snapshots, and name them with --ids in a"
              + " copy job (CopySource.withIds). If there are none, or they may stay behind, say"
              + " --leave-unlisted-ids (CopySource.leavingUnlistedIds)");
    }
  }
}
