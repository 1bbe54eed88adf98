package io.troupe.management.internal.routes;

import io.troupe.management.spi.Call;
import io.troupe.management.spi.Problem;
import io.troupe.sharding.spi.EntityReader.Stored;
import io.troupe.sharding.spi.ObjectJson;
import io.troupe.sharding.spi.RecoveredStates;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Shows users' values to one caller. Unless the caller may export, the JSON of a value has no more
 * than its text. Runs the application's code.
 */
record PayloadViews(ObjectJson objects, boolean wantsJson, boolean mayExport) {
  /** The most characters of JSON for an item of a page, and for a state that comes alone. */
  private static final int MAX_ITEM = 32 << 10;

  private static final int MAX_STATE = 1 << 20;
  private static final int MAX_PROBLEM = 200;

  static PayloadViews of(ObjectJson objects, Call call) {
    String json = call.parameter("json").orElse("false");
    if (!List.of("true", "false").contains(json)) {
      throw Problem.badRequest("json is invalid: give true or false.").raised();
    }
    return new PayloadViews(objects, json.equals("true"), call.mayExport());
  }

  PayloadView item(Stored it) {
    return view(it.serializerId(), it.manifest(), it.bytes(), it.value(), MAX_ITEM);
  }

  PayloadView state(Stored it) {
    return view(it.serializerId(), it.manifest(), it.bytes(), it.value(), MAX_STATE);
  }

  PayloadView state(RecoveredStates.State state) {
    Object value = state.value();
    if (state.problem().isPresent()) {
      return PayloadView.missing(state.problem().get());
    }
    return value == null
        ? new PayloadView(0, "", 0, null, "null", false, null, wantsJson ? "null" : null, null)
        : view(0, "", 0, () -> value, MAX_STATE);
  }

  private PayloadView view(
      int serializerId, String manifest, int bytes, Supplier<Object> source, int maxJson) {
    AtomicReference<Object> read = new AtomicReference<>();
    PayloadView view =
        PayloadView.of(
            serializerId,
            manifest,
            bytes,
            () -> {
              Object value = source.get();
              read.set(value);
              return value;
            });
    Object value = read.get();
    return wantsJson && value != null ? withJson(view, value, maxJson) : view;
  }

  private PayloadView withJson(PayloadView view, Object value, int maxJson) {
    boolean isWhole = view.text() != null && !view.truncated();
    try {
      if (mayExport || (isWhole && !ObjectJson.hidesFields(value))) {
        return view.withJson(objects.of(value, maxJson).orElse(null), null);
      }
      return isWhole && PayloadView.lacksToString(value)
          ? view.withJson(view.text(), null)
          : view.withJson(null, "its text may hide a field, so its JSON needs the role change");
    } catch (Exception | LinkageError e) {
      String why = Objects.requireNonNullElse(e.getMessage(), e.toString());
      return view.withJson(
          null, why.length() > MAX_PROBLEM ? why.substring(0, MAX_PROBLEM) + "..." : why);
    }
  }
}
