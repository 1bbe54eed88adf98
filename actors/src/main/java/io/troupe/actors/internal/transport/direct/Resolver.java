package io.troupe.actors.internal.transport.direct;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Finds the present address of a host, without blocking the caller. */
interface Resolver {
  CompletionStage<InetAddress> resolve(String host);

  /** Returns the JVM's resolver, with its cache. It blocks a thread of {@code executor}. */
  static Resolver ofJvm(Executor executor) {
    return host ->
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return InetAddress.getByName(host);
              } catch (UnknownHostException unknown) {
                throw new CompletionException(unknown);
              }
            },
            executor);
  }
}
