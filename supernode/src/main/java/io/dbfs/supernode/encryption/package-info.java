/** The keys of encryption at rest, and the reports of all data directories. */
@NullMarked
package io.dbfs.supernode.encryption;

import org.jspecify.annotations.NullMarked;
