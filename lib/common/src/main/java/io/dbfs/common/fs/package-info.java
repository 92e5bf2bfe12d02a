/** The filesystem port: based on inodes and handles, with names as bytes. Kernel adapters call it, the client implements it. */
@NullMarked
package io.dbfs.common.fs;

import org.jspecify.annotations.NullMarked;
