/**
 * Calls the leaders and servers of a system within a timeout, and explains failed calls. Start with
 * {@link SystemAccess}.
 */
@NullMarked
package io.dbfs.admin.connection;

import org.jspecify.annotations.NullMarked;
