package io.troupe.s3.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.troupe.testkit.multijvm.Waiting;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes requests to a server on loopback, one for each connection, and spoils those it is told.
 */
final class FaultyProxy implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  enum Fault {
    NONE,
    /** Answers 503, with a text that repeats the request. */
    UNAVAILABLE,
    /** Answers 200, as a web server does. */
    WEB_PAGE,
    /** Answers as to one of two uploads at once. */
    CONFLICT,
    /** Passes on half of the body, and closes. */
    CUT_REQUEST,
    /** Changes a byte of the body. */
    DAMAGE_REQUEST,
    /** Lets the server do it, and closes. */
    LOSE_ANSWER,
    /** Closes before the last bytes of the answer. */
    CUT_ANSWER,
    /** Waits until the client gives up. */
    SILENCE
  }

  private final ServerSocket listener = new ServerSocket(0, 50, LOOPBACK);
  private final Map<String, Queue<Fault>> faults = new ConcurrentHashMap<>();
  private final List<String> methods = new CopyOnWriteArrayList<>();
  private final int serverPort;
  private final AtomicLong uploadedBytes = new AtomicLong();
  private final AtomicInteger uploads = new AtomicInteger();
  private final AtomicInteger mostUploads = new AtomicInteger();
  private volatile Duration delay = Duration.ZERO;
  private volatile long awayUntilNanos = System.nanoTime();

  FaultyProxy(int serverPort) throws IOException {
    this.serverPort = serverPort;
    inBackground(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Spoils the next requests with this method, each in one way. */
  void spoil(String method, Fault... next) {
    faults.put(method, new ConcurrentLinkedQueue<>(List.of(next)));
  }

  /** Answers all requests with 503 for a time. */
  void goAway(Duration time) {
    awayUntilNanos = System.nanoTime() + time.toNanos();
  }

  boolean isAway() {
    return System.nanoTime() - awayUntilNanos < 0;
  }

  /** Has each upload take so much longer. */
  void delayUploads(Duration time) {
    delay = time;
  }

  /** Returns the bytes of the uploads that were passed on. */
  long uploadedBytes() {
    return uploadedBytes.get();
  }

  int mostUploadsAtOnce() {
    return mostUploads.get();
  }

  long count(String method) {
    return methods.stream().filter(method::equals).count();
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException closed) {
            // The client sees that.
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() throws IOException {
    while (true) {
      Socket client = listener.accept();
      inBackground(() -> {
        try (client) {
          serve(new BufferedInputStream(client.getInputStream()), client.getOutputStream());
        }
      });
    }
  }

  private void serve(InputStream in, OutputStream out) throws IOException {
    String head = until("\r\n\r\n", in);
    byte[] body = body(head, in);
    String method = head.substring(0, head.indexOf(' '));
    methods.add(method);
    Fault fault =
        Objects.requireNonNullElse(
            faults.getOrDefault(method, new ConcurrentLinkedQueue<>()).poll(), Fault.NONE);
    if (method.equals("PUT") && !isAway()) {
      uploadedBytes.addAndGet(body.length);
      mostUploads.accumulateAndGet(uploads.incrementAndGet(), Math::max);
      Waiting.pause(delay.toNanos());
      uploads.decrementAndGet();
    }
    switch (isAway() ? Fault.UNAVAILABLE : fault) {
      case UNAVAILABLE -> answer(out, 503, error("ServiceUnavailable", head));
      case CONFLICT -> answer(out, 409, error("ConditionalRequestConflict", ""));
      case WEB_PAGE -> answer(out, 200, "<html><body>Welcome</body></html>");
      case SILENCE -> in.transferTo(OutputStream.nullOutputStream());
      default -> forward(head, body, fault, out);
    }
  }

  private void forward(String head, byte[] body, Fault fault, OutputStream out) throws IOException {
    try (Socket server = new Socket(LOOPBACK, serverPort)) {
      server.getOutputStream().write(head.getBytes(ISO_8859_1));
      if (fault == Fault.CUT_REQUEST) {
        server.getOutputStream().write(body, 0, body.length / 2);
        return;
      } else if (fault == Fault.DAMAGE_REQUEST) {
        body[0] ^= 1;
      }
      server.getOutputStream().write(body);
      InputStream in = new BufferedInputStream(server.getInputStream());
      String answerHead = until("\r\n\r\n", in);
      byte[] answer = head.startsWith("HEAD") ? new byte[0] : body(answerHead, in);
      if (fault != Fault.LOSE_ANSWER) {
        out.write(
            answerHead.replaceFirst("\r\n", "\r\nConnection: close\r\n").getBytes(ISO_8859_1));
        out.write(answer, 0, answer.length - (fault == Fault.CUT_ANSWER ? 10 : 0));
      }
    }
  }

  private static byte[] body(String head, InputStream in) throws IOException {
    Matcher length = LENGTH.matcher(head);
    return head.contains("Transfer-Encoding: chunked")
        ? until("\r\n0\r\n\r\n", in).getBytes(ISO_8859_1)
        : in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
  }

  private static String until(String end, InputStream in) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.indexOf(end, text.length() - end.length()) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      text.append((char) next);
    }
    return text.toString();
  }

  private static String error(String code, String text) {
    return "<Error><Code>%s</Code><Message>%s</Message></Error>"
        .formatted(code, text.replace("&", "&amp;"));
  }

  private static void answer(OutputStream out, int status, String body) throws IOException {
    out.write(
        "HTTP/1.1 %d Spoiled\r\nConnection: close\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(status, body.length(), body)
            .getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
