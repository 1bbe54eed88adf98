package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BadVersionsTest {
  @ParameterizedTest
  @CsvSource({
    "11.1.0, 11.1.2",
    "11.1.1, 11.1.2",
    "11.2.3, 11.2.4",
    "11.3.1, 11.3.2",
    "11.4.2, 11.4.3",
    "11.5.0, 11.5.1"
  })
  void a_version_that_deletes_live_tables_is_refused_by_name(String bad, String good) {
    assertThatIOException()
        .isThrownBy(() -> check(bad))
        .withMessageContainingAll("rocksdbjni " + bad, "or " + good);
    assertThatCode(() -> check(good)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.10.1", "11.0.4", "11.6.0", "12.1.0"})
  void versions_before_and_after_the_bug_pass(String version) {
    assertThatCode(() -> check(version)).doesNotThrowAnyException();
  }

  private static void check(String version) throws Exception {
    String[] parts = version.split("\\.", -1);
    BadVersions.refuse(
        Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
  }
}
