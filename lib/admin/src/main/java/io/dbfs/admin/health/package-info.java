/** Health findings, activity and slow operations. */
@NullMarked
package io.dbfs.admin.health;

import org.jspecify.annotations.NullMarked;
