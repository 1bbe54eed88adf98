package io.troupe.sharding.internal.data.backup;

/**
 * The names in the {@code reference.conf} of b4105cb2 and 7ac2d377, which applications may have
 * copied.
 */
interface FormerNames {}

final class BackupModule extends io.troupe.sharding.internal.backup.BackupModule {}
