@NullMarked
package io.dbfs.rpc.process;

import org.jspecify.annotations.NullMarked;
