/** Which processes are the supernode: adding and removing them while it runs. */
@NullMarked
package io.dbfs.supernode.group;

import org.jspecify.annotations.NullMarked;
