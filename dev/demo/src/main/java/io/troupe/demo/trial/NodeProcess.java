package io.troupe.demo.trial;

import io.troupe.testkit.multijvm.JvmProcess;
import java.net.URI;

/**
 * A node of a {@link LocalCluster}.
 *
 * @param url of its HTTP API
 */
record NodeProcess(JvmProcess jvm, URI url) {
  String name() {
    return jvm.name();
  }
}
