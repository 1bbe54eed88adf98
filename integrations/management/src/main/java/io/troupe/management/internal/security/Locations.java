package io.troupe.management.internal.security;

import io.troupe.actors.TroupeConfigurationException;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The directories and buckets that a caller may name. The node reads and writes them with its own
 * rights, so the configuration decides, and no request can widen it. Thread-safe.
 */
public final class Locations {
  private static final String KEY = "locations";
  private static final String SCHEDULED_TARGET = "troupe.sharding.backup.target";
  private static final Pattern HAS_SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:.*");

  private final List<URI> allowed = new ArrayList<>();

  public Locations(Section section) {
    section.list(KEY).forEach(text -> add(text, section.pathOf(KEY)));
    String scheduled = section.config().getString(SCHEDULED_TARGET);
    if (!scheduled.isEmpty()) {
      add(scheduled, SCHEDULED_TARGET);
    }
  }

  /** The message leaves the text out, which may hold a secret. */
  private void add(String text, String key) {
    try {
      allowed.add(parse(text));
    } catch (IllegalArgumentException | URISyntaxException e) {
      throw new TroupeConfigurationException(
          key
              + " is invalid: use a directory, or a URI such as file:///backups or"
              + " s3://bucket/prefix");
    }
  }

  /**
   * Returns the URI of a caller's absolute path or URI. Looks at the file system, for links.
   *
   * @throws Problem.Raised unless it is an allowed location, or lies below one
   */
  public URI require(String text) {
    try {
      if (!HAS_SCHEME.matcher(text).matches() && !Path.of(text).isAbsolute()) {
        throw Problem.badRequest(
                text + " is relative: give an absolute path on the node, or a URI.")
            .raised();
      }
      URI wanted = parse(text);
      if (allowed.stream().anyMatch(location -> contains(location, wanted))) {
        return wanted;
      }
    } catch (IllegalArgumentException | URISyntaxException e) {
      throw Problem.badRequest(text + " is neither a path nor a URI: " + e.getMessage()).raised();
    }
    throw new Problem(
            403,
            "Location not allowed",
            "%s is not below one of this node's troupe.management.%s = %s. Choose such a location, or add it there and restart the node."
                .formatted(text, KEY, allowed.stream().map(Locations::withoutSecrets).toList()))
        .raised();
  }

  private static String withoutSecrets(URI uri) {
    return uri.toString().replaceFirst("//[^/]*@", "//...@").replaceFirst("\\?.*", "?...");
  }

  private static URI parse(String text) throws URISyntaxException {
    if (!HAS_SCHEME.matcher(text).matches()) {
      return Path.of(text).toAbsolutePath().normalize().toUri();
    }
    URI uri = new URI(text);
    if (uri.isOpaque()) {
      throw new URISyntaxException(text, "a slash must follow the scheme");
    }
    return isFile(uri) ? Path.of(uri).normalize().toUri() : uri;
  }

  private static boolean isFile(URI uri) {
    return uri.getScheme().equalsIgnoreCase("file");
  }

  /** A query may name another server, so it must be the configured one. */
  private static boolean contains(URI location, URI wanted) {
    if (isFile(location) && isFile(wanted)) {
      try {
        return real(Path.of(wanted)).startsWith(real(Path.of(location)));
      } catch (IOException brokenLink) {
        return false;
      }
    }
    String path = wanted.getPath() + "/";
    return location.getScheme().equalsIgnoreCase(wanted.getScheme())
        && Objects.equals(location.getRawAuthority(), wanted.getRawAuthority())
        && Objects.equals(location.getRawQuery(), wanted.getRawQuery())
        && !path.contains("/../")
        && path.startsWith(location.getPath().replaceFirst("/*$", "/"));
  }

  /** Follows the links in the part of a path that exists. */
  private static Path real(Path path) throws IOException {
    Path existing = path;
    while (existing.getParent() != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      existing = existing.getParent();
    }
    return existing.toRealPath().resolve(existing.relativize(path)).normalize();
  }
}
