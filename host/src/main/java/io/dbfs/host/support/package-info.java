/** Builds support bundles without secrets. */
@NullMarked
package io.dbfs.host.support;

import org.jspecify.annotations.NullMarked;
