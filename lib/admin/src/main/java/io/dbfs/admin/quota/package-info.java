/** Sets and lists quotas, and shows who uses the space. */
@NullMarked
package io.dbfs.admin.quota;

import org.jspecify.annotations.NullMarked;
