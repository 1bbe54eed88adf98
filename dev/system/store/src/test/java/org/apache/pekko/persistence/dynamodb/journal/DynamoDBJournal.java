package org.apache.pekko.persistence.dynamodb.journal;

import org.apache.pekko.persistence.journal.inmem.InmemJournal;

/** Has the name of the journal for DynamoDB, and keeps its events in memory. */
public final class DynamoDBJournal extends InmemJournal {}
