package io.troupe.actors;

import io.troupe.actors.spi.ReplicaHost;
import org.apache.pekko.annotation.InternalApi;

/** Lets {@link ReplicaHost#get} reach the node behind {@link Troupe}, whose API shows no spi. */
@InternalApi
public final class SpiAccess {
  private SpiAccess() {}

  public static ReplicaHost replicaHost(Troupe troupe) {
    return troupe.node();
  }
}
