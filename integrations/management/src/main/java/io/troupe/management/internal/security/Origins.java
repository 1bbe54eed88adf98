package io.troupe.management.internal.security;

import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.Host;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Keeps the pages of other sites from using an operator's browser. Such a page either calls this
 * port from its own origin, or has its own name resolve to this node. Thread-safe.
 */
final class Origins {
  private static final Pattern NAME = Pattern.compile("(\\*\\.)?[a-z0-9_.-]+");
  private static final List<String> OWN_NAMES =
      List.of(
          "pekko.management.http.hostname",
          "pekko.management.http.bind-hostname",
          "pekko.remote.artery.canonical.hostname");

  private final List<String> hosts;

  Origins(Section section) {
    List<String> allowed = section.list("allowed-hosts").stream().map(Origins::normal).toList();
    if (!allowed.stream().allMatch(NAME.asMatchPredicate())) {
      throw section.invalid(
          "allowed-hosts", "give names without scheme or port, such as a.example or *.example");
    }
    Stream<String> own =
        OWN_NAMES.stream().filter(section.config()::hasPath).map(section.config()::getString);
    this.hosts =
        Stream.concat(Stream.concat(Stream.of("localhost"), own), allowed.stream())
            .map(Origins::normal)
            .toList();
  }

  /**
   * Returns why a request is not accepted; empty if it is.
   *
   * @param mayBeLinked whether a link on another site may lead to its route
   */
  Optional<Problem> refusal(HttpRequest request, boolean mayBeLinked) {
    Host host = request.getUri().getHost();
    if (!host.isIPv4() && !host.isIPv6() && !isAllowed(normal(host.address()))) {
      return Optional.of(
          new Problem(
              403,
              "Unknown host",
              "This node does not answer to the name \"%s\": use its IP address, or add the name to troupe.management.allowed-hosts."
                  .formatted(host.address())));
    } else if (isFromOtherOrigin(request, mayBeLinked)) {
      return Optional.of(
          new Problem(
              403,
              "Other origin",
              "Pages of other origins may not call this node. A proxy must pass on the browser's"
                  + " Host header."));
    }
    return Optional.empty();
  }

  private boolean isAllowed(String name) {
    return hosts.stream()
        .anyMatch(
            host -> host.startsWith("*.") ? name.endsWith(host.substring(1)) : name.equals(host));
  }

  /** The scheme is not compared, as a proxy may end TLS. */
  private static boolean isFromOtherOrigin(HttpRequest request, boolean mayBeLinked) {
    String origin = header(request, "Origin");
    String host = header(request, "Host");
    if (!origin.isEmpty()
        && !origin.equals("http://" + host)
        && !origin.equals("https://" + host)) {
      return true;
    }
    boolean isLink = mayBeLinked && header(request, "Sec-Fetch-Dest").equals("document");
    return header(request, "Sec-Fetch-Site").endsWith("-site") && !isLink;
  }

  private static String header(HttpRequest request, String name) {
    return request.getHeader(name).map(HttpHeader::value).orElse("").toLowerCase(Locale.ROOT);
  }

  private static String normal(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }
}
