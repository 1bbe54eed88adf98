package io.troupe.bench.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class BusyReportTest {
  private final BusyReport report = new BusyReport();

  private static MeasuredRun turn(int failures, long... millis) {
    Histogram nanos = new Histogram(3);
    LongStream.of(millis).forEach(each -> nanos.recordValue(each * 1_000_000));
    return new MeasuredRun(
        BusyReport.figuresOf(new Done(millis.length - failures, failures, nanos, 1)), "");
  }

  private String cellOfFirstRow(Figure figure) {
    var lines = report.toString().lines().map(line -> List.of(line.split(" \\| ", -1))).toList();
    return lines.get(2).get(lines.get(0).indexOf(figure.title()));
  }

  @Test
  void a_work_is_compared_with_the_turn_without_work_of_its_own_round() {
    report.add(Work.NONE, turn(0, 10));
    report.add(Work.NONE, turn(0, 20));

    assertEquals(3, report.add(Work.REPLAY, turn(0, 60)).get(Figure.P99_RATIO), 0.01);
  }

  @Test
  void good_rounds_do_not_hide_the_late_and_failed_asks_of_a_bad_one() {
    report.add(Work.KILL, turn(0, 10));
    report.add(Work.KILL, turn(1, 990, 1_010, 20_000));
    report.add(Work.KILL, turn(0, 10));

    assertEquals("2", cellOfFirstRow(Figure.LATE));
    assertEquals("1", cellOfFirstRow(Figure.TROUBLED));
  }

  @Test
  void a_turn_without_callers_has_no_latencies() {
    assertEquals(Map.of(), report.add(Work.REPLAY, turn(0)).figures());
  }
}
