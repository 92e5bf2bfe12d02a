/**
 * Provides the client of the file services for Java programs and the command line. Start with {@link FilesClient}.
 */
@NullMarked
package io.dbfs.services.client;

import org.jspecify.annotations.NullMarked;
