/** Load of this host and free space of its data disk, the input of placement decisions. */
@NullMarked
package io.dbfs.support.host;

import org.jspecify.annotations.NullMarked;
