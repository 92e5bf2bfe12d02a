/** File services: the filesystem for programs without a mount, over gRPC. */
@NullMarked
package io.dbfs.services;

import org.jspecify.annotations.NullMarked;
