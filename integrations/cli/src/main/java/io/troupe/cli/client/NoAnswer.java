package io.troupe.cli.client;

import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import javax.net.ssl.SSLHandshakeException;

/** A request that got no answer. The message comes from the deepest cause. */
public final class NoAnswer extends Exception {
  private static final long serialVersionUID = 1L;

  /** The reason. Only in the first three cases is it certain that the node has done nothing. */
  public enum Kind {
    UNKNOWN_HOST,
    NOT_CONNECTED,
    NO_TLS_CONNECTION,
    TIMED_OUT,
    INTERRUPTED,
    CONNECTION_LOST
  }

  private final Kind kind;

  private NoAnswer(Kind kind, Throwable root) {
    super(Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName()), root);
    this.kind = kind;
  }

  /**
   * @param failure as {@link HttpClient#send} throws it
   * @param isLate whether the request's time is over
   */
  static NoAnswer of(Exception failure, boolean isLate) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    Kind kind =
        switch (failure) {
          case ConnectException _, HttpConnectTimeoutException _ ->
              root instanceof UnresolvedAddressException ? Kind.UNKNOWN_HOST : Kind.NOT_CONNECTED;
          case SSLHandshakeException _ -> Kind.NO_TLS_CONNECTION;
          case Exception _ when failure.getCause() instanceof SSLHandshakeException ->
              Kind.NO_TLS_CONNECTION;
          case InterruptedException _ -> Kind.INTERRUPTED;
          case HttpTimeoutException _ -> Kind.TIMED_OUT;
          default -> isLate ? Kind.TIMED_OUT : Kind.CONNECTION_LOST;
        };
    return new NoAnswer(kind, root);
  }

  public Kind kind() {
    return kind;
  }

  /** Returns whether there was no connection at all, so that nothing was sent. */
  public boolean isUnconnected() {
    return kind == Kind.UNKNOWN_HOST || kind == Kind.NOT_CONNECTED;
  }
}
