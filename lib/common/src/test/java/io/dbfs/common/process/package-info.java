@NullMarked
package io.dbfs.common.process;

import org.jspecify.annotations.NullMarked;
