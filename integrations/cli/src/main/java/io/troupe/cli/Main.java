package io.troupe.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** The process behind {@code java -jar troupe.jar}. */
public final class Main {
  private Main() {}

  public static void main(String[] arguments) {
    // The jar has no logger, of which SLF4J would warn. Errors reach the operator as exceptions.
    System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
    System.setProperty("slf4j.internal.verbosity", "WARN");
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    System.exit(new OperatorCommand(System.getenv()).run(out, err, arguments));
  }
}
