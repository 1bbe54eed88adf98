package io.troupe.compatibility.documented;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentedInterfaceTest {
  @Test
  void all_that_the_pages_of_the_latest_release_show_is_still_there(@TempDir Path directory)
      throws Exception {
    Listing documented = Listing.read();
    assertThat(documented.subjects()).containsKeys("type io.troupe.actors.Troupe", "findings");

    assertThat(documented.lostIn(Listing.today(documented.subjects().keySet(), directory)))
        .as(
            "These changes break programs that follow the manual. Take them back; or, if users"
                + " gain, put the upgrade step into CHANGELOG.md and change the lines in %s",
            Listing.FILE)
        .isEmpty();
  }
}
