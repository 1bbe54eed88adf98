package io.troupe.testkit.multijvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A child that syncs a file for everyone who connects, and says whether that went well. */
final class SyncingMain {
  private SyncingMain() {}

  /**
   * Runs until it is ended.
   *
   * @param arguments a file, and a port to listen on
   */
  public static void main(String[] arguments) throws IOException {
    int port = Integer.parseInt(arguments[1]);
    try (ServerSocket listener = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        FileChannel file =
            FileChannel.open(
                Path.of(arguments[0]), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (true) {
        try (Socket client = listener.accept()) {
          client.getOutputStream().write(sync(file));
        }
      }
    }
  }

  private static int sync(FileChannel file) {
    try {
      file.force(true);
      return DiskDisruptionTest.DURABLE;
    } catch (IOException e) {
      return DiskDisruptionTest.FAILED;
    }
  }
}
