package io.troupe.sharding.internal.shard.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.RootActorPath;

/**
 * The leadership under which an entity runs: a term of the shard of its type and id. That need not
 * be the shard of its persistence id.
 */
public record HostTerm(int shard, long term) {
  private static final String HOST_PREFIX = "shard-";
  private static final String REGION_PREFIX = "troupe-region-";
  private static final Pattern ENTITY_PATH =
      Pattern.compile("/system/troupe-region-[^/]+/shard-(\\d+)-(\\d+)/([^/]*)");

  /** Returns the name of the actor that hosts the entities under this leadership. */
  public String hostName() {
    return HOST_PREFIX + shard + "-" + term;
  }

  /** Returns the leadership of an entity or of one of its children; empty for other actors. */
  public static Optional<HostTerm> of(ActorPath actor) {
    return entityOf(actor).map(entity -> named(entity.parent().name()));
  }

  private static HostTerm named(String host) {
    int dash = host.lastIndexOf('-');
    return new HostTerm(
        Integer.parseInt(host, HOST_PREFIX.length(), dash, 10),
        Long.parseLong(host, dash + 1, host.length(), 10));
  }

  /**
   * Returns the entity that an actor is, or descends from. Each write asks for this, so it builds
   * no text of the path.
   */
  public static Optional<ActorPath> entityOf(ActorPath actor) {
    for (ActorPath path = actor; !(path instanceof RootActorPath); path = path.parent()) {
      ActorPath region = path.parent().parent();
      if (region.name().startsWith(REGION_PREFIX)
          && path.parent().name().startsWith(HOST_PREFIX)
          && region.parent().name().equals("system")
          && region.parent().parent() instanceof RootActorPath) {
        return Optional.of(path);
      }
    }
    return Optional.empty();
  }

  /** Returns {@code TYPE|id} for the path of an entity. */
  public static String keyOf(ActorPath entity) {
    String type = entity.parent().parent().name().substring(REGION_PREFIX.length());
    return decoded(type) + "|" + decoded(entity.name());
  }

  private static String decoded(String name) {
    return name.indexOf('%') < 0 ? name.replace('+', ' ') : URLDecoder.decode(name, UTF_8);
  }

  /** Returns whether a text has the name of an actor's region, and not only as its entity's id. */
  public static boolean hasRegionOf(String text, ActorPath actor) {
    if (!text.contains(REGION_PREFIX)) {
      return false;
    }
    return entityOf(actor)
        .filter(entity -> {
          String region = entity.parent().parent().name();
          return (text.contains(region) || text.contains(decoded(region)))
              && !decoded(entity.name()).contains(decoded(region));
        })
        .isPresent();
  }

  /**
   * Returns whether a text has the name of an actor's host, and besides that the name or id of its
   * entity. An entity's id alone may look like the name of a host.
   */
  public static boolean isPartOf(String text, ActorPath actor) {
    if (!text.contains(HOST_PREFIX)) {
      return false;
    }
    Matcher path = ENTITY_PATH.matcher(actor.toStringWithoutAddress());
    if (!path.lookingAt()) {
      return false;
    }
    String rest = text.replace(of(actor).orElseThrow().hostName(), "");
    String entity = path.group(3);
    return !rest.equals(text)
        && (rest.contains(entity) || rest.contains(URLDecoder.decode(entity, UTF_8)));
  }
}
