package io.troupe.management.internal.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.actors.spi.NodeKind;
import io.troupe.management.spi.Problem;
import io.troupe.persistence.internal.settings.Section;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/** Finds the operator from whom a request comes. Thread-safe. */
final class Credentials {
  private static final List<String> PROXY_HEADERS =
      List.of("Forwarded", "X-Forwarded-For", "X-Real-IP");

  private final @Nullable Token token;
  private final @Nullable NamedTokens namedTokens;
  private final List<String> clientNames;
  private final OwnToken ownToken;
  private final boolean isServer;

  Credentials(Section section, OwnToken ownToken) {
    this.token = Token.read(section).orElse(null);
    this.namedTokens = NamedTokens.read(section).orElse(null);
    this.clientNames = section.list("tls.client-names");
    section.require(
        clientNames.isEmpty() || ModuleLayer.boot().findModule("java.naming").isPresent(),
        "tls.client-names",
        "names of clients need the module java.naming; add it to this Java runtime");
    this.ownToken = ownToken;
    this.isServer = NodeKind.of(section.config()).isServer();
  }

  /** Returns false for a laptop without credentials, which trusts its own machine. */
  boolean areNeeded() {
    return isServer || areConfigured();
  }

  boolean needOwnToken() {
    return isServer && !areConfigured();
  }

  private boolean areConfigured() {
    return hasTokens() || !clientNames.isEmpty();
  }

  private boolean hasTokens() {
    return token != null || namedTokens != null;
  }

  /** A token comes first, so that a caller who sends one has its name and its role. */
  Optional<Operator> operatorOf(HttpRequest request, Endpoints endpoints) {
    return request
        .getHeader("Authorization")
        .map(HttpHeader::value)
        .flatMap(Credentials::secretIn)
        .flatMap(this::ownerOf)
        .or(() -> ownerOfCertificate(request))
        .or(() ->
            isTrusted(request, endpoints)
                ? Optional.of(new Operator("loopback", Role.CHANGE))
                : Optional.empty());
  }

  /** Returns the answer to a caller who is no operator. */
  Problem refusal() {
    Optional<String> advice = needOwnToken() ? ownToken.advice() : Optional.empty();
    if (advice.isPresent()) {
      return new Problem(401, "Credentials missing or wrong", advice.get());
    } else if (!areConfigured()) {
      return new Problem(
          403,
          "Closed",
          "This route needs credentials here, and the node has none. Set"
              + " troupe.management.token-file or troupe.management.tls.client-names on it,"
              + " and send the token or the certificate.");
    }
    String fix =
        !hasTokens()
            ? "Present a client certificate whose common name is in"
                + " troupe.management.tls.client-names."
            : "Send a token of this node (troupe.management.token, token-file or named-tokens-file)"
                + " as \"Authorization: Bearer TOKEN\".";
    return new Problem(401, "Credentials missing or wrong", fix);
  }

  /** A proxy on this machine may serve other machines. */
  private boolean isTrusted(HttpRequest request, Endpoints endpoints) {
    return !areNeeded()
        && endpoints.isLocal()
        && PROXY_HEADERS.stream().allMatch(name -> request.getHeader(name).isEmpty());
  }

  private Optional<Operator> ownerOf(String secret) {
    Optional<Operator> named = namedTokens == null ? Optional.empty() : namedTokens.ownerOf(secret);
    boolean isSingle =
        needOwnToken() ? ownToken.matches(secret) : token != null && token.matches(secret);
    return named.isEmpty() && isSingle ? Optional.of(new Operator("token", Role.CHANGE)) : named;
  }

  /** An application that has given Pekko Management a password uses the token as that. */
  private static Optional<String> secretIn(String authorization) {
    String[] parts = authorization.strip().split(" +", 2);
    if (parts.length == 2 && parts[0].equalsIgnoreCase("Bearer")) {
      return Optional.of(parts[1]);
    } else if (parts.length == 2 && parts[0].equalsIgnoreCase("Basic")) {
      try {
        String pair = new String(Base64.getDecoder().decode(parts[1]), UTF_8);
        return Optional.of(pair.substring(pair.indexOf(':') + 1));
      } catch (IllegalArgumentException notBase64) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  private Optional<Operator> ownerOfCertificate(HttpRequest request) {
    if (clientNames.isEmpty()) {
      return Optional.empty();
    }
    return request.getAttribute(AttributeKeys.sslSession).stream()
        .flatMap(info -> CommonNames.of(info.getSession()))
        .filter(clientNames::contains)
        .findFirst()
        .map(name -> new Operator("certificate:" + name, Role.CHANGE));
  }
}
