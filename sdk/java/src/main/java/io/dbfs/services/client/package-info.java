/** A client of the file services for Java programs and the command line. */
@NullMarked
package io.dbfs.services.client;

import org.jspecify.annotations.NullMarked;
