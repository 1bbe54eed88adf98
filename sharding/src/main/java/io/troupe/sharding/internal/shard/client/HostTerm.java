package io.troupe.sharding.internal.shard.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorPath;

/**
 * The leadership under which an entity runs: a term of the shard of its type and id. That need not
 * be the shard of its persistence id.
 */
public record HostTerm(int shard, long term) {
  private static final String HOST_PREFIX = "shard-";
  private static final Pattern ENTITY_PATH =
      Pattern.compile("/system/troupe-region-[^/]+/shard-(\\d+)-(\\d+)/([^/]*)");

  /** Returns the name of the actor that hosts the entities under this leadership. */
  public String hostName() {
    return HOST_PREFIX + shard + "-" + term;
  }

  /** Returns the leadership of an entity or of one of its children; empty for other actors. */
  public static Optional<HostTerm> of(ActorPath actor) {
    Matcher host = ENTITY_PATH.matcher(actor.toStringWithoutAddress());
    return host.lookingAt()
        ? Optional.of(new HostTerm(Integer.parseInt(host.group(1)), Long.parseLong(host.group(2))))
        : Optional.empty();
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
