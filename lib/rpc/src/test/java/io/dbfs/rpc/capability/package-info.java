@NullMarked
package io.dbfs.rpc.capability;

import org.jspecify.annotations.NullMarked;
