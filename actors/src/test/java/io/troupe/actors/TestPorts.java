package io.troupe.actors;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports that no other test gets, also while their nodes are down. Blocks of them are reserved as
 * the test kit's {@code FreePorts} does it, which this module cannot depend on.
 */
final class TestPorts {
  /** Below the range that systems take outgoing connections' ports from. */
  private static final int LOWEST = 10_240;

  private static final int HIGHEST = 32_000;
  private static final int BLOCK = 64;

  /** Each holds the first port of a block, until the JVM ends. */
  private static final List<DatagramSocket> RESERVED = new ArrayList<>();

  private static final ArrayDeque<Integer> UNUSED = new ArrayDeque<>();

  private TestPorts() {}

  static synchronized int take() {
    for (int tries = 0; tries < 1_000; tries++) {
      try {
        if (UNUSED.isEmpty()) {
          reserveBlock();
        }
        int port = UNUSED.remove();
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        return port;
      } catch (IOException taken) {
        // Another one will do.
      }
    }
    throw new AssertionError("no free port in " + RESERVED.size() + " blocks");
  }

  private static void reserveBlock() throws IOException {
    int first = LOWEST + BLOCK * ThreadLocalRandom.current().nextInt((HIGHEST - LOWEST) / BLOCK);
    RESERVED.add(new DatagramSocket(first, InetAddress.getLoopbackAddress()));
    for (int port = first + 1; port < first + BLOCK; port++) {
      UNUSED.add(port);
    }
  }
}
