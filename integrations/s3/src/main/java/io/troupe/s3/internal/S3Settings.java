package io.troupe.s3.internal;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The settings {@code troupe.s3}, which {@code reference.conf} explains. No error shows a value.
 *
 * @param keys empty if the default credentials are wanted
 * @param encryption empty if uploads do not ask for the server's own encryption
 */
record S3Settings(
    Optional<URI> endpoint,
    String region,
    boolean isPathStyle,
    boolean hasConditionalWrites,
    Optional<Keys> keys,
    Duration timeout,
    int maxAttempts,
    Optional<Encryption> encryption) {
  private static final String SECTION = "troupe.s3.";
  private static final Set<String> REQUIRED =
      Set.of("region", "access-key-id", "secret-access-key");
  private static final Pattern REGION = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,62}");
  private static final Pattern KEY_ID = Pattern.compile("\\p{Graph}+");

  /** The values of the headers by which an upload asks the server to encrypt it. */
  record Encryption(String algorithm, Optional<String> kmsKeyId) {}

  record Keys(String id, String secret) {
    @Override
    public String toString() {
      return "Keys[hidden]";
    }
  }

  /**
   * @param values returns the value of a whole key, such as {@code troupe.s3.region}
   */
  static S3Settings read(Function<String, Optional<String>> values) throws IOException {
    try {
      return of(key -> values.apply(SECTION + key));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Checks the values that a section has. The environment may give those that it lacks.
   *
   * @throws IllegalArgumentException if a value is wrong
   */
  static void checkGiven(Function<String, Optional<String>> section) {
    of(key ->
        section.apply(key).or(() -> Optional.of("any").filter(any -> REQUIRED.contains(key))));
  }

  private static S3Settings of(Function<String, Optional<String>> section) {
    Optional<URI> endpoint = section.apply("endpoint").map(S3Settings::endpoint);
    return new S3Settings(
        endpoint,
        section
            .apply("region")
            .or(() -> endpoint.map(any -> "us-east-1"))
            .filter(REGION.asMatchPredicate())
            .orElseThrow(() -> wrong("region", "the bucket's region, such as eu-central-1")),
        flag(section, "path-style", endpoint.isPresent()),
        flag(section, "conditional-writes", true),
        keys(section),
        Duration.ofSeconds(number(section, "timeout-seconds", 60, 3_600)),
        number(section, "max-attempts", 5, 20),
        encryption(section));
  }

  /** A key alone means {@code aws:kms}. */
  private static Optional<Encryption> encryption(Function<String, Optional<String>> section) {
    Optional<String> key = section.apply("kms-key-id");
    Optional<String> algorithm =
        section.apply("server-side-encryption").or(() -> key.map(any -> "aws:kms"));
    if (!algorithm.stream().allMatch(Set.of("AES256", "aws:kms", "aws:kms:dsse")::contains)) {
      throw wrong("server-side-encryption", "AES256, aws:kms or aws:kms:dsse");
    } else if (key.isPresent() && algorithm.equals(Optional.of("AES256"))) {
      throw wrong("server-side-encryption", "aws:kms, or remove " + SECTION + "kms-key-id");
    } else if (!key.stream().allMatch(KEY_ID.asMatchPredicate())) {
      throw wrong("kms-key-id", "the id, alias or ARN of a key");
    }
    return algorithm.map(it -> new Encryption(it, key));
  }

  private static URI endpoint(String text) {
    try {
      URI uri = new URI(text);
      if (("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()))
          && uri.getHost() != null
          && uri.getRawUserInfo() == null
          && uri.getRawQuery() == null
          && uri.getRawFragment() == null) {
        return uri;
      }
    } catch (URISyntaxException e) {
      // Its message quotes the text.
    }
    throw wrong("endpoint", "an address such as https://s3.example.com:9000, without keys");
  }

  private static Optional<Keys> keys(Function<String, Optional<String>> section) {
    Optional<String> id = section.apply("access-key-id");
    Optional<String> secret = section.apply("secret-access-key");
    if (flag(section, "default-credentials", false) && id.isEmpty() && secret.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Keys(
            id.filter(KEY_ID.asMatchPredicate())
                .orElseThrow(() ->
                    wrong(
                        "access-key-id",
                        "the id of a key, or switch on " + SECTION + "default-credentials")),
            secret.orElseThrow(() -> wrong("secret-access-key", "the secret of the key"))));
  }

  private static boolean flag(
      Function<String, Optional<String>> section, String key, boolean otherwise) {
    return switch (section.apply(key).orElse("" + otherwise).toLowerCase(Locale.ROOT)) {
      case "on", "true", "yes" -> true;
      case "off", "false", "no" -> false;
      default -> throw wrong(key, "on or off");
    };
  }

  private static int number(
      Function<String, Optional<String>> section, String key, int otherwise, int max) {
    String text = section.apply(key).orElse("" + otherwise);
    int number = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    if (number < 1 || number > max) {
      throw wrong(key, "a whole number from 1 to " + max);
    }
    return number;
  }

  private static IllegalArgumentException wrong(String key, String wanted) {
    return new IllegalArgumentException(
        "set %s, or the variable %s, to %s"
            .formatted(SECTION + key, SettingSources.variableOf(SECTION + key), wanted));
  }
}
