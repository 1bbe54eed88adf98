package io.troupe.management.spi;

import io.troupe.management.internal.security.Operator;
import io.troupe.management.internal.security.Role;
import io.troupe.protocols.NodeId;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;

/**
 * A request that has found its route. Its methods throw {@link Problem.Raised} for bad input.
 *
 * @param request with its whole body in memory
 * @param segments the decoded segments of the path, by their names in the route's pattern
 */
public record Call(HttpRequest request, Map<String, String> segments) {
  /** Stands for a text that the caller {@linkplain #mayReadData may not read}. */
  public static final String HIDDEN = "(the reason needs the role read)";

  public String segment(String name) {
    return Objects.requireNonNull(segments.get(name), name);
  }

  /** Returns whether the answer may have users' data, such as ids and the texts of failures. */
  public boolean mayReadData() {
    return request.getAttribute(Operator.KEY).filter(Operator::mayReadData).isPresent();
  }

  /** Returns whether the caller may export, and so see all fields of users' objects. */
  public boolean mayExport() {
    return request
        .getAttribute(Operator.KEY)
        .filter(it -> it.role().includes(Role.CHANGE))
        .isPresent();
  }

  /** Returns the part of the path before {@code /troupe}, such as Pekko Management's base path. */
  public String prefix() {
    String path = request.getUri().getPathString();
    return path.substring(0, Math.max(0, path.lastIndexOf("/troupe/")));
  }

  public Optional<String> parameter(String name) {
    try {
      return request.getUri().query().get(name);
    } catch (IllegalUriException e) {
      throw Problem.badRequest("The query is malformed: percent-encode its values.").raised();
    }
  }

  /** Returns a parameter that is a whole number from {@code min} to {@code max}. */
  public long number(String name, long min, long max, long ifAbsent) {
    String text = parameter(name).orElse(Long.toString(ifAbsent));
    Problem wrong =
        Problem.badRequest(
            "%s=%s is invalid: give a whole number from %d to %d.".formatted(name, text, min, max));
    try {
      long number = Long.parseLong(text);
      if (number < min || number > max) {
        throw wrong.raised();
      }
      return number;
    } catch (NumberFormatException e) {
      throw wrong.raised();
    }
  }

  public static NodeId nodeId(String name) {
    try {
      return new NodeId(name);
    } catch (IllegalArgumentException e) {
      throw Problem.badRequest(String.valueOf(e.getMessage())).raised();
    }
  }
}
