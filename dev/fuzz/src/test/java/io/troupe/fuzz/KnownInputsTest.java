package io.troupe.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The short form of {@link FuzzTest}, without the fuzzer. */
class KnownInputsTest {
  private static final Path FOUND = Path.of("src/test/resources/found.txt");

  @ParameterizedTest
  @EnumSource
  void the_seeds_are_decoded_and_what_once_broke_a_decoder_is_refused(FuzzTarget target)
      throws IOException {
    Decoder decoder = target.newDecoder();
    List<byte[]> seeds = decoder.seeds();

    assertThat(seeds).isNotEmpty();
    for (byte[] seed : seeds) {
      assertThatCode(() -> decoder.decode(seed))
          .as(HexFormat.of().formatHex(seed))
          .doesNotThrowAnyException();
    }
    for (String line : Files.readAllLines(FOUND)) {
      if (line.startsWith(target + " ")) {
        FuzzTarget.check(decoder, HexFormat.of().parseHex(line.substring(line.indexOf(' ') + 1)));
      }
    }
  }
}
