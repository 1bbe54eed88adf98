package io.troupe.management.internal.security;

import io.troupe.persistence.internal.settings.Section;
import io.troupe.sharding.spi.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens of {@code named-tokens-file}, which is read at each use. A line is {@code NAME ROLE
 * TOKEN}. No message quotes a line, as any of its words may be a token. Thread-safe.
 */
final class NamedTokens {
  private static final Logger LOG = LoggerFactory.getLogger(NamedTokens.class);
  private static final String KEY = "named-tokens-file";
  private static final int MAX_FILE_BYTES = 64 << 10;
  private static final Pattern NAME = Pattern.compile("[\\w.@-]{1,64}");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private final Path file;
  private final AtomicReference<List<String>> loggedFaults = new AtomicReference<>(List.of());

  private record Content(Map<String, Operator> byToken, List<String> faults) {}

  private NamedTokens(Path file) {
    this.file = file;
  }

  /** Returns empty if no file is configured. At start, a file with any fault is refused. */
  static Optional<NamedTokens> read(Section section) {
    Optional<NamedTokens> tokens = section.file(KEY).map(NamedTokens::new);
    List<String> faults = tokens.map(it -> it.content().faults()).orElse(List.of());
    section.require(faults.isEmpty(), KEY, String.join("; ", faults));
    return tokens;
  }

  /** A wrong line lets nobody in, and the other lines still count. */
  Optional<Operator> ownerOf(String presented) {
    Content now = content();
    if (!loggedFaults.getAndSet(now.faults()).equals(now.faults()) && !now.faults().isEmpty()) {
      LOG.warn(
          "Tokens in troupe.management.{} are not accepted: {}",
          KEY,
          String.join("; ", now.faults()));
    }
    return now.byToken().entrySet().stream()
        .filter(it -> Token.areEqual(it.getKey(), presented))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private Content content() {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      return bytes.length > MAX_FILE_BYTES
          ? new Content(Map.of(), List.of("keep the file within 64 KiB"))
          : parse(SavedText.ofAscii(bytes).lines().toList());
    } catch (IOException e) {
      return new Content(Map.of(), List.of("name a file that this process can read"));
    }
  }

  private static Content parse(List<String> lines) {
    Map<String, Operator> byToken = new HashMap<>();
    Set<String> seen = new HashSet<>();
    List<String> faults = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String where = "in line " + (i + 1) + ", ";
      String[] words = BLANKS.split(line, -1);
      Optional<Role> role = words.length == 3 ? Role.named(words[1]) : Optional.empty();
      if (role.isEmpty()) {
        faults.add(where + "write NAME ROLE TOKEN, with the role watch, read or change");
      } else if (!NAME.matcher(words[0]).matches()) {
        faults.add(where + "give a name of up to 64 ASCII letters, digits and . _ @ -");
      } else if (!Token.FORM.matcher(words[2]).matches()) {
        faults.add(where + Token.FORM_FIX);
      } else if (!seen.add(words[2])) {
        byToken.remove(words[2]);
        faults.add(where + "give a token that no other line has");
      } else {
        byToken.put(words[2], new Operator("token:" + words[0], role.get()));
      }
    }
    return new Content(byToken, faults);
  }
}
