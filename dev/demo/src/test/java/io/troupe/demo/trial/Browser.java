package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.TroupeManagement;
import io.troupe.testkit.multijvm.FreePorts;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** A headless Chromium, driven by WebDriver over HTTP. */
final class Browser implements AutoCloseable {
  private static final String TAB = "\uE004";
  private static final String ENTER = "\uE007";

  private final Program driver;
  private final URI session;

  Browser(Path directory) throws IOException {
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
    Map<String, Object> wishes =
        Map.of(
            "goog:chromeOptions",
                Map.of("binary", Program.find("chromium").toString(), "args", flags),
            "goog:loggingPrefs", Map.of("browser", "ALL"));
    int port = FreePorts.take(1).get(0);
    URI base = URI.create("http://127.0.0.1:" + port + "/");
    this.driver = new Program(directory.resolve("driver.log"), "chromedriver", "--port=" + port);
    try {
      Waiting.until(
          "chromedriver answers",
          Program.TIMEOUT,
          () -> Optional.of(base.resolve("status")).filter(Program::answers));
      JsonNode made =
          post(base.resolve("session"), Map.of("capabilities", Map.of("alwaysMatch", wishes)));
      this.session = base.resolve("session/" + made.get("sessionId").asText());
    } catch (RuntimeException | AssertionError failed) {
      driver.close();
      throw failed;
    }
  }

  private static JsonNode post(URI url, Map<String, ?> body) {
    String json = Program.MAPPER.valueToTree(body).toString();
    return Program.json(Program.send("POST", url, json)).get("value");
  }

  private JsonNode post(String path, Map<String, ?> body) {
    return post(URI.create(session + path), body);
  }

  void open(URI page) {
    post("/url", Map.of("url", page.toString()));
  }

  static URI dashboardOf(ActorSystem<?> system) {
    int port = Waiting.get(TroupeManagement.get(system).address()).orElseThrow().getPort();
    return URI.create("http://127.0.0.1:" + port + "/troupe/");
  }

  void reload() {
    post("/refresh", Map.of());
  }

  /** Runs some steps in another tab, closes that tab, and returns to the present one. */
  void inNewTab(Runnable steps) {
    URI window = URI.create(session + "/window");
    String first = Program.json(Program.send("GET", window, "")).get("value").asText();
    post(window, Map.of("handle", post("/window/new", Map.of("type", "tab")).get("handle")));
    try {
      steps.run();
    } finally {
      Program.send("DELETE", window, "");
      post(window, Map.of("handle", first));
    }
  }

  /** Presses the browser's button. */
  void back() {
    post("/back", Map.of());
  }

  /** Presses Tab until an element has the focus, and then Enter. */
  void enter(String selector) {
    for (int tabs = 0;
        !eval("document.activeElement.matches(arguments[0])", selector).asBoolean();
        tabs++) {
      assertThat(tabs).as("presses of Tab up to %s", selector).isLessThan(100);
      press(TAB);
    }
    press(ENTER);
  }

  private void press(String key) {
    List<?> strokes =
        List.of(Map.of("type", "keyDown", "value", key), Map.of("type", "keyUp", "value", key));
    post(
        "/actions",
        Map.of("actions", List.of(Map.of("type", "key", "id", "keys", "actions", strokes))));
  }

  /** Sets the size of the screen, and whether the user prefers "light" or "dark". */
  void emulate(int width, int height, String scheme) {
    devTools(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    devTools(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
  }

  private JsonNode devTools(String command, Map<String, ?> parameters) {
    return post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
  }

  /** Returns the value of an expression, which finds its arguments in {@code arguments}. */
  JsonNode eval(String expression, Object... arguments) {
    return post(
        "/execute/sync", Map.of("script", "return " + expression, "args", List.of(arguments)));
  }

  int count(String selector) {
    return eval("document.querySelectorAll(arguments[0]).length", selector).asInt();
  }

  /** Returns the texts of the visible elements that match, each on a line. */
  String text(String selector) {
    return eval(
            "[...document.querySelectorAll(arguments[0])].filter(it => it.checkVisibility())"
                + ".map(it => it.textContent).join('\\n')",
            selector)
        .asText();
  }

  /** Waits until the text of some elements has a match of a regular expression. */
  void await(String selector, String pattern) {
    try {
      Waiting.until(
          selector + " shows " + pattern,
          Program.TIMEOUT,
          () -> {
            Waiting.pause(200_000_000);
            return Optional.of(text(selector))
                .filter(it -> it.matches("(?s).*(" + pattern + ").*"));
          });
    } catch (TrialFailure late) {
      throw new AssertionError(late.getMessage() + "\n" + text("body") + "\n" + errors(), late);
    }
  }

  void click(String selector) {
    post(element(selector) + "/click", Map.of());
  }

  void type(String selector, String text) {
    post(element(selector) + "/clear", Map.of());
    post(element(selector) + "/value", Map.of("text", text));
  }

  private String element(String selector) {
    JsonNode found = post("/element", Map.of("using", "css selector", "value", selector));
    return "/element/" + found.elements().next().asText();
  }

  /** Returns the errors of scripts and of the page's policy since the last call. */
  List<String> errors() {
    List<String> errors = new ArrayList<>();
    for (JsonNode line : post("/se/log", Map.of("type", "browser"))) {
      if (line.path("level").asText().equals("SEVERE")
          && !line.path("source").asText().equals("network")) {
        errors.add(line.path("message").asText());
      }
    }
    return errors;
  }

  /**
   * Checks that the page fits a phone and a desktop, follows the user's color scheme, and has asked
   * no other host. Leaves a picture of each in {@code target/screenshots}, and ends on the light
   * desktop.
   */
  void checkLayouts(String name) throws IOException {
    assertThat(
            eval(
                "performance.getEntriesByType('resource').map(it => it.name).filter(it =>"
                    + " !it.startsWith(location.origin))"))
        .isEmpty();
    Path pictures = Files.createDirectories(Path.of("target/screenshots"));
    for (int width : List.of(360, 1280)) {
      for (String scheme : List.of("dark", "light")) {
        emulate(width, 600, scheme);
        emulate(width, eval("document.body.scrollHeight").asInt(), scheme);
        String png = devTools("Page.captureScreenshot", Map.of()).get("data").asText();
        Files.write(
            pictures.resolve("%s-%d-%s.png".formatted(name, width, scheme)),
            Base64.getDecoder().decode(png));
        int red = eval("+getComputedStyle(document.body).backgroundColor.match(/\\d+/)[0]").asInt();
        assertThat(red < 128).as("the page is dark").isEqualTo(scheme.equals("dark"));
        assertThat(eval("document.documentElement.scrollWidth").asInt()).isEqualTo(width);
      }
    }
  }

  @Override
  public void close() {
    try (driver) {
      Program.send("DELETE", session, "");
    }
  }
}
