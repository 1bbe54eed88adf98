package io.troupe.management.internal.routes;

import io.troupe.management.spi.Call;
import io.troupe.sharding.spi.EntityReader.Stored;
import io.troupe.sharding.spi.ObjectJson;
import io.troupe.sharding.spi.RecoveredStates;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
    return new PayloadViews(objects, Parameters.flag(call, "json"), call.mayExport());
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
        ? new PayloadView(
            0, "", 0, null, "null", false, null, wantsJson ? "null" : null, null, null)
        : view(0, "", 0, () -> value, MAX_STATE);
  }

  /** Shows states so that all have one form: if one has only its fields, the others get theirs. */
  List<PayloadView> comparable(List<RecoveredStates.State> states) {
    List<PayloadView> views = states.stream().map(this::state).toList();
    if (views.stream().allMatch(it -> it.fields() == null)) {
      return views;
    }
    return IntStream.range(0, views.size())
        .mapToObj(at -> withFields(views.get(at), states.get(at).value(), MAX_STATE))
        .toList();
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
    if (!wantsJson || value == null) {
      return view;
    }
    PayloadView shown = withJson(view, value, maxJson);
    return shown.json() == null ? withFields(shown, value, maxJson) : shown;
  }

  private static PayloadView withFields(PayloadView view, @Nullable Object value, int maxJson) {
    return value == null || view.text() == null || view.fields() != null
        ? view
        : view.withFields(ObjectJson.ofText(value, maxJson).orElse(null));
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
