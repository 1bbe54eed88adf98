package io.troupe.compatibility.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import javax.tools.ToolProvider;

/** Compiles two releases of the application in the package {@code till}. */
final class TillReleases {
  /** The methods of {@code Till}. */
  interface Client {
    CompletionStage<Long> pay(String key, String from, String to, long cents);

    CompletionStage<Long> count(String key, String type, String id, long cents);

    CompletionStage<Long> balance(String type, String id);

    CompletionStage<Long> visitClerk();

    CompletionStage<List<String>> rows();
  }

  private static final String APPLICATION_CONF =
      """
      pekko.actor.serialization-bindings { "till.Message" = jackson-json }
      pekko.serialization.jackson.jackson-json {
        type-in-manifest = off
        deserialization-type = till.Message
      }
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      """;

  private record Edit(String pattern, String replacement) {}

  private TillReleases() {}

  static Path first(Path directory) throws IOException {
    return compile(directory.resolve("first"), List.of());
  }

  /**
   * The second release removes a field and adds another, renames a command and a reply, changes the
   * view, and adds a type.
   *
   * @param slowness the time between the starts of its first types and of the wallets
   */
  static Path second(Path directory, Duration slowness) throws IOException {
    String pause = Waiting.class.getName() + ".pause(" + slowness.toNanos() + "L);";
    return compile(
        directory.resolve("second"),
        List.of(
            new Edit("String memo", "String coupon"),
            new Edit("\"memo\"", "null"),
            new Edit("\\bPay\\b", "Charge"),
            new Edit("\\bReceipt\\b", "Confirmation"),
            new Edit("\"balances\", Long.class\\)", "$0.withVersion(2)"),
            new Edit("\"cents\"\\), ", "\"mills\"), 10 * "),
            new Edit("initTotals\\(\"Total\"\\);", "$0 initTotals(\"Points\"); " + pause)));
  }

  private static Path compile(Path target, List<Edit> edits) throws IOException {
    Files.writeString(
        Files.createDirectories(target).resolve("application.conf"), APPLICATION_CONF);
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-d", target.toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    Set<Edit> unused = new HashSet<>(edits);
    for (String name : List.of("Message.java", "Wallet.java", "Till.java")) {
      String source = Files.readString(Path.of("src/test/java/till", name));
      for (Edit edit : edits) {
        String edited = source.replaceAll(edit.pattern(), edit.replacement());
        if (!edited.equals(source)) {
          unused.remove(edit);
        }
        source = edited;
      }
      arguments.add(Files.writeString(target.resolve(name), source).toString());
    }
    assertThat(unused).as("edits that fit nowhere").isEmpty();
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return target;
  }
}
