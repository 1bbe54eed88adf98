package io.troupe.management.internal.security;

import org.apache.pekko.http.javadsl.model.AttributeKey;

/**
 * A caller whose credentials are accepted.
 *
 * @param name {@code token:NAME}, {@code token}, {@code certificate:NAME} or {@code loopback}
 */
public record Operator(String name, Role role) {
  /** A request has this attribute once the guard has recognized its caller. */
  public static final AttributeKey<Operator> KEY =
      AttributeKey.create("troupe-operator", Operator.class);

  public boolean mayReadData() {
    return role.includes(Role.READ);
  }
}
