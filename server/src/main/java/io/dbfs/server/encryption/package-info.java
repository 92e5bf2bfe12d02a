/** Encryption at rest on one host: data directories, their keys, and the reports to the supernode. */
@NullMarked
package io.dbfs.server.encryption;

import org.jspecify.annotations.NullMarked;
