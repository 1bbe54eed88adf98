package io.troupe.s3.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.troupe.sharding.spi.BackupTargetProvider;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks of what the operator writes. No client is made. */
class S3SettingsTest {
  private final Map<String, String> values = SeaweedServer.settings(9000);

  private S3Settings read() throws IOException {
    return S3Settings.read(key -> Optional.ofNullable(values.get(key)));
  }

  @Test
  void the_provider_is_found_by_its_scheme() {
    assertThat(ServiceLoader.load(BackupTargetProvider.class))
        .extracting(BackupTargetProvider::scheme)
        .contains("s3");
  }

  @ParameterizedTest
  @CsvSource({
    "s3://my_b.1,''",
    "s3://my_b.1/,''",
    "s3://my_b.1/a,a/",
    "s3://my_b.1//a//b%20c/,a/b c/"
  })
  void a_prefix_is_a_folder_however_it_is_written(URI target, String prefix) throws IOException {
    assertThat(Location.of(target)).isEqualTo(new Location("my_b.1", prefix));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3://id:SECRET@bucket/a",
        "s3://id:SECRET/more@bucket/a",
        "s3://bucket/a?key=SECRET",
        "s3://bucket/a#SECRET",
        "s3://bucket/SECRET/../a",
        "s3:///SECRET",
        "s3:SECRET"
      })
  void a_wrong_target_is_refused_and_not_repeated(URI target) {
    assertThatIOException()
        .isThrownBy(() -> Location.of(target))
        .withMessageContaining("s3://bucket")
        .withMessageNotContaining("SECRET");
  }

  @ParameterizedTest
  @CsvSource({
    "endpoint,http://id:SECRET@127.0.0.1",
    "endpoint,SECRET:9000",
    "endpoint,http://SECRET here",
    "region,SECRET/1",
    "path-style,SECRET",
    "access-key-id,SECRET and more",
    "access-key-id,",
    "secret-access-key,",
    "timeout-seconds,0",
    "timeout-seconds,SECRET",
    "max-attempts,21"
  })
  void a_wrong_setting_is_named_and_its_value_is_not(String key, String value) {
    values.put("troupe.s3." + key, value);

    assertThatIOException()
        .isThrownBy(this::read)
        .withMessageStartingWith("set troupe.s3." + key + ", or the variable TROUPE_S3_")
        .satisfies(e ->
            assertThat(e.getMessage().replace("TROUPE_S3_SECRET", "")).doesNotContain("SECRET"));
  }

  @Test
  void without_keys_nothing_is_looked_for_unless_that_is_switched_on() throws IOException {
    values.keySet().removeIf(key -> key.contains("key") || key.contains("credentials"));

    assertThatIOException().isThrownBy(this::read).withMessageContaining("default-credentials");
    values.put("troupe.s3.default-credentials", "on");
    assertThat(read().keys()).isEmpty();
  }

  @Test
  void an_endpoint_and_keys_are_enough_and_the_keys_are_not_printed() throws IOException {
    values.keySet().removeIf(key -> !key.contains("key") && !key.contains("endpoint"));

    assertThat(read().isPathStyle()).isTrue();
    assertThat(read().toString())
        .contains("us-east-1")
        .doesNotContain(SeaweedServer.KEY_ID, SeaweedServer.SECRET);
  }

  @Test
  void the_application_gives_a_setting_without_its_line_break() {
    assertThat(SettingSources.find("troupe.s3.region", key -> Optional.of("")))
        .contains("from-the-application");
  }
}
