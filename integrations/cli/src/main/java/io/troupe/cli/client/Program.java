package io.troupe.cli.client;

import java.util.Map;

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
}
