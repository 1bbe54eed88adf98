package io.troupe.persistence.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.engine.JavaLeveldb;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(architectures = {"amd64", "x86_64"})
class StreamTableTest {
  private static final long STREAM = 1;

  private int seeks;

  /** A restarted node spent most of its time here: logs of groups lie between deleted events. */
  @Test
  void the_end_of_a_stream_is_found_with_one_look_behind_it(@TempDir Path directory)
      throws IOException {
    try (Database database = withEvents(directory, LongStream.rangeClosed(1, 5_000))) {
      assertThat(new StreamTable(database).load("a").highestNr()).isEqualTo(5_000);
      assertThat(seeks).isOne();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1", "2", "1 2 4", "1 3 5 7 9", "1 2 3 1000 1001", "7 9223372036854775806"})
  void the_end_of_a_stream_is_found_behind_gaps(String numbers, @TempDir Path directory)
      throws IOException {
    long[] stored = Stream.of(numbers.split(" ")).mapToLong(Long::parseLong).toArray();
    try (Database database = withEvents(directory, LongStream.of(stored))) {
      assertThat(new StreamTable(database).load("a").highestNr())
          .isEqualTo(stored[stored.length - 1]);
    }
  }

  private Database withEvents(Path directory, LongStream sequenceNrs) throws IOException {
    Leveldb db = JavaLeveldb.open(directory, 4 << 20, true);
    Database database = new Database(directory, () -> counting(Leveldb.class, db));
    Puts puts =
        new Puts().putNumbers(Keys.stream("a"), STREAM).putNumbers(Keys.event(STREAM + 1, 1), 0);
    sequenceNrs.forEach(number -> puts.putNumbers(Keys.event(STREAM, number), 0));
    database.write(List.of(puts));
    return database;
  }

  /** Counts the seeks of LevelDB's iterators. */
  private <T> T counting(Class<T> type, T real) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          seeks += method.getName().equals("seek") ? 1 : 0;
          Object result = method.invoke(real, arguments);
          return result instanceof Leveldb.Entries iterator
              ? counting(Leveldb.Entries.class, iterator)
              : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
