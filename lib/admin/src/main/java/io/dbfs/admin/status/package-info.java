/**
 * Reports the status, health and activity of a system. Start with {@link HealthAdmin} for the queries, or with
 * {@link StatusJson} for the JSON format of the status.
 */
@NullMarked
package io.dbfs.admin.status;

import org.jspecify.annotations.NullMarked;
