package io.troupe.actors.internal.transport;

/** The gateway, as the actors of its node see it. Thread-safe. */
@FunctionalInterface
public interface Gateway {
  /** Has a command carried out after all earlier ones. Does not block. */
  void tell(GatewayCommand command);
}
