package io.troupe.simulator.actors;

import io.troupe.sharding.AskFailure;
import io.troupe.sharding.CommandFailedException;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.actors.Booking.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.pattern.AskTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Clients at all nodes, who begin, extend and accept transfers by asks with a key, and check the
 * replies (I39). A request with a caller's key is repeated at any node until it has a reply, and
 * now and then after that. One with an automatic key is made once.
 */
final class TransferClients {
  private static final List<Duration> TIMEOUTS =
      List.of(Duration.ofSeconds(1), Duration.ofSeconds(10), Duration.ofMinutes(5));
  private static final long LONGEST_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long SOON_NANOS = Duration.ofSeconds(2).toNanos();

  /** The timeout of a few transfers, whose timers wait through all outages. */
  static final Duration LONGEST_OFFER = Duration.ofHours(1);

  private static final class Request {
    private final String account;
    private final Booking command;
    private final boolean hasKey;
    private @Nullable String reply;
    private long repliedNanos;
    private boolean mustBeAnswered;

    /** Whether an ask has failed with the promise that it has taken no effect. */
    private boolean hasFailed;

    /** Whether an ask has failed with the promise that no handler gets the command. */
    private boolean isUnhandled;

    /** Whether an account has thrown an exception in the place of handling it. */
    private boolean hasThrown;

    /** The process in which an account has begun to handle it first. */
    private @Nullable NodeProcess firstHost;

    private Request(String account, Booking command, boolean hasKey) {
      this.account = account;
      this.command = command;
      this.hasKey = hasKey;
      this.mustBeAnswered = hasKey;
    }

    @Override
    public String toString() {
      return command + " to " + account + (hasKey ? " with a caller's key" : "");
    }
  }

  private final StoreSimulation world;
  private final RandomGenerator random;
  private final Map<Long, Request> requests = new LinkedHashMap<>();

  /** The requests with a caller's key that may still be repeated. */
  private final List<Request> recent = new ArrayList<>();

  /** The process of each ask with a key that has not ended. */
  private final List<NodeProcess> asking = new ArrayList<>();

  /** The requests that only a restore repeats, as keys do not last for ever. */
  private List<Request> settled = List.of();

  private long lastNumber;
  private int planned;
  private long restoredNanos;

  TransferClients(StoreSimulation world, RandomGenerator random) {
    this.world = world;
    this.random = random;
  }

  /** Begins so many transfers within a time from now. */
  void transferWithin(long nanos, long transfers) {
    for (int i = 0; i < transfers; i++) {
      after(random.nextLong(nanos), this::beginTransfer);
    }
  }

  private void after(long nanos, Runnable step) {
    planned++;
    world.after(
        nanos,
        () -> {
          planned--;
          step.run();
        });
  }

  private String anyAccount() {
    return Ledgers.KEPT.get(random.nextInt(Ledgers.KEPT.size()));
  }

  /** The receiver's requests come at about the time at which the transfer expires. */
  private void beginTransfer() {
    String from = anyAccount();
    String to = anyAccount();
    long transfer = ++lastNumber;
    long cents = 1L + random.nextInt(random.nextInt(5) == 0 ? 500 : 40);
    long millis = random.nextInt(1_500);
    long timeout = random.nextInt(15) == 0 ? LONGEST_OFFER.toMillis() : millis;
    make(from, new Booking(Kind.WITHDRAW, transfer, transfer, to, cents, timeout));
    for (Kind kind : List.of(Kind.ACCEPT, Kind.EXTEND)) {
      if (random.nextInt(kind == Kind.ACCEPT ? 2 : 4) == 0) {
        Booking command = new Booking(kind, ++lastNumber, transfer, from, cents, millis);
        long delay = Math.max(0, millis + random.nextInt(-300, 300));
        after(Duration.ofMillis(delay).toNanos(), () -> make(to, command));
      }
    }
  }

  private void make(String account, Booking command) {
    Request request = new Request(account, command, random.nextBoolean());
    requests.put(command.number(), request);
    if (request.hasKey) {
      recent.add(request);
      insist(request, Duration.ofMillis(5L << random.nextInt(10)).toNanos());
    } else {
      ask(request, command);
    }
  }

  private void insist(Request request, long pauseNanos) {
    if (request.mustBeAnswered) {
      ask(request, request.command);
      long next = Math.min(4 * pauseNanos, LONGEST_PAUSE_NANOS);
      world.after(pauseNanos, () -> insist(request, next));
    }
  }

  /** L2, I39: all requests with a caller's key get a reply, and get the same one again. */
  void settle() {
    awaitReplies();
    recent.stream().filter(request -> random.nextBoolean()).forEach(this::repeat);
    awaitReplies();
    settled = List.copyOf(recent);
    recent.clear();
  }

  private void repeat(Request request) {
    request.mustBeAnswered = true;
    insist(request, SOON_NANOS);
  }

  private void awaitReplies() {
    world.await(
        () -> planned == 0 && recent.stream().noneMatch(request -> request.mustBeAnswered),
        () -> "no reply to " + recent.stream().filter(it -> it.mustBeAnswered).toList());
  }

  /** Returns whether an ask with a key is under way. */
  boolean isAsking() {
    return asking.stream().anyMatch(process -> !process.isOver());
  }

  /** The store was restored to a moment after {@code nanos}: later replies count no more. */
  void restoredTo(long nanos) {
    restoredNanos = world.time().nowNanos();
    for (Request request : requests.values()) {
      if (request.reply != null && request.repliedNanos >= nanos) {
        request.reply = null;
      }
    }
    recent.addAll(settled);
    recent.forEach(this::repeat);
  }

  private void ask(Request request, Booking command) {
    NodeProcess process = world.anyRunning(random).orElse(null);
    if (process == null) {
      return;
    }
    ReplicatedSharding sharding = process.sharding();
    var type = Ledger.typeOf(request.account);
    String id = Ledger.entityIdOf(request.account);
    Duration timeout = TIMEOUTS.get(random.nextInt(TIMEOUTS.size()));
    boolean isRepeat = request.reply != null;
    asking.add(process);
    EntityRef<Object> account =
        request.hasKey
            ? sharding.entityRefOnce(type, id, "key " + command.number())
            : sharding.entityRefOnce(type, id);
    world.trace().record(process.node().value(), "asks " + id, command);
    BiConsumer<String, Throwable> onEnd =
        (reply, failure) -> {
          if (process.isOver()) {
            return;
          }
          asking.remove(process);
          world
              .trace()
              .record(
                  process.node().value(), "is answered", command + ": " + reply + ", " + failure);
          if (failure == null) {
            onReply(request, command, reply, isRepeat);
          } else {
            onFailure(request, command, failure, timeout);
          }
        };
    // Without an executor, a stage that comes from Scala would take a thread of its own.
    account
        .<String>ask(to -> new Booking.Asked(command, to), timeout)
        .whenCompleteAsync(onEnd, Runnable::run);
  }

  private void onReply(Request request, Booking command, String reply, boolean isRepeat) {
    world.successes().add();
    if (!command.equals(request.command)) {
      world.fail("I39", command + " with the key of " + request + " gets the reply " + reply);
    } else if (request.reply == null) {
      request.reply = reply;
      request.repliedNanos = world.time().nowNanos();
      onFirstReply(request);
    } else if (!request.reply.equals(reply)) {
      world.fail("I39", request + " gets the reply " + reply + " after " + request.reply);
    } else if (isRepeat) {
      world.count(
          reply.startsWith(TransferWorkload.BOOKED)
              ? TransferCase.REPEAT_GOT_FIRST_REPLY
              : TransferCase.REPEAT_GOT_FIRST_REFUSAL);
      world.countIf(request.repliedNanos < restoredNanos, TransferCase.REPEATED_AFTER_RESTORE);
      world.countIf(
          world.time().nowNanos() - request.repliedNanos > RowLimits.SHORT_RETENTION.toNanos(),
          TransferCase.REPEATED_AFTER_TEN_MINUTES);
    }
    request.mustBeAnswered = false;
  }

  private void onFirstReply(Request request) {
    if (!request.hasKey) {
      world.count(TransferCase.AUTOMATIC_KEY_ANSWERED);
      world.countIf(
          request.firstHost != null && request.firstHost.isOver(),
          TransferCase.ASK_SURVIVED_ITS_HOST);
    } else if (random.nextBoolean()) {
      Booking same = request.command;
      Booking command = random.nextInt(4) == 0 ? same.withMillis(same.millis() + 1) : same;
      after(random.nextLong(SOON_NANOS), () -> ask(request, command));
    }
  }

  private void onFailure(Request request, Booking command, Throwable failure, Duration timeout) {
    request.isUnhandled |=
        !request.hasKey && AskFailure.of(failure).effect() == AskFailure.Effect.NO;
    checkMeaning(request);
    if (failure instanceof KeyReusedException && !command.equals(request.command)) {
      world.count(TransferCase.OTHER_COMMAND_REFUSED);
    } else if (failure instanceof CommandFailedException) {
      request.hasFailed = !request.hasKey;
      if (!request.hasThrown
          && !String.valueOf(failure.getMessage()).contains("simulated entity")) {
        world.requireFault(request + " fails, although its handler has not: " + failure);
      }
      world.countIf(request.firstHost != null, TransferCase.ASK_FAILED_WITH_ITS_HANDLER);
    } else if (!(failure instanceof AskTimeoutException)) {
      world.fail("I39", request + " fails with " + failure);
    } else if (timeout.toSeconds() >= 10 && !isFailureOfRepeat(request, failure)) {
      world.requireFault(request + " fails with " + failure);
    }
  }

  /**
   * An ask goes to the next host again after a hand-over, which is no fault. If its handler then
   * throws, the caller is told that the outcome is unknown.
   */
  private static boolean isFailureOfRepeat(Request request, Throwable failure) {
    return request.hasThrown
        && String.valueOf(failure.getMessage()).contains("one of the attempts has failed");
  }

  /** An account begins to handle a request. */
  void begins(Booking command, NodeProcess host, boolean willThrow) {
    Request request = requests.get(command.number());
    if (request != null) {
      request.firstHost = Objects.requireNonNullElse(request.firstHost, host);
      request.hasThrown |= willThrow;
      checkMeaning(request);
    }
  }

  private void checkMeaning(Request request) {
    if (request.isUnhandled && request.firstHost != null) {
      world.fail("I39", request + " has failed without an effect, and has reached its handler");
    }
  }

  /** I39: each request is in its book at most once, and where its reply has said. */
  void check(Map<String, Book> books) {
    for (Request request : requests.values()) {
      List<Booking> lines = books.getOrDefault(request.account, Book.EMPTY).lines();
      List<Integer> places =
          IntStream.range(0, lines.size())
              .filter(place -> lines.get(place).kind().isRequest())
              .filter(place -> lines.get(place).number() == request.command.number())
              .boxed()
              .toList();
      String reply = request.reply;
      boolean fits =
          (reply != null && reply.startsWith(TransferWorkload.BOOKED))
              ? places.equals(List.of(Integer.valueOf(reply.split(" ", -1)[1])))
              : places.size() <= (reply != null || request.hasFailed ? 0 : 1);
      if (!fits) {
        String outcome = request.hasFailed ? "has failed" : "has the reply " + reply;
        throw new InvariantViolation("I39", request + " " + outcome + ", and the lines " + places);
      }
      world.countIf(reply == null && !places.isEmpty(), TransferCase.UNANSWERED_ASK_TOOK_EFFECT);
    }
  }
}
