package io.troupe.persistence.database;

import io.troupe.persistence.JournalException;
import java.nio.file.Path;

/** Makes the errors for damage. Each names the place, and ends with the same fix. */
public final class JournalDamage {
  public static final String FIX =
      "do not write on top of it: restore the whole journal directory from a backup, or rebuild"
          + " this node from its peers on an empty directory";

  private JournalDamage() {}

  /** Returns the error for a file that is missing or altered. */
  public static JournalException.Damaged of(Path file, String what) {
    return new JournalException.Damaged("journal file " + file + " " + what + "; " + FIX);
  }

  /** Returns the same error for a database that is no journal, and is fixed in another way. */
  public static JournalException.Damaged withoutFix(JournalException.Damaged damage) {
    String what = String.valueOf(damage.getMessage()).replace("; " + FIX, "");
    JournalException.Damaged plain =
        new JournalException.Damaged(what.replaceFirst("^journal ", ""));
    plain.setStackTrace(damage.getStackTrace());
    return plain;
  }

  /** Returns the error for something in a database that is missing or altered. */
  public static JournalException.Damaged in(Path database, String what) {
    return new JournalException.Damaged("journal database " + database + ": " + what + "; " + FIX);
  }
}
