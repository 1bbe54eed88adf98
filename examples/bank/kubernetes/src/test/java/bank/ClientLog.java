package bank;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the clients of all runs of one {@link LoadedPod} have printed. */
final class ClientLog {
  private static final Pattern LINE = Pattern.compile("(?m)^client (\\w+) (\\S+) (.*)\n");

  private record Line(String what, long balance) {}

  private final Map<String, Line> lastByAccount = new HashMap<>();

  /** Reads a log. No ask may have failed, and each run must find the balances of the run before. */
  ClientLog(Path file) throws IOException {
    Matcher match = LINE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    while (match.find()) {
      assertFalse(match.group(1).equals(LoadedPod.FAILED), match.group());
      Line line = new Line(match.group(1), Long.parseLong(match.group(3)));
      Line before = lastByAccount.put(match.group(2), line);
      if (before != null && line.what().equals(LoadedPod.FOUND)) {
        long more = line.balance() - before.balance();
        // A client that was killed may have had a deposit on its way.
        boolean wasKilled = !before.what().equals(LoadedPod.LEFT);
        assertTrue(more == 0 || (wasKilled && more == 1), match.group() + " after " + before);
      }
    }
  }

  /** Returns whether each client has begun a deposit after an earlier reading, and completed it. */
  boolean isAheadOf(ClientLog earlier) {
    return lastByAccount.size() == LoadedPod.CLIENTS
        && lastByAccount.keySet().stream().allMatch(id -> balance(id) > earlier.balance(id) + 1);
  }

  boolean haveAllLeft() {
    return lastByAccount.values().stream().allMatch(line -> line.what().equals(LoadedPod.LEFT));
  }

  long deposits() {
    return lastByAccount.values().stream().mapToLong(Line::balance).sum();
  }

  private long balance(String account) {
    return lastByAccount.getOrDefault(account, new Line(LoadedPod.FOUND, 0)).balance();
  }
}
