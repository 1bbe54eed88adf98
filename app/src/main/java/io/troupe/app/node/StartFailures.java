package io.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.app.http.HttpSettings;
import java.net.BindException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.remote.RemoteTransportException;

/** Says why a node did not start, in one sentence for a person who is tired. */
final class StartFailures {
  private static final String ARTERY = "pekko.remote.artery.canonical.";

  private StartFailures() {}

  static NodeStartException explain(Throwable failure, Config config) {
    List<Throwable> causes = causes(failure);
    for (Throwable cause : causes) {
      if (cause instanceof TroupeConfigurationException || cause instanceof ConfigException) {
        return new NodeStartException(String.valueOf(cause.getMessage()), failure);
      }
    }
    boolean bind = causes.stream().anyMatch(cause -> isBind(cause));
    if (bind && causes.stream().anyMatch(cause -> cause instanceof RemoteTransportException)) {
      return cannotListen(config, ARTERY + "hostname", ARTERY + "port", failure);
    } else if (bind) {
      return cannotListen(
          config, HttpSettings.PATH + ".host", HttpSettings.PATH + ".port", failure);
    }
    Throwable root = causes.get(causes.size() - 1);
    return new NodeStartException("the node cannot start: " + root, failure);
  }

  private static boolean isBind(Throwable cause) {
    return cause instanceof BindException
        || cause instanceof UnresolvedAddressException
        || String.valueOf(cause.getMessage()).startsWith("Bind failed");
  }

  private static NodeStartException cannotListen(
      Config config, String hostKey, String portKey, Throwable cause) {
    String host = string(config, hostKey);
    String port = string(config, portKey);
    String message =
        wrongWith(host)
            .map(wrong ->
                "%s = %s %s. Name an address of this machine, such as 127.0.0.1."
                    .formatted(hostKey, host, wrong))
            .orElseGet(() ->
                "%s = %s: cannot listen on %s:%s. Is this node running already, or another program there? Stop it, or choose another port."
                    .formatted(portKey, port, host, port));
    return new NodeStartException(message, cause);
  }

  private static Optional<String> wrongWith(String host) {
    if (host.startsWith("<")) {
      return Optional.empty(); // Pekko's word for this machine
    }
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (address.isAnyLocalAddress()
            || address.isLoopbackAddress()
            || NetworkInterface.getByInetAddress(address) != null) {
          return Optional.empty();
        }
      }
      return Optional.of("is another machine");
    } catch (UnknownHostException unknown) {
      return Optional.of("is an unknown host");
    } catch (SocketException cannotTell) {
      return Optional.empty();
    }
  }

  private static String string(Config config, String path) {
    return config.hasPath(path) ? config.getString(path) : "?";
  }

  private static List<Throwable> causes(Throwable failure) {
    List<Throwable> causes = new ArrayList<>();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      causes.add(cause);
    }
    return causes;
  }
}
