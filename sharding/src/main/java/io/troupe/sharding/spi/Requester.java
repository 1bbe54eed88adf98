package io.troupe.sharding.spi;

import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The sender of an {@link Order}. It belongs to the thread that calls the admin API, so that no
 * method of that API needs a parameter for it.
 *
 * @param who such as {@code token:anna} or {@code application}
 * @param from the address of an HTTP client, or the method that has called the admin API
 * @param job the entry of the {@link JobList} that the requester has begun, and will end itself
 */
public record Requester(String who, String from, Optional<String> job) {
  private static final ScopedValue<Requester> CURRENT = ScopedValue.newInstance();
  private static final Set<String> ADMIN_API =
      Set.of("io.troupe.sharding.ShardingAdmin", "io.troupe.sharding.EventCopy");

  public Requester(String who, String from) {
    this(who, from, Optional.empty());
  }

  /** Returns the requester for whom this thread works, which by default is the application. */
  public static Requester current() {
    return CURRENT.isBound() ? CURRENT.get() : new Requester("application", callingMethod());
  }

  /** Returns a person or a service that the application names. */
  public static Requester ofApplication(String name) {
    return new Requester("application:" + name, callingMethod());
  }

  public Requester inJob(String id) {
    return new Requester(who, from, Optional.of(id));
  }

  /** Runs calls on this thread, with this as the {@linkplain #current current} requester. */
  public <T> T run(Supplier<T> calls) {
    return ScopedValue.where(CURRENT, this).call(calls::get);
  }

  private static String callingMethod() {
    return StackWalker.getInstance()
        .walk(frames ->
            frames
                .dropWhile(frame -> !ADMIN_API.contains(frame.getClassName()))
                .dropWhile(frame -> ADMIN_API.contains(frame.getClassName()))
                .findFirst())
        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
        .orElse("unknown");
  }
}
