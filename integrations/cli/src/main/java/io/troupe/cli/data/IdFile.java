package io.troupe.cli.data;

import io.troupe.cli.console.CommandFailure;
import io.troupe.cli.data.TextRow.Cell;
import io.troupe.sharding.spi.IdListFile;
import io.troupe.sharding.spi.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Reads the file of {@code --ids}, and has the options that settle an ambiguous file. It reads back
 * exactly what {@link IdListFile} writes. Its methods return each id once, in the order of the
 * file, and give a notice for each line that they pass over although it could be an id.
 */
final class IdFile {
  private static final int MAX_BYTES = 128 << 20;

  @Option(
      names = "--ids-as",
      paramLabel = "lines|list",
      description =
          "With --ids: each line is one id, exactly as it is written; or commas, semicolons or tabs"
              + " stand between ids.")
  private @Nullable String form;

  @Option(
      names = "--ids-column",
      paramLabel = "COLUMN",
      description = "With --ids: the file is a table. The column's name, or its number from 1.")
  private @Nullable String column;

  @Option(
      names = "--ids-last-row",
      paramLabel = "id|totals",
      description = "With --ids: the meaning of a last row such as Total.")
  private @Nullable String lastRow;

  /**
   * @param header as {@link IdColumn#name} returns it
   */
  private record Ids(List<String> all, String header) {}

  List<String> persistenceIds(Path file, Consumer<String> notices) throws CommandFailure {
    return read(file, Optional.empty(), notices).all();
  }

  /** Returns the ids of a type's entities. The file may have them with {@code TYPE|} before. */
  List<String> entityIds(Path file, String type, Consumer<String> notices) throws CommandFailure {
    String prefix = type + "|";
    Predicate<String> hasType = id -> id.startsWith(prefix);
    Ids ids = read(file, Optional.of(type), notices);
    List<String> others = ids.all().stream().filter(hasType.negate()).toList();
    if (ids.header().startsWith("entity") && !others.isEmpty()) {
      return ids.all();
    }
    boolean hasOtherTypes =
        ids.header().startsWith("persistence")
            && !others.isEmpty()
            && (column == null || others.size() < ids.all().size());
    if (hasOtherTypes && others.size() == ids.all().size()) {
      throw CommandFailure.usage(
          "%s has no persistence id that begins with %s. Check the type; if '%s' is the id of an entity, add --ids-column %s"
              .formatted(file, prefix, others.get(0), ids.header()));
    } else if (hasOtherTypes) {
      notices.accept(
          "in %s, persistence ids of other types are left out: %d, such as '%s'"
              .formatted(file, others.size(), others.get(0)));
    }
    return ids.all().stream()
        .filter(id -> !hasOtherTypes || hasType.test(id))
        .map(id -> hasType.test(id) ? id.substring(prefix.length()) : id)
        .distinct()
        .toList();
  }

  private Ids read(Path file, Optional<String> type, Consumer<String> notices)
      throws CommandFailure {
    if (form != null && (column != null || !List.of("lines", "list").contains(form))) {
      throw CommandFailure.usage("give one of --ids-as lines, --ids-as list and --ids-column");
    } else if (lastRow != null && !List.of("id", "totals").contains(lastRow)) {
      throw CommandFailure.usage("--ids-last-row is '" + lastRow + "': give id or totals");
    }
    String text = textOf(file);
    String where = "in " + file + ", ";
    Ids ids;
    try {
      ids = idsIn(text, type, notice -> notices.accept(where + notice));
    } catch (CommandFailure e) {
      throw CommandFailure.usage(where + e.getMessage());
    }
    if (ids.all().isEmpty()) {
      throw CommandFailure.usage(file + " has no ids: write one id on each line");
    }
    return new Ids(ids.all().stream().distinct().toList(), ids.header());
  }

  private Ids idsIn(String text, Optional<String> type, Consumer<String> notices)
      throws CommandFailure {
    if ("lines".equals(form)) {
      return new Ids(text.lines().filter(line -> !line.isEmpty()).toList(), "");
    }
    Predicate<String> isPersistenceId =
        id -> type.isPresent() ? id.startsWith(type.get() + "|") : id.contains("|");
    IdLayout layout = new IdLayout(text, isPersistenceId, notices);
    if (form != null) {
      return new Ids(idsIn(layout.list()), "");
    }
    IdColumn found = column == null ? layout.find() : layout.find(column);
    if (endsWithTotals(found, isPersistenceId)) {
      notices.accept(found.rows().get(found.rows().size() - 1).shown() + " is taken as totals");
      found = found.withoutLastRow();
    }
    found.requireWholeRows();
    if (column == null) {
      // Any text could be the id of an entity, but not a persistence id.
      boolean wantsPersistenceIds =
          found.name().startsWith("persistence")
              || (type.isEmpty()
                  && found.cells().stream().map(Cell::value).allMatch(isPersistenceId));
      found.requireNoOtherWith(wantsPersistenceIds ? isPersistenceId : any -> true);
      found.requireSameQuotes();
    }
    if (type.isPresent()) {
      found = found.ofType(type.get(), notices);
    }
    return new Ids(idsIn(found.cells()), found.name());
  }

  private static List<String> idsIn(List<Cell> cells) {
    return cells.stream().map(cell -> IdListFile.idIn(cell.value())).toList();
  }

  private boolean endsWithTotals(IdColumn found, Predicate<String> isPersistenceId)
      throws CommandFailure {
    if (found.rows().size() < 2 || lastRow != null) {
      return !found.rows().isEmpty() && "totals".equals(lastRow);
    }
    IdColumn above = found.withoutLastRow();
    TextRow last = found.rows().get(above.rows().size());
    Cell cell = last.cell(found.index());
    boolean isWrittenByTroupe =
        cell.isQuoted()
            && found.header().filter(it -> it.text().equals(IdListFile.HEADER)).isPresent();
    if (cell.value().isEmpty()) {
      return last.cells().stream().anyMatch(TotalsRow::isLabel)
          || TotalsRow.addsUp(last, cell, above.rows());
    } else if (isWrittenByTroupe || !TotalsRow.isLabel(cell)) {
      return false;
    } else if (TotalsRow.addsUp(last, cell, above.rows())
        || above.cells().stream().map(Cell::value).allMatch(isPersistenceId)) {
      return true;
    }
    throw CommandFailure.usage(
        last.shown()
            + " may be a row of totals or an id: add --ids-last-row totals, or --ids-last-row id");
  }

  private static String textOf(Path file) throws CommandFailure {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw CommandFailure.usage(
            file + " is larger than 128 MiB: for so many ids, use CopySource.withIds in Java");
      }
      return SavedText.exactly(bytes)
          .orElseThrow(() ->
              CommandFailure.usage(file + " is not text in UTF-8: save it with that encoding"));
    } catch (NoSuchFileException e) {
      throw CommandFailure.usage(file + " does not exist: --ids names a file on this machine");
    } catch (IOException e) {
      throw CommandFailure.usage("the ids in " + file + " cannot be read: " + e);
    }
  }
}
