package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/** Checks arguments that name data. */
final class Arguments {
  /** The help of an argument that a node opens. */
  static final String ON_NODE =
      "An absolute path on the node that is asked, or a URI such as s3://BUCKET/PREFIX.";

  private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:/.*");

  private Arguments() {}

  /** Returns the URI of a location that a node opens. */
  static URI onNode(String text) throws CommandFailure {
    if (SCHEME.matcher(text).matches()) {
      return uri(text);
    } else if (!text.startsWith("/")) {
      throw CommandFailure.usage(
          "'%s' is opened by the node, not here: give an absolute path or a URI".formatted(text));
    }
    try {
      return URI.create(new URI("file", "", decoded(text), null, null).toASCIIString());
    } catch (URISyntaxException e) {
      throw CommandFailure.usage("'" + text + "' is no path: " + e.getReason());
    }
  }

  /** Returns the URI of a location that this process opens. */
  static URI here(String text) throws CommandFailure {
    if (text.isEmpty()) {
      throw CommandFailure.usage("the location is empty: give a path or a URI");
    }
    try {
      return SCHEME.matcher(text).matches() ? uri(text) : Path.of(decoded(text)).toUri();
    } catch (InvalidPathException e) {
      throw CommandFailure.usage("'" + text + "' is no path: " + e.getReason());
    }
  }

  static Instant time(String option, String text) throws CommandFailure {
    try {
      return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
    } catch (DateTimeParseException e) {
      throw CommandFailure.usage(
          "%s '%s' is no time with a zone: write 2030-01-31T14:05:00Z or 2030-01-31T15:05+01:00"
              .formatted(option, text));
    }
  }

  private static URI uri(String text) throws CommandFailure {
    try {
      return new URI(decoded(text));
    } catch (URISyntaxException e) {
      throw CommandFailure.usage("'" + text + "' is no URI: " + e.getReason());
    }
  }

  /** Returns an argument, unless the JVM has lost characters of it: it would name other data. */
  static String decoded(String argument) throws CommandFailure {
    if (argument.indexOf('\uFFFD') >= 0) {
      throw CommandFailure.usage(
          "'%s' has characters that this locale cannot read: set LC_ALL=C.UTF-8"
              .formatted(argument));
    }
    return argument;
  }
}
