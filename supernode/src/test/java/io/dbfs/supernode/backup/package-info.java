@NullMarked
package io.dbfs.supernode.backup;

import org.jspecify.annotations.NullMarked;
