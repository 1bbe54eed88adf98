package io.troupe.demo.reference;

import io.troupe.management.internal.metrics.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Lists the metrics, under the names that Prometheus gets. */
final class MetricList {
  private MetricList() {}

  static String all() {
    List<String> rows = Arrays.stream(Metric.values()).map(MetricList::rowOf).toList();
    return Markdown.table(rows, "metric", "kind", "labels", "meaning");
  }

  private static String rowOf(Metric metric) {
    String suffix =
        switch (metric.kind()) {
          case COUNTER -> "_total";
          case HISTOGRAM -> "_seconds";
          case GAUGE -> "";
        };
    return Markdown.row(
        Markdown.code(metric.id().replace('.', '_') + suffix),
        metric.kind().name().toLowerCase(Locale.ROOT),
        metric.labels().stream().map(Markdown::code).collect(Collectors.joining(", ")),
        Markdown.text(metric.description()));
  }
}
