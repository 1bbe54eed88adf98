package io.troupe.sharding.spi;

import java.net.URI;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The request of an operator or an application, as the {@link AuditTrail} and the {@link JobList}
 * name it. An entity's id belongs only in {@link #entities}, and a payload or a secret nowhere.
 *
 * @param name never changes, such as {@code erase}
 * @param action completes the words "cannot" and "the attempt to", as "take a backup" does
 * @param subject what a job works on, for the list of jobs
 * @param details the audit trail has them in clear text
 * @param privateDetails the audit trail has only their digests
 * @param persistenceIds the audit trail has only their digests
 */
public record Order(
    String name,
    String action,
    String subject,
    Map<String, String> details,
    Map<String, String> privateDetails,
    List<String> persistenceIds) {
  public Order {
    details = Map.copyOf(details);
    privateDetails = Map.copyOf(privateDetails);
    persistenceIds = List.copyOf(persistenceIds);
  }

  public static Order of(String name, String action) {
    return new Order(name, action, "", Map.of(), Map.of(), List.of());
  }

  /** Sets a subject that names no user, such as a node or an entity type. */
  public Order on(String what) {
    return withSubject(what).withName("subject", what);
  }

  /** Sets a location of backups as the subject, without the parts that may hold a secret. */
  public Order on(URI location) {
    return on(location.toString().replaceFirst("//.*@", "//").replaceFirst("[?#].*", ""));
  }

  /**
   * Sets a file as the subject. It may be named after a user, so the audit trail has its digest.
   */
  public Order on(Path file) {
    return withSubject(file.toString()).withPrivate("file", file.toString());
  }

  /** Adds a detail that names no user. */
  public Order with(String key, Object value) {
    return new Order(
        name, action, subject, plus(details, key, value), privateDetails, persistenceIds);
  }

  /**
   * Adds a name that a caller has given. With a bar, it may be a persistence id in the wrong place.
   */
  public Order withName(String key, String value) {
    return value.contains("|") ? withPrivate(key, value) : with(key, value);
  }

  /** Adds a detail that may name a user. */
  public Order withPrivate(String key, String value) {
    return new Order(
        name, action, subject, details, plus(privateDetails, key, value), persistenceIds);
  }

  /** Adds the entities that are read or changed, by their persistence ids. */
  public Order entities(Collection<String> more) {
    List<String> all = Stream.concat(persistenceIds.stream(), more.stream()).distinct().toList();
    return new Order(name, action, subject, details, privateDetails, all);
  }

  /**
   * Adds the entity whose persistence id is {@code type|id}, or {@code id} if the type is empty.
   */
  public Order entity(String type, String id) {
    return entities(List.of(type.isEmpty() ? id : type + "|" + id));
  }

  private Order withSubject(String what) {
    return new Order(name, action, what, details, privateDetails, persistenceIds);
  }

  private static Map<String, String> plus(Map<String, String> map, String key, Object value) {
    Map<String, String> more = new HashMap<>(map);
    more.put(key, value.toString());
    return more;
  }
}
