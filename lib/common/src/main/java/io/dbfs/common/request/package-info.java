/** The requests that a server works on, and what they wait for. */
@NullMarked
package io.dbfs.common.request;

import org.jspecify.annotations.NullMarked;
