package io.troupe.sharding.internal.migration.tables;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A database has not carried out a transaction. */
public final class DatabaseFailure extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** The causes that a caller tells apart. */
  public enum Cause {
    /** A row breaks a limit, a constraint or a trigger, so a repetition fails, too. */
    ROW,
    NO_TABLE,
    NO_RIGHT,
    LOCK_TIMEOUT,
    /** Such as a lost connection, or a database that is read-only. */
    OTHER;

    /** Takes the SQLSTATE and the vendor's code. Only Oracle has 942, and only SQL Server S0002. */
    public static Cause of(String state, int code) {
      if (state.matches("42P01|42S0[234]|S0002") || (state.equals("42000") && code == 942)) {
        return NO_TABLE;
      } else if (state.equals("42501") || Set.of(1044, 1142, 1227, 1419).contains(code)) {
        return NO_RIGHT;
      } else if (state.equals("55P03") || (state.equals("HY000") && code == 1205)) {
        return LOCK_TIMEOUT;
      }
      return state.matches("(22|23|45|54|P0).*") ? ROW : OTHER;
    }
  }

  private final Cause reason;

  DatabaseFailure(String message, Cause reason, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public boolean is(Cause cause) {
    return reason == cause;
  }
}
