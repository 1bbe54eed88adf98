package io.troupe.cli.client;

import io.troupe.cli.console.CommandFailure;
import io.troupe.sharding.spi.SavedText;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Reads tokens, certificates and keys. No error shows their content. */
public final class Credentials {
  private static final int MAX_FILE_BYTES = 4 << 20;
  private static final Pattern PRIVATE_KEY =
      Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----");
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private Credentials() {}

  /** The help of the option {@code --token-file}. */
  public static final String TOKEN_HELP =
      "A file with the token. Default: $TROUPE_TOKEN_FILE, else $TROUPE_TOKEN.";

  /** Returns the token in the file that the option names, or else that of the environment. */
  public static Optional<String> token(@Nullable String option, Map<String, String> environment)
      throws CommandFailure {
    String file = option != null ? option : environment.getOrDefault("TROUPE_TOKEN_FILE", "");
    String text = environment.getOrDefault("TROUPE_TOKEN", "");
    if (option != null || !file.isEmpty()) {
      return Optional.of(checked(text("--token-file", file), file));
    }
    return text.isEmpty() ? Optional.empty() : Optional.of(checked(text, "TROUPE_TOKEN"));
  }

  /** Returns a token without a byte order mark and the line end that editors add. */
  private static String checked(String text, String source) throws CommandFailure {
    String token = SavedText.withoutMark(text).strip();
    if (!token.matches("[!-~]+")) {
      throw CommandFailure.usage(
          source + " holds no token: expected one line of ASCII characters without blanks");
    }
    return token;
  }

  /** Returns what trusts only the certificates in a PEM file. */
  static TrustManager[] trusting(String file) throws CommandFailure {
    try {
      KeyStore store = emptyStore();
      for (Certificate certificate : certificates("--ca", file, text("--ca", file))) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
      TrustManagerFactory factory =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      factory.init(store);
      return factory.getTrustManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw CommandFailure.usage("--ca " + file + " cannot be used: " + e.getMessage());
    }
  }

  /**
   * Returns what shows a client certificate.
   *
   * @param file PEM, or a PKCS #12 store with the key
   * @param keyFile PEM; may be {@code file}
   * @param password that of a PKCS #12 store
   */
  static KeyManager[] showing(String file, String keyFile, String password) throws CommandFailure {
    byte[] bytes = read("--cert", file);
    String text = SavedText.ofAscii(bytes);
    try {
      KeyStore store = emptyStore();
      if (text.contains("-----BEGIN ")) {
        List<Certificate> chain = certificates("--cert", file, text);
        PrivateKey key = key(keyFile, chain.get(0).getPublicKey().getAlgorithm());
        store.setKeyEntry("client", key, password.toCharArray(), chain.toArray(Certificate[]::new));
      } else {
        store.load(new ByteArrayInputStream(bytes), password.toCharArray());
      }
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, password.toCharArray());
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw CommandFailure.usage(
          ("--cert %s cannot be used (%s): give a PEM file, or a PKCS #12 file with its password in"
                  + " TROUPE_CERT_PASSWORD")
              .formatted(file, e.getMessage()));
    }
  }

  private static PrivateKey key(String file, String algorithm) throws CommandFailure {
    Matcher found = PRIVATE_KEY.matcher(text("--key", file));
    if (!found.find()) {
      throw CommandFailure.usage(
          file
              + " has no unencrypted PKCS #8 key: name one with --key. 'openssl pkcs8 -topk8"
              + " -nocrypt' converts other keys");
    }
    try {
      byte[] encoded = Base64.getMimeDecoder().decode(found.group(1));
      return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw CommandFailure.usage(
          "--key %s is no %s key, as the certificate needs".formatted(file, algorithm));
    }
  }

  private static List<Certificate> certificates(String option, String file, String text)
      throws CommandFailure, GeneralSecurityException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> all = new ArrayList<>();
    for (Matcher found = CERTIFICATE.matcher(text); found.find(); ) {
      byte[] one = found.group().getBytes(StandardCharsets.UTF_8);
      all.add(factory.generateCertificate(new ByteArrayInputStream(one)));
    }
    if (all.isEmpty()) {
      throw CommandFailure.usage(option + " " + file + " has no certificate in the format PEM");
    }
    return all;
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  private static String text(String option, String file) throws CommandFailure {
    return SavedText.ofAscii(read(option, file));
  }

  private static byte[] read(String option, String file) throws CommandFailure {
    try (InputStream in = new FileInputStream(file)) {
      return in.readNBytes(MAX_FILE_BYTES);
    } catch (IOException e) {
      throw CommandFailure.usage(option + " cannot be read: " + e.getMessage());
    }
  }
}
