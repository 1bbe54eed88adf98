package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import java.io.IOException;

/** Takes the records of a store. The parts of one id's history follow each other, in order. */
public interface RecordSink {
  void add(BackupRecord record) throws IOException;
}
