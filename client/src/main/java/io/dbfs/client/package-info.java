/**
 * Provides DBFS as a library that needs no kernel mount. This package assembles the components of its subpackages,
 * which must not depend on it. Start with {@link DbfsFileSystem}, which implements
 * {@link io.dbfs.common.fs.FileSystem}.
 */
@NullMarked
package io.dbfs.client;

import org.jspecify.annotations.NullMarked;
