@NullMarked
package io.dbfs.common.capability;

import org.jspecify.annotations.NullMarked;
