package io.troupe.cli.client;

import io.troupe.cli.console.CommandFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;

/**
 * The address of a node's HTTP port.
 *
 * @param url without a slash at its end; it has a path if the routes stand below one
 */
public record NodeAddress(String url) {
  /** The default port of Pekko Management. */
  public static final int DEFAULT_PORT = 7626;

  private static final int MAX_PORT = 65_535;

  /**
   * Reads {@code HOST}, {@code HOST:PORT} or a URL.
   *
   * @param option where the text comes from, for the error
   * @param scheme that of a text which names none
   */
  public static NodeAddress parse(String option, String text, String scheme) throws CommandFailure {
    boolean isUrl = text.contains("://");
    try {
      URI uri = new URI(isUrl ? text.strip() : scheme + "://" + text.strip());
      String protocol = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
      if (uri.getHost() != null
          && uri.getUserInfo() == null
          && uri.getPort() != 0
          && uri.getPort() <= MAX_PORT
          && (protocol.equals("http") || protocol.equals("https"))) {
        int port = uri.getPort() < 0 && !isUrl ? DEFAULT_PORT : uri.getPort();
        // The address of the dashboard will do, too.
        String path = uri.getRawPath().replaceFirst("(/troupe)?/*$", "");
        return new NodeAddress(
            protocol + "://" + uri.getHost() + (port < 0 ? "" : ":" + port) + path);
      }
    } catch (URISyntaxException e) {
      // The same advice as for any other wrong address.
    }
    throw CommandFailure.usage(
        "%s '%s' is no address: write HOST:PORT, or a URL such as https://node-1:%s"
            .formatted(option, text, DEFAULT_PORT));
  }

  /** Returns the URI of a path, which begins with a slash. */
  public URI resolve(String path) {
    return URI.create(url + path);
  }

  @Override
  public String toString() {
    return url;
  }
}
