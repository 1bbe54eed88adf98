package io.troupe.management.internal.node;

import com.typesafe.config.Config;
import io.troupe.actors.spi.NodeModule;
import io.troupe.management.internal.doctor.DoctorSettings;
import io.troupe.management.internal.security.Guard;
import io.troupe.sharding.spi.AuditTrail;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Has {@code troupe.management} checked with Troupe's other settings, before a file is written. */
public final class ManagementModule implements NodeModule {
  @Override
  public List<String> check(Config config) {
    ManagementSettings.read(config);
    DoctorSettings.read(config);
    return List.of();
  }

  @Override
  public List<String> unprotected(Config config, boolean isOnNetwork) {
    ManagementSettings settings = ManagementSettings.read(config);
    Guard guard = settings.guard();
    String host = ManagementSettings.host(config);
    InetSocketAddress address = new InetSocketAddress(host, 0);
    boolean isLoopback = !address.isUnresolved() && address.getAddress().isLoopbackAddress();
    if (isLoopback && !isOnNetwork && !guard.hasCredentials()) {
      return List.of();
    }
    List<String> gaps = new ArrayList<>();
    if (isLoopback && guard.trustsLoopback()) {
      gaps.add(
          "On a management port on loopback, every program of this machine may read and erase data"
              + " without a token, and so may the clients of a proxy there. Set "
              + (guard.hasCredentials()
                  ? "troupe.management.trust-loopback = off"
                  : "troupe.management.named-tokens-file"));
    }
    String fix = guard.hasCredentials() ? ". Set troupe.management.tls.key-store" : "";
    // A server of the application gets its warning when it takes the routes: its TLS is known then.
    if (!isLoopback && settings.server().orElse(!ManagementSettings.hasOtherRoutes(config))) {
      guard
          .warningBeyondLoopback(host, settings.tls().isPresent())
          .ifPresent(why -> gaps.add("Management " + why + fix));
    }
    AuditTrail.weakness(config).ifPresent(gaps::add);
    return List.copyOf(gaps);
  }
}
