package io.troupe.persistence.plugin;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * Has the requests of each persistence id follow one another, as those that wait at the same time
 * may take effect in any order. Thread-safe.
 */
@InternalApi
public final class Pending {
  /** A request that waits for its turn. Whoever adds one must {@link Pending#end} it, once. */
  public abstract static class Request implements Runnable {
    private final String persistenceId;
    private @Nullable Request next;
    private boolean hasEnded;

    protected Request(String persistenceId) {
      this.persistenceId = persistenceId;
    }

    public final String persistenceId() {
      return persistenceId;
    }

    /** Makes the request, as its turn has come. Must not throw. */
    @Override
    public abstract void run();

    /** Is called in place of {@link #run} if the executor takes no more tasks. */
    protected abstract void onFailure(Throwable failure);

    private synchronized boolean isFollowedBy(Request request) {
      next = request;
      return !hasEnded;
    }

    private synchronized @Nullable Request takeNext() {
      hasEnded = true;
      return next;
    }
  }

  private final Map<String, Request> last = new ConcurrentHashMap<>();
  private final Executor executor;

  /**
   * @param executor makes the requests, which may run users' serializers
   */
  public Pending(Executor executor) {
    this.executor = executor;
  }

  /** Runs a request on the executor when all before it have ended. */
  public void add(Request request) {
    if (enqueue(request)) {
      begin(request);
    }
  }

  /** Returns whether it is the request's turn already. */
  private boolean enqueue(Request request) {
    Request before = last.put(request.persistenceId, request);
    return before == null || !before.isFollowedBy(request);
  }

  /** The next request begins on the executor, or a long queue would overflow the stack. */
  public void end(Request request) {
    last.remove(request.persistenceId, request);
    Request next = request.takeNext();
    if (next != null) {
      begin(next);
    }
  }

  private void begin(Request request) {
    try {
      executor.execute(request);
    } catch (RejectedExecutionException stopped) {
      request.onFailure(stopped);
    }
  }

  /** Makes a request on the executor when all before it have ended, however they have. */
  public <T> CompletionStage<T> after(String persistenceId, Supplier<CompletionStage<T>> request) {
    StagedRequest<T> staged = new StagedRequest<>(persistenceId, request);
    add(staged);
    return staged.result;
  }

  /**
   * Does the same, but on the calling thread if nothing is before it. For requests that run no code
   * of users.
   */
  public <T> CompletionStage<T> nowOrAfter(
      String persistenceId, Supplier<CompletionStage<T>> request) {
    StagedRequest<T> staged = new StagedRequest<>(persistenceId, request);
    if (enqueue(staged)) {
      staged.run();
    }
    return staged.result;
  }

  /** Has later requests wait for one that did not wait itself. */
  public <T> CompletionStage<T> beside(String persistenceId, CompletionStage<T> request) {
    nowOrAfter(persistenceId, () -> request);
    return request;
  }

  /** A request that ends with its stage. */
  private final class StagedRequest<T> extends Request
      implements BiConsumer<T, @Nullable Throwable> {
    private final Supplier<CompletionStage<T>> request;
    private final CompletableFuture<T> result = new CompletableFuture<>();

    private StagedRequest(String persistenceId, Supplier<CompletionStage<T>> request) {
      super(persistenceId);
      this.request = request;
    }

    @Override
    public void run() {
      CompletionStage<T> stage;
      try {
        stage = request.get();
      } catch (Throwable thrown) { // Scala code throws checked exceptions, too
        onFailure(thrown);
        return;
      }
      stage.whenComplete(this);
    }

    @Override
    public void accept(T value, @Nullable Throwable failure) {
      if (failure == null) {
        end(this);
        result.complete(value);
      } else {
        onFailure(failure);
      }
    }

    @Override
    protected void onFailure(Throwable failure) {
      end(this);
      result.completeExceptionally(
          failure instanceof CompletionException ? failure : new CompletionException(failure));
    }
  }
}
