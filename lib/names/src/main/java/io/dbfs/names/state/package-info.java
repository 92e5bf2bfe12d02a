/**
 * This package defines the supernode's replicated tables and their limits. Start with {@link NamesTables};
 * {@link SecurityTables} has the certificates, users and keys. Queries read the state through {@link NamesReader}, and
 * commands change it through {@link NamesTransaction}.
 */
@NullMarked
package io.dbfs.names.state;

import org.jspecify.annotations.NullMarked;
