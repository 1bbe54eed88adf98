package setups;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;

/** The trial under OpenTelemetry's agent. Each node also asks one wallet inside a span. */
public final class TracedTrial {
  private TracedTrial() {}

  public static void main(String[] args) {
    Trial.run(TracedTrial::askInSpan);
  }

  private static void askInSpan(Service node) {
    Span span = GlobalOpenTelemetry.getTracer("trial").spanBuilder("request").startSpan();
    try (Scope current = span.makeCurrent()) {
      System.out.println("asking in trace " + span.getSpanContext().getTraceId());
      Service.expect(90L, node.wallets().balance("anna"));
    } finally {
      span.end();
    }
  }
}
