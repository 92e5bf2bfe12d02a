/** The status of a system, in the form of its JSON. */
@NullMarked
package io.dbfs.admin.status;

import org.jspecify.annotations.NullMarked;
