package io.troupe.compatibility.data;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  },
  MENDS {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      Mends.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      Mends.check(directory, engine);
    }
  },
  CALLS {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      Calls.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      Calls.check(directory, engine);
    }
  },
  LEVEL_SIX {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      LevelSix.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      LevelSix.check(directory, engine);
    }
  },
  LEVEL_SEVEN {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      LevelSeven.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      LevelSeven.check(directory, engine);
    }
  },
  ENCRYPTED {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      EncryptedBackups.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      EncryptedBackups.check(directory, engine);
    }
  },
  ROCKSDB {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      OnRocksdb.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      OnRocksdb.check(directory, engine);
    }
  },
  FIVE_REPLICAS {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      FiveReplicas.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      FiveReplicas.check(directory, engine);
    }
  },
  REPLACED_DISK {
    @Override
    void write(Path directory, Engine engine, Random random) throws Exception {
      ReplacedDisk.write(directory, engine);
    }

    @Override
    void check(Path directory, Engine engine) throws Exception {
      ReplacedDisk.check(directory, engine);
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

  /**
   * Returns the engines that store it: only the default, if other scenarios compare the engines.
   */
  List<Engine> writers() {
    return switch (this) {
      case JOURNAL, GROUPS, ENTITIES, BACKUPS, EFFECTS -> List.of(Engine.values());
      case MENDS, CALLS, LEVEL_SIX, LEVEL_SEVEN, ENCRYPTED, ROCKSDB, FIVE_REPLICAS, REPLACED_DISK ->
          List.of(Engine.NATIVE);
    };
  }

  String fileName(Engine engine) {
    return (this + "-" + engine + ".zip").toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns where {@link #main} puts the data of this scenario. */
  Path in(Path parent) {
    return parent.resolve(name());
  }

  /** Returns the command line of {@link #main}. */
  static List<Object> command(
      String step, Path parent, Engine engine, long seed, List<Scenario> scenarios) {
    List<Object> words =
        new ArrayList<>(List.of(Scenario.class.getName(), step, parent, engine, seed));
    words.addAll(scenarios);
    return words;
  }

  /**
   * Takes {@code write} or {@code check}, a directory, an engine, a seed, and scenarios, which run
   * in turn. The process ends as if it were killed, so the next start has to recover.
   */
  public static void main(String[] arguments) {
    try {
      Engine engine = Engine.valueOf(arguments[2]);
      for (String name : List.of(arguments).subList(4, arguments.length)) {
        Scenario scenario = valueOf(name);
        Path directory = scenario.in(Path.of(arguments[1]));
        if (arguments[0].equals("write")) {
          scenario.write(directory, engine, new Random(Long.parseLong(arguments[3])));
        } else {
          scenario.check(directory, engine);
        }
      }
      Runtime.getRuntime().halt(0);
    } catch (Throwable failed) {
      failed.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }
}
