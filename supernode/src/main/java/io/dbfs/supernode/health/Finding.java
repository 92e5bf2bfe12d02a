package io.dbfs.supernode.health;

import io.dbfs.common.HealthCode;

/**
 * Something that is wrong now.
 *
 * @param subject kind and name of what it is about, such as "node a-disk1"
 * @param detail one line with figures
 */
record Finding(HealthCode code, String subject, String detail) {}
