@NullMarked
package io.dbfs.names.system;

import org.jspecify.annotations.NullMarked;
