package shop;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A headless Chromium, driven by WebDriver: {@code apt-get install chromium chromium-driver}. */
final class Browser implements AutoCloseable {
  private final Process process;
  private final Client driver;
  private String session = "";

  Browser(Path directory) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    try {
      process =
          new ProcessBuilder("chromedriver", "--port=" + port)
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("driver.log").toFile())
              .start();
    } catch (IOException missing) {
      throw new IOException("run apt-get install chromium chromium-driver", missing);
    }
    driver = new Client(URI.create("http://127.0.0.1:" + port + "/"));
    try {
      Client.await("chromedriver answers", this::answers, yes -> yes);
      Map<String, ?> wishes =
          Map.of(
              "goog:chromeOptions", Map.of("args", flags(directory)),
              "goog:loggingPrefs", Map.of("browser", "ALL"));
      JsonNode made = post("session", Map.of("capabilities", Map.of("alwaysMatch", wishes)));
      session = "session/" + made.get("sessionId").asText() + "/";
    } catch (RuntimeException | AssertionError failed) {
      close();
      throw failed;
    }
  }

  private static List<String> flags(Path directory) {
    List<String> flags =
        new ArrayList<>(
            List.of(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--user-data-dir=" + directory.resolve("chromium")));
    if (System.getProperty("user.name").equals("root")) {
      flags.add("--no-sandbox"); // it does not start as root otherwise
    }
    return flags;
  }

  private boolean answers() {
    try {
      return driver.get("status").has("value");
    } catch (UncheckedIOException notYet) {
      return false;
    }
  }

  private JsonNode post(String path, Map<String, ?> body) {
    return driver.post(session + path, body).ok().get("value");
  }

  void open(URI page) {
    post("url", Map.of("url", page.toString()));
  }

  /** Presses the browser's button. */
  void back() {
    post("back", Map.of());
  }

  /** Returns the value of an expression, which finds its arguments in {@code arguments}. */
  JsonNode eval(String expression, Object... arguments) {
    return post(
        "execute/sync", Map.of("script", "return " + expression, "args", List.of(arguments)));
  }

  /** Waits until the visible text of an element contains a text. */
  void await(String selector, String text) {
    Client.await(
        selector + " shows " + text,
        () -> eval("document.querySelector(arguments[0])?.innerText ?? ''", selector).asText(),
        Pattern.compile(text, Pattern.LITERAL).asPredicate());
  }

  /** Tries again if the page has just replaced the element. */
  void click(String selector) {
    Client.await(
        selector + " takes a click",
        () -> driver.post(session + element(selector) + "click", Map.of()),
        answer -> answer.status() == 200);
  }

  void type(String selector, String text) {
    post(element(selector) + "clear", Map.of());
    post(element(selector) + "value", Map.of("text", text));
  }

  private String element(String selector) {
    JsonNode found = post("element", Map.of("using", "css selector", "value", selector));
    return "element/" + found.elements().next().asText() + "/";
  }

  /** Returns the errors of scripts and of the page's policy. */
  List<String> errors() {
    List<String> errors = new ArrayList<>();
    for (JsonNode line : post("se/log", Map.of("type", "browser"))) {
      if (line.path("level").asText().equals("SEVERE")
          && !line.path("source").asText().equals("network")) {
        errors.add(line.path("message").asText());
      }
    }
    return errors;
  }

  /** Leaves a picture in {@code target/screenshots}, and returns the width that the page takes. */
  int photograph(String name, int width, String scheme) throws IOException {
    devTools(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    resize(width, 600);
    resize(width, eval("document.body.scrollHeight").asInt());
    String png = devTools("Page.captureScreenshot", Map.of()).get("data").asText();
    Path pictures = Files.createDirectories(Path.of("target", "screenshots"));
    Files.write(
        pictures.resolve(name + "-" + width + "-" + scheme + ".png"),
        Base64.getDecoder().decode(png));
    return eval("document.documentElement.scrollWidth").asInt();
  }

  private void resize(int width, int height) {
    devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  private JsonNode devTools(String command, Map<String, ?> parameters) {
    return post("goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  @Override
  public void close() {
    try {
      if (!session.isEmpty()) {
        driver.send("DELETE", session.substring(0, session.length() - 1), "", "");
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().onExit().join();
    }
  }
}
