package io.troupe.cli.client;

import java.util.Map;
import java.util.Optional;

/** The program that offers the commands, which is the root of their command line. */
public interface Program {
  /** Returns the environment variables. */
  default Map<String, String> environment() {
    return System.getenv();
  }

  /** Returns the address that a command asks if it is given none. */
  default String defaultAddress() {
    return "127.0.0.1:" + NodeAddress.DEFAULT_PORT;
  }

  /**
   * Returns a request that a top-level command tries first, for a server that has the same route
   * under another path. If the server does not know it, the original is sent.
   */
  default Optional<Request> substitute(String command, Request request) {
    return Optional.empty();
  }
}
