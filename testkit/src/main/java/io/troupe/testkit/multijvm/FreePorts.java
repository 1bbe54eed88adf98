package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports on the loopback interface that nobody listens on. Tests that run side by side get different
 * ones, also in other processes, so a port stays free until it is bound, and while its node is
 * down. For that, a process reserves blocks of ports, each by holding its first port for UDP.
 */
public final class FreePorts {
  /** Below the range that systems take outgoing connections' ports from. */
  private static final int LOWEST = 10_240;

  private static final int HIGHEST = 32_000;
  private static final int BLOCK = 64;
  private static final int TRIES_MAX = 1_000;

  /** Beyond so many blocks, the oldest is given back. */
  private static final int MAX_BLOCKS = 64;

  private static final ArrayDeque<DatagramSocket> RESERVED = new ArrayDeque<>();
  private static final ArrayDeque<Integer> UNUSED = new ArrayDeque<>();

  private FreePorts() {}

  /**
   * Returns that many different ports, which were free a moment ago.
   *
   * @throws TrialFailure if so many cannot be found
   */
  public static synchronized List<Integer> take(int count) {
    List<Integer> ports = new ArrayList<>();
    for (int tries = 0; ports.size() < count && tries < TRIES_MAX; tries++) {
      if (UNUSED.isEmpty()) {
        reserveBlock();
      } else {
        int port = UNUSED.remove();
        if (isFree(port)) {
          ports.add(port);
        }
      }
    }
    if (ports.size() < count) {
      throw new TrialFailure("no free ports between " + LOWEST + " and " + HIGHEST);
    }
    return List.copyOf(ports);
  }

  private static void reserveBlock() {
    int first = LOWEST + BLOCK * ThreadLocalRandom.current().nextInt((HIGHEST - LOWEST) / BLOCK);
    try {
      RESERVED.add(new DatagramSocket(first, InetAddress.getLoopbackAddress()));
    } catch (IOException taken) {
      return;
    }
    for (int port = first + 1; port < first + BLOCK; port++) {
      UNUSED.add(port);
    }
    if (RESERVED.size() > MAX_BLOCKS) {
      RESERVED.remove().close();
    }
  }

  private static boolean isFree(int port) {
    try {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return true;
    } catch (IOException taken) {
      return false;
    }
  }
}
