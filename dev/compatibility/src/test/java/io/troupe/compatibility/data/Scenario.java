package io.troupe.compatibility.data;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;

/** An application that stores known data, and reads all of it back. */
enum Scenario {
  JOURNAL {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      JournalAlone.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      JournalAlone.check(directory, engine);
    }
  },
  GROUPS {
    @Override
    void write(Path directory, Engine engine, Random random) {
      Groups.write(directory, engine, random);
    }

    @Override
    void check(Path directory, Engine engine) {
      Groups.check(directory, engine);
    }
  },
  ENTITIES {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      Entities.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      Entities.check(directory, engine);
    }
  },
  BACKUPS {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      BackedUpEntities.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      BackedUpEntities.check(directory, engine);
    }
  },
  EFFECTS {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      Effects.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      Effects.check(directory, engine);
    }
  };

  /** The two implementations of LevelDB. */
  enum Engine {
    NATIVE,
    JAVA
  }

  /** Stores the data, and leaves its ActorSystems running. */
  abstract void write(Path directory, Engine engine, Random random) throws Exception;

  /** Asserts that all the data is there, and that more can be stored. */
  abstract void check(Path directory, Engine engine) throws Exception;

  String fileName(Engine engine) {
    return (this + "-" + engine + ".zip").toLowerCase(Locale.ROOT);
  }

  /**
   * Runs {@code write} or {@code check} with a scenario, directory, engine and seed. The process
   * ends as if it were killed, so the next start has to recover.
   */
  public static void main(String[] arguments) {
    try {
      Scenario scenario = valueOf(arguments[1]);
      Path directory = Path.of(arguments[2]);
      Engine engine = Engine.valueOf(arguments[3]);
      if (arguments[0].equals("write")) {
        scenario.write(directory, engine, new Random(Long.parseLong(arguments[4])));
      } else {
        scenario.check(directory, engine);
      }
      Runtime.getRuntime().halt(0);
    } catch (Throwable failed) {
      failed.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
