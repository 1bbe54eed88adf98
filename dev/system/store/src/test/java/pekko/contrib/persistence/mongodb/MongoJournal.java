package pekko.contrib.persistence.mongodb;

import org.apache.pekko.persistence.journal.inmem.InmemJournal;

/** Has the name of the journal for MongoDB, and keeps its events in memory. */
public final class MongoJournal extends InmemJournal {}
