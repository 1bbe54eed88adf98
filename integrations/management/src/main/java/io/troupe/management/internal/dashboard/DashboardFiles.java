package io.troupe.management.internal.dashboard;

import io.troupe.management.spi.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/** The files of the page, from the jar. Only those that are named here are served. Thread-safe. */
final class DashboardFiles {
  static final String PAGE = "index.html";

  static final List<String> NAMES =
      List.of(
          PAGE,
          "icon.svg",
          "page.css",
          "main.js",
          "changes.js",
          "charts.js",
          "cluster.js",
          "deliveries.js",
          "doctor.js",
          "dom.js",
          "entities.js",
          "entity.js",
          "health.js",
          "jobs.js",
          "migration.js",
          "json.js",
          "manual.js",
          "pages.js",
          "projections.js",
          "reports.js",
          "requests.js",
          "ring.js",
          "rows.js",
          "search.js",
          "shards.js",
          "stream.js",
          "summaries.js",
          "timeline.js",
          "values.js",
          "views.js",
          "findings.md");

  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "md",
          "text/plain; charset=utf-8",
          "svg",
          "image/svg+xml");

  /** With trusted types and no policy for them, no script can turn a text into markup. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
          + " base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private final Map<String, HttpResponse> responses = new ConcurrentHashMap<>();

  HttpResponse get(String name) {
    return NAMES.contains(name)
        ? responses.computeIfAbsent(name, DashboardFiles::read)
        : new Problem(404, "Not found", "The dashboard has no such file.").toResponse();
  }

  private static HttpResponse read(String name) {
    String type = Objects.requireNonNull(TYPES.get(name.substring(name.indexOf('.') + 1)), name);
    try (InputStream in = DashboardFiles.class.getResourceAsStream(name)) {
      byte[] bytes = Objects.requireNonNull(in, () -> "the jar lacks " + name).readAllBytes();
      return HttpResponse.create()
          .withEntity(ContentTypes.parse(type), bytes)
          .addHeader(RawHeader.create("Content-Security-Policy", POLICY));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
