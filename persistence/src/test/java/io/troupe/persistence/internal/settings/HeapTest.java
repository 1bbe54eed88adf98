package io.troupe.persistence.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapTest {
  private static final int MIB = 1 << 20;
  private static final String JOURNAL = "troupe.persistence.leveldb.journal";

  /** The odd heaps are what the serial and the parallel collector report. */
  @ParameterizedTest
  @CsvSource({
    "64, 4, 16",
    "114, 8, 32",
    "123, 8, 32",
    "128, 8, 32",
    "247, 16, 64",
    "384, 24, 64",
    "910, 64, 64",
    "989, 64, 64",
    "1024, 64, 64",
    "65536, 64, 64"
  })
  void budgets_shrink_below_a_gibibyte_and_queues_below_a_quarter_of_that(
      long heapMib, int budgetMib, int queueMib) {
    Heap heap = new Heap(heapMib * MIB);

    assertThat(heap.budget(64 * MIB)).isEqualTo(budgetMib * MIB);
    assertThat(heap.queue(64 * MIB)).isEqualTo(queueMib * MIB);
  }

  @Test
  void a_jvm_without_a_limit_has_the_usual_budgets() {
    assertThat(new Heap(Long.MAX_VALUE).budget(Long.MAX_VALUE)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void a_default_follows_the_heap_and_still_reads_as_a_size() {
    Config config = inSmallHeap("copy = ${" + JOURNAL + "}");

    assertThat(Section.of(config, JOURNAL).budget("write-buffer-size", 1)).isEqualTo(32 * MIB);
    assertThat(Section.of(config, "copy").budget("write-buffer-size", 1)).isEqualTo(32 * MIB);
    assertThat(config.getBytes(JOURNAL + ".write-buffer-size")).isEqualTo(256 * MIB);
  }

  @Test
  void a_default_does_not_shrink_below_the_least_value_of_its_key() {
    assertThat(Section.of(inSmallHeap(""), JOURNAL).budget("write-buffer-size", 50 * MIB))
        .isEqualTo(50 * MIB);
  }

  @Test
  void a_value_of_the_application_is_kept_even_if_it_equals_the_default() {
    Config config = inSmallHeap(JOURNAL + ".write-buffer-size = 256 MiB");

    assertThat(Section.of(config, JOURNAL).budget("write-buffer-size", 1)).isEqualTo(256 * MIB);
  }

  @Test
  void a_heap_that_is_too_small_is_refused_with_the_least_size() {
    new Heap(46 * MIB).require(48, "a node", IllegalStateException::new); // -Xmx48m

    assertThatIllegalStateException()
        .isThrownBy(() -> new Heap(40 * MIB).require(48, "a node", IllegalStateException::new))
        .withMessageContainingAll("40 MiB", "a node needs at least 48 MiB", "-Xmx");
  }

  @Test
  void a_budget_of_the_application_that_takes_the_whole_heap_is_named() {
    String queue = JOURNAL + ".max-queued-bytes";
    Config config = inSmallHeap(queue + " = 128 MiB, fits = 127 MiB");

    assertThat(Heap.oversizedBudgets(config, queue, "fits", JOURNAL + ".write-buffer-size"))
        .singleElement()
        .asString()
        .contains(queue + " = 128 MiB", "heap of 128 MiB", "-Xmx");
  }

  private static Config inSmallHeap(String settings) {
    return ConfigFactory.load(
        ConfigFactory.parseString(Heap.SIMULATED + " = 128 MiB\n" + settings));
  }
}
